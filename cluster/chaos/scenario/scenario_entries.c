#include "cluster/chaos/scenario/scenario_entries.h"

#include "node/base/number.h"

#define MAYBE CYAML_FLAG_OPTIONAL
#define WORD(key, flags, words)                                                            \
    CYAML_FIELD_ENUM(#key, CYAML_FLAG_STRICT | (flags), struct scenario_entry, key, words, \
                     sizeof(words) / sizeof(words)[0])
#define FAULT_WORD(name, word, ...) {#word, FAULT_##name},
#define FAULT_PARAMS_FIELD(name, word, ...) \
    CYAML_FIELD_STRING(#word, MAYBE, struct scenario_entry, params.of[FAULT_PARAMS_##name], 1),

static const cyaml_strval_t faults[] = {FAULT_MAP(FAULT_WORD)};
static const cyaml_strval_t services[] = {{"callmanager", SERVICE_CALLMANAGER},
                                          {"ctimanager", SERVICE_CTIMANAGER}};
static const cyaml_strval_t nets[] = {{"visible", CUT_VISIBLE}, {"private", CUT_PRIVATE}};
static const cyaml_strval_t moments[] = {{"vote", SCENARIO_MOMENT_VOTE},
                                         {"election", SCENARIO_MOMENT_ELECTION},
                                         {"snapshot", SCENARIO_MOMENT_SNAPSHOT},
                                         {"install", SCENARIO_MOMENT_INSTALL},
                                         {"pg_switch", SCENARIO_MOMENT_PG_SWITCH}};

static const cyaml_schema_field_t fields[] = {
    CYAML_FIELD_STRING("at", CYAML_FLAG_DEFAULT, struct scenario_entry, at.text, 1),
    CYAML_FIELD_STRING("for", CYAML_FLAG_DEFAULT, struct scenario_entry, lasts.text, 1),
    WORD(fault, CYAML_FLAG_DEFAULT, faults),
    WORD(upon, MAYBE, moments),
    CYAML_FIELD_STRING("target", MAYBE, struct scenario_entry, target, 1),
    WORD(service, MAYBE, services),
    CYAML_FIELD_STRING("sides", MAYBE, struct scenario_entry, sides, 1),
    WORD(net, MAYBE, nets),
    CYAML_FIELD_BOOL("reject", MAYBE, struct scenario_entry, reject),
    CYAML_FIELD_BOOL("wipe", MAYBE, struct scenario_entry, wipe),
    CYAML_FIELD_BOOL("overlap", MAYBE, struct scenario_entry, overlap),
    FAULT_PARAMS_MAP(FAULT_PARAMS_FIELD) CYAML_FIELD_END};

const cyaml_schema_value_t scenario_entries_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct scenario_entry, fields)};

const char *scenario_entries_whom(const struct scenario_entry *e)
{
    if (scenario_entries_hits_subject(e)) {
        return "the process of the moment";
    }
    return e->target[0] != '\0' ? e->target : e->sides;
}

bool scenario_entries_hits_subject(const struct scenario_entry *e)
{
    return e->upon != SCENARIO_MOMENT_NONE && e->target[0] == '\0' && e->sides[0] == '\0';
}

const char *scenario_entries_moment(const struct scenario_entry *e)
{
    ASSERT(e->upon != SCENARIO_MOMENT_NONE && moments[e->upon - 1].val == e->upon);
    return moments[e->upon - 1].str;
}

/* Complain if a key of fault `i` is present but not allowed, or required but missing. Returns
 * whether it is present. */
static bool judge_key(struct yaml_file *f, uint32_t i, enum fault_kind kind, const char *key,
                      bool may, bool must)
{
    const yaml_node_t *at = yaml_file_at(f, "faults[%u].%s", i, key);
    const bool present = at != yaml_file_at(f, "faults[%u]", i);
    if (present && !may) {
        const bool is_between = strcmp(key, "target") == 0;
        yaml_file_complain(
            f, at, is_between ? "name only its sides, as in `sides: sub1 / rest`" : "leave it out",
            "the fault %s takes no field '%s'", fault_word(kind), key);
    } else if (!present && must) {
        yaml_file_complain(f, at, NULL, "the fault %s needs %s", fault_word(kind), key);
    }
    return present;
}

