/*
 * Disks: stable storage that must be written to a disk before it survives a crash.
 *
 * An algorithm that never calls dasim_sync() has no disk: what a handler has written survives.
 * After the first call, the world also has what is on the disk: a copy of the stable storage at the
 * last dasim_sync(). A crash can take the node back to it. A run without such crashes needs no
 * copies, see world_keep_unsynced(). A node that loses its stable storage gets an empty disk.
 *
 * A slow disk makes the node wait: no message that it sends after dasim_sync() leaves before the
 * sync has ended, and its next events wait, too. The handler has ended by then, so a crash during
 * this time cannot undo the sync or these messages.
 */
#include "kernel/internal.h"

#include <inttypes.h>
#include <stdio.h>

const char *const stable_loss_names[] = {"kept", "lost", "unsynced lost", "torn", NULL};

#define SYNC_TAKES ": each sync takes " /* in the note about a fault; a trace has only this text */

/* Before the copy of the stable storage of each node. */
typedef struct node_disk {
    disk_config config;
    int64_t busy_until;
    uint64_t draws;
    uint64_t has_copy;      /* a bit for each component whose dasim_sync() has succeeded */
    uint32_t planned_loss;  /* stable_loss: see disk_plan_loss() */
    uint32_t sector;        /* see world_set_sector() */
    uint32_t has_failed;    /* a sync has failed while the disk was broken */
    uint32_t has_met_fault; /* there was a sync while the disk had a fault */
} node_disk;

static size_t disk_stride(const world *w)
{
    return sizeof(node_disk) + (w->keeps_unsynced ? 0 : w->stable_stride);
}

static node_disk *disk_of(const world *w, uint32_t node)
{
    return (node_disk *)(void *)(w->disks + node * disk_stride(w));
}

size_t disks_bytes(const world *w)
{
    return w->node_count * disk_stride(w);
}

void disks_need(world *w)
{
    if (w->disks == NULL) {
        w->disks = kernel_allocate(disks_bytes(w));
    }
}

/* The part of a component in the stable storage of a node, and on its disk. */
static unsigned char *part_of(const world *w, unsigned char *storage, uint32_t component)
{
    return storage + w->stack[component].stable_offset;
}

static unsigned char *stable_of(const world *w, uint32_t node)
{
    return w->stable + (size_t)node * w->stable_stride;
}

/* Like memcpy(), but it writes only the pages that differ. So the unused part of a large stable
 * storage needs no memory. */
static void copy_changes(unsigned char *to, const unsigned char *from, size_t size)
{
    enum { PAGE = 4096 };
    for (size_t at = 0; at < size; at += PAGE) {
        const size_t part = size - at < PAGE ? size - at : PAGE;
        if (memcmp(to + at, from + at, part) != 0) {
            memcpy(to + at, from + at, part);
        }
    }
}

unsigned char *disk_copy(const world *w, uint32_t node, uint32_t component)
{
    node_disk *d = disk_of(w, node);
    return d->has_copy >> component & 1 ? part_of(w, (unsigned char *)(d + 1), component) : NULL;
}

void disk_set_copy(world *w, uint32_t node, uint32_t component, const void *copy)
{
    node_disk *d = disk_of(w, node);
    const uint64_t bit = UINT64_C(1) << component;
    d->has_copy = copy ? d->has_copy | bit : d->has_copy & ~bit;
    if (copy) {
        copy_changes(part_of(w, (unsigned char *)(d + 1), component), copy,
                     w->stack[component].stable_size);
    }
}

uint32_t world_unsynced_components(const world *w, uint32_t node)
{
    ALWAYS(!w->keeps_unsynced);
    uint32_t components = 0;
    for (uint32_t i = 0; w->disks && i < w->config.stack_size; i++) {
        const unsigned char *copy = disk_copy(w, node, i);
        if (copy && memcmp(copy, part_of(w, stable_of(w, node), i), w->stack[i].stable_size) != 0) {
            components |= 1u << i;
        }
    }
    return components;
}

bool disk_lacks_data(const world *w, uint32_t node, uint32_t component)
{
    const bool has_copy = w->disks && disk_of(w, node)->has_copy >> component & 1;
    const uint32_t size = has_copy ? 0 : w->stack[component].stable_size;
    bool stores = false;
    for (uint32_t at = 0; at < size && !stores; at++) {
        stores = part_of(w, stable_of(w, node), component)[at] != 0;
    }
    return stores;
}

/* --------------------------------------------------------------------------------- dasim_sync */

void disk_delay_events(world *w, uint32_t node)
{
    core *c = core_of(w, node);
    if (!(c->flags & CORE_SLOW) && disk_busy_until(w, node) > w->g.now) {
        c->flags |= CORE_WAITING;
        if (!c->wake_pending) {
            wake_later(w, node, c, disk_busy_until(w, node), WAKE_LOOKS);
        }
    }
}

