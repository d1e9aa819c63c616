rehome_library(runner
    SOURCES
        companions.c
        fault_aim.c
        fault_lines.c
        link_delay.c
        fault_moment.c
        nemesis.c
        policies.c
        pool.c
        scenario_advice.c
        scenario_break.c
        scenario_epilogue.c
        scenario_lesson.c
        scenario_live.c
        scenario_order.c
        scenario_overtime.c
        scenario_pace.c
        scenario_phases.c
        scenario_reach.c
        scenario_request.c
        scenario_run.c
        scenario_sim.c
        scenario_step.c
        scenario_timed.c
        scenario_traffic.c
        scenario_virtual.c
        scenario_workload.c
        scenario_write.c
    USES verdict)

rehome_test(pool USES runner)
rehome_test(scenario_step USES runner)
