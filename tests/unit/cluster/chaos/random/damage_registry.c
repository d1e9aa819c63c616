/* Damage to registrations, lookups, replicas and Raft. */
#include "tests/unit/cluster/chaos/random/damage.h"

#include "cluster/judge/check/history/calm.h"
#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/island_claims.h"
#include "cluster/judge/check/history/outages.h"
#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/base/workload_key.h"

#define MS INT64_C(1000)

static size_t index_of(const struct history *h, const struct event *e)
{
    return (size_t)(e - h->events);
}

/* The first event in which a replica applied the device's row under `epoch`; or NULL. */
static const struct event *first_change(const struct history *h, struct device_id device,
                                        uint32_t epoch)
{
    const struct event *e = history_owner_change(h, device, 0);
    for (uint32_t i = 1; e != NULL && e->epoch != epoch; i++) {
        e = history_owner_change(h, device, i);
    }
    return e;
}

static void drop_changes(struct damaged *d, struct device_id device, uint32_t epoch)
{
    const struct event *e = NULL;
    for (uint32_t i = 0; (e = history_owner_change(d->sound, device, i)) != NULL; i++) {
        if (e->epoch == epoch) {
            damaged_drop(d, e);
        }
    }
}

/* Let every running node apply a new row of the device. */
static void add_change(struct damaged *d, struct device_id device, struct proc_id owner, int64_t at)
{
    const struct history *h = d->sound;
    const uint32_t epoch = history_owned(h, device, at)->epoch;
    const int64_t index = first_change(h, device, epoch)->value + 1;

    for (struct proc_id node = {1}; node.v <= h->topology->procs_n; node.v++) {
        if (history_kind(h, node) == PROC_NODE && history_up(h, node, SERVICE_NONE, at)) {
            struct event *e = damaged_add(d, EVENT_OWNER_CHANGED, node, at);
            e->device = device;
            e->peer = owner;
            e->epoch = epoch + 1;
            e->value = index;
        }
    }
}

/* -- REG-1. -- */

static bool never_committed(struct damaged *d, const struct event *ack)
{
    if (island_claims_under(d->sound, ack, ack->peer, true) != NULL) {
        return false;
    }
    drop_changes(d, ack->device, ack->epoch);
    return true;
}

static bool acked_early(struct damaged *d, const struct event *ack)
{
    const struct event *commit = first_change(d->sound, ack->device, ack->epoch);
    if (commit == NULL || island_claims_under(d->sound, ack, ack->proc, true) != NULL) {
        return false;
    }
    damaged_event(d, ack)->at.us = commit->at.us - MS;
    return true;
}

static bool other_owner(struct damaged *d, const struct event *change)
{
    const struct event *first = first_change(d->sound, change->device, change->epoch);
    const struct event *later = damage_next(d->sound, change, change->device, EVENT_OWNER_CHANGED);
    const bool changes_again =
        later != NULL && later->value == change->value && proc_id_eq(later->proc, change->proc);
    if (proc_id_eq(first->proc, change->proc) || changes_again) {
        return false;
    }
    damaged_event(d, change)->peer = damaged_any(d, PROC_NODE, change->peer);
    return true;
}

static bool dropped(struct damaged *d, const struct event *moment)
{
    const struct history *h = d->sound;
    const int64_t at = moment->at.us;
    const int64_t from = at - topology_silence(h->topology).us - h->topology->timers.live_bound.us;
    const struct device_id phone = damaged_any_phone(d, at);
    if (topology_has_islands(h->topology) || !device_id_some(phone)) {
        return false;
    }

    const struct history_move *last = history_last_move(h, phone, at);
    const struct event *asked =
        damage_last(h, &h->events[history_from(h, at + 1)], phone, EVENT_REGISTER_SENT);
    if (history_owned(h, phone, at)->epoch != last->epoch || asked->at.us > last->at ||
        history_disturbed(h, last->node, from, at) ||
        history_disturbed(h, h->topology->phones[phone.v - 1].fleet, from, at) ||
        history_lacked_lease(h, last->node, from, at + h->topology->timers.live_bound.us)) {
        return false;
    }

    add_change(d, phone, (struct proc_id){0}, at);
    return true;
}

