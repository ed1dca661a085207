/* The rules of time_watch.h. handles.c calls them for the operations of Lua. */
#include "script/time_watch.h"

#include "base/rng.h"
#include "kernel/steps.h"
#include "script/shape.h"

#include <glib.h>
#include <math.h>

/* Factors such as 0.1 and 0.9 are rounded, so their sums are not exact. */
static bool is_zero(double factor)
{
    return fabs(factor) < 1e-12;
}

/* It has 40 bits, so sums of tags are exact. Index 0 is for the clock. */
static double tag_at(uint32_t index)
{
    return (double)(rng_draw(rng_key_of(0, 0, 0), index) >> 24);
}

/* Returns `w->fields` if the field is not known. */
static uint32_t index_of(const time_watch *w, time_field field)
{
    for (uint32_t i = 0; i < w->fields; i++) {
        const time_field *known = &w->tables->fields[i].field;
        if (known->leaf == field.leaf && known->block == field.block && known->at == field.at) {
            return i;
        }
    }
    return w->fields;
}

/* Only then does its value show all that its terms say, apart from the tag. */
static bool is_plain_time(time_terms terms)
{
    return terms.weight == 1 && terms.all == 1 && terms.constant == 0;
}

static void forget_at(time_watch *w, uint32_t index)
{
    w->tables->fields[index] = w->tables->fields[--w->fields];
}

void time_watch_write(time_watch *w, time_field field, int64_t value, time_terms terms)
{
    const uint32_t index = index_of(w, field);
    w->has_long_duration |= steps_is_time(value) ? is_zero(terms.all) : is_zero(terms.all - 1);
    if (terms.weight == 0) {
        if (index < w->fields) {
            forget_at(w, index);
        }
    } else if (index < G_N_ELEMENTS(w->tables->fields)) {
        w->tables->fields[index] = (known_field){field, value, terms};
        w->fields += index == w->fields;
    } else {
        w->is_lost |= !is_plain_time(terms);
    }
}

/* Two components declare an operation with two shapes. */
static bool can_be_copy(const known_field *sent, const shape *leaf, int64_t value)
{
    return sent->field.block == NULL && sent->value == value &&
           g_strcmp0(sent->field.leaf->name, leaf->name) == 0;
}

void time_watch_send(time_watch *w, const void *block)
{
    for (uint32_t i = w->fields; i-- > 0;) {
        known_field *sent = &w->tables->fields[i];
        bool is_known = false;
        for (uint32_t k = 0; sent->field.block == block && k < w->fields; k++) {
            const known_field *other = &w->tables->fields[k];
            is_known |= can_be_copy(other, sent->field.leaf, sent->value) &&
                        other->terms.tag == sent->terms.tag;
        }
        if (is_known) {
            forget_at(w, i);
        } else if (sent->field.block == block) {
            sent->field.block = NULL;
        }
    }
}

void time_watch_begin(time_watch *w, const void *input)
{
    w->input = input;
    for (uint32_t i = w->fields; i-- > 0;) {
        known_field *known = &w->tables->fields[i];
        known->can_arrive = known->field.block == NULL;
        if (input && known->field.block == input) { /* it now contains other values */
            forget_at(w, i);
        }
    }
}

/* What an earlier handler of the step has sent in this field of the input. NULL: nothing, or it is
 * not known which of several durations. */
static const known_field *find_sent(time_watch *w, const time_field *field, int64_t value)
{
    const known_field *found = NULL;
    uint32_t count = 0;
    bool are_plain = true;
    for (uint32_t i = 0; field->block == w->input && i < w->fields; i++) {
        const known_field *sent = &w->tables->fields[i];
        if (sent->can_arrive && can_be_copy(sent, field->leaf, value)) {
            found = sent;
            count++;
            are_plain &= is_plain_time(sent->terms);
        }
    }
    w->is_lost |= count > 1 && !are_plain;
    return count == 1 && !are_plain ? found : NULL;
}

time_terms time_watch_read(time_watch *w, int64_t value, const time_field *field)
{
    const uint32_t index = field ? index_of(w, *field) : w->fields;
    if (index < w->fields && w->tables->fields[index].value == value) {
        return w->tables->fields[index].terms;
    }
    const known_field *sent = field ? find_sent(w, field, value) : NULL;
    if (sent || !steps_is_time(value)) {
        return sent ? sent->terms : (time_terms){.constant = (double)value};
    }
    const double age = (double)(STEPS_NOW - value);
    const time_terms terms = {.all = 1,
                              .added = field && value <= w->oldest,
                              .aged = age,
                              .max_age = MAX(age, 0),
                              .weight = 1,
                              .tag = tag_at(field ? ++w->tags : 0)};
    if (field) {
        time_watch_write(w, *field, value, terms);
    }
    return terms;
}

