/* Damage to call records, and to what CTI clients are sent. */
#include "tests/unit/cluster/chaos/random/damage.h"

#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/sip_history.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/invariant/client_facts.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "node/base/minmax.h"

#include <inttypes.h>
#include <stdio.h>

#define S INT64_C(1000000)

#define NEW_KEYS        INT64_C(500000) /* more than any test run gives out */
#define DISPOSITION_CUT 27

/* Cisco's message types. */
enum { CONNECTION_CLEARED = 14, DIVERTED = 19, BEGIN_CALL = 23, AGENT_EVENT = 30 };

/* The first row that the event is about; or NULL, if it was replaced. */
static const struct history_row *row_of(const struct history *h, const struct event *stored)
{
    for (const struct history_row *row = h->rows; row < h->rows + h->rows_n; row++) {
        if (row->key == stored->value && row->recovery_key == stored->value2 &&
            (!proc_id_some(row->logger) || proc_id_eq(row->logger, stored->proc))) {
            return row;
        }
    }
    return NULL;
}

static bool is_same_record(const struct history_row *a, const struct history_row *b)
{
    return a->key == b->key && a->pair == b->pair;
}

/* Two pairs give out the same keys, but to legs at different devices. */
static bool is_about(const struct history *h, const struct event *e, enum event_kind kind,
                     const struct history_row *row)
{
    return e->kind == kind && e->value == row->key &&
           device_id_eq(e->device, topology_number(h->topology, row->instrument));
}

static void drop_events(struct damaged *d, enum event_kind kind, const struct history_row *row)
{
    const struct history *h = d->sound;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (is_about(h, e, kind, row)) {
            damaged_drop(d, e);
        }
    }
}

/* The last event of a kind about the same call and device, before `e`; or NULL. */
static const struct event *last_of_call(const struct history *h, const struct event *e,
                                        enum event_kind kind)
{
    const struct event *last = damage_last(h, e, e->device, kind);
    while (last != NULL && !call_id_eq(last->call, e->call)) {
        last = damage_last(h, last, e->device, kind);
    }
    return last;
}

static void seal(struct history_row *row)
{
    snprintf(row->hash, sizeof row->hash, "%016" PRIx64, history_row_sum(row));
}

/* A record of the last moments may still be on its way, so its absence violates nothing. */
static bool is_due(const struct history *h, const struct event *stored)
{
    return !ledger_may_be_pending(h, stored->at.us, TOLERANCE_RECORD_DELIVERY_US);
}

/* -- TCD-1. -- */

static bool never_stored(struct damaged *d, const struct event *stored)
{
    const struct history *h = d->sound;
    const struct history_row *row = row_of(h, stored);
    if (row == NULL || !is_due(h, stored)) {
        return false;
    }

    for (size_t i = 0; i < h->rows_n; i++) {
        if (is_same_record(&h->rows[i], row)) {
            damaged_drop_row(d, i);
        }
    }
    drop_events(d, EVENT_TCD_STORED, row);
    drop_events(d, EVENT_TCD_DUPLICATE, row);
    return true;
}

/* Whether the call had left its route point. That leg is owed no record, although a standby may
 * write one from an old copy. */
static bool had_passed(const struct history *h, const struct event *stored)
{
    for (const struct event *e = h->events; e < stored; e++) {
        if (e->kind == EVENT_LEG_PASSED && device_id_eq(e->device, stored->device) &&
            tcd_key_call(e->value) == tcd_key_call(stored->value)) {
            return true;
        }
    }
    return false;
}

static bool never_written(struct damaged *d, const struct event *stored)
{
    if (had_passed(d->sound, stored) || !never_stored(d, stored)) {
        return false;
    }
    drop_events(d, EVENT_TCD_WRITTEN, row_of(d->sound, stored));
    return true;
}

