/* play: the timeline of one loss, the same in virtual time and on real processes: the site warms
 * up, loses something, settles, gets it back, and settles again.
 *
 * A site has settled when everything works, or when nothing has moved for longer than any of its
 * timers lasts. */
#ifndef CLUSTER_CONTROL_IMPACT_PLAY_H
#define CLUSTER_CONTROL_IMPACT_PLAY_H

#include "cluster/control/impact/loss.h"
#include "cluster/figures/site_state.h"

struct play {
    void *context;
    /* Let time pass, give its events to play_take, and return the new time. */
    int64_t (*pass)(void *context, int64_t us);
    /* Make or undo the loss, and return the time of doing so. */
    int64_t (*set)(void *context, const struct loss *loss, bool on);
    struct site_state site;
    const struct loss *loss; /* NULL: not chosen yet */
    int64_t now_us;
    /* From when it was warm, until when each part lasted. */
    int64_t warm_us, lost_us, back_us, end_us;
    bool restless; /* a part was given up, because things kept moving */
};

/* Whether the event matters for the site's figures. Unified CM has no lease, so the moment in which
 * the real processes elect a new leader is no outage of a node that the loss spares. */
bool play_counts(const struct loss *loss_or_null, const struct event *e);
/* The next event. */
void play_take(struct play *p, const struct event *e);

/* Until everything works under full traffic, and then for a time that the seed draws. Returns why
 * the site never works; NULL: it does, or the command is interrupted. */
MUST_CHECK const char *play_warm(struct play *p, uint64_t seed);
/* Without `and_back` it ends when the site has settled without what it lost. It ends early, too, if
 * the command is interrupted. */
void play_loss(struct play *p, const struct loss *loss, bool and_back);
/* From the end of a call until its record is stored, at most. */
int64_t play_record_us(const struct topology *t);

#endif
