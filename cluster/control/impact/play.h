/* play: the timeline of one loss, the same in virtual time and on real processes: the site warms
 * up, loses something, settles, gets it back, and settles again.
 *
 * A site has settled when everything works, or when nothing has moved for longer than any of its
 * timers lasts. */
#ifndef CLUSTER_CONTROL_IMPACT_PLAY_H
#define CLUSTER_CONTROL_IMPACT_PLAY_H

#include "cluster/control/impact/gauge.h"

struct play {
    void *context;
    /* Let time pass, give its events to the gauge, and return the new time. */
    int64_t (*pass)(void *context, int64_t us);
    /* Make or undo the loss, and return the time of doing so. */
    int64_t (*set)(void *context, const struct loss *loss, bool on);
    struct gauge gauge;
    int64_t now_us;
    /* From when it was warm, until when each part lasted. */
    int64_t warm_us, lost_us, back_us, end_us;
    bool restless; /* a part was given up, because things kept moving */
};

/* Until everything works under full traffic, and then for a time that the seed draws. Returns why
 * the site never works; NULL: it does, or the command is interrupted. */
MUST_CHECK const char *play_warm(struct play *p, uint64_t seed);
/* Without `and_back` it ends when the site has settled without what it lost. It ends early, too, if
 * the command is interrupted. */
void play_loss(struct play *p, const struct loss *loss, bool and_back);
/* How long one call keeps an agent, on average. */
int64_t play_call_us(const struct topology *t);
/* From the end of a call until its record is stored, at most. */
int64_t play_record_us(const struct topology *t);
/* The longest time between two customers that this site's traffic explains. */
int64_t play_usual_gap_us(const struct topology *t);

#endif
