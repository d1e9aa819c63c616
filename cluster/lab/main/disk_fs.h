/* disk_fs: a disk that can be broken: a file system in user space that is mounted over the folder
 * of a process and forwards every operation to it.
 *
 * The files stay where they are, so a cluster may be started with and without such disks in turn.
 * Faults spare the files that only record a run (events, log, pid). */
#ifndef CLUSTER_LAB_MAIN_DISK_FS_H
#define CLUSTER_LAB_MAIN_DISK_FS_H

#include <stdint.h>
#include <sys/ioctl.h>

/* The argument of the ioctl on the folder that sets a fault. */
struct disk_fs_order {
    int32_t fault;      /* the new fault; FAULT_NONE heals; FAULT_POWER acts once */
    int32_t pid;        /* result: the pid of the FUSE server */
    int64_t refused;    /* result: writes that failed since the previous order */
    int64_t latency_us; /* of FAULT_DISK_SLOW */
};
#define DISK_FS_ORDER _IOWR('r', 1, struct disk_fs_order)

/* Mount the disk and serve it in the background. Prints any error and returns the exit code. */
int disk_fs_serve(const char *folder);

#endif
