#include "cluster/judge/figures/clients.h"

#include "cluster/judge/figures/site_faults.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdlib.h>
#include <string.h>

/* From GED-188. */
#define SERVICE_ALL_EVENTS  0x10u
#define AGENT_STATE_EVENT   30
#define SYSTEM_EVENT        31
#define CLIENT_DISCONNECTED 37 /* the status of a session whose stream has ended */

#define GROWTH 256

static struct clients_absence *last_absence(const struct clients *all, const struct clients_one *c)
{
    return c->absence != 0 ? &all->absences[c->absence - 1] : NULL;
}

static void begin_absence(struct clients *all, struct clients_one *c, int64_t at_us)
{
    c->stranded = true;
    c->lost_us = at_us;
    c->absences++;
    c->absence = 0;
    all->stranded++;
    if (all->absences_n == CLIENTS_ABSENCES_MAX) {
        return;
    }

    if (all->absences == NULL || all->absences_n % GROWTH == 0) {
        all->absences = memory_more(all->absences, all->absences_n + GROWTH, sizeof *all->absences);
    }
    all->absences[all->absences_n++] = (struct clients_absence){.client = (uint32_t)(c - all->at),
                                                                .from = c->served_by,
                                                                .lost_us = at_us,
                                                                .noticed = TIMINGS_NONE,
                                                                .back = TIMINGS_NONE};
    c->absence = all->absences_n;
}

static void end_absence(struct clients *all, struct clients_one *c, struct proc_id side,
                        int64_t at_us)
{
    struct clients_absence *a = last_absence(all, c);
    const int64_t took = max(at_us - c->lost_us, INT64_C(0));
    c->stranded = false;
    c->longest_us = max(c->longest_us, took);
    all->stranded--;

    if (a != NULL) {
        a->back = took;
        a->to = side;
    }
}

/* The fleet in whose network a client runs, by the last number of its address; or none. */
static struct proc_id fleet_at(const struct topology *t, struct endpoint from)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_FLEET && t->procs[i].host == (from.ip & UINT8_MAX)) {
            return (struct proc_id){(uint16_t)(i + 1)};
        }
    }
    return (struct proc_id){0};
}

static bool is_cut(const struct site_state *s, const struct clients_session *session)
{
    for (uint32_t i = 0; proc_id_some(session->fleet) && i < s->faults_n; i++) {
        if (proc_set_has(site_faults_cuts(s, &s->faults[i], session->fleet), session->side)) {
            return true;
        }
    }
    return false;
}

/* After a change of the client's sessions, of the sides that serve, or of the faults. */
static void review(struct clients *all, const struct site_state *s, struct clients_one *c,
                   int64_t at_us)
{
    struct proc_id side = {0};
    for (int i = 0; i < 2; i++) {
        if (proc_id_some(c->session[i].side) && proc_set_has(all->serving, c->session[i].side) &&
            !is_cut(s, &c->session[i])) {
            side = c->session[i].side;
        }
    }

    if (proc_id_some(c->served_by) && !proc_id_some(side)) {
        begin_absence(all, c, at_us);
    } else if (c->stranded && proc_id_some(side)) {
        end_absence(all, c, side, at_us);
    }
    c->served_by = side;
}

static void follow_sides(struct clients *all, const struct site_state *s, const struct event *e)
{
    uint64_t serving = 0;
    for (uint16_t v = 1; v <= s->topology->procs_n; v++) {
        const struct site_proc *p = &s->procs[v];
        if (p->life.runs && p->life.active && p->status >= SITE_IMPAIRED) {
            serving |= proc_set_of((struct proc_id){v});
        }
    }
    if (serving == all->serving && !event_is_fault(e)) {
        return;
    }

    all->serving = serving;
    for (uint32_t i = 0; i < all->n; i++) {
        review(all, s, &all->at[i], e->at.us);
    }
}

/* The client that sent this OPEN_REQ; NULL if there is no room for another one. A refusal may lack
 * the phone, and then goes to a client of that name, an absent one first. */
static struct clients_one *named(struct clients *all, uint32_t pair, const struct event *e)
{
    const bool any_phone = e->kind == EVENT_CLIENT_REFUSED && !device_id_some(e->device);
    struct clients_one *namesake = NULL;
    for (uint32_t i = 0; i < all->n; i++) {
        struct clients_one *c = &all->at[i];
        if (c->pair != pair || strcmp(c->name, e->text) != 0) {
            continue;
        }

        if (device_id_eq(c->phone, e->device) || (any_phone && c->stranded)) {
            return c;
        }
        if (any_phone || (c->sessions == 0 && !device_id_some(c->phone))) {
            namesake = c;
        }
    }

    if (namesake != NULL) {
        if (!any_phone) {
            namesake->phone = e->device; /* so far it was only refused */
        }
        return namesake;
    }
    if (all->n == CLIENTS_MAX) {
        return NULL;
    }

    if (all->n % GROWTH == 0) {
        all->at = memory_more(all->at, all->n + GROWTH, sizeof *all->at);
    }
    struct clients_one *c = &all->at[all->n++];
    *c = (struct clients_one){.phone = e->device, .pair = pair, .longest_us = TIMINGS_NONE};
    memcpy(c->name, e->text, sizeof c->name);
    return c;
}

static struct clients_session *session_at(struct clients_one *c, const struct topology_proc *side)
{
    return &c->session[side->side == SIDE_B ? 1 : 0];
}

