#include "cluster/chaos/scenario/scenario_steps.h"

#include "cluster/lab/breaking/target.h"
#include "cluster/terminal/synonym.h"
#include "cluster/terminal/text.h"
#include "node/base/design.h"
#include "node/base/number.h"

#include <string.h>

#define MAYBE    CYAML_FLAG_OPTIONAL
#define COUNT(a) ((uint32_t)(sizeof(a) / sizeof(a)[0]))

#define STEP_WORD(name, word, ...) {#word, SCENARIO_##name},
static const cyaml_strval_t step_words[] = {SCENARIO_STEP_MAP(STEP_WORD)};
#undef STEP_WORD
static const cyaml_strval_t service_words[] = {{"none", SERVICE_NONE},
                                               {"callmanager", SERVICE_CALLMANAGER},
                                               {"ctimanager", SERVICE_CTIMANAGER}};
#define DISK_FAULTS(X)         \
    X(DISK_SLOW, disk_slow, 0) \
    X(DISK_STALL, disk_stall, 0) X(DISK_FULL, disk_full, 0) X(DISK_ERROR, disk_error, 0)
#define HOW_WORD(name, word, ...) {#word, FAULT_##name},
static const cyaml_strval_t how_words[] = {FAULT_PROCESS_MAP(HOW_WORD) DISK_FAULTS(HOW_WORD)};
#undef HOW_WORD
static const cyaml_strval_t net_words[] = {{"visible", CUT_VISIBLE}, {"private", CUT_PRIVATE}};
static const cyaml_strval_t write_words[] = {{"config", SCENARIO_WRITE_CONFIG},
                                             {"forward", SCENARIO_WRITE_FORWARD}};

static const cyaml_strval_t of_words[] = {
    {"reads", SIM_TRAPS_READS}, {"leases", SIM_TRAPS_LEASES}, {"writes", SIM_TRAPS_WRITES}};

const cyaml_strval_t scenario_steps_reads[2] = {{"local", SCENARIO_READ_LOCAL},
                                                {"linearizable", SCENARIO_READ_LINEARIZABLE}};

static const cyaml_schema_field_t step_fields[] = {
    CYAML_FIELD_STRING("at", MAYBE, struct scenario_step, at.text, 1),
    CYAML_FIELD_ENUM("step", CYAML_FLAG_STRICT, struct scenario_step, step, step_words,
                     COUNT(step_words)),
    CYAML_FIELD_STRING("within", MAYBE, struct scenario_step, within.text, 1),
    CYAML_FIELD_STRING("text", MAYBE, struct scenario_step, text, 1),
    CYAML_FIELD_UINT("count", MAYBE, struct scenario_step, count),
    CYAML_FIELD_STRING("target", MAYBE, struct scenario_step, target, 1),
    CYAML_FIELD_ENUM("how", CYAML_FLAG_STRICT | MAYBE, struct scenario_step, how, how_words,
                     COUNT(how_words)),
    CYAML_FIELD_ENUM("service", CYAML_FLAG_STRICT | MAYBE, struct scenario_step, service,
                     service_words, COUNT(service_words)),
    CYAML_FIELD_STRING("sides", MAYBE, struct scenario_step, sides, 1),
    CYAML_FIELD_ENUM("net", CYAML_FLAG_STRICT | MAYBE, struct scenario_step, net, net_words,
                     COUNT(net_words)),
    CYAML_FIELD_BOOL("reject", MAYBE, struct scenario_step, reject),
    CYAML_FIELD_ENUM("write", CYAML_FLAG_STRICT | MAYBE, struct scenario_step, write, write_words,
                     COUNT(write_words)),
    CYAML_FIELD_BOOL("one_way", MAYBE, struct scenario_step, one_way),
    CYAML_FIELD_BOOL("wipe", MAYBE, struct scenario_step, wipe),
    CYAML_FIELD_UINT("message", MAYBE, struct scenario_step, message),
    CYAML_FIELD_ENUM("of", CYAML_FLAG_STRICT | MAYBE, struct scenario_step, of, of_words,
                     COUNT(of_words)),
    CYAML_FIELD_STRING("by", MAYBE, struct scenario_step, by.text, 1),
    CYAML_FIELD_STRING("choices", MAYBE, struct scenario_step, choices, 1),
    CYAML_FIELD_STRING("answer", MAYBE, struct scenario_step, answer, 1),
    CYAML_FIELD_STRING("under", MAYBE, struct scenario_step, under, 1),
    CYAML_FIELD_UINT("branch", MAYBE, struct scenario_step, branch),
    CYAML_FIELD_STRING("show", MAYBE, struct scenario_step, show, 1),
    CYAML_FIELD_STRING("evidence", MAYBE, struct scenario_step, evidence, 1),
    CYAML_FIELD_STRING("fails", MAYBE, struct scenario_step, fails, 1),
    CYAML_FIELD_STRING("number", MAYBE, struct scenario_step, number, 1),
    CYAML_FIELD_ENUM("read", CYAML_FLAG_STRICT | MAYBE, struct scenario_step, read,
                     scenario_steps_reads, COUNT(scenario_steps_reads)),
    CYAML_FIELD_STRING("value", MAYBE, struct scenario_step, value, 1),
    CYAML_FIELD_END};

