/* proc_folder: reads and changes the files in the folder of a process, on this machine or another.
 *
 * A job is a list of files or of steps, so it is written once for both. Another machine may run an
 * earlier release, so the work there is done by its shell. */
#ifndef CLUSTER_LAB_HOST_PROCESS_PROC_FOLDER_H
#define CLUSTER_LAB_HOST_PROCESS_PROC_FOLDER_H

#include "cluster/lab/host/workdir/workdir.h"

#define PROC_FOLDER_FILES_MAX 16
#define PROC_FOLDER_STEPS_MAX 12

struct proc_folder_file {
    const char *name;
    uint32_t tail; /* so many bytes are read from its end; 0: only whether it exists */
};

/* What was found, in the order of the files. Only a file that is known to be missing is missing. */
struct proc_folder_view {
    bool answered;
    bool log_is_behind; /* raft_reached_is_ahead, for a node */
    struct {
        bool exists;
        char *text; /* a NUL follows the `n` bytes; NULL unless the folder has answered */
        size_t n;
    } at[PROC_FOLDER_FILES_MAX];
};

/* Read the same files of several processes, but not on machines that have just failed to answer.
 * `ret[v]` is for the process v, and needs proc_folder_view_deinit. */
void proc_folder_read(const struct cluster *c, uint64_t procs, const struct proc_folder_file *files,
                      uint32_t n, struct proc_folder_view ret[PROCS_MAX + 1]);
/* Read those of one process, whose machine must answer. Prints any error. */
MUST_CHECK int proc_folder_read_one(const struct cluster *c, struct proc_id id,
                                    const struct proc_folder_file *files, uint32_t n,
                                    struct proc_folder_view *ret);
void proc_folder_view_deinit(struct proc_folder_view *view);

enum proc_folder_verb {
    PROC_FOLDER_WRITE,  /* `file` gets the text `with`, atomically */
    PROC_FOLDER_MAKE,   /* `file` is made as a folder, unless it exists */
    PROC_FOLDER_REMOVE, /* `file` need not exist */
    PROC_FOLDER_MOVE,   /* `file`, if it exists, takes the place of the file or folder `with` */
    PROC_FOLDER_SWEEP,  /* state_sweep into `file`: all but `with`, and the stamp last */
};

struct proc_folder_job {
    uint32_t n;
    struct proc_folder_step {
        enum proc_folder_verb verb;
        const char *file, *with; /* borrowed; without any ' */
    } at[PROC_FOLDER_STEPS_MAX];
};

void proc_folder_add(struct proc_folder_job *job, enum proc_folder_verb verb, const char *file,
                     const char *with);
/* Take the steps in order, each durably, up to the first that fails. The folder is made if need be.
 * Prints any error; `what` completes "cannot …". */
MUST_CHECK int proc_folder_change(const struct cluster *c, struct proc_id id,
                                  const struct proc_folder_job *job, const char *what);

#endif
