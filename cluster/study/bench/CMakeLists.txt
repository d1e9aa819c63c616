rehome_library(bench
    SOURCES
        bench.c
        bench_clients.c
        bench_load.c
        bench_machine.c
        bench_site.c
    USES lifecycle process_recorder)
