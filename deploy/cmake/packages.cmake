# The system's libraries. Each is found by pkg-config and gets a short name for PACKAGES in rehome.cmake.
find_package(PkgConfig REQUIRED)

function(rehome_package name module)
    pkg_check_modules(${name} REQUIRED IMPORTED_TARGET GLOBAL ${module})
endfunction()

# libraft before 0.17.1 can lose committed data (docs/development/adr/0001-libraft-from-backports.md).
rehome_package(raft "raft>=0.22.1")
rehome_package(uv libuv)
rehome_package(zmq libzmq)
rehome_package(czmq libczmq)
rehome_package(sodium libsodium)
rehome_package(protobuf-c libprotobuf-c)
rehome_package(sqlite3 sqlite3)
rehome_package(re libre)
rehome_package(jansson jansson)
rehome_package(microhttpd libmicrohttpd)
rehome_package(z zlib)
rehome_package(cyaml libcyaml)
rehome_package(yaml yaml-0.1)
rehome_package(archive libarchive)
rehome_package(smartcols smartcols)
rehome_package(systemd libsystemd)
rehome_package(fuse "fuse3>=3.14")
if(BUILD_TESTING)
    rehome_package(cmocka cmocka)
endif()

# libcsv has no file for pkg-config, so its target is made here, under the name that PACKAGES expects.
find_path(CSV_INCLUDE_DIR csv.h REQUIRED)
find_library(CSV_LIBRARY csv REQUIRED)
add_library(PkgConfig::csv UNKNOWN IMPORTED GLOBAL)
set_target_properties(PkgConfig::csv PROPERTIES IMPORTED_LOCATION ${CSV_LIBRARY}
                                                INTERFACE_INCLUDE_DIRECTORIES ${CSV_INCLUDE_DIR})

find_program(PROTOC protoc REQUIRED)
find_program(PROTOC_GEN_C protoc-gen-c REQUIRED)
