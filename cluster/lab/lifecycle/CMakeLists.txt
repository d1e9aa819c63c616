rehome_library(lifecycle
    SOURCES
        cluster_down.c
        cluster_run.c
        evict.c
        rebuild.c
        startup.c
        stop_time.c
    USES breaking state serving)
