rehome_library(host
    SOURCES
        address.c
        backend.c
        backend_local.c
        backend_netns.c
        backend_ssh.c
        build_id.c
        clocks.c
        cluster_lock.c
        bundled_files.c
        context.c
        controller_wait.c
        deploy.c
        descendants.c
        disk_budget.c
        disk_case.c
        disk_look.c
        disk_loss.c
        disk_plan.c
        disk_witness.c
        clock_drift.c
        fetch.c
        fetchers.c
        firewall.c
        knock.c
        loopback.c
        machines.c
        out_file.c
        old_peer.c
        owner.c
        page_server.c
        privileges.c
        proc.c
        proc_folder.c
        proc_local.c
        proc_remote.c
        rootless.c
        run_folder.c
        script.c
        sip_address.c
        slowdown.c
        ssh_path.c
        start_mark.c
        state_copy.c
        retry_note.c
        user_output.c
        user_program.c
        workdir.c
    USES terminal runtime_raft runtime config check recording live fault shell)

rehome_test(backend_ssh USES host)
rehome_test(loopback USES host)
if(BUILD_TESTING)
    target_link_options(test_backend_ssh PRIVATE -Wl,--wrap=tick_now_us)
    target_link_options(test_loopback PRIVATE -Wl,--wrap=bind)
endif()
rehome_test(clocks USES host)
rehome_test(clock_drift USES host good_run TIMEOUT 120)
rehome_test(disk_case USES host)
rehome_test(disk_witness USES host)
rehome_test(proc USES host)
rehome_test(ssh_path USES host)
rehome_test(user_output USES host)
set_source_files_properties(workdir.c PROPERTIES COMPILE_DEFINITIONS REHOME_VERSION="${PROJECT_VERSION}")
