#include "cluster/judge/check/check.h"

#include "cluster/judge/check/history/counted.h"
#include "cluster/judge/check/history/standstill.h"
#include "cluster/judge/check/invariant/judges.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/check/piece_results.h"
#include "cluster/judge/check/promise/incident.h"
#include "cluster/judge/check/promise/promise.h"
#include "node/base/memory.h"
#include "node/base/raft_only.h"

#include <stdio.h>
#include <string.h>

static bool always(const struct topology *)
{
    return true;
}

static bool never(const struct topology *)
{
    return false;
}

/* An exercise is judged by Raft's safety alone, which also holds if nobody is elected. */
static bool has_phones(const struct topology *t)
{
    return !raft_only(t);
}

/* Otherwise a device that no fault moves is no case. */
static bool goes_home(const struct topology *t)
{
    return t->policies.fallback != FALLBACK_MANUAL;
}

static bool has_cti_server(const struct topology *t)
{
    return t->cti.on;
}

static bool has_srst(const struct topology *t)
{
    return topology_srst_longest(t).delay.us > 0;
}

static const struct check invariants[] = {
    {"REG-1", "An acknowledged registration is never lost", check_reg_1, always, has_phones,
     REVISION_ANY},
    {"REG-2", "Old epochs are refused, and new work needs a lease", check_reg_2, never, has_phones,
     REVISION_ANY},
    {"REG-3", "Registrations and lookups through any node are linearizable", check_reg_3, never,
     always, REVISION_ANY},
    /* conforms: 17 */
    {"REG-4", "All replicas hold the same state at the same index", check_reg_4, never, always,
     REVISION_ANY},
    {"REG-5", "A device that is gone leaves the registry and its node", check_reg_5, never,
     has_phones, REVISION_1_2},
    {"HOME-1", "Every idle device finds the first living member of its group", check_home_1,
     goes_home, has_phones, REVISION_ANY},
    {"HOME-2", "A device leaves a healthy CallManager only to go home", check_home_2, never,
     has_phones, REVISION_ANY},
    {"CALL-1", "Media of an established call never pauses", check_call_1, never, has_phones,
     REVISION_ANY},
    {"CALL-2", "A preserved call can only be hung up", check_call_2, never, has_phones,
     REVISION_ANY},
    {"CALL-3", "An answered call survives the loss of a node", check_survival_call_3, never,
     has_phones, REVISION_1_2},
    {"CALL-4", "A call reaches its number, has audio, and can be held and transferred",
     check_service_call_4, never, has_phones, REVISION_1_3},
    {"CTI-1", "Every CTI event is applied once and in order", check_cti_1, never, has_phones,
     REVISION_ANY},
    /* conforms: 19 */
    {"CTI-2", "A PG side uses its own CTI Manager only", check_cti_2, never, has_phones,
     REVISION_ANY},
    /* conforms: 40 */
    {"PG-1", "At most one active PG side per epoch", check_pg_1, never, has_phones, REVISION_ANY},
    /* conforms: 28 */
    {"PG-2", "The PG never fails back", check_pg_2, never, has_phones, REVISION_ANY},
    /* conforms: 33 */
    {"MDS-1", "A controller side serves alone only with the device majority", check_mds_1, never,
     has_phones, REVISION_ANY},
    /* conforms: 44 */
    {"TCD-1", "Every call leg is accounted for, once", check_tcd_1, always, has_phones,
     REVISION_ANY},
    /* conforms: 42 */
    {"TCD-2", "A record never changes, and never vanishes", check_tcd_2, never, has_phones,
     REVISION_ANY},
    {"TCD-3", "Both loggers hold the same records", check_tcd_3, never, has_phones, REVISION_ANY},
    {"TCD-4", "A record has the caller, number, agent and times of its call", check_content_tcd_4,
     never, has_phones, REVISION_1_2},
    /* conforms: 47 */
    {"AGT-1", "No call for an agent without a phone, no logout without cause", check_agent_1, never,
     has_phones, REVISION_ANY},
    {"AGT-2", "No caller is lost to an agent who cannot answer", check_answer_agt_2, never,
     has_phones, REVISION_1_1},
    {"AGT-3", "Idle agents become ready, and a waiting caller gets one", check_queue_agt_3, never,
     has_phones, REVISION_1_3},
    {"RAFT-1", "At most one leader per term, and no other node serves", check_raft_1, has_phones,
     always, REVISION_ANY},
    {"RAFT-2", "Terms and applied entries never go back on a node", check_raft_2, never, always,
     REVISION_ANY},
    {"RAFT-3", "A leader serves only with every committed entry", check_raft_3, never, always,
     REVISION_ANY},
    {"RAFT-4", "A committed entry is on the disks of a majority", check_raft_stored_4, never,
     always, REVISION_ANY},
    {"PROC-1", "No process dies unless it is told to", check_proc_1, never, always, REVISION_ANY},
    {"LIVE-1", "Healthy again within the bound", check_live_1, always, has_phones, REVISION_ANY},
    {"LIVE-2", "What can be served during a fault is served", check_live_2, never, has_phones,
     REVISION_1_2},
    {"LIVE-3", "While the cluster is calm, each write and read gets an answer",
     check_requests_live_3, never, always, REVISION_ANY},
    {"ISL-1", "Within an island a device has one owner", check_island_1, always,
     topology_has_islands, REVISION_ANY},
    {"ISL-2", "After the heal the registry shows what the nodes serve", check_island_2, never,
     topology_has_islands, REVISION_ANY},
    {"ISL-3", "Every duplicate registration has a cause, and is reset", check_island_3, never,
     topology_has_islands, REVISION_ANY},
    {"CLI-1", "Every CTI client is told what happened", check_client_1, topology_has_own_clients,
     has_cti_server, REVISION_ANY},
    {"SRST-1", "A branch router serves only phones without a node", check_srst_1, never, has_srst,
     REVISION_ANY},
};

