/*
 * Distributed shared memory: a central manager serves the faults of a page one after the other.
 *
 * After: K. Li, P. Hudak, "Memory coherence in shared virtual memory systems", ACM Transactions on
 * Computer Systems 7(4), 1989, pp. 321-359: the centralized manager, with confirmation.
 *
 * Idea: each page has one owner, the node that wrote it last, and any number of read-only copies. A
 * node that reads a page without a copy, or writes a page that others can read, has a page fault:
 * it sends a request to the manager, which knows the owner and the copies of each page. For a read
 * fault, the owner sends a copy, and may then only read the page itself. For a write fault, the
 * manager invalidates all copies and waits for the acknowledgements; then the owner transfers the
 * page and its ownership. The requester confirms, and only then does the manager serve the next
 * fault of this page. So no message of one fault is in flight when the next one begins.
 *
 * Cost:     read fault 4 messages (2 if the manager reads, 3 if it owns the page) and 3T; write
 *           fault 4+2c if c other nodes have copies, and 3T or 5T. Accesses without a fault need no
 *           message.
 * Assumes:  every message arrives exactly once, in any order; no node crashes.
 * Promises: a page has one writer or any number of readers; sequential consistency; every access
 *           completes.
 *
 * Parameters can switch parts of the algorithm off, to show why they are needed. Without `confirm`,
 * the manager serves the next fault while the page is still in flight; an INVALIDATE can then
 * overtake it, and a node reads while another one writes. Without `acknowledge`, a page is
 * transferred while copies are still read. Without `copy_on_read`, every read needs a message to
 * the owner.
 *
 * Other parameters make it fault-tolerant. With `retransmit`, unanswered messages are repeated, and
 * numbers identify the repetitions: messages can be lost, duplicated and reordered. A crash loses
 * the pages that the node owns, and the data of the manager, unless they are `durable`. After
 * `give_up_after` times `retransmit`, the manager assumes that a node with a copy has crashed. If
 * the node is only slow, it continues to read old values.
 */
#include <dasim.h>

enum message { ASK_READ, ASK_WRITE, SEND_COPY, HAND_OVER, PAGE, CONFIRM, INVALIDATE, INVALIDATED };

/* The content of every message. `id` and `turn` are sent only with `retransmit`. */
typedef struct page_fault {
    uint32_t page;
    uint32_t requester; /* the node that has the fault */
    uint32_t id;        /* number of its request */
    uint32_t turn;      /* number of the fault at the manager */
} page_fault;

enum { PLAIN = offsetof(page_fault, id), PAGE_SIZE_MAX = 32768 };

typedef struct page_message {
    page_fault fault;
    uint64_t values[PAGE_SIZE_MAX / sizeof(uint64_t)]; /* only the size of a page is sent */
} page_message;

static const dasim_field fields[] = {
    {"page", DASIM_U32, offsetof(page_fault, page), .help = "index of the page"},
    {"requester", DASIM_NODE, offsetof(page_fault, requester), .help = "node that has the fault"},
    {"id", DASIM_U32, offsetof(page_fault, id), .help = "number of the request"},
    {"turn", DASIM_U32, offsetof(page_fault, turn), .help = "number of the fault at the manager"},
    {0},
};

static const dasim_field page_fields[] = {
    {"page", DASIM_U32, offsetof(page_message, fault.page), .help = "index of the page"},
    {"requester", DASIM_NODE, offsetof(page_message, fault.requester),
     .help = "node that receives the page"},
    {"value", DASIM_I64, offsetof(page_message, values), .help = "value of its first object"},
    {0},
};

static const dasim_message messages[] = {
    [ASK_READ] = {"ASK_READ", sizeof(page_fault), fields, "requests a copy of the page"},
    [ASK_WRITE] = {"ASK_WRITE", sizeof(page_fault), fields, "requests the page to write it"},
    [SEND_COPY] = {"SEND_COPY", sizeof(page_fault), fields,
                   "tells the owner to send a copy to the requester"},
    [HAND_OVER] = {"HAND_OVER", sizeof(page_fault), fields,
                   "tells the owner to transfer the page to the requester"},
    [PAGE] = {"PAGE", sizeof(page_message), page_fields,
              "the page, or a copy; `value` is its first object"},
    [CONFIRM] = {"CONFIRM", sizeof(page_fault), fields,
                 "after the fault: confirms that the page has arrived"},
    [INVALIDATE] = {"INVALIDATE", sizeof(page_fault), fields, "the copy is no longer valid"},
    [INVALIDATED] = {"INVALIDATED", sizeof(page_fault), fields, "acknowledges INVALIDATE"},
    {0},
};

