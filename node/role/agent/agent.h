/* agent: one agent: a person with a desktop at the CTI server of the PG pair and a phone on the
 * desktop.
 *
 *   desktop:  CLOSED --link up--> OPENING --opened--> OPEN --closed, link down--> CLOSED
 *   (OPEN:)   LOGGED_OFF --log in--> NOT_READY --ready--> READY -> (call) -> WORK_READY -> READY
 *   phone:    rings -> answered -> talks [hold, transfer, conference] -> hangs up -> wrap-up data
 *
 * The agent gets its phone's events through agent_phone() and presses keys through the callback
 * `key`, so this module does not depend on the phone. After a logout with reason code 50003 (phone
 * lost), the agent logs in again as the policy `login` says. A preserved call is left to the
 * phone's own simulated person. An agent whose wrap-up a failure took enters the data all the same,
 * once idle and logged in. */
#ifndef NODE_ROLE_AGENT_AGENT_H
#define NODE_ROLE_AGENT_AGENT_H

#include "node/base/rand.h"
#include "node/base/topology.h"
#include "proto/world.h"

#define AGENT_SIDES           2
#define AGENT_DESKTOP_PERCENT 50 /* the share of holds and retrieves made on the desktop */

enum agent_desktop { AGENT_DESKTOP_CLOSED, AGENT_DESKTOP_OPENING, AGENT_DESKTOP_OPEN };

/* What the agent means to do with the present call. */
enum agent_plan {
    AGENT_PLAN_TALK,
    AGENT_PLAN_HOLD,
    AGENT_PLAN_TRANSFER,
    AGENT_PLAN_BLIND,
    AGENT_PLAN_CONFERENCE
};

/* The state that an operator last requested; the agent does not leave it on its own. */
enum agent_goal { AGENT_GOAL_WORK, AGENT_GOAL_NOT_READY, AGENT_GOAL_LOGGED_OUT };

/* What the agents of a process share. */
struct agent_env {
    const struct topology *topology;
    const struct world *world;
    struct msg msg;         /* the one message under construction */
    uint64_t lost;          /* desktop messages that no agent expected */
    bool up[PROCS_MAX + 1]; /* DESKTOP links, by proc_id */
    void *context;
    /* Press a key on the phone of `device`; returns the reason if it is refused. */
    enum reason (*key)(void *context, struct device_id device, enum key key, const char *number);
    /* Wrap-up data was entered for a call. */
    void (*wrapup)(void *context, struct device_id device, struct call_id call, const char *text);
};

struct agent {
    struct agent_id id;
    struct device_id device;
    uint32_t skill;
    /* The sides of its PG pair, or its desktop servers with the preferred one first. */
    struct proc_id sides[AGENT_SIDES];
    bool stays_home;               /* it has desktop servers, and has not signed in yet */
    struct instant handover_until; /* until then it waits for the side that takes over by plan */
    uint32_t late_answers;         /* since the desktop last opened; each doubles its wait */
    uint32_t login_tries;          /* that are left under `login: retry` */
    struct instant login_at;       /* of the next one; NEVER: no retry is under way */
    uint32_t side;                 /* the index of the side where the desktop is open or opening */
    enum agent_desktop desktop;
    enum agent_goal goal;
    enum agent_state state; /* as last reported by the PG */
    uint32_t reason_code;
    struct instant since; /* when `state` last changed */
    bool in_service;
    bool asked; /* a request waits for its result */

    struct call_id call;    /* the call on the phone; none if idle */
    struct call_id consult; /* the consultation, when there is one */
    struct call_id last;    /* the call that wrap-up is about */
    enum leg leg;           /* the state of the leg in `call` */
    enum leg consult_leg;
    bool incoming;
    bool late;      /* a failure may have taken the wrap-up of `last` */
    bool hands_off; /* the call is preserved or an operator controls it: press no keys */
    bool lets_ring; /* the agent will not answer the call that rings */
    enum agent_plan plan;
    uint32_t step; /* of the plan: 0 not begun, 1 held or consulting, 2 answered, 3 completing */
    uint32_t wrapups;

    struct instant desktop_at; /* the next desktop action: open, log in, go ready, end wrap-up */
    struct instant phone_at;   /* the next step of the plan */
    struct instant hangup_at;
    struct rand_state rand;
};

/* Whether any desktop may connect to this process. */
bool agent_connects_to(const struct topology *t, struct proc_id server);

void agent_init(struct agent *a, const struct agent_env *env, uint32_t nth);
void agent_start(struct agent *a, struct agent_env *env, struct instant now);
void agent_link_up(struct agent *a, struct agent_env *env, struct instant now, struct proc_id peer);
void agent_link_down(struct agent *a, struct agent_env *env, struct instant now,
                     struct proc_id peer);
void agent_message(struct agent *a, struct agent_env *env, struct instant now, struct proc_id peer,
                   const struct msg *msg);
struct instant agent_deadline(const struct agent *a);
void agent_tick(struct agent *a, struct agent_env *env, struct instant now);

/* An event of the agent's phone: a leg of `call` is in `state` (ENDED: it is over; `answered`: it
 * was once connected). */
void agent_phone(struct agent *a, struct agent_env *env, struct instant now, struct call_id call,
                 enum leg state, bool incoming, bool answered);
/* A key that the agent pressed was refused. */
void agent_refused(struct agent *a, struct agent_env *env, struct instant now, enum key key);
/* Stop the agent from pressing keys until the present call ends. */
void agent_hands_off(struct agent *a);
/* Make a request on an operator's behalf.
 *
 * ret_asked  set if the result is NONE: whether the PG was asked; false if already in that state
 * Returns    NONE; NOT_ACTIVE: no desktop is open; BAD_STATE, OUT_OF_SERVICE: the desktop does not
 *            offer it now. Then nothing has changed */
enum reason agent_request(struct agent *a, struct agent_env *env, struct instant now,
                          enum agent_request request, bool *ret_asked);
/* Whether the PG reports the agent in a call: from reservation to the end, excluding wrap-up. */
bool agent_in_call(const struct agent *a);

#endif
