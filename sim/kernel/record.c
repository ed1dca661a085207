/* Names of kinds and reasons, and the texts of notes that are faults. */
#include "kernel/record.h"

#include <string.h>

static const char *const kind_names[] = {
    [RECORD_BOOT] = "BOOT",       [RECORD_CRASH] = "CRASH",
    [RECORD_PAUSE] = "PAUSE",     [RECORD_RESUME] = "RESUME",
    [RECORD_SEND] = "SEND",       [RECORD_RECEIVE] = "RECEIVE",
    [RECORD_LOST] = "LOST",       [RECORD_TIMER] = "TIMER",
    [RECORD_REQUEST] = "REQUEST", [RECORD_INDICATION] = "INDICATION",
    [RECORD_SLOW] = "SLOW",       [RECORD_CLOCK] = "CLOCK",
    [RECORD_LINKS] = "LINKS",     [RECORD_CHECK] = "CHECK",
    [RECORD_NOTE] = "NOTE",       [RECORD_CLIENT] = "CLIENT",
    [RECORD_PROCESS] = "PROCESS",
};

#define REASON_NAME(constant, number, name) [constant] = name,
static const char *const reason_names[] = {RECORD_REASONS(REASON_NAME)};

const char *record_kind_name(record_kind kind)
{
    return (unsigned)kind < RECORD_KINDS ? kind_names[kind] : "?";
}

const char *record_reason_name(record_reason reason)
{
    return (unsigned)reason < REASON_KINDS ? reason_names[reason] : "?";
}

int64_t record_waited(const record *note)
{
    const char *text = note->body;
    uint64_t time = 0;
    for (uint32_t i = 0; text && i < note->size; i++) {
        time = text[i] >= '0' && text[i] <= '9' ? time * 10 + (uint64_t)(text[i] - '0') : time;
    }
    return time <= (uint64_t)note->at ? (int64_t)time : 0; /* a trace can contain any text */
}

bool note_imitates_kill(const char *text)
{
    static const char words[] = ": killed by SIG";
    const char *end = strrchr(text, ':');
    if (end == NULL || strncmp(end, words, strlen(words)) != 0) {
        return false;
    }
    end += strlen(words);
    return end[strspn(end, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")] == '\0';
}

void note_avoid_disk(char *text, size_t size)
{
    if (size >= strlen(DISK_NOTE) && memcmp(text, DISK_NOTE, strlen(DISK_NOTE)) == 0) {
        text[0] = 'T';
    }
}
