#include "cluster/lab/host/machine/clocks.h"

#include "cluster/judge/pieces/external_faults.h"
#include "cluster/judge/store/line.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/stamp.h"
#include "node/runtime/os/loop.h"

#include <fcntl.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define SAME_BOOT_US  INT64_C(2000000)
#define FAR_US        INT64_C(500000) /* warn of a wall clock that is this far from ours */
#define FILE_NAME     "ssh/clocks.json"
#define DRIFT_FILE    "ssh/%s.drift"
#define ANSWER_MS     20000
#define LOGIN_SLOW_MS 120000 /* a busy emulated machine can need a minute for an ssh login */
#define PROGRAM_LEN   (WORKDIR_PATH_MAX + 192)

/* The machine names its boot before it answers. A time namespace has a clock of its own. */
#define BOOT_WORD "boot "
#define BOOT_SCRIPT   \
    "echo " BOOT_WORD \
    "$(cat /proc/sys/kernel/random/boot_id /proc/self/timens_offsets 2>&- | cksum)"

void clocks_read(const struct cluster *c, struct clocks *ret)
{
    char path[WORKDIR_PATH_MAX];
    memset(ret, 0, sizeof *ret);
    workdir_path(c, path, sizeof path, FILE_NAME);
    json_t *list = json_load_file(path, 0, NULL);

    for (size_t i = 0; i < json_array_size(list) && ret->n < CLOCKS_MAX; i++) {
        const json_t *o = json_array_get(list, i);
        struct clocks_one *one = &ret->at[ret->n++];
        const char *name = json_string_value(json_object_get(o, "machine"));
        snprintf(one->name, sizeof one->name, "%s", name != NULL ? name : "");
        one->boot_us = json_integer_value(json_object_get(o, "boot_us"));
        one->here_us = json_integer_value(json_object_get(o, "here_us"));
        one->shift_us = json_integer_value(json_object_get(o, "shift_us"));
        one->wall_shift_us = json_integer_value(json_object_get(o, "wall_shift_us"));
        one->known_to_us = json_integer_value(json_object_get(o, "known_to_us"));
        one->samples = (uint32_t)json_integer_value(json_object_get(o, "samples"));
        one->init = json_integer_value(json_object_get(o, "init"));
        one->restarted_us = json_integer_value(json_object_get(o, "restarted_us"));
    }
    json_decref(list);
}

static void read_drift(const struct cluster *c, const char *name, struct clock_drift *ret)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, DRIFT_FILE, name);
    clock_drift_read(path, ret);
}

void clocks_read_for(const struct cluster *c, const char *name, struct clocks *ret)
{
    clocks_read(c, ret);
    read_drift(c, name, &ret->drift);
}

void clocks_describe(const struct cluster *c, struct proc_id id, struct run_clocks *ret)
{
    struct clock_drift d;
    read_drift(c, topology_name(&c->topology, id), &d);
    ret->margins[id.v] = d.margin;
    ret->jumps[id.v] = d.jump;
}

