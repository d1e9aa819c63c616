rehome_library(shrink
    SOURCES
        fault_subset.c
        halving.c
        hand_faults.c
        red_run.c
        run_shrink.c
        same_failure.c
        sim_tries.c
    USES runner)

rehome_test(halving USES shrink)
rehome_test(fault_subset USES shrink)
