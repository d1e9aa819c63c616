rehome_library(pg PURE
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

rehome_test(outbox USES pg)
rehome_test(pg_duplex USES pg pg_world)
rehome_test(pg_handover USES pg pg_world)
rehome_test(pg_pause USES pg pg_world)
rehome_test(pg_flap USES pg pg_world)
rehome_test(pg_data USES pg pg_world)
rehome_test(pg_feed USES pg pg_world)
rehome_test(pg_route USES pg pg_world)
rehome_test(pg_tcd USES pg pg_world)
rehome_test(pg_transfer USES pg pg_world)
rehome_test(pg_opc USES pg pg_world TIMEOUT 60 SLOW no_key a_transferred_state)
rehome_test(pg_weight USES pg pg_world)
