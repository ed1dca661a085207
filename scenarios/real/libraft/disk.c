/*
 * The storage of the library. It is in the stable storage of the node, so it survives a crash.
 * Writes are carried out one after the other, and each takes its time: a crash loses those that are
 * not complete. Terms and votes are stored immediately.
 *
 * If a scenario says that the disk fails, the library learns it for entries, terms and votes. Other
 * writes are tried again.
 */
#include "glue.h"

#include <stdlib.h>
#include <string.h>

enum { DATA_MAX = 112 };

typedef struct stored_entry {
    uint64_t term;
    uint32_t type, size;
    unsigned char data[DATA_MAX];
} stored_entry;

typedef struct disk {
    uint64_t term, vote;
    uint64_t first, count; /* index of the first entry, number of entries */
    uint64_t snapshot_index, snapshot_term, snapshot_size;
    members members;    /* of the snapshot */
    uint64_t serial;    /* no command of this node has been sent with a higher number */
    stored_entry log[]; /* then the content of the snapshot */
} disk;

enum { SNAPSHOT_MAX = 32768 };

size_t disk_size(const dasim_config *config)
{
    return sizeof(disk) + (size_t)config->params[CAPACITY] * sizeof(stored_entry) + SNAPSHOT_MAX;
}

static disk *kept(void)
{
    return self->stable;
}

static unsigned char *snapshot_content(void)
{
    return (unsigned char *)&kept()->log[self->params[CAPACITY]];
}

/* ----------------------------------------------------------------------------- serial numbers */

static uint32_t last_serial, reserved_serial;

uint32_t disk_next_serial(void)
{
    return ++last_serial;
}

bool disk_reserve_serial(uint32_t serial)
{
    if (serial > reserved_serial) {
        kept()->serial = serial + WINDOW;
        if (!dasim_sync(self)) {
            return false;
        }
        reserved_serial = serial + WINDOW;
    }
    return true;
}

/* ------------------------------------------------------------------------------------- writes */

typedef enum operation { APPEND, TRUNCATE, PUT_SNAPSHOT, GET_SNAPSHOT } operation;

typedef struct job {
    struct job *next;
    operation operation;
    const struct raft_entry *entries;
    const struct raft_snapshot *snapshot;
    uint64_t number; /* APPEND: of entries; TRUNCATE: the first index; PUT_SNAPSHOT: trailing */
    void *request;
    union {
        raft_io_snapshot_put_cb put_done;
        raft_io_snapshot_get_cb get_done;
    };
} job;

static job *jobs;

static void begin_job(void)
{
    dasim_arm(self, DISK, jobs->operation == TRUNCATE ? 0 : self->params[WRITE_TIME]);
}

static void add_job(job new)
{
    job *j = malloc(sizeof *j), **end = &jobs;
    *j = new;
    while (*end) {
        end = &(*end)->next;
    }
    *end = j;
    if (jobs == j) {
        begin_job();
    }
}

static int append(const job *j)
{
    disk *d = kept();
    const uint64_t count = d->count;
    for (uint64_t i = 0; i < j->number; i++) {
        const struct raft_buffer *data = &j->entries[i].buf;
        if (d->count == (uint64_t)self->params[CAPACITY] || data->len > DATA_MAX) {
            dasim_leave(self, "the disk is full; set `capacity` or `snapshot_after`");
        }
        stored_entry *e = &d->log[d->count++];
        *e = (stored_entry){j->entries[i].term, j->entries[i].type, (uint32_t)data->len, {0}};
        memcpy(e->data, data->base, data->len);
    }
    if (dasim_sync(self)) {
        return 0;
    }
    d->count = count;
    return RAFT_IOERR;
}

static void truncate(uint64_t index)
{
    disk *d = kept();
    if (index >= d->first && index < d->first + d->count) {
        d->count = index - d->first;
    }
}

/* Keeps `trailing` entries before the snapshot; 0: it replaces the whole log. */
static void put_snapshot(const struct raft_snapshot *s, uint64_t trailing)
{
    disk *d = kept();
    uint64_t first = trailing == 0         ? d->first + d->count
                     : s->index > trailing ? s->index - trailing + 1
                                           : 1;
    if (s->bufs[0].len > SNAPSHOT_MAX) {
        dasim_leave(self, "the snapshot is too large");
    }
    d->snapshot_index = s->index;
    d->snapshot_term = s->term;
    d->snapshot_size = s->bufs[0].len;
    d->members = members_from(&s->configuration, s->configuration_index);
    memcpy(snapshot_content(), s->bufs[0].base, s->bufs[0].len);
    if (first > d->first) {
        uint64_t old = first - d->first < d->count ? first - d->first : d->count;
        memmove(d->log, d->log + old, (d->count - old) * sizeof *d->log);
        d->first += old;
        d->count -= old;
    }
    if (trailing == 0) {
        d->first = s->index + 1;
    }
}