static_assert(sizeof invariants / sizeof invariants[0] < CHECK_FINDINGS_MAX, "each has room");

bool check_is_in_every_run(const struct check *check)
{
    return check->applies == always || check->applies == has_phones;
}

const struct check *check_invariants(size_t *ret_n)
{
    *ret_n = sizeof invariants / sizeof invariants[0];
    return invariants;
}

static bool decides_run(const struct check_result *result, enum verdict verdict)
{
    return result->verdict == verdict && (verdict == VERDICT_FAIL || result->must);
}

enum verdict check_sum_up(struct check_result *results, size_t n)
{
    static const enum verdict worst_first[] = {VERDICT_FAIL, VERDICT_INCONCLUSIVE};
    for (size_t k = 0; k < sizeof worst_first / sizeof worst_first[0]; k++) {
        bool any = false;
        for (size_t i = 0; i < n; i++) {
            results[i].decides = decides_run(&results[i], worst_first[k]);
            any = any || results[i].decides;
        }
        if (any) {
            return worst_first[k];
        }
    }
    return VERDICT_PASS;
}

bool check_is_basic(const struct check_result *result)
{
    return result->of_raft || strncmp(result->id, "RAFT-", strlen("RAFT-")) == 0 ||
           strcmp(result->id, "REG-4") == 0 || strcmp(result->id, "PROC-1") == 0;
}

int64_t check_failed_us(const struct check_result *result)
{
    const struct check_example *e = &result->example;
    if (e->at_us != 0) {
        return e->at_us;
    }
    return e->evidence_us != 0 ? e->evidence_us : HISTORY_FOREVER;
}

static bool precedes(const struct check_result *a, const struct check_result *b)
{
    if (check_is_basic(a) != check_is_basic(b)) {
        return check_is_basic(a);
    }
    return check_failed_us(a) < check_failed_us(b);
}

const struct check_result *check_first_failure(const struct check_result *results, size_t n)
{
    const struct check_result *first = NULL;
    for (const struct check_result *r = results; r < results + n; r++) {
        if (r->verdict == VERDICT_FAIL && (first == NULL || precedes(r, first))) {
            first = r;
        }
    }
    return first;
}

/* An incomplete recording can show a violation but cannot prove a pass, so it adds a required,
 * inconclusive result. Returns the number of results added. */
static size_t check_recording(const struct history *h, struct check_result *result)
{
    if (h->gaps == 0 && h->lines_gone == 0) {
        return 0;
    }

    *result = (struct check_result){
        .id = CHECK_RECORD, .title = "The recording is complete", .must = true, .blind = true};
    check_report(result, VERDICT_INCONCLUSIVE,
                 "events are missing at %llu %s, and %llu %s of the call logs of fleets: a disk "
                 "was full, or a machine lost its power",
                 COUNTED(h->gaps, "place", "places"), COUNTED(h->lines_gone, "line", "lines"));
    return 1;
}

/* These checks promise nothing outside the calm periods, however short those are. For example, a
 * scenario that ends soon after the heal of a hang is calm only before its fault. */