const cyaml_schema_value_t scenario_steps_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct scenario_step, step_fields)};

static const struct {
    enum scenario_field bit;
    const char *key;
} fields[] = {{SCENARIO_FIELD_COUNT, "count"},
              {SCENARIO_FIELD_TARGET, "target"},
              {SCENARIO_FIELD_HOW, "how"},
              {SCENARIO_FIELD_SERVICE, "service"},
              {SCENARIO_FIELD_SIDES, "sides"},
              {SCENARIO_FIELD_NET, "net"},
              {SCENARIO_FIELD_WRITE, "write"},
              {SCENARIO_FIELD_REJECT, "reject"},
              {SCENARIO_FIELD_ONE_WAY, "one_way"},
              {SCENARIO_FIELD_MESSAGE, "message"},
              {SCENARIO_FIELD_BY, "by"},
              {SCENARIO_FIELD_CHOICES, "choices"},
              {SCENARIO_FIELD_ANSWER, "answer"},
              {SCENARIO_FIELD_SHOW, "show"},
              {SCENARIO_FIELD_EVIDENCE, "evidence"},
              {SCENARIO_FIELD_FAILS, "fails"},
              {SCENARIO_FIELD_NUMBER, "number"},
              {SCENARIO_FIELD_VALUE, "value"},
              {SCENARIO_FIELD_READ, "read"},
              {SCENARIO_FIELD_WIPE, "wipe"},
              {SCENARIO_FIELD_OF, "of"}};