static bool disagree_at_end(struct damaged *d, const struct event *moment)
{
    const struct history *h = d->sound;
    const struct device_id phone = damaged_any_phone(d, h->end_us);
    const struct history_move *last = history_last_move(h, phone, h->end_us);
    if (last == NULL || last->at >= moment->at.us) {
        return false;
    }

    if (topology_has_islands(h->topology)) {
        damaged_add(d, EVENT_CLAIM_ENDED, last->node, moment->at.us)->device = phone;
    } else {
        add_change(d, phone, damaged_any(d, PROC_NODE, last->node), moment->at.us);
    }
    return true;
}

static bool replica_stuck(struct damaged *d, const struct event *change)
{
    const struct history *h = d->sound;
    const struct event *before =
        history_last(h, EVENT_OWNER_CHANGED, change->proc, index_of(h, change));
    if (history_next(h, EVENT_PROCESS_START, change->proc, index_of(h, change)) != NULL ||
        proc_id_eq(first_change(h, change->device, change->epoch)->proc, change->proc) ||
        (before != NULL && before->value == change->value) ||
        members_of(history_members(h, h->end_us), change->proc) == MEMBERSHIP_SPARE ||
        change->at.us > h->end_us - h->topology->timers.live_bound.us) {
        return false;
    }

    for (const struct event *e = change; e < h->events + h->events_n; e++) {
        const bool applies = e->kind == EVENT_OWNER_CHANGED || e->kind == EVENT_STATE_HASH ||
                             e->kind == EVENT_RAFT_SNAPSHOT;
        if (applies && proc_id_eq(e->proc, change->proc)) {
            damaged_drop(d, e);
        }
    }
    return true;
}

/* -- REG-2 to REG-4. -- */

static bool old_epoch(struct damaged *d, const struct event *key)
{
    if (key->epoch < 2) {
        return false;
    }
    damaged_event(d, key)->epoch--;
    return true;
}

static bool without_lease(struct damaged *d, const struct event *lost)
{
    const struct device_id phone = damaged_any_phone(d, lost->at.us);
    if (topology_has_islands(d->sound->topology) || !device_id_some(phone) ||
        !history_lacked_lease(d->sound, lost->proc, lost->at.us + 2, lost->at.us + 2) ||
        !proc_id_eq(history_server(d->sound, phone, lost->at.us), lost->proc)) {
        return false;
    }

    struct event *key = damaged_add(d, EVENT_KEY_TAKEN, lost->proc, lost->at.us + 1);
    key->device = phone;
    key->epoch = history_owned(d->sound, phone, lost->at.us)->epoch;
    key->value = KEY_DIAL;
    return true;
}

static const struct event *question_of(const struct history *h, const struct event *answer)
{
    const struct event *e = history_last(h, EVENT_LOOKUP_ASKED, answer->proc, index_of(h, answer));
    while (e != NULL && e->value != answer->value) {
        e = history_last(h, EVENT_LOOKUP_ASKED, answer->proc, index_of(h, e));
    }
    return e;
}

static void answer_with(struct damaged *d, const struct event *answer, const struct event *row)
{
    struct event *e = damaged_event(d, answer);
    e->peer = row->peer;
    e->epoch = row->epoch;
    e->value2 = row->value2;
}

static bool stale_read(struct damaged *d, const struct event *answer)
{
    const struct history *h = d->sound;
    const struct event *now = first_change(h, answer->device, answer->epoch);
    const struct event *old = first_change(h, answer->device, answer->epoch - 1);
    const struct event *question = question_of(h, answer);
    if (now == NULL || old == NULL || question == NULL || now->at.us >= question->at.us) {
        return false;
    }
    answer_with(d, answer, old);
    return true;
}

