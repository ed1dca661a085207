/*
 * Random crashes within handlers: `in_handlers` of a fault.
 *
 * A crash that is planned at a random time would nearly always hit the first handler after a quiet
 * period. So the draw is made for each instant at which a node is active, and the plan is valid
 * only for this instant. No such crash waits beyond the end of its fault. One that has happened is
 * the same as a crash() with `after_sends` directly before its instant, and the log has it so.
 */
#include "drive/fault_internal.h"

enum { DRAW_HAPPENS, DRAW_FEW, DRAW_MESSAGE, DRAW_AFTER, DRAW_DISK, DRAW_SHORT };
enum { SHORTER = 100 }; /* such a node can be up again before the next message arrives */

static uint64_t draw(world *w, uint32_t node, uint64_t what, uint64_t bound)
{
    return world_choose(w, PURPOSE_HANDLER, what << 32 | node, (uint64_t)world_now(w), bound);
}

static bool tests_disk(world *w, uint32_t node)
{
    return draw(w, node, DRAW_DISK, 4) > 0;
}

/* The moments are before and directly after each message, for up to two broadcasts. Most handlers
 * send only one message, so the first moments are more likely. So is the worst case: the message
 * has left, and unsynced writes are lost. */
static action draw_crash(world *w, const action *planned, uint32_t node)
{
    const uint64_t messages[] = {1, 2, world_nodes(w), 2 * (uint64_t)world_nodes(w)};
    uint64_t most = messages[draw(w, node, DRAW_FEW, G_N_ELEMENTS(messages))];
    bool is_after = draw(w, node, DRAW_AFTER, 4) > 0;
    bool loses = world_has_disk(w, node) && tests_disk(w, node);
    return (action){.kind = ACTION_CRASH,
                    .who = {.kind = TARGET_NODE, .number = node},
                    .lose_stable = loses ? STABLE_UNSYNCED_LOST : STABLE_KEPT,
                    .in_broadcast = true,
                    .sends = (uint32_t)draw(w, node, DRAW_MESSAGE, most) + is_after,
                    .immediately = is_after,
                    .lasts = planned->lasts / (draw(w, node, DRAW_SHORT, 2) ? SHORTER : 1)};
}

static void before_handler(faults *f, world *w, uint32_t index, uint32_t node)
{
    const fault *random = &f->config.faults[index];
    node_mark *mark = fault_mark_of(f, w, node);
    const int64_t now = world_now(w);
    /* No scenario could plan the crash of a node that has not started yet. */
    const bool has_started = now > mark->started_at;
    if (mark->in_broadcast != 0 && mark->in_broadcast != index + 1) {
        return; /* a crash of the scenario waits */
    }
    if (has_started && now <= random->until &&
        draw(w, node, DRAW_HAPPENS, random->in_handlers) == 0) {
        const action crash = draw_crash(w, &random->action, node);
        fault_plan_crash(f, w, &crash, node, index);
    } else if (mark->in_broadcast != 0) {
        mark->in_broadcast = 0;
        mark->down_for = 0;
        world_cancel_crash(w, node);
    }
}

void fault_watch_handlers(faults *f, world *w, const record *r)
{
    const uint32_t index = f->in_handlers - 1;
    if (fault_state_of(f, w)->stopped) {
        return;
    }
    if (r->kind == RECORD_RECEIVE || r->kind == RECORD_TIMER || r->kind == RECORD_REQUEST) {
        before_handler(f, w, index, r->node);
    } else if (r->kind == RECORD_BOOT) {
        fault_mark_of(f, w, r->node)->started_at = r->at;
    } else if (r->kind == RECORD_CRASH && fault_mark_of(f, w, r->node)->in_broadcast == index + 1) {
        action crash = draw_crash(w, &f->config.faults[index].action, r->node);
        crash.lose_stable = (stable_loss)r->type; /* the handler can have made the first sync */
        fault_log(f, MAX(r->at - 1, 0), &crash, f->numbers[index]);
        if (crash.lose_stable == STABLE_KEPT && tests_disk(w, r->node)) {
            world_note_spared(w, r->node);
        }
    }
}