#define STEP_ROW(name, word, need, effect, must, may, meaning) \
    {SCENARIO_REQUIRES_##need, SCENARIO_EFFECT_##effect, must, (must) | (may)},
static const struct {
    enum scenario_requires need;
    enum scenario_effect effect;
    int must, may;
} rows[] = {SCENARIO_STEP_MAP(STEP_ROW)};
#undef STEP_ROW

const char *scenario_steps_field_key(enum scenario_field field)
{
    for (uint32_t k = 0; k < COUNT(fields); k++) {
        if (fields[k].bit == field) {
            return fields[k].key;
        }
    }
    return NULL;
}

bool scenario_steps_is_local_read(const struct scenario *s, const struct scenario_step *step)
{
    const enum scenario_read kind = step->read != SCENARIO_READ_NONE ? step->read : s->read;
    return step->step == SCENARIO_READ && kind == SCENARIO_READ_LOCAL;
}

enum scenario_requires scenario_steps_need(const struct scenario *s,
                                           const struct scenario_step *step)
{
    const bool of_one_node = scenario_steps_is_local_read(s, step) ||
                             (step->step == SCENARIO_SNAPSHOT && step->target[0] != '\0');
    return of_one_node ? SCENARIO_REQUIRES_NOTHING : rows[step->step].need;
}

enum scenario_effect scenario_steps_effect(const struct scenario *s,
                                           const struct scenario_step *step)
{
    if (step->of != SIM_TRAPS_NOTHING) {
        return SCENARIO_EFFECT_FAULT;
    }
    return scenario_steps_is_local_read(s, step) ? SCENARIO_EFFECT_NONE : rows[step->step].effect;
}

const char *scenario_steps_lack(const struct scenario_step *step, const struct topology *t)
{
    const bool has_callers = t->traffic.agent_calls_mps > 0 && design_routes(t);
    const bool phones_call =
        t->traffic.phone_calls_mps > 0 && t->phones_n >= topology_agents_total(t) + 2;
    switch (rows[step->step].need) {
    case SCENARIO_REQUIRES_NOTHING:
    case SCENARIO_REQUIRES_LEADER:
    case SCENARIO_REQUIRES_TIME:
        return NULL;
    case SCENARIO_REQUIRES_PHONES:
        return t->phones_n > 0 ? NULL : "the site has no phones";
    case SCENARIO_REQUIRES_AGENTS:
        return topology_agents_total(t) > 0 ? NULL : "the site has no agents";
    case SCENARIO_REQUIRES_PG:
        return design_kind(t, PROC_PG) != 0 ? NULL : "the site has no PG";
    case SCENARIO_REQUIRES_CALLS:
        return has_callers || phones_call
                   ? NULL
                   : "the site makes no calls, which need callers or two phones without agents";
    case SCENARIO_REQUIRES_CALLERS:
        return has_callers ? NULL : "no caller dials an agent on this site";
    }
    UNREACHABLE("every need is listed");
}

static void add_field(char *line, const char *key, const char *value)
{
    if (value[0] != '\0') {
        text_add(line, SCENARIO_STEPS_LINE_LEN, ", %s: %s", key, value);
    }
}

/* The line is part of an answer, so it must not depend on how the file spells a time. */
static void add_time(char *line, const char *key, const struct scenario_time *time)
{
    if (scenario_time_is_set(time)) {
        add_field(line, key, scenario_time_of(time->us).text);
    }
}

const char *scenario_steps_line(const struct scenario_step *step, char ret[SCENARIO_STEPS_LINE_LEN])
{
    const bool has_whom = step->target[0] != '\0' || step->sides[0] != '\0';
    ret[0] = '\0';
    text_add(ret, SCENARIO_STEPS_LINE_LEN, "%s%s%s%s", scenario_steps_word(step),
             has_whom ? " " : "", step->target, step->sides);

    add_field(ret, "how", step->how != FAULT_NONE ? fault_word(step->how) : "");
    add_field(ret, "one_way", step->one_way ? "true" : "");
    add_field(ret, "wipe", step->wipe ? "true" : "");
    add_field(ret, "of", step->of != SIM_TRAPS_NOTHING ? of_words[step->of - 1].str : "");
    add_time(ret, "by", &step->by);
    if (step->step == SCENARIO_LOOK_ON) {
        add_time(ret, "within", &step->within);
    }
    if (scenario_steps_has_count(step)) {
        text_add(ret, SCENARIO_STEPS_LINE_LEN, ", count: %u", step->count);
    }
    add_time(ret, "at", &step->at);
    return ret;
}

const char *scenario_steps_word(const struct scenario_step *step)
{
    return step_words[step->step].str;
}

const char *scenario_steps_text(const struct scenario_step *step)
{
    return step->text[0] != '\0' ? step->text : scenario_steps_word(step);
}

bool scenario_steps_has_count(const struct scenario_step *step)
{
    return (rows[step->step].must & SCENARIO_FIELD_COUNT) != 0;
}

bool scenario_steps_names_role(const struct scenario_step *step)
{
    static const char *const roles[] = {"leader", "follower", TARGET_BACKUP "leader",
                                        TARGET_BACKUP "follower"};
    for (size_t i = 0; i < COUNT(roles); i++) {
        if (cut_parts_has_word(step->sides, roles[i])) {
            return true;
        }
    }
    return target_is_role(step->target);
}

static uint32_t count_choices(const struct scenario_step *step)
{
    uint32_t n = 1;
    for (const char *at = step->choices; (at = strstr(at, SCENARIO_CHOICE_BAR)) != NULL; n++) {
        at += strlen(SCENARIO_CHOICE_BAR);
    }
    return n;
}

uint32_t scenario_steps_branches(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->when_count; i++) {
        if (s->when[i].step == SCENARIO_CHOOSE) {
            return count_choices(&s->when[i]);
        }
    }
    return 1;
}

