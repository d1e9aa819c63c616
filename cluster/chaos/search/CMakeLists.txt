rehome_library(search
    SOURCES
        search.c
        trial.c
        trial_aim.c
        trial_cue.c
        trial_draw.c
        trial_play.c
        trial_quest.c
        trial_shrink.c
        trial_watch.c
    USES runner shrink)

# A program finds the supplied topologies only from two folders below the build (bundled_files.c).
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/cluster/chaos)

rehome_test(search USES search TIMEOUT 120 SLOW the_file the_steps trials_have)
rehome_test(trial_quest USES search TIMEOUT 120)
