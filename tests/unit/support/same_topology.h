/* same_topology: asserts that two topologies have the same content. */
#ifndef TESTS_UNIT_SUPPORT_SAME_TOPOLOGY_H
#define TESTS_UNIT_SUPPORT_SAME_TOPOLOGY_H

#include "node/base/topology.h"
#include "tests/unit/unit.h"

#include <stddef.h>

static inline void same_topology_device(const struct topology *a, const struct topology *b,
                                        struct device_id id)
{
    struct device_info x, y;
    assert_true(topology_device(a, id, &x));
    assert_true(topology_device(b, id, &y));

    assert_int_equal(x.kind, y.kind);
    assert_string_equal(x.name, y.name);
    assert_string_equal(x.number, y.number);
    assert_string_equal(topology_sip_user(a, id), topology_sip_user(b, id));
    assert_int_equal(x.group, y.group);
    assert_int_equal(x.fleet.v, y.fleet.v);
    assert_string_equal(topology_place(a, &x), topology_place(b, &y));
    assert_int_equal(topology_srst_place(a, id) != 0, topology_srst_place(b, id) != 0);
}

static inline void same_topology(const struct topology *a, const struct topology *b)
{
    /* The counts, processes and groups come before the tables, and the settings after them. */
    const size_t settings = offsetof(struct topology, traffic);
    assert_memory_equal(a, b, offsetof(struct topology, phones));
    assert_memory_equal((const char *)a + settings, (const char *)b + settings,
                        sizeof *a - settings);

    for (struct device_id id = {1}; id.v <= topology_devices(a); id.v++) {
        same_topology_device(a, b, id);
    }
    for (uint32_t i = 0; i < a->gateways_n; i++) {
        assert_int_equal(a->gateways[i].channels, b->gateways[i].channels);
        assert_true(endpoint_eq(a->gateways[i].sip, b->gateways[i].sip));
        assert_int_equal(a->gateways[i].trunk, b->gateways[i].trunk);
        assert_int_equal(a->gateways[i].cvp_n, b->gateways[i].cvp_n);
        assert_memory_equal(a->gateways[i].cvp, b->gateways[i].cvp, sizeof a->gateways[i].cvp);
    }
    for (uint32_t i = 0; i < a->dialled_n; i++) {
        assert_int_equal(a->dialled[i].skill, b->dialled[i].skill);
        assert_int_equal(a->dialled[i].pair, b->dialled[i].pair);
    }

    for (uint32_t i = 0; i < a->skills_n; i++) {
        assert_string_equal(a->skills[i].name, b->skills[i].name);
        assert_int_equal(a->skills[i].number, b->skills[i].number);
    }
    for (uint32_t i = 0; i < a->agents_n; i++) {
        assert_memory_equal(&a->agents[i], &b->agents[i], sizeof a->agents[i]);
    }

    for (uint32_t i = 0; i < a->links_n; i++) {
        assert_string_equal(a->links[i].name, b->links[i].name);
        assert_int_equal(a->links[i].carries, b->links[i].carries);
        for (int end = 0; end < 2; end++) {
            assert_string_equal(a->places[a->links[i].ends[end] - 1].name,
                                b->places[b->links[i].ends[end] - 1].name);
        }
    }
}

#endif
