/* bench_judges: how the CPU time of the judges grows with the length of a run. The default cluster
 * is simulated under traffic and faults for the given time, then for twice, four times and eight
 * times as long. Each run is checked by the invariants and by all judges of promises. A judge whose
 * time grows faster than the number of events is printed.
 *
 *     bench_judges [virtual seconds] [phones] [times] */
#include "cluster/judge/check/check.h"
#include "cluster/judge/check/ledger/ledger.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/sim/sim_topology.h"
#include "tests/bench/chaos.h"

#include <stdio.h>
#include <stdlib.h>

#define TIMES      8
#define JUDGES_MAX 256
#define NOTICED_S  0.02 /* a judge that takes less time is not compared */
#define FASTER     1.5

struct judged {
    size_t events;
    uint32_t faults;
    double prepare_s, ledger_s, judges_s;
    double each_s[JUDGES_MAX];
    enum verdict verdict;
};

static bool is_invariant(size_t nth)
{
    size_t n = 0;
    (void)check_invariants(&n);
    return nth < n;
}

/* The name of the nth check: first the invariants, then the judges of promises. NULL at the end. */
static const char *name_of(size_t nth)
{
    size_t invariants_n = 0;
    size_t judges_n = 0;
    const struct check *invariants = check_invariants(&invariants_n);
    const struct promise_judge *judges = promise_judges(&judges_n);

    if (nth < invariants_n) {
        return invariants[nth].id;
    }
    return nth < invariants_n + judges_n ? judges[nth - invariants_n].word : NULL;
}

static check_judge *judge_nth(size_t nth)
{
    size_t n = 0;
    const struct check *invariants = check_invariants(&n);
    const char *name = name_of(nth);

    if (name == NULL) {
        return NULL;
    }
    return nth < n ? invariants[nth].judge : promise_judge(name)->judge;
}

static void judge(struct history *h, struct judged *ret)
{
    double began = chaos_cpu_s();
    history_prepare(h);

    double prepared = chaos_cpu_s();
    struct ledger ledger;
    ledger_make(h, &ledger);
    h->ledger = &ledger; /* freed below */

    double last = chaos_cpu_s();
    *ret = (struct judged){.events = h->events_n,
                           .faults = h->outages_n,
                           .prepare_s = prepared - began,
                           .ledger_s = last - prepared,
                           .verdict = VERDICT_PASS};

    for (size_t k = 0; judge_nth(k) != NULL; k++) {
        struct check_result result = {.verdict = VERDICT_INCONCLUSIVE};
        ASSERT(k < JUDGES_MAX);
        judge_nth(k)(h, &result);

        double now = chaos_cpu_s();
        ret->each_s[k] = now - last;
        ret->judges_s += now - last;
        last = now;

        if (is_invariant(k) && result.verdict == VERDICT_FAIL) {
            ret->verdict = VERDICT_FAIL;
            printf("%s: %s\n", name_of(k), result.observed);
        }
    }

    ledger_free(&ledger);
    history_free(h);
}

static void play(const struct topology *topology, int64_t seconds, struct judged *ret)
{
    struct sim_world *w = sim_world_new(&(struct sim_world_config){
        .topology = topology, .seed = 1, .keep = true, .delay_min = {60}, .delay_max = {300}});
    chaos_run(w, seconds);
    sim_world_finish(w);

    struct history h;
    struct history_row *rows = NULL;
    sim_world_history(w, &h, &rows);
    judge(&h, ret);

    free(rows);
    sim_world_free(&w);
}

int main(int argc, char **argv)
{
    int64_t seconds = argc > 1 ? atoll(argv[1]) : 450;
    uint32_t phones = argc > 2 ? (uint32_t)atoi(argv[2]) : 100;
    int64_t times = argc > 3 ? atoll(argv[3]) : TIMES;

    static struct topology topology;
    struct sim_topology_size size;
    sim_topology_default(phones, "lab", &size);
    if (seconds <= 0 || phones == 0 || times < 1 || sim_topology_make(&size, &topology) != ERR_OK) {
        fprintf(stderr, "usage: bench_judges [virtual seconds] [phones] [times]\n");
        return 64;
    }

    static struct judged was, now;
    printf("%8s %8s %10s %9s %9s %9s %12s\n", "seconds", "faults", "events", "prepare", "ledger",
           "judges", "us an event");

    for (int64_t n = 1; n <= times; n *= 2) {
        play(&topology, n * seconds, &now);
        double all = now.prepare_s + now.ledger_s + now.judges_s;
        printf("%8lld %8u %10zu %8.2fs %8.2fs %8.2fs %12.2f\n", (long long)(n * seconds),
               now.faults, now.events, now.prepare_s, now.ledger_s, now.judges_s,
               all * 1e6 / (double)now.events);

        for (size_t k = 0; n > 1 && name_of(k) != NULL; k++) {
            double grew = (double)now.events / (double)was.events;
            if (now.each_s[k] > NOTICED_S && now.each_s[k] > FASTER * grew * was.each_s[k]) {
                printf("         %s: %.3f s, %.3f s before\n", name_of(k), now.each_s[k],
                       was.each_s[k]);
            }
        }
        was = now;
    }
    return 0;
}
