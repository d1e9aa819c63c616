/* service: what the parts of CALL-4 share: whose calls they may judge, and what they have found. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_SERVICE_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_SERVICE_H

#include "cluster/judge/check/history/calm.h"
#include "cluster/judge/check/history/forwards.h"
#include "cluster/judge/check/history/verdict.h"

enum service_case { SERVICE_CALLS, SERVICE_AUDIO, SERVICE_ACTS, SERVICE_CHANGES, SERVICE_CASES };

struct service_judge {
    const struct history *h;
    struct calm calm;
    struct forwards forwards;
    int64_t margin_us;  /* by which the clocks of two processes may differ */
    bool media_dropped; /* by a fleet that was overloaded */
    uint64_t good[SERVICE_CASES], bad[SERVICE_CASES];
    struct check_example example;
};

/* Count a violation at `e`. The sentence is kept for the earliest. */
__attribute__((format(printf, 4, 5))) void service_fail(struct service_judge *s,
                                                        enum service_case which,
                                                        const struct event *e, const char *format,
                                                        ...);

/* The events of a device in from..until. The row may hold those of other devices too. */
struct key_index_row service_events_of(const struct history *h, struct device_id device,
                                       int64_t from, int64_t until);
/* Whether a leg ends with `e` because a party hung up, or nobody answered. */
bool service_is_release(const struct event *e);
/* Whether only a simulated person worked the device in from..until: no operator or CTI client. */
bool service_is_simulated(const struct history *h, struct device_id device, int64_t from,
                          int64_t until);
/* Whether the call is one among simulated people whose acts are all logged, no fault has touched
 * them since it began, and it is calm up to `until`. No operator, CTI client or SIP device has a
 * part in it. */
bool service_is_own_call(const struct calm *calm, struct call_id call, int64_t until);

/* Nothing happens to a person unless a person caused it. */
void service_causes_judge(struct service_judge *s, const struct event *e);
/* Each act has its whole effect, also in the audio. */
void service_effects_judge(struct service_judge *s, const struct event *act);
void service_audio_judge(struct service_judge *s, const struct event *e);
/* `e` begins a dialled leg, or is the key of a blind transfer. If `overtaken`, it cannot fail. */
void service_arrival_judge(struct service_judge *s, const struct event *e, bool overtaken);
/* Both rules for the desktops. */
void service_desktops_judge(struct service_judge *s);

#endif
