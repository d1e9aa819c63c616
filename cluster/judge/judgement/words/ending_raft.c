#include "cluster/judge/judgement/words/ending_raft.h"

#include "cluster/judge/judgement/raft_json.h"
#include "cluster/judge/judgement/raft_steps.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <string.h>

#define SPELT_OUT_MAX 12 /* entries of one term in a row; more are counted */

/* A stretch of the run, and the rows that tell it. */
struct telling {
    const struct run_figures *f;
    const json_t *steps;
    int64_t from_us, until_us;
    json_t *rows;
};

static bool is_within(const struct telling *telling, int64_t at_us)
{
    return at_us >= telling->from_us && at_us < telling->until_us;
}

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

/* A server that hung, or whose messages were held up, answers during a later step. */
static void add_if_late(const struct telling *telling, struct proc_id server, int64_t asked_us,
                        int64_t answered_us)
{
    const struct topology *t = telling->f->effects.state.topology;
    const json_t *step = raft_steps_at(telling->steps, answered_us);
    if (step != raft_steps_at(telling->steps, asked_us) &&
        answered_us - asked_us > t->timers.raft_heartbeat.us) {
        add_row(telling->rows, json_string(""),
                json_sprintf("  %s answers only during the later step `%s`",
                             topology_name(t, server), json_text_at(step, "text")));
    }
}

/* -- Elections. -- */

