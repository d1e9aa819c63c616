/* ged188_picture: what a CTI client knows of agents and their calls, from the server's messages. */
#ifndef NODE_EDGE_GED188_GED188_PICTURE_H
#define NODE_EDGE_GED188_GED188_PICTURE_H

#include "node/base/topology.h"
#include "node/edge/ged188/ged188.h"

#define GED188_PICTURE_CALLS_MAX 4 /* at one phone; further ones are not kept */

struct ged188_connection {
    uint32_t call;
    enum ged188_connection_state state;
};

/* One agent. */
struct ged188_seat {
    uint32_t state; /* enum ged188_agent_state */
    uint32_t code;  /* the reason code that came with it */
    uint32_t calls_n;
    struct ged188_connection calls[GED188_PICTURE_CALLS_MAX];
};

/* The agents `first` to `first + count - 1`, in the order of the topology. */
struct ged188_picture {
    const struct topology *topology;
    struct ged188_seat *seats; /* borrowed */
    uint32_t first, count;
    void *context;
    /* Called after each change of a seat, with the type of the message that caused it. */
    void (*changed)(void *context, uint32_t seat, uint32_t type);
};

/* Forget everything, without a call of `changed`. */
void ged188_picture_clear(struct ged188_picture *p);
/* Apply an event. Those about other devices change nothing. */
void ged188_picture_event(struct ged188_picture *p, const struct ged188_message *m);
/* Apply a QUERY_AGENT_STATE_CONF or SNAPSHOT_DEVICE_CONF about a seat. */
void ged188_picture_answer(struct ged188_picture *p, uint32_t seat, const struct ged188_message *m);

#endif
