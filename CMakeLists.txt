# rehome: one static library per floor and per role, linked downward only (docs/style.md).
#
# A folder has a CMakeLists.txt of its own, which names its sources and its tests; the functions are in
# deploy/cmake/rehome.cmake. A folder that does not exist yet is passed over, so that the list below can be the whole plan.
cmake_minimum_required(VERSION 3.25)
project(rehome VERSION 0.1.0 DESCRIPTION "A contact-centre cluster to break on purpose" LANGUAGES C)

option(BUILD_TESTING "build the tests, too" ON)
enable_testing()
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/deploy/cmake)
include(GNUInstallDirs)
include(packages)
include(rehome)

# Floor 0: the toolbox.
rehome_folder(node/base)
# Floor 1: the wire.
rehome_folder(proto)
# Floor 2: what the nodes agree on.
rehome_folder(cluster/registry)
rehome_folder(cluster/replica)
rehome_folder(node/station)
rehome_folder(node/hub)
# What SQLite answers, for all who keep something in it.
rehome_folder(node/database)
# Floor 3: the roles; they meet only in messages.
rehome_folder(node/role/callmanager)
rehome_folder(node/role/ctimanager)
rehome_folder(node/role/pg)
rehome_folder(node/role/icm)
rehome_folder(node/role/phone)
rehome_folder(node/role/gateway)
rehome_folder(node/role/agent)
rehome_folder(node/role/queue)
# Floor 4: which roles make one process.
rehome_folder(node/process)
# Floor 5: the worlds, the judges, breaking and recording.
rehome_folder(node/runtime)
rehome_folder(cluster/fault)
rehome_folder(cluster/check)
rehome_folder(cluster/sim)
rehome_folder(cluster/record)
# Floor 6: the live page.
rehome_folder(cluster/live)
# Floor 7: programs and tests.
rehome_folder(node/main)
rehome_folder(cluster/control)
if(BUILD_TESTING)
    rehome_folder(tests)
endif()

rehome_install()
