/* feed: the numbered events of one provider, taken exactly once and in order (CTI-1).
 *
 * An event is applied if its number is the last one plus one. A repeated event is skipped. A number
 * that is too high is a gap: it is traced and ends the provider, as events were missed. */
#ifndef NODE_ROLE_PG_FEED_H
#define NODE_ROLE_PG_FEED_H

#include "node/base/err.h"
#include "node/base/time.h"

#include <stdint.h>

#define FEED_ACK_EVENTS 32 /* acknowledge after at most this many events */
#define FEED_ACK_MS     50 /* or this long after the first unacknowledged event */

enum feed_verdict { FEED_APPLY, FEED_REPEATED, FEED_FOREIGN, FEED_GAP };

struct feed {
    uint64_t provider; /* 0: none */
    uint64_t applied, acked;
    uint64_t taken; /* count of applied events; equals `applied` unless there is a bug */
    struct instant ack_at;
};

void feed_begin(struct feed *f, uint64_t provider);
/* Decide how to handle an event. FEED_FOREIGN: it belongs to another provider. */
enum feed_verdict feed_take(struct feed *f, struct instant now, uint64_t provider, uint64_t seq);
bool feed_ack_due(const struct feed *f, struct instant now);
/* Note that all events up to `applied` have been acknowledged. */
void feed_acked(struct feed *f);
/* INSTANT_NEVER: nothing is to be acknowledged. */
struct instant feed_deadline(const struct feed *f);

#endif
