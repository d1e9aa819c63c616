#include "cluster/judge/judgement/words/short_timers.h"

#include "cluster/judge/figures/site_faults.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/base/proc_set.h"
#include "node/base/raft_only.h"

#include <stdio.h>

#define SPLIT_TERMS 10 /* without a leader; with the usual timers, even three are rare */
/* Elections end quickly if the timeout and its spread are each this many times the delay. */
#define DELAYS_PER_TIMEOUT 5
#define TIMEOUT_STEP_MS    100
/* Elections explain a missed deadline only if they took more than this part of its time. */
#define LEADERLESS_PARTS 4
/* Such a delay counts as a cut, because a topology accepts no election timeout that would do. */
#define DELAY_MAX_US INT64_C(12000000)

/* -- The network. -- */

static int64_t recorded_us(const json_t *steps, const char *key)
{
    struct duration time = {0};
    return number_read_duration(json_text_at(steps, key), &time) ? min(time.us, DELAY_MAX_US) : 0;
}

/* What the scenario adds to every Raft message. A run of 2.0.0 does not tell its `raft_latency`. */
static int64_t standing_delay_us(const json_t *steps)
{
    return recorded_us(steps, "link_latency") + recorded_us(steps, "link_jitter") +
           recorded_us(steps, "raft_latency");
}

static bool slows(const struct site_fault *f, struct proc_id a, struct proc_id b)
{
    const bool between = (proc_set_has(f->parts[0], a) && proc_set_has(f->parts[1], b)) ||
                         (proc_set_has(f->parts[0], b) && proc_set_has(f->parts[1], a));
    return f->kind == FAULT_SLOW && f->net != FAULT_NET_PRIVATE && between;
}

/* The longest that a message between two nodes takes; HISTORY_FOREVER if they are cut apart. */
static int64_t delay_between(const struct judged *j, struct proc_id a, struct proc_id b,
                             int64_t at_us)
{
    const struct effects *all = &j->figures.effects;
    int64_t delay_us = standing_delay_us(j->steps);

    for (uint32_t i = 0; i < all->ordered_n; i++) {
        const struct site_fault *f = &all->at[i].fault;
        if (at_us < f->from_us || at_us >= f->until_us) {
            continue;
        }

        if (proc_set_has(site_faults_cuts(&all->state, f, a), b)) {
            return HISTORY_FOREVER;
        }
        if (slows(f, a, b)) {
            delay_us +=
                min(max(f->amounts.amount, INT64_C(0)), DELAY_MAX_US) + f->amounts.jitter_us;
        }
    }
    return delay_us;
}

/* The running voters that a message of `node` reaches within `delay_us`, and the node itself. */
static uint64_t voters_within(const struct judged *j, uint64_t running, struct proc_id node,
                              int64_t delay_us, int64_t at_us)
{
    uint64_t near = proc_set_of(node);
    PROC_SET_EACH (peer, running) {
        if (delay_between(j, node, peer, at_us) <= delay_us) {
            near |= proc_set_of(peer);
        }
    }
    return near;
}

/* The delay within which the best placed voter reaches a majority; HISTORY_FOREVER if none does. */
static int64_t majority_delay_us(const struct judged *j, int64_t at_us)
{
    const struct history *h = &j->run.history;
    const struct members members = history_members(h, at_us);
    uint64_t running = 0;
    PROC_SET_EACH (id, members.voters) {
        if (history_up(h, id, SERVICE_NONE, at_us)) {
            running |= proc_set_of(id);
        }
    }

    int64_t least_us = HISTORY_FOREVER;
    PROC_SET_EACH (node, running) {
        const uint64_t peers = running & ~proc_set_of(node);
        PROC_SET_EACH (farthest, peers) {
            const int64_t delay_us = delay_between(j, node, farthest, at_us);
            if (delay_us < least_us &&
                members_majority(members, voters_within(j, peers, node, delay_us, at_us))) {
                least_us = delay_us;
            }
        }
    }
    return least_us;
}

/* -- The elections. -- */

/* The longest time within from..until for which one node stayed the leader. */
static int64_t longest_reign_us(const struct history *h, int64_t from_us, int64_t until_us)
{
    struct proc_id leader = {0};
    int64_t since_us = 0;
    int64_t longest_us = 0;

    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind != EVENT_RAFT_STATE || e->at.us > until_us) {
            continue;
        }

        /* A leader that dies logs nothing, so the next change at another node ends its time. */
        const bool leads = event_raft_state_state(e) == RAFT_STATE_LEADER;
        if (proc_id_some(leader) && (leads || proc_id_eq(e->proc, leader) ||
                                     !history_up(h, leader, SERVICE_NONE, e->at.us))) {
            longest_us = max(longest_us, e->at.us - since_us);
            leader = (struct proc_id){0};
        }
        if (leads) {
            leader = e->proc;
            since_us = max(e->at.us, from_us);
        }
    }
    return proc_id_some(leader) ? max(longest_us, until_us - since_us) : longest_us;
}

