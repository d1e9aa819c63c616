/* call_keys: RouterCallKeyDay and RouterCallKey, which together never repeat, not even after a
 * restart.
 *
 * A range of keys is made durable before its first key is issued; after a restart the next range
 * begins where the last one ended, and its unused keys are lost. A new day begins at
 * CALL_KEYS_FIRST again.
 *
 * A side of a duplexed controller that is alone cannot know which keys the other side issues
 * meanwhile. It continues in its own block of a million keys: A has the even blocks, B the odd
 * ones. It never reuses a block that either side has begun. */
#ifndef NODE_ROLE_ICM_CALL_KEYS_H
#define NODE_ROLE_ICM_CALL_KEYS_H

#include "node/base/topology.h"
#include "proto/world.h"

#define CALL_KEYS_FIRST 200u
#define CALL_KEYS_RANGE 1000u
#define CALL_KEYS_ALONE 1000000u
#define CALL_KEYS_LEAP  (20 * CALL_KEYS_ALONE)

struct call_keys {
    const struct world *world;
    int64_t wall_offset_us; /* wall clock minus the driver's clock */
    uint32_t day;
    uint32_t next;             /* the next key of that day */
    uint32_t durable;          /* keys below this one may be issued */
    enum side side;            /* the side that orders the inputs; none: not duplexed */
    uint32_t begun_day, begun; /* an isolated side may have issued keys up to here */
    uint64_t ticket;           /* of the range that is being stored; 0: none */
    uint32_t ticket_day, ticket_end;
};

void call_keys_init(struct call_keys *k, const struct world *world);
/* `wall_us` is the wall clock at `now`; only the day depends on it. */
void call_keys_start(struct call_keys *k, struct instant now, int64_t wall_us);
/* Set the wall clock's offset from the driver's clock. The next key may belong to another day. */
void call_keys_wall(struct call_keys *k, int64_t wall_offset_us);
/* As call_keys_start, for a side that does not know which keys the other side issued. */
void call_keys_start_alone(struct call_keys *k, struct instant now, int64_t wall_us,
                           enum side side);
/* The other side is lost and may be issuing keys too. */
void call_keys_go_on_alone(struct call_keys *k, enum side side);
/* Note the range that the other side made durable while it was alone. */
void call_keys_note_issued(struct call_keys *k, uint32_t day, uint32_t end);
/* Restore a range stored before this start (route_answer of kind NONE: day, end of the range). */
void call_keys_restore(struct call_keys *k, uint32_t day, uint32_t end);
/* Before the first key: skip those that a lost disk may have held on the day of `wall_us`. The keys
 * go on far above the usual ones, at a place that depends on the side's `starts`, and at least
 * CALL_KEYS_LEAP beyond those that it knows of. */
void call_keys_leap(struct call_keys *k, struct instant now, int64_t wall_us,
                    struct incarnation starts);
/* What the disk must hold: the end of all keys that either side may have issued, or is storing. The
 * store keeps only the last range, so each must cover those before it. */
struct msg_route_answer call_keys_bound(const struct call_keys *k);
void call_keys_stored(struct call_keys *k, uint64_t ticket);
/* The next key, or false while none is durable: ask again after the next `stored`. */
bool call_keys_take(struct call_keys *k, struct instant now, uint32_t *ret_day, uint32_t *ret_key);

#endif