static bool early_read(struct damaged *d, const struct event *answer)
{
    const struct history *h = d->sound;
    const struct event *next = first_change(h, answer->device, answer->epoch + 1);
    if (next == NULL || next->at.us <= answer->at.us) {
        return false;
    }
    answer_with(d, answer, next);
    return true;
}

static bool false_read(struct damaged *d, const struct event *answer)
{
    damaged_event(d, answer)->peer = damaged_any(d, PROC_NODE, answer->peer);
    return true;
}

/* A replica stays wrong until it starts again or gets a snapshot. */
static bool diverges(struct damaged *d, const struct event *hash)
{
    const struct history *h = d->sound;
    for (const struct event *e = hash; e < h->events + h->events_n; e++) {
        if (!proc_id_eq(e->proc, hash->proc)) {
            continue;
        }
        if (e->kind == EVENT_PROCESS_START ||
            (e->kind == EVENT_RAFT_SNAPSHOT && e->text[0] == 'i')) {
            break;
        }
        if (e->kind == EVENT_STATE_HASH) {
            damaged_event(d, e)->value2 ^= 1;
        }
    }
    return true;
}

/* -- RAFT-1 to RAFT-4, and LIVE-3. -- */

static bool two_leaders(struct damaged *d, const struct event *state)
{
    if (state->value != RAFT_STATE_LEADER) {
        return false;
    }

    const struct proc_id other = damaged_any(d, PROC_NODE, state->proc);
    struct event *e = damaged_add(d, EVENT_RAFT_STATE, other, state->at.us + MS);
    e->value = RAFT_STATE_LEADER;
    e->value2 = state->value2;
    return true;
}

static bool follower_serves(struct damaged *d, const struct event *state)
{
    const struct history *h = d->sound;
    const struct event *next =
        history_next(h, EVENT_RAFT_STATE, state->proc, index_of(h, state) + 1);
    if (state->value == RAFT_STATE_LEADER || (next != NULL && next->at.us <= state->at.us + 1)) {
        return false;
    }
    damaged_add(d, EVENT_RAFT_SERVING, state->proc, state->at.us + 1)->value2 = state->value2;
    return true;
}

static bool term_forgotten(struct damaged *d, const struct event *state)
{
    const struct history *h = d->sound;
    const struct event *before = history_last(h, EVENT_RAFT_STATE, state->proc, index_of(h, state));
    const struct event *empty = history_last(h, EVENT_RAFT_EMPTY, state->proc, index_of(h, state));
    if (before == NULL || before->value2 < 2 || (empty != NULL && empty > before)) {
        return false;
    }
    damaged_event(d, state)->value2 = before->value2 - 1;
    return true;
}

static bool applied_out_of_order(struct damaged *d, const struct event *change)
{
    const struct history *h = d->sound;
    const struct event *before =
        history_last(h, EVENT_OWNER_CHANGED, change->proc, index_of(h, change));
    if (before == NULL || before->value == change->value ||
        !incarnation_eq(before->incarnation, change->incarnation)) {
        return false;
    }
    damaged_event(d, before)->value = change->value;
    damaged_event(d, change)->value = before->value;
    return true;
}

static bool serves_early(struct damaged *d, const struct event *serving)
{
    const struct history *h = d->sound;
    int64_t committed = 0;
    for (const struct event *e = h->events; e < serving; e++) {
        if (e->kind == EVENT_RAFT_STATE && e->value2 >= serving->value2) {
            break;
        }
        if (e->kind == EVENT_OWNER_CHANGED) {
            committed = max(committed, e->value);
        }
    }

    if (committed < 2) {
        return false;
    }
    damaged_event(d, serving)->value = committed - 1;
    return true;
}

