rehome_library(command
    SOURCES
        fault_progress.c
        call_log.c
        call_records.c
        command_bench.c
        command_chaos.c
        command_check.c
        command_degrade.c
        command_drive.c
        command_events.c
        command_explain.c
        command_faults.c
        command_impact.c
        command_kill.c
        command_look.c
        command_open.c
        command_partition.c
        command_pcap.c
        command_raft.c
        command_runs.c
        command_scenario.c
        command_shrink.c
        command_sim.c
        raft_search.c
        command_status.c
        command_sweep.c
        command_tcd.c
        command_topology.c
        command_traffic.c
        command_up.c
        command_wait.c
        command_watch.c
        condition.c
        course_file.c
        degrade_common.c
        explain.c
        own_programs.c
        pg_switch.c
        phone_account.c
        power_notice.c
        raft_backup.c
        raft_quest.c
        raft_rescue.c
        recovery_wait.c
        registry_read.c
        run_replay.c
        seed_range.c
        sim_range.c
        status_json.c
        sweep_report.c
        topology_import.c
        verdict_output.c
    USES bench random search shrink classroom impact query softphone sweep export ged188)

rehome_program(rehome SOURCES main.c USES command)

# The command once more, with probe calls in every simulation (tests/sim/truth). Only its test builds it.
# The sources of an image or a package have no tests.
if(EXISTS ${PROJECT_SOURCE_DIR}/tests/sim/truth)
    add_executable(rehome-probed EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/sim/truth/probe_calls.c)
    rehome_compile(rehome-probed)
    target_link_libraries(rehome-probed PRIVATE $<TARGET_OBJECTS:rehome_program_rehome>)
    rehome_link(rehome-probed USES command)
    add_dependencies(rehome-probed rehome_program_rehome)
    foreach(function new run reach inject heal history)
        target_link_options(rehome-probed PRIVATE LINKER:--wrap=sim_world_${function})
    endforeach()

    # And once more, with a witness of what each server sends, receives and stores (tests/sim/exercises).
    add_executable(rehome-witnessed EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/sim/exercises/witness.c)
    rehome_compile(rehome-witnessed)
    target_link_libraries(rehome-witnessed PRIVATE $<TARGET_OBJECTS:rehome_program_rehome>)
    rehome_link(rehome-witnessed USES command)
    add_dependencies(rehome-witnessed rehome_program_rehome)
    foreach(function world_new world_free world_inject world_heal world_tamper raft_new raft_tick raft_free life_raft_watch
                     traps_keep proc_ask proc_order proc_pause)
        target_link_options(rehome-witnessed PRIVATE LINKER:--wrap=sim_${function})
    endforeach()
    target_link_options(rehome-witnessed PRIVATE LINKER:--wrap=raft_transfer,--wrap=scenario_pace_begin)

    # The simulation's SIP phones on real sockets, for tests/system/chaos/sip and tests/system/soak/run.
    add_executable(sip-phones EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/system/chaos/sip_phones.c)
    rehome_compile(sip-phones)
    rehome_link(sip-phones USES base proto config runtime sim PACKAGES uv)

    # A week in virtual time, for tests/system/soak/week.
    set(soak ${PROJECT_SOURCE_DIR}/tests/system/soak)
    add_executable(week EXCLUDE_FROM_ALL ${soak}/week.c ${soak}/week_gauges.c ${soak}/week_limits.c)
    rehome_compile(week)
    rehome_link(week USES random)
endif()

rehome_test(condition USES command)
rehome_test(explain USES command)
