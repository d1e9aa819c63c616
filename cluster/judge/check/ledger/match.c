#include "cluster/judge/check/ledger/match.h"

#include "cluster/judge/check/history/connectivity.h"
#include "cluster/judge/check/history/disturbance.h"
#include "cluster/judge/check/history/tolerance.h"
#include "node/base/checksum.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>

/* How well a call record fits a leg. */
enum fit { FIT_NONE, FIT_PHONE_AND_TIME, FIT_CALL_AND_PHONE };

/* The deadline for writing the call record of a leg. An outage of a fleet or a node may delay the
 * event of the leg's end, and extends the deadline. */
static int64_t written_by(const struct history *h, const struct history_leg *leg)
{
    const int64_t most = expect_wrapup_max_us(h) + TOLERANCE_RECORD_DELIVERY_US;
    int64_t by = leg->end_us + most;

    /* A later deadline may take in a further outage. */
    for (int64_t over = leg->end_us;;) {
        const int64_t later =
            disturbance_over_us(h, expect_call_carriers(h), DISTURBANCE_DELAYS, over, by - 1);
        if (later == over) {
            return by;
        }
        over = later;
        by = history_plus(over, expect_detection_us(h) + most);
    }
}

/* Whether the events show that the call began only after `at`. */
static bool began_after(const struct history *h, struct call_id call, int64_t at)
{
    const struct event *first = key_index_first(history_call_events(h, call));
    return first != NULL && first->at.us > at;
}

static enum fit fit(const struct history *h, const struct ledger_entry *entry,
                    const struct history_row *row)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    bool call = call_id_eq(row->call, leg->call) ||
                (call_id_some(leg->moved_from) && call_id_eq(row->call, leg->moved_from));

    if (entry->at_route_point) {
        bool nobody = !agent_id_some(row->agent) &&
                      (row->instrument[0] == '\0' || strcmp(row->instrument, leg->to) == 0);
        return call && nobody ? FIT_CALL_AND_PHONE : FIT_NONE;
    }

    bool phone = strcmp(row->instrument, leg->number) == 0 ||
                 (row->instrument[0] == '\0' && agent_id_some(row->agent) &&
                  agent_id_eq(row->agent, leg->agent));
    if (call && phone) {
        return FIT_CALL_AND_PHONE;
    }

    /* After a transfer or conference, the leg and its call record may carry different call ids. */
    if (!phone || row->at_us < leg->begin_us) {
        return FIT_NONE;
    }

    const bool in_time =
        leg->open || (row->at_us <= written_by(h, leg) &&
                      !began_after(h, row->call, leg->end_us + expect_slack_us(h)));
    return in_time ? FIT_PHONE_AND_TIME : FIT_NONE;
}

/* A complete record is written after its leg ends, so one written earlier belongs to an earlier
 * leg. */
static bool is_too_early(const struct history *h, const struct history_leg *leg,
                         const struct history_row *row)
{
    return !row->partial && row->at_us + expect_slack_us(h) < leg->end_us;
}

/* The distance in time between a call record and a leg. A truncated record written during the leg
 * has distance 0. */
static int64_t distance(const struct history *h, const struct history_leg *leg,
                        const struct history_row *row)
{
    if (is_too_early(h, leg, row)) {
        return INT64_MAX / 2;
    }

    bool within = leg->begin_us <= row->at_us && (leg->open || row->at_us <= leg->end_us);
    return row->partial && within ? 0 : llabs(leg->end_us - row->at_us);
}

/* Whether an offer at `at` may not have reached the phone by `until`. */
static bool offer_was_hindered(const struct history *h, struct call_id call, struct device_id phone,
                               int64_t at, int64_t until)
{
    const struct proc_id node = history_owner(h, phone, at);
    const struct proc_id fleet = h->topology->phones[phone.v - 1].fleet;
    return !connectivity_open(h, node, fleet, LINK_STATION, at, until) ||
           !connectivity_open(h, call_id_owner(call), node, LINK_SDL, at, until);
}

static uint32_t rings_of(const struct history *h, struct call_id call, struct device_id phone)
{
    uint32_t rings = 0;
    LEGS_EACH (leg, history_call_legs(h, call)) {
        rings += device_id_eq(leg->device, phone);
    }
    return rings;
}

/* The number of complete records with the call and the phone of `row`. */
static uint32_t wholes_like(const struct history *h, const struct history_row *row)
{
    uint32_t wholes = 0;
    ROWS_EACH (other, history_call_rows(h, row->call)) {
        wholes +=
            !other->copy && !other->partial && strcmp(other->instrument, row->instrument) == 0;
    }
    return wholes;
}

/* Whether a caller who had returned to the queue was sent to a cut-off phone more often than it
 * rang. Each offer explains one complete record. */
