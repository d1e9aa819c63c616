#include "cluster/chaos/scenario/scenario_logs.h"

#include "node/base/design.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

static const cyaml_schema_value_t term_schema = {CYAML_VALUE_UINT(CYAML_FLAG_DEFAULT, uint32_t)};
static const cyaml_schema_field_t log_fields[] = {
    CYAML_FIELD_STRING("node", CYAML_FLAG_DEFAULT, struct scenario_log, node, 1),
    CYAML_FIELD_SEQUENCE("terms", CYAML_FLAG_POINTER, struct scenario_log, terms, &term_schema, 1,
                         SCENARIO_LOGS_ENTRIES_MAX),
    CYAML_FIELD_END};

const cyaml_schema_value_t scenario_logs_schema = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct scenario_log, log_fields)};

uint32_t scenario_logs_term(const struct scenario *s)
{
    uint32_t term = 0;
    for (uint32_t i = 0; i < s->logs_count; i++) {
        term = max(term, s->logs[i].terms[s->logs[i].terms_count - 1]);
    }
    return term;
}

static const yaml_node_t *node_of(struct yaml_file *f, uint32_t log, uint32_t entry)
{
    return yaml_file_at(f, "logs[%u].terms[%u]", log, entry);
}

/* How many entries have a lower term. */
static uint32_t before_term(const struct scenario_log *log, uint32_t term)
{
    uint32_t n = 0;
    while (n < log->terms_count && log->terms[n] < term) {
        n++;
    }
    return n;
}

static bool begins_term(const struct scenario_log *log, uint32_t entry)
{
    return entry > 0 && log->terms[entry] != log->terms[entry - 1];
}

/* How many first entries two logs have in common. */
static uint32_t common_length(const struct scenario_log *a, const struct scenario_log *b)
{
    uint32_t n = 0;
    while (n < min(a->terms_count, b->terms_count) && a->terms[n] == b->terms[n]) {
        n++;
    }
    return n;
}

/* -- One log, and two. -- */

static bool judge_terms(struct yaml_file *f, const struct scenario_log *log, uint32_t nth)
{
    if (log->terms[0] != 1) {
        yaml_file_complain(f, node_of(f, nth, 0), "put a 1 before the terms of every log",
                           "the log of %s must begin with an entry of term 1, which lists the "
                           "members",
                           log->node);
        return false;
    }

    for (uint32_t i = 1; i < log->terms_count; i++) {
        if (log->terms[i] > SCENARIO_LOGS_TERM_MAX) {
            yaml_file_complain(f, node_of(f, nth, i), NULL, "a term must be at most %d",
                               SCENARIO_LOGS_TERM_MAX);
            return false;
        }
        if (log->terms[i] < log->terms[i - 1]) {
            yaml_file_complain(f, node_of(f, nth, i), "put the terms in rising order",
                               "Raft cannot produce the log of %s: entry %u has term %u after term "
                               "%u, but no leader holds an entry of a later term than its own",
                               log->node, i + 1, log->terms[i], log->terms[i - 1]);
            return false;
        }
    }
    return true;
}

/* The one leader of a term wrote all its entries, after its own log. So logs that both have the
 * term are equal up to its first entry. */
static void judge_pair(struct yaml_file *f, const struct scenario_log *a,
                       const struct scenario_log *b, uint32_t nth_b)
{
    const uint32_t common = common_length(a, b);
    for (uint32_t i = common; i < b->terms_count; i++) {
        const uint32_t term = b->terms[i];
        const uint32_t first_in_a = before_term(a, term);
        const bool both_have_it = first_in_a < a->terms_count && a->terms[first_in_a] == term;

        if (both_have_it && begins_term(b, i)) {
            yaml_file_complain(f, node_of(f, nth_b, i), "make them equal up to that term",
                               "Raft cannot produce these logs: %s and %s both have entries of "
                               "term %u, so they must agree with its leader up to there, but they "
                               "differ at entry %u (Log Matching)",
                               a->node, b->node, term, common + 1);
            return;
        }
    }
}