static void judge_params(struct yaml_file *f, const struct scenario_entry *e, uint32_t i)
{
    const unsigned parts = fault_params_parts(e->fault);
    char text[FAULT_PARAMS_TEXT_LEN];
    /* If the entry gives no part of the parameters, the first part that the fault takes is
     * required. */
    bool wanted = fault_params_text(&e->params, text)[0] == '\0';
    for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
        struct fault_params read;
        const bool may = (parts >> p & 1) != 0;
        if (judge_key(f, i, e->fault, fault_params_word(p), may, may && wanted) && may &&
            !fault_params_set(&read, p, e->params.of[p])) {
            yaml_file_complain(f, yaml_file_at(f, "faults[%u].%s", i, fault_params_word(p)),
                               fault_params_takes(p), "'%s' is not a valid %s", e->params.of[p],
                               fault_params_word(p));
        }
        wanted = wanted && !may;
    }
}

static void judge_times(struct yaml_file *f, const struct scenario_entry *e, uint32_t i)
{
    const yaml_node_t *at = yaml_file_at(f, "faults[%u].at", i);
    if (e->at.us < 0) {
        yaml_file_complain(f, at, "for example 2.5s; " NUMBER_TIME_UNITS, "at '%s' is not a time",
                           e->at.text);
    } else if (i > 0 && e->at.us < e[-1].at.us) {
        yaml_file_complain(f, at, "move the line up", "%s is earlier than the fault before it",
                           e->at.text);
    }
    if (e->lasts.us <= 0) {
        yaml_file_complain(f, yaml_file_at(f, "faults[%u].for", i),
                           "for example 5s or 300ms; " NUMBER_TIME_UNITS,
                           "for '%s' is not a duration", e->lasts.text);
    }
}

static void judge_entry(struct yaml_file *f, const struct scenario_entry *e, uint32_t i)
{
    const enum fault_target target = fault_row(e->fault)->target;
    const bool service = target == FAULT_TARGET_SERVICE;
    /* A network fault with a `target` instead of `sides` affects all links of that process. */
    const bool all_links = target == FAULT_TARGET_NETWORK && e->sides[0] == '\0';
    const bool has_parts = fault_has_parts(e->fault) && !(all_links && e->target[0] != '\0');
    const bool has_subject = e->upon != SCENARIO_MOMENT_NONE && e->fault != FAULT_ENTRY;

    judge_times(f, e, i);
    (void)judge_key(f, i, e->fault, "target", !has_parts, !has_parts && !has_subject);
    (void)judge_key(f, i, e->fault, "sides", has_parts, has_parts);
    (void)judge_key(f, i, e->fault, "service", service, service);
    (void)judge_key(f, i, e->fault, "net", e->fault == FAULT_SLOW, false);
    (void)judge_key(f, i, e->fault, "reject", target == FAULT_TARGET_PARTS, false);
    (void)judge_key(f, i, e->fault, "overlap",
                    target == FAULT_TARGET_PARTS || target == FAULT_TARGET_MEMBERS, false);
    (void)judge_key(f, i, e->fault, "wipe", e->fault == FAULT_CRASH || e->fault == FAULT_POWER,
                    false);
    judge_params(f, e, i);
}

bool scenario_entries_judge(struct yaml_file *f, const struct scenario *s)
{
    bool cuts = false;
    uint32_t players = 0;
    for (uint32_t i = 0; i < s->when_count; i++) {
        players += s->when[i].step == SCENARIO_FAULTS;
    }
    if (s->faults_count > 0 && players != 1) {
        yaml_file_complain(f, yaml_file_at(f, "when"),
                           "{step: faults, within: 10s, text: they come and go}",
                           "the list of faults needs one step here that plays it");
    }

    for (uint32_t i = 0; i < s->faults_count; i++) {
        judge_entry(f, &s->faults[i], i);
        cuts = cuts || fault_row(s->faults[i].fault)->place == FAULT_PLACE_CUTS;
    }
    return cuts;
}
