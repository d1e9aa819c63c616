/* station: a device's side of its CallManager session: registration, keepalives and fall-back.
 *
 *   UNREGISTERED --start, link up, pause over--> REGISTERING --registered--> REGISTERED
 *        ^                                        |      ^                      |    |
 *        +------- a full round was refused -------+      +------ lost, idle ----+    | lost,
 *                                                        |                           v in a call
 *                                                        +------ call over ---- PRESERVED
 *
 * The phone or gateway handles its own calls, and reports here only whether one is established.
 * To go home is to fall back to an earlier member of the device's CallManager group.
 *
 * Source: docs/development/protocol/station.md, "Registration". */
#ifndef NODE_STATION_STATION_H
#define NODE_STATION_STATION_H

#include "node/base/rand.h"
#include "node/station/station_env.h"

#define STATION_SLOTS 20 /* a process sends its keepalives in this many bursts per interval */

#define STATION_DOUBLINGS_MAX 3 /* a timeout grows to at most eight times its length */

#define STATION_STATE_MAP(X)                                     \
    X(STATION, UNREGISTERED, unregistered, "waits to ask again") \
    X(STATION, REGISTERING, registering, "has asked")            \
    X(STATION, REGISTERED, registered, "is served")              \
    X(STATION, PRESERVED, preserved, "lost its CallManager in a call")

enum station_state {
#define X(prefix, name, word, meaning) prefix##_##name,
    STATION_STATE_MAP(X)
#undef X
        STATION_STATES
};

/* The steps of a fall-back: the owner is asked, the owner permits it, the registration is sent. */
enum station_home {
    STATION_HOME_NONE,
    STATION_HOME_ASKED,
    STATION_HOME_PERMITTED,
    STATION_HOME_SENT
};

struct station {
    struct device_id device;
    uint32_t group;
    enum station_state state;
    enum station_home home;
    struct proc_id owner;  /* the node that serves the device, or last did; or none */
    struct proc_id asked;  /* the node that was sent the pending registration */
    struct proc_id target; /* the node to fall back to */
    uint32_t cursor;       /* the group member to try next */
    uint32_t tried;        /* members asked in this round */
    uint32_t doublings;    /* of the registration timeout */
    bool timed_out;        /* a member of this round did not answer in time */
    uint32_t epoch;
    uint64_t counter;
    uint32_t misses;
    bool unanswered; /* the last keepalive has not been acknowledged */
    bool sip_timed;  /* it follows SIP's timers (silence.h) */
    bool waits;      /* the owner has been silent since a message that needs an answer */
    struct duration waited;
    bool drains;                    /* a gateway: it asks to fall back even while it has calls */
    struct instant settled;         /* the earliest fall-back after a call; see station_idle */
    struct instant deadline;        /* a retry, a timeout, or the next step of a fall-back */
    struct instant first_lease_due; /* until then a starting device stays with its first member */
    struct rand_state rand;
};

/* Nothing is sent before station_start. */
void station_init(struct station *s, const struct station_env *env, struct device_id device,
                  uint32_t group);
void station_start(struct station *s, struct station_env *env, struct instant now);
void station_link_up(struct station *s, struct station_env *env, struct instant now,
                     struct proc_id node);
/* Returns true if `node` served the device; the caller must then call station_lose. */
MUST_CHECK bool station_link_down(struct station *s, struct station_env *env, struct instant now,
                                  struct proc_id node);
/* Handle a message about registration; returns false for any other message. `ret_lost` is set if
 * the session with the old owner has ended, by a reset or a completed fall-back. */
bool station_message(struct station *s, struct station_env *env, struct instant now,
                     struct proc_id peer, const struct msg *msg, bool *ret_lost);
/* Send the periodic keepalive to the owner, and if `standby`, also to the first other live member.
 *
 * forgive  this process ran late, so an unanswered keepalive does not count as a miss
 * Returns  true if too many keepalives are unanswered; the caller must then call station_lose */
MUST_CHECK bool station_keepalive(struct station *s, struct station_env *env, bool standby,
                                  bool forgive);
/* Whether the device is at `node`, is not leaving it already, and has `backup` in its group. */
bool station_may_move(const struct station *s, const struct station_env *env, struct proc_id node,
                      struct proc_id backup);
/* The CallManager is lost. If `call` names a preserved call, the device registers again only after
 * station_call_over; if it is none, at once. With NO_QUORUM the node still runs, and is told. */
void station_lose(struct station *s, struct station_env *env, struct instant now,
                  enum reason reason, struct call_id call);
/* The preserved call is over: register again. */
void station_call_over(struct station *s, struct station_env *env, struct instant now);
/* The device has become idle: it may ask to fall back at once, and move after a short pause. A CTI
 * Manager on a third node must get the end of the call (from the owner) before it sees the new
 * owner (in the registry), or the call is recorded as cut. Only this pause keeps that order. The
 * device is not rung meanwhile; otherwise a device that is called repeatedly would never fall
 * back. */
void station_idle(struct station *s, struct station_env *env, struct instant now);
/* Register with the fall-back target. The owner has permitted it, and the device is idle. */
void station_fall_back(struct station *s, struct station_env *env, struct instant now);
void station_tick(struct station *s, struct station_env *env, struct instant now, bool idle);
/* Whether `peer` serves this device under `epoch`, and so may control its calls. */
bool station_served(const struct station *s, struct proc_id peer, uint32_t epoch);

#endif
