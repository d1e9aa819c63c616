rehome_library(check PURE
    SOURCES
        check.c
        piece_results.c
        history/actual_service.c
        history/awake.c
        history/calm.c
        history/cases.c
        history/island_claims.c
        history/connectivity.c
        history/consultation.c
        history/device_history.c
        history/dial.c
        history/disturbance.c
        history/eras.c
        history/forwards.c
        history/history.c
        history/history_index.c
        history/history_row.c
        history/intervals.c
        history/key_index.c
        history/margin.c
        history/outages.c
        history/expected_service.c
        history/raft_safety.c
        history/revision.c
        history/sip_history.c
        history/agent_readiness.c
        history/standstill.c
        history/verdict.c
        history/pg_windows.c
        invariant/agreement.c
        invariant/acts.c
        invariant/check_agent.c
        invariant/check_answer.c
        invariant/check_call.c
        invariant/check_client.c
        invariant/check_content.c
        invariant/check_queue.c
        invariant/check_service.c
        invariant/check_survival.c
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
        invariant/check_raft_stored.c
        invariant/check_reg.c
        invariant/check_reg_3.c
        invariant/check_reg_5.c
        invariant/check_requests.c
        invariant/check_tcd.c
        invariant/check_sent.c
        invariant/client_facts.c
        invariant/linear.c
        invariant/operations.c
        invariant/redundancy.c
        invariant/service.c
        invariant/service_arrival.c
        invariant/service_audio.c
        invariant/service_causes.c
        invariant/service_desktops.c
        invariant/service_effects.c
        invariant/unhealed_outage.c
        invariant/own_requests.c
        invariant/writes.c
        ledger/custody.c
        ledger/duplicates.c
        ledger/expect.c
        ledger/ledger.c
        ledger/match.c
        ledger/missed_legs.c
        ledger/stored_rows.c
        ledger/surplus.c
        ledger/tracked_legs.c
        ledger/truncated.c
        ledger/unlogged_legs.c
        promise/incident.c
        promise/incident_leg.c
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
        promise/promise_records.c
        promise/promise_registry.c
        promise/promise_return.c
        promise/promise_rolling.c
        promise/promise_safety.c
        promise/promise_split.c
    USES base proto)

# A test of judges spoils a run in which everything went well; what it promised stands in its scenario file.
rehome_test(intervals USES check)
rehome_test(linear USES check)
rehome_test(key_index USES check)
rehome_test(history USES check good_run)
rehome_test(cases USES good_judged)
rehome_test(custody USES check good_run)
rehome_test(tracked_legs USES check good_run)
rehome_test(connectivity USES check good_run)
rehome_test(ledger USES check good_run)
rehome_test(ledger_faults USES check good_run)
rehome_test(ledger_counts USES check good_run)
rehome_test(check USES good_judged)
rehome_test(check_agent USES good_judged)
rehome_test(check_client USES good_judged)
rehome_test(check_content USES good_judged)
rehome_test(check_home USES good_judged)
rehome_test(check_island USES check good_run)
rehome_test(check_live USES check good_run)
rehome_test(check_mds USES good_judged)
rehome_test(check_outcomes USES good_judged)
rehome_test(check_pg USES good_judged)
rehome_test(check_registry USES good_judged)
rehome_test(check_replication USES check good_run)
rehome_test(check_sip USES good_judged)
rehome_test(check_writes USES check good_run)
rehome_test(own_requests USES check good_run)
rehome_test(service_desktops USES good_judged)
rehome_test(disturbance USES check good_run)
rehome_test(redundancy USES check good_run)
rehome_test(long_run USES good_judged)
rehome_test(promise USES good_judged)
rehome_test(scenario1 USES good_judged)
rehome_test(scenario2 USES good_judged)
rehome_test(scenario3 USES good_judged)
rehome_test(scenario4 USES good_judged)
rehome_test(scenario6 USES good_judged)
rehome_test(scenario_controller USES good_judged)
rehome_test(promise_control USES good_judged)
rehome_test(promise_cut USES good_judged)
rehome_test(promise_excuses USES check good_run)
rehome_test(promise_flap USES good_judged)
rehome_test(promise_gone USES good_judged)
rehome_test(promise_registry USES good_judged)
rehome_test(promise_rolling USES good_judged)
rehome_test(promise_safety USES check good_run)
rehome_test(promise_split USES good_judged)
rehome_test(standstill USES good_judged)
rehome_test(stored_rows USES good_judged)
