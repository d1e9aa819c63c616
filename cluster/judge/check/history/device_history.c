#include "cluster/judge/check/history/device_history.h"

#include "cluster/judge/check/history/eras.h"
#include "cluster/judge/check/history/island_claims.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

/* Place the spans back to back by their counted lengths, then empty them so they can be filled. */
static void lay_out(struct history_span *spans, uint32_t devices_n)
{
    uint32_t first = 0;
    for (uint32_t d = 1; d <= devices_n; d++) {
        spans[d].first = first;
        first += spans[d].n;
        spans[d].n = 0;
    }
}

static bool is_known(const struct history *h, struct device_id device)
{
    return device.v >= 1 && device.v <= h->devices_n;
}

static bool is_move(const struct history *h, const struct event *e)
{
    return (e->kind == EVENT_REGISTERED || e->kind == EVENT_DEVICE_LOST) && is_known(h, e->device);
}

static void add_move(struct history *h, const struct event *e)
{
    struct history_span *span = &h->moves_of[e->device.v];
    struct history_move *move = &h->moves[span->first + span->n++];
    bool lost = e->kind == EVENT_DEVICE_LOST;

    *move = (struct history_move){.at = e->at.us, .epoch = e->epoch};
    if (span->n > 1) {
        move->newest = move[-1].newest;
    }

    if (lost) {
        move->in_call = event_device_lost_in_call(e);
    } else {
        move->node = e->peer;
        move->newest = max(move->newest, e->epoch);
    }
}

static void find_moves(struct history *h)
{
    size_t total = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        if (is_move(h, &h->events[i])) {
            h->moves_of[h->events[i].device.v].n++;
            total++;
        }
    }

    h->moves = memory_new(total + 1, sizeof h->moves[0]);

    lay_out(h->moves_of, h->devices_n);
    for (size_t i = 0; i < h->events_n; i++) {
        if (is_move(h, &h->events[i])) {
            add_move(h, &h->events[i]);
        }
    }
}

static bool is_owner_change(const struct history *h, const struct event *e)
{
    return e->kind == EVENT_OWNER_CHANGED && is_known(h, e->device);
}

/* Epochs decide, not the order of events: a node that catches up logs old owners late. */
static void add_owned(struct history *h, struct device_id device, const struct event *e)
{
    struct history_span *span = &h->owned_of[device.v];
    struct history_owned *owned = &h->owned[span->first + span->n++];

    *owned = span->n > 1 ? owned[-1] : (struct history_owned){0};
    owned->event = (uint32_t)(e - h->events);
    if (e->epoch >= owned->epoch) {
        owned->owner = e->peer;
        owned->epoch = e->epoch;
    }

    if (proc_id_some(e->peer)) {
        owned->given = max(owned->given, e->epoch);
    } else {
        owned->taken = max(owned->taken, e->epoch);
    }
}

static void count_owned(struct history *h, struct device_id device, const struct event *)
{
    h->owned_of[device.v].n++;
}

/* Call `take` for each change of a device's row, in order of time. */
static void each_change(struct history *h,
                        void (*take)(struct history *, struct device_id, const struct event *))
{
    const struct event *era = eras_next(h, NULL);
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (is_owner_change(h, e)) {
            take(h, e->device, e);
        } else if (e == era) {
            for (struct device_id device = {1}; is_known(h, device); device.v++) {
                take(h, device, e);
            }
            era = eras_next(h, e);
        }
    }
}

static void find_owners(struct history *h)
{
    each_change(h, count_owned);

    size_t total = 0;
    for (uint32_t d = 1; d <= h->devices_n; d++) {
        total += h->owned_of[d].n;
    }
    h->owned = memory_new(total + 1, sizeof h->owned[0]);

    lay_out(h->owned_of, h->devices_n);
    each_change(h, add_owned);
}

/* A sort key: the call log has legs in the order of their ends, but lookups go by start. */
struct leg_start {
    int64_t at;
    uint32_t leg;
};

static int by_begin(const void *a, const void *b)
{
    const struct leg_start *x = a;
    const struct leg_start *y = b;
    if (x->at != y->at) {
        return compare(x->at, y->at);
    }
    return compare(x->leg, y->leg);
}

/* For each leg of one device, in order of start: until when the device stays busy. */
static void find_busy(struct history *h, const struct history_span *span)
{
    struct history_busy *busy = &h->busy[span->first];
    for (uint32_t i = 0; i < span->n; i++) {
        const struct history_leg *leg = &h->legs[h->leg_index[span->first + i]];
        int64_t end = leg->open ? HISTORY_FOREVER : leg->end_us;
        busy[i].latest = i > 0 ? max(busy[i - 1].latest, end) : end;
    }

    for (uint32_t i = span->n; i > 0; i--) {
        bool goes_on =
            i < span->n && h->legs[h->leg_index[span->first + i]].begin_us <= busy[i - 1].latest;
        busy[i - 1].until = goes_on ? busy[i].until : busy[i - 1].latest;
    }
}

static void find_legs(struct history *h)
{
    struct leg_start *all = memory_new(h->legs_n + 1, sizeof all[0]);
    h->leg_index = memory_new(h->legs_n + 1, sizeof h->leg_index[0]);
    h->busy = memory_new(h->legs_n + 1, sizeof h->busy[0]);

    for (size_t i = 0; i < h->legs_n; i++) {
        if (is_known(h, h->legs[i].device)) {
            h->legs_of[h->legs[i].device.v].n++;
        }
    }

    lay_out(h->legs_of, h->devices_n);
    for (size_t i = 0; i < h->legs_n; i++) {
        if (is_known(h, h->legs[i].device)) {
            struct history_span *span = &h->legs_of[h->legs[i].device.v];
            all[span->first + span->n++] = (struct leg_start){h->legs[i].begin_us, (uint32_t)i};
        }
    }

    for (uint32_t d = 1; d <= h->devices_n; d++) {
        const struct history_span *span = &h->legs_of[d];
        if (span->n > 1) {
            qsort(&all[span->first], span->n, sizeof all[0], by_begin);
        }
        for (uint32_t i = span->first; i < span->first + span->n; i++) {
            h->leg_index[i] = all[i].leg;
        }
        find_busy(h, span);
    }

    free(all);
}

