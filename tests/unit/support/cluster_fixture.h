/* cluster_fixture: a three-node topology, for tests of the registry and the modules above it. */
#ifndef TESTS_UNIT_SUPPORT_CLUSTER_FIXTURE_H
#define TESTS_UNIT_SUPPORT_CLUSTER_FIXTURE_H

#include "node/base/directory.h"
#include "node/base/topology.h"

#include <stdio.h>
#include <string.h>

#define FIXTURE_NODES 3

/* Nodes 1 (the publisher), 2 and 3 form one group. The devices are, in this order: `phones` phones
 * numbered from 1001, one gateway, and the route point 8000. */
static inline void fixture_topology(struct topology *t, uint32_t phones)
{
    static const char *const names[] = {"pub", "sub1", "sub2"};
    topology_deinit(t);
    memset(t, 0, sizeof *t);
    snprintf(t->name, sizeof t->name, "fixture");
    t->hash = 0x1234567890abcdefu;

    t->procs_n = FIXTURE_NODES + 1;
    for (uint32_t i = 0; i < FIXTURE_NODES; i++) {
        struct topology_proc *p = &t->procs[i];
        snprintf(p->name, sizeof p->name, "%s", names[i]);
        p->kind = PROC_NODE;
        p->publisher = i == 0;
        p->callmanager = true;
        p->ctimanager = true;
        t->groups[0].members[i].v = (uint16_t)(i + 1);
    }

    snprintf(t->procs[FIXTURE_NODES].name, NAME_LEN, "fleet");
    t->procs[FIXTURE_NODES].kind = PROC_FLEET;

    t->groups_n = 1;
    t->groups[0].members_n = FIXTURE_NODES;

    directory_add_phones(t, "1001", phones, (struct topology_phone){0});
    directory_add_gateway(t, (struct topology_gateway){.name = "gw1"});
    directory_add_dialled(t, (struct topology_dialled){.number = "8000"});

    enum err err = topology_profile("lab", &t->timers);
    ASSERT(err == ERR_OK);
}

/* Let a fleet play the phones and the gateway. */
static inline void fixture_fleet(struct topology *t, uint16_t fleet)
{
    for (uint32_t i = 0; i < t->phones_n; i++) {
        t->phones[i].fleet.v = fleet;
    }
    t->gateways[0].fleet.v = fleet;
}

#endif
