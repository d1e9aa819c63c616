#include "cluster/chaos/scenario/scenario_file.h"

#include "cluster/chaos/scenario/scenario_bounds.h"
#include "cluster/chaos/scenario/scenario_entries.h"
#include "cluster/chaos/scenario/scenario_frame.h"
#include "cluster/chaos/scenario/scenario_logs.h"
#include "cluster/chaos/scenario/scenario_needs.h"
#include "cluster/chaos/scenario/scenario_servers.h"
#include "cluster/chaos/scenario/scenario_site.h"
#include "cluster/chaos/scenario/scenario_steps.h"
#include "cluster/judge/check/check.h"
#include "cluster/sim/sim_clock.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/name.h"
#include "node/base/nearest.h"
#include "node/base/number.h"
#include "node/config/topology_raw.h"
#include "node/config/yaml_print.h"
#include "node/config/yaml_schema.h"
#include "node/process/probe.h"
#include "node/process/workload.h"

#include <string.h>
#include <unistd.h>

#define ALWAYS         CYAML_FLAG_DEFAULT
#define MAYBE          CYAML_FLAG_OPTIONAL
#define STEPS_MAX      160
#define ROWS_MAX       32
#define LATENCY_MAX_US 1000000
#define TIMEOUT_MAX_US 60000000
#define COUNT(a)       ((uint32_t)(sizeof(a) / sizeof(a)[0]))

static const cyaml_strval_t service_words[] = {{"none", SERVICE_NONE},
                                               {"callmanager", SERVICE_CALLMANAGER},
                                               {"ctimanager", SERVICE_CTIMANAGER}};
#define HOW_WORD(name, word, ...) {#word, FAULT_##name},
static const cyaml_strval_t how_words[] = {FAULT_PROCESS_MAP(HOW_WORD)};
#undef HOW_WORD
#define PARTITION_WORD(prefix, name, word, meaning) {#word, prefix##_##name},
static const cyaml_strval_t partition_words[] = {PARTITION_MAP(PARTITION_WORD)};
#undef PARTITION_WORD
static const cyaml_strval_t read_at_words[] = {{"leader", RAFT_STATE_LEADER},
                                               {"follower", RAFT_STATE_FOLLOWER}};
#define BUG_WORD(name, word, ...) {word, SIM_BUG_##name},
static const cyaml_strval_t bug_words[] = {SIM_BUG_MAP(BUG_WORD)};
#undef BUG_WORD

static const cyaml_schema_field_t trigger_fields[] = {
    CYAML_FIELD_STRING("name", ALWAYS, struct scenario_trigger, name, 1),
    CYAML_FIELD_ENUM("how", CYAML_FLAG_STRICT, struct scenario_trigger, how, how_words,
                     COUNT(how_words)),
    CYAML_FIELD_ENUM("service", CYAML_FLAG_STRICT | MAYBE, struct scenario_trigger, service,
                     service_words, COUNT(service_words)),
    CYAML_FIELD_STRING("text", ALWAYS, struct scenario_trigger, text, 1), CYAML_FIELD_END};
static const cyaml_schema_field_t row_fields[] = {
    CYAML_FIELD_STRING("test", ALWAYS, struct scenario_row, test, 1),
    CYAML_FIELD_STRING("action", ALWAYS, struct scenario_row, action, 1),
    CYAML_FIELD_STRING("expected", ALWAYS, struct scenario_row, expected, 1),
    CYAML_FIELD_STRING("result", ALWAYS, struct scenario_row, result, 1), CYAML_FIELD_END};
static const cyaml_schema_field_t promise_fields[] = {
    CYAML_FIELD_STRING("id", ALWAYS, struct promise, id, 1),
    CYAML_FIELD_STRING("judge", ALWAYS, struct promise, judge, 1),
    CYAML_FIELD_BOOL("must", MAYBE, struct promise, must),
    CYAML_FIELD_STRING("text", ALWAYS, struct promise, text, 1),
    CYAML_FIELD_STRING("when", MAYBE, struct promise, when, 1),
    CYAML_FIELD_STRING("at_most", MAYBE, struct promise, at_most, 1),
    CYAML_FIELD_STRING("at_least", MAYBE, struct promise, at_least, 1),
    CYAML_FIELD_END};