/* One step, and its place in the file. */
struct place {
    struct yaml_file *file;
    const char *list;
    uint32_t i;
    const struct scenario_step *step;
    bool is_terse; /* of an exercise, whose steps need no `text`, and most no `within` */
};

/* The node of a key, or that of the whole step if it has no such key. */
static const yaml_node_t *node_of(const struct place *p, const char *key)
{
    return yaml_file_at(p->file, "%s[%u].%s", p->list, p->i, key);
}

static void judge_key(const struct place *p, const char *key, bool may, bool must)
{
    const char *word = scenario_steps_word(p->step);
    const bool present = node_of(p, key) != yaml_file_at(p->file, "%s[%u]", p->list, p->i);
    if (present && !may) {
        const bool means_heal = p->step->step == SCENARIO_RESTART && strcmp(key, "target") == 0;
        yaml_file_complain(p->file, node_of(p, key),
                           means_heal ? "to start a process again, write `heal`" : "leave it out",
                           "the step %s takes no field '%s'", word, key);
    } else if (!present && must) {
        yaml_file_complain(p->file, node_of(p, key), NULL, "the step %s needs %s", word, key);
    }
}

static void judge_duration(const struct place *p, const char *key, const struct scenario_time *time)
{
    if (scenario_time_is_set(time) && time->us <= 0) {
        yaml_file_complain(p->file, node_of(p, key), "for example 5s or 300ms; " NUMBER_TIME_UNITS,
                           time->us == 0 ? "%s '%s' leaves no time" : "%s '%s' is not a duration",
                           key, time->text);
    }
}

static bool has_answer(const struct scenario_step *step)
{
    char all[sizeof step->choices + 2 * sizeof SCENARIO_CHOICE_BAR];
    char one[sizeof all];
    snprintf(all, sizeof all, SCENARIO_CHOICE_BAR "%s" SCENARIO_CHOICE_BAR, step->choices);
    snprintf(one, sizeof one, SCENARIO_CHOICE_BAR "%s" SCENARIO_CHOICE_BAR, step->answer);
    return strstr(all, one) != NULL;
}

static void judge_service(struct yaml_file *f, const char *list, uint32_t i, enum fault_kind how,
                          enum service service)
{
    if (service != SERVICE_NONE && how != FAULT_NONE && fault_of_service(how) == FAULT_NONE) {
        yaml_file_complain(f, yaml_file_at(f, "%s[%u].how", list, i),
                           "write crash or stop, or leave `service` out",
                           "%s breaks a whole process, not a single service", fault_word(how));
    }
}

static void judge_break(const struct place *p)
{
    const struct scenario_step *step = p->step;
    const bool takes_time = step->how == FAULT_DISK_SLOW || step->how == FAULT_DISK_STALL;
    if (takes_time != scenario_time_is_set(&step->by)) {
        yaml_file_complain(p->file, node_of(p, takes_time ? "how" : "by"),
                           "for example `how: disk_slow, by: 20ms`",
                           "in the step break, `how: %s` and `by` go together",
                           fault_word(takes_time ? step->how : FAULT_DISK_SLOW));
    }
    if (step->wipe && step->how != FAULT_CRASH && step->how != FAULT_POWER) {
        yaml_file_complain(p->file, node_of(p, "wipe"), "write `how: crash` or `how: power`",
                           "only a process that is killed can lose its disk");
    }
}

