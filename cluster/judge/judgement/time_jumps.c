#include "cluster/judge/judgement/time_jumps.h"

#include "cluster/judge/text/page_time.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A process whose machine went back, or else the one with the longest jump. None: no jump. */
static struct proc_id gravest(const struct topology *t, const struct run_clocks *clocks)
{
    struct proc_id found = {0};
    int64_t longest_us = 0;

    PROC_SET_EACH (id, proc_set_all(t)) {
        const struct run_clock_jump *jump = &clocks->jumps[id.v];
        if (jump->went_back) {
            return id;
        }
        if (llabs(jump->lost_us) > longest_us) {
            longest_us = llabs(jump->lost_us);
            found = id;
        }
    }
    return found;
}

const char *time_jumps_text(const struct topology *topology, const struct run_clocks *clocks,
                            char ret[TIME_JUMPS_TEXT_LEN])
{
    const struct proc_id id = gravest(topology, clocks);
    ret[0] = '\0';
    if (!proc_id_some(id)) {
        return ret;
    }

    const struct run_clock_jump *jump = &clocks->jumps[id.v];
    const char *name = topology_name(topology, id);
    if (jump->went_back) {
        snprintf(ret, TIME_JUMPS_TEXT_LEN, "The machine of %s went back in time", name);
        return ret;
    }

    /* If nothing was fetched since the snapshot, a restore looks just like a pause. */
    char time[PAGE_TIME_LEN];
    snprintf(ret, TIME_JUMPS_TEXT_LEN,
             "The machine of %s was suspended or went back in time: its clock lost %s",
             jump->lost_us > 0 ? name : "the rehome command",
             page_time(llabs(jump->lost_us), time));
    return ret;
}

/* `at_us` is the time of a violation, or 0 if its check gives none. */
static bool explains(const struct run_clock_jump *jump, int64_t at_us)
{
    /* The age of the snapshot is unknown, and what the machine forgot can matter at any time. */
    if (jump->went_back) {
        return true;
    }
    if (jump->lost_us == 0) {
        return false;
    }
    return at_us == 0 || (jump->from_us <= at_us && at_us <= jump->until_us);
}

static bool is_explained(const struct topology *t, const struct run_clocks *clocks,
                         const struct check_result *r)
{
    PROC_SET_EACH (id, proc_set_all(t)) {
        if (explains(&clocks->jumps[id.v], r->example.at_us)) {
            return true;
        }
    }
    return false;
}

static void excuse(struct check_result *r)
{
    char observed[CHECK_OBSERVED_LEN];
    memcpy(observed, r->observed, sizeof observed);
    check_report(r, VERDICT_INCONCLUSIVE, "a jump in time can explain this: %s", observed);

    r->blind = true;
    r->must = false; /* the ending names the jump instead */
}

void time_jumps_judge(const struct topology *topology, const struct run_clocks *clocks,
                      struct check_result results[CHECK_RESULTS_MAX], size_t *n)
{
    const struct proc_id id = gravest(topology, clocks);
    if (!proc_id_some(id) || *n == CHECK_RESULTS_MAX) {
        return;
    }

    const bool went_back = clocks->jumps[id.v].went_back;
    bool excused = false;
    for (struct check_result *r = results; r < results + *n; r++) {
        if (r->verdict == VERDICT_FAIL && is_explained(topology, clocks, r)) {
            excuse(r);
            excused = true;
        }
        if (went_back) {
            r->must = false; /* a restore also takes the evidence that other checks lack */
        }
    }
    if (!excused && !went_back) {
        return;
    }

    char text[TIME_JUMPS_TEXT_LEN];
    struct check_result *r = &results[(*n)++];
    *r = (struct check_result){
        .id = TIME_JUMPS_CHECK, .title = "No machine jumps in time", .must = true, .blind = true};
    check_report(r, VERDICT_INCONCLUSIVE, "%s", time_jumps_text(topology, clocks, text));
}