static bool judges_only_calm(const struct check_result *result)
{
    const char *id = result->same_as[0] != '\0' ? result->same_as : result->id;
    return strcmp(id, "CALL-4") == 0 || strcmp(id, "AGT-3") == 0 || strcmp(id, "LIVE-3") == 0;
}

/* A pass that rests on a few of many cases is no evidence. */
static void doubt_thin_pass(struct check_result *result)
{
    const struct cases *cases = &result->cases;
    if (result->verdict == VERDICT_PASS && cases_mostly_excused(cases) &&
        !judges_only_calm(result)) {
        check_report(result, VERDICT_INCONCLUSIVE,
                     "only %llu of %llu %s could be judged; the main reason: %s",
                     (unsigned long long)cases->judged,
                     COUNTED(cases->judged + cases_excused(cases), "case", "cases"),
                     cases_main_reason(cases)->why);
    }
}

/* The same run with the machine's standstills cut out of its times. It is built on first use. */
struct cut_run {
    const struct history *h;
    struct history *cut; /* NULL until a judge needs it */
    struct ledger ledger;
};

static void cut_run_make(struct cut_run *s)
{
    s->cut = standstill_cut(s->h);
    ledger_make(s->cut, &s->ledger);
    s->cut->ledger = &s->ledger;
}

static void cut_run_free(struct cut_run *s)
{
    if (s->cut != NULL) {
        ledger_free(&s->ledger);
    }
    standstill_free(&s->cut);
}

/* These judges widen each event by the margin of its clock, so they would see no order among the
 * events of a standstill that was cut out. */
static bool judges_order(check_judge *judge)
{
    return judge == check_reg_1 || judge == check_reg_2 || judge == check_reg_3 ||
           judge == check_raft_stored_4;
}

/* A missed deadline may be due to a standstill of the machine, so judge the run again with the
 * standstills cut out. Sentence and cases remain those of the real run. */
static void judge_again(struct cut_run *s, check_judge *judge, struct check_result *result)
{
    const int64_t still_us = standstill_us(s->h, s->h->begin_us, s->h->end_us);
    if (still_us == 0 || judges_order(judge)) {
        return;
    }

    struct check_result again = {.verdict = VERDICT_INCONCLUSIVE,
                                 .at_most_us = result->at_most_us,
                                 .at_least = result->at_least};
    if (s->cut == NULL) {
        cut_run_make(s);
    }
    judge(s->cut, &again);

    if (again.verdict != VERDICT_FAIL) {
        standstill_excuse(result, still_us);
    }
}

static void run_judge(const struct history *h, struct cut_run *cut_run, check_judge *judge,
                      struct check_result *result)
{
    judge(h, result);
    if (result->verdict == VERDICT_FAIL) {
        judge_again(cut_run, judge, result);
        result->blind = result->verdict == VERDICT_INCONCLUSIVE;
    }
}

static void result_init(struct check_result *result, const char *id, const char *title, bool must)
{
    memset(result, 0, sizeof *result);
    snprintf(result->id, sizeof result->id, "%s", id);
    snprintf(result->title, sizeof result->title, "%s", title);
    result->must = must;
}

/* Whether the promise's condition holds in this run. If not, `result` gives the reason. */
static bool applies(const struct history *h, const struct promise *p, struct check_result *result)
{
    const struct promise_condition *when = promise_condition(p->when);
    if (p->when[0] == '\0') {
        return true;
    }

    if (when == NULL) {
        check_report(result, VERDICT_INCONCLUSIVE, "this version has no condition '%s'", p->when);
        return false;
    }
    if (incident_fault(h, result) == NULL) {
        return false;
    }

    check_report(result, VERDICT_DOES_NOT_APPLY, "this check applies when %s", when->meaning);
    return when->holds(h);
}

/* Append the promise's own bounds to the observation. */
static void add_bounds(const struct promise *p, struct check_result *result)
{
    size_t used = strlen(result->observed);
    char *end = result->observed + used;
    size_t room = sizeof result->observed - used;
    bool has_most = p->at_most[0] != '\0';
    bool has_least = p->at_least[0] != '\0';

    if (has_most && has_least) {
        snprintf(end, room, " (wanted: at most %s, at least %s)", p->at_most, p->at_least);
    } else if (has_most) {
        snprintf(end, room, " (wanted: at most %s)", p->at_most);
    } else if (has_least) {
        snprintf(end, room, " (wanted: at least %s)", p->at_least);
    }
}

/* A promise names either a promise judge or an invariant. An invariant is not judged again: the
 * promise copies its result from `known`, provided that the run had a fault. */
