#include "cluster/judge/recording/ending_raft.h"

#include "cluster/judge/recording/json_text.h"
#include "cluster/judge/recording/raft_json.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <string.h>

#define SPELT_OUT_MAX 12 /* entries of one term in a row; more are counted */

/* Takes both references. */
static void add_row(json_t *rows, json_t *label, json_t *text)
{
    json_array_append_new(rows, json_pack("{s:o, s:o}", "label", label, "text", text));
}

/* Takes the reference. A part without rows is left out. */
static void add_part(json_t *parts, const char *title, json_t *rows)
{
    const size_t n = json_array_size(rows);
    if (n > ENDING_RAFT_ROWS_MAX) {
        for (size_t i = ENDING_RAFT_ROWS_MAX; i < n; i++) {
            json_array_remove(rows, ENDING_RAFT_ROWS_MAX / 2);
        }

        json_t *gap = json_sprintf("(%zu more; --json has them)", n - ENDING_RAFT_ROWS_MAX);
        json_array_insert_new(rows, ENDING_RAFT_ROWS_MAX / 2,
                              json_pack("{s:s, s:o}", "label", "", "text", gap));
    }

    if (n > 0) {
        json_array_append_new(parts, json_pack("{s:s, s:O}", "title", title, "rows", rows));
    }
    json_decref(rows);
}

static void add_names(json_t *text, const struct topology *t, uint64_t nodes)
{
    PROC_SET_EACH (id, nodes) {
        json_text_add(text, "%s%s", proc_id_eq(id, proc_set_first(nodes)) ? "" : ", ",
                      topology_name(t, id));
    }
}

/* -- Elections. -- */

static uint32_t count_voters(const struct raft_story_election *e)
{
    return members_count(e->asked | e->answered | proc_set_of(e->candidate));
}

/* Whether too few have answered for it to matter how. */
static bool is_hopeless(const struct raft_story_election *e)
{
    return 2 * (members_count(e->answered) + 1) <= count_voters(e);
}

/* They are in the words of `raft trace`. */
static void add_refusals(json_t *rows, const struct topology *t,
                         const struct raft_story_election *e)
{
    for (enum ballot ballot = BALLOT_GRANTED + 1; ballot < BALLOT_COUNT; ballot++) {
        uint64_t nodes = 0;
        PROC_SET_EACH (id, e->answered) {
            nodes |= e->ballots[id.v] == ballot ? proc_set_of(id) : 0;
        }
        if (nodes == 0) {
            continue;
        }

        json_t *text = json_string("  ");
        add_names(text, t, nodes);
        json_text_add(text, " %s %s", plural_of(members_count(nodes), "says", "say"),
                      ballot_meaning(ballot));
        add_row(rows, json_string(""), text);
    }
}

static void add_silent(json_t *rows, const struct topology *t, const struct raft_story_election *e)
{
    if ((e->asked & ~e->answered) != 0) {
        json_t *text = json_string("  no answer from ");
        add_names(text, t, e->asked & ~e->answered);
        add_row(rows, json_string(""), text);
    }
}

static bool is_repetition(const struct raft_story_election *a, const struct raft_story_election *b)
{
    if (a->won || b->won || a->pre_vote != b->pre_vote || a->answered != b->answered) {
        return false;
    }

    PROC_SET_EACH (id, a->answered) {
        if (a->ballots[id.v] != b->ballots[id.v] && !is_hopeless(a)) {
            return false;
        }
    }
    return true;
}

/* A server that cannot win stands again and again. Mark its next attempts that went the same way as
 * told, and return the term of the last. */
static int64_t join_repetitions(const struct raft_story *s, uint32_t first, bool *told)
{
    const struct raft_story_election *e = &s->elections[first];
    int64_t term = e->term;

    for (uint32_t i = first + 1; i < s->elections_n; i++) {
        const struct raft_story_election *next = &s->elections[i];
        if (!proc_id_eq(next->candidate, e->candidate)) {
            continue;
        }
        if (!is_repetition(e, next)) {
            break;
        }
        told[i] = true;
        term = next->term;
    }
    return term;
}

static void add_election(json_t *rows, const struct topology *t,
                         const struct raft_story_election *e, int64_t last_term)
{
    const uint64_t votes = raft_story_votes(e);
    const bool repeats = last_term != e->term;
    json_t *label = json_sprintf("%s %lld", repeats ? "terms" : "term", (long long)e->term);
    if (repeats) {
        json_text_add(label, "-%lld", (long long)last_term);
    }

    json_t *text = json_string(topology_name(t, e->candidate));
    json_text_add(text, " %s%s%s", e->won ? "wins" : "loses", e->pre_vote ? " the pre-vote" : "",
                  repeats ? " each time" : "");
    add_row(rows, label, text);

    if (repeats && is_hopeless(e)) {
        json_text_add(text, ", as it reaches no majority");
    } else {
        json_text_add(text, " with %u of %u votes: ", members_count(votes), count_voters(e));
        add_names(text, t, votes);
        if (!e->won && 2 * members_count(votes) > count_voters(e)) {
            add_row(rows, json_string(""), json_string("  but too few of them reach it in time"));
        }
        add_refusals(rows, t, e);
    }
    add_silent(rows, t, e);
}

