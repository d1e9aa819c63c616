# A node of a later release, whose status has more fields: for tests/command/later.bats.
set(main ${PROJECT_SOURCE_DIR}/node/main)
add_executable(later_node more_fields.c ${main}/node.c ${main}/node_state.c ${main}/without_aio.c)
set_target_properties(later_node PROPERTIES OUTPUT_NAME rehome-node)
target_link_options(later_node PRIVATE LINKER:--wrap=flat_pack)
rehome_compile(later_node)
rehome_link(later_node USES main_common base proto runtime_raft runtime config node PACKAGES uv)
