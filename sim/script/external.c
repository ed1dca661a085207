/* mutex.external { command = "python3 lock.py" }: the nodes are programs that speak the protocol of
 * Maelstrom. To the kernel this is an algorithm like any other. Its handlers give a line to the
 * program of the node, and carry out the lines with which it answers. */
#include "script/external_internal.h"

#include "base/cut_text.h"
#include "base/transfer.h"
#include "drive/give_up.h"
#include "observe/names.h"
#include "script/external_algorithm.h"
#include "script/external_requests.h"
#include "script/external_services.h"
#include "script/script.h"
#include "text/json.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { AT_ONCE_MAX = 10000, REQUESTS_AT_ONCE_MAX = 100000 };
enum {
    TIMER_REPEAT, /* a client sends requests that were refused, or waited for init */
    TIMER_WAKE    /* the program has slept */
};
enum { MESSAGE_LINE, MESSAGE_SERVICE };

static const int64_t repeat_after = 10000000; /* ns */

int external_launcher = -1;
static const volatile sig_atomic_t *run_interrupted;
static char answer_text[EXTERNAL_TEXT_MAX + 1]; /* the last one of the launcher */
static bool is_answer_left;                     /* by a run that was interrupted */

/* It survives crashes: an old answer must not fit to a new request. */
typedef struct stable {
    uint64_t requests;
} stable;

/* ------------------------------------------------------------------------------- the launcher */

void external_begin_run(const volatile sig_atomic_t *interrupted)
{
    run_interrupted = interrupted;
    services_clear();
}

/* Ends the run. The answers that the program has written before still count. */
[[noreturn]] static void fail(dasim_node *self, const char *reason)
{
    module_record_indications(self);
    dasim_leave(self, reason);
}

/* The clock of the node without its steps, in ns. */
static int64_t external_now(dasim_node *self)
{
    return world_steady_time(module_context_of(self).world, self->id);
}

/* dasim does not see the attempt itself, and these errors can also have other causes. */
static bool fits_refused_file(const char *error)
{
    static const char *const words[] = {"ermission denied",
                                        "EACCES",
                                        "AccessDenied",
                                        "No usable temporary directory",
                                        "unable to open database",
                                        "readonly database"};
    bool fits = false;
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        fits |= strstr(error, words[i]) != NULL;
    }
    return fits;
}

static void keep_remark(char to[REMARK_SIZE], const char *text)
{
    mark_cut(to, REMARK_SIZE, snprintf(to, REMARK_SIZE, "%s", text));
}

/* Adds the remarks at the start of the lines to the trace. Returns what follows them. */
static char *note_remarks(dasim_node *self, char *lines)
{
    static const char own[] = "dasim: ";
    external_state *my = self->state;
    char *end;
    while ((*lines == EXTERNAL_REMARK || *lines == EXTERNAL_ERROR) && (end = strchr(lines, '\n'))) {
        *end = '\0';
        const char *text = lines + 1;
        dasim_note(self, "%s", text);
        remark_kind kind = REMARK_TEXT;
        if (strncmp(text, own, strlen(own)) == 0) {
            kind = REMARK_WARNING;
            text += strlen(own);
        } else if (*lines == EXTERNAL_ERROR) {
            kind = REMARK_ERROR;
            text += strspn(text, " |"); /* the margin of a group of exceptions in Python */
            my->may_need_files |= fits_refused_file(text);
            keep_remark(my->last_error, text);
        }
        if (kind > my->remark_kind) {
            my->remark_kind = kind;
            keep_remark(my->remark, text);
        }
        lines = end + 1;
    }
    return lines;
}

/* The summary must not repeat an error that the reason quotes. Both can have cut its end. */
static void note_failure(external_state *my, const char *reason)
{
    char start[56];
    g_strlcpy(start, my->remark, sizeof start);
    if (my->remark_kind == REMARK_ERROR && strstr(reason, start)) {
        my->remark_kind = REMARK_TEXT;
    }
    my->last_error[0] = '\0';
    my->may_need_files |= fits_refused_file(reason);
}

static bool receive_answer(external_answer *a, char *lines)
{
    return transfer_receive(external_launcher, a, sizeof *a) && a->size <= EXTERNAL_TEXT_MAX &&
           transfer_receive(external_launcher, lines, a->size);
}

