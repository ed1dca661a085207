/*
 * A replicated log: all nodes apply the same commands in the same order.
 *
 * After: D. Ongaro, J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC
 * 2014; reads as in D. Ongaro, "Consensus: bridging theory and practice", 2014, section 6.4.
 *
 * Idea: a majority of the nodes elects a leader for each term. A node votes once in a term, and
 * only for a node whose log is at least as complete as its own; so each leader has all committed
 * entries. Only the leader appends entries. Each APPEND names the entry before the new ones; a
 * follower that does not have it refuses, and the leader tries one entry earlier. An entry of the
 * leader's own term is committed when a majority has stored it, and all entries before it too.
 * Committed entries are never replaced, so nodes can apply them.
 *
 * Clients can use any node. A node sends the request to the leader that it knows, and repeats it
 * until it is complete; the leader recognises repeated commands by their serial numbers. So each
 * command is in the log once. The node answers when it has applied the command itself.
 *
 * CONFIRM is for reads: when it is answered, the node has applied every command that was complete
 * before the request. The leader first makes sure that it still leads: another node can lead a
 * later term, with commands of which the old leader has not heard.
 *
 * Cost:     an election: n-1 ASK, VOTE, APPEND and ACK each; the node leads after 2T. A command of
 *           the leader: n-1 APPEND and ACK each, committed after 2T; a follower applies it with the
 *           next APPEND. A CONFIRM of the leader: the same, answered after 2T. If the client is at
 *           a follower: 2T more, and COMMAND, APPEND and ACK, or READ and INDEX. If a follower
 *           lacks d entries of a new leader: d refusals, then it has them after (2d+1)T.
 * Assumes:  nothing about messages; synced writes survive crashes. Requests complete if a
 *           majority is up and messages are faster than the timeout.
 * Promises: no term has two leaders; no two nodes apply different commands at the same index;
 *           whatever happens to messages, clocks and nodes.
 */
#include "raft.h"

/* ------------------------------------------------------------------------------------- the disk */

/* The stable storage, for a change. */
static stable *change(dasim_node *self)
{
    ((state *)self->state)->is_unsynced = true;
    return self->stable;
}

/* Writes the changes to the disk. Returns false if it fails; the next call tries again. */
static bool save(dasim_node *self)
{
    state *my = self->state;
    if (my->is_unsynced) {
        my->is_unsynced = !dasim_sync(self);
    }
    return !my->is_unsynced;
}

/* No message may depend on something that a crash can undo. So a node is silent while its disk
 * fails, as if its messages were lost. */
static void send(dasim_node *self, uint32_t to, enum message type, const void *body, size_t size)
{
    if (save(self)) {
        dasim_send(self, to, type, body, size);
    }
}

/* ---------------------------------------------------------------------------- clients' requests */

/* Sends a request to the leader, which can be this node. Without a leader, it is repeated later. */
static void submit(dasim_node *self, const request *r)
{
    const state *my = self->state;
    if (my->leader == DASIM_NO_NODE) {
        return;
    }
    if (r->is_read) {
        send(self, my->leader, READ, &(read_index){r->serial, 0}, sizeof(read_index));
    } else {
        command c = {r->command.value, r->command.object, r->serial};
        send(self, my->leader, COMMAND, &c, sizeof c);
    }
}

static void submit_all(dasim_node *self)
{
    const state *my = self->state;
    for (uint32_t i = 0; i < my->requests; i++) {
        submit(self, &requests_of(self)[i]);
    }
    if (my->requests > 0 && self->params[REPEAT_EVERY] > 0) {
        dasim_arm(self, REPEAT, self->params[REPEAT_EVERY]);
    }
}

/* The log is never shortened. */
static void need_room(dasim_node *self, uint32_t entries)
{
    if (entries > self->params[CAPACITY]) {
        dasim_leave(self, "its log is full; increase the parameter `capacity`");
    }
}

static void accept(dasim_node *self, bool is_read, const client_command *c)
{
    state *my = self->state;
    stable *kept = change(self);
    if (my->requests == self->params[WAITING]) {
        dasim_leave(self, "too many requests wait; increase the parameter `waiting`");
    }
    request *r = &requests_of(self)[my->requests++];
    *r = (request){.command = *c, .serial = ++kept->serial, .index = UNKNOWN, .is_read = is_read};
    save(self);
    submit(self, r);
    if (my->requests == 1 && self->params[REPEAT_EVERY] > 0) {
        dasim_arm(self, REPEAT, self->params[REPEAT_EVERY]);
    }
}

