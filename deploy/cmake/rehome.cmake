# How a folder of this project becomes a library, a program or a test.
#
#   rehome_library(NAME [PURE] [SOURCES a.c …] [PROTO a.proto …] [USES name …] [PACKAGES name …])
#   rehome_program(NAME SOURCES a.c … [USES name …] [PACKAGES name …] [DESTINATION dir])
#   rehome_bench(NAME [USES name …] [PACKAGES name …] [SOURCES more.c …])
#   rehome_test(MODULE [USES name …] [PACKAGES name …] [SOURCES more.c …] [TIMEOUT seconds] [SLOW test …] [SLOWEST test …] [LONG test …])
#   rehome_fixture(NAME SOURCES a.c … [USES name …] [PACKAGES name …])
#   rehome_embed(OUT_VARIABLE symbol file)
#
# USES names libraries of ours by the NAME they were declared with, PACKAGES those of packages.cmake.
# PURE marks a library without I/O, which does not see the declarations of POSIX.
# The CMake target behind NAME is rehome_NAME, which callers need not use.
# Each source belongs to one target, so that it is compiled once.

set(REHOME_SOURCE_DIR ${CMAKE_CURRENT_LIST_DIR}/../..)
cmake_path(NORMAL_PATH REHOME_SOURCE_DIR)

option(REHOME_SANITIZE "AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(REHOME_SLOW_ASSERTS "check whole tables after every step (ASSERT_SLOW)" OFF)
option(REHOME_PLANTS "bugs that can be planted, for the tests of the judges (docs/development/adr/0013-planted-bugs.md)" OFF)
option(REHOME_NEXT_WIRE "take the part of the next version of the protocol (docs/reference/packages.md)" OFF)
option(REHOME_COVERAGE "count lines and branches (gcov)" OFF)
option(REHOME_FUZZ "libFuzzer drives the targets of tests/fuzz (clang)" OFF)
option(REHOME_WERROR "a warning stops the build" OFF)

# The environment decides over the presets, because it reaches the builds inside scripts and packages.
if(NOT "$ENV{REHOME_WERROR}" STREQUAL "")
    set_property(CACHE REHOME_WERROR PROPERTY VALUE "$ENV{REHOME_WERROR}")
endif()

# Where installed daemons and their units are (docs/reference/packages.md).
set(REHOME_DAEMON_DIR ${CMAKE_INSTALL_LIBEXECDIR}/rehome)
set(REHOME_UNIT_DIR lib/systemd/system CACHE STRING "the folder for units of systemd")

set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# Assertions are on in every build, so no build defines NDEBUG.
# -g1 gives a backtrace its lines, and compiles faster than -g. A folder may lower REHOME_OPTIMISE, which also applies to
# Debian's packages, whose build type is None.
set(CMAKE_C_FLAGS_RELWITHDEBINFO "-g1")
set(CMAKE_C_FLAGS_RELEASE "-O2")
set(REHOME_OPTIMISE -O2)

# Let clones in different folders share ccache: no absolute path of the clone gets into an object file.
# In its depend mode, a miss does not run the preprocessor a second time.
find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_C_COMPILER_LAUNCHER)
    set(CMAKE_C_COMPILER_LAUNCHER env CCACHE_BASEDIR=${REHOME_SOURCE_DIR} CCACHE_ABSSTDERR=1 CCACHE_DEPEND=1 ${CCACHE})
endif()

set(REHOME_WARNINGS
    -Wall -Wextra -Wpedantic -Werror -Wshadow -Wconversion -Wundef -Wvla -Wsign-conversion -Wcast-qual
    -Wstrict-prototypes -Wmissing-prototypes -Wswitch-enum -Wformat=2)
# A user's compiler may be newer than ours, and warn of more.
if(NOT REHOME_WERROR)
    list(REMOVE_ITEM REHOME_WARNINGS -Werror)
endif()

# Only the generated sources: clang-tidy needs them before it can read the hand-written ones (tests/lint/tidy).
add_custom_target(generated)

