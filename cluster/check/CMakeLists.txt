rehome_library(check FLOOR 4
    SOURCES
        check.c
        findings.c
        history/cases.c
        history/claims.c
        history/device_history.c
        history/eras.c
        history/history.c
        history/history_index.c
        history/history_row.c
        history/intervals.c
        history/key_index.c
        history/margin.c
        history/outages.c
        history/prospect.c
        history/raft_safety.c
        history/sip_history.c
        history/standstill.c
        history/verdict.c
        history/ways.c
        history/windows.c
        invariant/agreement.c
        invariant/check_agent.c
        invariant/check_answer.c
        invariant/check_call.c
        invariant/check_client.c
        invariant/check_sent_order.c
        invariant/check_sent_variables.c
        invariant/check_srst.c
        invariant/check_cti.c
        invariant/check_home.c
        invariant/check_island.c
        invariant/check_live.c
        invariant/check_live_2.c
        invariant/check_mds.c
        invariant/check_pg.c
        invariant/check_proc.c
        invariant/check_raft.c
        invariant/check_raft_lost.c
        invariant/check_reg.c
        invariant/check_reg_3.c
        invariant/check_tcd.c
        invariant/check_sent.c
        invariant/client_facts.c
        invariant/linear.c
        invariant/operations.c
        ledger/custody.c
        ledger/expect.c
        ledger/expect_faults.c
        ledger/expect_sequence.c
        ledger/ledger.c
        ledger/match.c
        ledger/missed.c
        ledger/stays.c
        ledger/stored.c
        ledger/tracked.c
        ledger/twins.c
        promise/incident.c
        promise/promise.c
        promise/promise_agents.c
        promise/promise_calls.c
        promise/promise_control.c
        promise/promise_cut.c
        promise/promise_flap.c
        promise/promise_gone.c
        promise/promise_home.c
        promise/promise_icm.c
        promise/promise_partition.c
        promise/promise_period.c
        promise/promise_pg.c
        promise/promise_raft.c
        promise/promise_registry.c
        promise/promise_return.c
        promise/promise_rolling.c
        promise/promise_safety.c
        promise/promise_split.c
    USES base proto)

# A test of judges spoils a run in which everything went well; what it promised stands in its scenario file.
set(unit ${PROJECT_SOURCE_DIR}/tests/unit)
function(judge_test name)
    list(TRANSFORM ARGN PREPEND ${unit}/check/)
    rehome_test(${name} USES check fault config PACKAGES cyaml yaml
        SOURCES ${unit}/support/good_run.c ${unit}/check/good_judged.c ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_file.c ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_site.c
            ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_entries.c
            ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_steps.c
            ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_needs.c ${ARGN})
endfunction()
rehome_test(intervals USES check)
rehome_test(linear USES check)
rehome_test(key_index USES check)
rehome_test(history USES check SOURCES ${unit}/support/good_run.c)
judge_test(cases)
rehome_test(custody USES check SOURCES ${unit}/support/good_run.c)
rehome_test(tracked USES check SOURCES ${unit}/support/good_run.c)
rehome_test(ways USES check SOURCES ${unit}/support/good_run.c)
rehome_test(ledger USES check SOURCES ${unit}/support/good_run.c)
rehome_test(ledger_faults USES check SOURCES ${unit}/support/good_run.c)
rehome_test(ledger_pause USES check SOURCES ${unit}/support/good_run.c)
judge_test(check)
judge_test(check_agent)
judge_test(check_client)
judge_test(check_home)
rehome_test(check_live USES check SOURCES ${unit}/support/good_run.c)
judge_test(check_mds good_icm.c)
judge_test(check_pg)
judge_test(check_registry)
judge_test(check_sip)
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
rehome_test(promise_excuses USES check SOURCES ${unit}/support/good_run.c)
judge_test(promise_flap)
judge_test(promise_gone good_icm.c)
judge_test(promise_registry)
judge_test(promise_rolling)
rehome_test(promise_safety USES check SOURCES ${unit}/support/good_run.c)
judge_test(promise_split good_icm.c)
judge_test(standstill)
judge_test(stored good_icm.c)
