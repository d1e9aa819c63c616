/* finesse: a desktop server. It stands between the desktops of one PG pair's agents and the active
 * side, and passes their messages on. Both servers of a pair are active, and share nothing.
 *
 *   SEEKING --a side accepts it--> LOADING --desktop_recovery has passed--> SERVING
 *   SERVING --the side hands over--> FOLLOWING --the other side accepts it--> SERVING
 *   any --the side gives up or is lost, no side follows, no administration server--> SEEKING
 *
 * Desktops stay open while it is FOLLOWING, and are closed when it goes back to SEEKING. A message
 * about agent 0 is about the server's own session with the side.
 *
 * Source: docs/development/protocol/desktop-servers.md. */
#ifndef NODE_ROLE_FINESSE_FINESSE_H
#define NODE_ROLE_FINESSE_FINESSE_H

#include "node/base/design.h"
#include "proto/world.h"

#define FINESSE_SEEK_MS        200 /* between two requests to the sides in turn */
#define FINESSE_FOLLOW_MS      10
#define FINESSE_FOLLOW_MAX_MS  2000
#define FINESSE_ANSWER_MS      2000
#define FINESSE_DOUBLINGS      3
#define FINESSE_SIGN_IN_GAP_MS 500 /* sign-ins that were not used for this long are lost */

enum finesse_state { FINESSE_SEEKING, FINESSE_LOADING, FINESSE_SERVING, FINESSE_FOLLOWING };

struct finesse_desktop {
    struct proc_id fleet; /* none: the agent is not here */
    bool open;            /* the desktop has its answer */
};

struct finesse {
    const struct topology *topology;
    const struct world *world;
    uint32_t pair;
    uint64_t sides, admins; /* those of the topology */
    uint64_t linked;        /* the peers whose link is up */
    enum finesse_state state;
    struct proc_id side;     /* that has accepted this server, or was asked last */
    struct instant deadline; /* of the next request, or of the end of LOADING */
    struct instant follow_until;
    uint32_t late_answers;     /* since it last began to serve; each doubles its wait for a side */
    struct instant sign_in_at; /* of the next sign-in */
    struct msg out;
    struct finesse_desktop desktops[AGENTS_MAX]; /* in the order of the topology's agents */
};

/* `topology` and `world` must outlive it. */
void finesse_init(struct finesse *f, const struct topology *topology, struct proc_id self,
                  const struct world *world);
/* The inputs are those of LINK_DESKTOP. */
void finesse_start(struct finesse *f);
void finesse_link(struct finesse *f, struct instant now, struct proc_id peer, bool up);
void finesse_message(struct finesse *f, struct instant now, struct proc_id peer,
                     const struct msg *msg);
/* Call at f->deadline. */
void finesse_tick(struct finesse *f, struct instant now);

#endif
