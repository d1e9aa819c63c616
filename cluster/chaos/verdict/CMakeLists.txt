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
    USES scenario site program)

# A program finds the supplied topologies only from two folders below the build (bundled_files.c).
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/cluster/chaos)

rehome_test(process_logs USES verdict)
rehome_test(trim USES damage export SLOWEST nor_with SLOW .)
