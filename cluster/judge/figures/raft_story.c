#include "cluster/judge/figures/raft_story.h"

#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <string.h>

#define PRE_VOTE "pre-vote"

struct raft_story_moment raft_story_moment(const struct event *e)
{
    return (struct raft_story_moment){e->at.us, e->proc, e->incarnation, e->seq};
}

/* -- Elections. -- */

static bool is_pre_vote(const struct event *e)
{
    return strncmp(e->text, PRE_VOTE, strlen(PRE_VOTE)) == 0;
}

static struct raft_story_election *find(struct raft_story *s, struct proc_id candidate,
                                        int64_t term, bool pre_vote)
{
    for (uint32_t i = s->elections_n; i-- > 0;) {
        struct raft_story_election *one = &s->elections[i];
        if (proc_id_eq(one->candidate, candidate) && one->term == term &&
            one->pre_vote == pre_vote) {
            return one;
        }
    }
    return NULL;
}

/* The candidate's last election if it is not over; else NULL. */
static struct raft_story_election *running(struct raft_story *s, struct proc_id candidate)
{
    for (uint32_t i = s->elections_n; i-- > 0;) {
        if (proc_id_eq(s->elections[i].candidate, candidate)) {
            return s->elections[i].is_over ? NULL : &s->elections[i];
        }
    }
    return NULL;
}

static void end_running(struct raft_story *s, struct proc_id candidate, bool died)
{
    struct raft_story_election *one = running(s, candidate);
    if (one != NULL) {
        one->is_over = true;
        one->died = died;
    }
}

/* NULL if the table is full. */
static struct raft_story_election *add(struct raft_story *s, struct raft_story_election election)
{
    end_running(s, election.candidate, false);
    if (s->elections_n == RAFT_STORY_ELECTIONS_MAX) {
        s->is_cut = true;
        return NULL;
    }

    election.facts_before = s->facts_n;
    s->have_stood |= proc_set_of(election.candidate);
    s->elections[s->elections_n] = election;
    return &s->elections[s->elections_n++];
}

static struct raft_story_election *find_or_add(struct raft_story *s, const struct event *e,
                                               struct proc_id candidate, int64_t term,
                                               bool pre_vote)
{
    struct raft_story_election *one = find(s, candidate, term, pre_vote);
    if (one != NULL) {
        return one;
    }
    return add(s, (struct raft_story_election){.term = term,
                                               .began = raft_story_moment(e),
                                               .candidate = candidate,
                                               .pre_vote = pre_vote});
}

static void take_start(struct raft_story *s, const struct event *e)
{
    const enum raft_cause cause = raft_cause_of(e);
    const bool by_step = cause == RAFT_CAUSE_ORDER || cause == RAFT_CAUSE_ALONE ||
                         (cause == RAFT_CAUSE_HANDOVER && proc_set_has(s->handed_to, e->proc));
    (void)add(s, (struct raft_story_election){.term = event_raft_stands_term(e),
                                              .began = raft_story_moment(e),
                                              .candidate = e->proc,
                                              .pre_vote = e->epoch != 0,
                                              .cause = cause,
                                              .by_step = by_step});
}

static void take_end(struct raft_story *s, const struct event *e)
{
    struct raft_story_election *one = find(s, e->proc, event_raft_stood_term(e), e->epoch != 0);

    /* Late votes may win an election that had ended. A pre-vote ends once; a second end is that of
     * a round for which the table had no room. A fault is listed before the events of its instant,
     * so the candidate may seem to have died first. */
    if (one != NULL && (one->end == RAFT_CAUSE_NONE || !one->pre_vote)) {
        one->is_over = true;
        one->died = false;
        one->end = raft_cause_of(e);
        one->won = one->end == RAFT_CAUSE_WON;
        one->counted = event_raft_stood_votes(e) & (one->asked | proc_set_of(e->proc));
    }
}

static void take_request_for_vote(struct raft_story *s, const struct event *e)
{
    struct raft_story_election *one =
        find_or_add(s, e, e->proc, event_raft_ask_term(e), is_pre_vote(e));
    if (one != NULL) {
        one->asked |= proc_set_of(e->peer);
    }
}