static json_t *election_rows(const struct topology *t, const struct raft_story *s)
{
    bool told[RAFT_STORY_ELECTIONS_MAX] = {false};
    json_t *rows = json_array();
    for (uint32_t i = 0; i < s->elections_n; i++) {
        if (!told[i]) {
            add_election(rows, t, &s->elections[i], join_repetitions(s, i, told));
        }
    }

    if (s->elections_n == 0) {
        add_row(rows, json_string(""), json_string("nobody stood"));
    }
    return rows;
}

/* -- Writes and reads. -- */

static const char *value_of(const struct request *r)
{
    return r->value[0] != '\0' ? r->value : "off";
}

static void add_answer(json_t *text, const struct request *r)
{
    const bool writes = r->kind == REQUEST_WRITE;
    if (r->answered_us == REQUEST_NEVER) {
        json_text_add(text, "no answer%s", writes ? ", so it may or may not happen" : "");
    } else if (request_outcome(r) == REQUEST_UNKNOWN) {
        json_text_add(text, "not confirmed, so it may or may not happen");
    } else if (!r->by_hand) {
        json_text_add(text, "refused, as the server is down"); /* so it has not logged it */
    } else if (request_outcome(r) == REQUEST_REFUSED) {
        json_text_add(text, "refused, %s",
                      r->reason == REASON_NO_QUORUM ? "as it reaches no leader with a majority"
                                                    : reason_text(r->reason));
    } else if (writes) {
        json_text_add(text, "committed as entry %u", r->index);
    } else {
        json_text_add(text, "%s%s", r->value[0] != '\0' ? r->value : "nothing",
                      r->stale_us >= 0 ? ", which is stale" : "");
    }
}

static json_t *request_rows(const struct topology *t, const struct raft_story *s)
{
    json_t *rows = json_array();
    for (const struct request *r = s->requests; r < s->requests + s->requests_n; r++) {
        json_t *text = json_string("");
        if (r->kind == REQUEST_WRITE) {
            json_text_add(text, "write of %s = %s: ", r->key, value_of(r));
        } else {
            json_text_add(text, "%s read of %s: ",
                          r->kind == REQUEST_LOCAL_READ ? "local" : "linearizable", r->key);
        }

        add_answer(text, r);
        add_row(rows, json_string(topology_name(t, r->node)), text);
    }
    return rows;
}

/* -- Logs. -- */

static void add_terms(json_t *text, const struct raft_logs_terms *log)
{
    int64_t first = max(log->first, 1);
    const char *separator = "";
    json_text_add(text, "[");
    if (first > 1) {
        json_text_add(text, "%lld earlier", (long long)first - 1);
        separator = ", ";
    }

    for (const struct raft_logs_run *run = log->runs; run < log->runs + log->runs_n; run++) {
        const int64_t n = run->last - first + 1;
        if (n > SPELT_OUT_MAX) {
            json_text_add(text, "%s%lld of term %lld", separator, (long long)n,
                          (long long)run->term);
        }
        for (int64_t i = 0; i < n && n <= SPELT_OUT_MAX; i++) {
            json_text_add(text, "%s%lld", i > 0 ? ", " : separator, (long long)run->term);
        }

        separator = ", ";
        first = run->last + 1;
    }
    json_text_add(text, "]");
}

/* ", entries 2-4, 7 overwritten" */
static void add_overwritten(json_t *text, const struct raft_story_overwritten *o)
{
    for (uint32_t first = 0, last = 0; first < o->n; first = ++last) {
        while (last + 1 < o->n && o->indexes[last + 1] == o->indexes[last] + 1) {
            last++;
        }

        if (first == 0) {
            json_text_add(text, ", %s", plural_of(o->n, "entry", "entries"));
        }
        json_text_add(text, "%s %lld", first > 0 ? "," : "", (long long)o->indexes[first]);
        if (last > first) {
            json_text_add(text, "-%lld", (long long)o->indexes[last]);
        }
    }

    if (o->n > 0) {
        json_text_add(text, " overwritten");
    }
}

/* Raft itself calls every server a follower that neither leads nor stands. */
static const char *role_of(const struct run_figures *f, struct proc_id node)
{
    const char *state = raft_json_state(f, node);
    const enum membership is = members_of(f->effects.state.members, node);
    const bool follows = strcmp(state, raft_role_text(RAFT_STATE_FOLLOWER)) == 0;
    return follows && is != MEMBERSHIP_VOTER ? membership_text(is) : state;
}

static json_t *log_rows(const struct run_figures *f)
{
    const struct topology *t = f->effects.state.topology;
    json_t *rows = json_array();

    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        json_t *text = json_string("");
        add_terms(text, &f->story->logs.nodes[id.v].log);
        json_text_add(text, " commit %lld",
                      (long long)max(f->effects.state.procs[id.v].raft.committed, 0));
        add_overwritten(text, &f->story->overwritten[id.v]);

        add_row(rows, json_sprintf("%s %s", topology_name(t, id), role_of(f, id)), text);
    }
    return rows;
}

json_t *ending_raft_json(const struct run_figures *f)
{
    const struct topology *t = f->effects.state.topology;
    if (f->story == NULL) {
        return NULL;
    }

    json_t *parts = json_array();
    add_part(parts, "Elections", election_rows(t, f->story));
    add_part(parts, "Writes and reads", request_rows(t, f->story));
    add_part(parts,
             "Logs at the end (the term of each entry; a new leader adds one or two empty ones)",
             log_rows(f));
    return parts;
}
