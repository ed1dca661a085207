#include "drive/request_arguments.h"

#include <string.h>

enum { SUMMAND_MAX = 5, REGISTER_VALUES = 5 };

static int64_t next_value(const request_service *service, const requests_config *config, world *w,
                          uint32_t node, uint64_t turn, request_memory *m)
{
    if (strcmp(service->name, "ADD") != 0) {
        return (int64_t)(m->changes++ * world_nodes(w) + node);
    }
    uint64_t range = config->negative ? 2 * SUMMAND_MAX + 1 : SUMMAND_MAX + 1;
    int64_t value = (int64_t)world_choose(w, PURPOSE_VALUE, node, turn, range);
    return config->negative ? value - SUMMAND_MAX : value;
}

/* A register has only a few values, so that some CAS find the one that they expect. None of them is
 * 0: an uncertain write of 0 could explain why a store that has lost its data is empty. */
static void draw_register_request(const request_service *service, world *w, uint32_t node,
                                  uint64_t turn, next_request *r)
{
    enum { PAIRS = REGISTER_VALUES * REGISTER_VALUES };
    uint32_t choice = (uint32_t)world_choose(w, PURPOSE_VALUE, node, turn, 2 * PAIRS);
    r->argument.pair =
        (value_pair){1 + choice % REGISTER_VALUES, 1 + choice / REGISTER_VALUES % REGISTER_VALUES};
    if (choice < PAIRS && service->cas > 0) {
        r->op = service->cas;
        r->size = sizeof(value_pair);
    }
}

/* The keys change with time, so that no list becomes long. */
static void draw_transaction(world *w, uint32_t node, uint64_t turn, request_memory *m,
                             bool only_reads, next_request *r)
{
    enum { KEYS = 4, TURNS = 8 /* until a key is replaced */ };
    number_list *list = &r->argument.list;
    uint64_t bits = world_choose(w, PURPOSE_VALUE, node, turn, 0);
    for (uint64_t left = bits % (NUMBERS_MAX / 2) + 1; left > 0; left--) {
        bits /= NUMBERS_MAX;
        int64_t key = (int64_t)(turn / TURNS + bits / 2 % KEYS);
        bool appends = bits % 2 && !only_reads;
        list->values[list->count++] = key;
        list->values[list->count++] = appends ? (int64_t)(++m->changes * world_nodes(w) + node) : 0;
        r->keys = appends && key >= r->keys ? key + 1 : r->keys;
    }
}

static bool reads_by_transaction(const request_service *service)
{
    return service->read == service->change;
}

int64_t request_next_key(int64_t keys, request_memory *m)
{
    m->has_keys_left = m->next_key + 1 < keys;
    return m->next_key++;
}

/* Only one list: the answer to several complete lists would be longer than all other answers. */
static next_request read_next_list(const request_service *service, int64_t keys, request_memory *m)
{
    next_request r = {.op = service->read, .size = service->size};
    r.argument.list = (number_list){.count = 2, .values = {request_next_key(keys, m), 0}};
    return r;
}

static bool draw_is_read(const request_service *service, const requests_config *config, world *w,
                         uint32_t node, uint64_t turn)
{
    uint64_t probability = config->reads;
    return service->read > 0 && probability > 0 &&
           (probability == UINT64_MAX ||
            world_choose(w, PURPOSE_READ, node, turn, 0) < probability);
}

/* ------------------------------------------------------------------------------------ layout */

static const dasim_message *declaration_of(const request_service *service, const world *w,
                                           uint32_t op)
{
    return &world_config_of(w)->stack[service->component].algorithm->requests[op - DASIM_OWN];
}

static uint32_t offset_of(const world *w, const dasim_field *fields, const dasim_field *f)
{
    return field_offset(fields, (uint32_t)(f - fields), world_nodes(w),
                        world_config_of(w)->resources);
}

static bool are_reversed(const world *w, const dasim_field *fields, const char *first,
                         const char *second)
{
    const dasim_field *a = field_named(fields, first), *b = field_named(fields, second);
    return a && b && offset_of(w, fields, a) > offset_of(w, fields, b);
}

static void lay_out_list(const world *w, const dasim_field *fields, number_list *argument)
{
    const number_list list = *argument;
    *argument = (number_list){0};
    for (const dasim_field *f = fields; f->name; f++) {
        for (uint32_t i = 0; i < (f->used ? list.count : 1); i++) {
            field_set(argument, f, offset_of(w, fields, f), i,
                      f->used ? list.values[i] : list.count);
        }
    }
}

