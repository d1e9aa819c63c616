/* campaign: a range of seeds, one run after the other, in a folder that lets it resume where it
 * stopped.
 *
 *     campaign.json     what is played, by which build, and the running command; campaign.lock
 *     seed-N.json       the verdict of a seed; it is done if this build has played it
 *     seed-N/           a copy of the run of one that did not pass
 *
 * The recorded run of a seed that passed is removed: a night of them would fill a disk. */
#ifndef CLUSTER_CHAOS_RANDOM_CAMPAIGN_H
#define CLUSTER_CHAOS_RANDOM_CAMPAIGN_H

#include "cluster/lab/host/workdir/workdir.h"

#include <jansson.h>

struct campaign {
    const struct workdir *workdir;
    const char *folder;
    const char *what;  /* everything that defines the runs, except the seed */
    const char *build; /* identifies the programs and a cluster that was up; saved with each seed */
    json_t *options;   /* the same as `what`, for other machines (parts.h) */
    const char *const *from; /* the folders of other campaigns, whose seeds are copied */
    uint64_t first, n;
    int64_t stop_after_us; /* no new seed starts after this; 0: no limit */
    bool quiet;
    /* Plays one seed; the results are those of scenario_run. */
    int (*play)(uint64_t seed, json_t **ret_verdict);
    uint64_t played; /* set by campaign_run: the seeds that this command played */
};

/* Play the remaining seeds, and add the verdicts of all finished seeds to a list. Returns
 * OUTCOME_DONE whatever the verdicts, or prints the error that stopped it. */
MUST_CHECK int campaign_run(struct campaign *c, json_t *verdicts);

#endif