/* Returns the request with this serial number; NULL if it is complete. */
static request *find_request(dasim_node *self, uint32_t serial)
{
    const state *my = self->state;
    request *r = requests_of(self);
    for (uint32_t i = 0; i < my->requests; i++) {
        if (r[i].serial == serial) {
            return &r[i];
        }
    }
    return NULL;
}

static void complete(dasim_node *self, request *r, uint32_t indication, uint32_t index)
{
    state *my = self->state;
    result answer = {r->command.value, r->command.object, r->command.tag, index,
                     term_at(self->stable, index)};
    dasim_indicate(self, indication, &answer, sizeof answer);
    request *last = &requests_of(self)[--my->requests];
    memmove(r, r + 1, (size_t)(last - r) * sizeof *r);
    *last = (request){0};
}

/* A read is complete when the node has applied all that the leader had committed. */
static void complete_reads(dasim_node *self)
{
    state *my = self->state;
    for (uint32_t i = 0; i < my->requests;) {
        request *r = &requests_of(self)[i];
        if (r->is_read && r->index <= my->applied) {
            complete(self, r, INDICATE_CONFIRMED, my->applied);
        } else {
            i++;
        }
    }
}

/* ------------------------------------------------------------------------ committing, applying */

static void apply(dasim_node *self)
{
    state *my = self->state;
    const stable *kept = self->stable;
    while (my->applied < my->committed) {
        const entry *e = &kept->log[my->applied++];
        if (e->origin == DASIM_NO_NODE) {
            continue;
        }
        result next = {e->value, e->object, 0, my->applied, e->term};
        dasim_indicate(self, INDICATE_APPLIED, &next, sizeof next);
        request *r = e->origin == self->id ? find_request(self, e->serial) : NULL;
        if (r) {
            complete(self, r, INDICATE_APPENDED, my->applied);
        }
    }
    complete_reads(self);
}

/* An APPEND repeats the entries that are not acknowledged. But if it has no new ones, and would be
 * full, or is for a read and would be long, it has no entries: it only asks whether they have
 * arrived. */
static void send_append_for(dasim_node *self, uint32_t to, bool is_for_read)
{
    state *my = self->state;
    const stable *kept = self->stable;
    peer *p = &my->peers[to];
    bool is_long = p->sent == kept->length && p->sent > p->next - 1 + SHORT_PART;
    bool only_asks = p->sent == p->next - 1 + PART || (is_for_read && is_long);
    append m = {.term = kept->term,
                .previous = only_asks ? p->sent : p->next - 1,
                .committed = my->committed,
                .round = my->round};
    m.previous_term = term_at(kept, m.previous);
    if (!only_asks) {
        m.count = kept->length - m.previous < PART ? kept->length - m.previous : PART;
    }
    memcpy(m.entries, &kept->log[m.previous], m.count * sizeof(entry));
    p->sent = m.previous + m.count;
    send(self, to, APPEND, &m, offsetof(append, entries) + m.count * sizeof(entry));
}

static void send_append(dasim_node *self, uint32_t to)
{
    send_append_for(self, to, false);
}

static void send_append_to_all(dasim_node *self, bool is_for_read)
{
    for (uint32_t to = 0; to < self->nodes; to++) {
        if (to != self->id) {
            send_append_for(self, to, is_for_read);
        }
    }
}

/* A follower learns from the next APPEND that an entry is committed. If a client waits there, the
 * leader sends that APPEND immediately. */
static void notify_origins(dasim_node *self, uint32_t after)
{
    const state *my = self->state;
    const stable *kept = self->stable;
    for (uint32_t node = 0; node < self->nodes; node++) {
        uint32_t i = after;
        while (i < my->committed && kept->log[i].origin != node) {
            i++;
        }
        if (i < my->committed && node != self->id) {
            send_append(self, node);
        }
    }
}

/* An entry is committed if a majority has stored it. This counts only for entries of the leader's
 * own term: a later leader could still replace an older entry (figure 8 of the paper). All entries
 * before a committed entry are committed as well. */
static void advance_committed(dasim_node *self)
{
    state *my = self->state;
    const stable *kept = self->stable;
    uint32_t before = my->committed;
    for (uint32_t index = kept->length; index > before && term_at(kept, index) == kept->term;
         index--) {
        uint32_t stored = save(self);
        for (uint32_t node = 0; node < self->nodes; node++) {
            stored += node != self->id && my->peers[node].stored >= index;
        }
        if (stored > self->nodes / 2) {
            my->committed = index;
            apply(self);
            notify_origins(self, before);
            return;
        }
    }
}

