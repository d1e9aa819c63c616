rehome_library(site
    SOURCES
        assumption_notes.c
        bundle.c
        cdr.c
        cdr_calls.c
        device_rows.c
        export_gateways.c
        export_link.c
        export_purpose.c
        export_tables.c
        gunzip.c
        import_again.c
        import_agents.c
        import_answers.c
        import_assumptions.c
        import_calls.c
        import_devices.c
        import_files.c
        import_gateways.c
        import_names.c
        import_plan.c
        import_record.c
        import_text.c
        import_users.c
        import_where.c
        merge.c
        name_index.c
        site_export.c
        site_file.c
        site_model.c
        topology_new.c
        topology_notes.c
        topology_text.c
        yaml_edit.c
    USES terminal runtime config text
    PACKAGES archive z)

rehome_test(assumption_notes USES site)
rehome_test(bundle USES site)
rehome_test(cdr USES site)
rehome_bench(cdr USES site)
rehome_test(import USES site export_text TIMEOUT 60 SLOW a_site_may_reach)
rehome_test(merge USES site)
rehome_test(topology_new USES site SLOW every_site_size)
rehome_test(topology_places USES site)
rehome_test(topology_text USES site sim)
