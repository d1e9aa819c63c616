rehome_library(judgement
    SOURCES
        bounds.c
        clients_json.c
        exercised_json.c
        judged.c
        ledger_list.c
        raft_entries.c
        raft_json.c
        raft_steps.c
        recording.c
        run_details.c
        run_figures.c
        step_checks.c
        time_jumps.c
        words/breaches.c
        words/ending.c
        words/ending_lesson.c
        words/ending_lines.c
        words/ending_programs.c
        words/ending_raft.c
        words/ending_reason.c
        words/ending_tiles.c
        words/short_timers.c
        words/summary.c
        words/summary_load.c
    USES base proto check figures text store reader pieces
    PACKAGES jansson)

rehome_test(looks USES judgement status export good_files SLOW .)
rehome_test(step_checks USES judgement)
rehome_test(time_jumps USES judgement good_run)