/* Returns false if the run is interrupted, and the program does not answer soon after that. */
static bool await_answer(void)
{
    enum { WAIT_MS = 200 };
    for (bool is_interrupted = false; !transfer_wait(external_launcher, WAIT_MS);) {
        if (is_interrupted) {
            return false;
        }
        is_interrupted = run_interrupted && *run_interrupted;
    }
    return true;
}

/* A timer that stays the same keeps its cause: the line after which the program began to wait. */
static void set_wake(dasim_node *self, int64_t wake, const external_request *request)
{
    external_state *my = self->state;
    if (wake == INT64_MAX) {
        dasim_disarm(self, TIMER_WAKE);
    } else if (wake != my->wake || request->stepped != my->stepped || wake <= request->now) {
        dasim_arm(self, TIMER_WAKE, wake - request->now);
    }
    my->wake = wake;
    my->stepped = request->stepped;
}

/* Returns what the program has written. If it has failed, the reason follows the last line. */
static char *ask_launcher(dasim_node *self, uint32_t kind, const char *text, size_t size,
                          bool *has_failed)
{
    char *lines = answer_text;
    int64_t now = external_now(self);
    /* dasim_clock() also keeps run/repetition.h from taking `state` for that of the program. */
    external_request request = {kind, self->id, (uint32_t)size, 0, now, dasim_clock(self) - now};
    external_answer a;
    if (external_launcher < 0) {
        fail(self, "only dasim with --programs can start its program");
    }
    bool is_sent = (!is_answer_left || receive_answer(&a, lines)) &&
                   transfer_send(external_launcher, &request, sizeof request) &&
                   transfer_send(external_launcher, text, size);
    is_answer_left = is_sent && !await_answer();
    if (is_answer_left) {
        fail(self, "its program was still running; is there an endless loop?");
    }
    if (!is_sent || !receive_answer(&a, lines)) {
        fail(self, "the process that starts programs has ended");
    }
    lines[a.size] = '\0';
    *has_failed = a.failed;
    ((external_state *)self->state)->sleeps = a.wake != INT64_MAX;
    ((external_state *)self->state)->is_busy = a.is_busy;
    ((external_state *)self->state)->has_input = a.has_input;
    set_wake(self, a.failed ? INT64_MAX : a.wake, &request);
    return lines;
}

/* ------------------------------------------------------------------------------------- lines */

/* `writer`: the node of the program. */
static void complain_about(dasim_node *self, uint32_t writer, const char *what, const char *line)
{
    char text[224], shown[128], program[40] = "its program";
    if (writer != self->id) {
        snprintf(program, sizeof program, "the program of node %" PRIu32, writer);
    }
    snprintf(text, sizeof text, "%s wrote %s: %s", program, what, quote(line, strlen(line), shown));
    fail(self, text);
}

/* A long line is cut, so it is shown from the place of the mistake on. */
static void complain_about_syntax(dasim_node *self, const char *line)
{
    char what[80] = "a line that is no JSON object";
    json_mistake mistake = json_find_mistake(line);
    if (mistake.is_too_deep) {
        snprintf(what, sizeof what, "a line with more than %d levels of lists and objects",
                 JSON_DEPTH_MAX);
    } else if (mistake.at > line && *mistake.at == '\0') {
        snprintf(what, sizeof what, "a line that ends before its JSON object does");
    } else if (mistake.at > line) {
        snprintf(what, sizeof what, "a line that is no JSON object, from byte %td on",
                 mistake.at - line + 1);
        line = mistake.at;
    }
    complain_about(self, self->id, what, line);
}

/* A long object is cut, so only its wrong member is shown if it has this one, or the wrong element
 * in it. Both can be NULL. */
static void complain_about_part(dasim_node *self, uint32_t writer, const char *what,
                                const char *object, const char *member, const char *element)
{
    char part[256] = "";
    const char *value = member ? json_member(object, member) : NULL;
    const char *shown = element ? element : value ? value : object;
    int size = value ? snprintf(part, sizeof part, "\"%s\": %s", member, element ? "... " : "") : 0;
    snprintf(part + size, sizeof part - (size_t)size, "%.*s", (int)json_size(shown), shown);
    complain_about(self, writer, what, part);
}

/* The client has the resource again. If it repeated an earlier release, it would lose it. */
static void forget_releases(external_state *my, const open_request *granted)
{
    for (open_request *r = my->open; r < my->open + OPEN_MAX; r++) {
        if (request_releases(r, granted)) {
            *r = (open_request){0};
        }
    }
}

