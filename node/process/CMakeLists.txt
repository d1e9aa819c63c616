rehome_library(process_icm PURE
    SOURCES icm.c
    USES base proto icm)

rehome_test(process_icm USES process_icm)

rehome_library(fleet PURE
    SOURCES
        fleet.c
        fleet_keepalive.c
        fleet_op.c
        fleet_order.c
        fleet_takeover.c
        leg_log.c
        own_clients.c
        phone_traffic.c
        traffic.c
    USES base proto station phone gateway agent ged188)

rehome_test(fleet USES base proto station phone gateway agent fleet fake_world)

rehome_test(leg_log USES fleet)
rehome_test(silence USES base proto station phone gateway agent fleet fake_world)

rehome_library(process_pg PURE
    SOURCES
        pg.c
        pg_edge.c
    USES base proto pg ged188)

rehome_library(desktop_server PURE
    SOURCES desktop_server.c
    USES base proto finesse)

rehome_library(process_recorder PURE
    SOURCES
        generator.c
        load_meter.c
        probe.c
        recorder.c
        schedule.c
        workload.c
        workload_load.c
        workload_request.c
    USES base proto)

rehome_test(generator USES process_recorder)
rehome_test(load_meter USES process_recorder)
rehome_test(probe USES process_recorder)
rehome_test(workload USES process_recorder)

rehome_library(node PURE
    SOURCES
        list_copies.c
        node.c
        node_op.c
    USES replica callmanager ctimanager island sip)
rehome_test(cti_mesh USES callmanager ctimanager)

rehome_test(fleet_order USES process_icm process_pg fleet callmanager ctimanager
    SOURCES ${PROJECT_SOURCE_DIR}/tests/unit/node/process/office.c)
