rehome_library(registry PURE
    SOURCES
        registry.c
        registry_carry.c
        registry_era.c
        registry_row.c
        registry_snapshot.c
        registry_view.c
    USES proto)

rehome_test(registry USES registry)
rehome_test(registry_model USES registry TIMEOUT 120)
