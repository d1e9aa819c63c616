# The lab's own programs. The command and REHOME_BIN expect all daemons of a build in one folder.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/node/main)

rehome_program(rehome-recorder DESTINATION ${REHOME_DAEMON_DIR}
    SOURCES recorder.c
    USES main_common base proto runtime config process_recorder store live
    PACKAGES uv)

rehome_program(rehome-userns DESTINATION ${REHOME_DAEMON_DIR} SOURCES userns.c USES base runtime)

# What the scripts of deploy/faults start.
rehome_program(rehome-link DESTINATION ${REHOME_DAEMON_DIR} SOURCES link.c USES base fault)
rehome_program(rehome-disk DESTINATION ${REHOME_DAEMON_DIR} SOURCES disk.c disk_fs.c disk_unnamed.c USES base fault PACKAGES fuse)