enum param {
    MANAGER,
    CONFIRMED,
    ACKNOWLEDGED,
    COPY_ON_READ,
    PAGE_SIZE,
    OBJECT_SIZE,
    RETRANSMIT,
    GIVE_UP_AFTER,
    DURABLE,
    WAITING
};

static const dasim_param params[] = {
    [MANAGER] = {"manager", DASIM_ID, 0, 0, UINT32_MAX - 1,
                 "the manager, which owns all pages at first"},
    [CONFIRMED] = {"confirm", DASIM_SWITCH, 1, 0, 1,
                   "serve the next fault of a page after the requester has confirmed"},
    [ACKNOWLEDGED] = {"acknowledge", DASIM_SWITCH, 1, 0, 1,
                      "transfer a page after all copies are invalidated"},
    [COPY_ON_READ] = {"copy_on_read", DASIM_SWITCH, 1, 0, 1,
                      "a node that reads a page keeps a copy"},
    [PAGE_SIZE] = {"page_size", DASIM_BYTES, 1024, 8, PAGE_SIZE_MAX,
                   "size of a page, which is transferred as a whole"},
    [OBJECT_SIZE] = {"object_size", DASIM_BYTES, 1024, 8, PAGE_SIZE_MAX,
                     "size of an object; an object that is larger than a page has its own page"},
    [RETRANSMIT] = {"retransmit", DASIM_DURATION, 0, 0, INT64_C(3600000) * DASIM_MS,
                    "interval at which a node repeats all its unanswered messages; 0: never",
                    .needs = "confirm and acknowledge",
                    .tolerates = DASIM_RELIABLE | DASIM_NO_DUPLICATES},
    [GIVE_UP_AFTER] = {"give_up_after", DASIM_COUNT, 0, 0, UINT32_MAX,
                       "a node counts as crashed if it answers no INVALIDATE for this number of "
                       "`retransmit` intervals; 0: no limit",
                       .needs = "retransmit", .timely = true},
    [DURABLE] = {"durable", DASIM_SWITCH, 0, 0, 1,
                 "keep pages and the data of the manager in stable storage",
                 .tolerates = DASIM_NO_CRASH},
    [WAITING] = {"waiting", DASIM_COUNT, 32, 1, 65536,
                 "largest number of unanswered accesses of a node"},
    {0},
};

/* Element i contains the value of object i, the state of page i on this node, and the data of the
 * manager about page i. There are at most as many pages as objects. */
typedef struct page {
    uint64_t value;
    bool valid;      /* this node has a copy */
    bool writable;   /* it is the only copy */
    bool owned;      /* this node is the owner */
    bool faulting;   /* this node has a fault in progress */
    bool writes;     /* ... a write fault */
    bool hands_over; /* manager: the fault in progress is a write fault */
    bool is_recent;  /* manager: it began while the timer ran, so the next period is incomplete */
    uint8_t unused;
    uint32_t id;        /* number of faults of this node so far */
    uint32_t seen;      /* the latest `turn` in which this node took part */
    uint32_t owner;     /* from here on: data of the manager */
    uint32_t requester; /* the node whose fault is in progress, or DASIM_NO_NODE */
    uint32_t served;    /* number of its request */
    uint32_t turn;      /* number of faults served so far */
    uint32_t missing;   /* number of missing acknowledgements */
    uint32_t repeated;  /* complete periods of the timer in which an INVALIDATE had no answer */
    uint32_t first;     /* start of the ring of waiting nodes */
    uint32_t waiting;
} page;

/* The data of the manager about a page and a node. `queued` has nothing to do with this node: it is
 * one position in the ring of waiting nodes. */
typedef struct share {
    bool copy;   /* it has a read-only copy */
    bool writes; /* its latest request is for writing */
    uint16_t unused;
    uint32_t id; /* number of its request */
    uint32_t queued;
} share;

/* An access of the client that waits for its page. */
typedef struct access {
    dasim_access request;
    uint32_t writes;
    uint32_t has_fault; /* this access has caused the fault in progress */
} access;

typedef struct state {
    bool manages; /* this node is the manager */
    bool retrying;
    uint16_t unused;
    uint32_t pending;
    page pages[]; /* followed by share shares[page][node], and access accesses[waiting] */
} state;