static const cyaml_schema_value_t word_schema = {
    CYAML_VALUE_STRING(CYAML_FLAG_DEFAULT, char[NAME_LEN], 1, NAME_LEN - 1)};
static const cyaml_schema_value_t partition_schema = {
    CYAML_VALUE_ENUM(CYAML_FLAG_STRICT, enum partition, partition_words, COUNT(partition_words))};
static const cyaml_schema_value_t trigger_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct scenario_trigger, trigger_fields)};
static const cyaml_schema_value_t row_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct scenario_row, row_fields)};
static const cyaml_schema_value_t promise_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct promise, promise_fields)};

#define LIST(key, flags, schema, max)                                                            \
    CYAML_FIELD_SEQUENCE(#key, CYAML_FLAG_POINTER | (flags), struct scenario, key, &(schema), 1, \
                         max)

/* `frame` is ALWAYS or MAYBE: whether the keys that scenario_frame.h can supply are required. */
/* clang-format off */
#define HEAD_FIELDS(frame)                                                \
    CYAML_FIELD_STRING("name", frame, struct scenario, name, 1),          \
    CYAML_FIELD_UINT("number", frame, struct scenario, number),           \
    CYAML_FIELD_STRING("title", frame, struct scenario, title, 1),        \
    LIST(backends, frame, word_schema, 8),                                \
    CYAML_FIELD_STRING("topology", MAYBE, struct scenario, topology, 1)
#define TAIL_FIELDS(frame, phases)                                        \
    CYAML_FIELD_STRING("seed", MAYBE, struct scenario, seed, 1),          \
    CYAML_FIELD_UINT("lesson", MAYBE, struct scenario, lesson),           \
    CYAML_FIELD_UINT("branch", MAYBE, struct scenario, branch),           \
    CYAML_FIELD_UINT("lookups", MAYBE, struct scenario, lookups),         \
    CYAML_FIELD_UINT("writes", MAYBE, struct scenario, writes),           \
    CYAML_FIELD_UINT("clients", MAYBE, struct scenario, clients),         \
    CYAML_FIELD_UINT("reads", MAYBE, struct scenario, reads),             \
    CYAML_FIELD_ENUM("read", CYAML_FLAG_STRICT | MAYBE, struct scenario, read, \
                     scenario_steps_reads, COUNT(scenario_steps_reads)),  \
    CYAML_FIELD_ENUM("read_at", CYAML_FLAG_STRICT | MAYBE, struct scenario, read_at, \
                     read_at_words, COUNT(read_at_words)),                \
    CYAML_FIELD_STRING("client_timeout", MAYBE, struct scenario, client_timeout.text, 1), \
    CYAML_FIELD_UINT("snapshot_every", MAYBE, struct scenario, snapshot_every), \
    CYAML_FIELD_UINT("fickle_percent", MAYBE, struct scenario, fickle_percent), \
    LIST(partition, MAYBE, partition_schema, PARTITION_COUNT),            \
    LIST(needs, MAYBE, word_schema, 8),                                   \
    CYAML_FIELD_STRING("target", frame, struct scenario, target, 1),      \
    LIST(triggers, frame, trigger_schema, 8),                             \
    LIST(table, MAYBE, row_schema, ROWS_MAX),                             \
    LIST(given, phases, scenario_steps_schema, STEPS_MAX),                \
    LIST(when, phases, scenario_steps_schema, STEPS_MAX),                 \
    LIST(then, phases, scenario_steps_schema, STEPS_MAX),                 \
    LIST(finally, phases, scenario_steps_schema, STEPS_MAX),              \
    LIST(promises, MAYBE, promise_schema, PROMISES_MAX),                  \
    CYAML_FIELD_BOOL("drawn", MAYBE, struct scenario, drawn),             \
    CYAML_FIELD_BOOL("exact", MAYBE, struct scenario, exact),             \
    CYAML_FIELD_BOOL("lose_quorum", MAYBE, struct scenario, lose_quorum), \
    LIST(faults, MAYBE, scenario_entries_schema, SCENARIO_ENTRIES_MAX),   \
    CYAML_FIELD_STRING("link_latency", MAYBE, struct scenario, link_latency.text, 1), \
    CYAML_FIELD_STRING("link_jitter", MAYBE, struct scenario, link_jitter.text, 1), \
    CYAML_FIELD_BOOL("start_together", MAYBE, struct scenario, start_together), \
    CYAML_FIELD_BOOL("raft_trace", MAYBE, struct scenario, raft_trace),   \
    CYAML_FIELD_STRING("raft_latency", MAYBE, struct scenario, raft_latency.text, 1), \
    CYAML_FIELD_UINT("raft_batch", MAYBE, struct scenario, raft_batch),   \
    CYAML_FIELD_ENUM("raft_bug", CYAML_FLAG_STRICT | MAYBE, struct scenario, raft_bug, \
                     bug_words, COUNT(bug_words)),                        \
    CYAML_FIELD_UINT("drift_percent", MAYBE, struct scenario, drift_percent), \
    LIST(logs, MAYBE, scenario_logs_schema, NODES_MAX),                   \
    LIST(actions, MAYBE, scenario_steps_schema, SCENARIO_ACTIONS_MAX)
