/*
 * Distributed shared memory without managers: a page fault is broadcast, and the owner answers.
 *
 * After: K. Li, P. Hudak, "Memory coherence in shared virtual memory systems", ACM Transactions on
 * Computer Systems 7(4), 1989, pp. 321-359: the broadcast distributed manager.
 *
 * Idea: a node with a page fault broadcasts a request; only the owner of the page answers. It sends
 * a copy, or transfers the page together with the set of nodes that have a copy. The new owner
 * invalidates these copies.
 *
 * In the paper, all nodes receive all broadcasts in the same order. Here they do not: a request can
 * reach one node before it becomes the owner, and another node after it was the owner. So a node
 * numbers its requests, and every node stores the latest number that it has received from each
 * other node. The page carries the number of the latest request of each node that was served. The
 * new owner compares these numbers and finds the requests that are not served yet, as with the
 * token of I. Suzuki, T. Kasami, ACM TOCS 3(4), 1985.
 *
 * Cost:     n-1 messages for the request and one for the page. A write fault needs 2c more if c
 *           other nodes have copies, and only 2c if the node is already the owner.
 * Assumes:  every message arrives exactly once, in any order; no node crashes.
 * Promises: at any time, a page has one writer or any number of readers; sequential consistency;
 *           every access completes.
 */
#include "pages.h"

enum message { ASK_READ, ASK_WRITE, COPY, PAGE, INVALIDATE, INVALIDATED };
enum { NODES_MAX = 4096 };
enum param { FIRST_OWNER = PAGE_PARAMS };

typedef struct page_fault {
    uint32_t page;
    uint32_t number; /* of the request, among those of its node for this page */
} page_fault;

/* The content is the page itself. PAGE also has one word for each node: twice the number of its
 * latest request that was served, + 1 if it has a copy. */
typedef struct page_message {
    page_fault fault;
    uint64_t content[PAGE_SIZE_MAX / sizeof(uint64_t) + NODES_MAX - 1];
} page_message;

static const dasim_field fault_fields[] = {
    {"page", DASIM_U32, offsetof(page_fault, page), .help = "index of the page"},
    {"number", DASIM_U32, offsetof(page_fault, number), .help = "number of the request"},
    {0},
};

static const dasim_field page_fields[] = {
    {"page", DASIM_U32, offsetof(page_message, fault.page), .help = "index of the page"},
    {"number", DASIM_U32, offsetof(page_message, fault.number), .help = "number of the request"},
    {"value", DASIM_I64, offsetof(page_message, content), .help = "value of its first object"},
    {0},
};

static const dasim_field index_fields[] = {
    {"page", DASIM_U32, 0, .help = "index of the page"},
    {0},
};

/* The first words of each help tell dasim for which access the message counts (README.md). */
static const dasim_message messages[] = {
    [ASK_READ] = {"ASK_READ", sizeof(page_fault), fault_fields,
                  "from the requester: requests a copy of the page"},
    [ASK_WRITE] = {"ASK_WRITE", sizeof(page_fault), fault_fields,
                   "from the requester: requests the page to write it"},
    [COPY] = {"COPY", sizeof(page_message), page_fields, "to the requester: a copy of the page"},
    [PAGE] =
        {"PAGE", sizeof(page_message), page_fields,
         "to the requester: transfers the page and its ownership; `value` is its first object"},
    [INVALIDATE] = {"INVALIDATE", sizeof(uint32_t), index_fields,
                    "from the requester: the copy is no longer valid"},
    [INVALIDATED] = {"INVALIDATED", sizeof(uint32_t), index_fields,
                     "to the requester: acknowledges INVALIDATE"},
    {0},
};

static const dasim_param params[] = {
    PAGE_PARAM_LIST,
    [FIRST_OWNER] = {"first_owner", DASIM_ID, 0, 0, UINT32_MAX - 1,
                     "node that owns all pages at first"},
    {0},
};

/* The requests of a node for a page. */
typedef struct requests {
    uint32_t received; /* number of the latest one that has arrived here */
    uint32_t served;   /* number of the latest one that was served, as the owner knows */
    bool writes;       /* the latest one is for writing */
    uint8_t unused[3];
} requests;

