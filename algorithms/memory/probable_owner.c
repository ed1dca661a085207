/*
 * Distributed shared memory without managers: each node stores a hint to the owner of a page.
 *
 * After: K. Li, P. Hudak, "Memory coherence in shared virtual memory systems", ACM Transactions on
 * Computer Systems 7(4), 1989, pp. 321-359: the dynamic distributed manager.
 *
 * Idea: for each page, a node stores the probable owner. A page fault sends a request to that node.
 * If it is not the owner, it forwards the request to its own probable owner, and from then on takes
 * the requester for the owner. This will be true, because every fault transfers the ownership, also
 * a read fault. So the hints form a tree whose root is the owner, and each request makes the paths
 * for later ones shorter. The old owner sends the page together with the set of nodes that have a
 * copy. For a write fault, the new owner invalidates these copies; their nodes then know the new
 * owner. While a node has a fault in progress, requests of other nodes for the page wait there.
 *
 * Cost:     k messages to find the owner, k from 1 to n-1, and one for the page. A write fault
 *           needs 2c more if c other nodes have copies, and only 2c if the node is already the
 *           owner. The limit for k needs one fault at a time. An invalidation replaces the hint
 *           that a request has left at a node. That node can then get the page before the request
 *           finds it, and the request comes to the node again.
 * Assumes:  every message arrives exactly once, in any order; no node crashes.
 * Promises: at any time, a page has one writer or any number of readers; sequential consistency;
 *           every access completes.
 */
#include "pages.h"

enum message { ASK_READ, ASK_WRITE, PAGE, INVALIDATE, INVALIDATED };
enum { NODES_MAX = 65536 };
enum param { FIRST_OWNER = PAGE_PARAMS };

typedef struct page_fault {
    uint32_t page;
    uint32_t requester;
} page_fault;

/* The content is the page itself, followed by the set of its copies with one bit per node. */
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
    {"requester", DASIM_NODE, offsetof(page_message, fault.requester), .help = "the new owner"},
    {"value", DASIM_I64, offsetof(page_message, content), .help = "value of its first object"},
    {0},
};

static const dasim_message messages[] = {
    [ASK_READ] = {"ASK_READ", sizeof(page_fault), fault_fields, "requests the page to read it"},
    [ASK_WRITE] = {"ASK_WRITE", sizeof(page_fault), fault_fields, "requests the page to write it"},
    [PAGE] = {"PAGE", sizeof(page_message), page_fields,
              "transfers the page and its ownership; `value` is its first object"},
    [INVALIDATE] = {"INVALIDATE", sizeof(page_fault), fault_fields, "the copy is no longer valid"},
    [INVALIDATED] = {"INVALIDATED", sizeof(page_fault), fault_fields, "acknowledges INVALIDATE"},
    {0},
};

static const dasim_param params[] = {
    PAGE_PARAM_LIST,
    [FIRST_OWNER] = {"first_owner", DASIM_ID, 0, 0, UINT32_MAX - 1,
                     "node that owns all pages at first"},
    {0},
};

