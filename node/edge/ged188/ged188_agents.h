/* ged188_agents: the agents as the CTI Server shows them. */
#ifndef NODE_EDGE_GED188_GED188_AGENTS_H
#define NODE_EDGE_GED188_GED188_AGENTS_H

#include "node/edge/ged188/ged188_server.h"

/* Take the state of the topology's nth agent, and tell the clients what changed. */
void ged188_agents_set(struct ged188_server *s, uint32_t nth, enum agent_state state, uint32_t code,
                       bool in_service, struct instant since);
/* Name the call that the nth agent wraps up, or none. It need not be the last to leave the phone,
 * so only the PG knows it. */
void ged188_agents_wrap(struct ged188_server *s, uint32_t nth, struct call_id call);

/* The agent of this pair at a device; NULL if there is none. */
struct ged188_agent *ged188_agents_at(struct ged188_server *s, struct device_id device);
/* Find the agent that a request names by AgentID, AgentExtension, AgentInstrument or ICMAgentID, or
 * return why it names no single agent of this pair. */
enum ged188_status ged188_agents_named(struct ged188_server *s, const struct ged188_message *m,
                                       struct ged188_agent **ret);
/* A desktop drives only its own agent, and nobody drives an agent of the fleet. */
bool ged188_agents_obeys(const struct ged188_server *s, const struct ged188_agent *a,
                         const struct ged188_session *session);
const struct topology_agent *ged188_agents_row(const struct ged188_server *s,
                                               const struct ged188_agent *a);

/* Add AgentID, AgentExtension and AgentInstrument to a message. */
void ged188_agents_add_names(const struct ged188_server *s, const struct ged188_agent *a,
                             struct ged188_message *m);
/* Write an AGENT_STATE_EVENT or a QUERY_AGENT_STATE_CONF. */
void ged188_agents_describe(const struct ged188_server *s, const struct ged188_agent *a,
                            enum ged188_type type, struct ged188_message *ret);

#endif
