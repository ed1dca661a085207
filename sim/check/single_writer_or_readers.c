/*
 * One writer or many readers: while a node may write a page, no other node may read or write it.
 *
 * The state of the algorithm says what a node may do: fields with the roles "reader" and "writer",
 * with one value for each page. The record of an event comes before its handler, so the rights of
 * the node are read at the next event. They are valid since the record of the handled event. A node
 * that is down has no rights.
 *
 * As for mutual_exclusion, a node that loses a right at the instant at which another one receives a
 * right still has it, unless the other node can know of the loss. So a manager that does not wait
 * for acknowledgements is not right only because all messages take equally long.
 */
#include "check/departures.h"
#include "check/roles.h"
#include "check/safety.h"

enum { MAY_READ = 1, MAY_WRITE = 2 };

typedef struct page_users {
    uint32_t readers; /* number of nodes that may read or write */
    uint32_t writers; /* number of nodes that may write */
} page_users;

typedef struct sharing {
    role_field reader, writer;
    uint32_t nodes, pages;
    bool has_writer; /* at any time */
    record last; /* the event whose handler ran last. The rights of its node are not read yet; node
                  * NOBODY: there is none */
    departures *left;   /* nodes that have lost a right */
    page_users users[]; /* by page; then the values of known_values() */
} sharing;

static bool fits(const dasim_algorithm *a)
{
    return role_declared(a, "reader") && role_declared(a, "writer");
}

static role_field find_role(const world_config *config, const char *role)
{
    return role_find(config, &single_writer_or_readers, role);
}

static uint32_t pages_of(const world_config *config)
{
    return MIN(find_role(config, "reader").values, find_role(config, "writer").values);
}

static size_t arrays(const world *w)
{
    return pages_of(world_config_of(w)) * (sizeof(page_users) + 2 * sizeof(bool) * world_nodes(w));
}

static const char *missing(const world_config *config)
{
    uint32_t component = property_component(config, &single_writer_or_readers);
    if (component < STACK_MAX && fits(config->stack[component].algorithm)) {
        return NULL;
    }
    return "the property does not apply: the algorithm does not declare state fields with the "
           "roles \"reader\" and \"writer\" in .role (an algorithm in Lua never does)";
}

static void start(void *state, const world *w)
{
    sharing *self = state;
    self->reader = find_role(world_config_of(w), "reader");
    self->writer = find_role(world_config_of(w), "writer");
    self->nodes = world_nodes(w);
    self->pages = pages_of(world_config_of(w));
    self->last.node = NOBODY;
    self->left = departures_new(self->nodes, self->pages);
}

static void clear(void *state)
{
    departures_free(((sharing *)state)->left);
}

/* By page: the field "reader" (MAY_READ) or "writer" (MAY_WRITE) of the node, as read last. */
static bool *known_values(sharing *self, uint32_t node, uint8_t right)
{
    bool *all = (bool *)(self->users + self->pages);
    return &all[(2 * (size_t)node + (right == MAY_WRITE)) * self->pages];
}

/* MAY_READ | MAY_WRITE for a writer. */
static uint8_t rights_of(sharing *self, uint32_t node, uint32_t page)
{
    return known_values(self, node, MAY_WRITE)[page]  ? MAY_READ | MAY_WRITE
           : known_values(self, node, MAY_READ)[page] ? MAY_READ
                                                      : 0;
}

/* The first node except `other` that has the right. */
static uint32_t find_node(sharing *self, uint32_t page, uint8_t right, uint32_t other)
{
    uint32_t node = 0;
    while (node < self->nodes && (node == other || !(rights_of(self, node, page) & right))) {
        node++;
    }
    return node;
}

/* NODE may write the page while OTHER may read it, or write it, too. */
static void report(const sharing *self, uint32_t page, uint32_t node, uint32_t other, bool both,
                   finding *v)
{
    char *reason = g_strdup_printf("at %s node %" PRIu32 " may write page %" PRIu32
                                   " while node %" PRIu32 " may %s it",
                                   duration_format(self->last.at).text, node, page, other,
                                   both ? "write" : "read");
    *v = (finding){VERDICT_VIOLATED, self->last.number, self->last.at, reason};
}

