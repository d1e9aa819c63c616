#include "cluster/check/match.h"

#include "node/base/checksum.h"

#include <stdlib.h>
#include <string.h>

/* Until when the row of a leg may be written: news of its end may be kept back around a fleet or a
 * node. */
static int64_t written_by(const struct history *h, const struct history_leg *leg)
{
    int64_t most = expect_wrapup_most(h) + LEDGER_DELIVERY_US;
    int64_t by = leg->end_us + most;
    for (HISTORY_OUTAGES(i, h, leg->end_us, by)) {
        const struct history_outage *o = &h->outages[i];
        enum proc_kind kind = history_kind(h, o->proc);
        if (o->from < by && o->until > leg->end_us && (kind == PROC_FLEET || kind == PROC_NODE) &&
            history_silences(o)) {
            bool ends = o->until != HISTORY_FOREVER;
            int64_t after = ends ? o->until + expect_news_us(h) + most : o->until;
            by = after > by ? after : by;
        }
    }
    return by;
}

/* How well a row fits a leg: 0 not at all, 3 by call and phone. */
static int fit(const struct history *h, const struct ledger_entry *entry,
               const struct history_row *row)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    bool call = call_id_eq(row->call, leg->call) ||
                (call_id_some(leg->moved_from) && call_id_eq(row->call, leg->moved_from));
    if (entry->at_route_point) {
        bool nobody = !agent_id_some(row->agent) &&
                      (row->instrument[0] == '\0' || strcmp(row->instrument, leg->to) == 0);
        return call && nobody ? 3 : 0;
    }
    bool phone = strcmp(row->instrument, leg->number) == 0 ||
                 (row->instrument[0] == '\0' && agent_id_some(row->agent) &&
                  agent_id_eq(row->agent, leg->agent));
    if (call && phone) {
        return 3;
    }
    /* A leg that was transferred or joined is known by its other call's name to one of the two. */
    bool time = row->at_us >= leg->begin_us && (leg->open || row->at_us <= written_by(h, leg));
    return phone && time ? 1 : 0;
}

/* How far a row is from a leg in time. A whole row comes after the end: an earlier one is of an
 * earlier leg there. A partial one that was written while the leg went on is of that leg. */
static int64_t away_from(const struct history_leg *leg, const struct history_row *row)
{
    if (!row->partial && row->at_us + EXPECT_SLACK_US < leg->end_us) {
        return INT64_MAX / 2;
    }
    bool within = leg->begin_us <= row->at_us && (leg->open || row->at_us <= leg->end_us);
    return row->partial && within ? 0 : llabs(leg->end_us - row->at_us);
}

/* It rang where the registry had it, and the phone knows nothing of that: none of its legs goes
 * with the time that the row tells, to the second. */
bool match_astray(const struct history *h, const struct history_row *row)
{
    struct device_id phone = topology_number(h->topology, row->instrument);
    int64_t begin = row->at_us - ((int64_t)row->duration_s + 1) * 1000000;
    return !history_had_leg(h, phone, begin, row->at_us) && agent_id_some(row->agent) &&
           history_astray(h, phone, row->at_us);
}

/* Rows that look for their legs. */
struct match {
    const struct history *h;
    struct ledger *l;
    uint32_t *entry_of; /* the first entry of each leg; of one without: that of the next leg */
    uint32_t *taken, *taken_by; /* rows, as they found their entry, and that */
    bool *done;                 /* by row */
    uint32_t taken_n;
    struct key_index alone; /* entries without a row: each twice, by its number and by its agent */
    const struct history_row *row;
    int least;
    struct ledger_entry *found;
    int64_t nearest;
};

/* Of the legs that fit at least `least` the nearest in time is found; a whole row goes to a leg
 * that has none: what rang twice in one call has one of each. */
static void consider(struct match *m, struct ledger_entry *entry)
{
    if ((m->least < 3 && entry->rows_n > 0) || fit(m->h, entry, m->row) < m->least) {
        return;
    }
    bool whole = entry->rows_n > entry->partials_n;
    int64_t away =
        !m->row->partial && whole ? INT64_MAX : away_from(&m->h->legs[entry->leg], m->row);
    if (m->found == NULL || away < m->nearest || (away == m->nearest && entry < m->found)) {
        m->found = entry;
        m->nearest = away;
    }
}

