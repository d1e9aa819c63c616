/* station: one device and the CallManager that serves it: registration, keepalives, the way home.
 *
 *   UNREGISTERED --start, link up, pause over--> REGISTERING --registered--> REGISTERED
 *        ^                                        |      ^                      |    |
 *        +------- a full round was refused -------+      +------ lost, idle ----+    | lost,
 *                                                        |                           v in a call
 *                                                        +------ call over ---- PRESERVED
 *
 * The device says whether it is in an established call; everything else about calls is its own
 * business (docs/protocol/station.md, "Registration"). */
#ifndef NODE_STATION_STATION_H
#define NODE_STATION_STATION_H

#include "node/base/rand.h"
#include "node/station/station_env.h"

#define STATION_SLOTS 20 /* keepalives of a process go out in this many bursts an interval */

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

/* The way home (fall-back). */
enum station_home { STATION_HOME_NONE, STATION_HOME_ASKED, STATION_HOME_LET_GO, STATION_HOME_SENT };

struct station {
    struct device_id device;
    uint32_t group;
    enum station_state state;
    enum station_home home;
    struct proc_id owner;  /* REGISTERED: its node; else its last node, or none */
    struct proc_id asked;  /* REGISTERING, STATION_HOME_SENT: the node asked */
    struct proc_id target; /* the way home: where to */
    uint32_t cursor;       /* the member that is tried next */
    uint32_t tried;        /* members asked in this round */
    uint32_t epoch;
    uint64_t counter;
    uint32_t misses;
    bool unanswered;         /* a keepalive is out */
    bool drains;             /* asks for the way home while it has calls (gateways) */
    struct instant settled;  /* no fall-back before this, so its last call's end is heard */
    struct instant deadline; /* pause over, no answer, or time to think of home */
    struct rand_state rand;
};

const char *station_state_text(enum station_state state);

/* Nothing is sent before station_start. */
void station_init(struct station *s, const struct station_env *env, struct device_id device,
                  uint32_t group);
void station_start(struct station *s, struct station_env *env, struct instant now);
void station_link_up(struct station *s, struct station_env *env, struct instant now,
                     struct proc_id node);
/* true: the device was served by `node` and has lost it; the caller answers with station_lose. */
MUST_CHECK bool station_link_down(struct station *s, struct station_env *env, struct instant now,
                                  struct proc_id node);
/* Handle one of the messages about registration. `ret_lost` as above. Returns false for any other
 * message. */
bool station_message(struct station *s, struct station_env *env, struct instant now,
                     struct proc_id peer, const struct msg *msg, bool *ret_lost);
/* The slot of this device has come: keepalive, and if `standby` also to the first other member.
 * forgive  the process was late itself: an unanswered keepalive does not count as a miss
 * true: too many are unanswered, the CallManager is lost. */
MUST_CHECK bool station_keepalive(struct station *s, struct station_env *env, bool standby,
                                  bool forgive);
/* The CallManager is lost. `call`: the established call that lives on (then nothing is asked before
 * station_free), or none. */
void station_lose(struct station *s, struct station_env *env, struct instant now,
                  enum reason reason, struct call_id call);
/* The preserved call is over. */
void station_free(struct station *s, struct station_env *env, struct instant now);
/* The device is idle now: it may ask to go home at once, and travel after a short pause. A CTI
 * Manager on a third node must hear of the end of the call (from the owner) before it hears of the
 * new owner (from the registry), or the call is recorded as cut. Only this pause keeps that order.
 * The device is not rung meanwhile; otherwise a device that is called repeatedly would never get
 * home. */
void station_idle(struct station *s, struct station_env *env, struct instant now);
/* Travel home, now that the owner has released the device and it is idle (gateways drain first). */
void station_travel(struct station *s, struct station_env *env, struct instant now);
void station_tick(struct station *s, struct station_env *env, struct instant now, bool idle);
/* Whether `peer` serves this device under `epoch`, and so may control its calls. */
bool station_served(const struct station *s, struct proc_id peer, uint32_t epoch);

#endif
