/*
 * Distributed shared memory: a manager knows the owner of a page, and the owner knows the copies.
 *
 * After: K. Li, P. Hudak, "Memory coherence in shared virtual memory systems", ACM Transactions on
 * Computer Systems 7(4), 1989, pp. 321-359: the improved centralized manager; with `distributed`,
 * the fixed distributed manager.
 *
 * Idea: a page fault sends a request to the manager of the page, which forwards it to the owner.
 * For a write fault, the manager then regards the requester as the owner. The owner sends a copy,
 * or transfers the page together with the set of nodes that have a copy. The new owner invalidates
 * these copies and waits for the acknowledgements. In write_invalidate.c the manager does this, and
 * waits for a confirmation before it serves the next fault. Here requests of other nodes wait at a
 * node that has a fault of the same page in progress.
 *
 * Messages can overtake each other in two cases. If INVALIDATE arrives before the copy that it
 * concerns, the node waits for the copy first. If a request for a copy arrives after the page has
 * been transferred, the old owner forwards it to the new one. It can then follow the page for as
 * long as other nodes write in turns, so a read can starve. With links in order, it is never late.
 *
 * Cost:     read fault 3 messages; write fault 3+2c if c other nodes have copies. One less if the
 *           manager is the requester or the owner. 2c if the requester is already the owner.
 * Assumes:  every message arrives exactly once, in any order; no node crashes.
 * Promises: at any time, a page has one writer or any number of readers; sequential consistency;
 *           every access completes.
 */
#include "pages.h"

enum message { ASK_READ, ASK_WRITE, SEND_COPY, HAND_OVER, COPY, PAGE, INVALIDATE, INVALIDATED };
enum { NODES_MAX = 65536 };
enum param { MANAGER = PAGE_PARAMS, DISTRIBUTED };

typedef struct page_fault {
    uint32_t page;
    uint32_t requester;
} page_fault;

/* The content is the page itself; PAGE also has the set of its copies, with one bit per node. */
typedef struct page_message {
    page_fault fault;
    uint64_t content[(PAGE_SIZE_MAX + NODES_MAX / 8) / sizeof(uint64_t)];
} page_message;

static const dasim_field fault_fields[] = {
    {"page", DASIM_U32, offsetof(page_fault, page), .help = "index of the page"},
    {"requester", DASIM_NODE, offsetof(page_fault, requester), .help = "node that has the fault"},
    {0},
};

static const dasim_field page_fields[] = {
    {"page", DASIM_U32, offsetof(page_message, fault.page), .help = "index of the page"},
    {"requester", DASIM_NODE, offsetof(page_message, fault.requester),
     .help = "node that had the fault"},
    {"value", DASIM_I64, offsetof(page_message, content), .help = "value of its first object"},
    {0},
};

static const dasim_message messages[] = {
    [ASK_READ] = {"ASK_READ", sizeof(page_fault), fault_fields, "requests a copy of the page"},
    [ASK_WRITE] = {"ASK_WRITE", sizeof(page_fault), fault_fields, "requests the page to write it"},
    [SEND_COPY] = {"SEND_COPY", sizeof(page_fault), fault_fields, "forwards ASK_READ to the owner"},
    [HAND_OVER] = {"HAND_OVER", sizeof(page_fault), fault_fields,
                   "forwards ASK_WRITE to the owner"},
    [COPY] = {"COPY", sizeof(page_message), page_fields, "a copy of the page"},
    [PAGE] = {"PAGE", sizeof(page_message), page_fields,
              "transfers the page and its ownership; `value` is its first object"},
    [INVALIDATE] = {"INVALIDATE", sizeof(page_fault), fault_fields, "the copy is no longer valid"},
    [INVALIDATED] = {"INVALIDATED", sizeof(page_fault), fault_fields, "acknowledges INVALIDATE"},
    {0},
};

