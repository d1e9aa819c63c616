/* trimmed: what stands in for the oldest pieces of a cluster's event files and call logs, once they
 * are gone (docs/development/long-runs.md). The cut is where the remaining events begin.
 *
 * proc/trimmed.jsonl has one line that describes the cut, and then the carried events
 * (carried_events.h).
 * It is replaced atomically, and only then are the bytes before its offsets punched out of the
 * files. A file thus keeps its length and its offsets, and a trim may be killed at any moment. */
#ifndef CLUSTER_JUDGE_STORE_TRIMMED_H
#define CLUSTER_JUDGE_STORE_TRIMMED_H

#include "cluster/judge/check/check.h"
#include "cluster/judge/store/runfile.h"

#define TRIMMED_FILE      "trimmed.jsonl"
#define TRIMMED_SQL_LEN   512
#define TRIMMED_STAMP_LEN 24

struct trimmed {
    int64_t trims;     /* how many there were, in all lives of the cluster */
    int64_t began_us;  /* the start of the life that the following fields are about */
    int64_t cut_us;    /* 0: only earlier lives were trimmed */
    int64_t judged_us; /* the findings cover the life until then; the judges resume there */
    int64_t began_wall_us, cut_wall_us;
    bool earlier_lives; /* the files had lines of earlier lives, and all of those are gone */
    json_t *offsets;    /* {"sub1/events.jsonl": where the lines that are left begin} */
    struct check_result findings[CHECK_FINDINGS_MAX];
    size_t findings_n;
    struct event *carried;
    size_t carried_n;
};

/* One for a cluster that was never trimmed. */
struct trimmed *trimmed_new(void);
/* NULL is fine. */
void trimmed_free(struct trimmed **t);
/* Read the file in a cluster's folder `proc`; with a topology, its carried events too. `*ret` is
 * NULL if there is no such file. Errors: ERR_IO, ERR_CORRUPT, ERR_VERSION. */
MUST_CHECK enum err trimmed_read(const char *procs, const struct topology *topology_or_null,
                                 struct trimmed **ret);
/* The first line of the file, without its newline; the caller frees it. */
char *trimmed_head(const struct trimmed *t);
/* Where the lines of a file such as "sub1/events.jsonl" begin; `t` may be NULL. */
int64_t trimmed_offset(const struct trimmed *t, const char *name);
/* The first offset at or after `offset` that was not punched out of the file. */
int64_t trimmed_skip(int fd, int64_t offset);
/* "2026-11-23T20:15:00Z" */
const char *trimmed_stamp(int64_t wall_us, char ret[TRIMMED_STAMP_LEN]);

/* runfile_follow for a cluster's folder that may be trimmed, also while this reads. The run file
 * then has exactly the carried events and all after the cut. Errors as both of those functions. */
MUST_CHECK enum err trimmed_collect(struct runfile *r, const struct topology *topology,
                                    const char *cluster_dir);
/* The same for the run file of a live page, from the folder `proc`. Its events keep their ids and
 * are not read again, unless it was behind the cut. Carried events get ids up to 0. Following a
 * trim may take several calls, so that none of them takes long. */
MUST_CHECK enum err trimmed_follow(struct runfile *r, const struct topology *topology,
                                   const char *procs);
/* Whether there is a trim that the run file has not followed to its end. */
bool trimmed_is_ahead(struct runfile *r, const char *procs);
/* Add the carried events and the description to a run file that has nothing before the cut. */
MUST_CHECK enum err trimmed_keep(struct runfile *r, const struct trimmed *t);
/* The number of the last trim that the run file followed, and of the last at which it was read
 * anew; 0: none. After an error `*ret` is unchanged. */
MUST_CHECK enum err trimmed_followed(struct runfile *r, int64_t *ret);
MUST_CHECK enum err trimmed_read_anew(struct runfile *r, int64_t *ret);

/* The description in a run file; NULL if nothing of the life since `began_us` was trimmed. */
MUST_CHECK enum err trimmed_of_run(struct runfile *r, int64_t began_us, struct trimmed **ret);
/* Tell a history where to resume, and lend it the findings. `t` may be NULL. */
void trimmed_describe(const struct trimmed *t, struct history *h);
/* An SQL clause for the call records that the judges still need; "" if `t` is NULL. */
const char *trimmed_records(const struct trimmed *t, char ret[TRIMMED_SQL_LEN]);
/* The same for a run file whose events end at a moment. */
const char *trimmed_records_until(const struct trimmed *t, int64_t until_wall_us,
                                  char ret[TRIMMED_SQL_LEN]);

#endif