static int save(const struct cluster *c, const struct clocks *clocks)
{
    char path[WORKDIR_PATH_MAX];
    json_t *list = json_array();
    workdir_path(c, path, sizeof path, FILE_NAME);

    for (uint32_t i = 0; i < clocks->n; i++) {
        const struct clocks_one *o = &clocks->at[i];
        json_array_append_new(
            list, json_pack("{s:s, s:I, s:I, s:I, s:I, s:I, s:i, s:I, s:I}", "machine", o->name,
                            "boot_us", (json_int_t)o->boot_us, "here_us", (json_int_t)o->here_us,
                            "shift_us", (json_int_t)o->shift_us, "wall_shift_us",
                            (json_int_t)o->wall_shift_us, "known_to_us", (json_int_t)o->known_to_us,
                            "samples", (int)o->samples, "init", (json_int_t)o->init, "restarted_us",
                            (json_int_t)o->restarted_us));
    }

    char *text = json_dumps(list, JSON_INDENT(1));
    json_decref(list);
    memory_need(text != NULL);
    enum err err = workdir_write(path, text, strlen(text));
    free(text);
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, NULL, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

/* -- Measuring. -- */

struct clocks_one clocks_sample(int64_t before_us, int64_t after_us, int64_t there_us,
                                int64_t there_wall_us, int64_t boot_us)
{
    int64_t known_to_us = (after_us - before_us + 1) / 2;
    int64_t middle_us = before_us + (after_us - before_us) / 2;
    int64_t shift_us = middle_us - there_us;
    int64_t wall_shift_us = middle_us + boot_us - there_wall_us;
    return (struct clocks_one){.boot_us = there_wall_us - there_us,
                               .here_us = boot_us,
                               .there_us = there_us,
                               .shift_us = llabs(shift_us) > known_to_us ? shift_us : 0,
                               .wall_shift_us =
                                   llabs(wall_shift_us) > known_to_us ? wall_shift_us : 0,
                               .known_to_us = known_to_us,
                               .samples = 1};
}

void clocks_better(struct clocks_one *best, const struct clocks_one *sample)
{
    uint32_t samples = best->samples + sample->samples;
    if (best->samples == 0 || sample->known_to_us < best->known_to_us) {
        *best = *sample;
    }
    best->samples = samples;
}

/* Parse "81387430000 1795464900000000": the monotonic clock and the wall clock. */
static bool read_answer(const char *line, int64_t *ret_there_us, int64_t *ret_wall_us)
{
    char *middle = NULL;
    char *end = NULL;
    *ret_there_us = strtoll(line, &middle, 10);
    *ret_wall_us = strtoll(middle, &end, 10);
    return middle != line && end != middle && *end == '\0';
}

/* Make one round trip and merge its sample into `best`. false: no answer came in time. */
static bool take_sample(struct shell *s, uint32_t limit_ms, struct clocks_one *best,
                        int64_t *boot_id)
{
    char line[64];
    int64_t there_us = 0;
    int64_t wall_us = 0;
    int64_t before_us = tick_now_us();
    int64_t after_us = before_us;
    if (shell_write(s, "?\n") != ERR_OK) {
        return false;
    }

    /* Skip lines that are no answer, such as a login banner. */
    for (bool answered = false; !answered;) {
        enum err err = shell_line(s, limit_ms, line, sizeof line);
        after_us = tick_now_us();

        bool late = after_us > before_us + limit_ms * INT64_C(1000);
        if (late || (err != ERR_OK && err != ERR_TRUNCATED)) {
            return false;
        }
        if (err == ERR_OK && strncmp(line, BOOT_WORD, strlen(BOOT_WORD)) == 0) {
            *boot_id = strtoll(line + strlen(BOOT_WORD), NULL, 10);
        }
        answered = err == ERR_OK && read_answer(line, &there_us, &wall_us);
    }

    struct clocks_one sample =
        clocks_sample(before_us, after_us, there_us, wall_us, tick_wall_us() - tick_now_us());
    clocks_better(best, &sample);
    return true;
}

/* Start the program that tells a machine's clocks. NULL: it does not answer. */
static struct shell *log_in(const struct cluster *c, struct proc_id id, int64_t *ret_boot_id)
{
    struct machines_layout l;
    char program[PROGRAM_LEN];
    (void)machines_layout(c, &l);
    snprintf(program, sizeof program, BOOT_SCRIPT "; exec '%s/%s' --clock", l.programs,
             proc_program(topology_proc_of(&c->topology, id)->kind));

    const uint32_t login_ms = slowdown_of(&c->topology) > 1 ? LOGIN_SLOW_MS : ANSWER_MS;
    for (const int64_t since_us = tick_now_us();;) {
        /* The first sample is discarded: it includes the login. */
        struct clocks_one first = {.samples = 0};
        struct shell *s = machines_program(c, id, program);
        if (s == NULL || take_sample(s, login_ms, &first, ret_boot_id)) {
            return s;
        }

        const bool dropped = machines_dropped(s);
        shell_close(&s);
        if (!dropped || !machines_await_logins(since_us)) {
            return NULL;
        }
    }
}

/* Measure one machine's clocks. false: it did not answer all CLOCKS_SAMPLES queries. */
static bool measure(const struct cluster *c, struct proc_id id, struct clocks_one *ret)
{
    int64_t boot_id = 0;
    struct shell *s = log_in(c, id, &boot_id);

    *ret = (struct clocks_one){.samples = 0};
    bool good = s != NULL;
    while (good && ret->samples < CLOCKS_SAMPLES) {
        good = take_sample(s, ANSWER_MS, ret, &boot_id);
    }

    snprintf(ret->name, sizeof ret->name, "%s", topology_name(&c->topology, id));
    ret->boot_id = boot_id;
    shell_close(&s);
    return good;
}

bool clocks_add(struct clocks *clocks, const struct clocks_one *one)
{
    for (uint32_t i = 0; i < clocks->n; i++) {
        struct clocks_one *old = &clocks->at[i];
        if (strcmp(old->name, one->name) == 0 &&
            llabs(old->boot_us - one->boot_us) <= SAME_BOOT_US) {
            bool same_here = llabs(old->here_us - one->here_us) <= SAME_BOOT_US;
            if (!same_here) {
                *old = *one;
            }
            return true;
        }
    }

    if (clocks->n == CLOCKS_MAX) {
        return false;
    }
    clocks->at[clocks->n++] = *one;
    return true;
}

static int64_t slowed_us(const struct cluster *c, int64_t seconds)
{
    return seconds * 1000000 * slowdown_of(&c->topology);
}

/* Read the drift of a machine for a change. Returns the lock for store_drift, or -1. */
static int lock_drift(const struct cluster *c, const char *name, struct clock_drift *ret)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, DRIFT_FILE ".lock", name);

    int lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (lock >= 0 && flock(lock, LOCK_EX) != 0) {
        close(lock);
        lock = -1;
    }

    read_drift(c, name, ret);
    return lock;
}

