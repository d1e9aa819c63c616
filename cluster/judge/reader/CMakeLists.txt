rehome_library(reader
    SOURCES
        event_choice.c
        life_clocks.c
        run_clock.c
        run_events.c
        run_survey.c
        run_tables.c
        sorted_keys.c
    USES base proto database check store
    PACKAGES sqlite3)

rehome_test(life_clocks USES reader good_files)
