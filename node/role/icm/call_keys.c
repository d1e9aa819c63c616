#include "node/role/icm/call_keys.h"

#include "node/base/minmax.h"

#define DAY_US INT64_C(86400000000)

/* Where the keys may go on after a lost disk, in leaps. The last place leaves them below 2^31. */
#define FIRST_PLACE 25u
#define PLACES      75u

static uint32_t day_of(const struct call_keys *k, struct instant now)
{
    int64_t wall_us = now.us + k->wall_offset_us;
    return wall_us > 0 ? (uint32_t)(wall_us / DAY_US) : 0;
}

/* The first key of a day. */
static uint32_t first_key(const struct call_keys *k)
{
    return k->side == SIDE_B ? CALL_KEYS_ALONE : CALL_KEYS_FIRST;
}

/* Extend a range over the keys that an isolated side has begun on that day. */
static struct msg_route_answer covering(const struct call_keys *k, uint32_t day, uint32_t end)
{
    return (struct msg_route_answer){
        .kind = ROUTE_NONE, .day = day, .key = day == k->begun_day ? max(end, k->begun) : end};
}

struct msg_route_answer call_keys_bound(const struct call_keys *k)
{
    /* A side that has stopped serving may have restored a later range than the one it stored. */
    if (k->ticket != 0 && k->ticket_day >= k->day) {
        return covering(k, k->ticket_day, k->ticket_end);
    }
    return covering(k, k->day, k->durable);
}

/* Start to store the range of keys that begins at `from`, unless a range is being stored
 * already. */
static void reserve(struct call_keys *k, uint32_t day, uint32_t from)
{
    if (k->ticket != 0) {
        return;
    }

    struct msg msg = {.kind = MSG_ROUTE_ANSWER};
    msg.route_answer = covering(k, day, from + CALL_KEYS_RANGE);

    k->ticket_day = day;
    k->ticket_end = from + CALL_KEYS_RANGE;
    k->ticket = k->world->store(k->world->context, &msg);
    ASSERT(k->ticket != 0);
}

void call_keys_init(struct call_keys *k, const struct world *world)
{
    *k = (struct call_keys){.world = world, .next = CALL_KEYS_FIRST, .durable = CALL_KEYS_FIRST};
}

static void set_day(struct call_keys *k, struct instant now, int64_t wall_us)
{
    k->wall_offset_us = wall_us - now.us;

    uint32_t today = day_of(k, now);
    /* If the wall clock went back, keep the later day, so that no key is issued twice. */
    if (today > k->day) {
        k->day = today;
        k->next = first_key(k);
        k->durable = first_key(k);
    }
}

void call_keys_wall(struct call_keys *k, int64_t wall_offset_us)
{
    k->wall_offset_us = wall_offset_us;
}

void call_keys_start(struct call_keys *k, struct instant now, int64_t wall_us)
{
    set_day(k, now, wall_us);
    reserve(k, k->day, k->next);
}

static bool is_own(uint32_t million, enum side side)
{
    return million % 2 == (side == SIDE_B ? 1u : 0u);
}

/* Skip to this side's next block of a million keys, beyond any that either side has begun. */
static void skip_to_own_block(struct call_keys *k)
{
    bool later = k->begun_day == k->day && k->begun > k->durable;
    uint32_t million = (later ? k->begun : k->durable) / CALL_KEYS_ALONE + 1;
    if (!is_own(million, k->side)) {
        million++;
    }

    k->next = million * CALL_KEYS_ALONE;
    k->durable = k->next;
    k->ticket = 0;
    reserve(k, k->day, k->next);
}

void call_keys_start_alone(struct call_keys *k, struct instant now, int64_t wall_us, enum side side)
{
    k->side = side;
    set_day(k, now, wall_us);
    skip_to_own_block(k);
}

void call_keys_go_on_alone(struct call_keys *k, enum side side)
{
    k->side = side;
    if (!is_own(k->next / CALL_KEYS_ALONE, side)) {
        skip_to_own_block(k);
    }
}

void call_keys_note_issued(struct call_keys *k, uint32_t day, uint32_t end)
{
    if (day > k->begun_day || (day == k->begun_day && end > k->begun)) {
        k->begun_day = day;
        k->begun = end;
    }
}

void call_keys_restore(struct call_keys *k, uint32_t day, uint32_t end)
{
    call_keys_note_issued(k, day, end);

    if (day > k->day || (day == k->day && end > k->next)) {
        k->day = day;
        k->next = end;
        k->durable = end;
    }
}

void call_keys_leap(struct call_keys *k, struct instant now, int64_t wall_us,
                    struct incarnation starts)
{
    ASSERT(k->ticket == 0);
    set_day(k, now, wall_us);

    const uint32_t place = FIRST_PLACE + (uint32_t)(starts.v % PLACES);
    const uint32_t known = call_keys_bound(k).key;
    call_keys_restore(k, k->day, max(known + CALL_KEYS_LEAP, place * CALL_KEYS_LEAP));
}

void call_keys_stored(struct call_keys *k, uint64_t ticket)
{
    if (k->ticket == 0 || ticket < k->ticket) {
        return;
    }

    k->ticket = 0;
    if (k->ticket_day > k->day) {
        k->day = k->ticket_day;
        k->next = first_key(k);
    }

    ASSERT(k->ticket_end >= k->next);
    k->durable = k->ticket_end;
}

bool call_keys_take(struct call_keys *k, struct instant now, uint32_t *ret_day, uint32_t *ret_key)
{
    uint32_t today = day_of(k, now);
    if (today > k->day) {
        reserve(k, today, first_key(k));
    } else if (k->durable - k->next < CALL_KEYS_RANGE / 2) {
        reserve(k, k->day, k->durable);
    }

    if (k->next == k->durable) {
        return false;
    }

    *ret_day = k->day;
    *ret_key = k->next++;
    return true;
}
