/*
 * The number of messages in flight, for the formats that contain it. No record says that a message
 * is duplicated. If another copy arrives or is lost, the message has been in flight twice until
 * then. So numbers are reported later than they are known, and can still be corrected.
 */
#ifndef DASIM_EXPORT_IN_FLIGHT_H
#define DASIM_EXPORT_IN_FLIGHT_H

#include "base/map.h"
#include "kernel/record.h"
#include "observe/window.h"

typedef struct in_flight in_flight;

/* `report` receives times and the number of selected messages that are in flight from then on: the
 * beginning of the selected time, each later time at which the number has changed, and the end. */
in_flight *in_flight_new(const window *seen,
                         void (*report)(void *context, int64_t at, uint64_t messages),
                         void *context);
void in_flight_record(in_flight *f, const world *w, const record *r);
/* Is the SEND with this number selected? False if the first copy of the message ended long ago. */
bool in_flight_is_send_selected(const in_flight *f, uint64_t number);
/* The number of rows that are not reported yet; that of the present time can be missing. */
uint64_t in_flight_pending(const in_flight *f);
void in_flight_end(in_flight *f, int64_t at); /* the run ends: reports the rest and frees it */

/* The messages that have arrived, whether they are selected or not. It starts as zeros. A message
 * is forgotten when one arrives whose SEND has the same index. */
typedef struct arrivals {
    uint64_t sends[1 << 16];
} arrivals;

/* To be called once for each RECEIVE and LOST: has another copy of its message arrived before? */
bool arrivals_is_duplicate(arrivals *known, const record *end);

/* The format csv-in-flight, but with only as many rows as a figure can show. */
extern const struct exporter export_in_flight_figure;

/* The keys of a map from the numbers of SEND records, ascending: uint64_t. The caller frees it. */
GArray *in_flight_numbers(const map *sent);

#endif
