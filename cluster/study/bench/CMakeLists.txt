rehome_library(bench LAYER 13
    SOURCES
        bench.c
        bench_clients.c
        bench_load.c
        bench_machine.c
        bench_site.c
    USES running)