#define SCENARIO_FIELDS(frame)                                                       \
    HEAD_FIELDS(frame),                                                              \
    CYAML_FIELD_MAPPING("site", MAYBE, struct scenario, site, scenario_site_fields), \
    CYAML_FIELD_UINT("servers", MAYBE, struct scenario, servers),                    \
    CYAML_FIELD_MAPPING_PTR("raft", CYAML_FLAG_POINTER | MAYBE, struct scenario, raft, \
                            topology_raw_raft_fields),                               \
    CYAML_FIELD_MAPPING("at_most", MAYBE, struct scenario, at_most, scenario_bounds_fields), \
    CYAML_FIELD_IGNORE("sweep", MAYBE), /* experiment.h reads it */                  \
    TAIL_FIELDS(frame, frame),                                                       \
    CYAML_FIELD_END
/* clang-format on */

static const cyaml_schema_field_t scenario_fields[] = {SCENARIO_FIELDS(ALWAYS)};
static const cyaml_schema_value_t scenario_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct scenario, scenario_fields)};

/* A file that says what happens may omit its frame (scenario_frame.h). */
static const cyaml_schema_field_t short_fields[] = {SCENARIO_FIELDS(MAYBE)};
static const cyaml_schema_value_t short_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct scenario, short_fields)};

/* yaml_print cannot print a nested mapping, so a file is printed in two parts, around those. */
static const cyaml_schema_field_t head_fields[] = {HEAD_FIELDS(ALWAYS), CYAML_FIELD_END};
static const cyaml_schema_field_t tail_fields[] = {TAIL_FIELDS(MAYBE, MAYBE), CYAML_FIELD_END};
static const cyaml_schema_value_t head_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct scenario, head_fields)};
static const cyaml_schema_value_t tail_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct scenario, tail_fields)};

void scenario_file_drop_local(struct scenario *s)
{
    ASSERT(s->backends_count > 1 && strcmp(s->backends[0], "local") == 0);
    s->backends_count--;
    memmove(s->backends, s->backends + 1, s->backends_count * sizeof s->backends[0]);
}

static bool has_key(struct yaml_file *f, const char *key)
{
    return yaml_file_at(f, "%s", key) != yaml_document_get_root_node(&f->document);
}

/* -- Rules that the schema cannot express. -- */

