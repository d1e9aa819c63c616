rehome_library(ged188 PURE
    SOURCES
        ged188.c
        ged188_agents.c
        ged188_calls.c
        ged188_client.c
        ged188_control.c
        ged188_data.c
        ged188_desk.c
        ged188_devices.c
        ged188_events.c
        ged188_layout.c
        ged188_picture.c
        ged188_precall.c
        ged188_query.c
        ged188_server.c
        ged188_tell.c
        ged188_update.c
    USES proto)

rehome_test(ged188 USES ged188 manual)
rehome_test(ged188_devices USES ged188 config PACKAGES cyaml yaml)
rehome_test(ged188_server USES ged188 config PACKAGES cyaml yaml)