/* Whether too few have answered for it to matter how. */
static bool is_hopeless(const struct raft_story_election *e)
{
    return 2 * (members_count(e->answered) + 1) <= raft_story_voters(e);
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

static void add_latecomers(const struct telling *telling, const struct raft_story_election *e)
{
    PROC_SET_EACH (id, e->answered) {
        add_if_late(telling, id, e->at_us, e->answered_us[id.v]);
    }
}

static bool is_repetition(const struct raft_story_election *a, const struct raft_story_election *b)
{
    if (a->won || b->won || a->ordered || b->ordered || a->pre_vote != b->pre_vote ||
        a->answered != b->answered) {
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
static int64_t join_repetitions(const struct telling *telling, uint32_t first, bool *told)
{
    const struct raft_story *s = telling->f->story;
    const struct topology *t = telling->f->effects.state.topology;
    const struct raft_story_election *e = &s->elections[first];
    int64_t term = e->term;

    for (uint32_t i = first + 1; i < s->elections_n; i++) {
        const struct raft_story_election *next = &s->elections[i];
        if (!proc_id_eq(next->candidate, e->candidate)) {
            continue;
        }
        if (!is_repetition(e, next) || !is_within(telling, next->at_us) ||
            raft_story_is_open(next, t, telling->f->end_us)) {
            break;
        }
        told[i] = true;
        term = next->term;
    }
    return term;
}

/* Why a candidate loses although a majority has voted for it. */
static const char *why_in_vain(enum raft_story_end end)
{
    switch (end) {
    case RAFT_STORY_STANDS:
        return "too few of them reach it";
    case RAFT_STORY_STOOD_AGAIN:
        return "too few of them reach it before it stands again";
    case RAFT_STORY_FOLLOWED:
        return "too few of them reach it before it hears of a leader or a later term";
    case RAFT_STORY_DIED:
        return "too few of them reach it before it goes down";
    }
    UNREACHABLE("every end is listed");
}

static void add_election(const struct telling *telling, const struct raft_story_election *e,
                         int64_t last_term)
{
    const struct topology *t = telling->f->effects.state.topology;
    const uint64_t votes = raft_story_votes(e);
    const bool repeats = last_term != e->term;
    const bool is_open = raft_story_is_open(e, t, telling->f->end_us);
    json_t *rows = telling->rows;

    json_t *label = json_sprintf("%s %lld", repeats ? "terms" : "term", (long long)e->term);
    if (repeats) {
        json_text_add(label, "-%lld", (long long)last_term);
    }

    const char *verb = e->won ? "wins" : "loses";
    json_t *text = json_string(topology_name(t, e->candidate));
    if (is_open) {
        json_text_add(text, " still stands%s", e->pre_vote ? " in the pre-vote" : "");
    } else {
        json_text_add(text, " %s%s%s", verb, e->pre_vote ? " the pre-vote" : "",
                      repeats ? " each time" : "");
    }
    add_row(rows, label, text);

    if (repeats && is_hopeless(e)) {
        json_text_add(text, ", as it reaches no majority");
    } else {
        json_text_add(text, " with %u of %u votes: ", members_count(votes), raft_story_voters(e));
        add_names(text, t, votes);
        if (!e->won && !is_open && 2 * members_count(votes) > raft_story_voters(e)) {
            add_row(rows, json_string(""), json_sprintf("  but %s", why_in_vain(e->end)));
        }
        add_refusals(rows, t, e);
        add_latecomers(telling, e);
    }

    if (!raft_steps_caused(telling->steps, e)) {
        json_text_add(text, " (by its timer)");
    }
    add_silent(rows, t, e);
}

/* -- Leaders that step down, and snapshots. -- */

static json_t *turn_text(const struct raft_story_turn *turn)
{
    const long long number = turn->number;
    switch (turn->kind) {
    case RAFT_STORY_DEPOSED:
        return json_sprintf("steps down, as it meets term %lld", number);
    case RAFT_STORY_RESIGNED:
        return json_string("steps down");
    case RAFT_STORY_SNAPSHOT:
        return json_sprintf("takes a snapshot up to entry %lld", number);
    case RAFT_STORY_INSTALLED:
        return json_sprintf("installs the leader's snapshot up to entry %lld", number);
    }
    UNREACHABLE("every turn is listed");
}

static void add_turns(const struct telling *telling, int64_t from_us, int64_t until_us)
{
    const struct topology *t = telling->f->effects.state.topology;
    const struct raft_story *s = telling->f->story;
    for (const struct raft_story_turn *turn = s->turns; turn < s->turns + s->turns_n; turn++) {
        if (turn->at_us >= from_us && turn->at_us < until_us) {
            add_row(telling->rows, json_string(topology_name(t, turn->node)), turn_text(turn));
        }
    }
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
    } else if (!r->by_hand) { /* the server has not logged it */
        json_text_add(text, "refused, as the server is %s",
                      r->reason == REASON_NOT_MEMBER ? "a spare" : "down");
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

static void add_requests(const struct telling *telling)
{
    const struct topology *t = telling->f->effects.state.topology;
    const struct raft_story *s = telling->f->story;
    for (const struct request *r = s->requests; r < s->requests + s->requests_n; r++) {
        if (!is_within(telling, r->asked_us)) {
            continue;
        }

        json_t *text = json_string("");
        if (r->kind == REQUEST_WRITE) {
            json_text_add(text, "write of %s = %s: ", r->key, value_of(r));
        } else {
            json_text_add(text, "%s read of %s: ",
                          r->kind == REQUEST_LOCAL_READ ? "local" : "linearizable", r->key);
        }

        add_answer(text, r);
        add_row(telling->rows, json_string(topology_name(t, r->node)), text);
        if (request_outcome(r) == REQUEST_SUCCEEDED) {
            add_if_late(telling, r->node, r->asked_us, r->answered_us);
        }
    }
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

static void add_losses(const struct telling *telling, int64_t from_us, int64_t until_us)
{
    const struct topology *t = telling->f->effects.state.topology;
    const struct raft_story *s = telling->f->story;
    for (const struct raft_story_loss *l = s->losses; l < s->losses + s->losses_n; l++) {
        if (l->at_us < from_us || l->at_us >= until_us) {
            continue;
        }

        json_t *text = json_sprintf("loses %s %lld", l->first == l->last ? "entry" : "entries",
                                    (long long)l->first);
        if (l->last > l->first) {
            json_text_add(text, "-%lld", (long long)l->last);
        }
        json_text_add(text, " to the leader's %s", l->to_snapshot ? "snapshot" : "log");
        add_row(telling->rows, json_string(topology_name(t, l->node)), text);
    }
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

        add_row(rows, json_sprintf("%s %s", topology_name(t, id), raft_json_state(f, id)), text);
    }
    return rows;
}

/* -- The parts. -- */

/* With `amid_turns`, each election follows the turns and losses that came before it. Returns the
 * time from which those are still to be told. */
static int64_t add_elections(const struct telling *telling, bool amid_turns)
{
    const struct raft_story *s = telling->f->story;
    bool told[RAFT_STORY_ELECTIONS_MAX] = {false};
    int64_t from_us = telling->from_us;

    for (uint32_t i = 0; i < s->elections_n; i++) {
        const struct raft_story_election *e = &s->elections[i];
        if (told[i] || !is_within(telling, e->at_us)) {
            continue;
        }

        if (amid_turns) {
            add_turns(telling, from_us, e->at_us);
            add_losses(telling, from_us, e->at_us);
            from_us = e->at_us;
        }
        add_election(telling, e, join_repetitions(telling, i, told));
    }
    return from_us;
}

/* Put what happened in a stretch under the row of its step. Only a step of `when` has a row even if
 * it caused nothing. */
static void add_step(json_t *rows, struct telling stretch, const json_t *step_or_null)
{
    stretch.rows = json_array();
    const int64_t rest_us = add_elections(&stretch, true);
    add_turns(&stretch, rest_us, stretch.until_us);
    add_requests(&stretch);
    add_losses(&stretch, rest_us, stretch.until_us);

    const json_int_t number = raft_steps_number(step_or_null);
    const char *text = json_text_at(step_or_null, "text");
    if (number > 0) {
        add_row(rows, json_sprintf("%lld", (long long)number), json_text_of(text));
    } else if (json_array_size(stretch.rows) > 0 && step_or_null == NULL) {
        add_row(rows, json_string(""), json_string("at the start"));
    } else if (json_array_size(stretch.rows) > 0) {
        add_row(rows, json_text_of(json_text_at(step_or_null, "phase")), json_text_of(text));
    }

    int width = 0;
    for (size_t i = 0; i < json_array_size(stretch.rows); i++) {
        const json_t *row = json_array_get(stretch.rows, i);
        if (json_text_at(row, "label")[0] != '\0') {
            width = (int)strlen(json_text_at(row, "label")); /* also for the details below it */
        }
        add_row(rows, json_string(""),
                json_sprintf("  %-*s  %s", width, json_text_at(row, "label"),
                             json_text_at(row, "text")));
    }
    json_decref(stretch.rows);

    const char *result = json_text_at(step_or_null, "result");
    if (number > 0 && result[0] != '\0') {
        add_row(rows, json_string(""), json_sprintf("  %s", result));
    }
}

static json_t *step_rows(const struct telling *whole)
{
    const json_t *played = raft_steps_played(whole->steps);
    struct telling stretch = *whole;
    const json_t *step = NULL;
    json_t *rows = json_array();

    for (size_t i = 0; i <= json_array_size(played); i++) {
        const json_t *next = json_array_get(played, i);
        stretch.until_us = next != NULL ? raft_steps_began_us(next) : whole->until_us;
        add_step(rows, stretch, step);

        stretch.from_us = stretch.until_us;
        step = next;
    }
    return rows;
}

static void add_lists(json_t *parts, struct telling whole)
{
    whole.rows = json_array();
    (void)add_elections(&whole, false);
    if (json_array_size(whole.rows) == 0) {
        add_row(whole.rows, json_string(""), json_string("nobody stood"));
    }
    add_part(parts, "Elections", whole.rows);

    whole.rows = json_array();
    add_requests(&whole);
    add_part(parts, "Writes and reads", whole.rows);
}

json_t *ending_raft_json(const struct run_figures *f, const json_t *steps)
{
    const struct telling whole = {
        .f = f, .steps = steps, .from_us = INT64_MIN, .until_us = INT64_MAX};
    if (f->story == NULL) {
        return NULL;
    }

    json_t *parts = json_array();
    if (json_array_size(raft_steps_played(steps)) > 0) {
        add_part(parts, "Step by step", step_rows(&whole));
    } else {
        add_lists(parts, whole);
    }

    add_part(parts,
             "Logs at the end (the term of each entry; a new leader adds one or two empty ones)",
             log_rows(f));
    return parts;
}
