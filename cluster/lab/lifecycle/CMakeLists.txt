rehome_library(lifecycle
    SOURCES
        cluster_down.c
        cluster_run.c
        evict.c
        rebuild.c
        startup.c
        stopping.c
    USES breaking state)
