/* sim_ua: a simulated SIP phone (a user agent), and the person who uses it. It speaks SIP text over
 * proto/wire.h and does no I/O, so it runs in the simulation and on real sockets alike.
 *
 * It registers like a phone with an SRV list: every refresh begins at the first server, and goes on
 * to the next after a failure. With two flows (RFC 5626), the second begins at the second server.
 * It has one line. It calls, answers, refuses, cancels, holds, transfers and hangs up, at random.
 *
 * It sends no speech, but tells its owner where it would. */
#ifndef CLUSTER_SIM_SIM_UA_H
#define CLUSTER_SIM_SIM_UA_H

#include "node/base/topology.h"
#include "proto/wire.h"

#define SIM_UA_MEDIA_PORT 4000
#define SIM_UA_FAULT_LEN  96

/* How a phone misbehaves. */
enum sim_ua_vice {
    SIM_UA_GOOD,
    SIM_UA_ABSENT,       /* never sends anything */
    SIM_UA_WRONG_SECRET, /* keeps trying it */
    SIM_UA_GARBLES,      /* damages some of its messages */
    SIM_UA_DROPS,        /* loses a third of its messages, in both directions */
    SIM_UA_REBOOTS,      /* forgets its registration and its call, and says nothing */
    SIM_UA_FLAPS,        /* registers with any server, several times a second */
    SIM_UA_NO_ACK,
    SIM_UA_MUTE,
    SIM_UA_VICES
};

/* What differs from one make of phone to the next. */
struct sim_ua_make {
    bool tcp;
    uint32_t flows; /* 1 or 2 */
    uint32_t expires_s;
    struct duration timeout; /* for the answer to a REGISTER */
    bool restless;           /* it has the mishaps of sim_ua_mishap.c, which are no vice */
    enum sim_ua_vice vice;
};

struct sim_ua_config {
    const struct topology *topology; /* borrowed */
    struct device_id device;
    char secret[SIP_SECRET_LEN];
    struct sim_ua_make make;
    uint64_t seed;
    uint16_t port; /* its first; a restless phone also takes the next 7 in steps of 1,000 */
    struct endpoint servers[GROUP_MEMBERS_MAX]; /* the members of its group */
    struct wire_effects wire;
    void *wire_context;
    /* Speech now goes to `to`; none: it has stopped. May be NULL. */
    void (*speak)(void *context, struct endpoint to);
    void *context;
};

struct sim_ua_counts {
    uint64_t registered, dialled, rang, talked, held, referred, mishaps;
};

struct sim_ua;

/* Draw a make that suits the timers of the site. With `vices`, one phone in six has one, and
 * one in three is restless. */
struct sim_ua_make sim_ua_draw(const struct topology *t, uint64_t seed, bool vices);
/* Switch a phone on: it opens its port at once, and registers within a second. */
struct sim_ua *sim_ua_new(const struct sim_ua_config *config, struct instant now);
void sim_ua_free(struct sim_ua **ua);

/* Their `self` is the phone. */
const struct wire_entries *sim_ua_entries(void);
struct instant sim_ua_deadline(const struct sim_ua *ua);
void sim_ua_tick(struct sim_ua *ua, struct instant now);
/* The call rates of the whole site, in thousandths of a call a second. They begin as in the
 * topology. */
void sim_ua_traffic(struct sim_ua *ua, struct instant now, uint32_t agents_mps,
                    uint32_t phones_mps);

/* Whether the phone believes that it is registered with this member of its group. */
bool sim_ua_registered(const struct sim_ua *ua, struct instant now, uint32_t rank);
/* Since when it has had no call; INSTANT_NEVER if it has one. */
struct instant sim_ua_idle_since(const struct sim_ua *ua);
/* When it last restarted or changed its flows of its own accord; 0: never. */
struct instant sim_ua_steady_since(const struct sim_ua *ua);
/* Add what it has done to `sum`. */
void sim_ua_count(const struct sim_ua *ua, struct sim_ua_counts *sum);
/* The first thing that a server did wrong to a phone without a vice; empty if there is none. */
const char *sim_ua_fault(const struct sim_ua *ua);

#endif
