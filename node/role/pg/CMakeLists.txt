rehome_library(pg FLOOR 3
    SOURCES
        deserted.c
        desktop.c
        duplex.c
        feed.c
        handover.c
        standby_rows.c
        opc.c
        opc_agent.c
        opc_call.c
        opc_data.c
        opc_kind.c
        opc_route.c
        opc_state.c
        opc_table.c
        pg.c
        pg_inputs.c
        pg_list.c
        pg_out.c
        pim.c
        outbox.c
        tcd.c
    USES proto)

set(PG_WORLD ${PROJECT_SOURCE_DIR}/tests/unit/role/pg_world.c)
rehome_test(outbox USES pg)
rehome_test(pg_duplex USES pg SOURCES ${PG_WORLD})
rehome_test(pg_handover USES pg SOURCES ${PG_WORLD})
rehome_test(pg_pause USES pg SOURCES ${PG_WORLD})
rehome_test(pg_flap USES pg SOURCES ${PG_WORLD})
rehome_test(pg_data USES pg SOURCES ${PG_WORLD})
rehome_test(pg_feed USES pg SOURCES ${PG_WORLD})
rehome_test(pg_route USES pg SOURCES ${PG_WORLD})
rehome_test(pg_tcd USES pg SOURCES ${PG_WORLD})
rehome_test(pg_transfer USES pg SOURCES ${PG_WORLD})
rehome_test(pg_opc USES pg SOURCES ${PG_WORLD} TIMEOUT 60)
rehome_test(pg_weight USES pg SOURCES ${PG_WORLD})