static void consider_legs(struct match *m, struct key_index_row legs)
{
    for (uint32_t i = 0; i < legs.n; i++) {
        for (uint32_t k = m->entry_of[legs.at[i]]; k < m->entry_of[legs.at[i] + 1]; k++) {
            consider(m, &m->l->entries[k]);
        }
    }
}

static uint64_t number_key(const char *number)
{
    return checksum_bytes(CHECKSUM_BEGIN, number, strlen(number));
}

static uint64_t alone_key(const void *match, size_t i)
{
    const struct match *m = match;
    const struct ledger_entry *entry = &m->l->entries[i / 2];
    const struct history_leg *leg = &m->h->legs[entry->leg];
    return entry->rows_n > 0 ? 0 : i % 2 == 0 ? number_key(leg->number) : leg->agent.v;
}

static void consider_alone(struct match *m, uint64_t key)
{
    struct key_index_row row = key_index_of(&m->alone, key);
    for (uint32_t i = 0; i < row.n; i++) {
        consider(m, &m->l->entries[row.at[i] / 2]);
    }
}

static struct ledger_entry *best(struct match *m, const struct history_row *row, int least)
{
    m->row = row;
    m->least = least;
    m->found = NULL;
    consider_legs(m, key_index_of(&m->h->index.legs_by_call, row->call.v));
    consider_legs(m, key_index_of(&m->h->index.legs_by_origin, row->call.v));
    if (least < 3) {
        consider_alone(m, number_key(row->instrument));
        consider_alone(m, row->instrument[0] == '\0' ? row->agent.v : 0);
    }
    return m->found;
}

static void take(struct match *m, struct ledger_entry *entry, uint32_t row)
{
    m->taken[m->taken_n] = row;
    m->taken_by[m->taken_n++] = (uint32_t)(entry - m->l->entries);
    m->done[row] = true;
    entry->rows_n++;
    entry->partials_n += m->h->rows[row].partial ? 1 : 0;
}

static void find_legs(struct match *m, int least)
{
    for (uint32_t i = 0; i < m->h->rows_n; i++) {
        const struct history_row *row = &m->h->rows[i];
        struct ledger_entry *entry = m->done[i] || row->copy ? NULL : best(m, row, least);
        bool another = entry != NULL && entry->rows_n > 0 && match_astray(m->h, row);
        if (entry != NULL && !another) {
            take(m, entry, i);
        }
    }
}

static void enter_others(struct match *m)
{
    for (uint32_t i = 0; i < m->h->rows_n; i++) {
        if (!m->done[i] && !m->h->rows[i].copy) {
            struct ledger_entry *entry = &m->l->entries[m->l->entries_n++];
            *entry = (struct ledger_entry){.leg = UINT32_MAX, .found = LEDGER_UNEXPLAINED};
            take(m, entry, i);
        }
    }
}

/* The rows of each entry side by side, as they came. */
static void hand_out(struct match *m)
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

enum err match_rows(const struct history *h, struct ledger *l)
{
    struct match m = {.h = h, .l = l};
    l->rows = calloc(h->rows_n + 1, sizeof l->rows[0]);
    m.entry_of = calloc(h->legs_n + 1, sizeof m.entry_of[0]);
    m.taken = calloc(h->rows_n + 1, sizeof m.taken[0]);
    m.taken_by = calloc(h->rows_n + 1, sizeof m.taken_by[0]);
    m.done = calloc(h->rows_n + 1, sizeof m.done[0]);
    bool ready = l->rows != NULL && m.entry_of != NULL && m.taken != NULL && m.taken_by != NULL &&
                 m.done != NULL;
    if (ready) {
        find_entries(&m);
        find_legs(&m, 3);
        ready = key_index_make(&m, 2 * l->entries_n, alone_key, &m.alone) == ERR_OK;
    }
    if (ready) {
        find_legs(&m, 1);
        enter_others(&m);
        hand_out(&m);
    }
    key_index_free(&m.alone);
    free(m.entry_of);
    free(m.taken);
    free(m.taken_by);
    free(m.done);
    return ready ? ERR_OK : ERR_MEMORY;
}