static void judge_fields(const struct place *p)
{
    const struct scenario_step *step = p->step;
    const char *word = scenario_steps_word(step);
    for (size_t k = 0; k < COUNT(fields); k++) {
        judge_key(p, fields[k].key, (rows[step->step].may & (int)fields[k].bit) != 0,
                  (rows[step->step].must & (int)fields[k].bit) != 0);
    }

    judge_duration(p, "within", &step->within);
    if (step->step != SCENARIO_LOOK_ON || step->by.us != 0) {
        judge_duration(p, "by", &step->by);
    }
    judge_service(p->file, p->list, p->i, step->how, step->service);

    if (step->step == SCENARIO_BREAK) {
        judge_break(p);
    }
    if (step->step == SCENARIO_FLAP && step->count == 0) {
        yaml_file_complain(p->file, node_of(p, "count"), NULL,
                           "the step %s needs a count of at least 1", word);
    }
    if (step->step == SCENARIO_ENTRIES && p->is_terse && !step->has_own_limit &&
        step->count > SCENARIO_STEPS_ENTRIES_MAX) {
        yaml_file_complain(p->file, node_of(p, "count"), "take fewer, or give the step a `within`",
                           "without a time limit, the step %s writes at most %d", word,
                           SCENARIO_STEPS_ENTRIES_MAX);
    }
    if (step->step == SCENARIO_WRITE && step->number[0] != '\0' && step->value[0] == '\0') {
        yaml_file_complain(p->file, node_of(p, "number"), "add `value: NUMBER`, or `value: off`",
                           "the step %s needs a value for that number", word);
    }
    if (scenario_is_tampering(step) && (step->message != 0) == (step->sides[0] != '\0')) {
        yaml_file_complain(p->file, node_of(p, "message"), NULL,
                           "the step %s needs either message or sides", word);
    }
    if (step->of != SIM_TRAPS_NOTHING && step->message != 0) {
        yaml_file_complain(p->file, node_of(p, "of"), "write `sides` in place of `message`",
                           "only the messages of Raft itself have numbers");
    }
    if (step->answer[0] != '\0' && !has_answer(step)) {
        yaml_file_complain(p->file, node_of(p, "answer"), NULL, "'%s' is not one of the choices",
                           step->answer);
    }
}

static void judge_under(const struct place *p)
{
    bool known = p->step->under[0] == '\0';
    for (enum partition policy = 0; policy < PARTITION_COUNT; policy++) {
        known = known || strcmp(p->step->under, partition_text(policy)) == 0;
    }

    if (!known) {
        yaml_file_complain(p->file, node_of(p, "under"), "write refuse or islands",
                           "'%s' is not a value of the policy `partition`", p->step->under);
    }
}

static void judge_show(const struct place *p)
{
    for (const char *at = p->step->show; *at != '\0'; at += strspn(at, " ")) {
        char word[SCENARIO_TEXT_LEN + 2];
        const int length = (int)strcspn(at, " ");
        snprintf(word, sizeof word, " %.*s ", length, at);

        if (length > 0 && strstr(" " SCENARIO_PANELS " ", word) == NULL) {
            yaml_file_complain(p->file, node_of(p, "show"), "take some of: " SCENARIO_PANELS,
                               "a lesson cannot show '%.*s'", length, at);
        }
        at += length;
    }
}

/* All branches must be the same run up to the choice, where the page changes between them. */
static void judge_branches(struct yaml_file *f, const struct scenario *s)
{
    uint32_t choices = 0;
    for (uint32_t i = 0; i < s->when_count; i++) {
        const struct place p = {f, "when", i, &s->when[i], false};
        if (p.step->branch > choices) {
            yaml_file_complain(f, node_of(&p, "branch"), NULL,
                               "no step choose before this one has a choice %u", p.step->branch);
        }
        if (p.step->step != SCENARIO_CHOOSE) {
            continue;
        }

        if (choices > 0 || s->partition_count > 1) {
            yaml_file_complain(f, node_of(&p, "step"), "use the step ask, or a second file",
                               "a file branches only once: at one step choose, or by two policies");
        }
        choices = count_choices(p.step);
    }

    if (s->branch > choices) {
        yaml_file_complain(f, yaml_file_at(f, "branch"), NULL, "no step choose has a choice %u",
                           s->branch);
    }
}