static void judge_promise(const struct history *h, struct cut_run *cut_run, const struct promise *p,
                          const struct check_result *known, size_t known_n,
                          struct check_result *result)
{
    const struct promise_judge *judge = promise_judge(p->judge);
    result_init(result, p->id, p->text, p->must);
    if (!history_covers(h, h->rehearsed_us)) {
        check_report(result, VERDICT_INCONCLUSIVE, CHECK_START_TRIMMED);
        return;
    }
    if (!applies(h, p, result)) {
        return;
    }

    if (judge != NULL) {
        promise_bounds(p, result);
        run_judge(h, cut_run, judge->judge, result);
        add_bounds(p, result);
        return;
    }

    for (size_t i = 0; i < known_n; i++) {
        if (strcmp(known[i].id, p->judge) == 0) {
            if (incident_fault(h, result) != NULL) {
                result->verdict = known[i].verdict;
                result->cases = known[i].cases;
                result->stood_still = known[i].stood_still;
                memcpy(result->observed, known[i].observed, sizeof result->observed);
                memcpy(result->same_as, known[i].id, sizeof result->same_as);
            }
            return;
        }
    }

    for (size_t i = 0; i < sizeof invariants / sizeof invariants[0]; i++) {
        if (strcmp(invariants[i].id, p->judge) == 0) {
            check_report(result, VERDICT_DOES_NOT_APPLY, "this site has nothing that %s judges",
                         p->judge);
            return;
        }
    }

    check_report(result, VERDICT_INCONCLUSIVE, "this version has no rule '%s'", p->judge);
}

/* Of a rolling upgrade, only the time after the last node that was too old is judged. */
static void judge_invariant(const struct history *h, struct cut_run *cut_run,
                            const struct check *check, struct check_result *result)
{
    const int64_t from_us = revision_reached_us(h, check->since);
    if (from_us == HISTORY_FOREVER) {
        check_report(result, VERDICT_DOES_NOT_APPLY, "it needs nodes of release %s or later",
                     revision_release(check->since));
    } else if (from_us <= h->part.from_us) {
        run_judge(h, cut_run, check->judge, result);
    } else {
        struct history upgraded = *h;
        upgraded.part.from_us = from_us;

        struct cut_run upgraded_cut = {.h = &upgraded};
        run_judge(&upgraded, &upgraded_cut, check->judge, result);
        cut_run_free(&upgraded_cut);
    }
}

size_t check_part(const struct history *h, struct check_result results[CHECK_RESULTS_MAX])
{
    struct cut_run cut_run = {.h = h};
    size_t n = check_recording(h, &results[0]);
    for (size_t i = 0; i < sizeof invariants / sizeof invariants[0]; i++) {
        const struct check *check = &invariants[i];
        if (check->applies(h->topology)) {
            result_init(&results[n], check->id, check->title, check->required(h->topology));
            judge_invariant(h, &cut_run, check, &results[n++]);
        }
    }

    cut_run_free(&cut_run);
    return n;
}

size_t check_conclude(const struct history *h, const struct promise *promises, size_t promises_n,
                      struct check_result results[CHECK_RESULTS_MAX], size_t n,
                      enum verdict *ret_verdict)
{
    for (size_t i = 0; i < h->findings_n; i++) {
        n = piece_results_recall(&h->findings[i], results, n);
    }
    for (size_t i = 0; i < n; i++) {
        doubt_thin_pass(&results[i]);
    }

    struct cut_run cut_run = {.h = h};
    const size_t known_n = n;
    for (size_t i = 0; i < promises_n; i++, n++) {
        ASSERT(n < CHECK_RESULTS_MAX);
        judge_promise(h, &cut_run, &promises[i], results, known_n, &results[n]);
        doubt_thin_pass(&results[n]);
    }
    cut_run_free(&cut_run);

    *ret_verdict = check_sum_up(results, n);
    return n;
}

size_t check_run(const struct history *h, const struct promise *promises, size_t promises_n,
                 struct check_result results[CHECK_RESULTS_MAX], enum verdict *ret_verdict)
{
    struct history judged = *h;
    struct ledger ledger;
    bool own = h->ledger == NULL;
    if (own) {
        ledger_make(h, &ledger);
        judged.ledger = &ledger;
    }

    size_t n = check_part(&judged, results);
    n = check_conclude(&judged, promises, promises_n, results, n, ret_verdict);
    if (own) {
        ledger_free(&ledger);
    }
    return n;
}
