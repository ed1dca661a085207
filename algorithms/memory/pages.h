/*
 * pages.h: the common part of the page managers of Li and Hudak.
 *
 * Objects are in pages. A node may read a page if it has a copy, and write it if it has the only
 * copy. Any other access is a page fault: the access waits until the node has received the page.
 * Each page has one owner, which knows all nodes with a copy.
 *
 * The algorithms differ in how a request finds the owner. So improved_manager.c, probable_owner.c
 * and broadcast_manager.c define their messages, and include this header for the rest: the accesses
 * that wait, the copies, and the requests of other nodes that wait.
 */
#ifndef PAGES_H
#define PAGES_H

#include <dasim.h>

enum { PAGE_SIZE_MAX = 32768 };
/* An algorithm numbers its own parameters from PAGE_PARAMS on. */
enum { PAGE_SIZE, OBJECT_SIZE, WAITING, PAGE_PARAMS };

#define PAGE_PARAM_LIST                                                                            \
    [PAGE_SIZE] = {"page_size", DASIM_BYTES,   1024,                                               \
                   8,           PAGE_SIZE_MAX, "size of a page, which is transferred as a whole"}, \
    [OBJECT_SIZE] = {"object_size",                                                                \
                     DASIM_BYTES,                                                                  \
                     1024,                                                                         \
                     8,                                                                            \
                     PAGE_SIZE_MAX,                                                                \
                     "size of an object; an object that is larger than a page has its own page"},  \
    [WAITING] = {"waiting", DASIM_COUNT, 32,                                                       \
                 1,         65536,       "largest number of unanswered accesses of a node"}

enum fault { NONE, READING, WRITING };

/* Element i contains the value of object i, and the state of page i on this node. There are at most
 * as many pages as objects. */
typedef struct page {
    uint64_t value;
    bool valid;         /* this node has a copy */
    bool writable;      /* it is the only copy */
    bool owned;         /* this node is the owner */
    uint8_t fault;      /* the fault of this node that is in progress: enum fault */
    uint32_t voided_by; /* the owner whose INVALIDATE has overtaken the copy; DASIM_NO_NODE: none */
    uint32_t hint;      /* the node to which this node forwards requests for the page */
    uint32_t owner;     /* the owner, if this node is the manager of the page */
    uint32_t first;     /* start of the ring of requests that wait, see defer() */
    uint32_t waiting;   /* their number */
    uint32_t unused;
    uint32_t missing; /* acknowledgements that must arrive before the page is writable */
} page;

/* An access of the client that waits for its page. */
typedef struct access {
    dasim_access request;
    uint32_t writes, unused;
} access;

/* After the pages follow bool copies[page][node], access accesses[waiting], and the data of the
 * algorithm. */
typedef struct state {
    bool manages; /* this node is the manager of a page */
    uint8_t unused[3];
    uint32_t pending;
    page pages[];
} state;

#define OF_PAGE(member)                                                                            \
    offsetof(state, pages) + offsetof(page, member), DASIM_PER_RESOURCE, sizeof(page)

#define PAGE_FIELDS                                                                                \
    {"value", DASIM_I64, OF_PAGE(value), .help = "value of the object"},                           \
        {"valid", DASIM_BOOL, OF_PAGE(valid), "reader", "per page: this node has a copy"},         \
        {"writable", DASIM_BOOL, OF_PAGE(writable), "writer", "per page: it is the only copy"},    \
        {"owned", DASIM_BOOL, OF_PAGE(owned), .help = "per page: this node is the owner"},         \
        {"fault", DASIM_U8, OF_PAGE(fault),                                                        \
         .help = "per page: fault in progress: 1 read, 2 write"},                                  \
        {"missing", DASIM_U32, OF_PAGE(missing), .help = "per page: missing acknowledgements"},    \
        {"copies", DASIM_BOOL, DASIM_AFTER, DASIM_PER_RESOURCE_AND_NODE,                           \
         .help = "per page: nodes with a copy, as the owner knows them"}

static inline size_t copies_size(uint32_t resources, uint32_t nodes)
{
    return ((size_t)resources * nodes + 7) & ~(size_t)7;
}

/* `own` is the size of the algorithm's data for each page and node. */
static inline size_t pages_size(const dasim_config *config, size_t own)
{
    return sizeof(state) + config->resources * sizeof(page) +
           copies_size(config->resources, config->nodes) +
           (size_t)config->params[WAITING] * sizeof(access) +
           (size_t)config->resources * config->nodes * own;
}

static inline page *page_at(dasim_node *self, uint32_t index)
{
    return &((state *)self->state)->pages[index];
}

/* True if the node has a copy; only the owner knows it. */
static inline bool *copy_of(dasim_node *self, uint32_t index, uint32_t node)
{
    return (bool *)page_at(self, self->resources) + (size_t)index * self->nodes + node;
}

static inline access *accesses_of(dasim_node *self)
{
    void *after =
        (char *)page_at(self, self->resources) + copies_size(self->resources, self->nodes);
    return after;
}

/* The algorithm's own data. */
static inline void *own_data(dasim_node *self)
{
    return accesses_of(self) + self->params[WAITING];
}

