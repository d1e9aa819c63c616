#include "cluster/judge/judgement/words/ending_raft.h"

#include "cluster/judge/check/check.h"
#include "cluster/judge/judgement/raft_entries.h"
#include "cluster/judge/judgement/raft_json.h"
#include "cluster/judge/judgement/raft_steps.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/minmax.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <string.h>

#define SPELT_OUT_MAX 12 /* entries of one term in a row; more are counted */

#define MARKS_MAX 3

/* The failed checks that have a moment, in the order of time. */
struct marks {
    const struct check_result *at[MARKS_MAX];
    size_t n, told;
};

/* A stretch of the run, and the rows that tell it. */
struct telling {
    const struct run_figures *f;
    const json_t *steps;
    const json_t *step;        /* NULL: before the first, or in a run without steps */
    int64_t from_us, until_us; /* both belong to it, and perhaps also to its neighbours */
    json_t *rows;
    struct marks *marks;
};

static bool is_within(const struct telling *telling, struct raft_story_moment m)
{
    return m.at_us >= telling->from_us && m.at_us <= telling->until_us &&
           raft_steps_of(telling->steps, telling->f->effects.state.topology, m) == telling->step;
}

/* Takes both references. */
static void add_row(json_t *rows, json_t *label, json_t *text)
{
    json_array_append_new(rows, json_pack("{s:o, s:o}", "label", label, "text", text));
}

/* The row has no label. Takes the reference. */
static void insert_row(json_t *rows, size_t place, json_t *text)
{
    json_array_insert_new(rows, place, json_pack("{s:s, s:o}", "label", "", "text", text));
}

