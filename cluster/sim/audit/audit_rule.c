#include "cluster/sim/audit/audit_rule.h"

#include "node/base/checksum.h"

#include <stdio.h>
#include <string.h>

const char *audit_rule_name(struct audit_case c)
{
    return topology_name(c.rules->topology, c.proc);
}

void audit_rule_break(struct audit_case c, const char *condition, const char *rule, ...)
{
    struct audit_rules *r = c.rules;
    if (r->broken[0] != '\0') {
        return;
    }

    char said[CHECK_OBSERVED_LEN];
    va_list values;
    va_start(values, rule);
    vsnprintf(said, sizeof said, rule, values);
    va_end(values);

    const int rule_len = (int)strcspn(said, ":");
    r->of_raft = c.of_raft;
    r->example = (struct check_example){.at_us = *r->now_us, .proc = c.proc};
    snprintf(r->example.finding, sizeof r->example.finding, "%.*s", rule_len, said);

    char *end = said + rule_len;
    const size_t room = sizeof said - (size_t)rule_len;
    const bool shows_condition = *end == '\0' && strcmp(condition, "false") != 0;
    if (shows_condition && c.subject != 0) {
        snprintf(end, room, ": for case %" PRIu64 ", the audit expected `%s`", c.subject,
                 condition);
    } else if (shows_condition) {
        snprintf(end, room, ": the audit expected `%s`", condition);
    }
    snprintf(r->broken, sizeof r->broken, "%s at %" PRId64 " ms: %.440s", audit_rule_name(c),
             *r->now_us / 1000, said);
}

/* The slot depends on the rule's words, not their address, so every build judges the same cases. */
static size_t slot_of(struct audit_case c, const char *rule)
{
    const uint64_t sum = checksum_bytes(CHECKSUM_BEGIN + c.proc.v, rule, strcspn(rule, ":"));
    return (checksum_number(sum, (int64_t)c.subject) >> 16) % AUDIT_RULE_SLOTS;
}

static bool is_about(const struct audit_open *open, struct audit_case c, const char *rule)
{
    return open->rule == rule && proc_id_eq(open->about.proc, c.proc) &&
           open->about.subject == c.subject;
}

bool audit_rule_lasts(struct audit_case c, enum audit_calm from, bool ok, const char *rule,
                      uint64_t looks)
{
    struct audit_rules *r = c.rules;
    if (!audit_rule_fails(c, AUDIT_RAFT, from, ok)) {
        return false;
    }

    struct audit_open *open = &r->doubts[slot_of(c, rule)];
    if (open->rule == NULL || open->last + 1 < r->looks) {
        *open = (struct audit_open){rule, c, r->looks, r->looks};
        r->has_open = true;
    } else if (is_about(open, c, rule)) {
        open->last = r->looks;
        return open->last - open->first >= looks;
    }
    return false;
}

void audit_rule_owe(struct audit_case c, const char *rule)
{
    struct audit_rules *r = c.rules;
    struct audit_open *open = &r->debts[slot_of(c, rule)];
    if (r->calm >= AUDIT_WHOLE && open->rule == NULL) {
        *open = (struct audit_open){rule, c, r->looks, r->looks};
        r->has_open = true;
    }
}

void audit_rule_pay(struct audit_case c, const char *rule)
{
    struct audit_open *open = &c.rules->debts[slot_of(c, rule)];
    if (is_about(open, c, rule)) {
        open->rule = NULL;
        c.rules->judged++;
    }
}

void audit_rule_disturb(struct audit_rules *r)
{
    r->calm = AUDIT_ROUGH;
    if (r->has_open) {
        memset(r->doubts, 0, sizeof r->doubts);
        memset(r->debts, 0, sizeof r->debts);
        r->has_open = false;
    }
}

void audit_rule_look(struct audit_rules *r, enum audit_calm calm)
{
    if (calm < r->calm) {
        audit_rule_disturb(r);
    }
    r->calm = calm;
    r->looks++;

    for (const struct audit_open *d = r->debts; r->has_open && d < r->debts + AUDIT_RULE_SLOTS;
         d++) {
        if (d->rule != NULL) {
            audit_rule_always(d->about, r->looks - d->first <= AUDIT_RULE_LATE,
                              "%s: case %" PRIu64 " has waited for %" PRIu64 " looks", d->rule,
                              d->about.subject, r->looks - d->first);
        }
    }
}