/* ----------------------------------------------------------------------------------- elections */

static void await_leader(dasim_node *self)
{
    if (self->params[TIMEOUT] > 0) {
        uint64_t bound = (uint64_t)self->params[SPREAD] + 1;
        dasim_arm(self, ELECTION, self->params[TIMEOUT] + (int64_t)dasim_random(self, bound));
    }
}

static void name_leader(dasim_node *self, uint32_t leader)
{
    ((state *)self->state)->leader = leader;
    dasim_leader now = {.leader = leader, .term = ((const stable *)self->stable)->term};
    dasim_indicate(self, DASIM_LEADER, &now, sizeof now);
}

static void become_leader(dasim_node *self)
{
    state *my = self->state;
    stable *kept = self->stable;
    my->role = LEADER;
    my->inherited = kept->length;
    for (uint32_t node = 0; node < self->nodes; node++) {
        my->peers[node] = (peer){.next = kept->length + 1};
    }
    dasim_disarm(self, ELECTION);
    if (self->params[HEARTBEAT_EVERY] > 0) {
        dasim_arm(self, HEARTBEAT, self->params[HEARTBEAT_EVERY]);
    }
    name_leader(self, self->id);
    if (self->params[BLANK]) {
        need_room(self, kept->length + 1);
        change(self)->log[kept->length++] = (entry){.term = kept->term, .origin = DASIM_NO_NODE};
    }
    send_append_to_all(self, false);
    advance_committed(self);
    submit_all(self);
}

static void count_votes(dasim_node *self)
{
    const state *my = self->state;
    uint32_t votes = 0;
    for (uint32_t node = 0; node < self->nodes; node++) {
        votes += my->peers[node].votes;
    }
    if (votes > self->nodes / 2) {
        become_leader(self);
    }
}

static void start_term(dasim_node *self, uint32_t term, enum role role, uint32_t voted)
{
    state *my = self->state;
    stable *kept = change(self);
    kept->term = term;
    kept->voted = voted;
    my->role = (uint8_t)role;
    if (my->leader != DASIM_NO_NODE) {
        name_leader(self, DASIM_NO_NODE);
    }
    memset(my->peers, 0, self->nodes * sizeof(peer));
    memset(reads_of(self), 0, my->reads * sizeof(pending_read));
    my->inherited = my->round = my->reads = 0;
}

static void campaign(dasim_node *self)
{
    state *my = self->state;
    const stable *kept = self->stable;
    start_term(self, kept->term + 1, CANDIDATE, self->id);
    my->peers[self->id].votes = true;
    dasim_disarm(self, HEARTBEAT);
    await_leader(self);
    ask m = {kept->term, kept->length, term_at(kept, kept->length)};
    if (save(self)) {
        dasim_broadcast(self, ASK, &m, sizeof m);
        count_votes(self); /* a single node needs no other votes */
    }
}

/* Every message with a later term ends the term of its receiver. */
static void observe_term(dasim_node *self, uint32_t term)
{
    const state *my = self->state;
    if (term > ((const stable *)self->stable)->term) {
        bool led = my->role == LEADER;
        start_term(self, term, FOLLOWER, DASIM_NO_NODE);
        if (led) {
            dasim_disarm(self, HEARTBEAT);
            await_leader(self);
        }
    }
}

static void on_ask(dasim_node *self, uint32_t from, const ask *m)
{
    stable *kept = self->stable;
    uint32_t last_term = term_at(kept, kept->length);
    bool is_complete =
        m->last_term > last_term || (m->last_term == last_term && m->last_index >= kept->length);
    bool is_free = kept->voted == DASIM_NO_NODE || kept->voted == from;
    vote answer = {.term = kept->term, .granted = m->term == kept->term && is_free && is_complete};
    if (answer.granted) {
        change(self)->voted = from;
        await_leader(self);
    }
    send(self, from, VOTE, &answer, sizeof answer);
}

static void on_vote(dasim_node *self, uint32_t from, const vote *m)
{
    state *my = self->state;
    if (my->role == CANDIDATE && m->term == ((const stable *)self->stable)->term && m->granted) {
        my->peers[from].votes = true;
        count_votes(self);
    }
}

/* --------------------------------------------------------------------------------- replication */

/* The follower deletes its own entries from the first one that differs. */
static void store(dasim_node *self, uint32_t index, const entry *e)
{
    stable *kept = self->stable;
    if (index <= kept->length && term_at(kept, index) != e->term) {
        memset(&kept->log[index - 1], 0, (kept->length - index + 1) * sizeof(entry));
        kept->length = index - 1;
    }
    if (index > kept->length) {
        change(self)->log[index - 1] = *e;
        kept->length = index;
    }
}

