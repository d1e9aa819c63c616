rehome_library(breaking
    SOURCES
        break.c
        cut_parts.c
        degrade.c
        unexpected_exits.c
        fault_log.c
        faults.c
        former_members.c
        injection.c
        leftovers.c
        narrate.c
        target.c
    USES operator)

rehome_test(break USES breaking TIMEOUT 60)
rehome_test(cut_parts USES breaking)
rehome_test(target USES breaking)
