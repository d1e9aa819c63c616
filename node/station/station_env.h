/* station_env: what all devices of one fleet process share: the topology, the world, the state of
 * its STATION links, and the queue of notices for the devices' simulated users.
 *
 * A device never calls its user directly. It queues a notice, which the process delivers after the
 * device has handled its event, so that a key pressed in response never interrupts that
 * handling. */
#ifndef NODE_STATION_STATION_ENV_H
#define NODE_STATION_STATION_ENV_H

#include "node/base/topology.h"
#include "proto/world.h"

#define NOTICES_MAX    256 /* a phone queues a few; the fleet has no use for a gateway's */
#define LEG_WRAPUP_LEN 40

enum notice_kind {
    NOTICE_NONE,
    NOTICE_REGISTERED, /* a CallManager serves the device */
    NOTICE_LOST,       /* the device lost its CallManager; sets reason */
    NOTICE_LEG,        /* a leg changed state; sets call, state, reason */
    NOTICE_PRESERVED,  /* a leg lost its CallManager and is preserved; sets call */
    NOTICE_ENDED,      /* a leg ended; sets call, reason, answered */
    NOTICE_KEY,        /* the result of a key press arrived; sets call, key, reason */
};

struct notice {
    enum notice_kind kind;
    struct device_id device;
    struct call_id call;
    enum leg state;
    enum key key;
    enum reason reason;
    bool incoming;
    bool answered;
};

/* One line of the fleet's call log: a leg that ended, or was still open at an orderly stop. */
struct leg_entry {
    struct device_id device;
    struct agent_id agent; /* none if the device is not an agent's phone */
    struct call_id call;
    struct call_id moved_from; /* its call before a transfer or conference, or none */
    uint32_t line;
    bool incoming, preserved, transferred;
    bool open; /* the fleet stopped before the leg did */
    enum reason reason;
    struct instant begin, answer, end; /* answer is NEVER if there was none */
    int64_t held_us;
    uint64_t received;   /* media datagrams */
    int64_t gap_us;      /* the longest silence */
    uint32_t media_open; /* streams whose last report is still to come */
    char from[NUMBER_LEN], to[NUMBER_LEN];
    char wrapup[LEG_WRAPUP_LEN];
};

struct station_env {
    const struct topology *topology;
    const struct world *world;
    struct incarnation incarnation; /* of the fleet process; the high bits of each counter */
    struct instant started;
    bool up[PROCS_MAX + 1]; /* STATION links, by proc_id */
    struct instant up_since[PROCS_MAX + 1];
    struct instant stranded_at[PROCS_MAX + 1]; /* the node's last station_stranded; 0: none */
    bool timed_out[PROCS_MAX + 1]; /* the link ended in silence, which a SIP phone cannot know */
    bool host_gone[PROCS_MAX + 1]; /* see silence_look */
    struct msg msg;                /* the outgoing message; too large to build on the stack */
    uint64_t rejected;
    struct notice notices[NOTICES_MAX];
    uint32_t notices_first, notices_n;
    uint64_t notices_lost;
    void *context;
    /* Called once for each leg that ends with a call id. The callee must copy `entry`. */
    void (*ended)(void *context, const struct leg_entry *entry);
};

void station_env_init(struct station_env *env, const struct topology *topology,
                      const struct world *world, struct incarnation incarnation);
bool station_env_up(const struct station_env *env, struct proc_id node);
void station_env_link(struct station_env *env, struct instant now, struct proc_id node, bool up);
/* Send env->msg, whose kind and body are filled, with `device` as its correlation. */
void station_env_send(struct station_env *env, struct proc_id node, struct device_id device,
                      enum msg_kind kind);
void station_env_trace(struct station_env *env, const struct event *event);
/* Count and trace an invalid message from a peer. */
void station_env_reject(struct station_env *env, struct device_id device, struct proc_id peer,
                        const char *why);
/* Queue a notice. If the queue is full, the notice is dropped and counted. */
void station_env_notice(struct station_env *env, const struct notice *notice);
bool station_env_take_notice(struct station_env *env, struct notice *ret_notice);

#endif