static void judge_step(const struct place *p)
{
    const struct scenario_step *step = p->step;
    const yaml_node_t *whole = yaml_file_at(p->file, "%s[%u]", p->list, p->i);
    const bool waits = !scenario_is_action(step) && !scenario_is_caption(step);
    const bool in_when = strcmp(p->list, "when") == 0;

    judge_under(p);
    judge_show(p);
    judge_key(p, "branch", in_when, false);
    if (p->is_terse) {
        judge_key(p, "within", true, step->step == SCENARIO_LOOK_ON || step->step == SCENARIO_FLAP);
        judge_key(p, "text", true, scenario_is_caption(step) || step->step == SCENARIO_UNTIL);
    } else {
        judge_key(p, "within", true, waits);
        judge_key(p, "text", true, !scenario_is_action(step));
    }
    if (scenario_time_is_set(&step->at)) {
        yaml_file_complain(
            p->file, node_of(p, "at"), "leave it out",
            "only `actions` have a time, or else all steps under `when` of an exercise");
    }

    if ((step->step == SCENARIO_FAULTS || step->step == SCENARIO_CHOOSE) && !in_when) {
        yaml_file_complain(p->file, whole, NULL, "the step %s belongs in `when`",
                           scenario_steps_word(step));
    } else if (step->step == SCENARIO_END) {
        yaml_file_complain(p->file, whole, NULL, "the step end belongs in `actions`");
    }
}

/* An action, or a step of a timed exercise. The latter may also be a `lead`, but no `end`. */
static void judge_action(const struct place *p)
{
    const struct scenario_step *step = p->step;
    const int64_t at_us = step->at.us;
    const bool is_timed = strcmp(p->list, "when") == 0;
    const char *what = is_timed ? "a step with a time" : "an action";
    const char *remedy = is_timed ? "take `at` out of all steps" : "put it into `when`";

    judge_key(p, "at", true, true);
    judge_key(p, "within", false, false);
    judge_key(p, "under", false, false);
    judge_key(p, "branch", false, false);
    if (step->step == SCENARIO_READ && step->value[0] != '\0') {
        yaml_file_complain(p->file, node_of(p, "value"), remedy,
                           "%s does not wait, so it cannot expect a value", what);
    }
    if (is_timed && step->step == SCENARIO_END) {
        yaml_file_complain(p->file, node_of(p, "step"), NULL, "the step end belongs in `actions`");
    } else if (!scenario_is_action(step) && !(is_timed && step->step == SCENARIO_LEAD)) {
        yaml_file_complain(p->file, node_of(p, "step"), remedy,
                           "the step %s takes time, so it cannot be %s", scenario_steps_word(step),
                           what);
    }

    if (scenario_time_is_set(&step->at) && (at_us < 0 || at_us > SCENARIO_STEPS_RUN_US)) {
        yaml_file_complain(p->file, node_of(p, "at"), "for example 2.5s",
                           "at '%s' is not a time within the first hour", step->at.text);
    } else if (p->i > 0 && at_us >= 0 && at_us < step[-1].at.us) {
        yaml_file_complain(p->file, node_of(p, "at"), "move the line up",
                           "%s is earlier than the %s before it", step->at.text,
                           is_timed ? "step" : "action");
    }
}

static bool is_of_disk(enum fault_kind how)
{
    return how != FAULT_NONE && fault_row(how)->target == FAULT_TARGET_DISK;
}

static void judge_list(struct yaml_file *f, const char *list, const struct scenario_step *steps,
                       uint32_t n, bool is_terse, struct scenario_steps_needs *needs)
{
    if (yaml_file_at(f, "%s", list) == yaml_document_get_root_node(&f->document)) {
        return; /* the list comes from the frame */
    }

    const bool is_timed =
        is_terse && strcmp(list, "when") == 0 && n > 0 && scenario_time_is_set(&steps[0].at);
    const bool actions = is_timed || strcmp(list, "actions") == 0;
    for (uint32_t i = 0; i < n; i++) {
        const struct scenario_step *step = &steps[i];
        const struct place p = {f, list, i, step, is_terse};
        if (actions) {
            judge_action(&p);
        } else {
            judge_step(&p);
        }
        judge_fields(&p);

        needs->cuts = needs->cuts || step->step == SCENARIO_CUT || step->step == SCENARIO_FLAP;
        needs->simulation = needs->simulation || actions || scenario_is_tampering(step) ||
                            step->step == SCENARIO_UNTIL || step->step == SCENARIO_RECOVER ||
                            step->wipe || is_of_disk(step->how);
    }
}

