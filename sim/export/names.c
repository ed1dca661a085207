/*
 * Records know processes only by their index. Texts that are made from records alone say "process 1
 * of node 0"; here they get the names of the scenario. Children can have the same index one after
 * the other; "process 1 of node 0 in record 12" says which one is meant.
 */
#include "export/export.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The name of the process; NULL: several children have had this index until record `last`, and the
 * text may be about a former one. `is_exact`: it is about the one of this very record. */
static const char *name_of(const export_name *names, size_t count, uint32_t node, uint32_t process,
                           uint64_t last, bool is_exact)
{
    const char *found = NULL;
    for (size_t i = 0; i < count; i++) {
        if (names[i].node == node && names[i].process == process && names[i].since <= last) {
            if (found && !is_exact) {
                return NULL;
            }
            found = names[i].name;
        }
    }
    return found;
}

/* Processes with the same name differ by the words that sim/check/process_words.c uses, too. */
static void append_name(GString *text, const export_name *names, size_t count, uint32_t node,
                        uint32_t process, const char *name)
{
    bool on_this_node = false, on_other_node = false;
    for (size_t i = 0; i < count; i++) {
        if (names[i].process != NOBODY && strcmp(names[i].name, name) == 0) {
            on_this_node |= names[i].node == node && names[i].process != process;
            on_other_node |= names[i].node != node;
        }
    }
    g_string_append(text, name);
    if (on_this_node) {
        g_string_append_printf(text, " (process %" PRIu32 ")", process);
    }
    if (on_other_node) {
        g_string_append_printf(text, " on node %" PRIu32, node);
    }
}

/* The last child of the node that got this number until record `last`; NULL: there is none.
 * `children`: how many have had it. */
static const export_name *child_with(const export_name *names, size_t count, uint32_t node,
                                     uint32_t number, uint64_t last, uint32_t *children)
{
    const export_name *found = NULL;
    *children = 0;
    for (size_t i = 0; i < count && number > 0; i++) {
        if (names[i].node == node && names[i].number == number && names[i].since <= last) {
            found = &names[i];
            ++*children;
        }
    }
    return found;
}

/* Processes of the scenario are listed in their order, and have their index from the start. A child
 * that is not listed is assumed to follow them in the same way by number and by index. That is
 * true if only one node forks, and in older traces. */
uint32_t export_process_index(const export_name *names, size_t count, uint32_t node,
                              uint32_t number, uint64_t moment)
{
    uint32_t all = 0, on_node = 0, children;
    const export_name *child = child_with(names, count, node, number, moment, &children);
    if (child) {
        return child->process;
    }
    for (size_t i = 0; i < count; i++) {
        if (names[i].process != NOBODY && names[i].since == 0) {
            if (all == number) {
                return names[i].process;
            }
            all++;
            on_node += names[i].node == node;
        }
    }
    return all > 0 ? on_node + number - all : number;
}

/* Reads "process 1 of node 0" or "client 3 of node 0" at the start of the text. Returns its length;
 * 0: there is something else, or several children have been this client until record `last`. */
static int read_process(const char *text, const export_name *names, size_t count, uint64_t last,
                        uint32_t *process, uint32_t *node)
{
    bool is_number = g_str_has_prefix(text, "client ");
    int length = 0;
    uint32_t children = 0;
    if (!is_number && !g_str_has_prefix(text, "process ")) {
        return 0;
    }
    int found =
        sscanf(strchr(text, ' '), " %" SCNu32 " of node %" SCNu32 "%n", process, node, &length);
    if (found == 2 && is_number) {
        child_with(names, count, *node, *process, last, &children);
        *process = export_process_index(names, count, *node, *process, last);
    }
    return found == 2 && children <= 1 ? length + (int)strcspn(text, " ") : 0;
}

char *export_name_processes(const char *text, const export_name *names, size_t count, uint64_t last)
{
    GString *named = g_string_new(NULL);
    while (*text) {
        uint32_t process, node;
        int length = read_process(text, names, count, last, &process, &node);
        uint64_t moment = last;
        int more = 0;
        bool is_exact = length > 0 && g_str_has_prefix(text + length, " in record ") &&
                        sscanf(text + length, " in record %" SCNu64 "%n", &moment, &more) == 1;
        const char *name =
            length > 0 ? name_of(names, count, node, process, moment, is_exact) : NULL;
        if (name) {
            append_name(named, names, count, node, process, name);
            text += length + more;
        } else if (is_exact && name_of(names, count, node, 0, 0, true)) {
            /* The processes of the scenario have names. Children have none after too many forks. */
            g_string_append_printf(named, "a child on node %" PRIu32, node);
            text += length;
        } else {
            g_string_append_c(named, *text++);
        }
    }
    return g_string_free(named, FALSE);
}
