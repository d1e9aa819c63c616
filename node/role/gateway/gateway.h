/* gateway: one voice gateway: its registration, its channels, and the callers behind them.
 *
 * A gateway that lost its CallManager registers at once; its established calls continue as
 * preserved channels, which keep their media and can only end. With permission to fall back, it
 * drains: it takes no new call, and moves when its last call that is not preserved has ended.
 *
 * A trunk has no registration, and chooses a node for each call (trunk.h). */
#ifndef NODE_ROLE_GATEWAY_GATEWAY_H
#define NODE_ROLE_GATEWAY_GATEWAY_H

#include "node/role/gateway/channels.h"
#include "node/station/call_leg.h"
#include "node/station/station.h"

#define GATEWAY_CALLER_FIRST_PERCENT 25 /* of the callers hang up before the agent does */

/* A channel and its simulated caller from the public telephone network. */
struct gateway_channel {
    struct instant hangup_at; /* when the caller gives up waiting or ends the conversation */
    bool orphaned;            /* its own CallManager was lost, not only the other party's */
    /* The next four are those of a trunk. */
    struct instant dial_at; /* when it dials again: after no answer, or after a pause */
    bool fickle;            /* the caller keeps `hangup_at`, also if the call is answered */
    bool kept;              /* the caller has no leg now, and waits at a CVP server */
    uint8_t tried;          /* a bit for each member of the group that failed this caller */
    uint8_t cvp;            /* the bit of the caller's CVP server (ingress.h); 0: none */
    struct call_leg leg;    /* last, so that a search finds all that it reads close together */
};

/* What a trunk knows of a member of its group. */
struct gateway_member {
    uint32_t misses;
    uint32_t doublings; /* of the wait for its answer to a call */
    bool unanswered;    /* the last keepalive */
    bool silent;        /* it gets no call until it answers a keepalive */
};

struct gateway {
    struct station station; /* a trunk never starts it */
    const struct topology_gateway *design;
    uint32_t lost; /* its entries that are lost (ingress.h) */
    struct gateway_member members[GROUP_MEMBERS_MAX];
    uint32_t next_cvp;
    struct gateway_channel *channels;
    uint32_t channels_n;
    uint32_t lines;
    uint64_t called; /* calls that its callers made */
    uint32_t block_len, blocks_n;
    struct channels_block blocks[CHANNELS_BLOCKS];
};

/* `channels` has room for `n` and outlives the gateway. */
void gateway_init(struct gateway *g, const struct station_env *env, struct device_id device,
                  struct gateway_channel *channels, uint32_t n);
void gateway_start(struct gateway *g, struct station_env *env, struct instant now);
void gateway_link_up(struct gateway *g, struct station_env *env, struct instant now,
                     struct proc_id node);
void gateway_link_down(struct gateway *g, struct station_env *env, struct instant now,
                       struct proc_id node);
void gateway_message(struct gateway *g, struct station_env *env, struct instant now,
                     struct proc_id peer, const struct msg *msg);
/* Give up the CallManager, and register anew (station_lose). */
void gateway_give_up(struct gateway *g, struct station_env *env, struct instant now,
                     enum reason reason);
void gateway_keepalive(struct gateway *g, struct station_env *env, struct instant now, bool standby,
                       bool forgive);
bool gateway_media(struct gateway *g, struct station_env *env, struct instant now,
                   const struct media_report *report);
struct instant gateway_deadline(const struct gateway *g);
void gateway_tick(struct gateway *g, struct station_env *env, struct instant now);

/* From now on these of its entries are lost. A lost gateway drops all its calls, and tells
 * nobody. */
void gateway_set_lost(struct gateway *g, struct station_env *env, struct instant now,
                      uint32_t lost);

/* Whether gateway_call would succeed. */
bool gateway_can_call(const struct gateway *g, const struct station_env *env);
/* Start an incoming call. If it returns OUT_OF_SERVICE, BUSY (draining) or FULL, nothing
 * changed. */
enum reason gateway_call(struct gateway *g, struct station_env *env, struct instant now,
                         const char *number, const char *ani);

#endif
