rehome_library(store
    SOURCES
        budget.c
        cases_json.c
        line.c
        promises.c
        run_playing.c
        run_programs.c
        run_settings.c
        runfile.c
        runfile_topology.c
        save.c
        sip_capture.c
        trimmed.c
    USES base proto database check text
    PACKAGES sqlite3 jansson)

rehome_test(line USES store good_files)
rehome_test(runfile USES store pieces good_files)
rehome_test(sip_capture USES store runtime)
rehome_test(trimmed USES store)
rehome_test(trimmed_head USES store)
