#include "cluster/command/explain.h"

#include "cluster/chaos/scenario/bundled_promises.h"
#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/judge/check/check.h"
#include "cluster/judge/figures/tradeoff.h"
#include "cluster/judge/judgement/step_checks.h"
#include "cluster/judge/judgement/time_jumps.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/query/explain_ged188.h"
#include "cluster/lab/query/explain_keys.h"
#include "cluster/lab/query/explain_records.h"
#include "cluster/terminal/columns.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/synonym.h"
#include "cluster/web/page/glossary.h"
#include "node/base/event_values.h"
#include "node/base/vocabulary.h"
#include "node/config/topology_schema.h"
#include "node/edge/ged188/ged188_words.h"
#include "proto/msg.h"

#include <ctype.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

struct row {
    const char *word;
    const char *text;
};

struct search {
    /* Called for every word; NULL to search for `word` instead. */
    void (*each)(const char *kind, const char *word, const char *text);
    const char *word;
    struct explain_found *found;
    uint32_t n;
    struct nearest near;
};

#define GLOSSARY     "glossary"
#define SYNONYMS_MAX 64

/* Words that are in none of the code's own tables. */
static const struct {
    const char *kind, *word, *text;
} others[] = {
    {"class of the ledger", "ok", "the leg has one complete row"},
    {"class of the ledger", "truncated",
     "a row was written at the failure with the data known at that time"},
    {"class of the ledger", "split",
     "a row for each PG switch that the leg outlived, and a last, unlinked one"},
    {"class of the ledger", "unseen",
     "the leg began and ended inside a PG switch, or every process that knew of it died"},
    {"class of the ledger", "waiting",
     "a row is still in a PG side's outbox, because a fault keeps it from the controller"},
    {"class of the ledger", "lost", "a required row is missing; must be zero"},
    {"class of the ledger", "duplicate", "a row is repeated, or is one too many; must be zero"},
    {"class of the ledger", "unexplained", "a row that no leg accounts for; must be zero"},
    {"check", CHECK_STEP, "only if a step of the scenario timed out, or could not be done"},
    {"check", STEP_CHECKS_LAPSE, "a fault was missing on a host, so the run cannot be judged"},
    {"check", CHECK_SKIPPED, "every fault that a scenario file lists was made"},
    {"check", CHECK_CLAIM, "the run of a lesson shows what its last step says"},
    {"check", CHECK_AT_MOST,
     "a time of the run is no longer than --at-most, or the scenario's at_most, allows"},
    {"check", "USER-1", "the first --judge exited with 0; USER-2 is the second, and so on"},
    {"verdict", "pass", "every check held"},
    {"verdict", "fail", "a check did not hold"},
    {"verdict", "inconclusive", "the run could not be judged"},
    {"verdict", "unfinished", "of a campaign: all seeds passed so far, and some are left"},
    {"verdict", "does not apply",
     "the condition of a check does not hold, which does not affect the verdict"},
    {"invariant, at length", "HOME-1",
     "when faults end, every idle phone is registered with the first living member of "
     "its group within the bound; busy ones after hang-up"},
    {"invariant, at length", "HOME-2",
     "a phone whose CallManager is healthy never moves, except home when idle"},
    {"invariant, at length", "REG-1",
     "an acknowledged registration is in every later state of the registry"},
    {"invariant, at length", "REG-2", "nothing done for a device under an older epoch is accepted"},
    {"invariant, at length", "REG-3", "registry operations are linearizable"},
    {"invariant, at length", "REG-4", "replicas that applied the same index hold the same state"},
    {"invariant, at length", "REG-5",
     "the registry drops a device whose keepalives have stopped, and so does its node"},
    {"invariant, at length", "CALL-1",
     "media of an established call never stops because of a signalling fault"},
    {"invariant, at length", "CALL-2", "a preserved call refuses every feature but hang-up"},
    {"invariant, at length", "CTI-1", "a PG applies each CTI event exactly once and in order"},
    {"invariant, at length", "CTI-2",
     "a PG side never opens a provider at a CTI Manager that is not its own"},
    {"invariant, at length", "PG-1", "the controller accepts at most one active side per epoch"},
    {"invariant, at length", "PG-2",
     "no fail-back: recovery of the former active side changes nothing"},
    {"check", CHECK_RECORD,
     "only if a run cannot be judged for it: events, or lines of a call log, were not written"},
    {"check", TIME_JUMPS_CHECK,
     "a machine was suspended or restored from a snapshot, so the run cannot be judged"},
    {"invariant, at length", "TCD-1", "the ledger has no lost, duplicate or unexplained leg"},
    {"invariant, at length", "TCD-2", "a row that was stored is there, and never amended"},
    {"invariant, at length", "TCD-3",
     "once the two loggers of a duplexed controller have met, they hold the same rows"},
    {"invariant, at length", "AGT-1",
     "a call is never routed to an agent whose phone is out of service"},
    {"invariant, at length", "RAFT-1", "at most one leader per term, and no other node serves"},
    {"invariant, at length", "PROC-1",
     "a process ends when the command ends it; else another tool, the kernel or a crash did"},
    {"invariant, at length", "LIVE-1",
     "after the last fault heals, the cluster is healthy again within the bound"},
    {"invariant, at length", "LIVE-2",
     "once the faults have not changed for the bound, healthy servers serve all that they could"},
    {"state of a call", "preserved",
     "of a call: its CallManager died, its media stays, it can only be hung up"},
    {"column", "trails", "of a node: how many entries it is behind the leader's commit index"},
    {"column", "epoch",
     "of a device: every change of owner raises it; requests with an older epoch are rejected"},
    {"state of a process", "up", "it lives and answers"},
    {"state of a process", "down", "it does not run"},
    {"state of a process", "hung", "it lives and does not answer"},
    {"state of a process", "starting", "it has just begun, and does not answer yet"},
    {"state of a process", "absent", "it has logged nothing yet"},
    {"state of a process", "unreachable",
     "its cable is out, or every peer has lost its link to it"},
    {"state of a process", "impaired",
     "it runs, but lacks a service, its CTI Manager or its lease, or is a disabled controller "
     "side"},
    {"check", "SIP-SIM", "in a simulation: every SIP phone that behaves is served"},
    {"check", "STATE-SIM", "in a simulation: the audit finds the state of every process right"},
};