# What every target is compiled with. GENERATED: code that protoc wrote, which casts const away.
function(rehome_compile target)
    cmake_parse_arguments(PARSE_ARGV 1 arg "GENERATED;PURE" "" "")
    target_include_directories(${target} PUBLIC ${REHOME_SOURCE_DIR} ${PROJECT_BINARY_DIR})
    target_compile_options(${target} PRIVATE ${REHOME_WARNINGS} -fno-omit-frame-pointer
                                             -ffile-prefix-map=${REHOME_SOURCE_DIR}=./)
    target_compile_options(${target} PRIVATE $<$<CONFIG:RelWithDebInfo,None>:${REHOME_OPTIMISE}>)
    if(arg_GENERATED)
        target_compile_options(${target} PRIVATE -Wno-cast-qual)
    endif()
    if(NOT arg_PURE)
        target_compile_definitions(${target} PRIVATE _GNU_SOURCE)
    endif()
    if(REHOME_SLOW_ASSERTS)
        target_compile_definitions(${target} PRIVATE REHOME_SLOW_ASSERTS)
    endif()
    if(REHOME_PLANTS)
        target_compile_definitions(${target} PRIVATE REHOME_PLANTS)
    endif()
    if(REHOME_SANITIZE)
        target_compile_options(${target} PRIVATE -fsanitize=address,undefined -fno-sanitize-recover=all)
        target_link_options(${target} PUBLIC -fsanitize=address,undefined)
    endif()
    if(REHOME_FUZZ)
        target_compile_options(${target} PRIVATE -fsanitize=fuzzer-no-link)
    endif()
    if(REHOME_COVERAGE)
        target_compile_options(${target} PRIVATE --coverage)
        target_link_options(${target} PUBLIC --coverage)
    endif()
endfunction()

function(rehome_link target)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "USES;PACKAGES")
    foreach(name IN LISTS arg_USES)
        target_link_libraries(${target} PUBLIC rehome_${name})
    endforeach()
    foreach(name IN LISTS arg_PACKAGES)
        target_link_libraries(${target} PUBLIC PkgConfig::${name})
    endforeach()
endfunction()

# Fail on arguments that no keyword took, such as a misspelt keyword.
macro(rehome_no_leftovers)
    if(arg_UNPARSED_ARGUMENTS)
        message(FATAL_ERROR "${name}: what is `${arg_UNPARSED_ARGUMENTS}`?")
    endif()
endmacro()

