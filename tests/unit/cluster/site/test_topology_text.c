#include "cluster/site/topology_text.h"

#include "cluster/sim/sim_topology.h"
#include "node/config/topology_file.h"
#include "tests/unit/support/same_topology.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

static struct topology made, read;
static struct topology_policies policies;
static const char *cluster = "sim";

/* Write a topology as text and parse it: the text must be valid and give the same topology. */
static void check(const struct sim_topology_size *size)
{
    char *text = NULL;
    size_t len = 0;
    assert_int_equal(sim_topology_make(size, &made), ERR_OK);
    made.policies = policies;

    /* The bounds depend on the policies. */
    assert_int_equal(topology_profile(made.timers.profile, &made.timers), ERR_OK);
    topology_fit_bounds(&made);

    strncpy(made.name, cluster, sizeof made.name - 1);
    strncpy(made.groups[0].name, cluster, sizeof made.groups[0].name - 1);

    FILE *f = open_memstream(&text, &len);
    assert_non_null(f);
    topology_text_write(f, &made);
    assert_int_equal(fclose(f), 0);

    assert_int_equal(topology_file_parse("sim.yaml", text, stderr, &read), ERR_OK);
    read.hash = made.hash;
    same_topology(&read, &made);
    free(text);
}

TEST(test_topology_text__random_simulated_topologies_survive_a_round_trip)
{
    struct rand_state rand = {1};
    for (int i = 0; i < 200; i++) {
        struct sim_topology_size size;
        sim_topology_draw(&rand, i % 4 == 0 ? "srnd" : "lab", &size);
        check(&size);
    }
}

TEST(test_topology_text__the_default_simulated_topology_survives_a_round_trip)
{
    struct sim_topology_size size;
    sim_topology_default(100, "lab", &size);
    check(&size);
}

TEST(test_topology_text__policies_are_written_and_read)
{
    struct sim_topology_size size;
    sim_topology_default(20, "lab", &size);

    for (unsigned i = 0; i < 3; i++) {
        policies =
            (struct topology_policies){.fallback = (enum fallback)i,
                                       .control = (enum control)(i % CONTROL_COUNT),
                                       .login = (enum login)(i % LOGIN_COUNT),
                                       .cut_row = (enum cut_row)(i % CUT_ROW_COUNT),
                                       .partition = i == 1 ? PARTITION_ISLANDS : PARTITION_REFUSE};
        check(&size);
    }
}

TEST(test_topology_text__names_with_special_characters_survive_a_round_trip)
{
    static const char *const names[] = {"a: b #c", "\"quoted\\\"", " B\xc3\xbcro ", "- x\ty", "{",
                                        "~"};
    struct sim_topology_size size;
    sim_topology_default(20, "lab", &size);

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        cluster = names[i];
        check(&size);
    }
}
