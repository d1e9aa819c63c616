/* trunk: the part of a gateway that replaces the registration, and its CVP servers.
 *
 * A trunk sends each call to the first member of its group that answers, and tries the next one if
 * that member does not take the call. A CVP server also keeps a caller whose call fails later,
 * before an agent has answered, and dials again until the caller gives up.
 *
 * Source: docs/reference/places.md. Only gateway.c calls these. */
#ifndef NODE_ROLE_GATEWAY_TRUNK_H
#define NODE_ROLE_GATEWAY_TRUNK_H

#include "node/role/gateway/gateway.h"

bool trunk_is_usable(const struct gateway *g, const struct station_env *env);
/* Dial for a new caller on a free channel. */
void trunk_call(struct gateway *g, struct station_env *env, struct instant now,
                struct gateway_channel *c, const char *number, const char *ani);
/* The leg of the channel is about to end for `reason`, and not by the caller's wish. Returns true
 * if the caller stays for another call, which trunk_tick begins. */
bool trunk_keeps(struct gateway *g, struct station_env *env, struct instant now,
                 struct gateway_channel *c, enum reason reason);
/* The channel's `dial_at` has come. */
void trunk_tick(struct gateway *g, struct station_env *env, struct instant now,
                struct gateway_channel *c);

/* A node has answered the call of `leg` in time. */
void trunk_answered(struct gateway *g, const struct station_env *env, struct instant now,
                    const struct call_leg *leg);
/* The link to the node came up, or the node answered a keepalive. */
void trunk_heard(struct gateway *g, const struct station_env *env, struct proc_id node);
void trunk_keepalive(struct gateway *g, struct station_env *env, struct instant now, bool forgive);
/* The gateway has its power again: the nodes may still have legs of its former life. */
void trunk_restart(struct gateway *g, struct station_env *env);
/* The CVP servers of `g->lost` no longer control their calls. */
void trunk_lose_cvp(struct gateway *g, struct station_env *env, struct instant now);

/* What gateway.c does for a trunk. The leg ends and the caller leaves, unless trunk_keeps it. */
void gateway_fail(struct gateway *g, struct station_env *env, struct instant now,
                  struct gateway_channel *c, enum reason reason);
/* The leg has lost its call control: preserve it if it is established, and else fail it. */
void gateway_orphan(struct gateway *g, struct station_env *env, struct instant now,
                    struct gateway_channel *c, enum reason reason);

#endif