/* Check the names of the backends, and that each can do what the steps need. */
static void judge_backends(struct yaml_file *f, const struct scenario *s,
                           struct scenario_steps_needs needs)
{
    static const char *const words[] = {"local", "netns", "sim"};
    for (uint32_t i = 0; i < s->backends_count; i++) {
        const yaml_node_t *at = yaml_file_at(f, "backends[%u]", i);
        struct nearest near = nearest_to(s->backends[i]);
        for (size_t k = 0; k < COUNT(words); k++) {
            nearest_offer(&near, words[k]);
        }
        if (near.distance != 0) {
            yaml_file_complain(f, at, nearest_likely(&near),
                               "backend '%s' is not one of local, netns, sim", s->backends[i]);
        } else if (needs.simulation && strcmp(s->backends[i], "sim") != 0) {
            yaml_file_complain(
                f, at, "write `backends: [sim]`",
                "the backend %s cannot play this file: actions, raft_bug, drift_percent, logs, the "
                "steps drop, delay, duplicate, until and recover, and steps with "
                "at, wipe or a fault of the disk need the simulation",
                s->backends[i]);
        } else if (needs.cuts && strcmp(s->backends[i], words[0]) == 0) {
            yaml_file_complain(f, at, "take it out of this list",
                               "the backend local has no networks that could be cut");
        }
    }
}

static void judge_needs(struct yaml_file *f, const struct scenario *s)
{
    size_t n = 0;
    const struct scenario_need *needs = scenario_needs(&n);
    for (uint32_t i = 0; i < s->needs_count; i++) {
        struct nearest near = nearest_to(s->needs[i]);
        for (size_t k = 0; k < n; k++) {
            nearest_offer(&near, needs[k].word);
        }
        if (near.distance != 0) {
            yaml_file_complain(f, yaml_file_at(f, "needs[%u]", i), nearest_likely(&near),
                               "'%s' is not a known requirement", s->needs[i]);
        }
    }
}

/* Whether an id belongs to a check that every run has, so that a promise cannot use it. */
static bool is_taken(const char *id)
{
    size_t n = 0;
    const struct check *invariants = check_invariants(&n);
    bool taken = strcmp(id, CHECK_RECORD) == 0 || strcmp(id, CHECK_STEP) == 0;
    for (size_t i = 0; i < n; i++) {
        const struct check *check = &invariants[i];
        taken = taken || (check_is_in_every_run(check) && strcmp(id, check->id) == 0);
    }
    return taken;
}