static inline uint32_t objects_per_page(const dasim_node *self)
{
    int64_t count = self->params[PAGE_SIZE] / self->params[OBJECT_SIZE];
    return count > 1 ? (uint32_t)count : 1;
}

static inline uint32_t page_of(const dasim_node *self, uint32_t object)
{
    return object / objects_per_page(self);
}

/* ------------------------------------------------------------------------------------- contents
 * A message with a page has the size of a page, in words of 8 bytes. It contains the values of the
 * objects; the rest is 0. */

static inline size_t words_per_page(const dasim_node *self)
{
    int64_t page_size = self->params[PAGE_SIZE], object_size = self->params[OBJECT_SIZE];
    return (size_t)((object_size > page_size ? object_size : page_size) + 7) / 8;
}

static inline void read_page(dasim_node *self, uint32_t index, uint64_t *content)
{
    uint32_t objects = objects_per_page(self), first = index * objects;
    for (uint32_t i = 0; i < objects && first + i < self->resources; i++) {
        content[i] = page_at(self, first + i)->value;
    }
}

static inline void write_page(dasim_node *self, uint32_t index, const uint64_t *content)
{
    uint32_t objects = objects_per_page(self), first = index * objects;
    for (uint32_t i = 0; i < objects && first + i < self->resources; i++) {
        page_at(self, first + i)->value = content[i];
    }
}

/* ------------------------------------------------------------------------- accesses and faults */

static inline void perform(dasim_node *self, access *a)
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

/* Performs the accesses to the page in the order of their requests, until one needs a fault.
 * Returns the kind of that fault, or NONE. */
static inline enum fault perform_accesses(dasim_node *self, uint32_t index)
{
    state *my = self->state;
    const page *p = page_at(self, index);
    enum fault needed = NONE;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < my->pending; i++) {
        access *a = &accesses_of(self)[i];
        bool is_next = needed == NONE && page_of(self, a->request.object) == index;
        if (is_next && (a->writes ? p->writable : p->valid)) {
            perform(self, a);
        } else {
            needed = !is_next ? needed : a->writes ? WRITING : READING;
            accesses_of(self)[kept++] = *a;
        }
    }
    while (my->pending > kept) {
        accesses_of(self)[--my->pending] = (access){0};
    }
    return needed;
}

/* Performs accesses as above. If one needs a fault, and none is in progress, that fault begins: the
 * function returns its kind, and the algorithm must request the page. */
static inline enum fault begin_fault(dasim_node *self, uint32_t index)
{
    page *p = page_at(self, index);
    enum fault needed = perform_accesses(self, index);
    if (p->fault != NONE) {
        return NONE;
    }
    p->fault = needed;
    return needed;
}

/* Stores a request of the client. */
static inline void add_access(dasim_node *self, uint32_t op, const dasim_access *request)
{
    state *my = self->state;
    if (my->pending == self->params[WAITING]) {
        dasim_leave(self, "it has no room for more unanswered accesses of one node; increase the "
                          "parameter `waiting`");
    }
    accesses_of(self)[my->pending++] = (access){.request = *request, .writes = op == DASIM_WRITE};
}

/* --------------------------------------------------------------------------------------- copies */

/* The owner sends a message of this type to all other nodes with a copy. Returns true if there are
 * none: the page is then writable. */
static inline bool invalidate_copies(dasim_node *self, uint32_t index, uint32_t type,
                                     const void *body, size_t size)
{
    page *p = page_at(self, index);
    p->valid = p->owned = true;
    for (uint32_t node = 0; node < self->nodes; node++) {
        bool *copy = copy_of(self, index, node);
        if (*copy && node != self->id) {
            dasim_send(self, node, type, body, size);
            p->missing++;
        }
        *copy = false;
    }
    p->writable = p->missing == 0;
    return p->writable;
}

/* A node has acknowledged that it no longer reads the page. Returns true if it was the last one:
 * the page is then writable. */
static inline bool count_acknowledgement(dasim_node *self, uint32_t index)
{
    page *p = page_at(self, index);
    if (p->missing > 0 && --p->missing == 0) {
        p->writable = true;
        return true;
    }
    return false;
}

/* --------------------------------------------------------------------------- requests that wait
 * While a node has a fault of its own, it stores requests of other nodes for the same page. An
 * algorithm that uses this has one uint32_t of own data for each page and node. */

static inline uint32_t *deferred(dasim_node *self, uint32_t index, uint32_t position)
{
    return (uint32_t *)own_data(self) + (size_t)index * self->nodes + position % self->nodes;
}

static inline void defer(dasim_node *self, uint32_t index, uint32_t requester, bool writes)
{
    page *p = page_at(self, index);
    *deferred(self, index, p->first + p->waiting++) = 2 * requester + writes;
}

/* Removes the oldest request. Returns false if there is none. */
static inline bool next_deferred(dasim_node *self, uint32_t index, uint32_t *requester,
                                 bool *writes)
{
    page *p = page_at(self, index);
    if (p->waiting == 0) {
        return false;
    }
    uint32_t request = *deferred(self, index, p->first);
    *requester = request / 2;
    *writes = request % 2;
    p->first = (p->first + 1) % self->nodes;
    p->waiting--;
    return true;
}

#endif