/* The answer has no effect. Perhaps the program has meant a request that still waits. */
static void ignore_answer(external_state *my, uint64_t number, const char *type)
{
    my->last_ignored.number = number;
    g_strlcpy(my->last_ignored.type, type, sizeof my->last_ignored.type);
    for (open_request *r = my->open; r < my->open + OPEN_MAX; r++) {
        if (r->number != 0 && request_is_answered(r) && reply_has_type_for(r, type)) {
            r->ignored = number;
        }
    }
}

/* All clients number their requests alike. So a late or repeated answer often has the number that
 * another client waits for, and only the client's own request shows that an answer is a stray. */
static bool is_stray(const external_state *my, uint64_t number, const char *body)
{
    const open_request *own = &my->sent[number % SENT_MAX];
    return own->number == number && !reply_fits(own, body);
}

static bool has_number(const open_request *r, uint64_t number)
{
    return number <= r->number && r->number - number < MAX(r->attempts, 1);
}

/* Ends the request. If others of its kind are open, a note says which one has the answer. */
static void indicate_answer(dasim_node *self, open_request *r, const program_reply *reply)
{
    const external_state *my = self->state;
    const open_request answered = *r;
    bool has_rival = false;
    *r = (open_request){0};
    for (const open_request *other = my->open; other < my->open + OPEN_MAX; other++) {
        has_rival |= other->number != 0 && other->kind == answered.kind;
    }
    if (has_rival && reply->op >= DASIM_OWN) {
        dasim_note(self, PROGRAMS_ANSWER_NOTE "%" PRIu64, answered.record);
    }
    dasim_indicate(self, reply->op, &reply->argument, reply->size);
}

/* A program answers the client of this node. Answers to requests that are no longer open are
 * ignored. */
static void answer_client(dasim_node *self, uint32_t writer, const char *body)
{
    program_reply reply;
    external_state *my = self->state;
    uint64_t number = 0;
    open_request *r = my->open;
    char type[TYPE_SIZE] = "";
    json_string(json_member(body, "type"), type, sizeof type);
    json_number(json_member(body, "in_reply_to"), &number);
    if (json_member(body, "in_reply_to") == NULL) {
        complain_about_part(self, writer,
                            "an answer without in_reply_to, the msg_id of the request", body, NULL,
                            NULL);
    }
    if (number == 0 || number > ((stable *)self->stable)->requests) {
        complain_about_part(
            self, writer,
            "an answer whose in_reply_to is not the number of a request of the client in `dest`",
            body, "in_reply_to", NULL);
    }
    if ((number == my->init || number == my->topology) && strcmp(type, "error") == 0) {
        complain_about_part(self, writer,
                            number == my->init ? "an error as the answer to init"
                                               : "an error as the answer to topology",
                            body, "text", NULL);
    }
    my->owes_topology &= number != my->topology;
    if (number == my->init && !my->is_ready) {
        my->is_ready = true;
        if (has_open_request(my) || my->needs_topology) { /* not while lines are carried out */
            dasim_arm(self, TIMER_REPEAT, 0);
        }
    }
    while (r < my->open + OPEN_MAX && !has_number(r, number)) {
        r++;
    }
    if (r == my->open + OPEN_MAX) {
        ignore_answer(my, number, type);
        if (is_stray(my, number, body)) {
            my->strays[my->stray_count++ % STRAY_MAX] = my->last_ignored;
        }
        return;
    }
    reply_read(r, body, &reply);
    if (reply.kind == REPLY_WRONG) {
        complain_about_part(self, writer, reply.error, body, reply.member, reply.element);
    } else if (reply.kind == REPLY_REFUSED) {
        r->is_refused = true;
        r->refusals++;
        r->code = reply.code;
        dasim_arm(self, TIMER_REPEAT, repeat_after);
    } else if (reply.kind == REPLY_NEEDLESS) {
        ignore_answer(my, number, type);
        *r = (open_request){0};
    } else {
        forget_releases(my, r);
        my->last_ignored = (ignored_answer){0};
        if (reply.remark[0] != '\0') {
            dasim_note(self, "%s", reply.remark);
        }
        indicate_answer(self, r, &reply);
    }
}