static int store_drift(const struct cluster *c, const char *name, const struct clock_drift *d,
                       int lock)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, DRIFT_FILE, name);
    const bool good = lock >= 0 && clock_drift_write(path, d) == ERR_OK;

    if (lock >= 0) {
        close(lock);
    }
    if (!good) {
        return outcome_error(OUTCOME_IO, NULL, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

/* Add a measurement in the boot `boot_us` to the drift of a machine; NULL: it failed. */
static int note_drift(const struct cluster *c, const char *name, int64_t boot_us,
                      const struct clocks_one *one)
{
    struct clock_drift d;
    const int64_t ahead_us = slowed_us(c, CLOCKS_AGE_MAX + 1);
    const int lock = lock_drift(c, name, &d);

    if (one != NULL) {
        /* A shift that was rounded to zero may be off by twice its uncertainty. */
        const int64_t error_us = one->shift_us == 0 ? 2 * one->known_to_us : one->known_to_us;
        const struct clock_drift_point at = {boot_us, one->there_us, one->shift_us};
        clock_drift_add(
            &d, (struct clock_drift_measurement){at, error_us, tick_wall_us(), one->boot_id},
            ahead_us);
    } else if (d.n > 0) {
        clock_drift_hold(&d, tick_now_us(), tick_wall_us(), ahead_us);
    }
    return store_drift(c, name, &d, lock);
}

int clocks_note_went_back(const struct cluster *c, struct proc_id id)
{
    struct clock_drift d;
    const char *name = topology_name(&c->topology, id);
    const int lock = lock_drift(c, name, &d);

    d.jump.went_back = true;
    return store_drift(c, name, &d, lock);
}

bool clocks_are_due(const struct cluster *c, struct proc_id id, enum clocks_age age)
{
    struct clock_drift d;
    read_drift(c, topology_name(&c->topology, id), &d);

    /* After a reboot of this machine, the clock of the run is gone. */
    return d.n > 0 && clock_drift_age_us(&d, tick_now_us(), tick_wall_us()) >= slowed_us(c, age) &&
           c->clock == loop_clock();
}

int clocks_measure_again(const struct cluster *c, struct proc_id id)
{
    struct clocks_one one;
    struct clock_drift d;
    const bool answered = measure(c, id, &one);
    read_drift(c, one.name, &d);

    /* A new boot is measured when the process starts. */
    const bool same_boot = one.boot_id == d.answered.boot_id;
    return note_drift(c, one.name, d.last.at.boot_us, answered && same_boot ? &one : NULL);
}

/* A new start of the cluster is a new run, perhaps on a new clock of ours. */
static void forget_drifts(const struct cluster *c)
{
    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        char path[WORKDIR_PATH_MAX];
        workdir_path(c, path, sizeof path, DRIFT_FILE, c->topology.procs[i].name);
        (void)unlink(path);
    }
}

int clocks_measure(const struct cluster *c, struct proc_id one_or_none, bool quiet)
{
    struct clocks clocks;
    clocks_read(c, &clocks);
    if (!proc_id_some(one_or_none)) {
        forget_drifts(c);
    }

    for (uint16_t v = 1; v <= c->topology.procs_n; v++) {
        struct clocks_one one;
        const char *name = c->topology.procs[v - 1].name;
        if ((proc_id_some(one_or_none) && one_or_none.v != v) || machines_is_off(c, name)) {
            continue;
        }

        if (!measure(c, (struct proc_id){v}, &one)) {
            outcome_progress("the clock of %s cannot be measured", name);
            continue;
        }

        if (!quiet && llabs(one.wall_shift_us) > FAR_US) {
            outcome_progress(
                "the clock of %s is %.1f s %s; its times are converted to this machine's clock",
                one.name, (double)llabs(one.wall_shift_us) / 1e6,
                one.wall_shift_us > 0 ? "behind" : "ahead");
        }
        if (!clocks_add(&clocks, &one)) {
            outcome_progress(
                "machines were started %d times, and no more clocks are kept: what %s records from "
                "now on may have a wrong time",
                CLOCKS_MAX, name);
            outcome_advice("to start again:", "rehome down --destroy");
            continue;
        }
        TRY(note_drift(c, name, clocks_of(&clocks, name, one.boot_us)->boot_us, &one));
    }

    return save(c, &clocks);
}

/* -- Converting times. -- */

const struct clocks_one *clocks_of(const struct clocks *clocks, const char *name, int64_t boot_us)
{
    const struct clocks_one *best = NULL;
    for (uint32_t i = 0; i < clocks->n; i++) {
        const struct clocks_one *one = &clocks->at[i];
        if (strcmp(one->name, name) == 0 &&
            (best == NULL || llabs(one->boot_us - boot_us) < llabs(best->boot_us - boot_us))) {
            best = one;
        }
    }
    return best;
}

static int64_t converted_us(const struct clocks *clocks, const struct clocks_one *boot,
                            int64_t there_us)
{
    return there_us + clock_drift_shift_us(&clocks->drift, boot->boot_us, there_us, boot->shift_us);
}

int64_t clocks_from_uptime(const struct clocks *clocks, const char *name, const char *uptime,
                           int64_t since_us, int64_t until_us)
{
    int64_t there_us = (int64_t)(strtod(uptime, NULL) * 1e6);
    for (uint32_t i = 0; i < clocks->n; i++) {
        int64_t at_us = converted_us(clocks, &clocks->at[i], there_us);
        if (strcmp(clocks->at[i].name, name) == 0 && since_us <= at_us && at_us <= until_us) {
            return at_us;
        }
    }
    return since_us;
}

bool clocks_same_boot(const struct cluster *c, const char *name, const char *answer)
{
    int64_t there_us = 0;
    int64_t wall_us = 0;
    struct clocks clocks;
    clocks_read(c, &clocks);

    bool parsed = read_answer(answer, &there_us, &wall_us);
    const struct clocks_one *one = clocks_of(&clocks, name, wall_us - there_us);
    return parsed && one != NULL && llabs(one->boot_us - (wall_us - there_us)) <= SAME_BOOT_US;
}

int clocks_note_init(const struct cluster *c, const char *name, const char *answer, int64_t init)
{
    int64_t there_us = 0;
    int64_t wall_us = 0;
    struct clocks clocks;
    clocks_read(c, &clocks);

    if (!read_answer(answer, &there_us, &wall_us) || init <= 0) {
        return OUTCOME_DONE;
    }

    const struct clocks_one *found = clocks_of(&clocks, name, wall_us - there_us);
    if (found == NULL || found->init == init) {
        return OUTCOME_DONE;
    }

    struct clocks_one *one = &clocks.at[found - clocks.at];
    if (one->init != 0) {
        one->restarted_us = there_us;
    }
    one->init = init;
    return save(c, &clocks);
}

/* Whether the machine rebooted between a process's previous start and its start at `at_us` in the
 * boot `one`. Without a previous start, the machine's first known boot counts instead. */
static bool has_rebooted(const struct clocks *clocks, const struct clocks_one *one,
                         const struct clocks_life *previous, int64_t at_us)
{
    const struct clocks_one *before = clocks->at;
    while (strcmp(before->name, one->name) != 0) {
        before++;
    }
    if (previous->boot_us != 0) {
        before = clocks_of(clocks, one->name, previous->boot_us);
    }

    return before != one || (previous->began_us < one->restarted_us && one->restarted_us <= at_us);
}

/* Read a wall-clock timestamp and its monotonic time from the keys `stamp` and `us`. */
static bool read_pair(const json_t *o, const char *stamp, const char *us, int64_t *ret_wall_us,
                      int64_t *ret_us)
{
    const char *text = json_string_value(json_object_get(o, stamp));
    *ret_us = json_integer_value(json_object_get(o, us));
    return text != NULL && line_wall(text, ret_wall_us) == ERR_OK;
}

char *clocks_line(const struct clocks *clocks, const char *name, const char *line, size_t length,
                  struct clocks_life *life)
{
    static const char *const pairs[][2] = {
        {"at", "at_us"}, {"begin", "begin_us"}, {"answer", "answer_us"}, {"end", "end_us"}};
    json_t *o = json_loadb(line, length, 0, NULL);
    const char *kind = json_string_value(json_object_get(o, "kind"));
    const bool starts = kind != NULL && strcmp(kind, event_word(EVENT_PROCESS_START)) == 0;
    const struct clocks_one *one = NULL;
    char *text = NULL;
    int64_t wall_us = 0;
    int64_t us = 0;

    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        if (!read_pair(o, pairs[i][0], pairs[i][1], &wall_us, &us)) {
            continue;
        }

        const struct clocks_life before = *life;
        if (starts) {
            *life = (struct clocks_life){.boot_us = wall_us - us, .began_us = us};
        }
        if (one == NULL) {
            one = clocks_of(clocks, name, life->boot_us != 0 ? life->boot_us : wall_us - us);
        }

        if (one == NULL) {
            break;
        }

        const int64_t here_us = converted_us(clocks, one, us);
        const bool boots = starts && has_rebooted(clocks, one, &before, us);
        if (here_us == us && one->wall_shift_us == 0 && !boots) {
            continue;
        }

        char stamp[STAMP_LEN];
        stamp_text(wall_us + one->wall_shift_us, STAMP_US, stamp);
        json_object_set_new(o, pairs[i][0], json_string(stamp));
        json_object_set_new(o, pairs[i][1], json_integer(here_us));
        if (starts) {
            /* value2 of a process_start identifies its monotonic clock, which is now ours. */
            json_object_set_new(o, "value2", json_integer(loop_clock()));
        }
        if (boots && json_object_get(o, "text") == NULL) { /* "wiped" says more */
            json_object_set_new(o, "text", json_string(EXTERNAL_FAULTS_BOOT));
        }
        free(text);
        text = json_dumps(o, JSON_COMPACT);
    }

    json_decref(o);
    return text;
}