void device_history_find(struct history *h)
{
    h->moves_of = memory_new(h->devices_n + 1, sizeof h->moves_of[0]);
    h->legs_of = memory_new(h->devices_n + 1, sizeof h->legs_of[0]);
    h->owned_of = memory_new(h->devices_n + 1, sizeof h->owned_of[0]);

    find_moves(h);
    find_legs(h);
    find_owners(h);
}

const struct event *history_owner_change(const struct history *h, struct device_id device,
                                         uint32_t nth)
{
    if (!is_known(h, device) || nth >= h->owned_of[device.v].n) {
        return NULL;
    }
    return &h->events[h->owned[h->owned_of[device.v].first + nth].event];
}

uint32_t history_owner_since(const struct history *h, struct device_id device, int64_t at)
{
    uint32_t low = 0;
    uint32_t high = is_known(h, device) ? h->owned_of[device.v].n : 0;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (history_owner_change(h, device, middle)->at.us < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

const struct history_owned *history_owned(const struct history *h, struct device_id device,
                                          int64_t at)
{
    uint32_t n = history_owner_since(h, device, history_plus(at, 1));
    return n > 0 ? &h->owned[h->owned_of[device.v].first + n - 1] : NULL;
}

struct proc_id history_owner(const struct history *h, struct device_id device, int64_t at)
{
    if (topology_has_islands(h->topology)) {
        return island_claims_owner(h, device, at);
    }

    const struct history_owned *owned = history_owned(h, device, at);
    return owned != NULL ? owned->owner : (struct proc_id){0};
}

uint32_t history_moves(const struct history *h, struct device_id device, int64_t at)
{
    uint32_t low = 0;
    uint32_t high = is_known(h, device) ? h->moves_of[device.v].n : 0;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (h->moves[h->moves_of[device.v].first + middle].at <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

const struct history_move *history_last_move(const struct history *h, struct device_id device,
                                             int64_t at)
{
    uint32_t n = history_moves(h, device, at);
    return n > 0 ? &h->moves[h->moves_of[device.v].first + n - 1] : NULL;
}

struct proc_id history_server(const struct history *h, struct device_id device, int64_t at)
{
    const struct history_move *last = history_last_move(h, device, at);
    return last != NULL ? last->node : (struct proc_id){0};
}

struct proc_id history_leg_server(const struct history *h, const struct history_leg *leg,
                                  int64_t at)
{
    struct device_info info;
    if (h->topology->trunks_n > 0 && topology_device_place(h->topology, leg->device, &info) &&
        info.trunk) {
        return call_id_owner(leg->call);
    }
    return history_server(h, leg->device, at);
}

const struct history_move *history_rehomed(const struct history *h, struct device_id device,
                                           int64_t at)
{
    for (uint32_t i = history_moves(h, device, at - 1);
         is_known(h, device) && i < h->moves_of[device.v].n; i++) {
        const struct history_move *move = &h->moves[h->moves_of[device.v].first + i];
        if (proc_id_some(move->node)) {
            return move;
        }
    }
    return NULL;
}

/* Whether a node has claimed the device since its last registration, and still does. */
static bool missed_claim(const struct history *h, struct device_id device, int64_t at)
{
    const struct history_claim *claim = island_claims_latest(h, device, at);
    const struct history_move *move =
        claim != NULL ? history_rehomed(h, device, claim->from) : NULL;
    return claim != NULL && (move == NULL || move->at > at);
}

bool history_missed_ack(const struct history *h, struct device_id device, int64_t at)
{
    if (topology_has_islands(h->topology)) {
        return missed_claim(h, device, at);
    }

    const struct history_owned *owned = history_owned(h, device, at);
    uint32_t known = 0; /* the epoch of the last registration that the device saw acknowledged */

    for (uint32_t i = history_moves(h, device, at); i > 0 && known == 0; i--) {
        const struct history_move *move = &h->moves[h->moves_of[device.v].first + i - 1];
        known = proc_id_some(move->node) ? move->epoch : 0;
    }

    return owned != NULL && owned->given > known;
}

uint32_t history_legs(const struct history *h, struct device_id device, int64_t at)
{
    uint32_t low = 0;
    uint32_t high = is_known(h, device) ? h->legs_of[device.v].n : 0;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (h->legs[h->leg_index[h->legs_of[device.v].first + middle]].begin_us <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

int64_t history_busy_until(const struct history *h, struct device_id device, int64_t at)
{
    uint32_t n = history_legs(h, device, at);
    int64_t until = n > 0 ? h->busy[h->legs_of[device.v].first + n - 1].until : at;
    return max(until, at);
}

bool history_had_leg(const struct history *h, struct device_id device, int64_t from, int64_t until)
{
    uint32_t n = history_legs(h, device, until);
    return n > 0 && h->busy[h->legs_of[device.v].first + n - 1].latest >= from;
}

const struct event *history_owner_given(const struct history *h, struct device_id device,
                                        int64_t at)
{
    const struct history_owned *owned = history_owned(h, device, at);
    if (owned == NULL) {
        return NULL;
    }

    const struct history_owned *first = &h->owned[h->owned_of[device.v].first];
    while (owned > first && owned[-1].epoch == owned->epoch) {
        owned--;
    }
    return &h->events[owned->event];
}