/* "n3" is node 3, and "c3" is its client. */
static bool read_place(dasim_node *self, const char *line, const char *key, bool *is_client,
                       uint32_t *node)
{
    char place[16], exact[16];
    bool good = json_string(json_member(line, key), place, sizeof place) &&
                sscanf(place, "%*c%9" SCNu32, node) == 1 && *node < self->nodes;
    *is_client = good && place[0] == 'c';
    snprintf(exact, sizeof exact, "%c%" PRIu32, *is_client ? 'c' : 'n', good ? *node : 0);
    return good && strcmp(place, exact) == 0;
}

/* Only the receiver reads `src`, so a wrong one would seem to be its mistake. It is no error: a
 * program can name the sender in the body. */
static void check_source(dasim_node *self, const char *line)
{
    external_state *my = self->state;
    bool is_client;
    uint32_t node;
    my->lacks_source |= !read_place(self, line, "src", &is_client, &node);
}

static void carry_out(dasim_node *self, const char *line)
{
    uint32_t node;
    bool is_client;
    char service[16] = "";
    ((external_state *)self->state)->written = true;
    if (!json_is_object(line)) {
        complain_about_syntax(self, line);
    }
    const char *body = json_member(line, "body");
    bool has_body = body && *body == '{';
    json_string(json_member(line, "dest"), service, sizeof service);
    if (services_know(service) && has_body) {
        if (read_place(self, line, "src", &is_client, &node) && (is_client || node != self->id)) {
            complain_about_part(self, self->id,
                                "a request to a service for another sender, but in dasim a service "
                                "can only answer the node that asks",
                                line, "src", NULL);
        }
        dasim_note(self, "%s", line);
        services_send(self, MESSAGE_SERVICE, service, line);
        return;
    }
    if (!has_body) {
        complain_about_part(self, self->id, "a message without an object under the key `body`",
                            line, "body", NULL);
    }
    if (!read_place(self, line, "dest", &is_client, &node)) {
        char what[112];
        snprintf(what, sizeof what,
                 "a message without a known dest (\"n0\" to \"n%" PRIu32
                 "\", or a client such as \"c0\")",
                 self->nodes - 1);
        complain_about_part(self, self->id, what, line, "dest", NULL);
    }
    if (strlen(line) >= LINE_MAX_SIZE) {
        complain_about(self, self->id, "a message of more than 16 KiB", line);
    }
    if (!is_client) {
        check_source(self, line);
    }
    if (is_client && node == self->id) {
        dasim_note(self, "%s", line);
        answer_client(self, self->id, body);
    } else {
        dasim_send(self, node, MESSAGE_LINE, line, strlen(line) + 1);
    }
}

/* The program waits after each line, so the messages are the loop. */
static void complain_about_loop(dasim_node *self, uint32_t sender, const char *line)
{
    char text[256], shown[128], from[24] = "itself";
    const char *body = json_member(line, "body");
    if (sender != self->id) {
        snprintf(from, sizeof from, "node %" PRIu32, sender);
    }
    snprintf(text, sizeof text,
             "its program has received 10,000 lines, although no time passes; the last one is "
             "from %s: %s",
             from, body ? quote(body, json_size(body), shown) : quote(line, strlen(line), shown));
    fail(self, text);
}

/* Lets the program work: it gets a line, or the time has come that it waits for. `sender`: the node
 * whose program has written the line, or NOBODY. */
static void let_work(dasim_node *self, uint32_t kind, uint32_t sender, const char *line)
{
    external_state *my = self->state;
    int64_t now = external_now(self);
    my->at_once = now == my->last ? my->at_once + 1 : 0;
    my->requests_at_once = now == my->last ? my->requests_at_once : 0;
    my->last = now;
    if (my->at_once > AT_ONCE_MAX && sender != NOBODY) {
        complain_about_loop(self, sender, line);
    } else if (my->at_once > AT_ONCE_MAX) {
        fail(self, "its program works without end, although no time passes");
    }
    bool has_failed;
    char *next = note_remarks(self, ask_launcher(self, kind, line, strlen(line), &has_failed));
    if (has_failed) {
        const char *last_end = strrchr(next, '\n');
        note_failure(self->state, last_end ? last_end + 1 : next);
    }
    for (char *end; (end = strchr(next, '\n')) != NULL; next = end + 1) {
        *end = '\0';
        carry_out(self, next);
    }
    if (has_failed) {
        fail(self, next);
    }
}