/* The leader commits an entry that no follower has stored by its next mark. */
static bool commits_early(struct damaged *d, const struct event *mark)
{
    const struct history *h = d->sound;
    const struct event *state = history_last(h, EVENT_RAFT_STATE, mark->proc, index_of(h, mark));
    const struct event *before = history_last(h, EVENT_RAFT_LOG, mark->proc, index_of(h, mark));
    if (state == NULL || state->value != RAFT_STATE_LEADER || !history_follows(before, state)) {
        return false;
    }

    int64_t stored = 0;
    PROC_SET_EACH (node, design_kind(h->topology, PROC_NODE)) {
        const struct event *next =
            history_next(h, EVENT_RAFT_LOG, node, history_from(h, mark->at.us + 1));
        if (next == NULL || next->value == 0) {
            return false;
        }
        stored = max(stored, next->value);
    }
    damaged_event(d, mark)->value2 = stored + 1;
    return true;
}

/* A node never answers, although it runs, and the cluster stays calm and the client at work. */
static bool never_answered(struct damaged *d, const struct event *answer)
{
    const struct history *h = d->sound;
    const int64_t until = answer->at.us + h->topology->timers.live_bound.us;
    struct calm calm;
    calm_find(h, &calm);
    const struct calm_period *p = calm_during(&calm, answer->at.us - 1000 * MS, until);
    const bool fits =
        p != NULL && proc_set_has(p->nodes, answer->peer) && answer->reason == REASON_NONE &&
        history_next(h, EVENT_WRITE_ASKED, answer->proc, history_from(h, until)) != NULL;
    calm_free(&calm);

    if (fits) {
        damaged_drop(d, answer);
    }
    return fits;
}

/* -- ISL-1 to ISL-3. -- */

/* Whether the nodes stay connected and sound for long enough to settle a device that both have. */
static bool can_settle(const struct history *h, struct proc_id a, struct proc_id b, int64_t at)
{
    const struct topology_timers *t = &h->topology->timers;
    const int64_t until = at + 3 * t->mesh_heartbeat.us * t->mesh_misses;
    return until < h->end_us && !island_claims_apart(h, a, b, at, until) &&
           !island_claims_apart(h, b, a, at, until) && !history_disturbed(h, a, at, until) &&
           !history_disturbed(h, b, at, until);
}

/* Drop the ends of the node's claim to the device, up to its next claim. */
static void keep_claim(struct damaged *d, const struct event *from, struct proc_id node)
{
    const struct history *h = d->sound;
    for (const struct event *e = from; e < h->events + h->events_n; e++) {
        if (!proc_id_eq(e->proc, node) || !device_id_eq(e->device, from->device)) {
            continue;
        }
        if (e->kind == EVENT_CLAIMED) {
            return;
        }
        if (e->kind == EVENT_CLAIM_ENDED) {
            damaged_drop(d, e);
        }
    }
}

static bool keeps_moved_device(struct damaged *d, const struct event *ended)
{
    const struct history *h = d->sound;
    const struct topology_timers *t = &h->topology->timers;
    const int64_t until = ended->at.us + 3 * t->mesh_heartbeat.us * t->mesh_misses;
    const struct history_claim *other = island_claims_latest(h, ended->device, ended->at.us);
    if (other == NULL || proc_id_eq(other->node, ended->proc) || other->until < until ||
        island_claims_latest(h, ended->device, until) != other ||
        !can_settle(h, ended->proc, other->node, ended->at.us)) {
        return false;
    }
    keep_claim(d, ended, ended->proc);
    return true;
}

static bool never_recorded(struct damaged *d, const struct event *change)
{
    const struct history *h = d->sound;
    const struct event *old = first_change(h, change->device, change->epoch - 1);
    if (!topology_has_islands(h->topology) || old == NULL || proc_id_eq(old->peer, change->peer) ||
        history_owned(h, change->device, h->end_us)->epoch != change->epoch ||
        change->at.us > h->end_us - h->topology->timers.live_bound.us) {
        return false;
    }
    drop_changes(d, change->device, change->epoch);
    return true;
}

