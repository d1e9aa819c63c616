rehome_library(random
    SOURCES
        campaign.c
        campaign_sum.c
        chaos_draw.c
        chaos_hard.c
        chaos_wipe.c
        scenario_shrink.c
        sim_result.c
        sim_seed.c
        sim_verdict.c
    USES runner shrink)

# A program finds the supplied topologies only from two folders below the build (bundled_files.c).
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/cluster/chaos)

# These play whole clusters in virtual time.
rehome_test(sim_seeds USES random SLOW nothing_fails a_seed_and every_kind)
rehome_test(damage USES damage LONG the_judges SLOW .)
rehome_test(one_fault USES damage SLOW .)
rehome_test(pieces USES damage LONG also SLOWEST .)
if(REHOME_PLANTS)
    rehome_test(plants USES random SLOW .)
endif()