static void tell(dasim_node *self, const char *line)
{
    let_work(self, EXTERNAL_TELL, NOBODY, line);
}

/* ---------------------------------------------------------------------------------- handlers */

static char next_line[EXTERNAL_TEXT_MAX]; /* for a program: dasim_leave() frees nothing */

/* The client of the node sends a request with this body. */
static void tell_for_client(dasim_node *self, const char *body)
{
    snprintf(next_line, sizeof next_line, "{\"src\": \"c%u\", \"dest\": \"n%u\", \"body\": %s}",
             self->id, self->id, body);
    tell(self, next_line);
}

static void send_request(dasim_node *self, open_request *r)
{
    char body[512];
    uint64_t number = ++((stable *)self->stable)->requests;
    if (r->attempts > 0) { /* a number in between belongs to another request */
        r->attempts = number == r->number + 1 ? r->attempts + 1 : 1;
    }
    r->number = number;
    r->is_refused = false;
    ((external_state *)self->state)->sent[number % SENT_MAX] = *r;
    request_write(r, body, sizeof body);
    tell_for_client(self, body);
}

/* A list of all nodes, or of the neighbours of one. Returns its end. */
static char *write_nodes(const dasim_node *self, char *to, uint32_t of)
{
    uint32_t count = self->nodes, written = 0;
    const uint32_t *all =
        of == DASIM_NO_NODE ? NULL : world_neighbours(module_context_of(self).world, of, &count);
    *to++ = '[';
    for (uint32_t i = 0; i < (all ? count : self->nodes); i++) {
        uint32_t node = all ? all[i] : i;
        if (node != of) {
            to += sprintf(to, "%s\"n%u\"", written++ > 0 ? ", " : "", node);
        }
    }
    return stpcpy(to, "]");
}

static void send_init(dasim_node *self)
{
    char body[LINE_MAX_SIZE];
    external_state *my = self->state;
    my->init = ++((stable *)self->stable)->requests;
    char *end = body + sprintf(body,
                               "{\"type\": \"init\", \"msg_id\": %" PRIu64
                               ", \"node_id\": \"n%u\", \"node_ids\": ",
                               my->init, self->id);
    strcpy(write_nodes(self, end, DASIM_NO_NODE), "}");
    tell_for_client(self, body);
}

/* Only programs that broadcast are told. */
static void send_topology(dasim_node *self)
{
    static char body[EXTERNAL_TEXT_MAX - LINE_MAX_SIZE];
    external_state *my = self->state;
    my->needs_topology = false;
    my->owes_topology = true;
    my->topology = ++((stable *)self->stable)->requests;
    char *end =
        body + sprintf(body, "{\"type\": \"topology\", \"msg_id\": %" PRIu64 ", \"topology\": {",
                       my->topology);
    for (uint32_t node = 0; node < self->nodes; node++) {
        end += sprintf(end, "%s\"n%u\": ", node > 0 ? ", " : "", node);
        end = write_nodes(self, end, node);
    }
    strcpy(end, "}}");
    tell_for_client(self, body);
}

static void on_boot(dasim_node *self, bool recovering)
{
    const external_algorithm *a = (const void *)module_context_of(self).algorithm;
    char text[LINE_MAX_SIZE];
    if (recovering) {
        services_forget(self);
    }
    int size = snprintf(text, sizeof text, "%" PRIu64 " ", dasim_random(self, 1 << 30));
    memcpy(text + size, a->start, a->start_size);
    bool has_failed;
    const char *reason =
        ask_launcher(self, EXTERNAL_START, text, (size_t)size + a->start_size, &has_failed);
    if (has_failed) {
        fail(self, reason);
    }
    send_init(self);
    external_state *my = self->state;
    my->needs_topology = strcmp(a->algorithm.provides, "broadcast") == 0;
    if (my->needs_topology && my->is_ready) {
        send_topology(self);
    }
}

/* The size of the stack if no component consists of programs. */
static uint32_t find_component(const world_config *config)
{
    uint32_t i = 0;
    while (i < config->stack_size && !external_is_algorithm(config->stack[i].algorithm)) {
        i++;
    }
    return i;
}

const external_state *external_state_of(const world *w, uint32_t node)
{
    return world_state(w, node, find_component(world_config_of(w)));
}

/* Have all programs started, and does each only wait for a line without having written one? If not,
 * a program can still get a message that it needs to answer init. */
