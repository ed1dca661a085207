/* The messages of the library: between its structures, which have pointers and gaps, and bytes. */
#include "glue.h"

#include <stdlib.h>
#include <string.h>

enum { BODY_MAX = 65536 };

/* The flags of modules fill each local variable with a pattern. For a buffer of BODY_MAX bytes,
 * this would take a quarter of the time of a run. */
#if __has_attribute(uninitialized)
#define NOT_FILLED __attribute__((uninitialized))
#else
#define NOT_FILLED
#endif

typedef struct vote_request {
    uint64_t term, last_index, last_term;
    uint32_t candidate, pre_vote, disrupt, unused;
} vote_request;

typedef struct vote_result {
    uint64_t term;
    uint32_t granted, pre_vote;
} vote_result;

typedef struct append_request {
    uint64_t term, previous, previous_term, committed;
    uint64_t count; /* entries follow: for each an entry_head and its bytes */
} append_request;

typedef struct entry_head {
    uint64_t term;
    uint32_t type, size;
} entry_head;

typedef struct append_result {
    uint64_t term, rejected, last_index;
} append_result;

typedef struct snapshot_request {
    uint64_t term, last_index, last_term;
    members members; /* then the content */
} snapshot_request;

typedef struct timeout_now {
    uint64_t term, last_index, last_term;
} timeout_now;

#define FIELDS(...)                                                                                \
    (const dasim_field[])                                                                          \
    {                                                                                              \
        __VA_ARGS__, {0}                                                                           \
    }
#define U64(structure, member) {#member, DASIM_U64, offsetof(structure, member)}
#define U32(structure, member) {#member, DASIM_U32, offsetof(structure, member)}

/* The index is the type of the library, minus 1. */
const dasim_message messages[] = {
    {"APPEND", BODY_MAX,
     FIELDS(U64(append_request, term), U64(append_request, previous),
            U64(append_request, previous_term), U64(append_request, committed),
            U64(append_request, count)),
     "the leader sends entries; without entries: a heartbeat"},
    {"APPENDED", sizeof(append_result),
     FIELDS(U64(append_result, term), U64(append_result, rejected), U64(append_result, last_index)),
     "a follower has stored the entries, or rejects them"},
    {"REQUEST_VOTE", sizeof(vote_request),
     FIELDS(U64(vote_request, term), U64(vote_request, last_index), U64(vote_request, last_term),
            U32(vote_request, pre_vote)),
     "a candidate asks for a vote"},
    {"VOTE", sizeof(vote_result),
     FIELDS(U64(vote_result, term), U32(vote_result, granted), U32(vote_result, pre_vote)),
     "grants or refuses the vote"},
    {"SNAPSHOT", BODY_MAX,
     FIELDS(U64(snapshot_request, term), U64(snapshot_request, last_index),
            U64(snapshot_request, last_term)),
     "replaces entries that the leader no longer has"},
    {"TIMEOUT_NOW", sizeof(timeout_now), FIELDS(U64(timeout_now, term)),
     "the receiver shall become the leader"},
    {"COMMAND", sizeof(command),
     FIELDS(U64(command, value), U32(command, object), U32(command, serial)),
     "a client's command for the leader"},
    {0},
};

/* ------------------------------------------------------------------------------------ sending */

/* Each entry begins at a multiple of 8. */
static size_t padded(size_t size)
{
    return (size + 7) / 8 * 8;
}

static size_t pack_entries(unsigned char *body, const struct raft_append_entries *a)
{
    size_t size = sizeof(append_request);
    append_request head = {a->term, a->prev_log_index, a->prev_log_term, a->leader_commit, 0};
    for (; head.count < a->n_entries; head.count++) {
        const struct raft_entry *e = &a->entries[head.count];
        const entry_head h = {e->term, e->type, (uint32_t)e->buf.len};
        if (size + sizeof h + padded(h.size) > BODY_MAX) { /* the rest is in the next message */
            uint64_t last = head.previous + head.count;
            head.committed = head.committed < last ? head.committed : last;
            break;
        }
        memcpy(body + size, &h, sizeof h);
        memset(body + size + sizeof h, 0, padded(h.size));
        memcpy(body + size + sizeof h, e->buf.base, h.size);
        size += sizeof h + padded(h.size);
    }
    memcpy(body, &head, sizeof head);
    return size;
}

static size_t pack_snapshot(unsigned char *body, const struct raft_install_snapshot *s)
{
    const snapshot_request head = {s->term, s->last_index, s->last_term,
                                   members_from(&s->conf, s->conf_index)};
    memcpy(body, &head, sizeof head);
    memcpy(body + sizeof head, s->data.base, s->data.len);
    return sizeof head + s->data.len;
}

#define PACK(type, ...) (*(type *)(void *)body = (type){__VA_ARGS__}, sizeof(type))

