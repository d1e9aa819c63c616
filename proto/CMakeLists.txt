set(links controller.proto desktop.proto jtapi.proto mds.proto member.proto operator.proto private.proto sdl.proto station.proto)

# Nearly every source includes it, so it is made before the build begins.
execute_process(COMMAND awk -f fields.awk ${links} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
                OUTPUT_VARIABLE fields COMMAND_ERROR_IS_FATAL ANY)
file(CONFIGURE OUTPUT fields.h CONTENT "@fields@" @ONLY)
execute_process(COMMAND awk -v numbered=1 -f fields.awk ${links} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
                OUTPUT_VARIABLE numbered COMMAND_ERROR_IS_FATAL ANY)
file(CONFIGURE OUTPUT numbered.h CONTENT "@numbered@" @ONLY)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS fields.awk ${links})

rehome_library(proto PURE
    SOURCES
        agent_page.c
        codec.c
        entry_words.c
        envelope.c
        flat.c
        msg.c
        peers.c
        record.c
    PROTO frame.proto ${links}
    USES base)

# A build that takes the part of the next version of the protocol: tests/machines/packages upgrades to it.
if(REHOME_NEXT_WIRE)
    set_source_files_properties(codec.c PROPERTIES COMPILE_DEFINITIONS REHOME_NEXT_WIRE)
endif()

# Each field doubles the paths through its message, so clang-tidy's analyzer would spend minutes on the same few helpers.
if(CMAKE_C_COMPILER_ID STREQUAL Clang)
    set_source_files_properties(flat.c PROPERTIES COMPILE_FLAGS "-Xclang -analyzer-config -Xclang max-nodes=5000")
endif()

rehome_test(codec USES proto)
rehome_test(peers USES proto)
rehome_test(msg USES proto)

rehome_bench(codec USES proto)
