/* audit_voice: the audit of CallManagers, CTI Managers and fleets. It hands each input to the
 * topics below, which are one file each. For this folder only. */
#ifndef CLUSTER_SIM_AUDIT_AUDIT_VOICE_H
#define CLUSTER_SIM_AUDIT_AUDIT_VOICE_H

#include "cluster/sim/audit/audit_parts.h"
#include "cluster/sim/audit/audit_voice_state.h"

#define AUDIT_VOICE_TABLES_EVERY 4 /* looks between two that read the tables of idle devices */

struct audit_voice *audit_voice_new(const struct topology *t);
void audit_voice_free(struct audit_voice *v);

void audit_voice_traced(struct audit *a, const struct event *e);
void audit_voice_sent(struct audit *a, struct proc_id from, struct proc_id to,
                      const struct msg *msg);
void audit_voice_received(struct audit *a, const struct audit_input *in);
void audit_voice_handled(struct audit *a, const struct audit_input *in);
void audit_voice_turn(struct audit *a, struct proc_id proc);
void audit_voice_look(struct audit *a, struct node *n);

/* -- For the topics. -- */

static inline bool audit_voice_is_set(struct instant at)
{
    return at.us != INSTANT_NEVER.us;
}

/* Whether a CallManager reports the service of a SIP phone that may be in a preserved call. */
static inline bool audit_voice_is_of_talk(const struct msg_device_event *e)
{
    return e->reason == REASON_PRESERVED && !call_id_some(e->call);
}

/* Whether the message that is being handled is of this kind. */
static inline bool audit_voice_handles(const struct audit *a, enum msg_kind kind)
{
    return a->input != NULL && a->input->msg->kind == kind;
}

/* During a look: whether the process runs, and has let this deadline pass. */
bool audit_voice_is_overdue(const struct audit *a, struct proc_id proc, struct instant at);
/* Whether `at` is between 0.5 and 1.5 times `mean` from now. */
bool audit_voice_is_drawn(struct instant at, struct instant now, struct duration mean);
/* Count a random choice. Returns false once the share is beyond what chance explains. */
bool audit_voice_is_fair(struct audit_share *s, bool hit, uint32_t percent);

/* -- A CallManager. -- */

void audit_calls_check(struct audit *a, struct callmanager *cm, struct call_id id);
void audit_calls_restarts(struct audit *a, const struct callmanager *cm);
/* Whether the caller must return to a route point if this party does not take the call. */
bool audit_routes_returns(const struct callmanager *cm, const struct call *call,
                          const struct party *p);
void audit_routes_check(struct audit *a, struct callmanager *cm, const struct call *call);

bool audit_sessions_may_work(const struct audit *a, const struct callmanager *cm);
void audit_sessions_received(struct audit *a, struct callmanager *cm, const struct audit_input *in);
void audit_sessions_handled(struct audit *a, struct callmanager *cm, const struct audit_input *in);
void audit_sessions_sent(struct audit *a, struct callmanager *cm, const struct msg *msg);
void audit_sessions_link_down(struct audit *a, const struct callmanager *cm, struct proc_id fleet);
void audit_sessions_look(struct audit *a, const struct callmanager *cm);

void audit_keys_received(struct audit *a, struct callmanager *cm, const struct audit_input *in);
void audit_keys_handled(struct audit *a, struct callmanager *cm, const struct audit_input *in);
void audit_keys_sent(struct audit *a, struct callmanager *cm, const struct msg *msg);

void audit_mesh_received(struct audit *a, struct callmanager *cm, const struct audit_input *in);
void audit_mesh_handled(struct audit *a, struct callmanager *cm, const struct audit_input *in);
void audit_mesh_sent(struct audit *a, struct callmanager *cm, struct proc_id to,
                     const struct msg *msg);
void audit_mesh_look(struct audit *a, const struct callmanager *cm);

uint32_t audit_legs_subscribers(const struct callmanager *cm, struct device_id device);
/* A subscription has changed, or that of `leaving` is about to end. */
void audit_legs_unsubscribed(struct audit *a, const struct callmanager *cm, struct proc_id leaving);
uint32_t audit_legs_served(const struct callmanager *cm, struct device_id device);
void audit_legs_sent(struct audit *a, struct callmanager *cm, const struct msg *msg);
void audit_legs_look(struct audit *a, const struct callmanager *cm);

/* -- A CTI Manager. -- */

void audit_providers_received(struct audit *a, const struct ctimanager *m,
                              const struct audit_input *in);
void audit_providers_handled(struct audit *a, const struct ctimanager *m,
                             const struct audit_input *in);
void audit_providers_sent(struct audit *a, const struct ctimanager *m, struct proc_id to,
                          const struct msg *msg);
void audit_providers_traced(struct audit *a, const struct ctimanager *m, const struct event *e);
void audit_providers_turn(struct audit *a, const struct ctimanager *m);
void audit_monitors_look(struct audit *a, const struct ctimanager *m);

uint32_t audit_watch_watchers(const struct ctimanager *m, struct device_id device);
void audit_watch_received(struct audit *a, const struct ctimanager *m,
                          const struct msg_device_event *e);
void audit_watch_handled(struct audit *a, const struct ctimanager *m,
                         const struct msg_device_event *e);

/* -- A fleet. -- */

void audit_devices_received(struct audit *a, struct fleet *f, const struct audit_input *in);
void audit_devices_handled(struct audit *a, struct fleet *f, const struct audit_input *in);
void audit_devices_dialled(struct audit *a, struct fleet *f, const struct msg_station_dial *m);
void audit_devices_traced(struct audit *a, struct fleet *f, const struct event *e);

/* These two compare the agent with `before.agent`. */
void audit_agents_shown(struct audit *a, const struct fleet *f, const struct agent *agent,
                        const struct msg_station_call *m);
void audit_agents_answered(struct audit *a, const struct fleet *f, const struct agent *agent,
                           enum key key, enum reason reason);
void audit_agents_pressed(struct audit *a, const struct fleet *f, const struct agent *agent,
                          const struct msg *msg);
void audit_agents_look(struct audit *a, const struct fleet *f, const struct agent *agent,
                       const struct phone *p);

void audit_clients_received(struct audit *a, struct fleet *f, const struct audit_input *in);
void audit_clients_handled(struct audit *a, struct fleet *f, const struct audit_input *in);
void audit_clients_sent(struct audit *a, struct fleet *f, const struct msg *msg);
void audit_clients_look(struct audit *a, const struct fleet *f, const struct agent *agent);

#endif