static void take_attempt(struct clients *all, const struct site_state *s,
                         const struct topology_proc *side, const struct event *e)
{
    struct clients_one *c = named(all, side->pair, e);
    if (c == NULL) {
        return;
    }

    struct clients_absence *a = c->stranded ? last_absence(all, c) : NULL;
    if (a != NULL && a->noticed == TIMINGS_NONE) {
        a->noticed = max(e->at.us - a->lost_us, INT64_C(0));
    }
    if (e->kind == EVENT_CLIENT_REFUSED) {
        c->refused++;
        if (a != NULL) {
            a->refused++;
        }
        return;
    }

    all->sessions++;
    c->sessions++;
    c->version = e->epoch;
    c->services = event_client_opened_services(e);
    c->call_mask = event_client_opened_call_mask(e);
    const struct endpoint from = event_client_opened_from(e);
    *session_at(c, side) = (struct clients_session){e->proc, fleet_at(s->topology, from), from};
    review(all, s, c, e->at.us);
}

/* The client that has this session; NULL if none has. */
static struct clients_one *connected(const struct clients *all, const struct topology_proc *side,
                                     struct proc_id id, struct endpoint from)
{
    for (uint32_t i = 0; i < all->n; i++) {
        const struct clients_session *session = session_at(&all->at[i], side);
        if (proc_id_eq(session->side, id) && endpoint_pack(session->from) == endpoint_pack(from)) {
            return &all->at[i];
        }
    }
    return NULL;
}

static void take_close(struct clients *all, const struct site_state *s,
                       const struct topology_proc *side, const struct event *e)
{
    struct clients_one *c = connected(all, side, e->proc, event_client_closed_from(e));
    const bool by_itself = e->epoch == 0 || e->epoch == CLIENT_DISCONNECTED;
    if (c == NULL) {
        return;
    }

    *session_at(c, side) = (struct clients_session){.side = {0}};
    if (by_itself && proc_id_eq(c->served_by, e->proc)) {
        c->served_by = (struct proc_id){0};
        c->absence = 0;
    }
    review(all, s, c, e->at.us);
}

static void take_snapshot(struct clients *all, const struct topology_proc *side,
                          const struct event *e)
{
    struct clients_one *c = connected(all, side, e->proc, event_client_snapshot_from(e));
    if (c == NULL) {
        return;
    }

    c->snapshots++;
    if (!c->stranded && last_absence(all, c) != NULL) {
        last_absence(all, c)->snapshots++;
    }
}

static void count_missed(struct clients *all, const struct topology_proc *side,
                         const struct event *e)
{
    const int64_t type = event_clients_told_type(e);
    for (uint32_t i = 0; i < all->n && all->stranded > 0 && type != SYSTEM_EVENT; i++) {
        const struct clients_one *c = &all->at[i];
        struct clients_absence *a = last_absence(all, c);
        const bool wanted = (c->services & SERVICE_ALL_EVENTS) != 0 ||
                            (device_id_some(c->phone) && device_id_eq(c->phone, e->device));
        if (!c->stranded || a == NULL || !wanted || c->pair != side->pair) {
            continue;
        }

        a->missed_agents += type == AGENT_STATE_EVENT;
        a->missed_calls += type != AGENT_STATE_EVENT && c->call_mask != 0;
    }
}

/* A side that starts again has none of its old sessions. */
static void forget_sessions(struct clients *all, const struct site_state *s,
                            const struct topology_proc *side, const struct event *e)
{
    for (uint32_t i = 0; i < all->n; i++) {
        struct clients_session *session = session_at(&all->at[i], side);
        if (proc_id_eq(session->side, e->proc)) {
            *session = (struct clients_session){.side = {0}};
            review(all, s, &all->at[i], e->at.us);
        }
    }
}

void clients_take(struct clients *all, const struct site_state *s, const struct event *e)
{
    const struct topology_proc *side = topology_proc_of(s->topology, e->proc);
    if (!s->topology->cti.on) {
        return;
    }

    follow_sides(all, s, e);
    if (side == NULL || side->kind != PROC_PG) {
        return;
    }

    switch ((int)e->kind) {
    case EVENT_CLIENT_OPENED:
    case EVENT_CLIENT_REFUSED:
        take_attempt(all, s, side, e);
        break;
    case EVENT_CLIENT_CLOSED:
        take_close(all, s, side, e);
        break;
    case EVENT_CLIENT_SNAPSHOT:
        take_snapshot(all, side, e);
        break;
    case EVENT_CLIENTS_TOLD:
        count_missed(all, side, e);
        break;
    case EVENT_PROCESS_START:
        forget_sessions(all, s, side, e);
        break;
    default:
        break;
    }
}

void clients_forget(struct clients *all, int64_t from_us)
{
    for (uint32_t i = 0; i < all->n; i++) {
        struct clients_one *c = &all->at[i];
        c->absences = c->stranded;
        c->absence = 0;
        c->longest_us = TIMINGS_NONE;
        c->lost_us = from_us;
    }
    all->absences_n = 0;
}

void clients_deinit(struct clients *all)
{
    free(all->at);
    free(all->absences);
    *all = (struct clients){.at = NULL};
}

int64_t clients_longest(const struct clients *all)
{
    int64_t longest = TIMINGS_NONE;
    for (uint32_t i = 0; i < all->n; i++) {
        longest = max(longest, all->at[i].longest_us);
    }
    return longest;
}
