rehome_library(call_log
    SOURCES
        call_log.c
    USES base proto station
    PACKAGES jansson)

rehome_test(call_log USES base proto station call_log fake_world PACKAGES jansson)

# It calls whole_file, so its users name `runtime` after it: libraries of one layer cannot use each other.
rehome_library(runtime_raft
    SOURCES
        raft/raft_check.c
        raft/raft_disk.c
        raft/raft_era.c
        raft/raft_greeting.c
        raft/raft_image.c
        raft/raft_install.c
        raft/raft_metadata.c
        raft/raft_reached.c
        raft/raft_read.c
        raft/raft_stamp.c
        raft/raft_start.c
        raft/raft_tcp.c
        raft/raft_watch.c
    USES replica
    PACKAGES raft uv sodium)

rehome_library(runtime
    SOURCES
        datagrams.c
        driver.c
        identity.c
        media.c
        media_flows.c
        media_socket.c
        rtp.c
        sip_log.c
        cti_password.c
        sip_secrets.c
        spine.c
        spine_line.c
        wires.c
        os/cleanup.c
        os/ipv4.c
        os/journal.c
        os/listen.c
        os/log.c
        os/loop.c
        os/notify.c
        os/state.c
        os/std_fds.c
        os/whole_file.c
        os/zwatch.c
        store/logger.c
        store/outbox_db.c
        store/rescue.c
        store/store.c
        store/store_file.c
        store/store_mark.c
        store/store_outside.c
        store/store_pin.c
        zmq/certificate.c
        zmq/curve_keys.c
        zmq/dialler.c
        zmq/link.c
        zmq/listener.c
        zmq/sockets.c
        zmq/zap.c
        zmq/zcontext.c
        zmq/zmonitor.c
        zmq/zpart.c
    USES base proto database hub
    PACKAGES uv zmq czmq sodium sqlite3 jansson systemd)

rehome_test(sip_secrets USES runtime config PACKAGES cyaml yaml)

# These run a real cluster in one loop.
rehome_test(raft_disk USES runtime_raft runtime raft_cluster TIMEOUT 60)
rehome_test(raft_greeting USES runtime_raft runtime)
rehome_test(raft_install USES runtime_raft runtime TIMEOUT 60)
rehome_test(raft_reached USES runtime_raft runtime PACKAGES uv TIMEOUT 60)
rehome_test(raft_tcp USES runtime_raft runtime raft_cluster TIMEOUT 60)
rehome_test(raft_watch USES runtime_raft runtime TIMEOUT 60)

rehome_test(listener USES runtime PACKAGES uv zmq TIMEOUT 60)
rehome_test(link USES runtime PACKAGES uv zmq TIMEOUT 60)

rehome_test(zcontext USES runtime)
rehome_test(identity USES runtime)
rehome_test(state USES runtime)
if(BUILD_TESTING)
    target_link_options(test_state PRIVATE -Wl,--wrap=fsync)
endif()
rehome_test(journal USES runtime)
rehome_test(curve_keys USES runtime)
rehome_test(logger USES runtime TIMEOUT 60)
rehome_test(loop USES runtime)
rehome_test(media USES runtime)
rehome_test(media_rtp USES runtime)
rehome_test(notify USES runtime)
rehome_test(outbox_db USES runtime)
rehome_test(store USES runtime TIMEOUT 60)
rehome_test(wires USES runtime PACKAGES uv TIMEOUT 60)

# These read back the events that the runtime writes.
rehome_test(driver USES runtime store PACKAGES uv zmq TIMEOUT 60)
rehome_bench(driver USES runtime PACKAGES uv zmq)
rehome_test(spine USES runtime store)
