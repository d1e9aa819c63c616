rehome_library(running LAYER 12
    SOURCES
        cluster_down.c
        cluster_run.c
        evict.c
        rebuild.c
        startup.c
        stopping.c
    USES breaking state)
