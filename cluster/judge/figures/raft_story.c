#include "cluster/judge/figures/raft_story.h"

#include "node/base/event_values.h"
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

/* NULL if the table is full. */
static struct raft_story_election *find_or_add(struct raft_story *s, struct proc_id candidate,
                                               int64_t term, bool pre_vote)
{
    struct raft_story_election *one = find(s, candidate, term, pre_vote);
    if (one != NULL) {
        return one;
    }
    if (s->elections_n == RAFT_STORY_ELECTIONS_MAX) {
        s->is_cut = true;
        return NULL;
    }

    one = &s->elections[s->elections_n++];
    *one = (struct raft_story_election){.term = term, .candidate = candidate, .pre_vote = pre_vote};
    return one;
}

static void take_ask(struct raft_story *s, const struct event *e)
{
    const int64_t term = event_raft_ask_term(e);
    struct raft_story_election *one = find_or_add(s, e->proc, term, is_pre_vote(e));
    if (one != NULL) {
        one->asked |= proc_set_of(e->peer);
    }

    /* A candidate asks for votes once it has won the pre-vote. */
    struct raft_story_election *trial = find(s, e->proc, term, true);
    if (trial != NULL && !is_pre_vote(e)) {
        trial->won = true;
    }
}

static void take_vote(struct raft_story *s, const struct event *e)
{
    struct raft_story_election *one =
        find_or_add(s, e->peer, event_raft_vote_term(e), is_pre_vote(e));
    if (one == NULL || event_raft_vote_ballot(e) >= BALLOT_COUNT) {
        return;
    }

    /* A request may arrive twice, but a vote is not taken back. */
    const bool has_voted = !one->pre_vote && proc_set_has(raft_story_votes(one), e->proc);
    if (!has_voted && !(one->won && proc_set_has(one->answered, e->proc))) {
        one->answered |= proc_set_of(e->proc);
        one->ballots[e->proc.v] = event_raft_vote_ballot(e);
    }
}

/* A sole voter leads without asking. */
static void take_leader(struct raft_story *s, const struct event *e)
{
    struct raft_story_election *one = find_or_add(s, e->proc, event_raft_state_term(e), false);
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
    if (first <= 0 || first > INT64_MAX / 2) {
        return; /* the file is damaged */
    }

    for (int64_t i = 0; i < n && i <= RAFT_STORY_OVERWRITTEN_MAX; i++) {
        note_overwritten(s, &s->overwritten[e->proc.v], first + i);
    }
}

void raft_story_take(struct raft_story *s, const struct site_state *site, const struct event *e)
{
    if (e->proc.v > NODES_MAX || e->peer.v > NODES_MAX) {
        return;
    }

    raft_logs_take(&s->logs, site, e);
    if (e->kind == EVENT_RAFT_ASK) {
        take_ask(s, e);
    } else if (e->kind == EVENT_RAFT_VOTE) {
        take_vote(s, e);
    } else if (e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER) {
        take_leader(s, e);
    } else if (e->kind == EVENT_RAFT_TRUNCATED) {
        take_truncation(s, e);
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

/* A node that hung gets its requests when it wakes up, in their order. Each that it has logged
 * stands for only one of them. */
static bool match_heard_later(struct raft_story *s, const struct request *r)
{
    if (r->node.v > NODES_MAX) {
        return false;
    }

    uint64_t *next = &s->unmatched_nth[r->node.v];
    for (const struct request *other = s->requests; other < s->requests + s->requests_n; other++) {
        if (!other->by_hand || other->asked_us < r->asked_us || other->nth < *next ||
            !proc_id_eq(other->node, r->node)) {
            continue;
        }
        if (!asks_the_same(other, r)) {
            return false;
        }

        *next = other->nth + 1;
        return true;
    }
    return false;
}

bool raft_story_add_unheard(struct raft_story *s, const struct request *r)
{
    if (r->answered_us == REQUEST_NEVER && match_heard_later(s, r)) {
        return false;
    }
    if (s->requests_n == RAFT_STORY_REQUESTS_MAX) {
        s->is_cut = true;
        return false;
    }

    uint32_t place = s->requests_n++;
    for (; place > 0 && s->requests[place - 1].asked_us > r->asked_us; place--) {
        s->requests[place] = s->requests[place - 1];
    }
    s->requests[place] = *r;
    return true;
}
