/*
 * A capture file for Wireshark (pcapng: draft-ietf-opsawg-pcapng). Each node has an interface. Each
 * message is a UDP packet over IPv4 with a JSON payload. Node i has the address 10.0.0.(i+1); with
 * more than 254 nodes, i+1 fills the last three bytes. There is one packet when the message is
 * sent, and one for each copy that arrives.
 *
 * If a message is lost, its first packet has the comment `LOST: reason`. So this packet is written
 * only after the message has arrived or is lost, or when WAITING_MAX bytes wait behind it; a later
 * loss then has its own packet. If the payload is too long for a packet, the fields of the message
 * are left out.
 *
 * The head of the file describes the first nodes. Any other gets its interface and its name when a
 * packet needs them, so that the size of the file depends on the messages and not on the nodes.
 */
#include "base/map.h"
#include "export/export.h"
#include "observe/names.h"
#include "text/escape.h"

#include <string.h>

enum {
    BLOCK_SECTION = 0x0A0D0D0A,
    BLOCK_INTERFACE = 1,
    BLOCK_NAMES = 4,
    BLOCK_PACKET = 6,
    LINKTYPE_RAW = 101,
    PORT = 24680,
    IP_HEADER = 20,
    UDP_HEADER = 8,
    PAYLOAD_MAX = 65000,
    INBOUND = 1,
    OUTBOUND = 2,
    NODES_IN_HEAD = 256,
    WAITING_MAX = 1 << 24,
    WRITE_FROM = 1 << 16
};

typedef struct packet {
    GByteArray *block; /* without comment and end */
    bool is_known;     /* it has arrived or is lost, so the packet can be written */
    char *comment;     /* owned; NULL: none */
    uint64_t send;     /* its key in `sent`, while it is not known */
} packet;

typedef struct pcapng {
    FILE *file;
    GByteArray *out;
    GQueue *waiting;      /* packet *, in the order of their times */
    size_t waiting_bytes; /* of their blocks */
    map sent;             /* number of the SEND -> its packet * */
    GString *payload;
    uint64_t size; /* of all that follows the head, also of the packets in `waiting` */
    uint32_t nodes;
    map interfaces; /* node that is not in the head -> index of its interface (uint64_t) */
    uint32_t interface_count;
} pcapng;

/* -------------------------------------------------------------------------------------- blocks */

static void put16(GByteArray *out, uint32_t value)
{
    guint8 bytes[2] = {(guint8)value, (guint8)(value >> 8)};
    g_byte_array_append(out, bytes, sizeof bytes);
}

static void put32(GByteArray *out, uint32_t value)
{
    put16(out, value & 0xFFFF);
    put16(out, value >> 16);
}

static void pad(GByteArray *out)
{
    static const guint8 zeros[4] = {0};
    g_byte_array_append(out, zeros, (guint)(-(int)out->len & 3));
}

static void put_option(GByteArray *out, uint32_t code, const void *bytes, size_t size)
{
    put16(out, code);
    put16(out, (uint32_t)size);
    g_byte_array_append(out, bytes, (guint)size);
    pad(out);
}

/* A new block. finish() fills in its length. */
static GByteArray *block(uint32_t type)
{
    GByteArray *b = g_byte_array_new();
    put32(b, type);
    put32(b, 0);
    return b;
}

/* Returns the length. */
static uint32_t finish(pcapng *p, GByteArray *b)
{
    uint32_t length = b->len + 4;
    for (int i = 0; i < 4; i++) {
        b->data[4 + i] = (guint8)(length >> (8 * i));
    }
    put32(b, length);
    g_byte_array_append(p->out, b->data, b->len);
    g_byte_array_free(b, TRUE);
    if (p->out->len >= WRITE_FROM) {
        fwrite(p->out->data, 1, p->out->len, p->file); /* the caller checks ferror() */
        g_byte_array_set_size(p->out, 0);
    }
    return length;
}

static void put_section(pcapng *p)
{
    GByteArray *b = block(BLOCK_SECTION);
    put32(b, 0x1A2B3C4D);
    put16(b, 1);
    put16(b, 0);
    put32(b, UINT32_MAX); /* length of the section: unknown */
    put32(b, UINT32_MAX);
    put_option(b, 4, "dasim", 5);
    put32(b, 0);
    finish(p, b);
}

static uint32_t put_interface(pcapng *p, uint32_t node)
{
    static const guint8 nanoseconds = 9;
    char name[16];
    GByteArray *b = block(BLOCK_INTERFACE);
    put16(b, LINKTYPE_RAW);
    put16(b, 0);
    put32(b, 0); /* no limit */
    g_snprintf(name, sizeof name, "n%" G_GUINT32_FORMAT, node);
    put_option(b, 2, name, strlen(name));
    put_option(b, 9, &nanoseconds, 1);
    put32(b, 0);
    p->interface_count++;
    return finish(p, b);
}

