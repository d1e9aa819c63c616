#include "cluster/judge/judgement/words/breaches.h"

#include "cluster/judge/check/check.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/event_values.h"
#include "node/base/members.h"
#include "node/base/proc_set.h"

#include <string.h>

bool breaches_includes(const struct check_result *result)
{
    const bool is_safety = check_is_basic(result) || strcmp(result->id, "REG-3") == 0;
    return is_safety && result->verdict == VERDICT_FAIL && result->example.at_us != 0;
}

static bool is_win(const struct event *e)
{
    return e->kind == EVENT_RAFT_STATE && event_raft_state_state(e) == RAFT_STATE_LEADER;
}

/* The election that the example's node won at the example's moment; NULL if it won none. */
static const struct event *find_win(const struct history *h, const struct check_example *example)
{
    for (size_t i = history_from(h, example->at_us);
         i < h->events_n && h->events[i].at.us == example->at_us; i++) {
        if (is_win(&h->events[i]) && proc_id_eq(h->events[i].proc, example->proc)) {
            return &h->events[i];
        }
    }
    return NULL;
}

/* The winner, and those who have logged a vote for it. */
static uint64_t voters_of(const struct history *h, const struct event *win)
{
    uint64_t voters = proc_set_of(win->proc);
    for (const struct event *e = h->events; e < win; e++) {
        if (e->kind == EVENT_RAFT_VOTE && proc_id_eq(e->peer, win->proc) &&
            event_raft_vote_term(e) == event_raft_state_term(win) &&
            event_raft_vote_ballot(e) == BALLOT_GRANTED && strncmp(e->text, "pre-", 4) != 0) {
            voters |= proc_set_of(e->proc);
        }
    }
    return voters;
}

/* The check says only that a term has two leaders. Add who they are, and who made that possible. */
static void add_rival(json_t *text, const struct history *h, const struct event *win)
{
    const struct topology *t = h->topology;
    const struct event *rival = h->events;
    while (rival < win && !(is_win(rival) && !proc_id_eq(rival->proc, win->proc) &&
                            event_raft_state_term(rival) == event_raft_state_term(win))) {
        rival++;
    }
    if (rival == win) {
        return;
    }

    char names[MEMBERS_NAMES_LEN];
    const uint64_t twice = voters_of(h, rival) & voters_of(h, win);
    json_text_add(text, ", %s and %s. ", topology_name(t, rival->proc),
                  topology_name(t, win->proc));
    if (twice != 0) {
        json_text_add(text, "%s voted for both", members_names(t, twice, names));
    } else {
        json_text_add(text, "One has counted a vote that it did not get in this term");
    }
}

static json_t *breach_json(const struct history *h, const struct check_result *r)
{
    json_t *text = json_text_of(r->observed);
    json_t *breach =
        json_pack("{s:s, s:o, s:o, s:I}", "check", r->id, "rule", json_text_of(r->title), "text",
                  text, "at_us", (json_int_t)r->example.at_us);
    if (proc_id_some(r->example.proc)) {
        json_object_set_new(breach, "node",
                            json_text_of(topology_name(h->topology, r->example.proc)));
    }

    const struct event *win = find_win(h, &r->example);
    if (win != NULL) {
        json_object_set_new(breach, "term", json_integer(event_raft_state_term(win)));
        add_rival(text, h, win);
    }
    return breach;
}

/* The first breach after a moment; NULL if there is none. */
static const struct check_result *find_next(const struct check_result *results, size_t n,
                                            int64_t after_us)
{
    const struct check_result *next = NULL;
    for (const struct check_result *r = results; r < results + n; r++) {
        if (breaches_includes(r) && r->example.at_us > after_us &&
            (next == NULL || r->example.at_us <= next->example.at_us)) {
            next = r;
        }
    }
    return next;
}

json_t *breaches_json(const struct history *h, const struct check_result *results, size_t n)
{
    json_t *all = json_array();
    for (const struct check_result *r = find_next(results, n, 0); r != NULL;
         r = find_next(results, n, r->example.at_us)) {
        json_array_append_new(all, breach_json(h, r));
    }
    return all;
}
