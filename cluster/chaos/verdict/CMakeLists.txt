rehome_library(verdict LAYER 14
    SOURCES
        judge.c
        judge_print.c
        junit.c
        overview.c
        process_logs.c
        sim_run.c
        trim.c
        trim_reader.c
    USES scenario site)