/* Compare without case, treating '-', '_' and ' ' alike, and allowing a plural "s" in `asked`. */
static bool is_asked(const char *word, const char *asked)
{
    for (; *word != '\0'; word++, asked++) {
        bool gaps = strchr("-_ ", *word) != NULL && *asked != '\0' && strchr("-_ ", *asked) != NULL;
        if (!gaps && tolower((unsigned char)*word) != tolower((unsigned char)*asked)) {
            return false;
        }
    }
    return *asked == '\0' || strcmp(asked, "s") == 0;
}

static void offer(struct search *s, const char *kind, const char *word, const char *text)
{
    if (s->each != NULL) {
        s->each(kind, word, text);
        return;
    }

    if (is_asked(word, s->word) && s->n < EXPLAIN_FOUND_MAX) {
        for (uint32_t i = 0; i < s->n; i++) {
            if (s->found[i].text == text) {
                return;
            }
        }
        s->found[s->n++] = (struct explain_found){.kind = kind, .word = word, .text = text};
    }
    nearest_offer(&s->near, word);
}

static void offer_glossary(struct search *s)
{
    for (const struct glossary_row *row = glossary_rows; row->word != NULL; row++) {
        offer(s, GLOSSARY, row->word, row->text);
    }
}

/* If the glossary explains the word, drop the meanings that only repeat it ("leader: leader"). */
static void drop_trivial(struct search *s)
{
    bool known = false;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < s->n; i++) {
        known = known || strcmp(s->found[i].kind, GLOSSARY) == 0;
    }

    for (uint32_t i = 0; i < s->n; i++) {
        if (!known || strcasecmp(s->found[i].word, s->found[i].text) != 0) {
            s->found[kept++] = s->found[i];
        }
    }
    s->n = kept;
}