/* A side that was active, with a sound way to the phone, for a second of the leg must see it. */
static bool never_seen(struct damaged *d, const struct event *tracked)
{
    const struct history *h = d->sound;
    const struct history_leg *leg = history_leg(h, tracked->device, tracked->call, tracked->at.us);
    const struct proc_id manager = topology_proc_of(h->topology, tracked->proc)->ctimanager_node;
    const int64_t until = tracked->at.us + S;
    if (leg == NULL || leg->end_us < until || leg->open ||
        tracked->device.v > h->topology->phones_n ||
        history_disturbed(h, tracked->proc, leg->begin_us, leg->end_us + 10 * S) ||
        history_disturbed(h, manager, leg->begin_us, until) ||
        history_disturbed(h, history_server(h, leg->device, leg->begin_us), leg->begin_us, until)) {
        return false;
    }

    const struct event *stored = damage_next(h, tracked, tracked->device, EVENT_TCD_STORED);
    while (stored != NULL && stored->value != tracked->value) {
        stored = damage_next(h, stored, tracked->device, EVENT_TCD_STORED);
    }
    if (stored == NULL || !never_written(d, stored)) {
        return false;
    }
    damaged_drop(d, tracked);
    return true;
}

/* Write and store the record again under another key, `later_us` after it. */
static bool write_again(struct damaged *d, const struct event *stored, int64_t key,
                        int64_t later_us)
{
    const struct history *h = d->sound;
    const struct history_row *row = row_of(h, stored);
    if (row == NULL) {
        return false;
    }

    char hash[EVENT_TEXT_LEN] = "";
    for (const struct history_row *r = h->rows; r < h->rows + h->rows_n; r++) {
        if (is_same_record(r, row)) {
            struct history_row *again = damaged_add_row(d, r);
            again->key = key;
            again->recovery_key += NEW_KEYS;
            again->at_us += later_us;
            seal(again);
            snprintf(hash, sizeof hash, "%s", again->hash);
        }
    }

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        const bool stores = is_about(h, e, EVENT_TCD_STORED, row) && e->value2 == row->recovery_key;
        if (stores || is_about(h, e, EVENT_TCD_WRITTEN, row)) {
            struct event *again = damaged_add(d, e->kind, e->proc, e->at.us);
            *again = *e;
            again->at.us += later_us;
            again->value = key;
            if (stores) {
                again->value2 += NEW_KEYS;
                snprintf(again->text, sizeof again->text, "%s", hash);
            }
        }
    }
    return true;
}

static bool written_twice(struct damaged *d, const struct event *stored)
{
    return write_again(d, stored, stored->value + tcd_key(0, 64, 0), 0);
}

static bool written_later_again(struct damaged *d, const struct event *stored)
{
    const int64_t later_us = rand_between(d->rand, S / 100, S);
    return stored->at.us + later_us < d->sound->end_us &&
           write_again(d, stored, stored->value + tcd_key(NEW_KEYS, 0, 0), later_us);
}

/* The loggers store the record with another outcome. */
static void store_as(struct damaged *d, const struct history_row *row, uint32_t disposition,
                     bool partial)
{
    const struct history *h = d->sound;
    for (size_t i = 0; i < h->rows_n; i++) {
        if (is_same_record(&h->rows[i], row)) {
            d->rows[i].disposition = disposition;
            d->rows[i].partial = partial;
            seal(&d->rows[i]);
        }
    }
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (is_about(h, e, EVENT_TCD_STORED, row) && e->value2 == row->recovery_key) {
            snprintf(damaged_event(d, e)->text, EVENT_TEXT_LEN, "%s", d->rows[row - h->rows].hash);
        }
    }
}

static bool falsified(struct damaged *d, const struct event *stored)
{
    const struct history_row *row = row_of(d->sound, stored);
    if (row == NULL) {
        return false;
    }

    store_as(d, row, row->disposition + 100, row->partial);
    return true;
}

/* Whether a device of the call moved, or one of its nodes had a fault, before the record. */
static bool call_was_hit(const struct history *h, const struct event *written)
{
    const struct proc_id manager = topology_proc_of(h->topology, written->proc)->ctimanager_node;
    const int64_t until = written->at.us;
    int64_t from = until;

    /* The target of a transfer appears only after the record. */
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (!call_id_eq(e->call, written->call) || !device_id_some(e->device)) {
            continue;
        }

        /* The sessions of a node return a moment after its fault. */
        from = min(from, e->at.us - S);
        if (history_owner_since(h, e->device, from) != history_owner_since(h, e->device, until) ||
            history_disturbed(h, history_owner(h, e->device, from), from, until)) {
            return true;
        }
    }
    return history_disturbed(h, manager, from, until) ||
           history_disturbed(h, call_id_owner(written->call), from, until);
}

