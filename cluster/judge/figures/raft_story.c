#include "cluster/judge/figures/raft_story.h"

#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

#define PRE_VOTE "pre-vote"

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

static void end_attempts(struct raft_story *s, struct proc_id candidate, enum raft_story_end end)
{
    for (uint32_t i = s->elections_n; i-- > 0;) {
        struct raft_story_election *one = &s->elections[i];
        if (proc_id_eq(one->candidate, candidate)) {
            if (one->end == RAFT_STORY_STANDS) {
                one->end = end;
            }
            return; /* this one has ended those before it */
        }
    }
}

/* NULL if the table is full. */
static struct raft_story_election *add(struct raft_story *s, struct raft_story_election election)
{
    end_attempts(s, election.candidate, RAFT_STORY_STOOD_AGAIN);
    if (s->elections_n == RAFT_STORY_ELECTIONS_MAX) {
        s->is_cut = true;
        return NULL;
    }

    election.ordered = election.ordered || proc_set_has(s->ordered, election.candidate);
    s->ordered &= ~proc_set_of(election.candidate);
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
    return add(s,
               (struct raft_story_election){
                   .term = term, .at_us = e->at.us, .candidate = candidate, .pre_vote = pre_vote});
}

static void take_ask(struct raft_story *s, const struct event *e)
{
    struct raft_story_election next = {.term = event_raft_ask_term(e),
                                       .at_us = e->at.us,
                                       .candidate = e->proc,
                                       .pre_vote = is_pre_vote(e)};
    struct raft_story_election *one = find(s, e->proc, next.term, next.pre_vote);
    struct raft_story_election *trial = find(s, e->proc, next.term, true);

    /* A candidate asks for votes once it has won the pre-vote. */
    if (trial != NULL && !next.pre_vote) {
        trial->won = true;
        next.ordered = trial->ordered;
    }

    if (one == NULL || (next.pre_vote && proc_set_has(s->ordered, e->proc))) {
        one = add(s, next);
    }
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
        one->answered_us[e->proc.v] = e->at.us;
    }
}

/* A sole voter leads without asking. */
static void take_leader(struct raft_story *s, const struct event *e)
{
    struct raft_story_election *one = find_or_add(s, e, e->proc, event_raft_state_term(e), false);
    if (one != NULL) {
        one->won = true;
    }
}

uint64_t raft_story_votes(const struct raft_story_election *election)
{
    uint64_t votes = proc_set_of(election->candidate);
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

bool raft_story_is_open(const struct raft_story_election *election, const struct topology *t,
                        int64_t end_us)
{
    const uint32_t refusals = members_count(election->answered & ~raft_story_votes(election));
    return !election->won && election->end == RAFT_STORY_STANDS &&
           2 * refusals < raft_story_voters(election) &&
           end_us - election->at_us < t->timers.raft_election.us + t->timers.raft_spread.us;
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

static void note_loss(struct raft_story *s, struct raft_story_loss loss)
{
    for (int64_t i = 0; i <= loss.last - loss.first && i <= RAFT_STORY_OVERWRITTEN_MAX; i++) {
        note_overwritten(s, &s->overwritten[loss.node.v], loss.first + i);
    }

    if (s->losses_n == RAFT_STORY_LOSSES_MAX) {
        s->is_cut = true;
    } else {
        s->losses[s->losses_n++] = loss;
    }
}

static void take_truncation(struct raft_story *s, const struct event *e)
{
    const int64_t first = event_raft_truncated_index(e);
    const int64_t n = event_raft_truncated_entries(e);
    if (first <= 0 || first > INT64_MAX / 2 || n <= 0 || n > INT64_MAX / 2) {
        return; /* the file is damaged */
    }

    note_loss(s, (struct raft_story_loss){e->at.us, first, first + n - 1, e->proc, false});
}

/* The log begins anew after a snapshot, which holds only committed entries. If the old log differs
 * from those, the snapshot is a leader's, and the rest of the old log is lost. */
static void take_new_log(struct raft_story *s, const struct event *e)
{
    const struct raft_logs_terms *old = &s->logs.nodes[e->proc.v].log;
    const int64_t first = raft_logs_conflict(old, &s->committed);
    if (first <= event_raft_entry_index(e)) {
        note_loss(s, (struct raft_story_loss){e->at.us, first, raft_logs_last(old), e->proc, true});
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

static void note_turn(struct raft_story *s, const struct event *e, enum raft_story_turn_kind kind,
                      int64_t number)
{
    if (s->turns_n < RAFT_STORY_TURNS_MAX) {
        s->turns[s->turns_n++] = (struct raft_story_turn){kind, e->at.us, number, e->proc};
    }
}

static void take_snapshot(struct raft_story *s, const struct event *e)
{
    if (strcmp(e->text, "taken") == 0) {
        note_turn(s, e, RAFT_STORY_SNAPSHOT, event_raft_snapshot_index(e));
    } else if (strcmp(e->text, "installed") == 0) {
        note_turn(s, e, RAFT_STORY_INSTALLED, event_raft_snapshot_index(e));
    }
}

static void take_state(struct raft_story *s, const struct event *e)
{
    const int64_t term = event_raft_state_term(e);
    const int64_t led = s->led_terms[e->proc.v];
    if (led != 0 && event_raft_state_state(e) == RAFT_STATE_FOLLOWER) {
        note_turn(s, e, term > led ? RAFT_STORY_DEPOSED : RAFT_STORY_RESIGNED, term);
    }
    s->led_terms[e->proc.v] = 0;

    if (event_raft_state_state(e) == RAFT_STATE_LEADER) {
        s->led_terms[e->proc.v] = term;
        take_leader(s, e);
    } else if (event_raft_state_state(e) == RAFT_STATE_FOLLOWER) {
        end_attempts(s, e->proc, RAFT_STORY_FOLLOWED);
    }
}

static void take_deaths(struct raft_story *s, const struct site_state *site)
{
    PROC_SET_EACH (id, s->have_stood) {
        if (!site->procs[id.v].life.runs) {
            s->have_stood &= ~proc_set_of(id);
            s->led_terms[id.v] = 0;
            end_attempts(s, id, RAFT_STORY_DIED);
        }
    }
}

void raft_story_take(struct raft_story *s, const struct site_state *site, const struct event *e)
{
    take_deaths(s, site);
    if (e->proc.v > NODES_MAX || e->peer.v > NODES_MAX) {
        return;
    }

    if (e->kind == EVENT_RAFT_ENTRY && event_raft_entry_term(e) == 0) {
        take_new_log(s, e);
    }
    raft_logs_take(&s->logs, site, e);

    if (e->kind == EVENT_RAFT_TIMEOUT) {
        s->ordered |= proc_set_of(e->proc);
    } else if (e->kind == EVENT_RAFT_ASK) {
        take_ask(s, e);
    } else if (e->kind == EVENT_RAFT_VOTE) {
        take_vote(s, e);
    } else if (e->kind == EVENT_RAFT_STATE) {
        take_state(s, e);
    } else if (e->kind == EVENT_RAFT_TRUNCATED) {
        take_truncation(s, e);
    } else if (e->kind == EVENT_RAFT_LOG) {
        take_commit(s, e);
    } else if (e->kind == EVENT_RAFT_SNAPSHOT) {
        take_snapshot(s, e);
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
            taken[i] = true;
            *own = *logged;
            own->asked_us = asked_us;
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
