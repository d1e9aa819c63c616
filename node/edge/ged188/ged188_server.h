/* ged188_server: the CTI Server of a PG side, which speaks GED-188 to foreign clients.
 *
 *   clients ── server (sessions) ── query, control ── ged188_pg ──> the PG role
 *   clients <── tell (who hears what) <── events <── calls, agents <── the PG role
 *
 * It keeps its own view of agents and calls, which the acting side feeds.
 * Source: docs/reference/protocol/ged188.md. */
#ifndef NODE_EDGE_GED188_GED188_SERVER_H
#define NODE_EDGE_GED188_GED188_SERVER_H

#include "node/edge/ged188/ged188_tables.h"

/* What the server asks of the PG role, while the side is active. Each may feed the server before it
 * returns. */
struct ged188_pg {
    void *context;
    enum reason (*request)(void *context, struct agent_id agent, enum agent_request request,
                           uint32_t code);
    /* After REASON_NONE, ged188_control_result follows with the ticket, unless the side fails. */
    enum reason (*press)(void *context, const struct msg_desktop_control *key, uint64_t ticket);
    enum reason (*wrapup)(void *context, const struct msg_desktop_wrapup *data);
    enum reason (*set)(void *context, struct call_id call, const struct call_variable *v);
    /* NULL if the call has none. A standby side may ask this too. */
    const struct call_data *(*variables)(void *context, struct call_id call);
};

/* About 25 MiB, of which a site touches what it uses; the caller provides the storage. */
struct ged188_server {
    const struct topology *topology;
    const struct world *world;
    struct ged188_pg pg;
    uint16_t port; /* 0: the site has no CTI Server, and nothing else here may be used */
    uint32_t pair;
    bool active, controller_up;
    struct instant now, sweep_at;
    int64_t wall_offset_us;
    uint32_t slots_used, calls_used, calls_free, watchers_n, readers_used, readers_free_n;
    uint32_t monitors_made;
    uint64_t tickets;
    struct instant forgiven[GED188_GUESSERS]; /* when all wrong passwords are forgotten */
    uint32_t buckets[GED188_BUCKETS];
    uint16_t queued[DIALLED_MAX]; /* the calls at each route point */
    uint16_t readers_free[GED188_READERS_MAX];
    struct ged188_order orders[GED188_ORDERS_MAX];
    struct ged188_session sessions[WIRE_STREAMS_MAX + 1]; /* by the slot of the stream */
    /* ged188_server_init clears all above, and the rest is cleared as it is used. */
    struct ged188_agent agents[AGENTS_MAX]; /* like those of the topology */
    struct ged188_watcher watchers[GED188_WATCHERS_MAX];
    struct ged188_call calls[GED188_CALLS_MAX + 1]; /* 0 is not used */
    struct ged188_reader readers[GED188_READERS_MAX];
};

/* `topology` and `world` must outlive the server. `self` is a PG side. */
void ged188_server_init(struct ged188_server *s, const struct topology *topology,
                        struct proc_id self, const struct world *world, struct ged188_pg pg);
/* Listen, as a standby side. */
void ged188_server_start(struct ged188_server *s);
/* Set the time, before any other input. */
void ged188_server_enter(struct ged188_server *s, struct instant now, int64_t wall_offset_us);

/* The side became active, or ceased to be. Its agents and calls are fed before it becomes so. */
void ged188_server_side(struct ged188_server *s, bool active);
void ged188_server_controller(struct ged188_server *s, bool up);

void ged188_server_opened(struct ged188_server *s, const struct wire_path *path);
void ged188_server_bytes(struct ged188_server *s, const struct wire_path *path, const void *bytes,
                         size_t length);
void ged188_server_closed(struct ged188_server *s, const struct wire_path *path);

struct instant ged188_server_deadline(const struct ged188_server *s);
void ged188_server_tick(struct ged188_server *s);

#endif
