# rehome: one static library for each folder, linked downward only (docs/development/style.md).
#
# A folder has a CMakeLists.txt of its own, which names its sources and its tests; the functions are in
# deploy/cmake/rehome.cmake.
#
# The lower version is that of Debian 13, whose machines build rehome for themselves (deploy/tools.txt).
cmake_minimum_required(VERSION 3.31...4.4)
project(rehome VERSION 2.1.0 DESCRIPTION "A contact-centre cluster to break on purpose" LANGUAGES C)

option(BUILD_TESTING "build the tests, too" ON)
enable_testing()
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/deploy/cmake)
include(GNUInstallDirs)
include(tools)
include(packages)
include(rehome)

add_subdirectory(node/base)
add_subdirectory(proto)

# What the nodes agree on, and what several roles share.
add_subdirectory(node/registry)
add_subdirectory(node/replica)
add_subdirectory(node/station)
add_subdirectory(node/hub)
add_subdirectory(node/database)

# The roles and the edges; they meet only in messages.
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

# The roles as processes, and those as daemons.
add_subdirectory(node/process)
add_subdirectory(node/config)
add_subdirectory(node/runtime)
add_subdirectory(node/main)

add_subdirectory(cluster)
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()

rehome_install()