static struct raft_snapshot *get_snapshot(void)
{
    const disk *d = kept();
    struct raft_snapshot *s = raft_malloc(sizeof *s);
    *s = (struct raft_snapshot){.index = d->snapshot_index,
                                .term = d->snapshot_term,
                                .configuration_index = d->members.index,
                                .bufs = raft_malloc(sizeof *s->bufs),
                                .n_bufs = 1};
    members_to(&d->members, &s->configuration);
    s->bufs[0] = (struct raft_buffer){raft_malloc(d->snapshot_size), d->snapshot_size};
    memcpy(s->bufs[0].base, snapshot_content(), d->snapshot_size);
    return s;
}

/* Returns false if the disk fails. */
static bool write_other(const job *j)
{
    if (j->operation == TRUNCATE) {
        truncate(j->number);
    } else if (j->operation == PUT_SNAPSHOT) {
        put_snapshot(j->snapshot, j->number);
    } else {
        return true;
    }
    return dasim_sync(self);
}

void disk_continue(void)
{
    if (!write_other(jobs)) {
        dasim_arm(self, DISK, self->params[WRITE_TIME] + DASIM_MS);
        return;
    }
    job j = *jobs;
    free(jobs);
    jobs = j.next;
    if (jobs) {
        begin_job();
    }
    switch (j.operation) {
    case APPEND:
        ((struct raft_io_append *)j.request)->cb(j.request, append(&j));
        break;
    case TRUNCATE:
        break;
    case PUT_SNAPSHOT:
        j.put_done(j.request, 0);
        break;
    case GET_SNAPSHOT:
        j.get_done(j.request, get_snapshot(), 0);
    }
}

/* ----------------------------------------------------------------------------- struct raft_io */

static int io_append(struct raft_io *io, struct raft_io_append *request,
                     const struct raft_entry entries[], unsigned count, raft_io_append_cb done)
{
    (void)io;
    request->cb = done;
    add_job((job){.operation = APPEND, .entries = entries, .number = count, .request = request});
    return 0;
}

static int io_truncate(struct raft_io *io, raft_index index)
{
    (void)io;
    add_job((job){.operation = TRUNCATE, .number = index});
    return 0;
}

static int io_snapshot_put(struct raft_io *io, unsigned trailing,
                           struct raft_io_snapshot_put *request,
                           const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb done)
{
    (void)io;
    add_job((job){.operation = PUT_SNAPSHOT,
                  .snapshot = snapshot,
                  .number = trailing,
                  .request = request,
                  .put_done = done});
    return 0;
}

static int io_snapshot_get(struct raft_io *io, struct raft_io_snapshot_get *request,
                           raft_io_snapshot_get_cb done)
{
    (void)io;
    add_job((job){.operation = GET_SNAPSHOT, .request = request, .get_done = done});
    return 0;
}

static int set_term_and_vote(raft_term term, raft_id vote)
{
    disk *d = kept();
    const uint64_t old_term = d->term, old_vote = d->vote;
    d->term = term;
    d->vote = vote;
    if (dasim_sync(self)) {
        return 0;
    }
    d->term = old_term;
    d->vote = old_vote;
    return RAFT_IOERR;
}

static int io_set_term(struct raft_io *io, raft_term term)
{
    (void)io;
    return set_term_and_vote(term, 0);
}

static int io_set_vote(struct raft_io *io, raft_id server)
{
    (void)io;
    return set_term_and_vote(kept()->term, server);
}

/* The first entry of each log is the configuration. */
static int io_bootstrap(struct raft_io *io, const struct raft_configuration *c)
{
    (void)io;
    struct raft_entry e = {.term = 1, .type = RAFT_CHANGE};
    raft_configuration_encode(c, &e.buf);
    kept()->term = 1;
    append(&(job){.entries = &e, .number = 1});
    raft_free(e.buf.base);
    return 0;
}

static int io_load(struct raft_io *io, raft_term *term, raft_id *vote,
                   struct raft_snapshot **snapshot, raft_index *first, struct raft_entry *entries[],
                   size_t *count)
{
    (void)io;
    const disk *d = kept();
    *term = d->term;
    *vote = d->vote;
    *snapshot = d->snapshot_index > 0 ? get_snapshot() : NULL;
    *first = d->first;
    *count = d->count;
    *entries = NULL;
    if (d->count > 0) {
        stored_entry *batch = raft_malloc(d->count * sizeof *batch);
        *entries = raft_malloc(d->count * sizeof **entries);
        memcpy(batch, d->log, d->count * sizeof *batch);
        for (uint64_t i = 0; i < d->count; i++) {
            (*entries)[i] = (struct raft_entry){.term = batch[i].term,
                                                .type = (unsigned short)batch[i].type,
                                                .buf = {batch[i].data, batch[i].size},
                                                .batch = batch};
        }
    }
    return 0;
}

void disk_start(struct raft_io *io)
{
    if (kept()->first == 0) { /* the disk is new */
        kept()->first = 1;
    }
    last_serial = (uint32_t)kept()->serial;
    disk_reserve_serial(last_serial + 1);
    io->append = io_append;
    io->truncate = io_truncate;
    io->snapshot_put = io_snapshot_put;
    io->snapshot_get = io_snapshot_get;
    io->set_term = io_set_term;
    io->set_vote = io_set_vote;
    io->bootstrap = io_bootstrap;
    io->load = io_load;
}
