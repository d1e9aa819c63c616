rehome_library(breaking LAYER 11
    SOURCES
        break.c
        cut_parts.c
        degrade.c
        ended.c
        fault_log.c
        faults.c
        injection.c
        leftovers.c
        narrate.c
        target.c
    USES operator)
