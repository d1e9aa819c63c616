#include "cluster/chaos/verdict/trim.h"

#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/trim_reader.h"
#include "cluster/judge/pieces/carried_events.h"
#include "cluster/judge/pieces/trimmed_findings.h"
#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/machine/fetch.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/runtime/os/loop.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define LOCK_FILE "trim.lock"
/* A step reads as many bytes again after the cut. It keeps them in memory, in about half the room,
 * because the disk may be full. */
#define STEP_BYTES_MAX (50 * BUDGET_MB)

/* One step of a trim. */
struct step {
    const struct cluster *c;
    const struct budget *budget;
    struct budget_use use;
    struct trimmed *t; /* as on disk at first, and then as it will be */
    struct trim_reader *reader;
    struct runfile *part; /* in memory: what the judges see */
    size_t capacity;      /* of t->carried */
    int64_t now_us;       /* the files are complete up to here */
    int64_t until_us;     /* the end of `part` */
};

/* -- Freeing the disk. -- */

static int punch(const char *path, int64_t bytes)
{
    const int fd = bytes > 0 ? open(path, O_WRONLY | O_CLOEXEC) : -1;
    if (fd < 0) {
        return OUTCOME_DONE; /* nothing to do, or its disk is out of order: the next trim will */
    }

    int code = OUTCOME_DONE;
    if (lseek(fd, 0, SEEK_END) >= bytes &&
        fallocate(fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, bytes) != 0) {
        code = outcome_error(OUTCOME_IO, "set REHOME_HOME to a folder on ext4, XFS, Btrfs or tmpfs",
                             "cannot free the start of %s: %s", path, strerror(errno));
    }
    close(fd);
    return code;
}

/* The log of faults stays whole, because its lines are numbered by counting them. */
static int punch_lines(const struct cluster *c, const struct trimmed *t)
{
    struct disk_budget_file files[DISK_BUDGET_FILES_MAX];
    const size_t n = disk_budget_files(c, files);

    for (size_t i = 0; i < n; i++) {
        char path[WORKDIR_PATH_MAX];
        workdir_path(c, path, sizeof path, "proc/%s", files[i].name);
        if (!files[i].of_operator) {
            TRY(punch(path, trimmed_offset(t, files[i].name)));
        }
    }
    return OUTCOME_DONE;
}

/* Leave the whole lines among the last `bytes` of a log. */
static int punch_log(const char *path, int64_t bytes)
{
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return OUTCOME_DONE;
    }

    int64_t offset = 0;
    if (fseeko(in, -bytes, SEEK_END) == 0) {
        int byte = 0;
        do {
            byte = getc(in);
        } while (byte != EOF && byte != '\n' && byte != '\0');
        offset = byte == '\n' ? ftello(in) : 0;
    }
    fclose(in);
    return punch(path, offset);
}

static int punch_logs(const struct cluster *c, const struct budget *b)
{
    char path[WORKDIR_PATH_MAX];
    const int64_t each = budget_share(b, BUDGET_LOGS) / (c->topology.procs_n + 1);

    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        workdir_proc_path(c, c->topology.procs[i].name, "log", path, sizeof path);
        TRY(punch_log(path, each));
    }
    workdir_path(c, path, sizeof path, "page.log");
    return punch_log(path, each);
}

/* -- A step. -- */

static int unjudged(enum err err)
{
    return outcome_error(outcome_of_file(err), "rehome check",
                         "the oldest events cannot be judged, so they stay: %s", err_text(err));
}

/* Forget the last life. Returns whether the files still have lines of earlier lives, which then go
 * all at once: no verdict of this life reads them. */
static bool enter_life(struct step *s)
{
    struct trimmed *t = s->t;
    if (t->began_us == s->c->began_us) {
        return false;
    }

    json_t *offsets = t->offsets;
    free(t->carried);
    *t = (struct trimmed){.trims = t->trims,
                          .began_us = s->c->began_us,
                          .began_wall_us = s->c->wall_us,
                          .earlier_lives = json_object_size(s->budget->earlier) > 0,
                          .offsets = offsets};
    json_object_clear(offsets);
    json_object_update(offsets, s->budget->earlier);
    return t->earlier_lives;
}

/* Move the next line into the piece. Before the cut, its event may have to be carried. */
static enum err take(struct step *s, const struct trim_reader_line *line, bool before_cut)
{
    struct trimmed *t = s->t;
    if (line->is_leg) {
        TRY(runfile_leg(s->part, &line->leg));
    } else {
        TRY(runfile_event(s->part, &line->event));
    }