static void take_vote(struct raft_story *s, const struct event *e)
{
    struct raft_story_election *one =
        find_or_add(s, e, e->peer, event_raft_vote_term(e), is_pre_vote(e));
    if (one == NULL || event_raft_vote_ballot(e) >= BALLOT_COUNT) {
        return;
    }

    /* A request may arrive twice, but a vote is not taken back. */
    const bool has_voted = !one->pre_vote && proc_set_has(raft_story_votes(one), e->proc);
    if (!has_voted && !(one->won && proc_set_has(one->answered, e->proc))) {
        one->answered |= proc_set_of(e->proc);
        one->ballots[e->proc.v] = event_raft_vote_ballot(e);
        one->answers[e->proc.v] = raft_story_moment(e);
    }
}

/* A sole voter leads without asking. */
static void take_leader(struct raft_story *s, const struct event *e)
{
    struct raft_story_election *one = find_or_add(s, e, e->proc, event_raft_state_term(e), false);
    if (one != NULL) {
        one->won = one->is_over = true;
    }
}

uint64_t raft_story_votes(const struct raft_story_election *election)
{
    uint64_t votes = proc_set_of(election->candidate) | election->counted;
    PROC_SET_EACH (id, election->answered) {
        if (election->ballots[id.v] == BALLOT_GRANTED) {
            votes |= proc_set_of(id);
        }
    }
    return votes;
}

uint32_t raft_story_voters(const struct raft_story_election *election)
{
    return members_count(election->asked | election->answered | proc_set_of(election->candidate));
}

enum raft_story_outcome raft_story_outcome(const struct raft_story_election *election,
                                           const struct topology *t, int64_t end_us)
{
    const uint64_t votes = raft_story_votes(election);
    const uint32_t voters = raft_story_voters(election);
    if (election->won) {
        return RAFT_STORY_WON;
    }
    if (election->pre_vote && election->cause == RAFT_CAUSE_NONE &&
        2 * members_count(votes) > voters) {
        return RAFT_STORY_UNRECORDED;
    }

    const bool has_time =
        end_us - election->began.at_us < t->timers.raft_election.us + t->timers.raft_spread.us;
    const bool can_win = 2 * members_count(election->answered & ~votes) < voters;
    return !election->is_over && has_time && can_win ? RAFT_STORY_OPEN : RAFT_STORY_LOST;
}

/* -- Other facts. -- */

static void note_fact(struct raft_story *s, const struct event *e, int64_t led_term)
{
    if (s->facts_n == RAFT_STORY_FACTS_MAX) {
        s->is_cut = true;
    } else {
        s->facts[s->facts_n++] = (struct raft_story_fact){.event = *e, .led_term = led_term};
    }
}

static void take_plain(struct raft_story *s, const struct event *e)
{
    note_fact(s, e, 0);
}

static void take_snapshot(struct raft_story *s, const struct event *e)
{
    if (strcmp(e->text, "loaded") != 0) {
        note_fact(s, e, 0);
    }
}

static void take_handover(struct raft_story *s, const struct event *e)
{
    const enum raft_cause cause = raft_cause_of(e);
    if (cause == RAFT_CAUSE_ORDER || cause == RAFT_CAUSE_AGAIN || cause == RAFT_CAUSE_LEAVES) {
        s->handed_to |= proc_set_of(e->peer);
    } else if (cause == RAFT_CAUSE_NO_LEASE) {
        s->handed_to &= ~proc_set_of(e->peer);
    }
    note_fact(s, e, 0);
}

static const struct event *find_change(const struct raft_story *s, enum raft_cause cause,
                                       int64_t index, int64_t term)
{
    for (uint32_t i = s->facts_n; i-- > 0;) {
        const struct event *e = &s->facts[i].event;
        if (e->kind == EVENT_RAFT_CHANGE && event_raft_change_index(e) == index &&
            e->epoch == term && raft_cause_of(e) == cause) {
            return e;
        }
    }
    return NULL;
}

const struct event *raft_story_change(const struct raft_story *s, int64_t index, int64_t term)
{
    return find_change(s, RAFT_CAUSE_APPENDED, index, term);
}

/* A later leader that did not know of the commit logs it again. */
static void take_change(struct raft_story *s, const struct event *e)
{
    s->changed |= proc_set_of(e->peer);
    if (raft_cause_of(e) != RAFT_CAUSE_COMMITTED ||
        find_change(s, RAFT_CAUSE_COMMITTED, event_raft_change_index(e), e->epoch) == NULL) {
        note_fact(s, e, 0);
    }
}

