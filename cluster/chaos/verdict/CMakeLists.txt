rehome_library(verdict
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

rehome_test(process_logs USES verdict)
rehome_test(trim USES damage TIMEOUT 1200)
