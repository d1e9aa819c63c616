/* site_service: the one definition of "in service", for phones, gateways, agents and dialled
 * numbers. It follows from the rest of the state, so an outage begins with its cause, however late
 * the device notices. docs/reference/terms.md has the same definitions in words. */
#ifndef CLUSTER_JUDGE_FIGURES_SITE_SERVICE_H
#define CLUSTER_JUDGE_FIGURES_SITE_SERVICE_H

#include "cluster/judge/figures/site_state.h"

/* Whether the device, or with SITE_AGENTS the agent at that phone, is of that kind. */
bool site_service_is(const struct site_state *s, enum site_kind kind, struct device_id id);
/* Whether it is in service. */
bool site_service_works(const struct site_state *s, enum site_kind kind, struct device_id id);
/* Whether it is out of service, and misses that: the time of a conversation counts for neither its
 * phone nor its agent. */
bool site_service_is_missed(const struct site_state *s, enum site_kind kind, struct device_id id);
/* How many are out of service, without the phones that an SRST router serves. */
uint32_t site_service_down(const struct site_state *s, enum site_kind kind);
/* Whether no dialled number is in service. False for a site without any. */
bool site_service_is_closed(const struct site_state *s);
/* How many gateways are in service but reach no dialled number, while others do. */
uint32_t site_service_unrouted(const struct site_state *s);
/* Whether everything is in service. */
bool site_service_is_whole(const struct site_state *s);
/* The side of the pair of `pg` that controls the phones of `node`; none if no side does. */
struct proc_id site_service_side(const struct site_state *s, struct proc_id pg,
                                 struct proc_id node);

/* Whether the agent at that phone is logged in, as its desktop shows it: one without a PG side
 * shows no login. */
bool site_service_is_logged_in(const struct site_state *s, struct device_id phone);
/* How many agents are. */
uint32_t site_service_logged_in(const struct site_state *s);

/* For the other parts of the reducer. */

/* Take a phone or gateway out of its node's count, before it changes its node. */
void site_service_withdraw(struct site_state *s, struct site_device *d);
/* After a change of one device or its agent. */
void site_service_review(struct site_state *s, struct device_id id, int64_t at_us);
/* After a change of processes or faults. */
void site_service_review_all(struct site_state *s, int64_t at_us);
/* After every event. */
void site_service_review_numbers(struct site_state *s, int64_t at_us);

#endif