static void take_repair(struct raft_story *s, const struct event *e)
{
    for (uint32_t i = s->facts_n; raft_cause_of(e) != RAFT_CAUSE_BEGUN && i-- > 0;) {
        const struct event *start = &s->facts[i].event;
        if (start->kind == e->kind && proc_id_eq(start->proc, e->proc) &&
            proc_id_eq(start->peer, e->peer)) {
            s->facts[i].is_superseded = raft_cause_of(start) == RAFT_CAUSE_BEGUN;
            break;
        }
    }
    note_fact(s, e, 0);
}

static void tell_loss(const struct event *e, char ret[RAFT_FACT_LEN])
{
    const long long first = event_raft_truncated_index(e), n = event_raft_truncated_entries(e);
    const char *to = proc_id_some(e->peer) ? "log" : "snapshot";
    if (n == 1) {
        snprintf(ret, RAFT_FACT_LEN, "loses entry %lld to the leader's %s", first, to);
    } else {
        snprintf(ret, RAFT_FACT_LEN, "loses entries %lld-%lld to the leader's %s", first,
                 first + n - 1, to);
    }
}

bool raft_story_tell(const struct topology *t, const struct raft_story_fact *fact,
                     char ret[RAFT_FACT_LEN])
{
    const struct event *e = &fact->event;
    if (e->kind == EVENT_RAFT_STATE) {
        raft_fact_step_down(fact->led_term, event_raft_state_term(e), ret);
        return true;
    }
    if (e->kind == EVENT_RAFT_TRUNCATED) {
        tell_loss(e, ret);
        return true;
    }
    return !fact->is_superseded && raft_fact_words(t, e, ret);
}

/* -- Members. -- */

static void follow_members(struct raft_story *s, const struct site_state *site,
                           const struct event *e)
{
    int64_t *own = &s->members_indexes[e->proc.v];
    if (e->kind == EVENT_RAFT_MEMBERS) {
        *own = e->epoch;
    } else if (e->kind == EVENT_RAFT_LOG && *own > s->committed_members_index &&
               *own <= event_raft_log_committed(e)) {
        s->committed_members = site->procs[e->proc.v].raft.members;
        s->committed_members_index = *own;
    }
}

uint64_t raft_story_servers(const struct raft_story *s, const struct topology *t)
{
    return design_kind(t, PROC_NODE) | (s->changed & design_nodes(t));
}

enum membership raft_story_membership(const struct raft_story *s, const struct site_state *site,
                                      struct proc_id node)
{
    if (s->members_indexes[node.v] > s->committed_members_index) {
        return members_of(site->procs[node.v].raft.members, node);
    }
    return members_of(s->committed_members_index > 0 ? s->committed_members
                                                     : members_first(site->topology),
                      node);
}

/* -- Logs. -- */

static void note_overwritten(struct raft_story *s, struct raft_story_overwritten *o, int64_t index)
{
    uint32_t place = 0;
    while (place < o->n && o->indexes[place] < index) {
        place++;
    }
    if (place < o->n && o->indexes[place] == index) {
        return;
    }
    if (o->n == RAFT_STORY_OVERWRITTEN_MAX) {
        s->is_cut = true;
        return;
    }

    memmove(o->indexes + place + 1, o->indexes + place, (o->n++ - place) * sizeof o->indexes[0]);
    o->indexes[place] = index;
}

static void take_truncation(struct raft_story *s, const struct event *e)
{
    const int64_t first = event_raft_truncated_index(e);
    const int64_t n = event_raft_truncated_entries(e);
    if (first <= 0 || first > INT64_MAX / 2 || n <= 0 || n > INT64_MAX / 2) {
        return; /* the file is damaged */
    }

    for (int64_t i = 0; i < n && i <= RAFT_STORY_OVERWRITTEN_MAX; i++) {
        note_overwritten(s, &s->overwritten[e->proc.v], first + i);
    }
    note_fact(s, e, 0);
}

/* The log begins anew after a snapshot, which holds only committed entries. If the old log differs
 * from those, the snapshot is a leader's, and the rest of the old log is lost. */
