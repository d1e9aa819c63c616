rehome_library(lifecycle
    SOURCES
        admission.c
        cluster_down.c
        cluster_run.c
        evict.c
        rebuild.c
        startup.c
        stop_time.c
    USES breaking state)

rehome_test(admission USES lifecycle site TIMEOUT 120)