    if (before_cut && !line->is_leg) {
        t->carried = memory_grow(t->carried, t->carried_n, &s->capacity, sizeof *t->carried);
        t->carried[t->carried_n++] = line->event;
    }
    trim_reader_take(s->reader);
    return ERR_OK;
}

/* The run file shrinks with the lines, so they give up the share that the whole is over its
 * goal. */
static int64_t bytes_to_cut(const struct step *s)
{
    const int64_t over = s->use.total - budget_share(s->budget, BUDGET_GOAL);
    const int64_t per_mille = over * 1000 / s->use.total;
    return min(s->use.lines * per_mille / 1000, STEP_BYTES_MAX);
}

/* Read up to the cut, which is at `latest_us` at most, and set it. */
static enum err read_to_cut(struct step *s, int64_t latest_us)
{
    struct trimmed *t = s->t;
    const struct trim_reader_line *line = NULL;
    int64_t left = bytes_to_cut(s);
    int64_t cut_us = max(t->cut_us, t->began_us) + 1;

    while ((line = trim_reader_peek(s->reader)) != NULL && line->at_us < latest_us &&
           (left > 0 || line->at_us < cut_us)) {
        left -= (int64_t)line->bytes;
        cut_us = max(cut_us, line->at_us + 1);
        TRY(take(s, line, true));
    }

    json_decref(t->offsets);
    t->offsets = trim_reader_offsets(s->reader);
    t->carried_n = carried_events_choose(t->carried, t->carried_n);
    s->capacity = t->carried_n + 1;
    t->carried = memory_more(t->carried, s->capacity, sizeof *t->carried);

    t->cut_us = cut_us;
    t->cut_wall_us = cut_us + loop_wall_offset_us();
    t->judged_us = cut_us + trimmed_findings_margin_us(&s->c->topology);
    return ERR_OK;
}

/* Read on as far again as the piece is long, so that the judges see its calls end. */
static enum err read_ahead(struct step *s, int64_t from_us)
{
    const struct trim_reader_line *line = NULL;
    const int64_t least_us = s->t->judged_us + trimmed_findings_margin_us(&s->c->topology);
    int64_t left = STEP_BYTES_MAX;
    s->until_us = min(max(least_us, s->t->judged_us + s->t->cut_us - from_us), s->now_us);

    while ((line = trim_reader_peek(s->reader)) != NULL && line->at_us <= s->until_us) {
        left -= (int64_t)line->bytes;
        if (left < 0) {
            s->until_us = max(line->at_us, least_us);
        }
        TRY(take(s, line, false));
    }
    return trim_reader_failed(s->reader) ? ERR_IO : ERR_OK;
}

static enum err judge_part(struct step *s, int64_t latest_us, bool records, bool *ret_sure)
{
    char recent[TRIMMED_SQL_LEN];
    const int64_t from_us = max(s->t->cut_us, s->t->began_us);
    const struct trimmed before = *s->t;

    TRY(runfile_open(":memory:", &s->c->topology, &s->part));
    TRY(trimmed_keep(s->part, s->t));
    TRY(read_to_cut(s, latest_us));
    TRY(read_ahead(s, from_us));

    (void)trimmed_records_until(before.cut_us != 0 ? &before : NULL,
                                s->until_us + loop_wall_offset_us(), recent);
    if (records && runfile_records_where(s->part, s->c->folder, recent) != ERR_OK) {
        TRY(runfile_meta_set(s->part, RUNFILE_META_LOGGERS, "0"));
    }
    TRY(judge_limit(s->c, s->part, s->until_us));
    TRY(load_part_until(s->part, s->t->judged_us));
    return trimmed_findings_add(s->part, &s->c->topology, s->t, ret_sure);
}

/* A bit for each finding that is a failure. */
static uint64_t failures_of(const struct trimmed *t)
{
    static_assert(CHECK_FINDINGS_MAX <= 64, "a bit for each");
    uint64_t failures = 0;
    for (size_t i = 0; i < t->findings_n; i++) {
        failures |= (uint64_t)(t->findings[i].verdict == VERDICT_FAIL) << i;
    }
    return failures;
}

/* Nobody can look into a failure without its events. If they cannot be kept, the trim still goes
 * on, because the disk may be full. */
static void keep_evidence(struct step *s, uint64_t failures)
{
    char folder[WORKDIR_PATH_MAX];
    if (failures == 0 || judge_keep_part(s->c, s->part, folder) != OUTCOME_DONE) {
        return;
    }

    for (size_t i = 0; i < s->t->findings_n; i++) {
        char *text = s->t->findings[i].observed;
        const size_t used = strlen(text);
        if ((failures >> i & 1) != 0) {
            snprintf(text + used, CHECK_OBSERVED_LEN - used, "; see the run %.40s",
                     strrchr(folder, '/') + 1);
        }
    }
}