static uint32_t address_of(const pcapng *p, uint32_t node)
{
    uint32_t number = node + 1;
    return UINT32_C(10) << 24 | (p->nodes > 254 ? number : number & 0xFF);
}

static void put_big32(guint8 *at, uint32_t value)
{
    for (int i = 0; i < 4; i++) {
        at[i] = (guint8)(value >> (24 - 8 * i));
    }
}

static uint32_t put_names(pcapng *p, uint32_t first, uint32_t count)
{
    GByteArray *b = block(BLOCK_NAMES);
    for (uint32_t node = first; node < first + count; node++) {
        guint8 address[4];
        char name[16];
        g_snprintf(name, sizeof name, "n%" G_GUINT32_FORMAT, node);
        put_big32(address, address_of(p, node));
        put16(b, 1);
        put16(b, (uint32_t)(4 + strlen(name) + 1));
        g_byte_array_append(b, address, 4);
        g_byte_array_append(b, (const guint8 *)name, (guint)strlen(name) + 1);
        pad(b);
    }
    put32(b, 0);
    return finish(p, b);
}

/* Returns the index of the interface of the node. Describes the node if it is new. */
static uint32_t interface_of(pcapng *p, uint32_t node)
{
    if (node < NODES_IN_HEAD) {
        return node;
    }
    uint64_t *index = map_at(&p->interfaces, node);
    if (*index == 0) {
        *index = p->interface_count;
        p->size += put_interface(p, node);
        p->size += put_names(p, node, 1);
    }
    return (uint32_t)*index;
}

/* ------------------------------------------------------------------------------------- packets */

static uint32_t sum16(const guint8 *bytes, size_t size, uint32_t sum)
{
    for (size_t i = 0; i < size; i++) {
        sum += i % 2 ? bytes[i] : (uint32_t)bytes[i] << 8;
    }
    return sum;
}

static void put_checksum(guint8 *at, uint32_t sum)
{
    while (sum >> 16) {
        sum = (sum & 0xFFFF) + (sum >> 16);
    }
    sum = ~sum & 0xFFFF;
    at[0] = (guint8)(sum >> 8);
    at[1] = (guint8)sum;
}

/* IPv4 (RFC 791) and UDP (RFC 768) before the payload. */
static void put_headers(const pcapng *p, guint8 *at, uint32_t from, uint32_t to, size_t payload)
{
    uint32_t total = (uint32_t)(IP_HEADER + UDP_HEADER + payload);
    uint32_t length = (uint32_t)(UDP_HEADER + payload);
    const guint8 ip[12] = {0x45, 0, (guint8)(total >> 8), (guint8)total, 0, 0, 0x40, 0, 64, 17,
                           0,    0};
    guint8 *udp = at + IP_HEADER;
    memcpy(at, ip, sizeof ip);
    put_big32(at + 12, address_of(p, from));
    put_big32(at + 16, address_of(p, to));
    put_checksum(at + 10, sum16(at, IP_HEADER, 0));
    const guint8 ports[8] =
        {PORT >> 8,      PORT & 0xFF, PORT >> 8, PORT & 0xFF, (guint8)(length >> 8),
         (guint8)length, 0,           0};
    memcpy(udp, ports, sizeof ports);
    put_checksum(udp + 6, sum16(udp, length, sum16(at + 12, 8, 17 + length)));
    if (udp[6] == 0 && udp[7] == 0) { /* 0 would mean: no checksum */
        udp[6] = udp[7] = 0xFF;
    }
}

static void write_payload(pcapng *p, const world *w, const record *r)
{
    GString *text = p->payload;
    component_name label;
    const char *component = record_component_label(w, r, &label);
    g_string_printf(text,
                    "{\"component\":\"%s\",\"type\":\"%s\",\"record\":%" G_GUINT64_FORMAT
                    ",\"bytes\":%" G_GUINT32_FORMAT ",\"body\":",
                    component ? component : "", record_type_name(w, r), r->number, r->size);
    gsize head = text->len;
    record_append_json(w, r, text);
    if (text->len > PAYLOAD_MAX) {
        g_string_truncate(text, head);
        g_string_append_printf(text, "null,\"left_out\":%" G_GUINT32_FORMAT, r->size);
    }
    g_string_append_c(text, '}');
}