static const dasim_field state_fields[] = {
    PAGE_FIELDS,
    {"voided_by", DASIM_NODE, OF_PAGE(voided_by),
     .help = "per page: the owner whose INVALIDATE has overtaken the copy"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return pages_size(config, sizeof(requests));
}

static requests *requests_of(dasim_node *self, uint32_t index, uint32_t node)
{
    return (requests *)own_data(self) + (size_t)index * self->nodes + node;
}

/* ------------------------------------------------------------------------------------- the
 * owner */

static void send_page(dasim_node *self, uint32_t index, uint32_t requester)
{
    page *p = page_at(self, index);
    requests *latest = requests_of(self, index, requester);
    page_message body = {.fault = {index, latest->received}};
    size_t words = words_per_page(self);
    read_page(self, index, body.content);
    latest->served = latest->received;
    *copy_of(self, index, requester) = true;
    for (uint32_t node = 0; node < self->nodes && latest->writes; node++) {
        uint64_t served = requests_of(self, index, node)->served;
        body.content[words++] = 2 * served + *copy_of(self, index, node);
    }
    p->writable = false;
    p->valid = p->owned = !latest->writes;
    dasim_send(self, requester, latest->writes ? PAGE : COPY, &body,
               sizeof(page_fault) + words * sizeof(uint64_t));
}

/* Serves the requests that are not served yet, until another node is the owner. */
static void serve(dasim_node *self, uint32_t index)
{
    const page *p = page_at(self, index);
    for (uint32_t i = 1; i < self->nodes && p->owned && p->fault == NONE; i++) {
        uint32_t node = (self->id + i) % self->nodes;
        const requests *latest = requests_of(self, index, node);
        if (latest->received > latest->served) {
            send_page(self, index, node);
        }
    }
}

static void on_ask(dasim_node *self, uint32_t from, const page_fault *body, bool writes)
{
    requests *latest = requests_of(self, body->page, from);
    if (body->number > latest->received) {
        latest->received = body->number;
        latest->writes = writes;
        serve(self, body->page);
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
        page_fault body = {index, ++requests_of(self, index, self->id)->received};
        dasim_broadcast(self, fault == WRITING ? ASK_WRITE : ASK_READ, &body, sizeof body);
    }
}

static void end_fault(dasim_node *self, uint32_t index)
{
    page *p = page_at(self, index);
    p->fault = NONE;
    perform_accesses(self, index);
    if (p->voided_by != DASIM_NO_NODE) {
        p->valid = false;
        dasim_send(self, p->voided_by, INVALIDATED, &index, sizeof index);
        p->voided_by = DASIM_NO_NODE;
    }
    serve(self, index);
    access_page(self, index);
}

static void become_writer(dasim_node *self, uint32_t index)
{
    if (invalidate_copies(self, index, INVALIDATE, &index, sizeof index)) {
        end_fault(self, index);
    }
}

static void on_page(dasim_node *self, const page_message *body, bool writes)
{
    uint32_t index = body->fault.page;
    const uint64_t *known = &body->content[words_per_page(self)];
    write_page(self, index, body->content);
    page_at(self, index)->valid = true;
    for (uint32_t node = 0; node < self->nodes && writes; node++) {
        requests_of(self, index, node)->served = (uint32_t)(known[node] / 2);
        *copy_of(self, index, node) = known[node] % 2;
    }
    if (writes) {
        become_writer(self, index);
    } else {
        end_fault(self, index);
    }
}

/* --------------------------------------------------------------------------------------
 * handlers */

static void on_invalidate(dasim_node *self, uint32_t from, uint32_t index)
{
    page *p = page_at(self, index);
    if (p->fault == READING) {
        p->voided_by = from; /* the message has overtaken the copy */
    } else {
        p->valid = false;
        dasim_send(self, from, INVALIDATED, &index, sizeof index);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const page_fault *body = message->body;
    switch (message->type) {
    case ASK_READ:
    case ASK_WRITE:
        on_ask(self, message->from, body, message->type == ASK_WRITE);
        break;
    case COPY:
    case PAGE:
        on_page(self, message->body, message->type == PAGE);
        break;
    case INVALIDATE:
        on_invalidate(self, message->from, body->page);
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
    if (sizeof(page_fault) + (words_per_page(self) + self->nodes) * sizeof(uint64_t) >
        sizeof(page_message)) {
        dasim_leave(self, "a page does not fit into a message; use smaller pages or fewer nodes");
    }
    for (uint32_t index = 0; index < self->resources; index++) {
        page *p = page_at(self, index);
        p->valid = p->writable = p->owned = self->params[FIRST_OWNER] == self->id;
        p->voided_by = DASIM_NO_NODE;
    }
}

DASIM_ALGORITHM(
        .name = "broadcast_manager",
        .title = "shared memory: a page fault is broadcast, and the owner answers",
        .reference = "K. Li, P. Hudak, ACM TOCS 7(4), 1989, pp. 321-359: broadcast distributed "
                     "manager",
        .description =
            "A page fault is broadcast. The owner answers with a copy, or transfers the page with\n"
            "the set of its copies, which the new owner invalidates. The page also carries the\n"
            "number of the latest request of each node that was served, so that the new owner\n"
            "finds the requests that still wait. So with 4096 nodes, a page must be smaller than\n"
            "32KiB to fit into a message.",
        .provides = DASIM_MEMORY, .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH,
        .nodes_max = NODES_MAX,
        .promises = (const char *const[]){"coherent", "every_access_completed", "linearizable",
                                          "sequentially_consistent", "single_writer_or_readers",
                                          NULL},
        .costs = (const dasim_cost[]){{"messages per read fault", "n", "isolated"},
                                      {"messages per write fault", "n", "isolated"},
                                      {"messages per write fault if all read", "n+2*(n-2)",
                                       "isolated"},
                                      {"time of a read fault", "2*T", "isolated"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params, .state_size = state_size,
        .on_boot = on_boot, .on_request = on_request, .on_message = on_message);
