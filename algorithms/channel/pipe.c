/*
 * Pipes and named pipes between the processes of a node, byte by byte.
 *
 * After: IEEE Std 1003.1 (POSIX): pipe(), mkfifo(), open(), read(), write(); Linux, fs/pipe.c.
 *
 * Idea: a pipe is a bounded buffer between files that are open for reading and files that are open
 * for writing. Descriptors refer to files; a duplicated or inherited descriptor refers to the same
 * file. A process that reads an empty pipe waits for bytes, or until the last file for writing is
 * closed: then it receives 0 bytes, the end of the stream. A process that writes into a full pipe
 * waits for room, or until the last file for reading is closed: then it receives EPIPE and SIGPIPE.
 *
 * As in Linux, a pipe has 16 slots of one page each. The first n mod 4096 bytes of a write go to
 * the last slot in use if they fit there completely. The other bytes need one free slot per page.
 * If no slot is free, the writer waits after the writers that already wait. A slot becomes free
 * when all its bytes are read. So the bytes of a write of up to 4096 bytes always stay together.
 * POSIX guarantees this only for `pipe_buf` bytes: with the parameter `posix`, longer writes are
 * divided at random.
 *
 * Cost:     no messages.
 * Assumes:  nothing.
 * Promises: nothing. tests/channel compares the module with the kernel of the machine.
 */
#include "pipe_state.h"

enum { TEAR }; /* the timer: with posix, a part of a long write can continue */
enum param { POSIX, PIPE_BUF, POOL, PROCESSES, DESCRIPTORS, PIPES };
#define LATER INT64_MIN /* the result of a call that is answered elsewhere */

static const dasim_param params[] = {
    [POSIX] = {"posix", DASIM_SWITCH, 0, 0, 1,
               "behave only as POSIX guarantees, not as Linux does"},
    [PIPE_BUF] = {"pipe_buf", DASIM_BYTES, 512, 512, PAGE,
                  "with posix: size of a write whose bytes always stay together"},
    [POOL] = {"pool", DASIM_BYTES, 524288, 131072, 1 << 28,
              "memory of a node for the content of all pipes, for waiting writes, and a page for "
              "each select"},
    [PROCESSES] = {"processes", DASIM_COUNT, 32, 1, 1 << 20,
                   "largest number of processes of a node, with their children"},
    [DESCRIPTORS] = {"descriptors", DASIM_COUNT, 32, 1, PAGE / sizeof(dasim_poll),
                     "largest number of descriptors of a process"},
    [PIPES] = {"pipes", DASIM_COUNT, 64, 1, 4096,
               "largest number of pipes of a node; four times as many ends can be open"},
    {0},
};

