/* connectivity: whether messages could pass between two processes. A cut has an outage at every
 * process on either side of it, but it parts only those on different sides. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_CONNECTIVITY_H
#define CLUSTER_JUDGE_CHECK_HISTORY_CONNECTIVITY_H

#include "cluster/judge/check/history/history.h"
#include "proto/msg.h"

/* Whether the outage can hinder its process in its dealings with `peer`. A wrong wall clock cannot,
 * because no timer runs by it. */
bool connectivity_hinders(const struct history *h, const struct history_outage *outage,
                          struct proc_id peer);
/* Whether `proc` had such an outage within from..until. */
bool connectivity_hindered(const struct history *h, struct proc_id proc, struct proc_id peer,
                           int64_t from, int64_t until);
/* As history_healthy for a node, but a cut counts only if it parts the node from a node or a
 * fleet. */
bool connectivity_node_sound(const struct history *h, struct proc_id node, int64_t from,
                             int64_t until);

/* The last event of a kind that `proc` logged about its link to `peer` before index `end`; or
 * NULL. */
const struct event *connectivity_last_event(const struct history *h, enum event_kind kind,
                                            struct proc_id proc, struct proc_id peer,
                                            enum link link, size_t end);

/* When `proc` logged the stall of its link to `peer` that lasts at `at`; or FOREVER. */
int64_t connectivity_stalled_since(const struct history *h, struct proc_id proc,
                                   struct proc_id peer, enum link link, int64_t at);
/* Since when the link between a PG side and its CTI Manager has carried nothing at `at`; or
 * FOREVER. Faults that ended before `from` are not considered, nor is a cut from the side to the
 * node that began before `from`: the side may hear heartbeats through it. */
int64_t connectivity_manager_silent_since(const struct history *h, struct proc_id side,
                                          int64_t from, int64_t at);

/* Whether the link between two processes worked throughout from..until. */
bool connectivity_open(const struct history *h, struct proc_id a, struct proc_id b, enum link link,
                       int64_t from, int64_t until);
/* Whether all from an agent's phone to a PG side worked throughout from..until, so that the side
 * had to hear of the phone's calls. `active` is the side's EVENT_PG_ACTIVE; NULL gives false. */
bool connectivity_watched(const struct history *h, const struct event *active,
                          struct device_id phone, int64_t from, int64_t until);

#endif
