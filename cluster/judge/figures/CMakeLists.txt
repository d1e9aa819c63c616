rehome_library(figures PURE
    SOURCES
        catch_up.c
        client_figures.c
        clients.c
        dropped_calls.c
        effects.c
        effects_blame.c
        effects_callers.c
        effects_cause.c
        effects_due.c
        effects_outages.c
        effects_records.c
        exercised.c
        fault_words.c
        raft_fact.c
        raft_logs.c
        raft_story.c
        replication.c
        request.c
        request_log.c
        routing_pause.c
        site_devices.c
        site_faults.c
        site_outage.c
        site_procs.c
        site_service.c
        site_state.c
        staleness.c
        stalls.c
        throughput.c
        timings.c
        tradeoff.c
        waits.c
    USES base)

rehome_test(catch_up USES figures)
rehome_test(clients USES figures)
rehome_test(dropped_calls USES figures config)
rehome_test(tradeoff USES figures check good_run)
rehome_test(exercised USES figures check good_run)
rehome_test(raft_logs USES figures proto)
rehome_test(raft_story USES figures)
rehome_test(replication USES figures)
rehome_test(client_figures USES figures)
rehome_test(site_state USES figures)
rehome_test(effects USES figures check good_run)