#define OF_PAGE(member)                                                                            \
    offsetof(state, pages) + offsetof(page, member), DASIM_PER_RESOURCE, sizeof(page)

static const dasim_field state_fields[] = {
    {"manages", DASIM_BOOL, offsetof(state, manages), .role = "coordinator",
     .help = "this node is the manager"},
    {"value", DASIM_I64, OF_PAGE(value), .help = "value of the object"},
    {"valid", DASIM_BOOL, OF_PAGE(valid), "reader", "per page: this node has a copy"},
    {"writable", DASIM_BOOL, OF_PAGE(writable), "writer", "per page: it is the only copy"},
    {"owned", DASIM_BOOL, OF_PAGE(owned), .help = "per page: this node is the owner"},
    {"faulting", DASIM_BOOL, OF_PAGE(faulting),
     .help = "per page: this node has a fault in progress"},
    {"owner", DASIM_NODE, OF_PAGE(owner), .help = "per page: the owner, as the manager knows it"},
    {"requester", DASIM_NODE, OF_PAGE(requester),
     .help = "per page: node whose fault is in progress"},
    {"waiting", DASIM_U32, OF_PAGE(waiting), .help = "per page: number of waiting nodes"},
    {"copies", DASIM_BOOL, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE, sizeof(share),
     .help = "per page: nodes with a copy, as the manager knows them"},
    {0},
};

static size_t pages_size(const dasim_config *config)
{
    return config->resources * (sizeof(page) + config->nodes * sizeof(share));
}

static size_t accesses_offset(const dasim_config *config)
{
    return (sizeof(state) + pages_size(config) + 7) & ~(size_t)7;
}

static size_t state_size(const dasim_config *config)
{
    return accesses_offset(config) + (size_t)config->params[WAITING] * sizeof(access);
}

static size_t stable_size(const dasim_config *config)
{
    return config->params[DURABLE] ? pages_size(config) : 0;
}

static page *page_at(dasim_node *self, uint32_t index)
{
    return &((state *)self->state)->pages[index];
}

static share *share_of(dasim_node *self, uint32_t index, uint32_t node)
{
    return (share *)page_at(self, self->resources) + (size_t)index * self->nodes + node;
}

static access *accesses_of(dasim_node *self)
{
    const dasim_config config = {self->nodes, self->resources, self->params};
    return (void *)((char *)self->state + accesses_offset(&config));
}

static uint32_t objects_per_page(const dasim_node *self)
{
    int64_t fit = self->params[PAGE_SIZE] / self->params[OBJECT_SIZE];
    return fit > 1 ? (uint32_t)fit : 1;
}

static uint32_t page_of(const dasim_node *self, uint32_t object)
{
    return object / objects_per_page(self);
}

static uint32_t manager_of(const dasim_node *self)
{
    return (uint32_t)self->params[MANAGER];
}

static bool repeats(const dasim_node *self)
{
    return self->params[RETRANSMIT] > 0;
}

/* Copies the pages from the state to stable storage, or back. */
static void copy_pages(dasim_node *self, void *to, const void *from)
{
    dasim_config config = {self->nodes, self->resources, self->params};
    for (size_t i = 0; i < pages_size(&config) / sizeof(uint32_t); i++) {
        ((uint32_t *)to)[i] = ((const uint32_t *)from)[i];
    }
}

/* Called before a message is sent, and at the end of a handler. */
static void save(dasim_node *self)
{
    if (self->params[DURABLE]) {
        copy_pages(self, self->stable, page_at(self, 0));
    }
}

static void send(dasim_node *self, uint32_t to, enum message type, const page_fault *m)
{
    save(self);
    dasim_send(self, to, type, m, repeats(self) ? sizeof *m : PLAIN);
}

static void retry_later(dasim_node *self)
{
    state *my = self->state;
    if (repeats(self) && !my->retrying) {
        my->retrying = true;
        dasim_arm(self, 0, self->params[RETRANSMIT]);
    }
}

/* ---- faults of this node */

static void ask(dasim_node *self, uint32_t index)
{
    const page *p = page_at(self, index);
    page_fault m = {.page = index, .requester = self->id, .id = p->id};
    send(self, manager_of(self), p->writes ? ASK_WRITE : ASK_READ, &m);
    retry_later(self);
}

