/* cti_client: the agent's desktop: opening it at the active PG side, logging in, going ready,
 * wrap-up.
 *
 * The next step follows from the state that the PG last reported, never from earlier requests. A
 * desktop that opens at the other side therefore continues from that side's state. */
#ifndef NODE_ROLE_AGENT_CTI_CLIENT_H
#define NODE_ROLE_AGENT_CTI_CLIENT_H

#include "node/role/agent/agent.h"

#define CTI_CLIENT_OPEN_AGAIN_MIN_MS 200
#define CTI_CLIENT_OPEN_AGAIN_MAX_MS 500
#define CTI_CLIENT_ASK_AGAIN_MIN_MS  800
#define CTI_CLIENT_ASK_AGAIN_MAX_MS  1200
#define CTI_CLIENT_RESULT_TIMEOUT_MS 3000

void cti_client_link_up(struct agent *a, struct agent_env *env, struct instant now,
                        struct proc_id peer);
void cti_client_link_down(struct agent *a, struct agent_env *env, struct instant now,
                          struct proc_id peer);
void cti_client_message(struct agent *a, struct agent_env *env, struct instant now,
                        struct proc_id peer, const struct msg *msg);
void cti_client_tick(struct agent *a, struct agent_env *env, struct instant now);
/* Ask the PG to press a key. Returns false if the desktop is not open or the phone is out of
 * service. */
bool cti_client_control(struct agent *a, struct agent_env *env, struct call_id call, enum key key,
                        const char *number);
/* What the desktop shows, which determines the available buttons. */
enum cti_client_phase {
    CTI_CLIENT_OUT,
    CTI_CLIENT_IDLE,
    CTI_CLIENT_CALL,
    CTI_CLIENT_WRAPUP,
    CTI_CLIENT_PHASES
};
enum cti_client_phase cti_client_phase(const struct agent *a);
/* Make a request on an operator's behalf; see agent_request. */
enum reason cti_client_request(struct agent *a, struct agent_env *env, struct instant now,
                               enum agent_request request, bool *ret_asked);
/* A random duration between 0.5 and 1.5 times `mean`. */
struct duration cti_client_draw(struct agent *a, struct duration mean);
/* Log whether the agent wants calls. */
void cti_client_trace_intent(const struct agent *a, const struct agent_env *env);

#endif