static void follow(dasim_node *self, uint32_t leader)
{
    state *my = self->state;
    my->role = FOLLOWER;
    await_leader(self);
    if (my->leader != leader) {
        name_leader(self, leader);
        submit_all(self);
    }
}

static void on_append(dasim_node *self, uint32_t from, const append *m)
{
    state *my = self->state;
    stable *kept = self->stable;
    ack answer = {.term = kept->term}; /* to a leader of an earlier term, it says nothing else */
    if (m->term == kept->term) {
        follow(self, from);
        answer.index = m->previous;
        answer.round = m->round;
        answer.stored =
            m->previous <= kept->length && term_at(kept, m->previous) == m->previous_term;
    }
    if (answer.stored) {
        answer.index += m->count;
        need_room(self, answer.index);
        for (uint32_t i = 0; i < m->count; i++) {
            store(self, m->previous + 1 + i, &m->entries[i]);
        }
        uint32_t committed = m->committed < answer.index ? m->committed : answer.index;
        if (committed > my->committed) {
            my->committed = committed;
            apply(self);
        }
    }
    send(self, from, ACK, &answer, sizeof answer);
}

/* Reads can be answered if a majority has acknowledged an APPEND that was sent after the request:
 * at that time, no later term had a leader. */
static void answer_reads(dasim_node *self)
{
    state *my = self->state;
    pending_read *reads = reads_of(self);
    uint32_t left = 0;
    for (uint32_t i = 0; i < my->reads; i++) {
        uint32_t loyal = 1;
        for (uint32_t node = 0; node < self->nodes; node++) {
            loyal += node != self->id && my->peers[node].round >= reads[i].round;
        }
        if (loyal > self->nodes / 2) {
            read_index m = {reads[i].serial, reads[i].index};
            send(self, reads[i].origin, INDEX, &m, sizeof m);
        } else {
            reads[left++] = reads[i];
        }
    }
    memset(&reads[left], 0, (my->reads - left) * sizeof *reads);
    my->reads = left;
}

static void on_ack(dasim_node *self, uint32_t from, const ack *m)
{
    state *my = self->state;
    const stable *kept = self->stable;
    peer *p = &my->peers[from];
    if (my->role != LEADER || m->term != kept->term || m->index > kept->length) {
        return; /* a longer log comes from another leader of this term: a node has lost its vote */
    }
    if (m->round > p->round) {
        p->round = m->round;
        answer_reads(self);
    }
    if (!m->stored) {
        if (m->index < p->next && m->index > p->stored) { /* otherwise the ACK is old */
            p->next = m->index;
            send_append(self, from);
        } else if (m->index == p->sent && m->round >= p->repeated) {
            /* It has refused an APPEND that only asks. The entries were lost or overtaken; in both
             * cases it has not learnt what is committed. */
            p->sent = p->next - 1;
            p->repeated = ++my->round; /* refusals of earlier APPENDs say nothing about the copy */
            send_append(self, from);
        }
    } else if (m->index > p->stored) {
        p->stored = m->index;
        p->next = m->index + 1;
        advance_committed(self);
        if (p->stored == p->sent && p->sent < kept->length) { /* it was only a part */
            send_append(self, from);
        }
    }
}

/* ----------------------------------------------------------- the leader answers other nodes */

static bool contains(const stable *kept, uint32_t origin, uint32_t serial)
{
    uint32_t i = kept->length;
    while (i > 0 && (kept->log[i - 1].serial != serial || kept->log[i - 1].origin != origin)) {
        i--;
    }
    return i > 0;
}

static void on_command(dasim_node *self, uint32_t from, const command *m)
{
    const state *my = self->state;
    stable *kept = self->stable;
    if (my->role != LEADER || contains(kept, from, m->serial)) {
        return;
    }
    need_room(self, kept->length + 1);
    change(self)->log[kept->length++] = (entry){m->value, m->object, kept->term, from, m->serial};
    send_append_to_all(self, false);
    advance_committed(self);
}

/* A new leader does not know yet which entries of earlier terms are committed, so a read waits for
 * all of them. */
static void on_read(dasim_node *self, uint32_t from, const read_index *m)
{
    state *my = self->state;
    pending_read *reads = reads_of(self);
    uint32_t i = 0;
    if (my->role != LEADER) {
        return;
    }
    while (i < my->reads && (reads[i].origin != from || reads[i].serial != m->serial)) {
        i++;
    }
    if (i == my->reads && i < self->params[WAITING]) { /* otherwise the node repeats it */
        uint32_t index = my->committed > my->inherited ? my->committed : my->inherited;
        reads[my->reads++] = (pending_read){from, m->serial, index, ++my->round};
    }
    send_append_to_all(self, true);
    answer_reads(self);
}

