rehome_library(island LAYER 3
    SOURCES
        claim.c
        island.c
        restore.c
    USES registry)

rehome_test(island USES island registry)
