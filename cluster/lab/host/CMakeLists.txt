# The subfolders are one library, because they call each other (docs/development/architecture.md).
rehome_library(host
    SOURCES
        address/address.c
        address/loopback.c
        address/sip_address.c
        backend/backend.c
        backend/backend_local.c
        backend/backend_netns.c
        backend/backend_ssh.c
        backend/privileges.c
        backend/rootless.c
        backend/script.c
        disk/controller_wait.c
        disk/disk_case.c
        disk/disk_look.c
        disk/disk_loss.c
        disk/disk_plan.c
        disk/disk_witness.c
        disk/start_mark.c
        machine/clock_drift.c
        machine/clocks.c
        machine/deploy.c
        machine/fetch.c
        machine/firewall.c
        machine/knock.c
        machine/machines.c
        machine/ssh_path.c
        process/build_id.c
        process/old_peer.c
        process/proc.c
        process/proc_folder.c
        process/proc_local.c
        process/proc_remote.c
        process/slowdown.c
        workdir/cluster_lock.c
        workdir/context.c
        workdir/disk_budget.c
        workdir/owner.c
        workdir/retry_note.c
        workdir/run_folder.c
        workdir/workdir.c
    USES terminal runtime_raft runtime config check text status store reader pieces live fault shell files)

rehome_test(backend_ssh USES host)
rehome_test(loopback USES host)
if(BUILD_TESTING)
    target_link_options(test_backend_ssh PRIVATE -Wl,--wrap=tick_now_us)
    target_link_options(test_loopback PRIVATE -Wl,--wrap=bind)
endif()
rehome_test(clocks USES host)
rehome_test(clock_drift USES host good_run TIMEOUT 120 SLOW a_week)
rehome_test(disk_case USES host)
rehome_test(disk_witness USES host)
rehome_test(proc USES host)
rehome_test(ssh_path USES host)
set_source_files_properties(workdir/workdir.c PROPERTIES COMPILE_DEFINITIONS REHOME_VERSION="${PROJECT_VERSION}")
