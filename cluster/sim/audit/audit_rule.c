#include "cluster/sim/audit/audit_rule.h"

#include "node/base/checksum.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define SOON_LOOKS       2
#define EVENTUALLY_LOOKS 12

void audit_rule_break(struct audit_case c, const char *rule)
{
    struct audit_rules *r = c.rules;
    if (r->broken[0] == '\0') {
        snprintf(r->broken, sizeof r->broken, "%s at %" PRId64 " ms: %s (case %" PRIu64 ")",
                 topology_name(r->topology, c.proc), *r->now_us / 1000, rule, c.subject);
    }
}

/* The slot depends on the text, not on its address, so that every build judges the same cases. */
static size_t slot_of(struct audit_case c, const char *rule)
{
    const uint64_t sum = checksum_bytes(CHECKSUM_BEGIN + c.proc.v, rule, strlen(rule));
    return (checksum_number(sum, (int64_t)c.subject) >> 16) % AUDIT_RULE_SLOTS;
}

static bool is_about(const struct audit_open *open, struct audit_case c, const char *rule)
{
    return open->rule == rule && proc_id_eq(open->about.proc, c.proc) &&
           open->about.subject == c.subject;
}

static void doubt(struct audit_case c, bool ok, const char *rule, uint64_t patience)
{
    struct audit_rules *r = c.rules;
    if (ok) {
        audit_rule_always(c, true, rule);
        return;
    }

    struct audit_open *open = &r->doubts[slot_of(c, rule)];
    if (open->rule == NULL || open->last + 1 < r->looks) {
        *open = (struct audit_open){rule, c, r->looks, r->looks};
    } else if (is_about(open, c, rule)) {
        open->last = r->looks;
        audit_rule_always(c, open->last - open->first < patience, rule);
    }
}

void audit_rule_soon(struct audit_case c, enum audit_calm from, bool ok, const char *rule)
{
    if (c.rules->calm >= from) {
        doubt(c, ok, rule, SOON_LOOKS);
    }
}

void audit_rule_eventually(struct audit_case c, enum audit_calm from, bool ok, const char *rule)
{
    if (c.rules->calm >= from) {
        doubt(c, ok, rule, EVENTUALLY_LOOKS);
    }
}

void audit_rule_owe(struct audit_case c, const char *rule)
{
    struct audit_rules *r = c.rules;
    struct audit_open *open = &r->debts[slot_of(c, rule)];
    if (r->calm >= AUDIT_WHOLE && open->rule == NULL) {
        *open = (struct audit_open){rule, c, r->looks, r->looks};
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
    memset(r->doubts, 0, sizeof r->doubts);
    memset(r->debts, 0, sizeof r->debts);
}

void audit_rule_look(struct audit_rules *r, enum audit_calm calm)
{
    if (calm < r->calm) {
        audit_rule_disturb(r);
    }
    r->calm = calm;
    r->looks++;

    for (const struct audit_open *d = r->debts; d < r->debts + AUDIT_RULE_SLOTS; d++) {
        if (d->rule != NULL && r->looks - d->first > EVENTUALLY_LOOKS) {
            audit_rule_always(d->about, false, d->rule);
        }
    }
}
