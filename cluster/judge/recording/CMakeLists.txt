rehome_library(recording
    SOURCES
        budget.c
        carried_events.c
        cases_json.c
        clients_json.c
        ending.c ending_lesson.c
        ending_lines.c
        ending_programs.c
        ending_raft.c
        ending_reason.c
        event_choice.c
        exercised_json.c
        jepsen.c
        jepsen_forwards.c
        json_text.c
        judged.c
        ledger_list.c
        line.c
        life_clocks.c
        load.c
        sorted_keys.c
        external_faults.c
        page_time.c
        piece_plan.c
        pieces.c
        run_programs.c
        promises.c
        raft_json.c
        raft_steps.c
        recording.c
        row_times.c
        run_clock.c
        run_details.c
        run_events.c
        old_writes.c
        run_figures.c
        run_settings.c
        run_survey.c
        run_tables.c
        runfile.c
        runfile_topology.c
        save.c
        sip_capture.c
        sip_pcap.c
        cluster_status.c
        step_checks.c
        summary.c
        run_outline.c
        time_jumps.c
        trimmed.c
        trimmed_findings.c
        replay/replay.c
        replay/replay_legs.c
        replay/replay_registry.c
    USES base proto database check figures
    PACKAGES sqlite3 jansson)

rehome_test(carried_events USES recording)
rehome_test(line USES recording good_files)
rehome_test(runfile USES recording good_files)
rehome_test(looks USES recording good_files)
rehome_test(external_faults USES recording good_files)
rehome_test(life_clocks USES recording good_files)
rehome_test(replay USES recording good_run)
rehome_test(row_times USES recording good_run)
rehome_test(trimmed_head USES recording)
rehome_test(sip_capture USES recording runtime)
rehome_test(cluster_status USES recording config PACKAGES cyaml yaml)
rehome_test(step_checks USES recording)
rehome_test(time_jumps USES recording good_run)

rehome_test(trimmed USES recording)