time_terms time_terms_add(time_terms a, double factor, time_terms b)
{
    const double scaled = fabs(factor) * (b.fraction > 0 ? b.fraction : 1);
    const bool is_whole = scaled > 1e15 || is_zero(scaled - (double)(int64_t)(scaled + 0.5));
    return (time_terms){a.constant + factor * b.constant,
                        a.all + factor * b.all,
                        a.added + fabs(factor) * (factor > 0 ? b.added : b.subtracted),
                        a.subtracted + fabs(factor) * (factor > 0 ? b.subtracted : b.added),
                        a.aged + factor * b.aged,
                        MAX(a.max_age, b.max_age),
                        a.fraction > 0 || is_whole ? a.fraction : scaled,
                        a.weight + fabs(factor) * b.weight,
                        a.tag + factor * b.tag};
}

/* Does a comparison get another result if its difference grows, or shrinks, without a limit? */
static bool can_change(time_relation relation, int64_t difference, bool grows)
{
    if (difference != 0) {
        return grows == (difference < 0);
    }
    return relation == TIME_EQUAL || grows == (relation == TIME_AT_MOST);
}

/* These terms depend on the start of the run. With the same ages, they are 0 if the oldest of their
 * times is so long after the start. */
static double time_of_zero(time_terms terms)
{
    return (terms.aged - terms.constant) / terms.all - terms.max_age;
}

/* Can these terms get the other sign if old times are older, and the oldest one is the start? */
static bool sign_needs_ages(time_terms terms)
{
    const double with = terms.all > 0 ? terms.added : terms.subtracted;
    const double against = terms.all > 0 ? terms.subtracted : terms.added;
    return against > 0 || (with > fabs(terms.all) && !is_zero(with - fabs(terms.all)));
}

/* Is it one time plus a constant? Only then does rounding a run round this time in the same way. */
static bool is_one_time(const time_watch *w, double tag)
{
    bool is_one = false;
    for (uint32_t i = 0; i <= w->tags && !is_one; i++) {
        is_one = tag == tag_at(i);
    }
    return is_one;
}

bool time_watch_arm(time_watch *w, int64_t value, time_terms terms)
{
    w->lines.has_mixed |= is_zero(terms.all) && !is_one_time(w, tag_at(0) + terms.tag);
    /* A timer for a time that is over in every run expires immediately. */
    return w->ignores_timers || is_zero(terms.all) ||
           (terms.all < 0 && value <= 0 && time_of_zero(terms) < 1 && !sign_needs_ages(terms));
}

bool time_watch_store(time_watch *w, int64_t value, time_terms terms)
{
    const bool is_time = is_zero(terms.all - 1);
    w->backdates |= is_time && (double)(STEPS_NOW - value) >= terms.max_age + 1;
    w->lines.has_untagged |= !is_time;
    w->lines.has_stored_age |= !is_time;
    w->lines.has_mixed |= is_time && !is_one_time(w, terms.tag);
    return is_time || is_zero(terms.all);
}

/* The difference has one sign early in a run, and can have the other one later. */
static bool compare_with_start(time_watch *w, time_terms terms)
{
    const double fixed = -terms.constant / terms.all;
    const double never = 1e9 * 86400 * 365 * 99;
    if (fixed >= never || fixed <= -(double)(STEPS_NOW * 2)) {
        return true;
    }
    if (fixed >= 1) {
        w->fixed = (int64_t)(fixed + 0.5);
        return true;
    }
    w->meets_start = true;
    w->needs_age |= w->tick == 0 && sign_needs_ages(terms);
    w->is_lost |= w->tick > 0 && sign_needs_ages(terms);
    return time_of_zero(terms) < 1;
}

static int64_t rounded_size(double value)
{
    return (int64_t)(MIN(fabs(value), (double)STEPS_NOW) + 0.5);
}

static int64_t common_divisor(int64_t a, int64_t b)
{
    return b == 0 ? a : common_divisor(b, a % b);
}

/* The value that the tick must divide. With a factor such as 1/2, the difference can be half a
 * tick, however short that is. Then the constant counts, with or without this factor: whichever
 * allows the longer tick. */
static int64_t value_to_divide(int64_t tick, int64_t difference, time_terms terms)
{
    if (terms.fraction <= 0) {
        return ABS(difference);
    }
    const int64_t plain = rounded_size(terms.constant);
    const int64_t scaled = rounded_size(terms.constant / terms.fraction);
    return common_divisor(scaled, tick) >= common_divisor(plain, tick) ? scaled : plain;
}