static void perform(dasim_node *self, access *a)
{
    page *object = page_at(self, a->request.object);
    if (a->writes) {
        object->value = a->request.value;
    } else {
        a->request.value = object->value;
    }
    dasim_indicate(self, a->writes ? DASIM_WRITE_DONE : DASIM_READ_DONE, &a->request,
                   sizeof a->request);
}

/* Performs the accesses to the page in the order of their requests, until one needs a fault:
 * returns that one, or NULL. With `only`, performs just the access that has caused the fault in
 * progress. */
static access *perform_all(dasim_node *self, uint32_t index, bool only)
{
    state *my = self->state;
    const page *p = page_at(self, index);
    access *left = NULL;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < my->pending; i++) {
        access *a = &accesses_of(self)[i];
        bool first = left == NULL && page_of(self, a->request.object) == index;
        if (first && (a->writes ? p->writable : p->valid) && (a->has_fault || !only)) {
            perform(self, a);
        } else {
            accesses_of(self)[kept] = *a;
            left = first ? &accesses_of(self)[kept] : left;
            kept++;
        }
    }
    while (my->pending > kept) {
        accesses_of(self)[--my->pending] = (access){0};
    }
    return left;
}

/* Performs accesses; the first that is not possible starts a fault. */
static void access_page(dasim_node *self, uint32_t index)
{
    page *p = page_at(self, index);
    access *left = perform_all(self, index, false);
    if (left && !p->faulting) {
        left->has_fault = p->faulting = true;
        p->writes = left->writes;
        p->id++;
        ask(self, index);
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    const dasim_access *request = arg;
    state *my = self->state;
    if (my->pending == self->params[WAITING]) {
        dasim_leave(self, "it has no room for more unanswered accesses of one node; increase the "
                          "parameter `waiting`");
    }
    accesses_of(self)[my->pending++] = (access){.request = *request, .writes = op == DASIM_WRITE};
    access_page(self, page_of(self, request->object));
    save(self);
}

/* ---- the manager */

static void serve(dasim_node *self, uint32_t index, uint32_t requester);

/* The fault is served: the manager updates its data and serves the next one. */
static void finish(dasim_node *self, uint32_t index)
{
    page *p = page_at(self, index);
    if (p->hands_over) {
        p->owner = p->requester;
    } else {
        share_of(self, index, p->requester)->copy = self->params[COPY_ON_READ];
    }
    p->requester = DASIM_NO_NODE;
    if (p->waiting > 0) {
        uint32_t next = share_of(self, index, p->first)->queued;
        p->first = (p->first + 1) % self->nodes;
        p->waiting--;
        serve(self, index, next);
    }
}

/* All copies are invalidated: now the owner can send the page. */
static void forward(dasim_node *self, uint32_t index)
{
    page *p = page_at(self, index);
    page_fault m = {index, p->requester, p->served, p->turn};
    p->missing = 0;
    for (uint32_t node = 0; node < self->nodes && p->hands_over; node++) {
        share_of(self, index, node)->copy = false;
    }
    send(self, p->owner, p->hands_over ? HAND_OVER : SEND_COPY, &m);
    if (!self->params[CONFIRMED]) {
        finish(self, index);
    }
}

static void invalidate_copies(dasim_node *self, uint32_t index)
{
    const page *p = page_at(self, index);
    page_fault m = {.page = index, .requester = p->requester, .turn = p->turn};
    for (uint32_t node = 0; node < self->nodes && p->missing > 0; node++) {
        if (share_of(self, index, node)->copy) {
            send(self, node, INVALIDATE, &m);
        }
    }
}

static void serve(dasim_node *self, uint32_t index, uint32_t requester)
{
    page *p = page_at(self, index);
    share *its = share_of(self, index, requester);
    p->requester = requester;
    p->hands_over = its->writes;
    p->served = its->id;
    p->turn++;
    p->repeated = 0;
    p->is_recent = self->params[GIVE_UP_AFTER] > 0 && ((state *)self->state)->retrying;
    its->copy = false; /* it receives the page itself */
    p->missing = 0;
    for (uint32_t node = 0; node < self->nodes; node++) {
        p->missing += p->hands_over && share_of(self, index, node)->copy;
    }
    invalidate_copies(self, index);
    if (p->missing == 0 || !self->params[ACKNOWLEDGED]) {
        forward(self, index);
    }
    retry_later(self);
}

static void on_ask(dasim_node *self, const page_fault *m, bool writes)
{
    page *p = page_at(self, m->page);
    share *its = share_of(self, m->page, m->requester);
    if (repeats(self) && m->id <= its->id) {
        return; /* a repetition */
    }
    its->id = m->id;
    its->writes = writes;
    if (p->requester == DASIM_NO_NODE) {
        serve(self, m->page, m->requester);
    } else if (p->waiting < self->nodes) { /* a longer queue would contain duplicates */
        uint32_t last = (p->first + p->waiting++) % self->nodes;
        share_of(self, m->page, last)->queued = m->requester;
    }
}

static void on_invalidated(dasim_node *self, uint32_t from, const page_fault *m)
{
    page *p = page_at(self, m->page);
    share *its = share_of(self, m->page, from);
    if (repeats(self) && (m->turn != p->turn || !its->copy)) {
        return; /* a repetition */
    }
    its->copy = false;
    if (p->missing > 0 && --p->missing == 0) {
        forward(self, m->page);
    }
}

static void on_confirm(dasim_node *self, const page_fault *m)
{
    const page *p = page_at(self, m->page);
    if (p->requester != DASIM_NO_NODE && (!repeats(self) || m->turn == p->turn)) {
        finish(self, m->page);
    }
}

/* ---- nodes with the page or a copy */

static void send_page(dasim_node *self, const page_fault *m)
{
    page_message body = {.fault = *m};
    int64_t size = self->params[PAGE_SIZE], wide = self->params[OBJECT_SIZE];
    uint32_t objects = objects_per_page(self), first = m->page * objects;
    for (uint32_t i = 0; i < objects && first + i < self->resources; i++) {
        body.values[i] = page_at(self, first + i)->value;
    }
    save(self);
    dasim_send(self, m->requester, PAGE, &body,
               sizeof body.fault + (size_t)(wide > size ? wide : size));
}

/* The owner sends a copy, or transfers the page; to itself if it only needs to write again. */
static void on_forwarded(dasim_node *self, const page_fault *m, bool writes)
{
    page *p = page_at(self, m->page);
    if (repeats(self) && m->turn <= p->seen) { /* a repetition: the page may be lost */
        if (m->turn == p->seen) {
            send_page(self, m);
        }
    } else if (p->owned) { /* otherwise a crash has lost it, or it has not arrived yet */
        p->writable = p->writable && !writes && !self->params[COPY_ON_READ];
        p->valid = p->owned = !writes;
        p->seen = m->turn;
        send_page(self, m);
    }
}

static void on_invalidate(dasim_node *self, uint32_t from, const page_fault *m)
{
    page *p = page_at(self, m->page);
    if (!repeats(self) || m->turn > p->seen) { /* otherwise a repetition */
        p->valid = p->writable = false;
        p->seen = m->turn;
    }
    if (self->params[ACKNOWLEDGED]) {
        send(self, from, INVALIDATED, m);
    }
}

static void keep_page(dasim_node *self, const page_message *body)
{
    page *p = page_at(self, body->fault.page);
    uint32_t objects = objects_per_page(self), first = body->fault.page * objects;
    for (uint32_t i = 0; i < objects && first + i < self->resources; i++) {
        page_at(self, first + i)->value = body->values[i];
    }
    p->valid = true;
    p->writable = p->owned = p->writes;
    p->faulting = false;
    p->seen = body->fault.turn;
}

static void on_page(dasim_node *self, const page_message *body)
{
    const page_fault *m = &body->fault;
    page *p = page_at(self, m->page);
    bool is_expected = p->faulting && (!repeats(self) || m->id == p->id);
    if (is_expected) {
        keep_page(self, body);
    }
    if (is_expected && !p->writes &&
        !self->params[COPY_ON_READ]) { /* the copy is valid for one access */
        perform_all(self, m->page, true);
        p->valid = false;
    }
    if (repeats(self) ? m->turn == p->seen : is_expected && self->params[CONFIRMED]) {
        send(self, manager_of(self), CONFIRM, m);
    }
    access_page(self, m->page);
}

/* ---- handlers */

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const page_fault *body = message->body;
    page_fault m = repeats(self) ? *body : (page_fault){body->page, body->requester, 0, 0};
    switch (message->type) {
    case ASK_READ:
    case ASK_WRITE:
        on_ask(self, &m, message->type == ASK_WRITE);
        break;
    case SEND_COPY:
    case HAND_OVER:
        on_forwarded(self, &m, message->type == HAND_OVER);
        break;
    case PAGE:
        on_page(self, message->body);
        break;
    case CONFIRM:
        on_confirm(self, &m);
        break;
    case INVALIDATE:
        on_invalidate(self, message->from, &m);
        break;
    default: /* INVALIDATED */
        on_invalidated(self, message->from, &m);
    }
    save(self);
}