static void judge_id(struct yaml_file *f, const struct promise *promises, uint32_t i)
{
    const char *id = promises[i].id;
    const yaml_node_t *at = yaml_file_at(f, "promises[%u].id", i);
    if (strspn(id, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-") != strlen(id)) {
        yaml_file_complain(f, at, "for example MY-PHONES",
                           "id '%s' must consist of capital letters, digits and dashes", id);
    } else if (is_taken(id)) {
        yaml_file_complain(f, at, "take another one", "every run has a check '%s'", id);
    }

    for (uint32_t k = 0; k < i; k++) {
        if (strcmp(promises[k].id, id) == 0) {
            yaml_file_complain(f, at, "take another one", "there are two checks '%s'", id);
            return;
        }
    }
}

/* Complain unless the value of a promise's `key` matched one of the words offered to `near`. */
static void judge_word(struct yaml_file *f, uint32_t i, const char *key, const struct nearest *near)
{
    char hint[PROMISE_WORD_LEN + 32];
    const char *likely = nearest_likely(near);
    if (near->distance != 0) {
        snprintf(hint, sizeof hint, "did you mean '%s'?", likely != NULL ? likely : "");
        yaml_file_complain(f, yaml_file_at(f, "promises[%u].%s", i, key),
                           likely != NULL ? hint : NULL, "there is no %s '%s'",
                           strcmp(key, "when") == 0 ? "condition" : "rule", near->word);
    }
}

static void judge_condition(struct yaml_file *f, const char *word, uint32_t i)
{
    size_t n = 0;
    const struct promise_condition *conditions = promise_conditions(&n);
    struct nearest near = nearest_to(word);
    for (size_t k = 0; k < n; k++) {
        nearest_offer(&near, conditions[k].word);
    }
    judge_word(f, i, "when", &near);
}

/* A promise's `judge` must be a word from promise.h, or the id of an invariant. */
static void judge_judge(struct yaml_file *f, const char *word, uint32_t i)
{
    if (promise_judge(word) != NULL) {
        return;
    }

    size_t judges_n = 0;
    size_t invariants_n = 0;
    const struct promise_judge *judges = promise_judges(&judges_n);
    const struct check *invariants = check_invariants(&invariants_n);
    struct nearest near = nearest_to(word);

    for (size_t k = 0; k < judges_n; k++) {
        nearest_offer(&near, judges[k].word);
    }
    for (size_t k = 0; k < invariants_n; k++) {
        nearest_offer(&near, invariants[k].id);
    }
    judge_word(f, i, "judge", &near);
}

/* Check that a promise's `at_most` or `at_least` is well-formed, and that its judge takes one. */
static void judge_bound(struct yaml_file *f, const struct promise *p, uint32_t i,
                        enum promise_bound kind)
{
    bool time = kind == PROMISE_TIME;
    const struct promise_judge *judge = promise_judge(p->judge);
    const char *key = time ? "at_most" : "at_least";
    const char *text = time ? p->at_most : p->at_least;
    const yaml_node_t *at = yaml_file_at(f, "promises[%u].%s", i, key);
    struct promise one = {.judge = ""};
    struct check_result unused;
    snprintf(time ? one.at_most : one.at_least, PROMISE_BOUND_LEN, "%s", text);
    if (text[0] == '\0') {
        return;
    }

    if (judge == NULL || (judge->bounds & kind) == 0) {
        yaml_file_complain(f, at, "leave it out", "the rule %s takes no field '%s'", p->judge, key);
    } else if (!promise_bounds(&one, &unused)) {
        yaml_file_complain(f, at,
                           time ? "for example 200ms; " NUMBER_TIME_UNITS : "for example 99%",
                           "%s '%s' is not a %s", key, text, time ? "time" : "share");
    }
}

static void judge_promises(struct yaml_file *f, const struct scenario *s)
{
    for (uint32_t i = 0; i < s->promises_count; i++) {
        judge_id(f, s->promises, i);
        judge_judge(f, s->promises[i].judge, i);
        if (s->promises[i].when[0] != '\0') {
            judge_condition(f, s->promises[i].when, i);
        }
        judge_bound(f, &s->promises[i], i, PROMISE_TIME);
        judge_bound(f, &s->promises[i], i, PROMISE_SHARE);
    }
}

/* A name must not look like a number or a path, and must not be "all": the command line takes those
 * in its place. */
static void judge_name(struct yaml_file *f, const char *name)
{
    if (!name_is_scenario(name)) {
        yaml_file_complain(
            f, yaml_file_at(f, "name"), "for example subscriber-fails",
            "name '%s' must consist of lower-case letters, digits and dashes, with a letter first",
            name);
    } else if (strcmp(name, "all") == 0) {
        yaml_file_complain(f, yaml_file_at(f, "name"), "take another one",
                           "the name 'all' means every scenario");
    }
}

static void judge_own_key(struct yaml_file *f, const char *key, const char *other, const char *hint)
{
    if (has_key(f, key) && has_key(f, other)) {
        yaml_file_complain(f, yaml_file_at(f, "%s", key), hint, "the file has both '%s' and '%s'",
                           other, key);
    }
}

static void judge_cluster(struct yaml_file *f, const struct scenario *s)
{
    judge_own_key(f, "site", "topology", "leave one of them out");
    judge_own_key(f, "servers", "topology", "leave one of them out");
    judge_own_key(f, "servers", "site", "leave one of them out");
    judge_own_key(f, "raft", "topology", "put it into the topology, or write `servers: 3`");
    judge_own_key(f, "raft", "site", "write `servers: 3` in place of the site");

    if (has_key(f, "site")) {
        scenario_site_judge(f, &s->site);
    } else if (has_key(f, "servers") && s->servers == 0) {
        yaml_file_complain(f, yaml_file_at(f, "servers"), "for example 3",
                           "there must be at least one server");
    } else if (scenario_is_exercise(s)) {
        scenario_servers_judge(f, s);
    } else if (!has_key(f, "topology")) {
        yaml_file_complain(f, yaml_file_at(f, "topology"),
                           "add `topology: ...`, or `servers: 3` for Raft alone",
                           "the file has no 'topology'");
    }
}

static void judge_delay(struct yaml_file *f, const char *key, const struct scenario_time *time)
{
    if (time->us < 0 || time->us > LATENCY_MAX_US) {
        yaml_file_complain(f, yaml_file_at(f, "%s", key), "for example 10ms; " NUMBER_TIME_UNITS,
                           "%s '%s' is not a time of at most 1s", key, time->text);
    }
}

static void judge_rate(struct yaml_file *f, const char *key, uint32_t rate, uint32_t most)
{
    if (rate > most) {
        yaml_file_complain(f, yaml_file_at(f, "%s", key), NULL, "%s must be from 0 to %u", key,
                           most);
    }
}

static void judge_clients(struct yaml_file *f, const struct scenario *s)
{
    judge_rate(f, "lookups", s->lookups, PROBE_RATE_MAX);
    judge_rate(f, "writes", s->writes, WORKLOAD_RATE_MAX);
    judge_rate(f, "reads", s->reads, WORKLOAD_RATE_MAX);
    judge_rate(f, "clients", s->clients, WORKLOAD_CLIENTS_MAX);
    if (s->clients > 0 && s->writes > 0) {
        yaml_file_complain(
            f, yaml_file_at(f, "clients"), "leave one of them out, or set it to 0",
            "`writes` sets a rate, and `clients` write as fast as they are answered");
    }

    const int64_t us = s->client_timeout.us;
    if (scenario_time_is_set(&s->client_timeout) && (us < 1000 || us > TIMEOUT_MAX_US)) {
        yaml_file_complain(
            f, yaml_file_at(f, "client_timeout"), "for example 500ms; " NUMBER_TIME_UNITS,
            "client_timeout '%s' is not a time from 1ms to 60s", s->client_timeout.text);
    }
}

static void judge_numbers(struct yaml_file *f, const struct scenario *s)
{
    uint64_t seed = 0;
    if (s->seed[0] != '\0' && !number_read(s->seed, SCENARIO_SEED_MAX, &seed)) {
        yaml_file_complain(f, yaml_file_at(f, "seed"), "for example 7",
                           "seed '%s' is not a whole number from 0 to %lld", s->seed,
                           (long long)SCENARIO_SEED_MAX);
    }

    judge_delay(f, "raft_latency", &s->raft_latency);
    judge_delay(f, "link_latency", &s->link_latency);
    judge_delay(f, "link_jitter", &s->link_jitter);
    judge_rate(f, "drift_percent", s->drift_percent, SIM_CLOCK_PPM_MAX / 10000);
    if (s->drift_percent > 0 && !scenario_is_exercise(s)) {
        yaml_file_complain(
            f, yaml_file_at(f, "drift_percent"), "leave it out, or write `servers: 3`",
            "only an exercise takes drift_percent: the checks of calls count on true times");
    }
    if (s->fickle_percent > 100) {
        yaml_file_complain(f, yaml_file_at(f, "fickle_percent"), "for example 10",
                           "fickle_percent must be from 0 to 100");
    }
    if (has_key(f, "snapshot_every") &&
        (s->snapshot_every == 0 || s->snapshot_every > SCENARIO_SITE_SNAPSHOT_MAX)) {
        yaml_file_complain(f, yaml_file_at(f, "snapshot_every"), NULL,
                           "snapshot_every must be from 1 to %d", SCENARIO_SITE_SNAPSHOT_MAX);
    }
    if (has_key(f, "lesson") && s->lesson == 0) {
        yaml_file_complain(f, yaml_file_at(f, "lesson"), NULL, "lessons are numbered from 1");
    }
}

static void judge_partition(struct yaml_file *f, const struct scenario *s)
{
    if (s->partition_count > 1 && s->partition[0] == s->partition[1]) {
        yaml_file_complain(f, yaml_file_at(f, "partition[1]"), "write `[refuse, islands]`",
                           "the policy %s is named twice", partition_text(s->partition[0]));
    }
}

static enum err judge(struct yaml_file *f, struct scenario *s)
{
    judge_name(f, s->name);
    judge_cluster(f, s);
    judge_numbers(f, s);
    judge_clients(f, s);
    scenario_logs_judge(f, s);
    judge_partition(f, s);

    struct scenario_steps_needs needs = scenario_steps_judge(f, s);
    const bool delays = s->link_latency.us > 0 || s->link_jitter.us > 0;
    needs.cuts = scenario_entries_judge(f, s) || needs.cuts || delays;
    needs.simulation = needs.simulation || s->raft_bug != SIM_BUG_NONE || s->logs_count > 0 ||
                       s->drift_percent > 0;
    if (needs.cuts && !has_key(f, "backends") && s->backends_count > 1) {
        scenario_file_drop_local(s);
    }
    if (needs.simulation && !has_key(f, "backends")) {
        snprintf(s->backends[0], sizeof s->backends[0], "sim");
        s->backends_count = 1;
    }

    judge_backends(f, s, needs);
    judge_needs(f, s);
    judge_promises(f, s);
    scenario_bounds_judge(f, &s->at_most);
    return f->faults == 0 ? ERR_OK : ERR_INVALID;
}

/* -- From the file's words to values. -- */

/* An invalid time is kept as such, and the rules above complain of it. */
static void read_time(struct scenario_time *time)
{
    time->us = scenario_time_read(time->text);
}

static void read_steps(struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        struct scenario_step *step = &steps[i];
        read_time(&step->at);
        read_time(&step->within);
        read_time(&step->by);
        step->is_written = true;
        step->has_own_limit = scenario_time_is_set(&step->within);
    }
}