void scenario_logs_judge(struct yaml_file *f, const struct scenario *s)
{
    bool sound = true;
    for (uint32_t i = 0; i < s->logs_count; i++) {
        sound = judge_terms(f, &s->logs[i], i) && sound;
    }

    for (uint32_t i = 0; i < s->logs_count && sound; i++) {
        for (uint32_t k = 0; k < i; k++) {
            if (strcmp(s->logs[k].node, s->logs[i].node) == 0) {
                yaml_file_complain(f, yaml_file_at(f, "logs[%u].node", i), "leave one of them out",
                                   "%s has two logs", s->logs[i].node);
            } else {
                judge_pair(f, &s->logs[k], &s->logs[i], i);
            }
        }
    }
}

/* -- Elections. -- */

/* The part of a log that is older than a term. */
static struct scenario_log older_part(const struct scenario_log *log, uint32_t term)
{
    struct scenario_log part = *log;
    part.terms_count = before_term(log, term);
    return part;
}

/* Section 5.4.1 of the Raft paper. */
static bool is_ahead(const struct scenario_log *a, const struct scenario_log *b)
{
    const uint32_t last_a = a->terms[a->terms_count - 1];
    const uint32_t last_b = b->terms[b->terms_count - 1];
    return last_a != last_b ? last_a > last_b : a->terms_count > b->terms_count;
}

/* Whether another log holds all of that part too, and is longer or comes first. */
static bool has_copy(const struct scenario *s, uint32_t nth, uint32_t term)
{
    const struct scenario_log part = older_part(&s->logs[nth], term);
    for (uint32_t i = 0; i < s->logs_count; i++) {
        const struct scenario_log other = older_part(&s->logs[i], term);
        if (common_length(&part, &other) == part.terms_count &&
            (other.terms_count > part.terms_count || i < nth)) {
            return true;
        }
    }
    return false;
}

/* How many nodes must have refused the candidate. A later leader may have spread an old entry, as
 * in Figure 8 of the paper, so all copies of one log count as one node. */
static uint32_t count_refusals(const struct scenario *s, const struct scenario_log *candidate,
                               uint32_t term)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->logs_count; i++) {
        const struct scenario_log part = older_part(&s->logs[i], term);
        n += is_ahead(&part, candidate) && !has_copy(s, i, term);
    }
    return n;
}

static void judge_elections(struct yaml_file *f, const struct scenario *s, uint32_t nth,
                            struct members members)
{
    const struct scenario_log *log = &s->logs[nth];
    const uint32_t voters = members_count(members.voters);
    const uint32_t may_refuse = (voters - 1) / 2 + members_count(members.standbys);

    for (uint32_t i = 1; i < log->terms_count; i++) {
        const uint32_t term = log->terms[i];
        const struct scenario_log candidate = older_part(log, max(term, 2u));
        const uint32_t refusals = begins_term(log, i) ? count_refusals(s, &candidate, term) : 0;

        if (refusals > may_refuse) {
            yaml_file_complain(
                f, node_of(f, nth, i), "give that leader more of the older entries",
                "Raft cannot produce these logs: the log of the leader of term %u ended "
                "at entry %u, and %u others were more up to date, so it could not win "
                "a majority of %u voters",
                term, i, refusals, voters);
            return;
        }
    }
}

void scenario_logs_fit(struct yaml_file *f, const struct scenario *s, const struct topology *t)
{
    for (uint32_t i = 0; i < s->logs_count; i++) {
        const char *name = s->logs[i].node;
        if (!proc_set_has(design_kind(t, PROC_NODE), topology_proc_named(t, name))) {
            yaml_file_complain(f, yaml_file_at(f, "logs[%u].node", i), "name one of its `nodes`",
                               "the topology '%s' starts with no member '%s'", t->name, name);
        }
        judge_elections(f, s, i, members_first(t));
    }
}