static const dasim_field state_fields[] = {
    {"blocked", DASIM_U32, offsetof(state, blocked), .help = "number of waiting processes"},
    {"pages", DASIM_U32, offsetof(state, pages), .help = "pages of the pool that are in use"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    const int64_t *p = config->params;
    size_t per_process = sizeof(process_state) + (size_t)p[DESCRIPTORS] * sizeof(uint32_t);
    return sizeof(state) + (size_t)p[PROCESSES] * per_process +
           (size_t)p[PIPES] * (sizeof(pipe) + FILES_PER_PIPE * sizeof(file)) +
           (size_t)p[POOL] / PAGE * sizeof(page);
}

#define MY ((state *)self->state)
#define FILES (self->params[PIPES] * FILES_PER_PIPE)
#define PAGE_AT(number) ((page *)(void *)(files_of(self) + FILES) + ((number) - 1))
#define SLOT_AT(p, i) (&(p)->slots[((p)->first + (i)) % SLOTS])
#define MIN(a, b) ((a) < (b) ? (a) : (b))

static pipe *pipes_of(dasim_node *self)
{
    return (pipe *)(void *)(MY->processes + self->params[PROCESSES]);
}

static file *files_of(dasim_node *self)
{
    return (file *)(void *)(pipes_of(self) + self->params[PIPES]);
}

/* For each descriptor of the process, from FIRST_DESCRIPTOR on: its file. */
static uint32_t *descriptors_of(dasim_node *self, int64_t process)
{
    uint32_t *all = (uint32_t *)(void *)PAGE_AT(self->params[POOL] / PAGE + 1);
    return all + process * self->params[DESCRIPTORS];
}

/* Allocates a page. Returns 0 if there is none. */
static uint32_t page_allocate(dasim_node *self)
{
    uint32_t number = MY->free_page;
    if (number > 0) {
        MY->free_page = PAGE_AT(number)->next;
        PAGE_AT(number)->next = 0;
    } else if (MY->pages_used < self->params[POOL] / PAGE) {
        number = ++MY->pages_used;
    }
    MY->pages += number > 0;
    return number;
}

/* Frees a page, and returns the next page of its list. The next allocation returns the freed page
 * with its old content. */
static uint32_t page_free(dasim_node *self, uint32_t number)
{
    uint32_t next = PAGE_AT(number)->next;
    PAGE_AT(number)->next = MY->free_page;
    MY->free_page = number;
    MY->pages--;
    return next;
}

static void answer(dasim_node *self, uint32_t op, uint32_t process, int32_t descriptor,
                   int64_t value)
{
    bool is_empty = value == 0 && (op == DASIM_INPUT || op == DASIM_OUTPUT);
    uint32_t flags = value == -DASIM_EPIPE ? DASIM_CALL_SIGPIPE
                     : is_empty            ? DASIM_CALL_NO_EFFECT
                                           : 0;
    dasim_call call = {process, descriptor, value, flags, 0};
    dasim_indicate(self, op, &call, sizeof call);
}

static void block(dasim_node *self, uint32_t process, process_state next)
{
    next.turn = ++MY->blocked;
    MY->processes[process] = next;
}

/* Makes it the last of the waiting processes. */
static void move_to_end(dasim_node *self, process_state *its)
{
    for (uint32_t i = 0, later = MY->blocked - its->turn; later > 0; i++) {
        if (MY->processes[i].turn > its->turn) {
            MY->processes[i].turn--;
            later--;
        }
    }
    its->turn = MY->blocked;
}

static void unblock(dasim_node *self, uint32_t process)
{
    process_state *its = &MY->processes[process];
    while (its->page > 0) {
        its->page = page_free(self, its->page);
    }
    move_to_end(self, its);
    MY->blocked--;
    *its = (process_state){0};
}

/* Returns the process that has waited longest for the pipe and is not woken, or DASIM_NO_NODE. */
static uint32_t first_in(dasim_node *self, uint32_t next, const pipe *p)
{
    uint32_t first = DASIM_NO_NODE;
    for (uint32_t i = 0; MY->blocked > 0 && i < self->params[PROCESSES]; i++) {
        const process_state *its = &MY->processes[i];
        if (its->blocked == next && &pipes_of(self)[its->pipe] == p && its->wake != DASIM_WOKEN &&
            (first == DASIM_NO_NODE || its->turn < MY->processes[first].turn)) {
            first = i;
        }
    }
    return first;
}

/* Stores bytes in the pipe, and returns how many. A write that has waited always begins a new
 * slot. */
static uint32_t fill(dasim_node *self, pipe *p, const uint8_t *bytes, uint32_t size, bool waited)
{
    uint32_t done = 0;
    for (uint32_t piece = size % PAGE, number; done < size; done += piece) {
        slot *s = p->count > 0 ? SLOT_AT(p, p->count - 1) : NULL;
        bool fits = s && s->offset + s->size + piece <= PAGE;
        if (done > 0 || piece == 0 || waited || !fits) {
            if (p->count == SLOTS || (number = page_allocate(self)) == 0) {
                break;
            }
            s = SLOT_AT(p, p->count++);
            *s = (slot){.page = number};
            piece = MIN(size - done, PAGE);
        }
        __builtin_memmove(PAGE_AT(s->page)->bytes + s->offset + s->size, bytes + done, piece);
        s->size = (uint16_t)(s->size + piece);
        p->bytes += piece;
    }
    return done;
}

/* Returns how many bytes of a write stay together. */
static uint32_t part_size(dasim_node *self, uint32_t left, uint32_t size)
{
    bool is_torn = self->params[POSIX] && size > self->params[PIPE_BUF];
    return is_torn ? 1 + (uint32_t)dasim_random(self, left) : left;
}

/* Stores the remaining bytes of a waiting write, as far as there is room; with posix, a part of
 * them. */
static uint32_t write_rest(dasim_node *self, pipe *p, process_state *its)
{
    uint32_t before = its->left, done = 1;
    while (its->left > 0 && p->count < SLOTS && done > 0) {
        const uint8_t *bytes = PAGE_AT(its->page)->bytes + its->offset;
        uint32_t chunk = MIN(its->left, PAGE - its->offset);
        uint32_t piece = part_size(self, chunk, its->size);
        bool is_last = piece == chunk; /* the page is free, and is used again immediately */
        its->page = is_last ? page_free(self, its->page) : its->page;
        its->offset = is_last ? 0 : its->offset;
        done = fill(self, p, bytes, piece, true);
        its->offset += is_last ? 0 : done;
        its->left -= done;
        done = self->params[POSIX] ? 0 : done;
    }
    return before - its->left;
}

/* The first waiting writer continues. If bytes are left, it then waits after the others. */
static bool continue_write(dasim_node *self, pipe *p)
{
    uint32_t process = first_in(self, IN_WRITE, p);
    if (process == DASIM_NO_NODE || (p->readers > 0 && p->count == SLOTS)) {
        return false;
    }
    process_state *its = &MY->processes[process];
    if (dasim_wake_first(self, process, &its->wake)) {
        return true;
    }
    uint32_t now = p->readers > 0 ? write_rest(self, p, its) : 0, done = its->size - its->left;
    if (p->readers > 0 && its->left > 0) {
        move_to_end(self, its);
        return now > 0;
    }
    dasim_call call = {process, -1, done > 0 ? (int64_t)done : -DASIM_EPIPE, 0, 0};
    call.flags = p->readers == 0 ? DASIM_CALL_SIGPIPE : its->has_more ? DASIM_CALL_MORE : 0;
    dasim_indicate(self, DASIM_OUTPUT, &call, sizeof call);
    unblock(self, process);
    return true;
}

/* The reader that has waited longest receives the oldest bytes, or the end of the stream. */
static bool continue_read(dasim_node *self, pipe *p)
{
    uint32_t process = p->count > 0 || p->writers == 0 ? first_in(self, IN_READ, p) : DASIM_NO_NODE;
    struct {
        dasim_call call;
        uint8_t bytes[SLOTS * PAGE];
    } reply;
    if (process == DASIM_NO_NODE) {
        return false;
    }
    if (dasim_wake_first(self, process, &MY->processes[process].wake)) {
        return true;
    }
    uint32_t done = 0, wanted = MY->processes[process].left;
    while (done < wanted && p->count > 0) {
        slot *s = SLOT_AT(p, 0);
        uint32_t piece = MIN(wanted - done, s->size);
        __builtin_memcpy(reply.bytes + done, PAGE_AT(s->page)->bytes + s->offset, piece);
        s->offset = (uint16_t)(s->offset + piece);
        s->size = (uint16_t)(s->size - piece);
        done += piece;
        if (s->size == 0) {
            page_free(self, s->page);
            *s = (slot){0};
            p->first = --p->count > 0 ? (p->first + 1) % SLOTS : 0;
        }
    }
    p->bytes -= done;
    reply.call =
        (dasim_call){process, -1, done, p->has_reported_end ? DASIM_CALL_STILL_ENDED : 0, done};
    p->has_reported_end = done == 0 && p->name_size == 0;
    dasim_indicate(self, DASIM_INPUT, &reply, sizeof reply.call + done);
    unblock(self, process);
    return true;
}

/* NULL: the process has no such descriptor. */
static file *file_of(dasim_node *self, uint32_t process, int32_t descriptor)
{
    int64_t at = (int64_t)descriptor - FIRST_DESCRIPTOR;
    bool exists =
        at >= 0 && at < self->params[DESCRIPTORS] && descriptors_of(self, process)[at] > 0;
    return exists ? &files_of(self)[descriptors_of(self, process)[at] - 1] : NULL;
}

static uint16_t find(dasim_node *self, const file *f, uint16_t wanted)
{
    if (f == NULL) {
        return DASIM_POLL_INVALID;
    }
    const pipe *p = &pipes_of(self)[f->pipe];
    int ended = p->writers == 0 && !f->awaits_writer;
    int reads = (p->count > 0 ? DASIM_POLL_READ : 0) | (ended ? DASIM_POLL_HANGUP : 0);
    int writes =
        (p->count < SLOTS ? DASIM_POLL_WRITE : 0) | (p->readers == 0 ? DASIM_POLL_ERROR : 0);
    int found = (f->mode & READS ? reads : 0) | (f->mode & WRITES ? writes : 0);
    return (uint16_t)(found & (wanted | DASIM_POLL_ERROR | DASIM_POLL_HANGUP));
}

static void continue_select(dasim_node *self, uint32_t process, bool no_wait)
{
    struct {
        dasim_call call;
        dasim_poll entries[PAGE / sizeof(dasim_poll)];
    } reply = {.call = {process, -1, 0, 0, MY->processes[process].left}};
    __builtin_memcpy(reply.entries, PAGE_AT(MY->processes[process].page)->bytes, reply.call.size);
    for (uint32_t i = 0; i < reply.call.size / sizeof(dasim_poll); i++) {
        dasim_poll *e = &reply.entries[i];
        e->found = find(self, file_of(self, process, e->descriptor), e->wanted);
        reply.call.value += e->found > 0;
        no_wait |= dasim_poll_ends_wait(*e);
    }
    if (no_wait) {
        dasim_indicate(self, DASIM_SELECT, &reply, sizeof reply.call + reply.call.size);
        unblock(self, process);
    }
}

/* After a change: all processes that can continue do so. With posix, writers continue later, in
 * parts. */
static void continue_all(dasim_node *self, pipe *p)
{
    bool later = self->params[POSIX] && p->readers > 0;
    while (continue_read(self, p) || (!later && continue_write(self, p))) {
    }
    if (later && first_in(self, IN_WRITE, p) != DASIM_NO_NODE) {
        dasim_arm(self, TEAR, 0);
    }
    for (uint32_t i = 0; MY->blocked > 0 && i < self->params[PROCESSES]; i++) {
        const process_state *its = &MY->processes[i];
        if (its->blocked == IN_OPEN && &pipes_of(self)[its->pipe] == p &&
            (its->reads ? p->writers : p->readers) > 0) {
            answer(self, DASIM_OPEN, i, its->descriptor, 0);
            unblock(self, i);
        } else if (its->blocked == IN_SELECT) {
            continue_select(self, i, false);
        }
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    for (uint32_t i = 0; i < self->params[PIPES]; i++) {
        if (continue_write(self, &pipes_of(self)[i])) {
            continue_all(self, &pipes_of(self)[i]);
        }
    }
}

/* Returns a new descriptor for the file, or -DASIM_EMFILE. */
static int32_t refer(dasim_node *self, uint32_t process, uint32_t number)
{
    for (int32_t at = 0; at < self->params[DESCRIPTORS]; at++) {
        if (descriptors_of(self, process)[at] == 0) {
            descriptors_of(self, process)[at] = number + 1;
            files_of(self)[number].references++;
            return at + FIRST_DESCRIPTOR;
        }
    }
    return -DASIM_EMFILE;
}

/* Returns a descriptor for a new file, or an error. */
static int32_t open_file(dasim_node *self, uint32_t process, pipe *p, uint32_t mode)
{
    uint32_t i = 0;
    while (i < FILES && files_of(self)[i].references > 0) {
        i++;
    }
    int32_t descriptor = i < FILES ? refer(self, process, i) : -DASIM_ENFILE;
    if (descriptor >= 0) {
        files_of(self)[i] =
            (file){.references = 1, .pipe = (uint32_t)(p - pipes_of(self)), .mode = mode};
        p->is_used = 1;
        p->readers += mode & READS;
        p->writers += mode >> 1;
    }
    return descriptor;
}

static void close_descriptor(dasim_node *self, uint32_t process, int32_t descriptor)
{
    file *f = file_of(self, process, descriptor);
    descriptors_of(self, process)[descriptor - FIRST_DESCRIPTOR] = 0;
    if (--f->references > 0) {
        return;
    }
    pipe *p = &pipes_of(self)[f->pipe];
    p->readers -= f->mode & READS;
    p->writers -= f->mode >> 1;
    *f = (file){0};
    continue_all(self, p);
    if (p->readers + p->writers == 0) { /* its content is lost */
        while (p->count > 0) {
            page_free(self, SLOT_AT(p, --p->count)->page);
        }
        __builtin_memset(p->slots, 0, sizeof p->slots);
        p->first = p->bytes = 0;
        p->is_used = p->name_size > 0;
    }
}

/* Stores the text of a waiting call in pages. Returns false if there are too few. */
static bool keep(dasim_node *self, process_state *its, const uint8_t *bytes)
{
    uint32_t *link = &its->page, needed = (its->left + PAGE - 1) / PAGE;
    if (MY->pages + needed > self->params[POOL] / PAGE) {
        return false;
    }
    for (uint32_t done = 0; done < its->left; done += PAGE) {
        *link = page_allocate(self);
        __builtin_memcpy(PAGE_AT(*link)->bytes, bytes + done, MIN(PAGE, its->left - done));
        link = &PAGE_AT(*link)->next;
    }
    return true;
}

/* ---------------------------------------------------------------------------------- the calls */

/* The process of this blocked read or write runs, so it need not be woken for this attempt. */
static int64_t attempt(dasim_node *self, const dasim_call *call)
{
    process_state *its = &MY->processes[call->process];
    pipe *p = &pipes_of(self)[its->pipe];
    bool is_woken_writer = its->blocked == IN_WRITE && its->wake == DASIM_WOKEN;
    its->wake = 0;
    if (is_woken_writer) { /* with posix, continue_all() would leave it to the timer */
        continue_write(self, p);
    }
    continue_all(self, p);
    its->wake = its->blocked ? call->flags & DASIM_CALL_WAKE_FIRST : 0;
    return LATER;
}

/* These functions return the answer, or LATER if it is sent elsewhere. */
static int64_t call_write(dasim_node *self, const dasim_call *call, const file *f)
{
    pipe *p = &pipes_of(self)[f->pipe];
    const uint8_t *bytes = (const uint8_t *)(call + 1);
    uint32_t size = call->size, piece = part_size(self, size, size);
    if (size == 0 || p->readers == 0) {
        return size == 0 ? 0 : -DASIM_EPIPE;
    }
    if (f->nonblock && p->bytes == 0 && piece < self->params[PIPE_BUF]) {
        piece = MIN(size, (uint32_t)self->params[PIPE_BUF]); /* POSIX: write(), O_NONBLOCK */
    }
    uint32_t done = fill(self, p, bytes, piece, false);
    /* A long write leaves the pool to other pipes: it waits with one page, and dasim sends the rest
     * again. */
    int64_t room = self->params[POOL] - (int64_t)MY->pages * PAGE;
    uint32_t end = size - done > room / 2 ? MIN(size, done + PAGE) : size;
    process_state rest = {IN_WRITE, f->pipe, .left = end - done, .size = end,
                          .has_more = end < size};
    bool is_full = p->count == SLOTS || done == piece, waits = done < size && !f->nonblock;
    if (waits && is_full && keep(self, &rest, bytes + done)) {
        block(self, call->process, rest);
        return attempt(self, call);
    }
    continue_all(self, p);
    int64_t none = is_full && !waits ? -DASIM_EAGAIN : -DASIM_ENOMEM;
    if (done > 0 && done < size && none == -DASIM_ENOMEM) {
        dasim_note(self, "the `pool` of the pipes is full, so a write ends early");
    }
    return done > 0 ? done : none;
}

static int64_t call_read(dasim_node *self, const dasim_call *call, const file *f)
{
    pipe *p = &pipes_of(self)[f->pipe];
    uint32_t size = (uint32_t)MIN(call->value, SLOTS * PAGE);
    if (size == 0 || (p->count == 0 && p->writers > 0 && f->nonblock)) {
        return size == 0 ? 0 : -DASIM_EAGAIN;
    }
    block(self, call->process, (process_state){IN_READ, f->pipe, .left = size});
    return attempt(self, call);
}

/* Returns the pipe with this name, or without a name an unused pipe. NULL: there is none. */
static pipe *find_pipe(dasim_node *self, const void *name, uint32_t size)
{
    for (pipe *p = pipes_of(self); p < pipes_of(self) + self->params[PIPES]; p++) {
        if (name ? size > 0 && p->name_size == size && __builtin_memcmp(p->name, name, size) == 0
                 : !p->is_used) {
            return p;
        }
    }
    return NULL;
}

static int64_t call_pipe(dasim_node *self, const dasim_call *call, int32_t *reads)
{
    pipe *p = find_pipe(self, NULL, 0);
    *reads = p ? open_file(self, call->process, p, READS) : -DASIM_ENFILE;
    int32_t writes = *reads >= 0 ? open_file(self, call->process, p, WRITES) : *reads;
    if (*reads >= 0 && writes < 0) {
        close_descriptor(self, call->process, *reads);
    }
    return writes;
}

static int64_t call_mkfifo(dasim_node *self, const dasim_call *call)
{
    pipe *p = find_pipe(self, NULL, 0);
    if (call->size == 0 || call->size > NAME_SIZE) {
        return call->size == 0 ? -DASIM_ENOENT : -DASIM_ENAMETOOLONG;
    }
    if (p == NULL || find_pipe(self, call + 1, call->size)) {
        return p ? -DASIM_EEXIST : -DASIM_ENOSPC;
    }
    *p = (pipe){.is_used = 1, .name_size = call->size};
    __builtin_memcpy(p->name, call + 1, call->size);
    return 0;
}

/* The pipe exists until its last file is closed. */
static int64_t call_unlink(dasim_node *self, const dasim_call *call)
{
    pipe *p = find_pipe(self, call + 1, call->size);
    if (p) {
        p->name_size = 0;
        p->is_used = p->readers + p->writers > 0;
    }
    return p ? 0 : -DASIM_ENOENT;
}

static int64_t call_open(dasim_node *self, const dasim_call *call, int32_t *opened)
{
    uint32_t mode = (uint32_t)call->value % 3 + 1, nonblock = call->flags & DASIM_CALL_NONBLOCK;
    pipe *p = find_pipe(self, call + 1, call->size);
    bool alone = p && mode < 3 && (mode == READS ? p->writers : p->readers) == 0;
    if (p == NULL || (alone && mode == WRITES && nonblock)) {
        return p ? -DASIM_ENXIO : -DASIM_ENOENT;
    }
    *opened = open_file(self, call->process, p, mode);
    if (*opened < 0) {
        return *opened;
    }
    file *f = file_of(self, call->process, *opened);
    f->nonblock = nonblock;
    f->awaits_writer = alone && nonblock;
    for (uint32_t i = 0; (mode & WRITES) && i < FILES; i++) {
        files_of(self)[i].awaits_writer &= files_of(self)[i].pipe != f->pipe;
    }
    if (alone && !nonblock) {
        process_state its = {IN_OPEN, f->pipe, .reads = mode == READS, .descriptor = *opened};
        block(self, call->process, its);
    }
    continue_all(self, p);
    return alone && !nonblock ? LATER : 0;
}

static int64_t cancel(dasim_node *self, uint32_t process)
{
    process_state its = MY->processes[process];
    int64_t done = its.blocked == IN_WRITE ? its.size - its.left : 0;
    if (!its.blocked) {
        return LATER;
    }
    unblock(self, process);
    if (its.blocked == IN_OPEN) {
        close_descriptor(self, process, its.descriptor);
    }
    return done > 0 || its.blocked == IN_SELECT ? done : -DASIM_ETIMEDOUT;
}

static int64_t call_exit(dasim_node *self, uint32_t process)
{
    cancel(self, process);
    for (int32_t at = FIRST_DESCRIPTOR; at < FIRST_DESCRIPTOR + self->params[DESCRIPTORS]; at++) {
        if (file_of(self, process, at)) {
            close_descriptor(self, process, at);
        }
    }
    return LATER;
}

static int64_t call_fork(dasim_node *self, uint32_t process, int64_t child)
{
    for (uint32_t at = 0; child < self->params[PROCESSES] && at < self->params[DESCRIPTORS]; at++) {
        uint32_t number = descriptors_of(self, process)[at];
        descriptors_of(self, child)[at] = number;
        if (number > 0) {
            files_of(self)[number - 1].references++;
        }
    }
    return child < self->params[PROCESSES] ? 0 : -DASIM_EAGAIN;
}

static int64_t call_select(dasim_node *self, const dasim_call *call)
{
    process_state rest = {IN_SELECT, .left = call->size};
    if (call->size == 0 || call->size > PAGE) {
        return -DASIM_EINVAL;
    }
    if (!keep(self, &rest, (const uint8_t *)(call + 1))) {
        return -DASIM_ENOMEM;
    }
    block(self, call->process, rest);
    continue_select(self, call->process, call->flags & DASIM_CALL_NONBLOCK);
    return LATER;
}

static int64_t call_option(dasim_node *self, const dasim_call *call, file *f)
{
    if (call->flags == DASIM_OPTION_NONBLOCK) {
        f->nonblock = call->value != 0;
        return 0;
    }
    if (call->flags >= DASIM_OPTION_ERROR && call->flags <= DASIM_OPTION_PEER) {
        return -DASIM_ENOTSOCK;
    }
    return call->flags == DASIM_OPTION_AVAILABLE ? (int64_t)pipes_of(self)[f->pipe].bytes
                                                 : -DASIM_EINVAL;
}

static int64_t on_file(dasim_node *self, uint32_t op, const dasim_call *call, int32_t *other)
{
    file *f = file_of(self, call->process, call->descriptor);
    uint32_t mode = op == DASIM_INPUT ? READS : op == DASIM_OUTPUT ? WRITES : 0;
    if (f == NULL || (f->mode & mode) != mode) {
        return call->descriptor < 0 ? -DASIM_ENOSYS : -DASIM_EBADF;
    }
    if (mode && (call->flags & DASIM_CALL_ADDRESS)) {
        return -DASIM_ENOTSOCK;
    }
    if (op == DASIM_DUP) {
        *other = refer(self, call->process, (uint32_t)(f - files_of(self)));
        return MIN(*other, 0);
    }
    if (op == DASIM_CLOSE) {
        close_descriptor(self, call->process, call->descriptor);
        return 0;
    }
    return op == DASIM_INPUT    ? call_read(self, call, f)
           : op == DASIM_OUTPUT ? call_write(self, call, f)
                                : call_option(self, call, f);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    const dasim_call *call = arg;
    uint32_t process = call->process;
    int32_t other = -1;
    bool exists = size >= sizeof *call && process < self->params[PROCESSES];
    int64_t value = !exists                           ? -DASIM_ENFILE
                    : call->flags & DASIM_CALL_CANCEL ? cancel(self, process)
                    : op == DASIM_WAKE                ? attempt(self, call)
                    : op == DASIM_EXIT                ? call_exit(self, process)
                    : op == DASIM_FORK                ? call_fork(self, process, call->value)
                    : op == DASIM_PIPE                ? call_pipe(self, call, &other)
                    : op == DASIM_MKFIFO              ? call_mkfifo(self, call)
                    : op == DASIM_OPEN                ? call_open(self, call, &other)
                    : op == DASIM_CLOSE && call->size ? call_unlink(self, call)
                    : op == DASIM_SELECT              ? call_select(self, call)
                    : op < DASIM_SOCKET               ? on_file(self, op, call, &other)
                                                      : -DASIM_ENOSYS;
    if (value != LATER && op != DASIM_EXIT) { /* this call has no answer */
        answer(self, op, process, value < 0 ? -1 : other, value);
    }
}

DASIM_ALGORITHM(
        .name = "pipe", .title = "pipes and named pipes, as in Linux",
        .reference = "IEEE Std 1003.1; Linux, fs/pipe.c",
        .description =
            "A read from an empty pipe and a write to a full one wait. A reader receives the end\n"
            "when the last writer has closed the pipe; a writer receives EPIPE when the last\n"
            "reader has. The bytes of small writes stay together.",
        .provides = DASIM_CHANNEL, .assumes = DASIM_MONOTONIC_CLOCK, .state = state_fields,
        .params = params, .timers = (const char *const[]){[TEAR] = "tear", NULL},
        .state_size = state_size, .on_request = on_request, .on_timer = on_timer);