static void read_values(struct scenario *s)
{
    read_time(&s->client_timeout);
    read_time(&s->link_latency);
    read_time(&s->link_jitter);
    read_time(&s->raft_latency);
    for (uint32_t i = 0; i < s->faults_count; i++) {
        read_time(&s->faults[i].at);
        read_time(&s->faults[i].lasts);
    }

    read_steps(s->given, s->given_count);
    read_steps(s->when, s->when_count);
    read_steps(s->then, s->then_count);
    read_steps(s->finally, s->finally_count);
    read_steps(s->actions, s->actions_count);
}

/* Up to release 2.0.0, a drawn file had no key `drawn`. `rehome chaos` printed its whole frame
 * under its own name, and `rehome sim` the frame of a seed. */
static bool is_drawn_without_key(struct yaml_file *f, const struct scenario *s)
{
    const bool of_chaos = strcmp(s->name, "chaos") == 0 && has_key(f, "triggers");
    return of_chaos || (scenario_is_seed(s) && s->lose_quorum && s->seed[0] != '\0');
}

/* For these numbers, 0 differs from the default. */
static void note_given(struct yaml_file *f, struct scenario *s)
{
    s->lookups_given = has_key(f, "lookups");
    s->writes_given = has_key(f, "writes");
    s->fickle_given = has_key(f, "fickle_percent");
    s->is_experiment = has_key(f, "sweep");
    s->site.traffic_seed_given = yaml_file_at(f, "site.traffic_seed") != yaml_file_at(f, "site");
    if (has_key(f, "site") && yaml_file_at(f, "site.reads") == yaml_file_at(f, "site")) {
        s->site.reads = TOPOLOGY_READS_INDEX;
    }
}