/* A packet with the text in `payload`. */
static packet *add_payload(pcapng *p, int64_t at, uint32_t from, uint32_t to, bool leaves)
{
    packet *next = g_new0(packet, 1);
    GByteArray *b = block(BLOCK_PACKET);
    uint32_t size = (uint32_t)(IP_HEADER + UDP_HEADER + p->payload->len);
    uint32_t sender = interface_of(p, from), receiver = interface_of(p, to);
    put32(b, leaves ? sender : receiver);
    put32(b, (uint32_t)((uint64_t)at >> 32));
    put32(b, (uint32_t)at);
    put32(b, size);
    put32(b, size);
    guint start = b->len;
    g_byte_array_set_size(b, start + size);
    memcpy(b->data + start + IP_HEADER + UDP_HEADER, p->payload->str, p->payload->len);
    put_headers(p, b->data + start, from, to, p->payload->len);
    pad(b);
    const guint8 flags[4] = {leaves ? OUTBOUND : INBOUND};
    put_option(b, 2, flags, sizeof flags);
    p->size += b->len + 2 * sizeof(uint32_t); /* its end */
    p->waiting_bytes += b->len;
    next->block = b;
    next->is_known = !leaves;
    g_queue_push_tail(p->waiting, next);
    return next;
}

static packet *add_packet(pcapng *p, const world *w, const record *r, uint32_t from, uint32_t to,
                          bool leaves)
{
    write_payload(p, w, r);
    return add_payload(p, r->at, from, to, leaves);
}

/* Writes packets up to the first one that must wait; `all`: also those. */
static void write_known(pcapng *p, bool all)
{
    packet *next;
    while ((next = g_queue_peek_head(p->waiting)) &&
           (next->is_known || all || p->waiting_bytes > WAITING_MAX)) {
        g_queue_pop_head(p->waiting);
        p->waiting_bytes -= next->block->len;
        if (!next->is_known) {
            map_take(&p->sent, next->send, NULL);
        }
        if (next->comment) {
            put_option(next->block, 1, next->comment, strlen(next->comment));
        }
        put32(next->block, 0);
        finish(p, next->block);
        g_free(next->comment);
        g_free(next);
    }
}

/* ------------------------------------------------------------------------------------- records */

static void *begin(FILE *file, const world *w, const export_about *about)
{
    (void)about;
    pcapng *p = g_new0(pcapng, 1);
    p->file = file;
    p->out = g_byte_array_new();
    p->waiting = g_queue_new();
    map_init(&p->sent, sizeof(packet *));
    p->payload = g_string_new(NULL);
    p->nodes = world_nodes(w);
    map_init(&p->interfaces, sizeof(uint64_t));
    put_section(p);
    for (uint32_t node = 0; node < MIN(p->nodes, NODES_IN_HEAD); node++) {
        put_interface(p, node);
    }
    put_names(p, 0, p->interface_count);
    return p;
}

static void on_lost(pcapng *p, const world *w, const record *r, bool selected)
{
    packet *next = NULL;
    bool waits = map_take(&p->sent, r->cause, &next);
    if (!waits && selected) { /* a second copy, or the SEND is written or not selected */
        next = add_packet(p, w, r, r->node, r->peer, true);
    }
    if (next) {
        next->comment = g_strdup_printf("LOST: %s", record_reason_name(r->reason));
        next->is_known = true;
    }
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    pcapng *p = self;
    packet *next;
    if (r->kind == RECORD_SEND && selected) {
        next = add_packet(p, w, r, r->node, r->peer, true);
        next->send = r->number;
        *(packet **)map_at(&p->sent, r->number) = next;
    } else if (r->kind == RECORD_RECEIVE) {
        if (map_take(&p->sent, r->cause, &next)) {
            next->is_known = true;
        }
        if (selected) {
            next = add_packet(p, w, r, r->peer, r->node, false);
            if (r->reason != REASON_NONE) {
                next->comment = g_strdup_printf("RECEIVE: %s", record_reason_name(r->reason));
            }
        }
    } else if (r->kind == RECORD_LOST) {
        on_lost(p, w, r, selected);
    }
    write_known(p, false);
}

static void end(void *self, const world *w, const export_end *how)
{
    (void)w;
    pcapng *p = self;
    if (export_cut(how)) { /* a last packet, because the head of the file is already written */
        g_string_assign(p->payload, "{\"cut\":");
        append_json_string(p->payload, export_cut(how));
        g_string_append_c(p->payload, '}');
        packet *last = add_payload(p, how->ended_at, 0, 0, true);
        last->comment = g_strdup_printf("CUT: %s", export_cut(how));
    }
    write_known(p, true);
    fwrite(p->out->data, 1, p->out->len, p->file);
    g_byte_array_free(p->out, TRUE);
    g_queue_free(p->waiting);
    map_clear(&p->sent);
    map_clear(&p->interfaces);
    g_string_free(p->payload, TRUE);
    g_free(p);
}

static uint64_t size(const void *self)
{
    return ((const pcapng *)self)->size;
}

const exporter export_pcapng = {
    .name = "pcapng",
    .extension = ".pcapng",
    .title = "for Wireshark: messages as packets; plots/dasim.lua decodes them",
    .is_binary = true,
    .begin = begin,
    .on_record = on_record,
    .end = end,
    .size = size,
};
