/* play: the timeline of one loss, the same in virtual time and on real processes: warm up, inject
 * the loss, wait until the site settles, repair, and wait again.
 *
 * A site has settled when everything works, or when its state has not changed for longer than any
 * of its timers. */
#ifndef CLUSTER_STUDY_IMPACT_PLAY_H
#define CLUSTER_STUDY_IMPACT_PLAY_H

#include "cluster/judge/figures/site_state.h"
#include "cluster/study/impact/loss.h"

struct play {
    void *context;
    /* Advance the time, pass the new events to `site`, and return the new time. */
    int64_t (*pass)(void *context, int64_t us);
    /* Make or undo the loss, and return the time of doing so. */
    int64_t (*set)(void *context, const struct loss *loss, bool on);
    struct site_state site;
    int64_t now_us;
    /* The times of the end of the warm-up, the loss, the repair and the end of the run. */
    int64_t warm_us, lost_us, back_us, end_us;
    bool restless; /* a wait timed out, because the site's state kept changing */
};

/* Runs until everything works under full traffic, and then for a random time. Returns the reason if
 * the site never works, and NULL on success or if the command is interrupted. */
MUST_CHECK const char *play_warm(struct play *p, uint64_t seed);
/* Injects the loss and waits until the site settles. With `and_back`, then repairs it and waits
 * again. Returns early if the command is interrupted. */
void play_loss(struct play *p, const struct loss *loss, bool and_back);
/* The longest time from the end of a call until its record is stored. */
int64_t play_record_us(const struct topology *t);

#endif