/* Repeats all unanswered messages about the page. */
static void repeat(dasim_node *self, uint32_t index)
{
    page *p = page_at(self, index);
    if (p->faulting) {
        ask(self, index);
    }
    if (p->requester == DASIM_NO_NODE) {
        return;
    }
    bool counts = !p->is_recent;
    p->is_recent = false;
    if (p->missing == 0 || (counts && (uint32_t)self->params[GIVE_UP_AFTER] == ++p->repeated)) {
        forward(self, index);
    } else {
        invalidate_copies(self, index);
    }
    retry_later(self);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    ((state *)self->state)->retrying = false;
    for (uint32_t index = 0; index < self->resources; index++) {
        repeat(self, index);
    }
    save(self);
}

/* While the node was down, the manager could count its copies as lost. */
static void drop_copies(dasim_node *self)
{
    for (uint32_t index = 0; self->params[GIVE_UP_AFTER] > 0 && index < self->resources; index++) {
        page *p = page_at(self, index);
        p->valid = p->valid && p->owned;
    }
}

/* The crash can have kept INVALIDATE messages or their answers away, so the manager counts again.
 * It sends them when its timer expires for the first time. */
static void forget_repetitions(dasim_node *self)
{
    for (uint32_t index = 0; self->params[GIVE_UP_AFTER] > 0 && index < self->resources; index++) {
        page *p = page_at(self, index);
        p->repeated = 0;
        p->is_recent = p->requester != DASIM_NO_NODE;
    }
}