static void offer_scenario_words(struct search *s)
{
    size_t n = 0;
    const struct scenario_need *needs = scenario_needs(&n);
    for (size_t i = 0; i < n; i++) {
        offer(s, "what a scenario needs of a site", needs[i].word, needs[i].meaning);
    }

#define STEP(name, word, need, effect, must, may, meaning) \
    offer(s, "step of a scenario", #word, meaning);
    SCENARIO_STEP_MAP(STEP)
#undef STEP
#define ROLE(name, word, meaning) offer(s, "whom commands mean", word, meaning);
    TARGET_ROLE_MAP(ROLE)
#undef ROLE
}

static void offer_topology_keys(struct search *s)
{
    /* A key at the top level is "name"; a nested one is "nodes.name". */
#define KEY(where, key, meaning) \
    offer(s, "key of a topology", sizeof(where) > 1 ? where "." key : key, meaning);
    TOPOLOGY_KEY_MAP(KEY)
#undef KEY
}

static void offer_codes(struct search *s)
{
#define CODE(name, number, text)          \
    offer(s, "exit code", #number, text); \
    offer(s, "exit code", "exit " #number, text);
    OUTCOME_MAP(CODE);
#undef CODE
#define RECORD_CODE(number, kind, text) offer(s, kind, #number, text);
    RECORD_CODE_MAP(RECORD_CODE);
#undef RECORD_CODE
}

#define SAME(field, prefix, name, number, text) \
    static_assert(GED188_##prefix##_##name == (number), #name);
GED188_CODE_MAP(SAME)
#undef SAME

static void offer_ged188(struct search *s)
{
#define ROW(field, prefix, name, number, text) \
    {"GED-188 " #field, {#number, #field " " #number, #name}, #name " = " #number ": " text},
    static const struct {
        const char *kind, *words[3], *text;
    } codes[] = {GED188_CODE_MAP(ROW)};
#undef ROW

    for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++) {
        for (size_t k = 0; k < sizeof codes[i].words / sizeof codes[i].words[0]; k++) {
            offer(s, codes[i].kind, codes[i].words[k], codes[i].text);
        }
    }
}

static void offer_json_keys(struct search *s)
{
#define KEY(key, text)          {key, text},
#define FIGURE(name, key, text) {#key, text},
    static const struct row keys[] = {JSON_KEY_MAP(KEY) JSON_IMPACT_KEY_MAP(KEY)
                                          TRADEOFF_MAP(FIGURE)};
#undef KEY
#undef FIGURE

    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        offer(s, "key in JSON", keys[i].word, keys[i].text);
    }
}

/* clang-format off */
#define NAMED(member, name) {name, "its " #member " is named " name}
#define ROW(KIND, kind, member, name, FORM)                            \
    {EVENT_##KIND, #member " of the event " #kind, #FORM, #name "_ms", \
     NAMED(member, #name), NAMED(member, #name "_us")},
/* clang-format on */
static const struct field {
    enum event_kind event;
    const char *kind, *form, *word_ms;
    struct row plain, time;
} fields[] = {EVENT_VALUE_MAP(ROW)};
#undef ROW
#undef NAMED

static bool is_time(const struct field *f)
{
    return strcmp(f->form, "TIME") == 0;
}

/* The explanation of an event speaks of `value` and `value2`; this adds their names. */
static void offer_event_fields(struct search *s)
{
    for (const struct field *f = fields; f < fields + sizeof fields / sizeof fields[0]; f++) {
        offer(s, "field", event_word(f->event), is_time(f) ? f->time.text : f->plain.text);
    }
}

/* The names that `rehome events` prints. Many are common words, so they come last, and only for a
 * word that has no other meaning. */
static void offer_event_values(struct search *s)
{
    for (const struct field *f = fields; f < fields + sizeof fields / sizeof fields[0]; f++) {
        if (is_time(f)) {
            offer(s, f->kind, f->word_ms, event_explanation(f->event));
        }
        offer(s, f->kind, is_time(f) ? f->time.word : f->plain.word, event_explanation(f->event));
    }
}

/* The label to print for the words of one enum of the vocabulary. */
static const char *kind_of(const char *type)
{
    static const struct row kinds[] = {
        {"leg", "state of a leg"},
        {"device_event", "device event from a CallManager"},
        {"device_kind", "kind of a device"},
        {"device_state", "state of a device"},
        {"command", "change of the registry"},
        {"agent_state", "state of an agent"},
        {"agent_request", "what a desktop asks"},
        {"opc_input", "input of the OPC"},
        {"route", "answer to a route request"},
        {"mds_state", "state of a controller side in its pair"},
        {"mds_input", "input of two routers in lockstep"},
        {"raft_role", "Raft state of a node"},
        {"log_entry", "kind of an entry in the log of Raft"},
        {"op_list", "what an operator can list"},
        {"op_verb", "what an operator can order"},
    };

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (strcmp(kinds[i].word, type) == 0) {
            return kinds[i].text;
        }
    }
    return type; /* reason, key, service */
}

static void offer_vocabulary(struct search *s)
{
#define WORDS(type, prefix)                                                                \
    for (unsigned v = 0; v < prefix##_COUNT; v++) {                                        \
        offer(s, kind_of(#type), type##_text((enum type)v), type##_meaning((enum type)v)); \
    }
    VOCABULARY_MAP(WORDS)
#undef WORDS
}

static void offer_columns(struct search *s)
{
    for (unsigned c = COLUMN_END + 1; c < COLUMN_COUNT; c++) {
        if (columns_meaning((enum column)c) != NULL) {
            offer(s, "column", columns_head((enum column)c), columns_meaning((enum column)c));
        }
    }

#define RECORD(name, text) offer(s, "column", #name, text);
    RECORD_MAP(RECORD)
#undef RECORD
}

static void offer_checks(struct search *s)
{
    size_t n = 0;
    const struct check *checks = check_invariants(&n);
    for (size_t i = 0; i < n; i++) {
        offer(s, "invariant", checks[i].id, checks[i].title);
    }

    const char *scenario = NULL;
    const struct promise *p = NULL;
    for (size_t i = 0; (p = bundled_promises_nth(i, &scenario)) != NULL; i++) {
        offer(s, scenario, p->id, p->text);
    }

    static const char *const kinds[] = {[PROMISE_NONE] = "judge of a promise",
                                        [PROMISE_TIME] = "judge of a promise; takes at_most",
                                        [PROMISE_SHARE] = "judge of a promise; takes at_least",
                                        [PROMISE_BOTH] =
                                            "judge of a promise; takes at_most and at_least"};
    const struct promise_judge *judges = promise_judges(&n);
    for (size_t i = 0; i < n; i++) {
        offer(s, kinds[judges[i].bounds], judges[i].word, judges[i].meaning);
    }

    const struct promise_condition *conditions = promise_conditions(&n);
    for (size_t i = 0; i < n; i++) {
        offer(s, "when a promise counts", conditions[i].word, conditions[i].meaning);
    }

    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        offer(s, others[i].kind, others[i].word, others[i].text);
    }
}

static void offer_faults(struct search *s)
{
    for (unsigned k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        const struct fault_row *row = fault_row((enum fault_kind)k);
        offer(s, "way to break", row->word, row->meaning);
    }
}

static void offer_links(struct search *s)
{
#define LINK(name, word, port, bytes, who) \
    offer(s, "link; TCP port " #port "; who listens", #word, who);
    LINK_MAP(LINK)
#undef LINK
}

static void offer_synonyms(struct search *s)
{
    static char texts[SYNONYMS_MAX][SYNONYM_TEXT_LEN];
    const struct synonym *row = NULL;
    for (size_t i = 0; (row = synonym_nth(i)) != NULL; i++) {
        ASSERT(i < SYNONYMS_MAX);
        synonym_describe(row, texts[i]);
        for (const char *const *word = row->words; *word != NULL; word++) {
            offer(s, "how to do that", *word, texts[i]);
        }
    }
}

static void offer_options(struct search *s)
{
    const struct synonym_option *option = NULL;
    for (size_t i = 0; (option = synonym_option_nth(i)) != NULL; i++) {
        for (const char *const *word = option->words; *word != NULL; word++) {
            offer(s, EXPLAIN_OPTION, *word, option->text);
        }
    }
}

static void offer_everything(struct search *s)
{
    for (unsigned k = EVENT_NONE + 1; k < EVENT_COUNT; k++) {
        offer(s, "event", event_word((enum event_kind)k), event_explanation((enum event_kind)k));
    }

    offer_vocabulary(s);
    offer_columns(s);
    offer_checks(s);
    offer_faults(s);
    offer_codes(s);
    offer_topology_keys(s);
    offer_scenario_words(s);
    offer_links(s);
    offer_glossary(s);
    offer_ged188(s);
    offer_json_keys(s);
    offer_synonyms(s);
}

void explain_all(void (*each)(const char *kind, const char *word, const char *text))
{
    offer_everything(&(struct search){.each = each});
}

uint32_t explain_find(const char *word, struct explain_found ret_found[EXPLAIN_FOUND_MAX],
                      struct nearest *ret_near)
{
    struct search s = {.word = word, .found = ret_found, .near = nearest_to(word)};
    offer_everything(&s);
    offer_event_fields(&s);
    if (s.n == 0) {
        offer_event_values(&s);
    }

    /* The options of other tools neither hide a word of ours, nor are they proposed for a typo. */
    *ret_near = s.near;
    if (s.n == 0) {
        offer_options(&s);
    }

    drop_trivial(&s);
    return s.n;
}

const char *explain_label(const char *kind)
{
    static const struct {
        const char *kind, *label;
    } labels[] = {
        {"invariant", "check"},
        {"invariant, at length", "check, at length"},
        {"judge of a promise", "rule for a check"},
        {"judge of a promise; takes at_most", "rule for a check; takes at_most"},
        {"judge of a promise; takes at_least", "rule for a check; takes at_least"},
        {"judge of a promise; takes at_most and at_least",
         "rule for a check; takes at_most and at_least"},
        {"when a promise counts", "when a check applies"},
        {"key", "button"},
        {"key of a topology", "field of a topology"},
        {"key in JSON", "field in JSON"},
    };

    for (size_t i = 0; i < sizeof labels / sizeof labels[0]; i++) {
        if (strcmp(labels[i].kind, kind) == 0) {
            return labels[i].label;
        }
    }
    return kind;
}

static json_t *all_words;

static void add_word(const char *kind, const char *word, const char *text)
{
    json_array_append_new(all_words,
                          json_pack("{s:s, s:s, s:s}", "kind", kind, "word", word, "text", text));
}

json_t *explain_all_json(void)
{
    all_words = json_array();
    explain_all(add_word);
    return all_words;
}
