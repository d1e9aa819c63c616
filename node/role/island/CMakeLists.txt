rehome_library(island PURE
    SOURCES
        claim.c
        island.c
        restore.c
    USES registry)

rehome_test(island USES island registry)
