/* verdict: the result that a judge returns, and the functions that fill it in.
 *
 * A judge reads a prepared history and returns pass, fail, or inconclusive (it saw nothing that it
 * could judge), with one sentence on what it observed. No judge includes the code that it
 * judges. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_VERDICT_H
#define CLUSTER_JUDGE_CHECK_HISTORY_VERDICT_H

#include "cluster/judge/check/history/cases.h"
#include "cluster/judge/check/history/history.h"

#include <stdarg.h>

#define CHECK_ID_LEN       24
#define CHECK_TITLE_LEN    200
#define CHECK_OBSERVED_LEN 512
#define CHECK_DEVICE_LEN   80
#define CHECK_FINDING_LEN  160

#define PROMISE_ALL 100000 /* a share of 100 %, in thousandths of a percent */

/* The last value marks a promise whose condition does not hold, so there was nothing to judge. */
enum verdict { VERDICT_INCONCLUSIVE, VERDICT_PASS, VERDICT_FAIL, VERDICT_DOES_NOT_APPLY, VERDICTS };

/* When and to whom one violation happened. What is unknown is 0. */
struct check_example {
    int64_t at_us;
    struct proc_id proc;
    struct device_id device;
    struct call_id call;
    int64_t evidence_us;      /* where to look, if the violation has no single moment */
    enum event_kind kind;     /* the evidence is the events of this kind, of all processes */
    int64_t request;          /* the number of a read of the workload that was wrong; 0: none */
    char key[EVENT_TEXT_LEN]; /* of the workload; the evidence is its writes and reads */
    char finding[CHECK_FINDING_LEN]; /* what was expected, and what was found */
};

struct check_result {
    char id[CHECK_ID_LEN];
    char title[CHECK_TITLE_LEN]; /* what is promised */
    enum verdict verdict;
    char observed[CHECK_OBSERVED_LEN];
    struct cases cases;
    struct check_example example; /* of a failure */
    char same_as[CHECK_ID_LEN];   /* the invariant that gave this result; "": none */
    bool must;                    /* if this result is inconclusive, so is the run */
    bool blind;                   /* inconclusive for lack of evidence, and not for lack of cases */
    bool stood_still;             /* a standstill of the machine can explain what was observed */
    bool of_raft;                 /* it judges replication, on which all else rests */
    bool decides;                 /* this result decided the run's verdict */
    /* The limits that the promise sets; 0: the judge's default. */
    int64_t at_most_us;
    uint32_t at_least; /* thousandths of a percent */
};

typedef void check_judge(const struct history *h, struct check_result *ret_result);

const char *check_verdict_text(enum verdict verdict);

/* For the judges: set verdict and sentence, and clear `stood_still`. */
__attribute__((format(printf, 3, 4))) void check_report(struct check_result *result,
                                                        enum verdict verdict, const char *format,
                                                        ...);
/* Report a failure, and name only what is wrong: of the clauses of the sentence, which "; "
 * separates, those that are empty or begin with the count 0 are left out. The finding of the
 * result's example comes first. */
__attribute__((format(printf, 2, 3))) void check_fail(struct check_result *result,
                                                      const char *format, ...);
/* The same, in place of the sentence that was just reported, if that was a failure. */
__attribute__((format(printf, 2, 3))) void check_if_failed(struct check_result *result,
                                                           const char *format, ...);
/* A device as its user knows it: "phone 1059", "gw1". */
const char *check_device_text(const struct history *h, struct device_id id,
                              char ret[CHECK_DEVICE_LEN]);
struct check_example check_example_of(const struct event *e);
/* Keep the earlier of two examples, whatever the order in which a judge finds them. Returns whether
 * that is the new one. */
bool check_note(struct check_example *example, struct check_example found);
/* The same with a finding: "X should ..., but ...". */
__attribute__((format(printf, 3, 4))) void check_expect(struct check_example *example,
                                                        struct check_example found,
                                                        const char *format, ...);
__attribute__((format(printf, 3, 0))) void check_vexpect(struct check_example *example,
                                                         struct check_example found,
                                                         const char *format, va_list args);
/* Returns `violates`. The earliest event that does becomes the example. */
bool check_note_if(struct check_example *example, bool violates, const struct event *e);
/* fail if `bad`, pass if `good`, else inconclusive. */
enum verdict check_verdict_of(uint64_t good, uint64_t bad);
/* The same, and count `good + bad` cases as judged. */
enum verdict check_verdict(struct check_result *result, uint64_t good, uint64_t bad);
/* Count one case as judged. Returns pass if `ok`, else fail. */
enum verdict check_pass_if(struct check_result *result, bool ok);
/* As check_verdict, but tolerates the share of bad cases that the promise allows. */
enum verdict check_share(struct check_result *result, uint64_t good, uint64_t bad);
/* The promise's time limit, or `usual_us` if it sets none. */
int64_t check_at_most(const struct check_result *result, int64_t usual_us);

#endif
