/* After a run with programs: the sentences that say why one of them has not answered, and what it
 * has written to its standard error. */
#include "script/external_internal.h"

#include "base/plural.h"

#include <inttypes.h>
#include <string.h>

/* The first node with a remark of the most important kind; returns this kind. */
static remark_kind find_remark(const scenario *s, const world *w, uint32_t *first)
{
    remark_kind kind = REMARK_NONE;
    for (uint32_t node = 0; external_is_used(s) && node < world_nodes(w); node++) {
        const external_state *of_node = external_state_of(w, node);
        if (of_node->remark_kind > kind) {
            kind = of_node->remark_kind;
            *first = node;
        }
    }
    return kind;
}

bool external_has_remarks(const scenario *s, const world *w)
{
    uint32_t node;
    return find_remark(s, w, &node) != REMARK_NONE;
}

/* The last error of the node `first` and of the next nodes, if `text` does not quote it yet. */
static void append_other_errors(const world *w, uint32_t first, GString *text)
{
    enum { NAMED_MAX = 3 };
    for (uint32_t node = first, named = 0; node < world_nodes(w) && named < NAMED_MAX; node++) {
        const char *last = external_state_of(w, node)->last_error;
        if (strstr(text->str, last)) {
            continue;
        }
        if (node == first) {
            g_string_append_printf(text, "; the last one: %s", last);
        } else {
            g_string_append_printf(text, "; the last one of node %" PRIu32 ": %s", node, last);
        }
        named++;
    }
}

char *external_missing_source(const scenario *s, const world *w)
{
    for (uint32_t sender = 0; external_is_used(s) && sender < world_nodes(w); sender++) {
        if (external_state_of(w, sender)->lacks_source) {
            return g_strdup_printf("the program of node %" PRIu32 " has sent a message without a "
                                   "`src` such as \"n%" PRIu32 "\", so its receiver cannot answer",
                                   sender, sender);
        }
    }
    return NULL;
}

char *external_warning(const scenario *s, const world *w)
{
    uint32_t node = 0;
    remark_kind kind = find_remark(s, w, &node);
    if (kind < REMARK_ERROR) {
        return NULL;
    }
    const external_state *of_node = external_state_of(w, node);
    GString *text = g_string_new(NULL);
    g_string_printf(text, "the program of node %" PRIu32 "%s: %s", node,
                    kind == REMARK_ERROR ? " has written a stack trace" : "", of_node->remark);
    if (kind == REMARK_ERROR) {
        append_other_errors(w, node, text);
    }
    return g_string_free(text, FALSE);
}

char *external_file_hint(const scenario *s, const world *w)
{
    for (uint32_t node = 0; external_is_used(s) && node < world_nodes(w); node++) {
        if (external_state_of(w, node)->may_need_files) {
            return g_strdup_printf("if the program of node %" PRIu32 " has tried to create or "
                                   "change a file: dasim does not allow that",
                                   node);
        }
    }
    return NULL;
}

/* The first node whose client has ignored a stray that fits this request; NOBODY: none. */
static uint32_t find_stray(const world *w, const open_request *r)
{
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        const external_state *of_node = external_state_of(w, node);
        for (const ignored_answer *a = of_node->strays; a < of_node->strays + STRAY_MAX; a++) {
            if (a->number == r->number && reply_has_type_for(r, a->type)) {
                return node;
            }
        }
    }
    return NOBODY;
}

/* An answer that was ignored before the request can still show why the program is confused. */
static char *ignored_before_request(const world *w)
{
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        const external_state *of_node = external_state_of(w, node);
        const ignored_answer *a = &of_node->last_ignored;
        for (const open_request *r = of_node->open; r < of_node->open + OPEN_MAX; r++) {
            if (r->number != 0 && request_is_answered(r) && a->number != 0 &&
                reply_has_type_for(r, a->type)) {
                return g_strdup_printf("the client of node %" PRIu32
                                       " waits for the answer to msg_id %" PRIu64
                                       "; before this request, it has ignored one of this type "
                                       "with in_reply_to %" PRIu64,
                                       node, r->number, a->number);
            }
        }
    }
    return NULL;
}

char *external_ignored_answer(const scenario *s, const world *w)
{
    if (!external_is_used(s)) {
        return NULL;
    }
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        const external_state *of_node = external_state_of(w, node);
        for (const open_request *r = of_node->open; r < of_node->open + OPEN_MAX; r++) {
            bool waits = r->number != 0 && request_is_answered(r);
            uint32_t other = waits ? find_stray(w, r) : NOBODY;
            if (r->ignored != 0) {
                return g_strdup_printf(
                    "the client of node %" PRIu32 " waits for the answer to msg_id %" PRIu64
                    "; it has ignored one of this type with in_reply_to %" PRIu64,
                    node, r->number, r->ignored);
            }
            if (other != NOBODY) {
                return g_strdup_printf("the client of node %" PRIu32
                                       " waits for the answer to msg_id %" PRIu64
                                       "; one of this type with this in_reply_to went to c%" PRIu32
                                       ", which has ignored it",
                                       node, r->number, other);
            }
        }
    }
    return ignored_before_request(w);
}

/* What can keep a program from answering. */
static char *find_obstacle(const scenario *s, const world *w)
{
    for (uint32_t node = 0; external_is_used(s) && node < world_nodes(w); node++) {
        const external_state *its = external_state_of(w, node);
        if (its->is_busy || its->has_input) {
            return g_strdup_printf("the program of node %" PRIu32 " %s", node,
                                   its->is_busy
                                       ? "is in a busy wait: it reads the clock again and again"
                                       : "has not read its last lines; does it wait or sleep in "
                                         "the loop that reads them?");
        }
        if (its->service_error[0]) {
            return g_strdup_printf("a service has refused a request of node %" PRIu32 ": %s", node,
                                   its->service_error);
        }
    }
    return NULL;
}

static char *missing_init(uint32_t node)
{
    return g_strdup_printf("the program of node %" PRIu32
                           " has not answered init; if it has had time to start, " FLUSH_HINT
                           " Is the `dest` of its answer the `src` of init?",
                           node);
}

char *external_missing_start(const scenario *s, const world *w)
{
    for (uint32_t node = 0; external_is_used(s) && node < world_nodes(w); node++) {
        const external_state *its = external_state_of(w, node);
        const bool has_had_time =
            its->init == 1 && world_is_up(w, node) && !world_is_paused(w, node);
        if (has_had_time && !its->is_ready) {
            return missing_init(node);
        }
        if (has_had_time && its->owes_topology) {
            return g_strdup_printf("the program of node %" PRIu32 " has not answered topology",
                                   node);
        }
    }
    return NULL;
}

char *external_missing_answer(const scenario *s, const world *w)
{
    for (uint32_t node = 0; external_is_used(s) && node < world_nodes(w); node++) {
        const external_state *of_node = external_state_of(w, node);
        if (!of_node->is_ready && has_open_request(of_node)) {
            return missing_init(node);
        }
        for (const open_request *r = of_node->open; r < of_node->open + OPEN_MAX; r++) {
            if (r->refusals > 0 && (request_is_answered(r) || r->is_refused)) {
                return g_strdup_printf(
                    "the client of node %" PRIu32 " has received %" PRIu32
                    " error%s instead of its answer, the last with the code %" PRId64,
                    node, r->refusals, plural_s(r->refusals), r->code);
            }
            if (r->attempts > 0) {
                return g_strdup_printf("the client of node %" PRIu32
                                       " has repeated its final read after each `timeout`, but no "
                                       "attempt has an answer",
                                       node);
            }
        }
    }
    return find_obstacle(s, w);
}