static bool all_are_silent(dasim_node *self)
{
    const world *w = module_context_of(self).world;
    bool are = true;
    for (uint32_t node = 0; node < self->nodes && are; node++) {
        const external_state *its = external_state_of(w, node);
        are = its->init != 0 && !its->written && !its->sleeps;
    }
    return are;
}

bool external_awaits_topology(const world *w)
{
    const int64_t now = world_now(w), wait_max = 1000 * DASIM_MS;
    if (now >= wait_max || find_component(world_config_of(w)) == world_config_of(w)->stack_size) {
        return false;
    }
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        const external_state *its = external_state_of(w, node);
        const bool starts = its->init == 1 && !world_is_paused(w, node) &&
                            (its->needs_topology || its->owes_topology);
        /* A program that has nothing to do would never answer. */
        if (starts && (its->sleeps || (its->is_ready && its->needs_topology) ||
                       world_look_ahead(w).last_message >= now)) {
            return true;
        }
    }
    return false;
}

/* The usual first mistake: the lines are still in a buffer of the program. */
static void check_answers(dasim_node *self)
{
    if (!all_are_silent(self)) {
        return;
    }
    if (((const external_state *)self->state)->remark_kind != REMARK_NONE) {
        fail(self, "its program has not answered init; " FLUSH_HINT " It has written to its "
                   "standard error: `--trace -` shows that");
    }
    fail(self, "its program has not answered init; " FLUSH_HINT
               " Does it wait for the end of its input?");
}

/* An unused entry, or else that of the oldest release that has got no error. */
static open_request *find_room(dasim_node *self)
{
    external_state *my = self->state;
    open_request *room = NULL;
    for (open_request *r = my->open; r < my->open + OPEN_MAX; r++) {
        bool is_needed = r->number != 0 && (request_is_answered(r) || r->is_refused);
        if (!is_needed && (room == NULL || r->number < room->number)) {
            room = r;
        }
    }
    if (room == NULL) {
        fail(self, "its program has left 64 requests without an answer");
    }
    return room;
}

/* The last open request with the operation that GIVE_UP or REPEAT names; NULL: there is none. */
static open_request *find_timed_out(external_state *my, const void *arg, size_t size)
{
    uint32_t op = 0;
    memcpy(&op, arg, MIN(size, sizeof op));
    open_request *last = NULL;
    for (open_request *r = my->open; r < my->open + OPEN_MAX; r++) {
        last = request_is(r, op) && (last == NULL || r->number > last->number) ? r : last;
    }
    return last;
}

/* The client no longer waits for this request, so a late answer will be ignored. */
static void give_up(dasim_node *self, open_request *r)
{
    program_reply reply;
    reply_uncertain(r, &reply);
    indicate_answer(self, r, &reply);
}