/* A disk does one sync after the other. */
static void take_time(world *w, uint32_t node, node_disk *d)
{
    int64_t start = d->busy_until > w->g.now ? d->busy_until : w->g.now;
    d->busy_until = duration_after(start, d->config.slow);
    w->intercepted = true; /* its messages take the way on which they can wait */
    disk_delay_events(w, node);
}

static bool sync_fails(world *w, uint32_t node, node_disk *d)
{
    if (d->config.full || d->config.fails == 0) {
        return d->config.full;
    }
    if (w->begins_calm) {
        return disk_always_fails(&d->config);
    }
    bool fails = choose(w, PURPOSE_DISK, node, d->draws++, 0) < probability_of_ppb(d->config.fails);
    bool is_random = !disk_always_fails(&d->config);
    w->g.luck.sent += is_random;
    w->g.luck.lost += is_random && fails;
    return fails;
}

bool disk_sync(world *w, uint32_t node, uint32_t component)
{
    disks_need(w);
    node_disk *d = disk_of(w, node);
    w->synced |= 1u << component;
    w->syncs++;
    d->has_met_fault |= disk_has_fault(&d->config);
    if (d->config.slow > 0) {
        take_time(w, node, d);
    }
    if (sync_fails(w, node, d)) {
        d->has_failed |= disk_always_fails(&d->config);
        return false;
    }
    if (!w->keeps_unsynced &&
        world_allows_effort(w, w->stack[component].stable_size / SECTOR_USUAL)) {
        disk_set_copy(w, node, component, part_of(w, stable_of(w, node), component));
    }
    return true;
}

void disk_renew_copy(world *w, uint32_t node, uint32_t component)
{
    if (w->disks && disk_copy(w, node, component)) {
        disk_set_copy(w, node, component, part_of(w, stable_of(w, node), component));
    }
}

bool world_has_synced(const world *w)
{
    return w->synced != 0;
}

bool world_has_synced_in_fault(const world *w, uint32_t node)
{
    bool has = false;
    for (uint32_t i = 0; w->disks && i < w->node_count && !has; i++) {
        has = (node == NOBODY || node == i) && disk_of(w, i)->has_met_fault;
    }
    return has;
}

uint32_t world_syncs(const world *w)
{
    return w->syncs;
}

bool world_has_disk(const world *w, uint32_t node)
{
    ALWAYS(node < w->node_count);
    return w->disks && disk_of(w, node)->has_copy != 0;
}

int64_t disk_busy_until(const world *w, uint32_t node)
{
    return w->disks ? disk_of(w, node)->busy_until : 0;
}

int64_t world_sync_time(const world *w, uint32_t node)
{
    return w->disks ? disk_of(w, node)->config.slow : 0;
}

/* ------------------------------------------------------------------------------------- faults */

void world_keep_unsynced(world *w)
{
    ALWAYS(w->disks == NULL);
    w->keeps_unsynced = true;
}

bool disk_always_fails(const disk_config *config)
{
    enum { ALL = 1000000000 }; /* in ppb */
    return config->full || config->fails >= ALL;
}

bool disk_has_fault(const disk_config *config)
{
    return config->full || config->fails > 0 || config->slow > 0;
}

bool world_disk_is_broken(const world *w, uint32_t node)
{
    return w->disks && disk_always_fails(&disk_of(w, node)->config);
}

bool world_disk_refuses(const world *w, uint32_t node)
{
    return world_disk_is_broken(w, node) && disk_of(w, node)->has_failed;
}

void disks_calm(world *w)
{
    for (uint32_t node = 0; w->disks && node < w->node_count; node++) {
        if (!world_disk_is_broken(w, node)) {
            disk_of(w, node)->config.fails = 0;
        }
    }
}

void world_disk(world *w, uint32_t node, const disk_config *config)
{
    ALWAYS(node < w->node_count);
    disks_need(w);
    disk_of(w, node)->config = *config;
    char text[128], slow[56] = "", fails[48] = "";
    if (config->slow > 0) {
        snprintf(slow, sizeof slow, SYNC_TAKES "%s", duration_format(config->slow).text);
    }
    if (config->fails > 0) {
        enum { PERCENT = 10000000, PPM = 1000 }; /* in ppb */
        int64_t unit = config->fails % PERCENT == 0 ? PERCENT : config->fails % PPM == 0 ? PPM : 1;
        snprintf(fails, sizeof fails, "%s %" PRId64 " %s of all syncs fail",
                 config->slow > 0 ? "," : ":", config->fails / unit,
                 unit == PERCENT ? "%"
                 : unit == PPM   ? "ppm"
                                 : "ppb");
    }
    int size = snprintf(text, sizeof text, DISK_NOTE "%s%s%s",
                        config->full             ? "is full"
                        : disk_has_fault(config) ? "has a fault"
                                                 : "works again",
                        slow, config->full ? "" : fails);
    emit(w, RECORD_NOTE, 0, node, NOBODY, NOBODY, w->cause, text, (uint32_t)size, REASON_NONE);
}

