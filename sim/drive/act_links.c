/* Actions on links: cuts, their ends, and changes of the quality. */
#include "drive/fault_internal.h"

#include "base/duration.h"
#include "drive/load.h"

bool action_is_on_links(const action *a)
{
    return a->kind == ACTION_CUT || a->kind == ACTION_MEND || a->kind == ACTION_QUALITY;
}

bool fault_has_link(const world *w, uint32_t from, uint32_t to)
{
    return from == NOBODY || to == NOBODY || world_has_link(w, from, to);
}

/* Replaces the planned end of the cut, unless that comes later. Returns false in this case. */
static bool plan_end(faults *f, world *w, link_set links, int64_t until)
{
    int64_t before = world_cut_until(w, links.from, links.to);
    if (until <= before) {
        return false;
    }
    fault_cancel_end(f, w, before);
    if (until < INT64_MAX) {
        fault_end_after(f, w, until - world_now(w), END_CUT, links.from, links.to);
    }
    return true;
}

/* Returns true if it prolongs a cut, which writes no record. */
static bool cut(faults *f, world *w, uint32_t from, uint32_t to, int64_t until)
{
    bool prolongs = plan_end(f, w, (link_set){from, to}, until) && world_cut_until(w, from, to) > 0;
    world_cut(w, from, to, until);
    return prolongs;
}

static bool overlap(link_set a, link_set b)
{
    return (a.from == NOBODY || b.from == NOBODY || a.from == b.from) &&
           (a.to == NOBODY || b.to == NOBODY || a.to == b.to);
}

/* `links` are a part of the cut `whole`. Keeps those cut that are not among `mended`. */
static void keep_others(faults *f, world *w, link_set whole, link_set links, link_set mended)
{
    bool splits_from = links.from == NOBODY && mended.from != NOBODY;
    bool splits_to = links.to == NOBODY && mended.to != NOBODY;
    if (!overlap(links, mended)) {
        plan_end(f, w, links, world_cut_until(w, whole.from, whole.to));
        world_keep_cut(w, whole, links);
        return;
    }
    if (!world_allows_effort(w, world_nodes(w))) {
        return;
    }
    for (uint32_t node = 0; (splits_from || splits_to) && node < world_nodes(w); node++) {
        link_set part = {splits_from ? node : links.from, splits_from ? links.to : node};
        if (fault_has_link(w, part.from, part.to)) {
            keep_others(f, w, whole, part, mended);
        }
    }
}

static void collect_cut(void *cuts, uint32_t from, uint32_t to)
{
    g_array_append_vals(cuts, &(link_set){from, to}, 1);
}

static int compare_links(const void *first, const void *second)
{
    const link_set *a = first, *b = second;
    return a->from != b->from ? (a->from > b->from) - (a->from < b->from)
                              : (a->to > b->to) - (a->to < b->to);
}

/* A cut that has other links, too, is replaced by cuts of these links. */
static void mend(faults *f, world *w, link_set mended)
{
    GArray *cuts = g_array_new(FALSE, FALSE, sizeof(link_set));
    world_each_cut(w, collect_cut, cuts);
    g_array_sort(cuts, compare_links);
    for (guint i = 0; i < cuts->len; i++) {
        link_set links = g_array_index(cuts, link_set, i);
        link_set common = {links.from == NOBODY ? mended.from : links.from,
                           links.to == NOBODY ? mended.to : links.to};
        int64_t until = world_cut_until(w, links.from, links.to);
        if (!overlap(links, mended) || !fault_has_link(w, common.from, common.to)) {
            continue;
        }
        fault_cancel_end(f, w, until);
        if (until == INT64_MAX || (until > world_now(w) && !fault_state_of(f, w)->stopping)) {
            keep_others(f, w, links, links, mended);
            world_mend_part(w, links, common);
        } else { /* the whole cut ends now anyway */
            world_mend(w, links.from, links.to);
        }
    }
    g_array_free(cuts, TRUE);
}

static void change_quality(faults *f, world *w, const action *a, uint32_t from, uint32_t to)
{
    if (a->lasts == 0) {
        world_set_quality(w, from, to, a->quality_mask, &a->quality);
        return;
    }
    uint32_t id = (uint32_t)(fault_state_of(f, w)->qualities++ % ID_MASK) + 1;
    world_begin_quality(w, id, from, to, a->quality_mask, &a->quality);
    fault_end_after(f, w, a->lasts, END_QUALITY, 0, id);
}

void fault_act_on_links(faults *f, world *w, const action *a, uint32_t from, uint32_t to)
{
    bool back = a->both && from != to;
    f->link_action = a;
    if (a->kind == ACTION_QUALITY) {
        change_quality(f, w, a, from, to);
        if (back) {
            change_quality(f, w, a, to, from);
        }
    } else if (a->kind == ACTION_CUT) {
        int64_t until = a->lasts > 0 ? duration_after(world_now(w), a->lasts) : INT64_MAX;
        if (cut(f, w, from, to, until)) {
            fault_note_prolonging(f, w, PROLONGED_CUT, from, to);
        }
        if (back && cut(f, w, to, from, until)) {
            fault_note_prolonging(f, w, PROLONGED_CUT, to, from);
        }
    } else {
        mend(f, w, (link_set){from, to});
        if (back) {
            mend(f, w, (link_set){to, from});
        }
    }
    f->link_action = NULL;
}

const action *faults_link_action(const faults *f)
{
    return f->link_action;
}
