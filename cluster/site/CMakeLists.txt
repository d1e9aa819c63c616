rehome_library(site LAYER 9
    SOURCES
        assumed.c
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
    USES terminal runtime config recording
    PACKAGES archive z)
