#include "cluster/chaos/shrink/same_failure.h"

#include "cluster/judge/check/check.h"
#include "cluster/sim/audit/audit.h"

#include <string.h>

/* The audit says "S2 at 31 ms: RULE: VALUES". Returns the length of the rule. */
static size_t find_rule(const char *observed, const char **ret_rule)
{
    const char *colon = strchr(observed, ':');
    *ret_rule = colon != NULL ? colon + 1 : observed;
    return strcspn(*ret_rule, ":");
}

bool same_failure_rule(const char *id, const char *observed, const char *other)
{
    if (strcmp(id, SAME_FAILURE_CRASH) == 0) {
        return strcmp(observed, other) == 0;
    }
    if (strcmp(id, AUDIT_CHECK) != 0) {
        return true;
    }

    const char *rule = NULL;
    const char *other_rule = NULL;
    const size_t length = find_rule(observed, &rule);
    return find_rule(other, &other_rule) == length && memcmp(rule, other_rule, length) == 0;
}

const struct check_result *same_failure_find(const struct check_result *sought,
                                             const struct check_result *results, size_t n)
{
    /* All bounds have one id, and so have all steps. */
    const bool by_title =
        strcmp(sought->id, CHECK_AT_MOST) == 0 || strcmp(sought->id, CHECK_STEP) == 0;

    for (const struct check_result *r = results; r < results + n; r++) {
        if (r->verdict == VERDICT_FAIL && strcmp(r->id, sought->id) == 0 &&
            (!by_title || strcmp(r->title, sought->title) == 0) &&
            same_failure_rule(r->id, r->observed, sought->observed)) {
            return r;
        }
    }
    return NULL;
}
