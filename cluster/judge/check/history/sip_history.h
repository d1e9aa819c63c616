/* sip_history: what a run tells about its SIP devices.
 *
 * They write no events and no call log, and no judge can know whether they behave. So the judges
 * hold the nodes to the rules of ownership, and report the rest as an observation. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_SIP_HISTORY_H
#define CLUSTER_JUDGE_CHECK_HISTORY_SIP_HISTORY_H

#include "cluster/judge/check/history/history.h"

bool sip_history_is(const struct history *h, struct device_id device);
/* Whether a SIP device took part in the call. */
bool sip_history_in_call(const struct history *h, struct call_id call);
/* Whether a SIP phone transferred it, perhaps to a route point that it had passed before. */
bool sip_history_transferred(const struct history *h, struct call_id call);

/* The nodes that logged a leg of a SIP device in the call, as a proc_set. */
uint64_t sip_history_servers(const struct history *h, struct call_id call);
/* How many calls of SIP trunks were up at `at`, by the events of their nodes. */
uint32_t sip_history_trunk_calls(const struct history *h, int64_t at);

/* The legs that were answered or preserved in the part of the run that is judged, by
 * the events of their nodes, and the keys that were refused or taken in a preserved leg. */
struct sip_history_legs {
    uint64_t talks, preserved, refused, features;
};

struct sip_history_legs sip_history_legs(const struct history *h, int64_t from_us);

/* The SIP phones that a failed CallManager owned, and those that had a living owner again. */
struct sip_history_moves {
    uint64_t lost, back;
    int64_t slowest_us;
};

/* Add those of one outage. */
void sip_history_count(const struct history *h, const struct history_outage *outage,
                       struct sip_history_moves *sum);

#endif
