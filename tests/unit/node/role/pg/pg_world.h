/* pg_world: two PG sides in memory, with a fake CTI Manager for each, a fake controller, and links
 * that a test can cut. */
#ifndef TESTS_UNIT_NODE_ROLE_PG_PG_WORLD_H
#define TESTS_UNIT_NODE_ROLE_PG_PG_WORLD_H

#include "node/role/pg/pg.h"

#define PG_WORLD_QUEUE  4096
#define PG_WORLD_ROWS   256
#define PG_WORLD_EVENTS 4096
#define PG_WORLD_MISSED 256
#define PG_WORLD_SENT   256
#define PG_WORLD_AGENTS 3
#define PG_WORLD_A      ((struct proc_id){3})
#define PG_WORLD_B      ((struct proc_id){4})
#define PG_WORLD_ICM    ((struct proc_id){5})
#define PG_WORLD_FLEET  ((struct proc_id){6})

/* A message in transit. It is kept on the heap, because a struct msg is large. */
struct pg_world_item {
    enum link link;
    struct proc_id from, to;
    struct msg *msg;
};

/* A message that a side sent to the controller, whether it arrived or not. */
struct pg_world_sent {
    enum msg_kind kind;
    struct proc_id to;
    struct instant at;
    struct msg_pg_hello hello; /* of a PG_HELLO */
    uint64_t outbox;           /* of a record */
};

struct pg_world_side {
    struct pg pg;
    struct world world;
    struct proc_id self, cti;
    bool alive;
    bool asleep; /* stopped as by SIGSTOP: messages wait in `missed` */
    struct pg_world_item missed[PG_WORLD_MISSED];
    uint32_t missed_n;
    bool cti_up;       /* the JTAPI link and the CTI Manager behind it */
    bool cti_out;      /* providers open out of service, and monitor nothing */
    uint64_t provider; /* of the fake CTI Manager; 0: none is open */
    uint64_t closed;   /* the last provider that the side closed */
    uint64_t seq;
    uint32_t reach; /* the device count that its CTI Manager reports */
    bool monitored[64];
    uint32_t monitored_n;
    bool active_before_monitors; /* it became active before all monitors were set */
    uint64_t tickets, stored, trimmed;
    bool holds_disk;           /* nothing becomes durable */
    struct proc_id controller; /* the controller side that it last sent to */
    struct pg_world_sent sent[PG_WORLD_SENT];
    uint32_t sent_n;
    struct msg_record_tcd rows[PG_WORLD_ROWS];
    uint32_t rows_n;
    struct msg_record_logout logouts[PG_WORLD_ROWS];
    uint32_t logouts_n;
    struct event events[PG_WORLD_EVENTS];
    uint32_t events_n;
    struct msg_cti_request requests[PG_WORLD_ROWS];
    uint32_t requests_n;
    enum reason refusal; /* its CTI Manager's answer to requests; NONE: success */
};

struct pg_world {
    struct topology topology;
    struct instant now;
    struct pg_world_side sides[2];
    bool private_up;
    bool controller_up;
    bool controller_linked[2];
    struct msg_pg_weight weight[2]; /* as last reported to the controller */
    bool weighed[2];
    uint32_t highest; /* the highest epoch that the controller granted */
    struct proc_id active;
    uint32_t hello[2];
    uint32_t refused;
    struct msg_route_request last_route;
    uint32_t routes;
    struct msg_agent_update agents[PG_WORLD_AGENTS];
    struct msg_desktop_opened opened[PG_WORLD_AGENTS];
    struct msg_desktop_result result[PG_WORLD_AGENTS];
    uint32_t closed;
    enum reason control; /* the last result of a desktop's call control */
    struct pg_world_item queue[PG_WORLD_QUEUE];
    uint32_t first, n;
};

/* Devices: phones 1001.. are 1..3, the route point 80001 is pg_world_point(). */
struct pg_world *pg_world_new(void);
void pg_world_free(struct pg_world *w);
struct device_id pg_world_point(const struct pg_world *w);
/* Advance the clock, delivering all messages and deadlines on the way. */
void pg_world_run(struct pg_world *w, int64_t ms);
/* Side 0 is A, 1 is B. */
void pg_world_start(struct pg_world *w, int side);
void pg_world_kill(struct pg_world *w, int side);
/* Like SIGSTOP and SIGCONT: messages that arrive in between are queued. pg_world_missed makes the
 * other end of a link (PRIVATE or CONTROLLER) time out the stopped side. */
void pg_world_sleep(struct pg_world *w, int side);
void pg_world_missed(struct pg_world *w, int side, enum link link);
void pg_world_wake(struct pg_world *w, int side);
void pg_world_controller(struct pg_world *w, bool up);
void pg_world_cti(struct pg_world *w, int side, bool up);
void pg_world_private(struct pg_world *w, bool up);
/* Set the number of devices that a side's CTI Manager reaches. */
void pg_world_reach(struct pg_world *w, int side, uint32_t devices);
/* Put the side's provider in service. */
void pg_world_service(struct pg_world *w, int side);
/* Send a device event to a side through its CTI Manager. */
void pg_world_event(struct pg_world *w, int side, enum device_event kind, struct device_id device,
                    uint64_t call, enum reason reason);
void pg_world_device(struct pg_world *w, bool in_service, struct device_id device, uint32_t epoch);
/* Open the desktop of agent `nth` (from 0) at a side. */
void pg_world_open(struct pg_world *w, int side, uint32_t nth);
void pg_world_ask(struct pg_world *w, int side, uint32_t nth, enum agent_request request);
/* Press a phone key for a call from that agent's desktop. */
void pg_world_key(struct pg_world *w, int side, uint32_t nth, uint64_t call, enum key key);
void pg_world_wrapup(struct pg_world *w, int side, uint32_t nth, uint64_t call, const char *text);
void pg_world_label(struct pg_world *w, int side, uint32_t nth);
/* The controller queues the last route request instead. */
void pg_world_queue(struct pg_world *w, int side);
uint32_t pg_world_count(const struct pg_world_side *s, enum event_kind kind);
/* How many messages of a kind the side has sent to the controller. */
uint32_t pg_world_sent(const struct pg_world_side *s, enum msg_kind kind);
bool pg_world_is_active(const struct pg_world *w, int side);
/* Offer a call at the route point, route it to agent `nth`, and answer it. */
void pg_world_routed_call(struct pg_world *w, int side, uint32_t nth, uint64_t call);

#endif