static const dasim_field state_fields[] = {
    PAGE_FIELDS,
    {"hint", DASIM_NODE, OF_PAGE(hint), .help = "per page: the probable owner"},
    {"waiting", DASIM_U32, OF_PAGE(waiting),
     .help = "per page: requests of other nodes that wait here"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return pages_size(config, sizeof(uint32_t));
}

static void send(dasim_node *self, uint32_t to, enum message type, uint32_t index,
                 uint32_t requester)
{
    dasim_send(self, to, type, &(page_fault){index, requester}, sizeof(page_fault));
}

/* ---------------------------------------------------------------------------- requests for
 * pages */

/* Transfers the page. The old owner keeps a copy if the new one only reads. */
static void transfer(dasim_node *self, uint32_t index, uint32_t requester, bool writes)
{
    page *p = page_at(self, index);
    page_message body = {.fault = {index, requester}};
    size_t words = words_per_page(self), set = (self->nodes + 63) / 64;
    read_page(self, index, body.content);
    *copy_of(self, index, self->id) = !writes;
    for (uint32_t node = 0; node < self->nodes; node++) {
        bool *copy = copy_of(self, index, node);
        body.content[words + node / 64] |= (uint64_t)*copy << node % 64;
        *copy = false;
    }
    p->writable = p->owned = false;
    p->valid = !writes;
    p->hint = requester;
    dasim_send(self, requester, PAGE, &body, sizeof(page_fault) + (words + set) * sizeof(uint64_t));
}

static void on_ask(dasim_node *self, uint32_t index, uint32_t requester, bool writes)
{
    page *p = page_at(self, index);
    if (p->fault != NONE) {
        defer(self, index, requester, writes);
    } else if (p->owned) {
        transfer(self, index, requester, writes);
    } else {
        send(self, p->hint, writes ? ASK_WRITE : ASK_READ, index, requester);
        p->hint = requester;
    }
}

/* --------------------------------------------------------------------------- faults of this
 * node */

static void become_writer(dasim_node *self, uint32_t index);

static void access_page(dasim_node *self, uint32_t index)
{
    const page *p = page_at(self, index);
    enum fault fault = begin_fault(self, index);
    if (fault != NONE && p->owned) {
        become_writer(self, index);
    } else if (fault != NONE) {
        send(self, p->hint, fault == WRITING ? ASK_WRITE : ASK_READ, index, self->id);
    }
}

static void end_fault(dasim_node *self, uint32_t index)
{
    uint32_t requester;
    bool writes;
    page_at(self, index)->fault = NONE;
    perform_accesses(self, index);
    while (next_deferred(self, index, &requester, &writes)) {
        on_ask(self, index, requester, writes);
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

static void on_page(dasim_node *self, const page_message *body)
{
    uint32_t index = body->fault.page;
    const uint64_t *set = &body->content[words_per_page(self)];
    page *p = page_at(self, index);
    write_page(self, index, body->content);
    for (uint32_t node = 0; node < self->nodes; node++) {
        *copy_of(self, index, node) = set[node / 64] >> node % 64 & 1;
    }
    p->valid = p->owned = true;
    p->hint = self->id;
    if (p->fault == WRITING) {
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
    p->valid = false;
    p->hint = from;
    send(self, from, INVALIDATED, body->page, body->requester);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const page_fault *body = message->body;
    switch (message->type) {
    case ASK_READ:
    case ASK_WRITE:
        on_ask(self, body->page, body->requester, message->type == ASK_WRITE);
        break;
    case PAGE:
        on_page(self, message->body);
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
    for (uint32_t index = 0; index < self->resources; index++) {
        page *p = page_at(self, index);
        p->hint = (uint32_t)self->params[FIRST_OWNER];
        p->valid = p->writable = p->owned = p->hint == self->id;
    }
}

DASIM_ALGORITHM(
        .name = "probable_owner",
        .title = "shared memory: requests follow hints to the owner of a page",
        .reference = "K. Li, P. Hudak, ACM TOCS 7(4), 1989, pp. 321-359: dynamic distributed "
                     "manager",
        .description =
            "A page fault sends a request to the probable owner, which forwards it to its own\n"
            "probable owner, until the request finds the owner. All these nodes then take the\n"
            "requester for the owner. Every fault transfers the ownership and the set of copies;\n"
            "before a node writes, it invalidates the copies.\n"
            "Isolated, with one fault at a time, a request passes each node at most once. If "
            "faults\n"
            "overlap, it can come to a node again, and a read fault can cost more than n messages.",
        .provides = DASIM_MEMORY, .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH,
        .nodes_max = NODES_MAX,
        .promises = (const char *const[]){"coherent", "every_access_completed", "linearizable",
                                          "sequentially_consistent", "single_writer_or_readers",
                                          NULL},
        .costs = (const dasim_cost[]){{"messages per read fault", "2", "best"},
                                      {"messages per read fault if isolated", "n", "worst"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params, .state_size = state_size,
        .on_boot = on_boot, .on_request = on_request, .on_message = on_message);
