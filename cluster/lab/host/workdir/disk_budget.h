/* disk_budget: a cluster's disk budget for the command: set at `up`, and shown by `status` and
 * `runs`. cluster/chaos/verdict/trim.h keeps to it. */
#ifndef CLUSTER_LAB_HOST_WORKDIR_DISK_BUDGET_H
#define CLUSTER_LAB_HOST_WORKDIR_DISK_BUDGET_H

#include "cluster/judge/store/budget.h"
#include "cluster/judge/store/trimmed.h"
#include "cluster/lab/host/workdir/workdir.h"

#define DISK_BUDGET_FILES_MAX (2 * PROCS_MAX + 1)
#define DISK_BUDGET_NAME_LEN  (NAME_LEN + 16)
#define DISK_BUDGET_WHY_LEN   256
/* Call records, Raft and the next run need room beside the budget. */
#define DISK_BUDGET_RESERVE (250 * BUDGET_MB)

/* An event file or a call log. */
struct disk_budget_file {
    char name[DISK_BUDGET_NAME_LEN]; /* below `proc`: "sub1/events.jsonl" */
    bool legs;
    bool of_operator;
};

struct disk_budget_state {
    int64_t budget_bytes, used_bytes;
    int64_t free_bytes;                /* on the disk of the cluster's folder; -1: not known */
    int64_t cut_wall_us;               /* 0: nothing of this life was trimmed */
    char failed[DISK_BUDGET_WHY_LEN];  /* the checks that failed in the trimmed part, or "" */
    char warning[DISK_BUDGET_WHY_LEN]; /* or "" */
    const char *advice;                /* the command to type after the warning */
};

/* Returns how many there are. Some may not exist yet. */
size_t disk_budget_files(const struct cluster *c,
                         struct disk_budget_file ret[DISK_BUDGET_FILES_MAX]);
/* Write the budget of a life that has no events yet. `bytes` 0: that of the last life, or the
 * default. Prints any error. */
MUST_CHECK int disk_budget_begin_life(const struct cluster *c, int64_t bytes);
/* trimmed_read and its reverse for a cluster. They print any error. */
MUST_CHECK int disk_budget_read_trimmed(const struct cluster *c, bool carried,
                                        struct trimmed **ret);
MUST_CHECK int disk_budget_write_trimmed(const struct cluster *c, const struct trimmed *t);

void disk_budget_look(const struct cluster *c, struct disk_budget_state *ret);
json_t *disk_budget_json(const struct disk_budget_state *s);
/* "1.6 GB of 2.0 GB, trimmed before 2026-11-23T20:15:00Z" */
const char *disk_budget_text(const struct disk_budget_state *s, char *ret, size_t size);

/* A trim must write before it may free anything. Hold space back for that, if there is some. */
void disk_budget_hold_room(const struct cluster *c);

#endif