/* Returns true if the node may not have this right together with those that others have. */
static bool conflicts(sharing *self, uint32_t page, finding *v)
{
    if (self->users[page].writers > 0 && self->users[page].readers > 1) {
        uint32_t writer = find_node(self, page, MAY_WRITE, NOBODY);
        uint32_t other = find_node(self, page, MAY_READ, writer);
        report(self, page, writer, other, rights_of(self, other, page) & MAY_WRITE, v);
        return true;
    }
    return false;
}

/* The same for rights that others have lost at this instant. */
static bool conflicts_with_lost(sharing *self, uint32_t page, uint8_t right, finding *v)
{
    uint32_t node = self->last.node;
    lock_user user = {node, page, .reads = !(right & MAY_WRITE)};
    uint32_t other = departures_rival(self->left, &self->last, user);
    if (other != NOBODY) {
        report(self, page, user.reads ? other : node, user.reads ? node : other, false, v);
    }
    return other != NOBODY;
}

/* Reads the rights for one page. Returns true at a violation. */
static bool check_page(sharing *self, const world *w, uint32_t page, finding *v)
{
    uint32_t node = self->last.node;
    bool is_up = world_is_up(w, node);
    uint8_t old = rights_of(self, node, page);
    known_values(self, node, MAY_READ)[page] = is_up && role_is_set(w, &self->reader, node, page);
    known_values(self, node, MAY_WRITE)[page] = is_up && role_is_set(w, &self->writer, node, page);
    uint8_t new = rights_of(self, node, page);
    page_users *p = &self->users[page];
    p->readers += (uint32_t)((new & MAY_READ) != 0) - (uint32_t)((old & MAY_READ) != 0);
    p->writers += (uint32_t)((new & MAY_WRITE) != 0) - (uint32_t)((old & MAY_WRITE) != 0);
    self->has_writer |= p->writers > 0;
    if (old & ~new) {
        lock_user user = {self->last.node, page, .reads = !(old & MAY_WRITE)};
        departures_add(self->left, &self->last, user);
    }
    return (new & ~old) && (conflicts(self, page, v) || conflicts_with_lost(self, page, new, v));
}

/* The first page from `from` on for which this right can have changed; `pages` if there is none. */
static uint32_t next_change(sharing *self, const world *w, uint8_t right, uint32_t from)
{
    uint32_t node = self->last.node;
    if (!world_is_up(w, node)) {
        return from;
    }
    return role_next_change(w, right == MAY_READ ? &self->reader : &self->writer, node,
                            known_values(self, node, right), from, self->pages);
}

/* Reads the rights of the node whose handler ran last. Returns true at a violation. */
static bool check_node(sharing *self, const world *w, finding *v)
{
    if (self->last.node == NOBODY) {
        return false;
    }
    uint32_t read = next_change(self, w, MAY_READ, 0), written = next_change(self, w, MAY_WRITE, 0);
    while (MIN(read, written) < self->pages) {
        uint32_t page = MIN(read, written);
        if (check_page(self, w, page, v)) {
            return true;
        }
        read = read == page ? next_change(self, w, MAY_READ, page + 1) : read;
        written = written == page ? next_change(self, w, MAY_WRITE, page + 1) : written;
    }
    return false;
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    sharing *self = state;
    if (r->node == NOBODY) {
        return false;
    }
    if (check_node(self, w, v)) {
        return true;
    }
    self->last = (record){.number = r->number, .at = r->at, .node = r->node};
    if (r->kind == RECORD_RECEIVE) {
        departures_receive(self->left, r);
    }
    return false;
}

static void finish(void *state, const world *w, finding *result)
{
    sharing *self = state;
    if (!safety_end(state)->cuts_event) {
        check_node(self, w, result);
    }
    result->is_empty = !self->has_writer;
}

static const safety_rule rule = {
    .records = RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_RECEIVE) |
               RECORDS(RECORD_TIMER) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .size = sizeof(sharing),
    .arrays = arrays,
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property single_writer_or_readers = {
    .name = "single_writer_or_readers",
    .subject = "node that may write a page",
    .statement = "while a node may write a page, no other may read or write it",
    .reference = "K. Li, P. Hudak, \"Memory Coherence in Shared Virtual Memory Systems\", ACM TOCS "
                 "7(4), 1989",
    .reads_state = true,
    .service = DASIM_MEMORY,
    .fits = fits,
    .missing = missing,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
