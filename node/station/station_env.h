/* station_env: what all devices of one fleet process share: the topology, the world, the state of
 * its STATION links, and the notices that they leave for the people who use them.
 *
 * A device never calls a person. It leaves a notice; the process hands the notices out when the
 * device is done with its event, so that a key pressed in response never interrupts the handling of
 * an event. */
#ifndef NODE_STATION_STATION_ENV_H
#define NODE_STATION_STATION_ENV_H

#include "node/base/topology.h"
#include "proto/world.h"

#define NOTICES_MAX    256 /* one event leaves less than 2 * channels of a gateway */
#define LEG_WRAPUP_LEN 40

enum notice_kind {
    NOTICE_NONE,
    NOTICE_REGISTERED, /* a CallManager serves the device */
    NOTICE_LOST,       /* the device lost its CallManager; reason */
    NOTICE_LEG,        /* a leg has another state; call, state, reason */
    NOTICE_PRESERVED,  /* a leg lost its CallManager and lives; call */
    NOTICE_ENDED,      /* a leg is over; call, reason; answered: it was once connected */
    NOTICE_KEY,        /* a key was answered; call, key, reason */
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

/* A leg that is over (or, at a polite stop, still open): one line of the fleet's call log. */
struct leg_entry {
    struct device_id device;
    struct agent_id agent; /* none: no agent's phone */
    struct call_id call;
    struct call_id
        moved_from; /* none, or the call that it was in before a transfer or conference */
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
    struct incarnation incarnation; /* of the fleet process: where counters begin */
    struct instant started;
    bool up[PROCS_MAX + 1]; /* STATION links, by proc_id */
    struct instant up_since[PROCS_MAX + 1];
    struct msg msg; /* the one message under construction: a message is too big for every stack */
    uint64_t rejected;
    struct notice notices[NOTICES_MAX];
    uint32_t notices_first, notices_n;
    uint64_t notices_lost;
    void *context;
    /* A leg is over. Called once for each leg that had a call; it keeps a copy. */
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
/* A full ring drops the notice and counts it. */
void station_env_notice(struct station_env *env, const struct notice *notice);
bool station_env_take_notice(struct station_env *env, struct notice *ret_notice);

#endif