# proto/x.proto becomes "proto/x.pb-c.h" and a library of its own, because generated code has looser warnings.
# An import in a .proto file is written from the root of the repository, as an #include is.
function(rehome_generated target)
    file(RELATIVE_PATH folder ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
    list(TRANSFORM ARGN PREPEND ${folder}/ OUTPUT_VARIABLE protos)
    list(TRANSFORM protos PREPEND ${PROJECT_SOURCE_DIR}/ OUTPUT_VARIABLE sources)
    set(generated "")
    foreach(proto IN LISTS protos)
        cmake_path(REPLACE_EXTENSION proto pb-c OUTPUT_VARIABLE stem)
        set(out ${PROJECT_BINARY_DIR}/${stem})
        add_custom_command(
            OUTPUT ${out}.c ${out}.h
            COMMAND ${PROTOC} --plugin=protoc-gen-c=${PROTOC_GEN_C} --proto_path=. --c_out=${PROJECT_BINARY_DIR} ${proto}
            WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
            DEPENDS ${sources}
            COMMENT "protoc ${proto}"
            VERBATIM)
        list(APPEND generated ${out}.c ${out}.h)
    endforeach()
    add_custom_target(${target}_generated DEPENDS ${generated})
    add_dependencies(generated ${target}_generated)
    add_library(${target}_pb STATIC ${generated})
    add_dependencies(${target}_pb ${target}_generated)
    rehome_compile(${target}_pb PURE GENERATED)
    target_link_libraries(${target}_pb PUBLIC PkgConfig::protobuf-c)
    target_link_libraries(${target} PUBLIC ${target}_pb)
endfunction()

# Embed a file in a program: sets `out_variable` to a generated source, for SOURCES. That source defines
# `const char symbol[]`, the file's bytes and a NUL, and `const size_t symbol_size`, which does not count the NUL.
function(rehome_embed out_variable symbol file)
    cmake_path(ABSOLUTE_PATH file)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
    file(READ ${file} bytes HEX)
    # Character constants, because C guarantees only 4095 bytes for a string literal, and the machines' GCC has no #embed.
    string(REGEX REPLACE "(..)" "'\\\\x\\1'," bytes "${bytes}")

    set(source ${CMAKE_CURRENT_BINARY_DIR}/${symbol}.c)
    file(CONFIGURE OUTPUT ${source} @ONLY CONTENT [[
#include <stddef.h>
const char @symbol@[] = {@bytes@ 0};
const size_t @symbol@_size = sizeof @symbol@ - 1;
]])
    set(${out_variable} ${source} PARENT_SCOPE)
endfunction()

function(rehome_library name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "PURE" "" "SOURCES;PROTO;USES;PACKAGES")
    rehome_no_leftovers()
    set(target rehome_${name})
    add_library(${target} STATIC ${arg_SOURCES})
    if(arg_PURE)
        rehome_compile(${target} PURE)
    else()
        rehome_compile(${target})
    endif()
    rehome_link(${target} USES ${arg_USES} PACKAGES ${arg_PACKAGES})
    if(arg_PROTO)
        rehome_generated(${target} ${arg_PROTO})
    endif()
endfunction()

# Everything but tests.
add_custom_target(programs)

function(rehome_program name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "DESTINATION" "SOURCES;USES;PACKAGES")
    rehome_no_leftovers()
    if(NOT arg_DESTINATION)
        set(arg_DESTINATION ${CMAKE_INSTALL_BINDIR})
    endif()
    set(target rehome_program_${name})
    add_executable(${target} ${arg_SOURCES})
    set_target_properties(${target} PROPERTIES OUTPUT_NAME ${name})
    rehome_compile(${target})
    target_compile_definitions(${target} PRIVATE REHOME_VERSION="${PROJECT_VERSION}")
    rehome_link(${target} USES ${arg_USES} PACKAGES ${arg_PACKAGES})
    add_dependencies(programs ${target})
    install(TARGETS ${target} DESTINATION ${arg_DESTINATION})
endfunction()

# rehome_unit(KIND "what it is"): the unit of the daemon rehome-KIND.
function(rehome_unit kind what)
    set(REHOME_KIND ${kind})
    set(REHOME_WHAT ${what})
    cmake_path(ABSOLUTE_PATH REHOME_DAEMON_DIR BASE_DIRECTORY ${CMAKE_INSTALL_PREFIX})
    set(unit ${PROJECT_BINARY_DIR}/deploy/systemd/rehome-${kind}@.service)
    configure_file(${PROJECT_SOURCE_DIR}/deploy/systemd/rehome-daemon@.service.in ${unit} @ONLY)
    install(FILES ${unit} DESTINATION ${REHOME_UNIT_DIR})
endfunction()

# Code that several tests share. They name it under USES.
function(rehome_fixture name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES;USES;PACKAGES")
    rehome_no_leftovers()
    set(target rehome_${name})
    add_library(${target} STATIC ${arg_SOURCES})
    # tests/lint/symbols.py takes every librehome_*.a for a part of the product.
    set_target_properties(${target} PROPERTIES OUTPUT_NAME fixture_${name})
    set(REHOME_OPTIMISE -Og)
    rehome_compile(${target})
    rehome_link(${target} USES ${arg_USES} PACKAGES ${arg_PACKAGES})
endfunction()

# The programs of the tests that run on the release build: in ./check, and in CI.
add_custom_target(quick-tests)
add_custom_target(slowest-tests)

# There are over 300 programs of tests, and most link much of the product. mold does that several times as fast as ld.
find_program(MOLD mold)

# rehome_test_program(TARGET SOURCE…): a test spends its time in the product, so its own code is not worth optimising.
function(rehome_test_program target)
    add_executable(${target} ${ARGN})
    rehome_compile(${target})
    # The last option counts, also against the flags of a preset.
    target_compile_options(${target} PRIVATE -O0)
    # Each test is a process, and loading the libraries that it does not call would take longer than most tests.
    target_link_options(${target} PRIVATE LINKER:--as-needed)
    if(MOLD)
        set_target_properties(${target} PROPERTIES LINKER_TYPE MOLD)
    endif()
endfunction()

# Builds tests/unit/FOLDER/test_NAME.c, where FOLDER is the one that calls this.
# One binary per module, each of its tests in a process of its own: the names are read from the source,
# and the binary runs the one that its argument names (tests/unit/unit.h).
#
# A test that computes for over two seconds is SLOW: ./check leaves it to CI, which runs it with the sanitizers. One that would
# take half a minute with those is SLOWEST, and runs without them. LONG ones are left to the part `damage` of ./check --long.
# All these run at idle priority, so they must have no deadline of their own.
# Each word is how some tests' names go on after `test_NAME__`; `.` stands for all that no slower list has.
function(rehome_test name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "TIMEOUT" "SOURCES;USES;PACKAGES;SLOW;SLOWEST;LONG")
    rehome_no_leftovers()
    if(NOT BUILD_TESTING)
        return()
    endif()
    if(NOT arg_TIMEOUT)
        set(arg_TIMEOUT 30)
    endif()
    file(RELATIVE_PATH folder ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
    set(source ${PROJECT_SOURCE_DIR}/tests/unit/${folder}/test_${name}.c)
    set(target test_${name})
    rehome_test_program(${target} ${source} $<TARGET_OBJECTS:unit_main> ${arg_SOURCES})
    rehome_link(${target} USES ${arg_USES} PACKAGES cmocka ${arg_PACKAGES})

    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
    file(READ ${source} text)
    string(REGEX MATCHALL "\nTEST(_WITH)?\\([ \n]*[A-Za-z0-9_]+" tests "${text}")
    if(NOT tests)
        message(FATAL_ERROR "${source}: no `TEST(test_${name}__…)` in it")
    endif()
    list(TRANSFORM tests REPLACE ".*[( \n]" "")
    foreach(test IN LISTS tests)
        if(NOT test MATCHES "^test_${name}__.")
            message(FATAL_ERROR "${source}: `${test}` does not begin with test_${name}__")
        endif()
        add_test(NAME ${test} COMMAND ${target} ${test} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    endforeach()
    # COST starts the tests with long timeouts first, so that none of them runs alone at the end.
    set_tests_properties(${tests} PROPERTIES TIMEOUT ${arg_TIMEOUT} COST ${arg_TIMEOUT} LABELS unit
                         SKIP_REGULAR_EXPRESSION "\\[  SKIPPED \\]")

    foreach(pace LONG SLOWEST SLOW)
        foreach(words IN LISTS arg_${pace})
            set(named ${tests})
            list(FILTER named INCLUDE REGEX "^test_${name}__${words}")
            if(NOT named)
                message(FATAL_ERROR "${source}: ${pace} names test_${name}__${words}…, but no test begins so")
            endif()
            string(TOLOWER ${pace} label)
            set_tests_properties(${named} PROPERTIES LABELS ${label} TIMEOUT 1200)
            list(REMOVE_ITEM tests ${named})
        endforeach()
    endforeach()
    if(tests)
        add_dependencies(quick-tests ${target})
    endif()
    if(arg_SLOWEST)
        add_dependencies(slowest-tests ${target})
    endif()
endfunction()

# tests/bench/bench_NAME.c: a measurement, run by hand.
function(rehome_bench name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "SOURCES;USES;PACKAGES")
    rehome_no_leftovers()
    if(NOT BUILD_TESTING)
        return()
    endif()
    set(target bench_${name})
    add_executable(${target} ${PROJECT_SOURCE_DIR}/tests/bench/bench_${name}.c ${arg_SOURCES})
    rehome_compile(${target})
    rehome_link(${target} USES ${arg_USES} PACKAGES ${arg_PACKAGES})
endfunction()

# Builds tests/fuzz/fuzz_NAME.c; its corpus is tests/fuzz/corpus/NAME and the folders of CORPUS. With libFuzzer it is a
# program to run by hand, and `fuzz_NAME.corpus` beside it lists the folders. Without, it is a test over the corpus and
# SEEDS further inputs, which are random or mutated from the corpus.
function(rehome_fuzz name)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "SEEDS" "SOURCES;USES;PACKAGES;CORPUS")
    rehome_no_leftovers()
    if(NOT BUILD_TESTING)
        return()
    endif()
    set(target fuzz_${name})
    set(corpus ${arg_CORPUS})
    if(EXISTS ${PROJECT_SOURCE_DIR}/tests/fuzz/corpus/${name})
        list(PREPEND corpus tests/fuzz/corpus/${name})
    endif()
    rehome_test_program(${target} ${PROJECT_SOURCE_DIR}/tests/fuzz/fuzz_${name}.c ${arg_SOURCES})
    rehome_link(${target} USES ${arg_USES} PACKAGES ${arg_PACKAGES})
    if(REHOME_FUZZ)
        target_link_options(${target} PRIVATE -fsanitize=fuzzer)
        if(NOT TARGET fuzz)
            add_custom_target(fuzz)
        endif()
        add_dependencies(fuzz ${target})
        list(JOIN corpus "\n" lines)
        file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/${target}.corpus "${lines}\n")
        return()
    endif()
    rehome_link(${target} USES fuzz_replay)
    add_test(NAME fuzz__${name} COMMAND ${target} ${corpus} --seeds ${arg_SEEDS}
             WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    set_tests_properties(fuzz__${name} PROPERTIES TIMEOUT 120 LABELS fuzz)
endfunction()

# Install everything that is not a program. The manual pages are generated from --help at install time.
function(rehome_install)
    install(FILES README.md CHANGELOG.md LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR})
    install(DIRECTORY deploy/topologies deploy/scenarios deploy/lessons deploy/experiments deploy/grafana DESTINATION ${CMAKE_INSTALL_DATADIR}/rehome)
    install(DIRECTORY deploy/faults DESTINATION ${CMAKE_INSTALL_DATADIR}/rehome USE_SOURCE_PERMISSIONS)
    install(PROGRAMS deploy/nightly DESTINATION ${CMAKE_INSTALL_DATADIR}/rehome)
    install(FILES deploy/completion/rehome DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
    install(PROGRAMS deploy/systemd/hold DESTINATION ${REHOME_DAEMON_DIR})
    install(FILES deploy/systemd/rehome.target DESTINATION ${REHOME_UNIT_DIR})
    install(FILES deploy/systemd/rehome.catalog DESTINATION lib/systemd/catalog)
    install(FILES deploy/systemd/rehome.sysusers DESTINATION lib/sysusers.d RENAME rehome.conf)
    install(FILES deploy/systemd/rehome.tmpfiles DESTINATION lib/tmpfiles.d RENAME rehome.conf)
    install(FILES deploy/systemd/rehome.sysctl DESTINATION lib/sysctl.d RENAME 50-rehome.conf)
    rehome_unit(node "Unified CM node")
    rehome_unit(pg "Peripheral Gateway side")
    rehome_unit(icm "central controller side")
    rehome_unit(fleet "phones, agents and gateways")
    rehome_unit(desktop "desktop or administration server")
    rehome_unit(recorder "recorder")

    foreach(page rehome.1 rehome-node.8)
        cmake_path(GET page STEM program)
        string(REGEX REPLACE ".*\\." "" section ${page})
        install(CODE "
            set(page \"${PROJECT_BINARY_DIR}/${page}\")
            execute_process(COMMAND \"${PROJECT_SOURCE_DIR}/deploy/man/generate\"
                \"$<TARGET_FILE:rehome_program_${program}>\" \${page} RESULT_VARIABLE failed)
            if(failed)
                message(WARNING \"there is no ${page}: making it takes python3\")
            else()
                file(INSTALL \${page} DESTINATION \"\${CMAKE_INSTALL_PREFIX}/${CMAKE_INSTALL_MANDIR}/man${section}\")
            endif()")
    endforeach()
    install(PROGRAMS deploy/vagrant/power deploy/vagrant/ssh-config deploy/vagrant/topology
        DESTINATION ${CMAKE_INSTALL_DATADIR}/rehome/vagrant)
    install(FILES deploy/vagrant/dot DESTINATION ${CMAKE_INSTALL_DATADIR}/rehome/vagrant)
endfunction()
