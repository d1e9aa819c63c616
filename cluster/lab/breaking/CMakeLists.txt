rehome_library(breaking
    SOURCES
        admission.c
        break.c
        break_describe.c
        cut_parts.c
        degrade.c
        unexpected_exits.c
        fault_log.c
        faults.c
        former_members.c
        injection.c
        lapses.c
        leftovers.c
        narrate.c
        reconcile.c
        target.c
    USES operator state)

rehome_test(admission USES breaking site TIMEOUT 120 SLOWEST nodes_start SLOW sides_start)
rehome_test(break USES breaking TIMEOUT 60)
rehome_test(cut_parts USES breaking)
rehome_test(target USES breaking)
