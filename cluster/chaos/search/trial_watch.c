#include "cluster/chaos/search/trial_watch.h"

#include "node/base/event_values.h"
#include "node/base/fault_event.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

static void see(struct trial_watch *w, enum trial_watch_sight sight, const struct event *e)
{
    struct trial_watch_seen *seen = &w->seen[sight];
    if (seen->n++ == 0) {
        seen->first_server = e->proc;
        seen->first_us = e->at.us;
        seen->timers = w->timers;
    }
    seen->server = e->proc;
}

static bool is_server(struct proc_id id)
{
    return id.v >= 1 && id.v <= TRIAL_SERVERS_MAX;
}

static bool is_watched(int64_t index)
{
    return index > 0 && index < TRIAL_WATCH_ENTRIES;
}

/* -- Elections. -- */

static void take_state(struct trial_watch *w, struct trial_watch_server *s, const struct event *e)
{
    s->term = event_raft_state_term(e);
    s->leads = event_raft_state_state(e) == RAFT_STATE_LEADER;
    if (!s->leads) {
        return;
    }

    s->led_term = s->term;
    see(w, TRIAL_WATCH_ELECTED, e);
    if (s->outvotes_in == s->term) {
        see(w, TRIAL_WATCH_SHORTER_LOG_WINS, e);
    }

    for (size_t v = 1; v <= TRIAL_SERVERS_MAX; v++) {
        const struct trial_watch_server *other = &w->servers[v];
        if (other != s && other->led_term == s->term) {
            see(w, TRIAL_WATCH_TERM_WON_TWICE, e);
        } else if (other != s && other->leads) {
            see(w, TRIAL_WATCH_TWO_LEADERS, e);
        }
    }
}

/* Whether no candidate could win the term, even with all votes that are not given yet. */
static bool is_split(const struct trial_watch *w, int64_t term)
{
    uint64_t backers[TRIAL_SERVERS_MAX + 1] = {0};
    uint64_t undecided = w->members.voters;
    PROC_SET_EACH (voter, w->members.voters) {
        const struct trial_watch_server *s = &w->servers[voter.v];
        if (s->vote_term == term) {
            backers[s->vote.v] |= proc_set_of(voter);
            undecided &= ~proc_set_of(voter);
        }
    }

    for (size_t v = 1; v <= TRIAL_SERVERS_MAX; v++) {
        if (members_majority(w->members, backers[v] | undecided)) {
            return false;
        }
    }
    return true;
}

static void take_vote(struct trial_watch *w, struct trial_watch_server *s, const struct event *e)
{
    const int64_t term = event_raft_voted_term(e);
    if (!is_server(e->peer) || (s->vote_term == term && proc_id_eq(s->vote, e->peer))) {
        return;
    }

    s->vote = e->peer;
    s->vote_term = term;
    if (proc_id_eq(e->peer, e->proc)) {
        if (!s->is_told_to_stand) {
            w->timers = (struct trial_watch_timers){w->timers.n + 1, e->proc, e->at.us};
        }
        s->is_told_to_stand = false;
    } else {
        see(w, TRIAL_WATCH_VOTED, e);
    }

    if (s->last > w->servers[e->peer.v].last) {
        w->servers[e->peer.v].outvotes_in = term;
    }
    if (is_split(w, term)) {
        see(w, TRIAL_WATCH_SPLIT_VOTE, e);
    }
}

/* -- Logs. -- */

static void take_entry(struct trial_watch *w, struct trial_watch_server *s, const struct event *e)
{
    const int64_t index = event_raft_entry_index(e);
    const int64_t term = event_raft_entry_term(e);
    if (term == 0) {
        memset(s->terms, 0, sizeof s->terms);
        s->stored = s->committed = 0;
    }

    s->last = index;
    s->stored = min(s->stored, max(index - 1, 0));
    if (term == 0 || !is_watched(index)) {
        return;
    }

    s->terms[index] = term;
    s->on_majority[index] = false;
    if (s->term != 0) {
        see(w, s->leads ? TRIAL_WATCH_APPENDED : TRIAL_WATCH_RECEIVED, e);
    }
}