static bool may_omit_frame(struct yaml_file *f)
{
    static const char *const keys[] = {"when", "faults",  "actions", "lesson",
                                       "logs", "servers", "sweep"};
    for (size_t i = 0; i < COUNT(keys); i++) {
        if (has_key(f, keys[i])) {
            return true;
        }
    }
    return false;
}

static enum err read_fields(struct yaml_file *f, bool is_short, void **ret_data)
{
    scenario_steps_judge_words(f);
    if (f->faults > 0) {
        return ERR_INVALID;
    }
    if (is_short) {
        return yaml_schema_read(f, &short_schema, ret_data);
    }

    /* It may be a short file with a misspelt key. The keys that it then lacks would mislead. */
    if (!has_key(f, "name")) {
        TRY(yaml_schema_read(f, &short_schema, ret_data));
        yaml_schema_free(&short_schema, *ret_data);
        *ret_data = NULL;
    }
    return yaml_schema_read(f, &scenario_schema, ret_data);
}

static enum err take(struct yaml_file *f, enum err opened, struct scenario **ret)
{
    void *data = NULL;
    enum err err = opened;
    const bool is_short = err == ERR_OK && may_omit_frame(f);
    if (err == ERR_OK) {
        err = read_fields(f, is_short, &data);
    }
    if (err == ERR_OK) {
        note_given(f, data);
        read_values(data);
    }
    if (err == ERR_OK && is_short) {
        scenario_frame_complete(data, f->path);
    }
    if (err == ERR_OK) {
        struct scenario *s = data;
        s->drawn = s->drawn || (!has_key(f, "drawn") && is_drawn_without_key(f, s));
        err = judge(f, s);
    }