static bool reset_without_cause(struct damaged *d, const struct event *moment)
{
    const struct history *h = d->sound;
    const struct device_id phone = damaged_any_phone(d, moment->at.us);
    const struct history_claim *claim = island_claims_latest(h, phone, moment->at.us);
    if (claim == NULL) {
        return false;
    }

    const struct proc_id peer = damaged_any(d, PROC_NODE, claim->node);
    if (!history_up(h, peer, SERVICE_NONE, moment->at.us)) {
        return false;
    }

    damaged_add(d, EVENT_CLAIM_ENDED, claim->node, moment->at.us + 1)->device = phone;
    struct event *e = damaged_add(d, EVENT_DUPLICATE, claim->node, moment->at.us);
    e->device = phone;
    e->peer = peer;
    e->value = claim->counter;
    e->value2 = claim->counter + 1000; /* a claim that the peer never made */
    return true;
}

/* The last event of a kind that the same node logged about the device. */
static const struct event *own_last(const struct history *h, const struct event *e,
                                    enum event_kind kind)
{
    const struct event *last = damage_last(h, e, e->device, kind);
    while (last != NULL && !proc_id_eq(last->proc, e->proc)) {
        last = damage_last(h, last, e->device, kind);
    }
    return last;
}

static bool duplicate_stays(struct damaged *d, const struct event *duplicate)
{
    const struct history *h = d->sound;
    const struct topology_timers *t = &h->topology->timers;
    const struct event *again = damage_next(h, duplicate, duplicate->device, EVENT_CLAIMED);
    struct device_info info;
    while (again != NULL && !proc_id_eq(again->proc, duplicate->proc)) {
        again = damage_next(h, again, duplicate->device, EVENT_CLAIMED);
    }

    /* The node may have ended its claim before it heard of the duplicate. */
    const struct event *claimed = own_last(h, duplicate, EVENT_CLAIMED);
    const struct event *ended = own_last(h, duplicate, EVENT_CLAIM_ENDED);
    if (claimed == NULL || (ended != NULL && ended > claimed) ||
        claimed->value != duplicate->value) {
        return false;
    }

    if (!topology_device_place(h->topology, duplicate->device, &info) ||
        info.kind == DEVICE_KIND_ROUTE_POINT ||
        !can_settle(h, duplicate->proc, duplicate->peer, duplicate->at.us + 100 * MS) ||
        (again != NULL &&
         again->at.us < duplicate->at.us + 3 * t->mesh_heartbeat.us * t->mesh_misses)) {
        return false;
    }
    keep_claim(d, duplicate, duplicate->proc);
    return true;
}

/* -- The workload, and REG-5. -- */

/* The first read after the acknowledgement finds nothing, which no deletion can explain. */
static bool write_lost(struct damaged *d, const struct event *site)
{
    const struct history *h = d->sound;
    const struct event *asked = NULL;
    if (site->reason != REASON_NONE || workload_key_comes_and_goes(site->text)) {
        return false;
    }

    for (const struct event *e = site; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_WRITE_ASKED && event_write_asked_content(e) == 0) {
            return false;
        }
        if (asked == NULL && e->kind == EVENT_READ_ASKED && strcmp(e->text, site->text) == 0) {
            asked = e;
        }
        if (asked != NULL && e->kind == EVENT_READ_ANSWERED && e->value == asked->value &&
            event_read_answered_content(e) != 0) {
            damaged_event(d, e)->value2 = 0;
            return true;
        }
    }
    return false;
}

static bool applied_twice(struct damaged *d, const struct event *site)
{
    if (!workload_key_is(site->text) || strchr(site->text, '=')[1] == '\0') {
        return false;
    }

    struct event *again = damaged_add(d, EVENT_CONFIG_WRITTEN, site->proc, site->at.us + 1);
    again->value = site->value + 1;
    memcpy(again->text, site->text, sizeof again->text);
    return true;
}