/* How many terms had begun at a moment since the last one that had a leader. */
static int64_t terms_without_leader(const struct history *h, int64_t at_us)
{
    int64_t led = 0;
    int64_t term = 0;
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->kind != EVENT_RAFT_STATE || e->at.us > at_us) {
            continue;
        }

        term = max(term, event_raft_state_term(e));
        if (event_raft_state_state(e) == RAFT_STATE_LEADER) {
            led = term;
        }
    }
    return term - led;
}

/* -- The words. -- */

static long long enough_ms(int64_t delay_us)
{
    const int64_t step_us = TIMEOUT_STEP_MS * INT64_C(1000);
    return (DELAYS_PER_TIMEOUT * delay_us + step_us - 1) / step_us * TIMEOUT_STEP_MS;
}

static const char *place_of_timers(const struct topology *t, bool has_site)
{
    if (raft_only(t)) {
        return "in the exercise's file";
    }
    return has_site ? "in a topology that replaces the file's `site`" : "in the topology";
}

const char *short_timers_remedy(const struct topology *t, int64_t delay_us, bool has_site,
                                char ret[SHORT_TIMERS_REMEDY_LEN])
{
    /* The spread follows the timeout, unless it was set. */
    const long long ms = enough_ms(delay_us);
    const bool with_spread = t->timers.raft_spread.us != t->timers.raft_election.us &&
                             duration_to_ms(t->timers.raft_spread) < ms;

    snprintf(ret, SHORT_TIMERS_REMEDY_LEN, "`raft.election_timeout`%s to %lldms %s",
             with_spread ? " and `raft.election_spread`" : "", ms, place_of_timers(t, has_site));
    return ret;
}

const char *short_timers_for_delay(const struct topology *t, int64_t delay_us, bool has_site,
                                   char ret[SHORT_TIMERS_LEN])
{
    char remedy[SHORT_TIMERS_REMEDY_LEN];
    ret[0] = '\0';
    if (2 * delay_us > t->timers.raft_election.us) {
        snprintf(ret, SHORT_TIMERS_LEN,
                 "The timers are too short for this network: a round trip takes up to %g ms, but a "
                 "leader steps down unless a majority answers within %lld ms. Raise %s, or lower "
                 "the latency.",
                 (double)(2 * delay_us) / 1000, (long long)duration_to_ms(t->timers.raft_election),
                 short_timers_remedy(t, delay_us, has_site, remedy));
    }
    return ret;
}

const char *short_timers_advice(const struct judged *j, int64_t from_us, int64_t until_us,
                                char ret[SHORT_TIMERS_LEN])
{
    const struct history *h = &j->run.history;
    const struct topology_timers *timers = &h->topology->timers;
    const bool has_site = json_is_true(json_object_get(j->steps, "has_site"));
    ret[0] = '\0';

    const int64_t delay_us = majority_delay_us(j, until_us);
    const int64_t since_us = max(from_us, h->begin_us);
    const int64_t leaderless_us = until_us - since_us - longest_reign_us(h, since_us, until_us);
    if (delay_us >= DELAY_MAX_US || leaderless_us * LEADERLESS_PARTS <= until_us - since_us) {
        return ret;
    }
    if (short_timers_for_delay(h->topology, delay_us, has_site, ret)[0] != '\0') {
        return ret;
    }

    /* Raft promises no leader if the candidates' timeouts differ too little. */
    const long long ms = max(enough_ms(delay_us), (long long)duration_to_ms(timers->raft_election));
    const bool is_narrow =
        timers->raft_spread.us < max(timers->raft_election.us, DELAYS_PER_TIMEOUT * delay_us);
    if (is_narrow && terms_without_leader(h, until_us) >= SPLIT_TERMS) {
        snprintf(ret, SHORT_TIMERS_LEN,
                 "The candidates split the votes in term after term, because their timeouts differ "
                 "too little for this network. Raise `raft.election_spread` to %lldms %s.",
                 ms, place_of_timers(h->topology, has_site));
    }
    return ret;
}