/* Whether the side could rightly have cut the leg instead. */
static bool could_be_cut(const struct history *h, const struct event *written)
{
    /* A standby writes only after a loss. */
    const struct event *tracked = last_of_call(h, written, EVENT_LEG_TRACKED);
    if (tracked == NULL || !proc_id_eq(tracked->proc, written->proc)) {
        return true;
    }

    /* No fault cuts a leg in wrap-up. */
    const struct event *state = damage_last(h, written, written->device, EVENT_AGENT_STATE);
    if (state != NULL && state > tracked && state->value2 == AGENT_STATE_WORK_READY) {
        return false;
    }
    return call_was_hit(h, written);
}

/* The side itself errs, so its event agrees with the row. */
static bool marked_as_cut(struct damaged *d, const struct event *stored)
{
    const struct history *h = d->sound;
    const struct history_row *row = row_of(h, stored);
    if (row == NULL || row->partial) {
        return false;
    }

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (is_about(h, e, EVENT_TCD_WRITTEN, row) && could_be_cut(h, e)) {
            return false;
        }
    }

    store_as(d, row, DISPOSITION_CUT, true);
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (is_about(h, e, EVENT_TCD_WRITTEN, row)) {
            struct event *written = damaged_event(d, e);
            written->value2 = DISPOSITION_CUT;
            written->reason = rand_below(d->rand, 2) == 0 ? REASON_NODE_LOST : REASON_PROVIDER_LOST;
            snprintf(written->text, sizeof written->text, "partial");
        }
    }
    return true;
}

/* -- TCD-2 and TCD-3. -- */

static bool amended(struct damaged *d, const struct event *stored)
{
    const struct history_row *row = row_of(d->sound, stored);
    if (row == NULL) {
        return false;
    }

    struct history_row *copy = &d->rows[row - d->sound->rows];
    copy->talk_s++;
    seal(copy);
    return true;
}

static bool vanishes(struct damaged *d, const struct event *stored)
{
    const struct history_row *row = row_of(d->sound, stored);
    if (row == NULL) {
        return false;
    }
    damaged_drop_row(d, (size_t)(row - d->sound->rows));
    return true;
}

static bool one_logger_lacks(struct damaged *d, const struct event *stored)
{
    if (!proc_id_some(damaged_any(d, PROC_ICM, stored->proc)) || !is_due(d->sound, stored) ||
        !vanishes(d, stored)) {
        return false;
    }
    damaged_drop(d, stored);
    return true;
}

static bool loggers_differ(struct damaged *d, const struct event *stored)
{
    if (!proc_id_some(damaged_any(d, PROC_ICM, stored->proc)) || !amended(d, stored)) {
        return false;
    }

    const struct history_row *row = &d->rows[row_of(d->sound, stored) - d->sound->rows];
    snprintf(damaged_event(d, stored)->text, EVENT_TEXT_LEN, "%s", row->hash);
    return true;
}

/* -- CLI-1. -- */

static bool is_to_same_client(const struct event *a, const struct event *b)
{
    return a->kind == EVENT_CLIENT_SENT && a->value == b->value && a->value2 == b->value2 &&
           proc_id_eq(a->proc, b->proc);
}

/* Whether the client is sent the same news of this call or phone once more, within a second. */
static bool is_repeated(const struct history *h, const struct event *sent)
{
    for (const struct event *e = &h->events[history_from(h, sent->at.us - S)];
         e < h->events + h->events_n && e->at.us < sent->at.us + S; e++) {
        const bool same =
            sent->value2 == AGENT_EVENT
                ? device_id_eq(e->device, sent->device) && e->epoch == sent->epoch
                : call_id_eq(e->call, sent->call) &&
                      (sent->value2 == BEGIN_CALL || device_id_eq(e->device, sent->device));
        if (e != sent && is_to_same_client(e, sent) && same) {
            return true;
        }
    }
    return false;
}