static bool missed_an_offer(const struct history *h, struct device_id phone,
                            const struct history_row *row)
{
    if (!device_id_some(phone)) {
        return false;
    }

    uint32_t routes = 0, returns = 0;
    bool hindered = false;

    EVENTS_EACH (e, history_call_events(h, row->call)) {
        if (!device_id_eq(e->device, phone)) {
            continue;
        }

        returns += e->kind == EVENT_CALL_RETURNED;
        if (e->kind == EVENT_ROUTED) {
            routes++;
            hindered = hindered || (e->at.us <= row->at_us &&
                                    offer_was_hindered(h, row->call, phone, e->at.us, row->at_us));
        }
    }

    /* The router may repeat an answer, so only a return makes room for a further offer. */
    const uint32_t offers = min(routes, returns + 1);
    return returns > 0 && hindered && offers > rings_of(h, row->call, phone) &&
           wholes_like(h, row) <= offers;
}

bool match_never_rang(const struct history *h, const struct history_row *row)
{
    struct device_id phone = topology_number(h->topology, row->instrument);
    if (missed_an_offer(h, phone, row)) {
        return true;
    }

    int64_t begin = row->at_us - ((int64_t)row->duration_s + 1) * 1000000;
    return !history_had_leg(h, phone, begin, row->at_us) && agent_id_some(row->agent) &&
           history_missed_ack(h, phone, row->at_us);
}

/* The state of matching call records to legs. */
struct match {
    const struct history *h;
    struct ledger *l;
    uint32_t *entry_of;         /* by leg: its first entry; if it has none, that of the next leg */
    uint32_t *taken, *taken_by; /* the matched records in order, and the entry of each */
    bool *done;                 /* by call record: it is matched */
    uint32_t taken_n;
    struct key_index by_number, by_agent; /* the legs */

    /* The search for one call record. */
    const struct history_row *row;
    enum fit least;
    struct ledger_entry *found;
    int64_t nearest;
};

/* How far m->row is from an entry. A phone that was twice in one call has two legs, so a complete
 * record prefers a leg that has none yet, and then one that may have a second. */
static int64_t distance_to(const struct match *m, const struct ledger_entry *entry)
{
    const struct history_leg *leg = &m->h->legs[entry->leg];
    const uint32_t wholes = entry->rows_n - entry->partials_n;
    if (m->row->partial || wholes == 0) {
        return distance(m->h, leg, m->row);
    }

    const bool has_room = entry->near_fault && !is_too_early(m->h, leg, m->row);
    return has_room ? INT64_MAX - 1 : INT64_MAX;
}

/* Make `entry` the best match for m->row if it fits at least as well as m->least and is the nearest
 * so far. */
static void consider(struct match *m, struct ledger_entry *entry)
{
    bool needs_no_rows = m->least < FIT_CALL_AND_PHONE;
    if ((needs_no_rows && entry->rows_n > 0) || fit(m->h, entry, m->row) < m->least) {
        return;
    }

    const int64_t away = distance_to(m, entry);
    if (m->found == NULL || away < m->nearest || (away == m->nearest && entry < m->found)) {
        m->found = entry;
        m->nearest = away;
    }
}

static void consider_legs(struct match *m, struct key_index_row legs)
{
    LEGS_EACH (leg, legs) {
        const uint32_t *entries = &m->entry_of[leg - m->h->legs];
        for (uint32_t k = entries[0]; k < entries[1]; k++) {
            consider(m, &m->l->entries[k]);
        }
    }
}

static uint64_t number_key(const char *number)
{
    return checksum_bytes(CHECKSUM_BEGIN, number, strlen(number));
}

static uint64_t number_of_leg(const void *leg)
{
    return number_key(((const struct history_leg *)leg)->number);
}

static uint64_t agent_of_leg(const void *leg)
{
    return ((const struct history_leg *)leg)->agent.v;
}

static struct ledger_entry *best(struct match *m, const struct history_row *row, enum fit least)
{
    m->row = row;
    m->least = least;
    m->found = NULL;

    consider_legs(m, history_call_legs(m->h, row->call));
    consider_legs(m, history_legs_moved_from(m->h, row->call));
    if (least < FIT_CALL_AND_PHONE) {
        consider_legs(m, key_index_of(&m->by_number, number_key(row->instrument)));
        consider_legs(m, key_index_of(&m->by_agent, row->instrument[0] == '\0' ? row->agent.v : 0));
    }
    return m->found;
}

static void take(struct match *m, struct ledger_entry *entry, uint32_t row)
{
    m->taken[m->taken_n] = row;
    m->taken_by[m->taken_n++] = (uint32_t)(entry - m->l->entries);
    m->done[row] = true;
    entry->rows_n++;
    entry->partials_n += m->h->rows[row].partial;
}

