#include "cluster/judge/judgement/bounds.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/standstill.h"
#include "cluster/judge/figures/effects_due.h"
#include "cluster/judge/figures/fault_words.h"
#include "node/base/minmax.h"

#include <stdio.h>
#include <string.h>

/* A client that never came, or never came back, has no time, but must not pass its bound. */
static void judge_clients(const struct clients *all, struct check_result *r)
{
    if (all->sessions == 0) {
        check_report(r, VERDICT_FAIL, "client_back_ms: no client opened a session");
    } else if (all->stranded > 0) {
        check_report(r, VERDICT_FAIL, "client_back_ms: %u of %llu %s never came back",
                     all->stranded, COUNTED(all->n, "client", "clients"));
    }
}

/* The most that the machine stood still within `us` after any one fault. */
static int64_t stood_still_after_fault_us(const struct history *h, int64_t us)
{
    int64_t most_us = 0;
    for (uint32_t i = history_fault_index(h); i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        if (o->injected && o->outside == history_fault(h)->outside) {
            most_us = max(most_us, standstill_us(h, o->from, o->from + us));
        }
    }
    return most_us;
}

static void judge_bound(const struct history *h, const char *key, long long ms, long long limit_ms,
                        struct check_result *r)
{
    /* A cost is without the stalls already. */
    const bool is_cost = strstr(key, "_cost_") != NULL;
    const int64_t still_us = is_cost ? 0 : stood_still_after_fault_us(h, ms * 1000);

    check_report(r, check_pass_if(r, ms <= limit_ms), "%s is %lld, and may be %lld", key, ms,
                 limit_ms);
    if (ms > limit_ms && ms - still_us / 1000 <= limit_ms) {
        standstill_excuse(r, still_us);
    }
}

static int64_t timing_named(const struct timings *t, const char *name)
{
#define NAMED(field, key)         \
    if (strcmp(name, key) == 0) { \
        return t->field;          \
    }
    TIMINGS_MAP(NAMED)
    return TIMINGS_NONE;
}

/* A timing says nothing of an event that never came, so also bound the wait for it. */
static void judge_wait(const struct history *h, const char *key, int64_t due_us, long long limit_ms,
                       struct check_result *r)
{
    const long long ms = due_us / 1000;
    if (due_us == EFFECTS_DUE_NEVER) {
        check_report(r, VERDICT_FAIL, "%s: that was still due when the run ended", key);
        return;
    }
    if (due_us == TIMINGS_NONE || ms <= limit_ms) {
        return;
    }

    const int64_t still_us = stood_still_after_fault_us(h, due_us);
    check_report(r, VERDICT_FAIL, "%s: that was due for %lld ms without coming, and may take %lld",
                 key, ms, limit_ms);
    if (ms - still_us / 1000 <= limit_ms) {
        standstill_excuse(r, still_us);
    }
}

/* -- The fault behind a missed bound. -- */

static bool is_outage(const char *key)
{
    return strstr(key, "_out_") != NULL || strstr(key, "_cost_") != NULL ||
           strcmp(key, "client_back_ms") == 0;
}

/* The fault that gave the run this timing. NULL if none did, as when the machine stalled. */
static const struct effect *cause_of_timing(const struct judged *j, const char *key,
                                            long long limit_ms)
{
    const struct effects *all = &j->figures.effects;
    const bool never_steady = strcmp(key, "steady_ms") == 0 && j->timings.steady == TIMINGS_NONE;
    const struct effect *worst = NULL;

    for (const struct effect *f = all->at; f < all->at + all->n; f++) {
        const int64_t us = timing_named(&f->timings, key);
        if (f->stall || (us == TIMINGS_NONE) != never_steady) {
            continue;
        }

        /* Without a list of faults, the stages of a failover count from the first fault, and an
         * outage is the longest of all. */
        if (never_steady || (!j->chaos && !is_outage(key) && strcmp(key, "steady_ms") != 0)) {
            return f;
        }
        if (us / 1000 > limit_ms && (worst == NULL || us > timing_named(&worst->timings, key))) {
            worst = f;
        }
    }
    return worst;
}

/* The number and the time are those of the report's table of faults. */
static void name_cause(const struct effects *all, const struct effect *cause,
                       struct check_result *r)
{
    char clause[FAULT_WORDS_LEN];
    const struct check_result missed = *r;
    fault_words_clause(all->state.topology, &cause->fault, clause);

    if (cause < all->at + all->ordered_n && all->ordered_n > 1) {
        check_report(r, VERDICT_FAIL, "%s; the cause is fault %td, at %.1f s: %s", missed.observed,
                     cause - all->at + 1,
                     (double)(cause->fault.from_us - all->at[0].fault.from_us) / 1e6, clause);
    } else {
        check_report(r, VERDICT_FAIL, "%s; the cause is that %s", missed.observed, clause);
    }
}

/* -- All bounds. -- */

/* Returns the fault behind a failure, or NULL. */
static const struct effect *judge(const struct judged *j, const struct history *h, const char *key,
                                  long long limit_ms, struct check_result *r)
{
    const int64_t took_us = timing_named(&j->timings, key);
    if (took_us != TIMINGS_NONE) {
        judge_bound(h, key, took_us / 1000, limit_ms, r);
    } else {
        bool never = strcmp(key, "steady_ms") == 0 && j->timings.fault_at != TIMINGS_NONE;
        check_report(r, never ? VERDICT_FAIL : VERDICT_DOES_NOT_APPLY, "%s: that did not happen",
                     key);
    }

    if (strcmp(key, "client_back_ms") == 0) {
        judge_clients(&j->figures.clients, r);
    }
    if (r->verdict == VERDICT_FAIL) {
        return cause_of_timing(j, key, limit_ms);
    }

    struct timings due_to;
    const struct timings due = effects_due(&j->figures.effects, &due_to);
    judge_wait(h, key, timing_named(&due, key), limit_ms, r);
    return effects_numbered(&j->figures.effects, (uint64_t)timing_named(&due_to, key));
}

void bounds_judge(const struct judged *j, const struct history *h, json_t *bounds,
                  struct check_result results[CHECK_RESULTS_MAX], size_t *n)
{
    json_t *bound = NULL;
    const char *key = NULL;

    json_object_foreach(bounds, key, bound)
    {
        if (*n == CHECK_RESULTS_MAX) {
            break;
        }

        const long long limit_ms = json_integer_value(bound);
        struct check_result *r = &results[(*n)++];
        *r = (struct check_result){.id = CHECK_AT_MOST, .must = true};
        snprintf(r->title, sizeof r->title, "%s is %lld at most", key, limit_ms);

        const struct effect *cause = judge(j, h, key, limit_ms, r);
        if (r->verdict == VERDICT_FAIL && cause != NULL) {
            name_cause(&j->figures.effects, cause, r);
        }
        if (r->verdict != VERDICT_FAIL && history_is_trimmed(h, h->rehearsed_us)) {
            check_report(r, VERDICT_INCONCLUSIVE, CHECK_START_TRIMMED);
        }
    }
}

const struct effect *bounds_cause(const struct judged *j, const char *key)
{
    struct check_result r = {.id = CHECK_AT_MOST};
    const json_t *bound = json_object_get(json_object_get(j->steps, "at_most"), key);
    return judge(j, &j->run.history, key, json_integer_value(bound), &r);
}

bool bounds_is_on(const struct check_result *r, const char *key)
{
    const size_t length = strlen(key);
    return strcmp(r->id, CHECK_AT_MOST) == 0 && strncmp(r->title, key, length) == 0 &&
           r->title[length] == ' ';
}
