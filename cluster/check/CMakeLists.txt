rehome_library(check FLOOR 4
    SOURCES
        check.c
        check_agent.c
        check_call.c
        check_cti.c
        check_home.c
        check_live.c
        check_mds.c
        check_pg.c
        check_proc.c
        check_raft.c
        check_reg.c
        check_reg_3.c
        check_tcd.c
        operations.c
        expect.c
        expect_sequence.c
        expect_faults.c
        history.c
        history_index.c
        history_row.c
        device_history.c
        intervals.c
        ledger.c
        linear.c
        match.c
        outages.c
        key_index.c
        promise.c
        incident.c
        promise_agents.c
        promise_calls.c
        promise_control.c
        promise_cut.c
        promise_flap.c
        promise_gone.c
        promise_home.c
        promise_icm.c
        promise_period.c
        promise_pg.c
        promise_raft.c
        promise_registry.c
        promise_return.c
        promise_rolling.c
        promise_split.c
        standstill.c
        stored.c
        windows.c
    USES base proto)

# A test of judges spoils a run in which everything went well; what it promised stands in its scenario file.
set(unit ${PROJECT_SOURCE_DIR}/tests/unit)
function(judge_test name)
    list(TRANSFORM ARGN PREPEND ${unit}/)
    rehome_test(${name} USES check fault config PACKAGES cyaml yaml
        SOURCES ${unit}/good_run.c ${unit}/good_judged.c ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_file.c
            ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_entries.c
            ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_needs.c ${ARGN})
endfunction()
rehome_test(intervals USES check)
rehome_test(linear USES check)
rehome_test(key_index USES check)
rehome_test(history USES check SOURCES ${unit}/good_run.c)
rehome_test(ledger USES check SOURCES ${unit}/good_run.c)
rehome_test(ledger_faults USES check SOURCES ${unit}/good_run.c)
rehome_test(ledger_pause USES check SOURCES ${unit}/good_run.c)
judge_test(check)
judge_test(check_home)
judge_test(check_mds good_icm.c)
judge_test(check_pg)
judge_test(check_registry)
judge_test(long_run)
judge_test(promise)
judge_test(scenario1 spoil.c)
judge_test(scenario2 good_switch.c)
judge_test(scenario3 spoil.c)
judge_test(scenario4 good_switch.c)
judge_test(scenario6)
judge_test(scenario_controller good_icm.c)
judge_test(promise_control)
judge_test(promise_cut)
judge_test(promise_flap)
judge_test(promise_gone good_icm.c)
judge_test(promise_registry)
judge_test(promise_rolling)
judge_test(promise_split good_icm.c)
judge_test(standstill)
judge_test(stored good_icm.c)
