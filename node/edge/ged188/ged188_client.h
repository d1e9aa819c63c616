/* ged188_client: our own CTI client. It keeps a session at the active side of a PG pair, and traces
 * what it is told, for the judge CLI-1 (docs/development/protocol/cti-server.md).
 *
 * An all-events client follows every agent of its pair. A desktop follows one agent, and works as
 * that agent (ged188_desk.h). */
#ifndef NODE_EDGE_GED188_GED188_CLIENT_H
#define NODE_EDGE_GED188_GED188_CLIENT_H

#include "node/edge/ged188/ged188_picture.h"
#include "proto/world.h"

#define GED188_CLIENT_PORT 42029 /* a driver dials only from an open port; nothing is served here */

enum ged188_client_vice {
    GED188_CLIENT_SOUND,
    GED188_CLIENT_SLOW,    /* comes back late, and pauses in the middle of its OPEN_REQ */
    GED188_CLIENT_MUTE,    /* sends no heartbeats, although it gave an IdleTimeout */
    GED188_CLIENT_GARBLER, /* ends each session with a malformed or oversized message */
    GED188_CLIENT_VICES
};

struct ged188_client_config {
    const struct topology *topology;
    const struct world *world;
    uint32_t number; /* among the clients of the site, from 1 */
    uint32_t pair;
    uint32_t agent; /* of a desktop: 1 + index into the topology's agents; 0: all events */
    uint32_t version;
    bool standby; /* asks for ACTIVE_STANDBY, and so connects to both sides */
    enum ged188_client_vice vice;
    struct duration heartbeat;
    struct ged188_seat *seats;     /* one for a desktop, else one for each agent of the site */
    struct ged188_reader *readers; /* two; they need no initial value */
};

enum ged188_link_state {
    GED188_LINK_IDLE,
    GED188_LINK_PAUSED, /* half of the OPEN_REQ is sent */
    GED188_LINK_OPENING,
    GED188_LINK_STANDBY,
    GED188_LINK_ACTIVE
};

/* The connection to one side. */
struct ged188_link {
    enum ged188_link_state state;
    struct proc_id side; /* none: the pair lacks this side */
    struct wire_path path;
    struct instant due;      /* of the next attempt, timeout or heartbeat */
    struct instant asked_at; /* of the last heartbeat */
    uint32_t heartbeats, unanswered;
    enum ged188_status awaited; /* the refusal that a malformed message must get */
};

struct ged188_client {
    struct ged188_client_config config;
    struct ged188_picture picture;
    struct ged188_link links[2];
    struct rand_state rand;
    struct instant now, step_at;
    uint32_t failures; /* attempts since the last session */
};

/* `c` must not move afterwards. All pointers of `config` are borrowed. */
void ged188_client_init(struct ged188_client *c, const struct ged188_client_config *config);
void ged188_client_start(struct ged188_client *c, struct instant now);

/* Both ignore a stream that is not the client's. */
void ged188_client_bytes(struct ged188_client *c, struct instant now, uint32_t stream,
                         struct ged188_span bytes);
void ged188_client_closed(struct ged188_client *c, struct instant now, uint32_t stream);

struct instant ged188_client_deadline(const struct ged188_client *c);
void ged188_client_tick(struct ged188_client *c, struct instant now);

#endif