static int cut_oldest(struct step *s)
{
    const struct cluster *c = s->c;
    const int64_t margin_us = trimmed_findings_margin_us(&c->topology);
    const bool can_wait = s->use.total < budget_share(s->budget, BUDGET_LAST_CHANCE);
    bool sure = false;

    s->now_us = judge_until(c);
    if (s->now_us == INT64_MAX) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up", "cluster '%s' is down", c->name);
    }

    const uint64_t loggers = design_kind(&c->topology, PROC_ICM);
    const bool records = faults_check_readable(c, loggers) == OUTCOME_DONE;
    TRY(backend_fetch(c, records));
    TRY(trim_reader_new(c, s->t->offsets, &s->reader));

    const struct trim_reader_line *oldest = trim_reader_peek(s->reader);
    const int64_t latest_us = s->now_us - 2 * margin_us;
    if (oldest == NULL || oldest->at_us >= latest_us) {
        return outcome_error(OUTCOME_TIMEOUT, "give `rehome up` a larger --budget",
                             "the checks need the last %lld s of events, and there are no older",
                             (long long)(2 * margin_us / 1000000));
    }

    const uint64_t known = failures_of(s->t);
    const enum err err = judge_part(s, latest_us, records, &sure);
    if (err != ERR_OK) {
        return unjudged(err);
    }
    if (!sure && can_wait) {
        return outcome_error(OUTCOME_TIMEOUT, "rehome faults",
                             "the oldest call records cannot be judged yet, so the trim waits");
    }

    keep_evidence(s, failures_of(s->t) & ~known);
    return OUTCOME_DONE;
}

static void tell(const struct trimmed *t)
{
    char stamp[TRIMMED_STAMP_LEN];
    if (t->cut_us == 0) {
        outcome_progress("trimmed the events from before the last `rehome up`");
        return;
    }

    outcome_progress("judged and trimmed the events before %s",
                     trimmed_stamp(t->cut_wall_us, stamp));
    for (const struct check_result *f = t->findings; f < t->findings + t->findings_n; f++) {
        if (f->verdict != VERDICT_PASS) {
            outcome_progress("  %s  %s  %s", check_verdict_text(f->verdict), f->id, f->observed);
        }
    }
}

static int take_step(struct step *s)
{
    /* The last trim may have been killed before it had freed the disk. */
    TRY(punch_lines(s->c, s->t));
    TRY(punch_logs(s->c, s->budget));
    s->use = budget_measure(s->c->folder, &s->c->topology);
    if (s->use.total < budget_share(s->budget, BUDGET_TRIM)) {
        return OUTCOME_DONE;
    }

    const bool only_earlier = enter_life(s);
    s->capacity = s->t->carried_n;
    if (!only_earlier) {
        TRY(cut_oldest(s));
    }

    s->t->trims++;
    TRY(disk_budget_write_trimmed(s->c, s->t));
    TRY(punch_lines(s->c, s->t));
    disk_budget_hold_room(s->c);
    tell(s->t);

    if (backend_of(s->c)->away) {
        fetch_free_originals(s->c);
    }
    return OUTCOME_DONE;
}

static int trim_locked(const struct cluster *c, const struct budget *b)
{
    struct step s = {.c = c, .budget = b};
    TRY(disk_budget_read_trimmed(c, true, &s.t));
    if (s.t == NULL) {
        s.t = trimmed_new();
    }

    const int code = take_step(&s);
    trim_reader_free(&s.reader);
    runfile_free(&s.part);
    trimmed_free(&s.t);
    return code;
}

int trim_cluster(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    struct budget b;
    workdir_path(c, path, sizeof path, BUDGET_FILE);
    TRY(workdir_check_file(path));
    if (!budget_read(c->folder, &b)) {
        return outcome_error(OUTCOME_DATA, "rehome down && rehome up",
                             "cluster '%s' has no " BUDGET_FILE " that this version can read",
                             c->name);
    }

    int code = OUTCOME_DONE;
    workdir_path(c, path, sizeof path, LOCK_FILE);
    const int lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (lock < 0 || flock(lock, LOCK_EX) != 0) {
        code = outcome_errno(OUTCOME_IO, errno, "cannot lock %s", path);
    } else {
        owner_inherit(path);
        code = trim_locked(c, &b);
    }

    if (lock >= 0) {
        close(lock);
    }
    json_decref(b.earlier);
    return code;
}