/* The phone stays away from a node that works, and its row never changes again. */
static bool never_released(struct damaged *d, const struct event *site)
{
    const struct history *h = d->sound;
    const int64_t until_us = site->at.us + h->topology->timers.live_bound.us;
    const struct history_move *back = history_rehomed(h, site->device, site->at.us);
    if (back == NULL || back->at < until_us ||
        !proc_id_eq(history_owner(h, site->device, site->at.us), site->peer)) {
        return false;
    }
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        if (history_kind(h, id) == PROC_NODE &&
            connectivity_hindered(h, id, site->peer, site->at.us, until_us)) {
            return false;
        }
    }

    for (const struct event *e = damage_next(h, site, site->device, EVENT_OWNER_CHANGED); e != NULL;
         e = damage_next(h, e, site->device, EVENT_OWNER_CHANGED)) {
        damaged_drop(d, e);
    }
    return true;
}

/* -- Blind spots. -- */

static const char *node_died(const struct history *h, const struct event *site)
{
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        if (history_kind(h, id) == PROC_NODE && outages_unlogged(h, id, site->at.us, site->at.us)) {
            return "a node died, and may have lost its events of that moment";
        }
    }
    return NULL;
}

const struct damage damage_registry[] = {
    {"REG-1", "an acknowledged registration is never committed", EVENT_REGISTERED, never_committed,
     NULL},
    {"REG-1", "a registration is acknowledged before its commit", EVENT_REGISTER_ACKED, acked_early,
     NULL},
    {"REG-1", "one replica applies another owner", EVENT_OWNER_CHANGED, other_owner, NULL},
    {"REG-1", "the registry drops a phone without cause", EVENT_NONE, dropped, NULL},
    {"REG-1", "phone and owner disagree at the end", EVENT_NONE, disagree_at_end, NULL},
    {"REG-1", "a replica stops applying entries", EVENT_OWNER_CHANGED, replica_stuck, NULL},
    {"REG-2", "a key is taken under an old epoch", EVENT_KEY_TAKEN, old_epoch, NULL},
    {"REG-2", "a node dials without a lease", EVENT_LEASE_LOST, without_lease, NULL},
    {"REG-3", "a lookup returns the row before", EVENT_LOOKED_UP, stale_read, NULL},
    {"REG-3", "a lookup returns a row before its commit", EVENT_LOOKED_UP, early_read, node_died},
    {"REG-3", "a lookup returns another owner", EVENT_LOOKED_UP, false_read, NULL},
    {"REG-3", "a read finds an acknowledged write lost", EVENT_WRITE_ANSWERED, write_lost, NULL},
    {"REG-3", "a write is applied twice", EVENT_CONFIG_WRITTEN, applied_twice, NULL},
    {"REG-4", "a replica diverges", EVENT_STATE_HASH, diverges, NULL},
    {"REG-5", "a phone that is gone stays in the registry", EVENT_DEVICE_LOST, never_released,
     NULL},
    {"RAFT-1", "a term has two leaders", EVENT_RAFT_STATE, two_leaders, NULL},
    {"RAFT-1", "a node serves that does not lead", EVENT_RAFT_STATE, follower_serves, NULL},
    {"RAFT-2", "a node forgets a term", EVENT_RAFT_STATE, term_forgotten, NULL},
    {"RAFT-2", "two entries are applied in the wrong order", EVENT_OWNER_CHANGED,
     applied_out_of_order, NULL},
    {"RAFT-3", "a leader serves without a committed entry", EVENT_RAFT_SERVING, serves_early, NULL},
    {"RAFT-4", "a leader commits what no follower has", EVENT_RAFT_LOG, commits_early, NULL},
    {"LIVE-3", "a write gets no answer", EVENT_WRITE_ANSWERED, never_answered, NULL},
    {"LIVE-3", "a read gets no answer", EVENT_READ_ANSWERED, never_answered, NULL},
    {"ISL-1", "a node keeps a device that has moved", EVENT_CLAIM_ENDED, keeps_moved_device, NULL},
    {"ISL-2", "the registry never records a move", EVENT_OWNER_CHANGED, never_recorded, NULL},
    {"ISL-3", "a device is reset without a duplicate", EVENT_NONE, reset_without_cause, node_died},
    {"ISL-3", "one node keeps a duplicate", EVENT_DUPLICATE, duplicate_stays, NULL},
    {0},
};