static size_t pack(unsigned char *body, const struct raft_message *m)
{
    const struct raft_request_vote *v = &m->request_vote;
    const struct raft_append_entries_result *a = &m->append_entries_result;
    const struct raft_timeout_now *t = &m->timeout_now;
    switch (m->type) {
    case RAFT_IO_APPEND_ENTRIES:
        return pack_entries(body, &m->append_entries);
    case RAFT_IO_APPEND_ENTRIES_RESULT:
        return PACK(append_result, a->term, a->rejected, a->last_log_index);
    case RAFT_IO_REQUEST_VOTE:
        return PACK(vote_request, v->term, v->last_log_index, v->last_log_term,
                    (uint32_t)v->candidate_id, v->pre_vote, v->disrupt_leader);
    case RAFT_IO_REQUEST_VOTE_RESULT:
        return PACK(vote_result, m->request_vote_result.term, m->request_vote_result.vote_granted,
                    m->request_vote_result.pre_vote);
    case RAFT_IO_INSTALL_SNAPSHOT:
        return pack_snapshot(body, &m->install_snapshot);
    default:
        return PACK(timeout_now, t->term, t->last_log_index, t->last_log_term);
    }
}

/* A message that the library must hear about: its memory is in use until then. */
typedef struct sent {
    struct sent *next;
    struct raft_io_send *request;
    raft_io_send_cb callback;
} sent;

static sent *all_sent;

static int send_message(struct raft_io *io, struct raft_io_send *request,
                        const struct raft_message *m, raft_io_send_cb callback)
{
    (void)io;
    if (m->server_address == NULL) {
        dasim_leave(self, "the library sends a message to server 0, and its address is NULL");
    }
    _Alignas(8) unsigned char body[BODY_MAX] NOT_FILLED;
    size_t size = pack(body, m);
    dasim_send(self, (uint32_t)m->server_id - 1, m->type - 1u, body, size);
    sent *s = malloc(sizeof *s), **end = &all_sent;
    *s = (sent){NULL, request, callback};
    while (*end) {
        end = &(*end)->next;
    }
    *end = s;
    return 0;
}

void network_sent(void)
{
    while (all_sent) {
        sent s = *all_sent;
        free(all_sent);
        all_sent = s.next;
        if (s.callback) {
            s.callback(s.request, 0);
        }
    }
}

void network_start(struct raft_io *io)
{
    io->send = send_message;
}

/* ---------------------------------------------------------------------------------- receiving */

/* The library frees `entries`, and the batch to which their data point. */
static struct raft_append_entries unpack_entries(const dasim_envelope *e)
{
    const append_request *a = e->body;
    struct raft_append_entries result = {.term = a->term,
                                         .prev_log_index = a->previous,
                                         .prev_log_term = a->previous_term,
                                         .leader_commit = a->committed,
                                         .n_entries = (unsigned)a->count};
    if (a->count == 0) {
        return result;
    }
    size_t size = e->size - sizeof *a;
    unsigned char *batch = raft_malloc(size), *next = batch;
    memcpy(batch, a + 1, size);
    result.entries = raft_malloc(a->count * sizeof *result.entries);
    for (uint64_t i = 0; i < a->count; i++) {
        entry_head h;
        memcpy(&h, next, sizeof h);
        result.entries[i] = (struct raft_entry){.term = h.term,
                                                .type = (unsigned short)h.type,
                                                .buf = {next + sizeof h, h.size},
                                                .batch = batch};
        next += sizeof h + padded(h.size);
    }
    return result;
}

static struct raft_install_snapshot unpack_snapshot(const dasim_envelope *e)
{
    const snapshot_request *s = e->body;
    size_t size = e->size - sizeof *s;
    struct raft_install_snapshot result = {.term = s->term,
                                           .last_index = s->last_index,
                                           .last_term = s->last_term,
                                           .conf_index = s->members.index,
                                           .data = {raft_malloc(size), size}};
    memcpy(result.data.base, s + 1, size);
    members_to(&s->members, &result.conf);
    return result;
}

struct raft_message network_unpack(const dasim_envelope *e)
{
    const vote_request *v = e->body;
    const vote_result *r = e->body;
    const append_result *a = e->body;
    const timeout_now *t = e->body;
    static server_address from; /* valid until the next message */
    from = address_of(e->from);
    struct raft_message m = {.type = (unsigned short)(e->type + 1),
                             .server_id = server_of(e->from),
                             .server_address = from.text};
    switch (m.type) {
    case RAFT_IO_APPEND_ENTRIES:
        m.append_entries = unpack_entries(e);
        break;
    case RAFT_IO_APPEND_ENTRIES_RESULT:
        m.append_entries_result =
            (struct raft_append_entries_result){.term = a->term,
                                                .rejected = a->rejected,
                                                .last_log_index = a->last_index};
        break;
    case RAFT_IO_REQUEST_VOTE:
        m.request_vote = (struct raft_request_vote){.term = v->term,
                                                    .candidate_id = v->candidate,
                                                    .last_log_index = v->last_index,
                                                    .last_log_term = v->last_term,
                                                    .disrupt_leader = v->disrupt,
                                                    .pre_vote = v->pre_vote};
        break;
    case RAFT_IO_REQUEST_VOTE_RESULT:
        m.request_vote_result =
            (struct raft_request_vote_result){.term = r->term,
                                              .vote_granted = r->granted,
                                              .pre_vote = (raft_tribool)r->pre_vote};
        break;
    case RAFT_IO_INSTALL_SNAPSHOT:
        m.install_snapshot = unpack_snapshot(e);
        break;
    default:
        m.timeout_now = (struct raft_timeout_now){.term = t->term,
                                                  .last_log_index = t->last_index,
                                                  .last_log_term = t->last_term};
    }
    return m;
}
