rehome_library(scenario
    SOURCES
        all_nodes.c
        bundled_promises.c
        scenario.c
        scenario_bounds.c
        scenario_checks.c
        scenario_compile.c
        scenario_entries.c
        scenario_file.c
        scenario_fit.c
        scenario_frame.c
        scenario_limits.c
        scenario_logs.c
        scenario_needs.c
        scenario_servers.c
        scenario_setup.c
        scenario_show.c
        scenario_site.c
        scenario_steps.c
        scenario_time.c
        scenario_whom.c
    USES lifecycle sim)

rehome_test(manual USES scenario manual)
