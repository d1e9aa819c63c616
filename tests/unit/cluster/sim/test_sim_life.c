#include "cluster/sim/sim_life.h"

#include "node/process/fleet.h"
#include "tests/unit/support/fake_world.h"
#include "tests/unit/unit.h"

#include <sys/mman.h>
#include <unistd.h>

static bool is_mapped(char *byte)
{
    size_t offset = (uintptr_t)byte % (size_t)sysconf(_SC_PAGESIZE);
    return msync(byte - offset, 1, MS_ASYNC) == 0;
}

TEST(test_sim_life__freeing_a_fleet_unmaps_all_its_memory)
{
    static struct topology topology;
    static struct fake_world fake;
    fake_world_topology(&topology, 100, 2);
    fake_world_init(&fake);

    const struct sim_life_config config = {
        .topology = &topology, .self = FAKE_FLEET, .incarnation = {1}, .world = &fake.world};
    struct sim_life *life = sim_life_new(&config);
    char *first = sim_life_process(life)->self;
    char *last = first + fleet_size(&topology, FAKE_FLEET) - 1;
    assert_true(is_mapped(last));

    sim_life_free(&life);

    assert_false(is_mapped(first));
    assert_false(is_mapped(last));
}