static void take_new_log(struct raft_story *s, const struct event *e)
{
    const struct raft_logs_terms *old = &s->logs.nodes[e->proc.v].log;
    const int64_t first = raft_logs_conflict(old, &s->committed);
    if (first <= event_raft_entry_index(e)) {
        take_truncation(s, &(struct event){.kind = EVENT_RAFT_TRUNCATED,
                                           .proc = e->proc,
                                           .at = e->at,
                                           .incarnation = e->incarnation,
                                           .seq = e->seq,
                                           .value = first,
                                           .value2 = raft_logs_last(old) - first + 1});
    }
}

static uint32_t place_of_content(const struct raft_story *s, int64_t index, int64_t term)
{
    for (uint32_t i = s->contents_n; i-- > 0;) {
        if (s->contents[i].index == index && s->contents[i].term == term) {
            return i;
        }
    }
    return s->contents_n;
}

const struct raft_logs_content *raft_story_content(const struct raft_story *s, int64_t index,
                                                   int64_t term)
{
    const uint32_t place = place_of_content(s, index, term);
    return place < s->contents_n ? &s->contents[place] : NULL;
}

/* Under load, a node leaves out the content; another one may log it. */
static void take_content(struct raft_story *s, const struct event *e)
{
    if (s->contents_n == RAFT_STORY_CONTENTS_MAX || e->epoch >= LOG_ENTRY_COUNT) {
        return;
    }

    const int64_t index = event_raft_entry_index(e), term = event_raft_entry_term(e);
    const uint32_t place = place_of_content(s, index, term);
    struct raft_logs_content *c = &s->contents[place];
    s->contents_n = max(s->contents_n, place + 1);
    if (c->text[0] == '\0') {
        *c = (struct raft_logs_content){
            .index = index, .term = term, .kind = (enum log_entry)e->epoch};
        memcpy(c->text, e->text, sizeof c->text);
    }
}

static void take_commit(struct raft_story *s, const struct event *e)
{
    const struct raft_logs_terms *log = &s->logs.nodes[e->proc.v].log;
    for (const struct raft_logs_run *run = log->runs; run < log->runs + log->runs_n; run++) {
        const int64_t last = min(run->last, event_raft_log_committed(e));
        const int64_t known = raft_logs_last(&s->committed);
        if (last > known && last >= log->first && log->first <= max(known, 0) + 1) {
            raft_logs_append(&s->committed, last, run->term);
        }
    }
}

static void take_state(struct raft_story *s, const struct event *e)
{
    const int64_t term = event_raft_state_term(e);
    const int64_t led = s->led_terms[e->proc.v];
    if (led != 0 && event_raft_state_state(e) == RAFT_STATE_FOLLOWER) {
        note_fact(s, e, led);
    }
    s->led_terms[e->proc.v] = 0;

    if (event_raft_state_state(e) == RAFT_STATE_LEADER) {
        s->led_terms[e->proc.v] = term;
        take_leader(s, e);
    } else if (event_raft_state_state(e) == RAFT_STATE_FOLLOWER) {
        end_running(s, e->proc, false);
    }
}

static void take_process_start(struct raft_story *s, const struct event *e)
{
    s->starts[e->proc.v] = raft_story_moment(e);
    s->members_indexes[e->proc.v] = s->led_terms[e->proc.v] = 0;
    s->hung &= ~proc_set_of(e->proc);
}

/* A node that hangs until the end of a run looks as if it had been killed from outside. */
static void take_fault(struct raft_story *s, const struct event *e)
{
    const struct fault_row *row = fault_row(event_fault(e));
    if (event_fault_is_outside(e) || row->target != FAULT_TARGET_PROCESS) {
        return;
    }

    if (row->life == FAULT_LIFE_SLEEPS && e->kind == EVENT_FAULT) {
        s->hung |= proc_set_of(e->peer);
    } else if (row->life == FAULT_LIFE_SLEEPS || row->life == FAULT_LIFE_ENDS) {
        s->hung &= ~proc_set_of(e->peer);
    }
}

static void take_deaths(struct raft_story *s, const struct site_state *site)
{
    PROC_SET_EACH (id, s->have_stood & ~s->hung) {
        if (!site->procs[id.v].life.runs) {
            s->have_stood &= ~proc_set_of(id);
            s->led_terms[id.v] = 0;
            end_running(s, id, true);
        }
    }
}

