/* icm_world: a world for tests of the central controller; it records sends, stores and traces. */
#ifndef TESTS_UNIT_SUPPORT_ICM_WORLD_H
#define TESTS_UNIT_SUPPORT_ICM_WORLD_H

#include "node/base/directory.h"
#include "node/base/topology.h"
#include "proto/world.h"

#include <stdio.h>
#include <string.h>

#define ICM_WORLD_MAX 4096

struct sent {
    struct proc_id peer;
    struct msg msg;
};

static struct {
    uint32_t sent_n, stored_n, events_n;
    struct sent sent[64];
    struct msg stored[ICM_WORLD_MAX];
    struct event events[ICM_WORLD_MAX];
} seen;

static struct topology cluster;

static void seen_send(void *, enum link, struct proc_id peer, const struct msg *msg)
{
    seen.sent[seen.sent_n % 64] = (struct sent){.peer = peer, .msg = *msg};
    seen.sent_n++;
}

static void seen_listen(void *, enum link, bool)
{
}

static void seen_trace(void *, const struct event *event)
{
    seen.events[seen.events_n++ % ICM_WORLD_MAX] = *event;
}

static uint64_t seen_store(void *, const struct msg *msg)
{
    seen.stored[seen.stored_n % ICM_WORLD_MAX] = *msg;
    return ++seen.stored_n;
}

static void seen_rows(void *, struct world_rows *ret_rows)
{
    *ret_rows = (struct world_rows){.tcd = 77, .logout = 7, .state = 777};
}

static const struct world world = {
    .send = seen_send,
    .listen = seen_listen,
    .trace = seen_trace,
    .store = seen_store,
    .rows = seen_rows,
};

#define PGA  ((struct proc_id){1})
#define PGB  ((struct proc_id){2})
#define ICMA ((struct proc_id){3})

/* pga and pgb are pair 5000; agents 5001..5004 on 2001..2004 of skill 0; 80001 goes to skill 0. */
static inline void cluster_make(void)
{
    seen.sent_n = seen.stored_n = seen.events_n = 0; /* do not clear the arrays: they take 200 MB */
    topology_deinit(&cluster);
    memset(&cluster, 0, sizeof cluster);
    enum err err = topology_profile("lab", &cluster.timers);
    ASSERT(err == ERR_OK);

    cluster.procs_n = 4;
    cluster.procs[0] =
        (struct topology_proc){.name = "pga", .kind = PROC_PG, .side = SIDE_A, .pair = 5000};
    cluster.procs[1] =
        (struct topology_proc){.name = "pgb", .kind = PROC_PG, .side = SIDE_B, .pair = 5000};
    cluster.procs[2] = (struct topology_proc){.name = "icma", .kind = PROC_ICM, .side = SIDE_A};
    cluster.procs[3] = (struct topology_proc){.name = "sub1", .kind = PROC_NODE};

    directory_add_phones(&cluster, "2001", 4, (struct topology_phone){0});
    directory_add_skill(&cluster, (struct topology_skill){.name = "sales", .number = 7001});
    directory_add_dialled(&cluster,
                          (struct topology_dialled){.number = "80001", .skill = 0, .pair = 5000});
    directory_add_agents(
        &cluster, (struct topology_agent){.id = {5001}, .phone = {1}, .pair = 5000}, 4, false);
}

/* The last message of a kind that was sent, or NULL. */
static inline const struct sent *last_sent(enum msg_kind kind)
{
    for (uint32_t i = seen.sent_n; i > 0 && seen.sent_n - i < 64; i--) {
        if (seen.sent[(i - 1) % 64].msg.kind == kind) {
            return &seen.sent[(i - 1) % 64];
        }
    }
    return NULL;
}

static inline uint32_t traced(enum event_kind kind)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < seen.events_n; i++) {
        n += seen.events[i].kind == kind;
    }
    return n;
}

#endif