static void count_copies(struct trial_watch *w, int64_t index, const struct event *e)
{
    const int64_t term = w->servers[e->proc.v].terms[index];
    uint64_t holders = 0;
    PROC_SET_EACH (voter, w->members.voters) {
        const struct trial_watch_server *s = &w->servers[voter.v];
        if (term != 0 && s->stored >= index && s->terms[index] == term) {
            holders |= proc_set_of(voter);
        }
    }
    if (!members_majority(w->members, holders)) {
        return;
    }

    bool is_new = true;
    PROC_SET_EACH (holder, holders) {
        is_new = is_new && !w->servers[holder.v].on_majority[index];
        w->servers[holder.v].on_majority[index] = true;
    }
    if (is_new && index > 1) {
        see(w, TRIAL_WATCH_ON_MAJORITY, e);
    }
}

static void look_for_loss(struct trial_watch *w, int64_t index, const struct event *e)
{
    if (w->committed[index].is_contested && w->committed[index].is_acknowledged) {
        see(w, TRIAL_WATCH_LOST_WRITE, e);
    }
}

static void commit(struct trial_watch *w, int64_t index, const struct event *e)
{
    const int64_t term = w->servers[e->proc.v].terms[index];
    if (w->committed[index].term == 0) {
        w->committed[index].term = term;
    } else if (term != 0 && term != w->committed[index].term) {
        w->committed[index].is_contested = true;
        look_for_loss(w, index, e);
    }
}

static void take_marks(struct trial_watch *w, struct trial_watch_server *s, const struct event *e)
{
    const int64_t stored_before = s->stored;
    s->stored = event_raft_log_stored(e);
    for (int64_t index = stored_before + 1; index <= s->stored && is_watched(index); index++) {
        count_copies(w, index, e);
    }

    const int64_t committed = event_raft_log_committed(e);
    for (int64_t index = s->committed + 1; index <= committed && is_watched(index); index++) {
        commit(w, index, e);
    }
    if (s->leads && committed > s->committed) {
        see(w, TRIAL_WATCH_COMMITTED, e);
    }
    s->committed = committed;
}

static void take_overwrite(struct trial_watch *w, const struct trial_watch_server *s,
                           const struct event *e)
{
    const int64_t first = event_raft_truncated_index(e);
    see(w, TRIAL_WATCH_OVERWRITTEN, e);
    if (is_watched(first) && s->on_majority[first]) {
        see(w, TRIAL_WATCH_OVERWRITTEN_ON_MAJORITY, e);
    }
}

/* -- Requests. Their texts are NUMBER=VALUE, or the number alone. -- */

static bool is_write(const struct trial_watch_request *r)
{
    return r->asked.kind == EVENT_FORWARD_ASKED;
}

static bool has_same_number(const struct event *a, const struct event *b)
{
    const size_t length = strcspn(a->text, "=");
    return length == strcspn(b->text, "=") && memcmp(a->text, b->text, length) == 0;
}

static void take_question(struct trial_watch *w, const struct event *e)
{
    struct trial_watch_request request = {.asked = *e, .is_open = true};
    int64_t newest_index = 0;
    for (uint32_t i = 0; i < w->requests_n; i++) {
        if (w->requests[i].index > newest_index && has_same_number(&w->requests[i].asked, e)) {
            newest_index = w->requests[i].index;
            request.newest = i + 1;
        }
    }

    ASSERT(w->requests_n < TRIAL_STEPS_MAX);
    w->requests[w->requests_n++] = request;
}

static void end_write(struct trial_watch *w, struct trial_watch_request *r, const struct event *e)
{
    if (e->reason != REASON_NONE) {
        return;
    }

    r->index = e->epoch;
    see(w, TRIAL_WATCH_ANSWERED, e);
    if (is_watched(r->index)) {
        w->committed[r->index].is_acknowledged = true;
        look_for_loss(w, r->index, e);
    }
}

