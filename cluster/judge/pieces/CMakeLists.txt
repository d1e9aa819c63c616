rehome_library(pieces
    SOURCES
        carried_events.c
        external_faults.c
        load.c
        old_writes.c
        piece_plan.c
        pieces.c
        row_times.c
        run_outline.c
        trimmed_findings.c
    USES base proto database check store reader)

rehome_test(carried_events USES pieces)
rehome_test(external_faults USES pieces good_files)
rehome_test(row_times USES pieces good_run)
