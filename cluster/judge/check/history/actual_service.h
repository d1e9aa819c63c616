/* actual_service: who is served at one moment, by what the processes logged.
 *
 * expected_service.h says who could be served, and `p` is its view of that moment. The figures
 * answer the same question for the reports, but no check may rely on them (ADR 0026). */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_ACTUAL_SERVICE_H
#define CLUSTER_JUDGE_CHECK_HISTORY_ACTUAL_SERVICE_H

#include "cluster/judge/check/history/expected_service.h"

/* Whether at `at` the device was at a node that took calls, and whether the desktop at the phone
 * was open at an active PG side. The way there must be open at the moment of `p`. */
bool actual_service_can_call(const struct expected_service *p, struct device_id device,
                             struct proc_id fleet, int64_t at);
bool actual_service_has_desktop(const struct expected_service *p, struct device_id phone,
                                struct proc_id fleet, int64_t at);

/* The nodes that take the calls of a phone, gateway or trunk. */
uint64_t actual_service_nodes(const struct expected_service *p, struct device_id device);
/* The last EVENT_AGENT_STATE that the agent could see; NULL if it has never logged in. */
const struct event *actual_service_agent_state(const struct expected_service *p,
                                               const struct topology_agent *agent);
/* Whether the agent gets calls, and has its desktop. */
bool actual_service_of_agent(const struct expected_service *p, const struct topology_agent *agent);
/* Whether a call to the nth dialled number gets from some gateway to some agent. */
bool actual_service_of_number(const struct expected_service *p, uint32_t nth);
/* Whether the gateway, or all of its CVP servers, have no power. */
bool actual_service_is_closed(const struct expected_service *p, struct device_id gateway);

#endif