    if (err != ERR_OK) {
        yaml_schema_free(&scenario_schema, data);
        data = NULL;
    }
    yaml_file_close(f);
    *ret = data;
    return err;
}

/* If the topology file is not at its path, look for it in the scenario's folder: the two may have
 * been moved together. */
static void look_beside(struct scenario *s)
{
    char path[SCENARIO_PATH_LEN];
    const char *end = strrchr(s->file, '/');
    const char *name = strrchr(s->topology, '/');
    if (name == NULL || access(s->topology, F_OK) == 0) {
        return;
    }

    int n = snprintf(path, sizeof path, "%.*s%s", end != NULL ? (int)(end - s->file) : 1,
                     end != NULL ? s->file : ".", name);
    if (n < (int)sizeof path && access(path, F_OK) == 0) {
        memcpy(s->topology, path, (size_t)n + 1);
    }
}

enum err scenario_file_load(const char *path, FILE *complaints, struct scenario **ret)
{
    struct yaml_file f;
    enum err err = yaml_file_open(&f, path, complaints);
    err = take(&f, err, ret);
    if (err == ERR_OK) {
        snprintf((*ret)->file, sizeof(*ret)->file, "%s", path);
        look_beside(*ret);
    }
    return err;
}

bool scenario_file_is_one(const char *path)
{
    struct yaml_file f;
    const bool is_one =
        yaml_file_open(&f, path, NULL) == ERR_OK && may_omit_frame(&f) && !has_key(&f, "nodes");
    yaml_file_close(&f);
    return is_one;
}

enum err scenario_file_parse(const char *path, const char *text, FILE *complaints,
                             struct scenario **ret)
{
    struct yaml_file f;
    enum err err = yaml_file_open_text(&f, path, text, complaints);
    return take(&f, err, ret);
}

/* `mapping` is the step for "count", and the scenario for the other keys. */
static bool keeps_zero(const char *key, const void *mapping)
{
    if (strcmp(key, "count") == 0) {
        return scenario_steps_has_count(mapping);
    }

    const struct scenario *s = mapping;
    return (strcmp(key, "lookups") == 0 && s->lookups_given) ||
           (strcmp(key, "writes") == 0 && s->writes_given) ||
           (strcmp(key, "fickle_percent") == 0 && s->fickle_given);
}

void scenario_file_print(FILE *out, const struct scenario *s)
{
    yaml_print_mapping(out, &head_schema, s, keeps_zero);
    if (scenario_has_site(s)) {
        scenario_site_print(out, &s->site);
    } else if (scenario_is_exercise(s)) {
        scenario_servers_print(out, s);
    }
    scenario_bounds_print(out, &s->at_most);

    /* With the frame's trigger, the copy would need a fault to pass. */
    struct scenario tail = *s;
    if (s->breaks_nothing) {
        tail.triggers_count = 0;
    }
    yaml_print_mapping(out, &tail_schema, &tail, keeps_zero);
}

char *scenario_file_text(const struct scenario *s)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = memory_text(&text, &length);
    scenario_file_print(out, s);
    memory_text_end(out);
    return text;
}

void scenario_file_free(struct scenario **scenario)
{
    yaml_schema_free(&scenario_schema, *scenario);
    *scenario = NULL;
}