void world_set_sector(world *w, uint32_t node, uint32_t bytes)
{
    ALWAYS(node < w->node_count && bytes % SECTOR_MIN == 0);
    if (w->disks || bytes > 0) {
        disks_need(w);
        disk_of(w, node)->sector = bytes;
    }
}

/* Of each sector that differs, the disk has the old or the new content. Returns their number. */
static uint32_t tear(world *w, uint32_t node, node_disk *d, unsigned char *stable,
                     const unsigned char *copy, uint32_t size)
{
    const uint32_t sector = d->sector > 0 ? d->sector : SECTOR_USUAL;
    uint32_t count = 0;
    for (uint32_t at = 0; at < size; at += sector) {
        uint32_t part = size - at < sector ? size - at : sector;
        if (memcmp(stable + at, copy + at, part) != 0) {
            count++;
            if (choose(w, PURPOSE_DISK, node, d->draws++, 2) == 0) {
                memcpy(stable + at, copy + at, part);
            }
        }
    }
    return count;
}

uint32_t world_not_torn(const world *w)
{
    return w->not_torn == NOBODY ? NOBODY : w->not_torn - 1;
}

void disk_plan_loss(world *w, uint32_t node, stable_loss loss)
{
    if (w->disks || loss != STABLE_KEPT) {
        disks_need(w);
        disk_of(w, node)->planned_loss = loss;
    }
}

stable_loss disk_planned_loss(const world *w, uint32_t node)
{
    return w->disks ? (stable_loss)disk_of(w, node)->planned_loss : STABLE_KEPT;
}

void world_note_spared(world *w, uint32_t node)
{
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        if (disk_lacks_data(w, node, i)) {
            w->spared[i] = node + 1;
        }
    }
}

uint32_t world_kept_unsynced(const world *w)
{
    uint32_t kept = w->kept_unsynced;
    for (uint32_t i = 0; i < w->config.stack_size && kept == 0; i++) {
        kept = w->synced >> i & 1 ? w->spared[i] : 0;
    }
    return kept > 0 ? kept - 1 : NOBODY;
}

uint32_t world_crashed_in_sync(const world *w)
{
    return w->crashed_in_sync > 0 ? w->crashed_in_sync - 1 : NOBODY;
}

/* Is there a component whose stable storage has never been written to the disk? */
static bool lacks_copy(const world *w, uint32_t node)
{
    uint64_t has_copy = w->disks ? disk_of(w, node)->has_copy : 0;
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        if (w->stack[i].stable_size > 0 && (has_copy >> i & 1) == 0) {
            return true;
        }
    }
    return false;
}

void disk_crash(world *w, uint32_t node, stable_loss loss)
{
    if ((loss == STABLE_UNSYNCED_LOST || loss == STABLE_TORN) && lacks_copy(w, node)) {
        w->kept_unsynced = node + 1;
    }
    if (w->disks == NULL) {
        return;
    }
    node_disk *d = disk_of(w, node);
    unsigned char *all = (unsigned char *)(d + 1);
    if (d->busy_until > w->g.now) {
        w->crashed_in_sync = node + 1;
    }
    d->busy_until = 0;
    if (w->keeps_unsynced) {
        ALWAYS(loss == STABLE_KEPT || loss == STABLE_LOST);
        return;
    }
    uint32_t sectors = 0;
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        unsigned char *stable = part_of(w, stable_of(w, node), i), *copy = part_of(w, all, i);
        uint32_t size = w->stack[i].stable_size;
        if ((d->has_copy >> i & 1) == 0) {
            continue;
        }
        if (loss == STABLE_UNSYNCED_LOST) {
            copy_changes(stable, copy, size);
        } else if (loss == STABLE_TORN) {
            sectors += tear(w, node, d, stable, copy, size);
        }
    }
    if (sectors > 0 && w->not_torn != NOBODY) {
        w->not_torn = sectors == 1 ? node + 1 : NOBODY;
    }
    if (w->stable_stride > 0) { /* this is what the disk has now */
        copy_changes(all, stable_of(w, node), w->stable_stride);
    }
}

void disk_follow(world *w, const record *note)
{
    char text[128] = "";
    if (note->type != NOBODY || note->size == 0 || note->size >= sizeof text) {
        return;
    }
    memcpy(text, note->body, note->size);
    bool is_full = strstr(text, "the disk is full") == text;
    bool can_be_fault = note->component == 0 && note->reason == REASON_NONE; /* world_disk() */
    if (can_be_fault && (is_full || strcmp(text, "the disk works again") == 0 ||
                         strstr(text, "the disk has a fault") == text)) {
        disks_need(w);
        disk_config *config = &disk_of(w, note->node)->config;
        const char *slow = strstr(text, SYNC_TAKES);
        config->full = is_full || strstr(text, " 100 % of all syncs fail");
        config->slow = slow ? duration_read(slow + strlen(SYNC_TAKES)) : 0;
    } else if (strcmp(text, SYNC_FAILS) == 0 && world_disk_is_broken(w, note->node)) {
        disk_of(w, note->node)->has_failed = true;
    }
}
