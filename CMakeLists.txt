# rehome: one static library per layer and per role, linked downward only (docs/development/style.md).
#
# A folder has a CMakeLists.txt of its own, which names its sources and its tests; the functions are in
# deploy/cmake/rehome.cmake.
cmake_minimum_required(VERSION 3.25)
project(rehome VERSION 1.3.0 DESCRIPTION "A contact-centre cluster to break on purpose" LANGUAGES C)

option(BUILD_TESTING "build the tests, too" ON)
enable_testing()
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/deploy/cmake)
include(GNUInstallDirs)
include(packages)
include(rehome)

# Layer 0: the toolbox.
add_subdirectory(node/base)
# Layer 1: the wire.
add_subdirectory(proto)
# Layer 2: what the nodes agree on.
add_subdirectory(node/registry)
add_subdirectory(node/replica)
add_subdirectory(node/station)
add_subdirectory(node/hub)
# What SQLite answers, for all who keep something in it.
add_subdirectory(node/database)
# Layer 3: the roles and the edges; they meet only in messages.
add_subdirectory(node/role/callmanager)
add_subdirectory(node/role/ctimanager)
add_subdirectory(node/role/island)
add_subdirectory(node/role/pg)
add_subdirectory(node/role/icm)
add_subdirectory(node/role/phone)
add_subdirectory(node/role/gateway)
add_subdirectory(node/role/agent)
add_subdirectory(node/role/finesse)
add_subdirectory(node/edge/ged188)
add_subdirectory(node/edge/sip)
# Layer 4: which roles make one process.
add_subdirectory(node/process)
# Layer 5: the worlds, the judges, running programs, and recording.
add_subdirectory(node/config)
add_subdirectory(node/runtime)
add_subdirectory(cluster/shell)
add_subdirectory(cluster/fault) # layer 6, but the tests of cluster/check link it
add_subdirectory(cluster/check)
add_subdirectory(cluster/figures)
add_subdirectory(cluster/sim)
add_subdirectory(cluster/recording)
# Layer 6: reports and other static pages.
add_subdirectory(cluster/page)
# Layer 7: the live page.
add_subdirectory(cluster/live)
# Layer 8 and above: programs and tests.
add_subdirectory(node/main)
add_subdirectory(cluster/control)
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()

rehome_install()