static void on_boot(dasim_node *self, bool recovering)
{
    state *my = self->state;
    my->manages = manager_of(self) == self->id;
    for (uint32_t index = 0; index < self->resources; index++) {
        page *p = page_at(self, index);
        p->valid = p->writable = p->owned = my->manages;
        p->owner = my->manages ? self->id : DASIM_NO_NODE;
        p->requester = DASIM_NO_NODE;
    }
    if (recovering && self->params[DURABLE]) {
        copy_pages(self, page_at(self, 0), self->stable);
        drop_copies(self);
        forget_repetitions(self);
    }
    retry_later(self);
    save(self);
}

DASIM_ALGORITHM(
        .name = "write_invalidate",
        .title = "shared memory: a central manager serves one fault of a page at a time",
        .reference = "K. Li, P. Hudak, ACM TOCS 7(4), 1989, pp. 321-359: centralized manager",
        .description =
            "A page has one owner and any number of read-only copies; a central manager knows\n"
            "them all. For a read fault, the owner sends a copy. For a write fault, the manager\n"
            "invalidates all copies, and then the owner transfers the page. The requester\n"
            "confirms before the manager serves the next fault of this page.\n"
            "With `durable`, a crashed node must recover, and accesses complete after a crash\n"
            "only with `retransmit`. `give_up_after` is wrong if so many INVALIDATE messages to a\n"
            "live node, or their answers, are lost.\n"
            "The promises need `confirm` and `acknowledge`; switch them off to see why.\n"
            "Without `retransmit`, messages leave out `id` and `turn`. PAGE always has their "
            "bytes.",
        .provides = DASIM_MEMORY,
        .assumes = DASIM_RELIABLE | DASIM_NO_DUPLICATES | DASIM_NO_CRASH | DASIM_MONOTONIC_CLOCK,
        .promises = (const char *const[]){"coherent", "every_access_completed", "linearizable",
                                          "sequentially_consistent", "single_writer_or_readers",
                                          NULL},
        .costs = (const dasim_cost[]){{"messages per read fault", "4", "isolated"},
                                      {"messages per write fault", "4", "isolated"},
                                      {"messages per write fault if all read", "4+2*(n-3)",
                                       "isolated"},
                                      {0}},
        .messages = messages, .state = state_fields, .params = params,
        .timers = (const char *const[]){"retry", NULL}, .state_size = state_size,
        .stable_size = stable_size, .on_boot = on_boot, .on_request = on_request,
        .on_message = on_message, .on_timer = on_timer);
