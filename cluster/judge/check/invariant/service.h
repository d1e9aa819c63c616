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
    bool *redialled;    /* by index of an event CALLER_KEPT: it has explained its dial */
    struct cases cases; /* the excused ones, and the judged ones that `good` leaves out */
    uint64_t good[SERVICE_CASES], bad[SERVICE_CASES];
    struct check_example example;
};

/* Count a violation at `e`. The sentence is kept for the earliest. */
__attribute__((format(printf, 4, 5))) void service_fail(struct service_judge *s,
                                                        enum service_case which,
                                                        const struct event *e, const char *format,
                                                        ...);
/* Count the case as excused, and return true; EXCUSE_NONE only returns false. */
bool service_skip(struct service_judge *s, enum excuse why);

/* The events of a device in from..until. */
struct key_index_row service_events_of(const struct history *h, struct device_id device,
                                       int64_t from, int64_t until);
/* Whether a leg ends with `e` because a party hung up, or nobody answered. */
bool service_is_release(const struct event *e);
/* Whether only a simulated person worked the device in from..until: no operator or CTI client. */
bool service_is_simulated(const struct history *h, struct device_id device, int64_t from,
                          int64_t until);
/* What disturbed the call up to `until`. It is EXCUSE_NONE for a call among simulated people whose
 * acts are all logged, whom no fault has touched since it began, and which is calm at `until`. */
enum excuse service_call_excuse(const struct calm *calm, struct call_id call, int64_t until);
/* The same, or else that the fleet dropped media while the call was up. */
enum excuse service_media_excuse(const struct calm *calm, struct call_id call, int64_t until);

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
