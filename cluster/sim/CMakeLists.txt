rehome_library(sim
    SOURCES
        audit/audit.c
        audit/audit_agents.c
        audit/audit_calls.c
        audit/audit_clients.c
        audit/audit_commit.c
        audit/audit_controller.c
        audit/audit_devices.c
        audit/audit_duplex.c
        audit/audit_entries.c
        audit/audit_fence.c
        audit/audit_fleet.c
        audit/audit_followers.c
        audit/audit_heap.c
        audit/audit_hooks.c
        audit/audit_icm.c
        audit/audit_island.c
        audit/audit_keys.c
        audit/audit_legs.c
        audit/audit_log.c
        audit/audit_logger.c
        audit/audit_mds.c
        audit/audit_member.c
        audit/audit_mesh.c
        audit/audit_messages.c
        audit/audit_monitors.c
        audit/audit_node.c
        audit/audit_opc.c
        audit/audit_opc_input.c
        audit/audit_paper.c
        audit/audit_pg.c
        audit/audit_providers.c
        audit/audit_raft.c
        audit/audit_records.c
        audit/audit_replica.c
        audit/audit_router.c
        audit/audit_routes.c
        audit/audit_rule.c
        audit/audit_sessions.c
        audit/audit_side.c
        audit/audit_step.c
        audit/audit_store.c
        audit/audit_transfer.c
        audit/audit_voice.c
        audit/audit_watch.c
        sim_bug.c
        sim_bug_plant.c
        sim_bytes.c
        sim_clock.c
        sim_disk.c
        sim_era.c
        sim_fault_ids.c
        sim_heap.c
        sim_history.c
        sim_life.c
        sim_pages.c
        sim_phones.c
        sim_probe.c
        sim_media.c
        sim_members.c
        sim_orders.c
        sim_merge.c
        sim_message.c
        sim_net.c
        sim_net_flight.c
        sim_net_resend.c
        sim_proc.c
        sim_proc_pending.c
        sim_proc_trace.c
        sim_proc_wipe.c
        sim_proc_world.c
        sim_raft.c
        sim_store.c
        sim_topology.c
        sim_traps.c
        sim_ua.c
        sim_ua_call.c
        sim_ua_flow.c
        sim_ua_media.c
        sim_ua_mishap.c
        sim_ua_send.c
        sim_db.c
        sim_wires.c
        sim_skews.c
        sim_world.c
        sim_world_faults.c
    USES base proto hub station check node process_pg process_icm desktop_server process_recorder fleet
    PACKAGES raft)

rehome_test(sim_net USES sim)
rehome_test(sim_wires USES sim)
rehome_test(sim_phones USES sim TIMEOUT 120)
rehome_test(audit USES sim TIMEOUT 120)
rehome_test(audit_paper USES sim)
rehome_test(sim_db USES sim)
rehome_test(sim_world USES sim TIMEOUT 60)
rehome_test(sim_raft USES sim replica sim_cluster TIMEOUT 120 SLOWEST a_restarted_follower no_applied SLOW repeated_kills)
rehome_test(sim_disk USES sim)
rehome_test(sim_life USES sim fake_world)
rehome_test(sim_message USES sim)

rehome_bench(sim_raft USES sim replica sim_cluster PACKAGES cmocka)
rehome_bench(sim USES sim)
rehome_bench(judges USES sim check)
rehome_test(sim_pages USES sim)
rehome_test(sim_skews USES sim)

rehome_test(srst USES sim config figures TIMEOUT 60)
