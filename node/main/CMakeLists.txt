rehome_library(main_common SOURCES main_common.c main_folder.c main_identity.c USES runtime config)
target_compile_definitions(rehome_main_common PRIVATE REHOME_VERSION="${PROJECT_VERSION}")

rehome_program(rehome-fleet DESTINATION ${REHOME_DAEMON_DIR}
    SOURCES fleet.c
    USES main_common base proto runtime config call_log fleet
    PACKAGES uv)

rehome_program(rehome-node DESTINATION ${REHOME_DAEMON_DIR}
    SOURCES node.c node_state.c without_aio.c
    USES main_common base proto runtime_raft runtime config node
    PACKAGES uv)

rehome_program(rehome-pg DESTINATION ${REHOME_DAEMON_DIR}
    SOURCES pg.c
    USES main_common base proto runtime config process_pg
    PACKAGES uv)

rehome_program(rehome-icm DESTINATION ${REHOME_DAEMON_DIR}
    SOURCES icm.c
    USES main_common base proto runtime config process_icm
    PACKAGES uv sqlite3)

rehome_program(rehome-desktop DESTINATION ${REHOME_DAEMON_DIR}
    SOURCES desktop.c
    USES main_common base proto runtime config desktop_server
    PACKAGES uv)

# The node process over the real libraft, alone in its cluster.
rehome_test(node USES node runtime_raft runtime TIMEOUT 60)