static bool withhold(struct damaged *d, const struct event *sent, int64_t type)
{
    struct agent_info agent;
    if (sent->value2 != type || is_repeated(d->sound, sent) ||
        (type == CONNECTION_CLEARED &&
         !topology_agent_by_device(d->sound->topology, sent->device, &agent))) {
        return false;
    }
    damaged_drop(d, sent);
    return true;
}

static bool state_withheld(struct damaged *d, const struct event *sent)
{
    return withhold(d, sent, AGENT_EVENT);
}

static bool call_withheld(struct damaged *d, const struct event *sent)
{
    /* A call that has left its route point has no party here, and is owed to nobody. */
    const struct event *told = last_of_call(d->sound, sent, EVENT_CLIENTS_TOLD);
    return (told == NULL || told->value != DIVERTED) && withhold(d, sent, BEGIN_CALL);
}

static bool end_withheld(struct damaged *d, const struct event *sent)
{
    return withhold(d, sent, CONNECTION_CLEARED);
}

static bool false_state(struct damaged *d, const struct event *sent)
{
    if (sent->value2 != AGENT_EVENT) {
        return false;
    }

    const uint32_t step = 1 + (uint32_t)rand_below(d->rand, CLIENT_FACTS_STATES - 1);
    damaged_event(d, sent)->epoch = (sent->epoch + step) % CLIENT_FACTS_STATES;
    return true;
}

static bool false_variables(struct damaged *d, const struct event *sent)
{
    if (sent->value2 != BEGIN_CALL) {
        return false;
    }
    damaged_event(d, sent)->epoch++;
    return true;
}

/* -- Blind spots. -- */

/* Whether the side ended within `us` after its event. */
static bool dies_soon(const struct history *h, const struct event *e, int64_t us)
{
    for (HISTORY_OUTAGES(i, h, e->at.us, e->at.us + us)) {
        if (proc_id_eq(h->outages[i].proc, e->proc) && !history_silences(&h->outages[i])) {
            return true;
        }
    }
    return false;
}

/* The last event of a kind with the key of the stored record; or NULL. */
static const struct event *last_of_record(const struct history *h, const struct event *stored,
                                          enum event_kind kind)
{
    const struct event *e = damage_last(h, stored, stored->device, kind);
    while (e != NULL && tcd_key_call(e->value) != tcd_key_call(stored->value)) {
        e = damage_last(h, e, stored->device, kind);
    }
    return e;
}

static const char *writer_died(const struct history *h, const struct event *stored)
{
    const struct event *written = last_of_record(h, stored, EVENT_TCD_WRITTEN);
    return written != NULL && dies_soon(h, written, stored->at.us - written->at.us + S)
               ? "the writer died before its outbox was surely on disk"
               : NULL;
}

static const char *tracker_died(const struct history *h, const struct event *stored)
{
    const struct event *tracked = last_of_record(h, stored, EVENT_LEG_TRACKED);
    const int64_t due =
        stored->at.us + h->topology->timers.live_bound.us + TOLERANCE_RECORD_DELIVERY_US;
    return tracked != NULL && dies_soon(h, tracked, due - tracked->at.us)
               ? "the side that tracked the leg died, and the other may have had no copy"
               : NULL;
}

/* The judge does not ask whether the side's CTI Manager could have heard of the claim. */
static const char *island_claimed(const struct history *h, const struct event *stored)
{
    const struct event *claim = damage_last(h, stored, stored->device, EVENT_CLAIMED);
    const struct event *end = damage_last(h, stored, stored->device, EVENT_CLAIM_ENDED);
    if (claim != NULL && (end == NULL || end < claim)) {
        return "an island had claimed the device, which can cut its calls";
    }
    return tracker_died(h, stored);
}

/* A side holds the record of a leg until its agent has finished the wrap-up. */
static const char *record_not_owed(const struct history *h, const struct event *stored)
{
    const struct event *written = last_of_record(h, stored, EVENT_TCD_WRITTEN);
    if (written == NULL || stored->device.v > h->topology->phones_n ||
        tracker_died(h, stored) != NULL) {
        return tracker_died(h, stored);
    }

    for (const struct event *e = damage_next(h, written, stored->device, EVENT_AGENT_STATE);
         e != NULL; e = damage_next(h, e, stored->device, EVENT_AGENT_STATE)) {
        if (e->value2 == AGENT_STATE_READY || e->value2 == AGENT_STATE_NOT_READY) {
            return NULL;
        }
    }
    return "the agent was not free again before the run ended";
}

