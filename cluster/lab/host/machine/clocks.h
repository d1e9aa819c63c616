/* clocks: by how much the clocks of other machines differ from those of this one.
 *
 * A program on the machine answers each line with its monotonic and its wall clock. Of many round
 * trips the fastest is used; half its duration is the offset's uncertainty, and an offset below
 * that counts as zero. The monotonic clock restarts with each boot, so each boot of a machine has
 * its own entry, identified by the boot time. A container that restarts keeps its host's clocks, so
 * it keeps its entry, which notes the restart. Clocks run at different rates, so the monotonic one
 * is measured again and again (clock_drift.h). */
#ifndef CLUSTER_LAB_HOST_MACHINE_CLOCKS_H
#define CLUSTER_LAB_HOST_MACHINE_CLOCKS_H

#include "cluster/lab/host/machine/clock_drift.h"
#include "cluster/lab/host/workdir/workdir.h"

#define CLOCKS_MAX     128
#define CLOCKS_SAMPLES 15

struct clocks_one {
    char name[NAME_LEN];
    int64_t boot_us;  /* the machine's boot time: its wall clock when its monotonic one was 0 */
    int64_t here_us;  /* this machine's boot_us at the time of measurement */
    int64_t there_us; /* its monotonic clock at that time; not stored */
    int64_t boot_id;  /* as in struct clock_drift_measurement; not stored */
    int64_t shift_us; /* add to its monotonic clock to get ours */
    int64_t wall_shift_us; /* the same for its wall clock */
    int64_t known_to_us;   /* the uncertainty of both shifts */
    uint32_t samples;
    int64_t init;         /* the start time of its process 1, in clock ticks; 0: not known */
    int64_t restarted_us; /* its monotonic time when a new process 1 was last seen; 0: never */
};

/* The latest start of a process, which clocks_line carries from line to line. All 0 at first. */
struct clocks_life {
    int64_t boot_us;  /* the boot time of its machine */
    int64_t began_us; /* on the machine's monotonic clock */
};

struct clocks {
    uint32_t n;
    struct clocks_one at[CLOCKS_MAX];
    struct clock_drift drift; /* of the machine whose times are to be converted */
};

/* The age in seconds, times the slowdown, at which a clock is measured again. */
enum clocks_age {
    CLOCKS_AGE_ANY = 0,    /* before a verdict, which must know of a jump that has just happened */
    CLOCKS_AGE_USUAL = 10, /* in the background, so that no command has to */
    CLOCKS_AGE_MAX = 14,   /* before times are converted */
};

/* Read the stored clock measurements of a cluster's machines. */
void clocks_read(const struct cluster *c, struct clocks *ret);
/* The same with the drift of one machine, for converting its times. */
void clocks_read_for(const struct cluster *c, const char *name, struct clocks *ret);
/* Fill in the margin and the jump of a process, both since `rehome up`. */
void clocks_describe(const struct cluster *c, struct proc_id id, struct run_clocks *ret);
/* Note that a machine's files show an earlier state than they did before. Prints any error. */
MUST_CHECK int clocks_note_went_back(const struct cluster *c, struct proc_id id);
/* Whether the last measurement of a machine has reached this age. */
bool clocks_are_due(const struct cluster *c, struct proc_id id, enum clocks_age age);
/* Measure such a machine again. If it does not answer, its margin grows. Prints any other error. */
MUST_CHECK int clocks_measure_again(const struct cluster *c, struct proc_id id);
/* Measure and store the clocks of one machine (none: all). Warns of machines that cannot be
 * measured or are far from the others, but still returns OUTCOME_DONE. */
MUST_CHECK int clocks_measure(const struct cluster *c, struct proc_id one_or_none, bool quiet);
/* Whether a machine has not rebooted since its clocks were measured; `answer` is its reply to a
 * clock query. */
bool clocks_same_boot(const struct cluster *c, const char *name, const char *answer);
/* Note the start time of a machine's process 1, which was read along with the clock query. */
MUST_CHECK int clocks_note_init(const struct cluster *c, const char *name, const char *answer,
                                int64_t init);
/* The entry of machine `name` whose boot time is nearest to `boot_us`, the difference between its
 * two clocks when the data was written; NULL: none. */
const struct clocks_one *clocks_of(const struct clocks *clocks, const char *name, int64_t boot_us);

/* Convert a machine's uptime in seconds, "81387.43", to our clock. Returns `since_us` unless the
 * result lies between `since_us` and `until_us`. */
int64_t clocks_from_uptime(const struct clocks *clocks, const char *name, const char *uptime,
                           int64_t since_us, int64_t until_us);
/* An entry from one round trip: the machine read its two clocks between our `before_us` and
 * `after_us`. `boot_us` is our own boot time. */
struct clocks_one clocks_sample(int64_t before_us, int64_t after_us, int64_t there_us,
                                int64_t there_wall_us, int64_t boot_us);
/* Add an entry. If that boot has one already, the old entry stays, because times were converted
 * with it; it is replaced only if this machine has rebooted since. false: there is no room. */
bool clocks_add(struct clocks *clocks, const struct clocks_one *one);
/* Keep the entry with the smaller uncertainty in `best`, and add up the sample counts. */
void clocks_better(struct clocks_one *best, const struct clocks_one *sample);
/* A line of events.jsonl or calls.log converted to our clocks; freed by the caller. NULL: it is to
 * be left as it is.
 *
 * All lines of one run of a process use the entry of the boot in which it started, even if the wall
 * clock jumps. The first start after each boot of the machine gets the text OUTSIDE_BOOT. */
char *clocks_line(const struct clocks *clocks, const char *name, const char *line, size_t length,
                  struct clocks_life *life);

#endif