/* Answers to earlier attempts still count, so a program can be slower than the timeout. */
static void repeat(dasim_node *self, open_request *r)
{
    if (!r->is_refused) { /* otherwise TIMER_REPEAT sends it */
        r->attempts = MAX(r->attempts, 1);
        send_request(self, r);
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    external_state *my = self->state;
    const dasim_algorithm *a = module_context_of(self).algorithm;
    if (op >= DASIM_OWN && (op == give_up_find(a) || op == repeat_find(a))) {
        open_request *timed_out = find_timed_out(my, arg, size);
        if (timed_out && op == give_up_find(a)) {
            give_up(self, timed_out);
        } else if (timed_out) {
            repeat(self, timed_out);
        }
        return;
    }
    open_request r;
    request_of_client(a->provides, op, arg, size, &r);
    if (request_mistake(&r)) {
        fail(self, request_mistake(&r));
    }
    r.record = world_cause(module_context_of(self).world);
    my->at_once = 0;
    if (++my->requests_at_once > REQUESTS_AT_ONCE_MAX) {
        fail(self, "its client has sent 100,000 requests, although no time passes; set "
                   "`think` in the workload");
    }
    open_request *open = find_room(self);
    *open = r;
    if (my->is_ready && !my->needs_topology) {
        send_request(self, open);
    } else { /* as in Maelstrom */
        open->number = ++((stable *)self->stable)->requests;
        open->is_refused = true;
        dasim_note(self, "the request waits until the program has answered init");
    }
    check_answers(self);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    external_state *my = self->state;
    if (timer == TIMER_WAKE) {
        my->wake = 0;
        let_work(self, EXTERNAL_WAKE, NOBODY, "");
        return;
    }
    if (my->needs_topology) {
        send_topology(self);
    }
    for (uint32_t i = 0; i < OPEN_MAX; i++) {
        if (my->open[i].is_refused) {
            send_request(self, &my->open[i]);
        }
    }
}

static void on_service_answer(dasim_node *self, const service_ticket *ticket)
{
    if (services_take_answer(self, *ticket, next_line, sizeof next_line)) {
        external_state *my = self->state;
        services_find_mistake(next_line, my->service_error, sizeof my->service_error);
        dasim_note(self, "%s", next_line);
        tell(self, next_line);
    } else {
        dasim_note(self, "the answer is dropped: the node has crashed since its request");
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const char *line = message->body;
    uint32_t node;
    bool is_client;
    if (message->type == MESSAGE_SERVICE) {
        on_service_answer(self, message->body);
    } else if (read_place(self, line, "dest", &is_client, &node) && is_client) {
        answer_client(self, message->from, json_member(line, "body"));
    } else {
        let_work(self, EXTERNAL_TELL, message->from, line);
    }
}

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(external_state);
}

static size_t stable_size(const dasim_config *config)
{
    (void)config;
    return sizeof(stable);
}

/* ----------------------------------------------------------------------------- the algorithm */

const char external_any_service[] = "SERVICE"; /* as error messages show it */

static const dasim_field ticket_fields[] = {
    {"service", DASIM_U32, offsetof(service_ticket, service),
     .help = "lin-kv, seq-kv, lww-kv or lin-tso, from 0"},
    {"number", DASIM_U32, offsetof(service_ticket, number), .help = "of earlier requests"},
    {0},
};

static const dasim_message messages[] = {
    [MESSAGE_LINE] = {PROGRAMS_LINE_MESSAGE, LINE_MAX_SIZE},
    [MESSAGE_SERVICE] = {PROGRAMS_SERVICE_MESSAGE, sizeof(service_ticket), ticket_fields},
    {0},
};

const dasim_algorithm external_template = {
    .magic = DASIM_MAGIC,
    .abi = DASIM_ABI,
    .size = sizeof(dasim_algorithm),
    .name = PROGRAMS_ALGORITHM,
    .provides = external_any_service,
    .title = "programs that read and write lines of JSON",
    .messages = messages,
    .timers = (const char *const[]){[TIMER_REPEAT] = "REPEAT", [TIMER_WAKE] = "WAKE", NULL},
    .nodes_max = EXTERNAL_NODES_MAX,
    .state_size = state_size,
    .stable_size = stable_size,
    .on_boot = on_boot,
    .on_request = on_request,
    .on_message = on_message,
    .on_timer = on_timer,
};

bool external_is_algorithm(const dasim_algorithm *a)
{
    return a->on_boot == on_boot;
}

bool external_is_used(const scenario *s)
{
    return find_component(&s->world) < s->world.stack_size;
}

char *external_buffered_line(const scenario *s, const world *w)
{
    for (uint32_t node = 0; external_is_used(s) && node < world_nodes(w); node++) {
        const external_request request = {.kind = EXTERNAL_END, .node = node};
        external_answer a;
        char shown[128];
        if (external_state_of(w, node)->init == 0) {
            continue; /* the launcher can still have a program of an earlier run */
        }
        if (is_answer_left || !transfer_send(external_launcher, &request, sizeof request) ||
            !receive_answer(&a, answer_text) || a.failed) {
            break; /* each other program would probably take as long to fail */
        }
        answer_text[a.size] = '\0';
        if (answer_text[0] == EXTERNAL_ERROR) {
            return g_strdup_printf("the program of node %" PRIu32
                                   " has written a stack trace after the run; either the end of "
                                   "its input has caused it, or a task had failed earlier: %s",
                                   node, quote(answer_text + 1, a.size - 1, shown));
        }
        if (json_is_object(answer_text) && json_member(answer_text, "dest")) {
            return g_strdup_printf("the program of node %" PRIu32
                                   " has written a message only after"
                                   " the run, when its input ended: %s; if the program was to send "
                                   "that earlier, " FLUSH_HINT,
                                   node, quote(answer_text, a.size, shown));
        }
    }
    return NULL;
}
