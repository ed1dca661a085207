/* Dates and times of the day. The time zone is UTC, and the names are English. */
#define _GNU_SOURCE
#include "foreign/internal.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

struct tm *__gmtime_r(const time_t *seconds, struct tm *date); /* of the machine */

/* The function of the machine holds a lock. After a crash in it, the next run would wait for ever.
 * So it receives no pointer of the module. */
struct tm *gmtime_r(const time_t *restrict seconds, struct tm *restrict date)
{
    const time_t given = *seconds;
    struct tm result = {0};
    return __gmtime_r(&given, &result) ? memcpy(date, &result, sizeof result) : NULL;
}

struct tm *localtime_r(const time_t *restrict seconds, struct tm *restrict date)
{
    return gmtime_r(seconds, date);
}

/* Each node has its own copy of this variable. */
struct tm *gmtime(const time_t *seconds)
{
    static struct tm date;
    return gmtime_r(seconds, &date);
}

struct tm *localtime(const time_t *seconds)
{
    return gmtime(seconds);
}

time_t mktime(struct tm *date)
{
    return timegm(date);
}

void tzset(void)
{
}

/* The conversions of strftime() that stand for others. */
static const char *longer_format(char name)
{
    static const char *const formats[] = {
        "c%a %b %e %H:%M:%S %Y",
        "D%m/%d/%y",
        "F%Y-%m-%d",
        "r%I:%M:%S %p",
        "R%H:%M",
        "T%H:%M:%S",
        "x%m/%d/%y",
        "X%H:%M:%S",
    };
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
        if (formats[i][0] == name) {
            return formats[i] + 1;
        }
    }
    return NULL;
}

/* Writes what `%name` stands for. `flag` says what fills a short number: zeros (0), blanks (_) or
 * nothing (-). Returns its size, or `room` and more if it does not fit. */
static size_t add(char *to, size_t room, char name, char flag, const struct tm *d)
{
    static const char days[7][10] = {"Sunday",   "Monday", "Tuesday", "Wednesday",
                                     "Thursday", "Friday", "Saturday"};
    static const char months[12][10] = {"January",   "February", "March",    "April",
                                        "May",       "June",     "July",     "August",
                                        "September", "October",  "November", "December"};
    struct tm copy = *d;
    const char *day = days[d->tm_wday % 7], *month = months[d->tm_mon % 12];
    const int year = d->tm_year + 1900, after_monday = (d->tm_wday + 6) % 7;
    struct tm thursday = *d; /* a week of ISO 8601 belongs to the year of its Thursday */
    thursday.tm_mday += 3 - after_monday;
    timegm(&thursday);
    const struct {
        char name;
        int width; /* digits of a number, or the longest text */
        long number;
        const char *text;
    } all[] = {
        {'%', 1, 0, "%"},
        {'a', 3, 0, day},
        {'A', 9, 0, day},
        {'b', 3, 0, month},
        {'B', 9, 0, month},
        {'C', 2, year / 100, NULL},
        {'d', 2, d->tm_mday, NULL},
        {'e', 2, d->tm_mday, NULL},
        {'g', 2, (thursday.tm_year + 1900) % 100, NULL},
        {'G', 1, thursday.tm_year + 1900, NULL},
        {'h', 3, 0, month},
        {'H', 2, d->tm_hour, NULL},
        {'I', 2, (d->tm_hour + 11) % 12 + 1, NULL},
        {'j', 3, d->tm_yday + 1, NULL},
        {'k', 2, d->tm_hour, NULL},
        {'l', 2, (d->tm_hour + 11) % 12 + 1, NULL},
        {'m', 2, d->tm_mon + 1, NULL},
        {'M', 2, d->tm_min, NULL},
        {'n', 1, 0, "\n"},
        {'p', 2, 0, d->tm_hour < 12 ? "AM" : "PM"},
        {'P', 2, 0, d->tm_hour < 12 ? "am" : "pm"},
        {'s', 1, timegm(&copy), NULL},
        {'S', 2, d->tm_sec, NULL},
        {'t', 1, 0, "\t"},
        {'u', 1, after_monday + 1, NULL},
        {'U', 2, (d->tm_yday + 7 - d->tm_wday) / 7, NULL},
        {'V', 2, thursday.tm_yday / 7 + 1, NULL},
        {'w', 1, d->tm_wday, NULL},
        {'W', 2, (d->tm_yday + 7 - after_monday) / 7, NULL},
        {'y', 2, year % 100, NULL},
        {'Y', 1, year, NULL},
        {'z', 5, 0, "+0000"},
        {'Z', 3, 0, "UTC"},
    };
    const bool has_blanks = flag == '_' || (flag != '0' && strchr("ekl", name));
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        if (all[i].name == name) {
            return (size_t)(all[i].text ? snprintf(to, room, "%.*s", all[i].width, all[i].text)
                                        : snprintf(to, room, has_blanks ? "%*ld" : "%0*ld",
                                                   flag == '-' ? 1 : all[i].width, all[i].number));
        }
    }
    char text[128];
    snprintf(text, sizeof text, "it called strftime() with %%%c; %s", name,
             strchr("0123456789-_^#+", name)
                 ? "dasim supports no widths, and at most one of the flags -_0^"
                 : "dasim does not know this conversion");
    dasim_leave(node(), text);
}

size_t strftime(char *restrict text, size_t size, const char *restrict format,
                const struct tm *restrict date)
{
    size_t used = 0;
    for (const char *f = format; *f && used < size; f++) {
        if (*f != '%' || f[1] == '\0') {
            text[used++] = *f;
            continue;
        }
        char flag = f[2] && strchr("-_0^", f[1]) ? *++f : '\0';
        f += f[2] && strchr("EO", f[1]) ? 2 : 1; /* the locale has no other eras or digits */
        size_t at = used;
        if (longer_format(*f)) {
            size_t more = strftime(text + used, size - used, longer_format(*f), date);
            used = more > 0 ? used + more : size;
        } else {
            used += add(text + used, size - used, *f, flag, date);
        }
        for (; flag == '^' && at < used && at < size; at++) {
            text[at] = text[at] >= 'a' && text[at] <= 'z' ? (char)(text[at] - 'a' + 'A') : text[at];
        }
    }
    if (used >= size) {
        return 0;
    }
    text[used] = '\0';
    return used;
}

char *asctime_r(const struct tm *restrict date, char *restrict text)
{
    return strftime(text, 26, "%c\n", date) > 0 ? text : NULL;
}

char *ctime_r(const time_t *restrict seconds, char *restrict text)
{
    struct tm date;
    return asctime_r(gmtime_r(seconds, &date), text);
}

char *asctime(const struct tm *date)
{
    static char text[26];
    return asctime_r(date, text);
}

char *ctime(const time_t *seconds)
{
    return asctime(gmtime(seconds));
}