void raft_story_take(struct raft_story *s, const struct site_state *site, const struct event *e)
{
    if (event_is_fault(e)) {
        take_fault(s, e);
    }
    take_deaths(s, site);
    if (e->proc.v > NODES_MAX || e->peer.v > NODES_MAX) {
        return;
    }

    if (e->kind == EVENT_RAFT_ENTRY && event_raft_entry_term(e) == 0) {
        take_new_log(s, e);
    } else if (e->kind == EVENT_RAFT_ENTRY) {
        take_content(s, e);
    }
    raft_logs_take(&s->logs, site, e);
    follow_members(s, site, e);

    static void (*const takers[EVENT_COUNT])(struct raft_story *s, const struct event *e) = {
        [EVENT_PROCESS_START] = take_process_start,
        [EVENT_RAFT_STANDS] = take_start,
        [EVENT_RAFT_ASK] = take_request_for_vote,
        [EVENT_RAFT_VOTE] = take_vote,
        [EVENT_RAFT_STOOD] = take_end,
        [EVENT_RAFT_STATE] = take_state,
        [EVENT_RAFT_HANDOVER] = take_handover,
        [EVENT_RAFT_CHANGE] = take_change,
        [EVENT_RAFT_DECLINED] = take_plain,
        [EVENT_RAFT_SNAPSHOT] = take_snapshot,
        [EVENT_RAFT_SNAPSHOT_SENT] = take_plain,
        [EVENT_RAFT_REPAIR] = take_repair,
        [EVENT_RAFT_CAUGHT_UP] = take_plain,
        [EVENT_RAFT_TRUNCATED] = take_truncation,
        [EVENT_RAFT_LOG] = take_commit};
    if (takers[e->kind] != NULL) {
        takers[e->kind](s, e);
    }
}

/* -- Requests. -- */

void raft_story_take_request(struct raft_story *s, const struct request *r)
{
    if (!r->by_hand) {
        return;
    }

    for (uint32_t i = s->requests_n; i-- > 0;) {
        if (s->requests[i].nth == r->nth) {
            s->requests[i] = *r;
            return;
        }
    }

    if (s->requests_n == RAFT_STORY_REQUESTS_MAX) {
        s->is_cut = true;
    } else {
        s->requests[s->requests_n++] = *r;
    }
}

static bool asks_the_same(const struct request *a, const struct request *b)
{
    return a->kind == b->kind && strcmp(a->key, b->key) == 0 &&
           (a->kind != REQUEST_WRITE || strcmp(a->value, b->value) == 0);
}

/* Give the step the first logged request that is like its own, not older, and not taken. */
static void match(struct raft_story *s, struct request *own, bool *taken)
{
    for (uint32_t i = 0; i < s->requests_n; i++) {
        const struct request *logged = &s->requests[i];
        if (!taken[i] && proc_id_eq(logged->node, own->node) && logged->asked_us >= own->asked_us &&
            asks_the_same(logged, own)) {
            const int64_t asked_us = own->asked_us;
            const uint32_t played = own->played;
            taken[i] = true;
            *own = *logged;
            own->asked_us = asked_us;
            own->played = played;
            return;
        }
    }
}

static void insert_request(struct raft_story *s, const struct request *r)
{
    if (s->requests_n == RAFT_STORY_REQUESTS_MAX) {
        s->is_cut = true;
        return;
    }

    uint32_t place = s->requests_n++;
    for (; place > 0 && s->requests[place - 1].asked_us > r->asked_us; place--) {
        s->requests[place] = s->requests[place - 1];
    }
    s->requests[place] = *r;
}

/* A node that hung gets its requests when it wakes up, or never. So the steps that found their node
 * running choose first: a lost read must not take the answer to a later one. */
void raft_story_match(struct raft_story *s, struct raft_story_asked *asked, uint32_t n,
                      bool keeps_others)
{
    bool taken[RAFT_STORY_REQUESTS_MAX] = {false};
    for (int ran = 1; ran >= 0; ran--) {
        for (struct raft_story_asked *a = asked; a < asked + n; a++) {
            if (a->node_ran == (ran == 1) && a->request.answered_us == REQUEST_NEVER) {
                match(s, &a->request, taken);
            }
        }
    }

    uint32_t others = 0;
    for (uint32_t i = 0; i < s->requests_n && keeps_others; i++) {
        if (!taken[i]) {
            s->requests[others++] = s->requests[i];
        }
    }

    s->requests_n = others;
    for (uint32_t i = 0; i < n; i++) {
        insert_request(s, &asked[i].request);
    }
}
