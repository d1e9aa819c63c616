# Refuses a compiler or a CMake that is older than deploy/tools.txt allows.

option(REHOME_DEVELOPER_TOOLS "require the tools that rehome is developed with" OFF)

function(rehome_require tool version)
    set(table ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../tools.txt)
    file(STRINGS ${table} row REGEX "^${tool} ")
    separate_arguments(row UNIX_COMMAND "${row}")

    if(REHOME_DEVELOPER_TOOLS)
        list(GET row 2 least)
        set(why "the presets for development need")
        set(next "deploy/provision/tools, which installs it; or use the preset `release`")
        if(tool STREQUAL clang)
            set(next "deploy/provision/packages, which installs clang-${least}")
        endif()
    else()
        list(GET row 1 least)
        set(why "rehome is written in C23, and needs")
        set(next "./demo --container; or name a newer compiler in CC")
    endif()

    # CMake does not wrap lines that begin with a space.
    if(version VERSION_LESS least)
        message(FATAL_ERROR " This is ${tool} ${version}, but ${why} ${tool} ${least} or later.\n"
                            " next:  ${next}\n"
                            " This folder remembers its compiler, so configure it with --fresh after an upgrade.")
    endif()
endfunction()

if(CMAKE_C_COMPILER_ID STREQUAL GNU)
    rehome_require(GCC ${CMAKE_C_COMPILER_VERSION})
elseif(CMAKE_C_COMPILER_ID STREQUAL Clang)
    rehome_require(clang ${CMAKE_C_COMPILER_VERSION})
endif()
rehome_require(CMake ${CMAKE_VERSION})