static const dasim_param params[] = {
    PAGE_PARAM_LIST,
    [MANAGER] = {"manager", DASIM_ID, 0, 0, UINT32_MAX - 1,
                 "the manager, which owns its pages at first"},
    [DISTRIBUTED] = {"distributed", DASIM_SWITCH, 0, 0, 1,
                     "each node manages some pages: page p belongs to node manager + p"},
    {0},
};

static const dasim_field state_fields[] = {
    {"manages", DASIM_BOOL, offsetof(state, manages), .role = "coordinator",
     .help = "this node is a manager"},
    PAGE_FIELDS,
    {"owner", DASIM_NODE, OF_PAGE(owner), .help = "per page: the owner, as the manager knows it"},
    {"waiting", DASIM_U32, OF_PAGE(waiting),
     .help = "per page: requests of other nodes that wait here"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return pages_size(config, sizeof(uint32_t));
}

static uint32_t manager_of(const dasim_node *self, uint32_t index)
{
    int64_t offset = self->params[DISTRIBUTED] ? index : 0;
    return (uint32_t)((self->params[MANAGER] + offset) % self->nodes);
}

static void send(dasim_node *self, uint32_t to, enum message type, uint32_t index,
                 uint32_t requester)
{
    dasim_send(self, to, type, &(page_fault){index, requester}, sizeof(page_fault));
}

/* ----------------------------------------------------------------------------------- the
 * manager */

static void on_ask(dasim_node *self, const page_fault *body, bool writes)
{
    page *p = page_at(self, body->page);
    uint32_t owner = p->owner;
    p->owner = writes ? body->requester : owner;
    send(self, owner, writes ? HAND_OVER : SEND_COPY, body->page, body->requester);
}

/* ------------------------------------------------------------------------------------- the
 * owner */

static void send_page(dasim_node *self, uint32_t index, uint32_t requester, bool writes)
{
    page *p = page_at(self, index);
    page_message body = {.fault = {index, requester}};
    size_t words = words_per_page(self), set = writes ? (self->nodes + 63) / 64 : 0;
    read_page(self, index, body.content);
    for (uint32_t node = 0; node < self->nodes && writes; node++) {
        bool *copy = copy_of(self, index, node);
        body.content[words + node / 64] |= (uint64_t)*copy << node % 64;
        *copy = false;
    }
    p->writable = false;
    if (writes) {
        p->valid = p->owned = false;
        p->hint = requester;
    } else {
        *copy_of(self, index, requester) = true;
    }
    dasim_send(self, requester, writes ? PAGE : COPY, &body,
               sizeof(page_fault) + (words + set) * sizeof(uint64_t));
}

static void on_forwarded(dasim_node *self, uint32_t index, uint32_t requester, bool writes)
{
    const page *p = page_at(self, index);
    if (p->fault != NONE) {
        defer(self, index, requester, writes);
    } else if (p->owned) {
        send_page(self, index, requester, writes);
    } else {
        send(self, p->hint, writes ? HAND_OVER : SEND_COPY, index, requester);
    }
}

/* --------------------------------------------------------------------------- faults of this
 * node */

static void become_writer(dasim_node *self, uint32_t index);

static void access_page(dasim_node *self, uint32_t index)
{
    enum fault fault = begin_fault(self, index);
    if (fault != NONE && page_at(self, index)->owned) {
        become_writer(self, index);
    } else if (fault != NONE) {
        send(self, manager_of(self, index), fault == WRITING ? ASK_WRITE : ASK_READ, index,
             self->id);
    }
}

static void end_fault(dasim_node *self, uint32_t index)
{
    page *p = page_at(self, index);
    uint32_t requester;
    bool writes;
    p->fault = NONE;
    perform_accesses(self, index);
    if (p->voided_by != DASIM_NO_NODE) {
        p->valid = false;
        send(self, p->voided_by, INVALIDATED, index, p->voided_by);
        p->voided_by = DASIM_NO_NODE;
    }
    while (next_deferred(self, index, &requester, &writes)) {
        on_forwarded(self, index, requester, writes);
    }
    access_page(self, index);
}

static void become_writer(dasim_node *self, uint32_t index)
{
    page_fault body = {index, self->id};
    if (invalidate_copies(self, index, INVALIDATE, &body, sizeof body)) {
        end_fault(self, index);
    }
}

static void on_page(dasim_node *self, const page_message *body, bool writes)
{
    uint32_t index = body->fault.page;
    const uint64_t *set = &body->content[words_per_page(self)];
    write_page(self, index, body->content);
    page_at(self, index)->valid = true;
    for (uint32_t node = 0; node < self->nodes && writes; node++) {
        *copy_of(self, index, node) = set[node / 64] >> node % 64 & 1;
    }
    if (writes) {
        become_writer(self, index);
    } else {
        end_fault(self, index);
    }
}

/* --------------------------------------------------------------------------------------
 * handlers */

static void on_invalidate(dasim_node *self, uint32_t from, const page_fault *body)
{
    page *p = page_at(self, body->page);
    if (p->fault == READING) {
        p->voided_by = from; /* the message has overtaken the copy */
    } else {
        p->valid = false;
        send(self, from, INVALIDATED, body->page, body->requester);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const page_fault *body = message->body;
    switch (message->type) {
    case ASK_READ:
    case ASK_WRITE:
        on_ask(self, body, message->type == ASK_WRITE);
        break;
    case SEND_COPY:
    case HAND_OVER:
        on_forwarded(self, body->page, body->requester, message->type == HAND_OVER);
        break;
    case COPY:
    case PAGE:
        on_page(self, message->body, message->type == PAGE);
        break;
    case INVALIDATE:
        on_invalidate(self, message->from, body);
        break;
    default: /* INVALIDATED */
        if (count_acknowledgement(self, body->page)) {
            end_fault(self, body->page);
        }
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    const dasim_access *request = arg;
    add_access(self, op, request);
    access_page(self, page_of(self, request->object));
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering; /* a crash loses the pages of the node */
    state *my = self->state;
    for (uint32_t index = 0; index < self->resources; index++) {
        page *p = page_at(self, index);
        p->hint = manager_of(self, index);
        p->valid = p->writable = p->owned = p->hint == self->id;
        p->owner = p->owned ? self->id : DASIM_NO_NODE;
        p->voided_by = DASIM_NO_NODE;
        my->manages |= p->owned;
    }
}

DASIM_ALGORITHM(
        .name = "improved_manager",
        .title = "shared memory: a manager forwards requests to the owner of a page",
        .reference = "K. Li, P. Hudak, ACM TOCS 7(4), 1989, pp. 321-359: improved centralized "
                     "manager, fixed distributed manager",
        .description =
            "A page fault sends a request to the manager of the page, which forwards it to the\n"
            "owner. The owner sends a copy, or transfers the page with the set of its copies, "
            "which\n"
            "the new owner invalidates. There is no confirmation: while a node has a fault in\n"
            "progress, requests of other nodes for the page wait there.\n"
            "Without `fifo`, a late request for a copy follows the page from owner to owner. So a\n"
            "read can wait for as long as other nodes write in turns.",
        .provides = DASIM_MEMORY, .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH,
        .nodes_max = NODES_MAX,
        .promises = (const char *const[]){"coherent", "every_access_completed", "linearizable",
                                          "sequentially_consistent", "single_writer_or_readers",
                                          NULL},
        .costs = (const dasim_cost[]){{"messages per read fault", "3", "isolated"},
                                      {"messages per write fault", "3", "isolated"},
                                      {"messages per write fault if all read", "3+2*(n-2)",
                                       "isolated"},
                                      {"time of a read fault", "3*T", "isolated"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params, .state_size = state_size,
        .on_boot = on_boot, .on_request = on_request, .on_message = on_message);