/* Takes the reference. A part without rows is left out. */
static void add_part(json_t *parts, const char *title, json_t *rows)
{
    const size_t n = json_array_size(rows);
    if (n > ENDING_RAFT_ROWS_MAX) {
        for (size_t i = ENDING_RAFT_ROWS_MAX; i < n; i++) {
            json_array_remove(rows, ENDING_RAFT_ROWS_MAX / 2);
        }

        insert_row(rows, ENDING_RAFT_ROWS_MAX / 2,
                   json_sprintf("(%zu more; --json has them)", n - ENDING_RAFT_ROWS_MAX));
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
static void add_if_late(const struct telling *telling, int64_t asked_us,
                        struct raft_story_moment answer)
{
    const struct topology *t = telling->f->effects.state.topology;
    const json_t *step = raft_steps_of(telling->steps, t, answer);
    if (step != telling->step && answer.at_us - asked_us > t->timers.raft_heartbeat.us) {
        add_row(telling->rows, json_string(""),
                json_sprintf("  %s answers only during the later step `%s`",
                             topology_name(t, answer.node), json_text_at(step, "text")));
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
        PROC_SET_EACH (id, e->answered & ~raft_story_votes(e)) {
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
    const uint64_t silent = e->asked & ~e->answered & ~raft_story_votes(e);
    if (silent != 0) {
        json_t *text = json_string("  no answer from ");
        add_names(text, t, silent);
        add_row(rows, json_string(""), text);
    }
}

static void add_latecomers(const struct telling *telling, const struct raft_story_election *e)
{
    PROC_SET_EACH (id, e->answered) {
        add_if_late(telling, e->began.at_us, e->answers[id.v]);
    }
}

static bool has_majority(const struct raft_story_election *e)
{
    return 2 * members_count(raft_story_votes(e)) > raft_story_voters(e);
}

static bool is_repetition(const struct raft_story_election *a, const struct raft_story_election *b)
{
    if (a->won || b->won || a->by_step || b->by_step || a->cause != b->cause ||
        a->pre_vote != b->pre_vote || a->asked != b->asked || a->answered != b->answered ||
        a->counted != b->counted) {
        return false;
    }
    if (has_majority(a) && (a->end != b->end || a->died != b->died)) {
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
 * told, and return the last. */
static const struct raft_story_election *join_repetitions(const struct telling *telling,
                                                          uint32_t first, bool *told)
{
    const struct raft_story *s = telling->f->story;
    const struct topology *t = telling->f->effects.state.topology;
    const struct raft_story_election *e = &s->elections[first];
    const struct raft_story_election *last = e;

    for (uint32_t i = first + 1; i < s->elections_n; i++) {
        const struct raft_story_election *next = &s->elections[i];
        if (!proc_id_eq(next->candidate, e->candidate)) {
            continue;
        }
        if (!is_repetition(e, next) || !is_within(telling, next->began) ||
            raft_story_outcome(next, t, telling->f->end_us) != RAFT_STORY_LOST) {
            break;
        }
        told[i] = true;
        last = next;
    }
    return last;
}

/* Why a candidate loses although a majority has voted for it. */
static void add_why_in_vain(json_t *rows, const struct raft_story_election *e)
{
    const char *why = e->died ? "goes down" : raft_fact_why_loses(e->end);
    json_t *text = json_string("  but too few of them reach it");
    if (why != NULL) {
        json_text_add(text, " before it %s", why);
    }
    add_row(rows, json_string(""), text);
}

static void add_outcome(json_t *text, enum raft_story_outcome outcome, bool pre_vote)
{
    if (outcome == RAFT_STORY_OPEN) {
        json_text_add(text, " still stands%s", pre_vote ? " in the pre-vote" : "");
    } else if (outcome == RAFT_STORY_UNRECORDED) {
        json_text_add(text, " holds a pre-vote");
    } else {
        json_text_add(text, " %s%s", outcome == RAFT_STORY_WON ? "wins" : "loses",
                      pre_vote ? " the pre-vote" : "");
    }
}

/* The candidate, and those who have logged a vote for it. */
static uint64_t logged_votes(const struct raft_story_election *e)
{
    uint64_t votes = proc_set_of(e->candidate);
    PROC_SET_EACH (id, e->answered) {
        votes |= e->ballots[id.v] == BALLOT_GRANTED ? proc_set_of(id) : 0;
    }
    return votes;
}

/* Name who has done wrong in an election of a run that has failed. */
static void add_wrong_votes(const struct telling *telling, const struct raft_story_election *e)
{
    const struct topology *t = telling->f->effects.state.topology;
    if (telling->marks->n == 0 || e->pre_vote) {
        return;
    }

    PROC_SET_EACH (id, e->counted & ~logged_votes(e)) {
        add_row(telling->rows, json_string(""),
                json_sprintf("  %s has counted a vote that %s has not given it in this term",
                             topology_name(t, e->candidate), topology_name(t, id)));
    }

    for (const struct raft_story_election *first = telling->f->story->elections; first < e;
         first++) {
        const bool is_rival = first->term == e->term && !first->pre_vote &&
                              !proc_id_eq(first->candidate, e->candidate);
        PROC_SET_EACH (id, is_rival ? logged_votes(first) & logged_votes(e) : 0) {
            add_row(telling->rows, json_string(""),
                    json_sprintf("  %s has voted twice in term %lld: also for %s",
                                 topology_name(t, id), (long long)e->term,
                                 topology_name(t, first->candidate)));
        }
    }
}

static void add_election(const struct telling *telling, const struct raft_story_election *e,
                         const struct raft_story_election *last)
{
    const struct topology *t = telling->f->effects.state.topology;
    const uint64_t votes = raft_story_votes(e);
    const enum raft_story_outcome outcome = raft_story_outcome(e, t, telling->f->end_us);
    json_t *rows = telling->rows;

    json_t *label =
        json_sprintf("%s %lld", last->term != e->term ? "terms" : "term", (long long)e->term);
    if (last->term != e->term) {
        json_text_add(label, "-%lld", (long long)last->term);
    }

    json_t *text = json_string(topology_name(t, e->candidate));
    add_outcome(text, outcome, e->pre_vote);
    json_text_add(text, "%s", last != e ? " each time" : "");
    add_row(rows, label, text);

    if (last != e && is_hopeless(e)) {
        json_text_add(text, ", as it reaches no majority");
    } else {
        json_text_add(text, " with %u of %u %s: ", members_count(votes), raft_story_voters(e),
                      plural_of(raft_story_voters(e), "vote", "votes"));
        add_names(text, t, votes);
        if (outcome == RAFT_STORY_LOST && has_majority(e)) {
            add_why_in_vain(rows, e);
        }
        add_refusals(rows, t, e);
        add_latecomers(telling, e);
    }

    /* The row of its own step says that it is an order. A server that hung obeys later. */
    const bool is_own_order =
        e->cause == RAFT_CAUSE_ORDER &&
        strcmp(json_text_at(telling->step, "node"), topology_name(t, e->candidate)) == 0;
    const char *why = raft_fact_why_stands(e->cause);
    if (why != NULL && !is_own_order) {
        json_text_add(text, " (%s)", why);
    }
    add_silent(rows, t, e);
    add_wrong_votes(telling, e);
}

/* -- Other facts. -- */

static bool has_row(const json_t *rows, const char *label, const char *text)
{
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        if (strcmp(json_text_at(row, "label"), label) == 0 &&
            strcmp(json_text_at(row, "text"), text) == 0) {
            return true;
        }
    }
    return false;
}

/* A step may ask for a change many times, so each refusal has only one row under it. */
static void add_facts(const struct telling *telling, uint32_t from, uint32_t until)
{
    const struct topology *t = telling->f->effects.state.topology;
    for (uint32_t i = from; i < until; i++) {
        const struct raft_story_fact *fact = &telling->f->story->facts[i];
        const struct event *e = &fact->event;
        const char *node = topology_name(t, e->proc);
        char text[RAFT_FACT_LEN];

        if (is_within(telling, raft_story_moment(e)) && raft_story_tell(t, fact, text) &&
            (e->reason == REASON_NONE || !has_row(telling->rows, node, text))) {
            add_row(telling->rows, json_string(node), json_text_of(text));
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
        if (raft_steps_of_request(telling->steps, r) != telling->step) {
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
            add_if_late(
                telling, r->asked_us,
                (struct raft_story_moment){r->answered_us, r->node, r->life, r->answered_seq});
        }
    }
}

/* -- Logs. -- */

static void add_terms(json_t *text, const struct raft_logs_node *node)
{
    const struct raft_logs_terms *log = &node->log;
    int64_t first = max(log->first, 1);
    const char *separator = "";
    json_text_add(text, "[");
    if (first > 1) {
        json_text_add(text, "%s up to entry %lld",
                      node->compacted >= first - 1 ? "a snapshot" : "terms not kept",
                      (long long)first - 1);
        separator = "; ";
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

static void add_unstored(json_t *text, int64_t first, int64_t last)
{
    if (first == last) {
        json_text_add(text, ", entry %lld not on disk", (long long)first);
    } else if (first < last) {
        json_text_add(text, ", entries %lld-%lld not on disk", (long long)first, (long long)last);
    }
}

static json_t *log_rows(const struct run_figures *f)
{
    const struct topology *t = f->effects.state.topology;
    json_t *rows = json_array();

    PROC_SET_EACH (id, raft_story_servers(f->story, t)) {
        const struct raft_logs_terms *log = &f->story->logs.nodes[id.v].log;
        const int64_t stored = f->effects.state.procs[id.v].raft.stored;
        json_t *text = json_string("");
        add_terms(text, &f->story->logs.nodes[id.v]);
        json_text_add(text, " commit %lld",
                      (long long)max(f->effects.state.procs[id.v].raft.committed, 0));
        add_overwritten(text, &f->story->overwritten[id.v]);
        add_unstored(text, max(max(stored + 1, log->first), 1), raft_logs_last(log));

        add_row(rows, json_sprintf("%s %s", topology_name(t, id), raft_json_state(f, id)), text);
    }
    return rows;
}

/* -- Entries. -- */

static json_int_t number_at(const json_t *entry, const char *key)
{
    return json_integer_value(json_object_get(entry, key));
}

static bool is_same_at(const json_t *a, const json_t *b, const char *key)
{
    return json_equal(json_object_get(a, key), json_object_get(b, key));
}

/* How many entries in a row, from `first` on, differ only in what they write. */
static size_t count_alike(const json_t *entries, size_t first)
{
    const json_t *a = json_array_get(entries, first);
    size_t n = 1;
    for (; first + n < json_array_size(entries); n++) {
        const json_t *b = json_array_get(entries, first + n);
        if (number_at(b, "index") != number_at(a, "index") + (json_int_t)n ||
            !is_same_at(a, b, "term") || !is_same_at(a, b, "kind") ||
            !is_same_at(a, b, "on_disk") || !is_same_at(a, b, "not_on_disk") ||
            !is_same_at(a, b, "in_snapshot")) {
            break;
        }
    }
    return n;
}

static void add_holders(json_t *text, const char *where, const json_t *names)
{
    for (size_t i = 0; i < json_array_size(names); i++) {
        json_text_add(text, "%s%s", i == 0 ? where : ", ",
                      json_string_value(json_array_get(names, i)));
    }
}

/* One row for `n` entries, of which this is the first. */
static void add_entries(json_t *rows, const json_t *entry, size_t n)
{
    const long long index = number_at(entry, "index");
    const char *what = json_text_at(entry, "text");
    json_t *label = json_sprintf("%lld", index);
    json_t *text = json_sprintf("term %lld, ", (long long)number_at(entry, "term"));

    if (n > 1) {
        json_text_add(label, "-%lld", index + (long long)n - 1);
        what = strcmp(json_text_at(entry, "kind"), "write") == 0 ? "writes"
                                                                 : json_text_at(entry, "kind");
    }
    json_text_add(text, "%s", what[0] != '\0' ? what : "content not recorded");
    add_holders(text, "; on disk at ", json_object_get(entry, "on_disk"));
    add_holders(text, "; not on disk at ", json_object_get(entry, "not_on_disk"));
    add_holders(text, "; in the snapshot of ", json_object_get(entry, "in_snapshot"));
    add_row(rows, label, text);
}

static json_t *entry_rows(const struct run_figures *f)
{
    json_t *entries = raft_entries_json(f);
    json_t *rows = json_array();

    for (size_t i = 0; i < json_array_size(entries);) {
        const size_t alike = count_alike(entries, i);
        const bool is_empty =
            strcmp(json_text_at(json_array_get(entries, i), "kind"), "empty") == 0;
        const size_t n = is_empty || alike > SPELT_OUT_MAX ? alike : 1;
        add_entries(rows, json_array_get(entries, i), n);
        i += n;
    }
    json_decref(entries);
    return rows;
}

/* -- The parts. -- */

/* With `amid_facts`, the other facts stand between the elections, in their order. */
static void add_elections(const struct telling *telling, bool amid_facts)
{
    const struct raft_story *s = telling->f->story;
    bool told[RAFT_STORY_ELECTIONS_MAX] = {false};
    uint32_t facts_told = 0;

    for (uint32_t i = 0; i < s->elections_n; i++) {
        const struct raft_story_election *e = &s->elections[i];
        if (told[i] || !is_within(telling, e->began)) {
            continue;
        }

        if (amid_facts) {
            add_facts(telling, facts_told, e->facts_before);
            facts_told = e->facts_before;
        }
        add_election(telling, e, join_repetitions(telling, i, told));
    }

    if (amid_facts) {
        add_facts(telling, facts_told, s->facts_n);
    }
}

/* The runner passes on a node's refusal as its result, and the node has logged it too. */
static bool repeats_refusal(const struct telling *stretch, const char *result)
{
    const struct raft_story *s = stretch->f->story;
    for (uint32_t i = 0; i < s->facts_n; i++) {
        const struct event *e = &s->facts[i].event;
        const bool is_passed_on =
            e->kind == EVENT_RAFT_HANDOVER
                ? strcmp(json_text_at(stretch->step, "step"), "lead") == 0
                : e->kind == EVENT_RAFT_CHANGE && strstr(result, e->text) != NULL;
        if (e->reason != REASON_NONE && is_passed_on && is_within(stretch, raft_story_moment(e))) {
            return true;
        }
    }
    return false;
}

static void add_indented(json_t *rows, const json_t *inner)
{
    int width = 0;
    for (size_t i = 0; i < json_array_size(inner); i++) {
        const json_t *row = json_array_get(inner, i);
        if (json_text_at(row, "label")[0] != '\0') {
            width = (int)strlen(json_text_at(row, "label")); /* also for the details below it */
        }
        add_row(rows, json_string(""),
                json_sprintf("  %-*s  %s", width, json_text_at(row, "label"),
                             json_text_at(row, "text")));
    }
}

/* The first failure that is still to be marked, if it came before `until_us`. */
static const struct check_result *next_mark(const struct marks *marks, int64_t until_us)
{
    const bool is_due = marks->told < marks->n && marks->at[marks->told]->example.at_us < until_us;
    return is_due ? marks->at[marks->told] : NULL;
}

/* Mark each failure of a step, and tell what came between and after them. What the servers do
 * after the last step and the last failure teaches nothing, and can fill pages. */
static void add_marks(json_t *rows, struct telling stretch)
{
    const int64_t until_us = stretch.until_us;
    const struct check_result *mark = NULL;
    while ((mark = next_mark(stretch.marks, until_us)) != NULL) {
        add_row(rows, json_string(">>>"),
                json_sprintf("  %s breaks here: %s", mark->id, mark->observed));
        stretch.marks->told++;

        const struct check_result *next = next_mark(stretch.marks, until_us);
        if (next == NULL && raft_steps_number(stretch.step) == 0) {
            return;
        }

        stretch.from_us = mark->example.at_us + 1;
        stretch.until_us = next != NULL ? next->example.at_us : until_us;
        stretch.rows = json_array();
        add_elections(&stretch, true);
        add_indented(rows, stretch.rows);
        json_decref(stretch.rows);
    }
}

/* Put what happened in a stretch under the row of its step. Only a step of `when` has a row even if
 * it caused nothing. */
static void add_step(json_t *rows, const struct telling *whole_step)
{
    const json_t *step_or_null = whole_step->step;
    const json_int_t number = raft_steps_number(step_or_null);
    const struct check_result *mark = next_mark(whole_step->marks, whole_step->until_us);
    if (number == 0 && whole_step->marks->n > 0 &&
        whole_step->marks->told == whole_step->marks->n) {
        return;
    }

    struct telling stretch = *whole_step;
    if (mark != NULL) {
        stretch.until_us = mark->example.at_us;
    }
    stretch.rows = json_array();
    add_elections(&stretch, true);
    add_requests(&stretch);

    const bool has_rows = json_array_size(stretch.rows) > 0;
    const char *text = json_text_at(step_or_null, "text");
    if (number > 0) {
        add_row(rows, json_sprintf("%lld", (long long)number), json_text_of(text));
    } else if (has_rows && step_or_null == NULL) {
        add_row(rows, json_string(""), json_string("at the start"));
    } else if (has_rows) {
        add_row(rows, json_text_of(json_text_at(step_or_null, "phase")), json_text_of(text));
    }

    const char *result = json_text_at(step_or_null, "result");
    const size_t first = json_array_size(rows);
    add_indented(rows, stretch.rows);
    json_decref(stretch.rows);

    if (number > 0 && result[0] != '\0' && !repeats_refusal(whole_step, result)) {
        const bool is_first = json_is_true(json_object_get(step_or_null, "result_first"));
        insert_row(rows, is_first ? first : json_array_size(rows), json_sprintf("  %s", result));
    } else if (number > 0 && !has_rows && json_object_get(step_or_null, "step") != NULL) {
        add_row(rows, json_string(""), json_string("  no effect shows before the next step"));
    }
    add_marks(rows, *whole_step);
}

static json_t *rows_by_step(const struct telling *whole)
{
    const json_t *played = raft_steps_played(whole->steps);
    struct telling stretch = *whole;
    json_t *all = json_array();

    for (size_t i = 0; i <= json_array_size(played); i++) {
        const json_t *next = json_array_get(played, i);
        json_t *rows = json_array();
        stretch.until_us = next != NULL ? raft_steps_began_us(next) : whole->until_us;
        add_step(rows, &stretch);
        json_array_append_new(all, rows);

        stretch.from_us = stretch.until_us;
        stretch.step = next;
    }
    return all;
}

static json_t *step_rows(const struct telling *whole)
{
    json_t *by_step = rows_by_step(whole);
    json_t *rows = json_array();
    for (size_t i = 0; i < json_array_size(by_step); i++) {
        json_array_extend(rows, json_array_get(by_step, i));
    }

    json_decref(by_step);
    return rows;
}

static void add_lists(json_t *parts, struct telling whole)
{
    whole.rows = json_array();
    add_elections(&whole, false);
    if (json_array_size(whole.rows) == 0) {
        add_row(whole.rows, json_string(""), json_string("nobody stood"));
    }
    add_part(parts, "Elections", whole.rows);

    whole.rows = json_array();
    add_requests(&whole);
    add_part(parts, "Writes and reads", whole.rows);
}

/* Several checks often find one failure. The first that names its moment stands for them. A
 * step that has failed says so in its own row. */
static struct marks find_marks(const struct check_result *results, size_t n)
{
    struct marks marks = {.n = 0};
    for (int64_t after_us = 0; marks.n < MARKS_MAX; marks.n++) {
        const struct check_result *first = NULL;
        for (const struct check_result *r = results; r < results + n; r++) {
            if (r->verdict == VERDICT_FAIL && strcmp(r->id, CHECK_STEP) != 0 &&
                r->example.at_us > after_us &&
                (first == NULL || r->example.at_us < first->example.at_us)) {
                first = r;
            }
        }

        if (first == NULL) {
            break;
        }
        marks.at[marks.n] = first;
        after_us = first->example.at_us;
    }
    return marks;
}

json_t *ending_raft_by_step(const struct run_figures *f, const json_t *steps,
                            const struct check_result *results, size_t results_n)
{
    struct marks marks = find_marks(results, results_n);
    return rows_by_step(&(struct telling){
        .f = f, .steps = steps, .from_us = INT64_MIN, .until_us = INT64_MAX, .marks = &marks});
}

json_t *ending_raft_json(const struct run_figures *f, const json_t *steps,
                         const struct check_result *results, size_t results_n)
{
    struct marks marks = find_marks(results, results_n);
    const struct telling whole = {
        .f = f, .steps = steps, .from_us = INT64_MIN, .until_us = INT64_MAX, .marks = &marks};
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
    add_part(parts, "Entries", entry_rows(f));
    return parts;
}