void request_lay_out(const request_service *service, const world *w, next_request *r)
{
    const dasim_message *declared = declaration_of(service, w, r->op);
    const dasim_field *fields = declared->fields;
    if (r->size == NUMBERS_SIZE) {
        r->size = declared->size;
        if (fields && fields[0].name) {
            lay_out_list(w, fields, &r->argument.list);
        }
    } else if (r->size == sizeof(value_pair) && (are_reversed(w, fields, "stream", "value") ||
                                                 are_reversed(w, fields, "from", "to"))) {
        r->argument.pair = (value_pair){r->argument.pair.to, r->argument.pair.from};
    }
}

/* -------------------------------------------------------------------------- key-value stores */

int64_t request_draw_key(const requests_config *config, world *w, uint32_t node, uint64_t turn)
{
    return (int64_t)world_choose(w, PURPOSE_KEY, node, turn, (uint64_t)config->keys);
}

void request_add_key(const request_service *service, const world *w, int64_t key, next_request *r)
{
    const dasim_field *fields = declaration_of(service, w, r->op)->fields;
    const size_t offset = offset_of(w, fields, field_named(fields, "key"));
    size_t at = r->size / sizeof key;
    for (; at * sizeof key > offset; at--) {
        r->argument.numbers[at] = r->argument.numbers[at - 1];
    }
    r->argument.numbers[at] = key;
    r->size += sizeof key;
}

/* ----------------------------------------------------------------------------------- streams */

/* Offsets, one for each stream. `before`: of the last message that was polled, not of the next one.
 * -1: there is none. */
static next_request offsets(uint32_t op, const request_memory *m, int64_t before)
{
    next_request r = {.op = op, .size = NUMBERS_SIZE, .argument.list.count = STREAMS};
    for (uint32_t i = 0; i < STREAMS; i++) {
        r.argument.list.values[i] = m->next[i] - before;
    }
    return r;
}

void request_rewind(request_memory *m)
{
    memset(m->next, 0, sizeof m->next);
    m->next_key = 0;
    m->knows_next = true;
    m->has_news = false;
}

/* POLL_OK has the stream, the offset and the value of each message, COMMITTED_OK the offsets. */
void request_learn(const request_service *service, const world *w, uint32_t op, uint32_t indication,
                   const void *argument, size_t size, request_memory *m)
{
    const world_config *config = world_config_of(w);
    const dasim_algorithm *a = config->stack[service->component].algorithm;
    const dasim_field *fields = a->indications[indication - DASIM_OWN].fields;
    bool is_poll = op == service->read;
    m->has_news = false;
    /* Without a list, the client begins with the first messages. */
    m->knows_next |= strcmp(a->indications[indication - DASIM_OWN].name, "COMMITTED_OK") == 0;
    if (service->committed == 0 || !fields_main_list(fields) ||
        (!is_poll && op != service->committed)) {
        return;
    }
    uint32_t list = fields_main_index(fields);
    uint32_t offset = field_offset(fields, list, config->nodes, config->resources);
    uint32_t count = field_present(argument, size, fields, list, config->nodes, config->resources);
    uint32_t step = is_poll ? 3 : 1;
    for (uint32_t i = 0; i + step <= count; i += step) {
        int64_t stream = is_poll ? field_value(argument, &fields[list], offset, i) : i;
        int64_t next = field_value(argument, &fields[list], offset, i + is_poll) + 1;
        if (stream >= 0 && stream < STREAMS && next > m->next[stream]) {
            m->next[stream] = next;
            m->has_news = is_poll;
        }
    }
    m->knows_next = true;
}

/* ---------------------------------------------------------------------------------- all kinds */

next_request request_last(const request_service *service, int64_t keys, request_memory *m)
{
    if (reads_by_transaction(service)) {
        return read_next_list(service, keys, m);
    }
    return service->committed > 0 ? offsets(service->read, m, 0)
                                  : (next_request){.op = service->read};
}

next_request request_draw(const request_service *service, const requests_config *config, world *w,
                          uint32_t node, uint64_t turn, request_memory *m)
{
    next_request r = {.op = service->change, .size = service->size};
    if (service->committed > 0 && !m->knows_next) {
        return (next_request){.op = service->committed};
    }
    if (service->committed > 0 && m->has_news) {
        return offsets(service->commit, m, 1);
    }
    bool is_read = draw_is_read(service, config, w, node, turn);
    if (is_read && !reads_by_transaction(service)) {
        return request_last(service, 0, m);
    }
    if (strcmp(service->name, "WRITE") == 0) {
        draw_register_request(service, w, node, turn, &r);
    } else if (strcmp(service->name, "TXN") == 0) {
        draw_transaction(w, node, turn, m, is_read, &r);
    } else if (strcmp(service->name, "SEND") == 0) {
        int64_t stream = (int64_t)world_choose(w, PURPOSE_VALUE, node, turn, STREAMS);
        r.argument.message =
            (stream_message){stream, next_value(service, config, w, node, turn, m)};
    } else if (r.size > 0) {
        r.argument.value = next_value(service, config, w, node, turn, m);
    }
    return r;
}