static void end_read(struct trial_watch *w, const struct trial_watch_request *r,
                     const struct event *e)
{
    if (e->reason != REASON_NONE || r->newest == 0) {
        return;
    }

    const struct trial_watch_request *write = &w->requests[r->newest - 1];
    if (e->epoch < write->index && strcmp(e->text, write->asked.text) != 0) {
        see(w, TRIAL_WATCH_STALE_READ, e);
        if (!event_forward_read_answered_local(e)) {
            see(w, TRIAL_WATCH_STALE_LINEARIZABLE_READ, e);
        }
    }
}

static void take_answer(struct trial_watch *w, const struct event *e)
{
    for (struct trial_watch_request *r = w->requests; r < w->requests + w->requests_n; r++) {
        if (!r->is_open || !proc_id_eq(r->asked.proc, e->proc) ||
            event_request(&r->asked) != event_request(e)) {
            continue;
        }

        r->is_open = false;
        if (is_write(r)) {
            end_write(w, r, e);
        } else {
            end_read(w, r, e);
        }
    }
}

/* Of two writes of one value, nobody can tell which was applied. */
static void take_application(struct trial_watch *w, const struct event *e)
{
    struct trial_watch_request *write = NULL;
    uint32_t alike = 0;
    for (struct trial_watch_request *r = w->requests; r < w->requests + w->requests_n; r++) {
        if (is_write(r) && strcmp(r->asked.text, e->text) == 0) {
            write = r;
            alike++;
        }
    }
    if (alike != 1) {
        return;
    }

    if (proc_set_has(write->appliers, e->proc)) {
        see(w, TRIAL_WATCH_DOUBLED_WRITE, e);
    }
    if (write->is_unanswered) {
        see(w, TRIAL_WATCH_UNANSWERED_SURVIVES, e);
    }
    write->appliers |= proc_set_of(e->proc);
}

/* -- Events. -- */

static void take_death(struct trial_watch *w, struct proc_id id)
{
    w->servers[id.v].leads = false;
    w->servers[id.v].term = 0;
    for (struct trial_watch_request *r = w->requests; r < w->requests + w->requests_n; r++) {
        r->appliers &= ~proc_set_of(id);
        if (r->is_open && proc_id_eq(r->asked.proc, id)) {
            r->is_open = false;
            r->is_unanswered = true;
        }
    }
}

static void take(struct trial_watch *w, struct trial_watch_server *s, const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_PROCESS_STOP:
        take_death(w, e->proc);
        break;
    case EVENT_RAFT_TIMEOUT:
        s->is_told_to_stand = true;
        break;
    case EVENT_RAFT_STATE:
        take_state(w, s, e);
        break;
    case EVENT_RAFT_VOTED:
        take_vote(w, s, e);
        break;
    case EVENT_RAFT_MEMBERS:
        w->members.voters = (uint64_t)event_raft_members_voters(e);
        break;
    case EVENT_RAFT_ENTRY:
        take_entry(w, s, e);
        break;
    case EVENT_RAFT_LOG:
        take_marks(w, s, e);
        break;
    case EVENT_RAFT_TRUNCATED:
        take_overwrite(w, s, e);
        break;
    case EVENT_RAFT_SNAPSHOT:
        if (strcmp(e->text, "installed") == 0) {
            see(w, TRIAL_WATCH_SNAPSHOT_INSTALLED, e);
        }
        break;
    case EVENT_FORWARD_ASKED:
    case EVENT_FORWARD_READ_ASKED:
        take_question(w, e);
        break;
    case EVENT_FORWARD_ANSWERED:
    case EVENT_FORWARD_READ_ANSWERED:
        take_answer(w, e);
        break;
    case EVENT_CONFIG_WRITTEN:
        take_application(w, e);
        break;
    default:
        break;
    }
}

void trial_watch_look(struct trial_watch *w, const struct sim_world *world)
{
    const struct sim_history *h = sim_world_recording(world);
    if (w->read == 0) {
        w->members = members_first(sim_world_topology(world));
    }

    for (; w->read < h->events_n; w->read++) {
        const struct event *e = &h->events[w->read];
        if (is_server(e->proc)) {
            take(w, &w->servers[e->proc.v], e);
        } else if (e->kind == EVENT_FAULT && is_server(e->peer) &&
                   fault_row(fault_event_read(e).kind)->life == FAULT_LIFE_ENDS) {
            take_death(w, e->peer);
        }
    }
}