static void find_legs(struct match *m, enum fit least)
{
    for (uint32_t i = 0; i < m->h->rows_n; i++) {
        const struct history_row *row = &m->h->rows[i];
        if (m->done[i] || row->copy) {
            continue;
        }

        struct ledger_entry *entry = best(m, row, least);
        /* An extra call record may describe an offer that never reached the phone, and so has no
         * leg. */
        if (entry != NULL && !(entry->rows_n > 0 && match_never_rang(m->h, row))) {
            take(m, entry, i);
        }
    }
}

static void add_unmatched_rows(struct match *m)
{
    for (uint32_t i = 0; i < m->h->rows_n; i++) {
        if (!m->done[i] && !m->h->rows[i].copy) {
            struct ledger_entry *entry = &m->l->entries[m->l->entries_n++];
            *entry = (struct ledger_entry){.leg = UINT32_MAX, .found = LEDGER_UNEXPLAINED};
            take(m, entry, i);
        }
    }
}

/* Lay out the call records of each entry contiguously in l->rows, in the order of matching. */
static void group_rows(struct match *m)
{
    const uint32_t *end = m->l->rows;
    for (size_t i = 0; i < m->l->entries_n; i++) {
        end += m->l->entries[i].rows_n;
        m->l->entries[i].rows = end;
    }

    for (uint32_t i = m->taken_n; i > 0; i--) {
        struct ledger_entry *entry = &m->l->entries[m->taken_by[i - 1]];
        entry->rows--;
        m->l->rows[entry->rows - m->l->rows] = m->taken[i - 1];
    }
}

static void find_entries(struct match *m)
{
    uint32_t entry = 0;
    for (uint32_t leg = 0; leg <= m->h->legs_n; leg++) {
        while (entry < m->l->entries_n && m->l->entries[entry].leg < leg) {
            entry++;
        }
        m->entry_of[leg] = entry;
    }
}

/* Of the entries of `legs` at the record's phone or route point, prefer one without a record. */
static struct ledger_entry *entry_among(const struct match *m, struct key_index_row legs,
                                        const struct event *written)
{
    struct ledger_entry *found = NULL;

    LEGS_EACH (leg, legs) {
        const uint32_t *entries = &m->entry_of[leg - m->h->legs];
        for (uint32_t k = entries[0]; k < entries[1]; k++) {
            struct ledger_entry *entry = &m->l->entries[k];
            const struct device_id device =
                entry->at_route_point ? topology_number(m->h->topology, leg->to) : leg->device;
            if (device_id_eq(device, written->device) &&
                (found == NULL || entry->rows_n + entry->waits < found->rows_n + found->waits)) {
                found = entry;
            }
        }
    }
    return found;
}

/* The entry of a record that has no row, or NULL. */
static struct ledger_entry *entry_of_written(const struct match *m, const struct event *written)
{

    struct ledger_entry *entry = entry_among(m, history_call_legs(m->h, written->call), written);
    if (entry == NULL) {
        entry = entry_among(m, history_legs_moved_from(m->h, written->call), written);
    }
    return entry;
}

static void add_lost(struct match *m, const struct event *written)
{
    struct ledger_entry *entry = entry_of_written(m, written);
    if (entry == NULL) {
        entry = &m->l->entries[m->l->entries_n++];
        *entry = (struct ledger_entry){.leg = UINT32_MAX};
    }
    entry->lost = written;
}

void match_rows(const struct history *h, const struct event *const *lost, size_t lost_n,
                const struct event *const *waiting, size_t waiting_n, struct ledger *l)
{
    struct match m = {.h = h, .l = l};
    l->rows = memory_new(h->rows_n + 1, sizeof l->rows[0]);
    m.entry_of = memory_new(h->legs_n + 1, sizeof m.entry_of[0]);
    m.taken = memory_new(h->rows_n + 1, sizeof m.taken[0]);
    m.taken_by = memory_new(h->rows_n + 1, sizeof m.taken_by[0]);
    m.done = memory_new(h->rows_n + 1, sizeof m.done[0]);

    find_entries(&m);
    find_legs(&m, FIT_CALL_AND_PHONE);

    key_index_make(h->legs, h->legs_n, sizeof h->legs[0], number_of_leg, &m.by_number);
    key_index_make(h->legs, h->legs_n, sizeof h->legs[0], agent_of_leg, &m.by_agent);
    find_legs(&m, FIT_PHONE_AND_TIME);

    add_unmatched_rows(&m);
    for (size_t i = 0; i < lost_n; i++) {
        add_lost(&m, lost[i]);
    }
    for (size_t i = 0; i < waiting_n; i++) {
        struct ledger_entry *entry = entry_of_written(&m, waiting[i]);
        if (entry != NULL) {
            entry->waits = true;
        }
    }
    group_rows(&m);

    key_index_free(&m.by_number);
    key_index_free(&m.by_agent);
    free(m.entry_of);
    free(m.taken);
    free(m.taken_by);
    free(m.done);
}
