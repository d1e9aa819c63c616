rehome_library(config
    SOURCES
        csv_heading.c
        csv_lines.c
        csv_table.c
        lookalike.c
        topology_check.c
        topology_csv.c topology_cti.c
        topology_file.c
        topology_lists.c
        topology_names.c
        topology_places.c
        topology_raft.c
        topology_raw.c
        topology_rows.c
        topology_scale.c
        topology_timers.c
        yaml_file.c
        yaml_print.c
        yaml_schema.c
    USES base
    PACKAGES csv cyaml yaml)

rehome_test(csv_table USES config)
rehome_test(topology_file USES config base PACKAGES cyaml yaml)
rehome_test(topology_rows USES config base PACKAGES cyaml yaml)