static const char *peer_died(const struct history *h, const struct event *stored)
{
    const int64_t at = row_of(h, stored)->at_us;
    for (struct proc_id id = {1}; id.v <= h->topology->procs_n; id.v++) {
        if (history_kind(h, id) == PROC_PG && outages_unlogged(h, id, at - S, at + S)) {
            return "a side died, and may have written such a record in its last moment";
        }
    }
    return NULL;
}

static const char *was_last_moment(const struct history *h, const struct event *e)
{
    const int64_t until = e->at.us + client_facts_skew_us(h);
    return until >= h->end_us || outages_unlogged(h, e->proc, e->at.us, until)
               ? "the side or the run ended then, so the last events may be missing"
               : NULL;
}

/* The judge learns of a side's calls from the events that the side reports. */
static const char *call_was_silent(const struct history *h, const struct event *sent)
{
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind == EVENT_CLIENTS_TOLD && proc_id_eq(e->proc, sent->proc) &&
            call_id_eq(e->call, sent->call)) {
            return was_last_moment(h, sent);
        }
    }
    return "the side found the call at its takeover, and never had an event of it";
}

static const char *state_is_inherited(const struct history *h, const struct event *sent)
{
    const struct client_facts_view view = {sent->proc, sent->device, (size_t)(sent - h->events)};
    const uint32_t states = client_facts_states_at(h, view);
    return (states & (states - 1)) != 0 ? "the side took one of several states from its peer"
                                        : NULL;
}

static const char *change_is_unknown(const struct history *h, const struct event *sent)
{
    const struct event *change = damage_last(h, sent, sent->device, EVENT_AGENT_STATE);
    if (was_last_moment(h, sent) != NULL || change == NULL) {
        return was_last_moment(h, sent);
    }
    return state_is_inherited(h, change);
}

static const char *setter_died(const struct history *h, const struct event *sent)
{
    for (const struct event *e = h->events; e < sent; e++) {
        if (e->kind == EVENT_CALL_VARIABLE && call_id_eq(e->call, sent->call) &&
            outages_unlogged(h, e->proc, e->at.us, sent->at.us)) {
            return "a side died, and may have set a variable in its last moment";
        }
    }
    return NULL;
}

const struct damage damage_records[] = {
    {"TCD-1", "a record is written and never stored", EVENT_TCD_STORED, never_stored, writer_died},
    {"TCD-1", "a record is never written", EVENT_TCD_STORED, never_written, record_not_owed},
    {"TCD-1", "a side misses a leg", EVENT_LEG_TRACKED, never_seen, NULL},
    {"TCD-1", "a record is written twice", EVENT_TCD_STORED, written_twice, NULL},
    {"TCD-1", "a record is written again as a new call", EVENT_TCD_STORED, written_later_again,
     NULL},
    {"TCD-1", "a record changes on its way", EVENT_TCD_STORED, falsified, peer_died},
    {"TCD-1", "a complete record is marked as cut", EVENT_TCD_STORED, marked_as_cut,
     island_claimed},
    {"TCD-2", "a stored record is amended", EVENT_TCD_STORED, amended, NULL},
    {"TCD-2", "a stored record vanishes", EVENT_TCD_STORED, vanishes, NULL},
    {"TCD-3", "one logger lacks a record", EVENT_TCD_STORED, one_logger_lacks, NULL},
    {"TCD-3", "the loggers store different records", EVENT_TCD_STORED, loggers_differ, NULL},
    {"CLI-1", "an agent's state is not sent", EVENT_CLIENT_SENT, state_withheld, change_is_unknown},
    {"CLI-1", "a false state is sent", EVENT_CLIENT_SENT, false_state, state_is_inherited},
    {"CLI-1", "the begin of a call is not sent", EVENT_CLIENT_SENT, call_withheld, call_was_silent},
    {"CLI-1", "the end of a call is not sent", EVENT_CLIENT_SENT, end_withheld, NULL},
    {"CLI-1", "false variables are sent", EVENT_CLIENT_SENT, false_variables, setter_died},
    {0},
};
