/* run_clock: the clock offsets of the machines of a recording, as its run file stores them. Events
 * and legs are converted to one clock before they are recorded. Call records are under a checksum,
 * so they keep the writer's timestamps and are converted when they are read. */
#ifndef CLUSTER_JUDGE_READER_RUN_CLOCK_H
#define CLUSTER_JUDGE_READER_RUN_CLOCK_H

#include "cluster/judge/reader/life_clocks.h"
#include "cluster/judge/store/runfile.h"

#define RUN_CLOCKS_MAX 128

/* One boot of a machine, named after its process. */
struct run_clock {
    char name[NAME_LEN];
    int64_t shift_us; /* added to its monotonic clock to get the recording's */
    int64_t wall_shift_us;
    int64_t known_to_us; /* half of the quickest round trip */
    uint32_t samples;
};

/* How a machine left the time of the others, because it was suspended or restored. */
struct run_clock_jump {
    int64_t from_us, until_us; /* spans all jumps of its clock, and the wrong times after them */
    int64_t lost_us;           /* by the longest jump; negative: the recording's clock lost it */
    bool went_back;            /* it returned to a moment that it had passed */
};

struct run_clocks {
    struct life_clocks_clock here; /* of the judging machine, which times the run's start and end */
    uint64_t away; /* 1 << proc.v: machines silent at the end, for no known reason */
    uint32_t n;    /* 0: all was recorded on one machine */
    struct run_clock at[RUN_CLOCKS_MAX];
    struct margin margins[PROCS_MAX + 1]; /* by proc.v */
    struct run_clock_jump jumps[PROCS_MAX + 1];
};

MUST_CHECK enum err run_clock_keep(struct runfile *runfile, const struct run_clocks *clocks);
/* Store the clocks in RUN_DIR/run.db. Errors: ERR_IO, ERR_VERSION. */
MUST_CHECK enum err run_clock_store(const char *run_dir, const struct topology *topology,
                                    const struct run_clocks *clocks);
void run_clock_read(struct runfile *runfile, struct run_clocks *ret);
/* The correction to add to a machine's timestamps; 0 for an unknown machine. */
int64_t run_clock_wall_shift(const struct run_clocks *clocks, const char *name);
/* How far a machine's converted times may be off at first; 0 for an unknown machine. */
int64_t run_clock_error(const struct run_clocks *clocks, const char *name);

/* A margin as text: its start, and then the length and the error of each step. */
const char *run_clock_margin_text(const struct margin *m, char ret[RUNFILE_META_LEN]);
/* Read that text, as far as it is valid. */
void run_clock_margin_parse(const char *text, struct margin *ret);
/* The same for a jump. A text that is not valid gives none. */
const char *run_clock_jump_text(const struct run_clock_jump *jump, char ret[RUNFILE_META_LEN]);
struct run_clock_jump run_clock_jump_parse(const char *text);

#endif