static void on_index(dasim_node *self, const read_index *m)
{
    request *r = find_request(self, m->serial);
    if (r && m->index < r->index) {
        r->index = m->index;
        complete_reads(self);
    }
}

/* ------------------------------------------------------------------------------------ handlers */

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const void *body = message->body;
    if (message->type <= ACK) {
        observe_term(self, *(const uint32_t *)body); /* the first member of all four */
    }
    switch ((enum message)message->type) {
    case ASK:
        on_ask(self, message->from, body);
        break;
    case VOTE:
        on_vote(self, message->from, body);
        break;
    case APPEND:
        on_append(self, message->from, body);
        break;
    case ACK:
        on_ack(self, message->from, body);
        break;
    case COMMAND:
        on_command(self, message->from, body);
        break;
    case READ:
        on_read(self, message->from, body);
        break;
    case INDEX:
        on_index(self, body);
    }
    save(self);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    const state *my = self->state;
    (void)size;
    /* A node that knows no leader of its term starts an election after a random time. If it did so
     * for each ELECT, clients with equal timeouts could end each term before its leader works. */
    bool tries_again = my->leader == DASIM_NO_NODE && ((const stable *)self->stable)->term > 0 &&
                       self->params[TIMEOUT] > 0;
    if (op == REQUEST_APPEND || op == REQUEST_CONFIRM) {
        accept(self, op == REQUEST_CONFIRM, arg);
    } else if (op == REQUEST_CAMPAIGN || (op == DASIM_ELECT && !tries_again)) {
        campaign(self);
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    const state *my = self->state;
    switch ((enum timer)timer) {
    case ELECTION:
        campaign(self);
        break;
    case HEARTBEAT:
        if (my->role == LEADER) {
            send_append_to_all(self, false);
            advance_committed(self); /* a single node whose disk works again gets no ACK */
            dasim_arm(self, HEARTBEAT, self->params[HEARTBEAT_EVERY]);
        }
        break;
    case REPEAT:
        submit_all(self);
    }
}

/* After a crash, the node applies the log again from its beginning. */
static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    stable *kept = change(self);
    ((state *)self->state)->leader = DASIM_NO_NODE;
    if (kept->term == 0) { /* the storage can be new or lost, and term 0 has no votes */
        kept->voted = DASIM_NO_NODE;
    }
    save(self);
    await_leader(self);
}

DASIM_ALGORITHM(
        .name = "raft", .title = "replicated log: an elected leader orders the commands",
        .reference = "D. Ongaro, J. Ousterhout, \"In Search of an Understandable Consensus "
                     "Algorithm\", USENIX ATC 2014; D. Ongaro, thesis, Stanford 2014, section 6.4",
        .description =
            "A majority elects a leader for each term. Only it appends commands to the log, and\n"
            "an entry is committed when a majority has stored it. Clients can use any node;\n"
            "CONFIRM makes a read of the local state linearizable.\n"
            "Requests complete only if a majority is up. To elect a leader by themselves, the\n"
            "nodes need `timeout` and `spread` above 0. After faults, requests also need `blank`,\n"
            "`repeat_every` above 0, and a `heartbeat` between 0 and `timeout`.\n"
            "No node may lose its stable storage: such a node can wait for ever, vote twice in a\n"
            "term, or help to replace committed entries. While a node has a change that its\n"
            "disk refuses, it serves no client.",
        .provides = "log", .also_provides = (const char *const[]){DASIM_ELECTION, NULL},
        .assumes = DASIM_EVENTUALLY_TIMELY | DASIM_MONOTONIC_CLOCK,
        .promises = (const char *const[]){"one_leader_per_term", "prefix_order",
                                          "uniform_agreement", "validity", NULL},
        .costs = (const dasim_cost[]){{"ASK messages if one node starts", "n-1", "always"},
                                      {"VOTE messages if one node starts", "n-1", "always"},
                                      {0}},
        .messages = messages, .requests = requests, .indications = indications,
        .state = state_fields, .stable = stable_fields, .params = params,
        .timers = (const char *const[]){"election", "heartbeat", "repeat", NULL},
        .state_size = state_size, .stable_size = stable_size, .on_boot = on_boot,
        .on_request = on_request, .on_message = on_message, .on_timer = on_timer);
