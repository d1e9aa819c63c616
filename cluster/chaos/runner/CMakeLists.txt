rehome_library(runner
    SOURCES
        companions.c
        fault_aim.c
        fault_lines.c
        fault_moment.c
        link_delay.c
        nemesis.c
        parts.c
        policies.c
        pool.c
        scenario_advice.c
        scenario_await.c
        scenario_break.c
        scenario_condition.c
        scenario_epilogue.c
        scenario_lead.c
        scenario_lesson.c
        scenario_live.c
        scenario_members.c
        scenario_order.c
        scenario_overtime.c
        scenario_pace.c
        scenario_phases.c
        scenario_reach.c
        scenario_record.c
        scenario_request.c
        scenario_rest.c
        scenario_restart.c
        scenario_run.c
        scenario_sim.c
        scenario_spill.c
        scenario_step.c
        scenario_tamper.c
        scenario_timed.c
        scenario_traffic.c
        scenario_virtual.c
        scenario_workload.c
        scenario_write.c
        seed_log.c
    USES verdict)

rehome_test(pool USES runner)
rehome_test(scenario_step USES runner)