bool time_watch_compare(time_watch *w, time_relation relation, int64_t difference, time_terms terms)
{
    const bool grows = terms.subtracted > 0, shrinks = terms.added > 0; /* with the ages */
    if (!is_zero(terms.all)) {
        return compare_with_start(w, terms);
    }
    if (w->tick == 0) {
        w->needs_age |= grows || shrinks;
    } else if (grows != shrinks) {
        w->needs_age |= can_change(relation, difference, grows);
    } else if (grows) { /* no memory is long enough to know the distance of any two old times */
        const bool is_order = terms.added == 1 && terms.subtracted == 1 && terms.constant == 0;
        w->orders += is_order;
        w->is_lost |= !is_order;
    } else {
        const int64_t value = value_to_divide(w->tick, difference, terms);
        if (value % w->tick != 0) {
            w->uneven = w->uneven > 0 ? MIN(w->uneven, value) : value;
        }
    }
    return true;
}

/* If the times of a run are rounded to ticks, all errors lie in one interval that is a tick long.
 * Half of the weight is added and half is subtracted, so the error of a difference is less. */
static double rounding_error(const time_watch *w, time_terms terms)
{
    return terms.weight / 2 * (double)w->tick;
}

/* Two ways to round a run differ by less than twice the error. Old times on both sides are tried in
 * all orders anyway. */
bool time_watch_is_close(const time_watch *w, int64_t difference, time_terms terms)
{
    return is_zero(terms.all) && !(terms.added > 0 && terms.subtracted > 0) &&
           fabs((double)difference) + 0.5 < 2 * rounding_error(w, terms);
}

static bool is_reversed(const time_watch *w, uint32_t tie)
{
    return tie < 32 && (w->reversed >> tie & 1);
}

enum { BELOW_ZERO = 1, ZERO = 2, ABOVE_ZERO = 4, ANY_SIGN = 7 };

/* The signs that this difference can have after the earlier comparisons of the step. `tag` is not
 * negative. Returns NULL if the search cannot recognise the difference again. */
static unsigned *signs_of(time_watch *w, double tag, int64_t value)
{
    struct tied_difference *all = w->tables->differences;
    for (uint32_t i = 0; i < w->differences; i++) {
        if (all[i].tag == tag && all[i].value == value) {
            return &all[i].signs;
        }
    }
    if (w->lines.has_untagged || w->differences == G_N_ELEMENTS(w->tables->differences)) {
        return NULL;
    }
    const unsigned exact = value < 0 ? BELOW_ZERO : value > 0 ? ABOVE_ZERO : ZERO;
    all[w->differences] = (struct tied_difference){tag, value, tag == 0 ? exact : ANY_SIGN};
    return &all[w->differences++].signs;
}

bool time_watch_decide(time_watch *w, time_relation relation, int64_t difference, time_terms terms,
                       int line)
{
    const uint64_t bit = UINT64_C(1) << ((unsigned)line % 64);
    const bool holds = time_relation_holds(relation, difference, 0);
    w->lines.with_result[holds] |= bit;
    /* Each way to round can make them differ, and a fraction can be equal between two ticks. */
    if (relation == TIME_EQUAL && (terms.weight > 2 || terms.fraction > 0)) {
        w->lines.with_result[true] |= bit;
    }
    if (fabs((double)difference) + 0.5 >= rounding_error(w, terms)) {
        return holds;
    }
    /* An old time stands for all earlier ones, too, and these are no tie. */
    w->needs_age |= (w->lines.reversible & bit) && (terms.added > 0 || terms.subtracted > 0);
    const bool is_swapped = terms.tag < 0; /* b - a is known as a - b */
    const unsigned less = is_swapped ? ABOVE_ZERO : BELOW_ZERO;
    const unsigned if_true =
        (relation != TIME_EQUAL ? less : 0) | (relation != TIME_LESS ? ZERO : 0);
    unsigned *known = signs_of(w, fabs(terms.tag), is_swapped ? -difference : difference);
    const unsigned signs = known ? *known : ANY_SIGN;
    bool result = signs & if_true;
    if (result && (signs & ~if_true)) {
        result = w->lines.reversible & bit ? holds != is_reversed(w, w->ties++) : holds;
    }
    if (known) {
        *known &= result ? if_true : ~if_true;
    }
    return result;
}

void time_watch_divide(time_watch *w, time_terms terms, int64_t divisor)
{
    w->lines.has_untagged = true;
    w->divides_time |= !is_zero(terms.all);
    w->is_lost |= terms.added > 0 || terms.subtracted > 0;
    if (w->tick > 0 && divisor % w->tick != 0) {
        w->divisor = ABS(divisor);
    }
}