static bool is_among(const char *word, const cyaml_strval_t *words, uint32_t n)
{
    while (n > 0 && strcmp(words[n - 1].str, word) != 0) {
        n--;
    }
    return n > 0;
}

static void judge_word(struct yaml_file *f, const char *list, uint32_t i, const char *key)
{
    const yaml_node_t *at = yaml_file_at(f, "%s[%u].%s", list, i, key);
    const char *word = yaml_file_scalar(at);
    const bool is_step = strcmp(key, "step") == 0;
    const char *meant = is_step ? synonym_step(word) : synonym_fault(word);
    const bool is_known =
        is_step ? is_among(word, step_words, COUNT(step_words)) : fault_named(word) != FAULT_NONE;

    if (meant == NULL || is_known ||
        (strcmp(key, "how") == 0 && !is_among(meant, how_words, COUNT(how_words)))) {
        return;
    }

    char hint[SYNONYM_TEXT_LEN];
    snprintf(hint, sizeof hint, "write `%s`", meant);
    yaml_file_complain(f, at, hint, "there is no %s '%s'", is_step ? "step" : "fault", word);
}

void scenario_steps_judge_words(struct yaml_file *f)
{
    static const char *const lists[] = {"given",   "when",     "then",  "finally",
                                        "actions", "triggers", "faults"};

    for (size_t k = 0; k < COUNT(lists); k++) {
        const yaml_node_t *list = yaml_file_at(f, "%s", lists[k]);
        if (list->type != YAML_SEQUENCE_NODE) {
            continue;
        }

        const ptrdiff_t n = list->data.sequence.items.top - list->data.sequence.items.start;
        for (uint32_t i = 0; i < n; i++) {
            judge_word(f, lists[k], i, "step");
            judge_word(f, lists[k], i, "how");
            judge_word(f, lists[k], i, "fault");
        }
    }
}

/* Nothing waits in a timed exercise, so a step without a time would have no effect to count on. */
static void judge_beside_times(struct yaml_file *f, const struct scenario *s)
{
    const bool only_settles = s->finally_count == 1 && s->finally[0].step == SCENARIO_SETTLED;
    const char *const lists[] = {s->given_count > 0 ? "given" : NULL,
                                 s->then_count > 0 ? "then" : NULL,
                                 only_settles ? NULL : "finally"};
    for (size_t i = 0; i < COUNT(lists); i++) {
        if (lists[i] != NULL) {
            yaml_file_complain(f, yaml_file_at(f, "%s", lists[i]),
                               "give these steps times, and put them into `when`",
                               "the steps under `when` have times, so there can be none under `%s`",
                               lists[i]);
        }
    }
}

struct scenario_steps_needs scenario_steps_judge(struct yaml_file *f, const struct scenario *s)
{
    struct scenario_steps_needs needs = {0};
    const bool is_terse = scenario_is_exercise(s);
    judge_list(f, "given", s->given, s->given_count, is_terse, &needs);
    judge_list(f, "when", s->when, s->when_count, is_terse, &needs);
    judge_list(f, "then", s->then, s->then_count, is_terse, &needs);
    judge_list(f, "finally", s->finally, s->finally_count, is_terse, &needs);
    judge_list(f, "actions", s->actions, s->actions_count, is_terse, &needs);
    judge_branches(f, s);
    if (scenario_is_timed(s)) {
        judge_beside_times(f, s);
    }

    for (uint32_t i = 0; i < s->triggers_count; i++) {
        judge_service(f, "triggers", i, s->triggers[i].how, s->triggers[i].service);
    }
    return needs;
}
