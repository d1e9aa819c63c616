rehome_library(config FLOOR 5
    SOURCES
        lookalike.c
        topology_check.c
        topology_file.c
        topology_raw.c
        topology_scale.c
        yaml_file.c
        yaml_print.c
        yaml_schema.c
    USES base
    PACKAGES cyaml yaml)

rehome_test(topology_file USES config base PACKAGES cyaml yaml)
