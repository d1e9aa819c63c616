#include "cluster/lab/operator/tail.h"

#include "cluster/judge/store/line.h"
#include "cluster/judge/store/trimmed.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/minmax.h"
#include "node/runtime/os/loop.h"
#include "node/runtime/raft/raft_image.h"
#include "node/runtime/spine.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define FILES_MAX  (PROCS_MAX + 1)
#define BACK_BYTES 65536
#define BACK_US    1000000 /* a margin: lines of a file are never this far out of order */
/* Without clock ids, offsets to the wall clock that differ by more than this mean two boots. */
#define OTHER_CLOCK_US INT64_C(5000000)

struct found {
    struct event event;
    int64_t when_us; /* converted to the monotonic clock of this boot */
    char *line;
};

struct tail {
    const struct cluster *cluster;
    int64_t from_us;
    const struct event_choice *choice; /* NULL: all events */
    FILE *files[FILES_MAX];            /* the last one is the operator's */
    long at[FILES_MAX];
    int64_t clocks[FILES_MAX];    /* the clock id of each file's current writer; 0: unknown */
    int64_t newest_us[FILES_MAX]; /* the time of the newest event that was read from each file */
    int64_t known_us[FILES_MAX];  /* what newest_us was when the file was replaced */
    bool replaced[FILES_MAX];
    int64_t clock, offset_us; /* this boot's clock id, and wall time minus monotonic time */
    int64_t carried_us;       /* when the state was last carried over, on this boot's clock */
    struct trimmed *trimmed;  /* as at the first reading; NULL: nothing was trimmed then */
    bool begun;
    struct found *found;
    size_t found_n, found_cap;
};

static int64_t last_carried_us(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, RAFT_IMAGE_CARRIED);

    const int64_t age_ms = workdir_age_ms(path);
    return age_ms == INT64_MAX ? INT64_MIN : loop_now().us - age_ms * 1000;
}

struct tail *tail_new(const struct cluster *c, int64_t from_us)
{
    struct tail *t = memory_new(1, sizeof *t);
    t->cluster = c;
    t->from_us = from_us;
    t->clock = loop_clock();
    t->offset_us = loop_wall_offset_us();
    t->carried_us = last_carried_us(c);
    for (size_t i = 0; i < FILES_MAX; i++) {
        t->newest_us[i] = t->known_us[i] = INT64_MIN;
    }
    return t;
}

void tail_choose(struct tail *t, const struct event_choice *choice)
{
    t->choice = choice;
}

void tail_free(struct tail **t)
{
    if (*t == NULL) {
        return;
    }
    for (size_t i = 0; i < FILES_MAX; i++) {
        if ((*t)->files[i] != NULL) {
            fclose((*t)->files[i]);
        }
    }
    trimmed_free(&(*t)->trimmed);
    free((*t)->found);
    free(*t);
    *t = NULL;
}

/* The time of an event on this boot's monotonic clock. That clock restarts with each boot, so an
 * event of another boot is placed by its wall time. */
static int64_t when(struct tail *t, size_t file, const struct event *e)
{
    if (e->kind == EVENT_PROCESS_START) {
        t->clocks[file] = e->value2;
    } else if (e->proc.v > PROCS_MAX) {
        t->clocks[file] = e->incarnation.v > 1 ? (int64_t)e->incarnation.v : 0;
    }

    bool other = t->clocks[file] != 0 && t->clock != 0
                     ? t->clocks[file] != t->clock
                     : llabs(e->wall_us - e->at.us - t->offset_us) > OTHER_CLOCK_US;
    /* If the cluster was started in this boot, its recent lines are of this boot too, even if the
     * wall clock of their process is skewed. */
    bool late = t->from_us != 0 && t->clock != 0 && t->cluster->clock == t->clock &&
                t->clocks[file] == 0 && e->at.us >= t->cluster->began_us &&
                e->at.us <= loop_now().us + BACK_US;
    return other && !late ? e->wall_us - t->offset_us : e->at.us;
}

/* Whether the values of the event are positions in an earlier topology. */
static bool has_old_ids(const struct tail *t, const struct found *f)
{
    const enum event_kind kind = f->event.kind;
    return f->when_us < t->carried_us && (kind == EVENT_RAFT_MEMBERS || kind == EVENT_MEDIA_BEGIN);
}

/* Parsing a line takes far longer than searching it. A start is needed for its clock. */
static bool is_worth_parsing(const struct tail *t, const char *line)
{
    return t->choice == NULL || event_choice_may_have(t->choice, &t->cluster->topology, line) ||
           strstr(line, event_word(EVENT_PROCESS_START)) != NULL;
}

static void keep(struct tail *t, size_t file, const char *line, size_t length)
{
    t->found = memory_grow(t->found, t->found_n, &t->found_cap, sizeof *t->found);
    struct found *f = &t->found[t->found_n];
    if (line_event(&t->cluster->topology, line, length, &f->event) != ERR_OK) {
        return; /* half a line after a crash, or about something that was removed */
    }

    event_complete(&f->event);
    f->when_us = when(t, file, &f->event);
    t->newest_us[file] = max(t->newest_us[file], f->when_us);
    if ((t->from_us != 0 && f->when_us < t->from_us) || f->when_us <= t->known_us[file] ||
        has_old_ids(t, f) || (t->choice != NULL && !event_choice_has(t->choice, &f->event))) {
        return;
    }

    f->line = strndup(line, length);
    memory_need(f->line != NULL);
    t->found_n++;
}

/* The offset at which to start reading a file of size `end`. Search backwards for `from_us`, so
 * that a request for the last seconds does not read hours of events. */
static long begin_of(struct tail *t, size_t i, long end)
{
    char line[SPINE_LINE_MAX + 2];
    struct event e;
    long at = 0;
    for (long back = BACK_BYTES; t->from_us != 0 && at == 0 && back < end; back *= 2) {
        (void)fseek(t->files[i], end - back, SEEK_SET);
        bool whole = fgets(line, sizeof line, t->files[i]) != NULL; /* skip a partial line */
        long here = ftell(t->files[i]);
        whole = whole && fgets(line, sizeof line, t->files[i]) != NULL;
        if (whole && line_event(&t->cluster->topology, line, strcspn(line, "\n"), &e) == ERR_OK &&
            when(t, i, &e) < t->from_us - BACK_US) {
            at = here;
        }
    }
    if (t->from_us != 0) {
        t->clocks[i] = 0;
    }
    return at;
}

/* A process that has lost its folder, or got a copy of it, writes to another file. That may begin
 * with events that were handed out already. */
static void close_if_replaced(struct tail *t, size_t i, const char *path)
{
    struct stat held, named;
    if (stat(path, &named) != 0) {
        return;
    }

    const bool is_same = fstat(fileno(t->files[i]), &held) == 0 && held.st_dev == named.st_dev &&
                         held.st_ino == named.st_ino && held.st_size >= t->at[i];
    if (!is_same) {
        fclose(t->files[i]);
        t->files[i] = NULL;
        t->replaced[i] = true;
        t->known_us[i] = t->newest_us[i];
    }
}

static void read_file(struct tail *t, size_t i, const char *name)
{
    char line[SPINE_LINE_MAX + 2];
    char path[WORKDIR_PATH_MAX];
    bool begins = t->files[i] == NULL;
    workdir_proc_path(t->cluster, name, SPINE_FILE, path, sizeof path);
    if (begins) {
        t->files[i] = fopen(path, "re");
        if (t->files[i] == NULL) {
            return;
        }
    }

    clearerr(t->files[i]);
    (void)fseek(t->files[i], 0, SEEK_END);
    long end = ftell(t->files[i]); /* stop here, or a fast writer would keep the loop going */
    if (begins) {
        char within[NAME_LEN + sizeof SPINE_FILE];
        snprintf(within, sizeof within, "%s/" SPINE_FILE, name);
        const long cut = t->replaced[i] ? 0 : (long)trimmed_offset(t->trimmed, within);
        t->at[i] = max(begin_of(t, i, end), cut <= end ? cut : 0); /* else it was replaced */
    }
    t->at[i] = (long)trimmed_skip(fileno(t->files[i]), t->at[i]); /* a trim may overtake us */
    (void)fseek(t->files[i], t->at[i], SEEK_SET);

    while (t->at[i] < end && fgets(line, sizeof line, t->files[i]) != NULL) {
        size_t length = strlen(line);
        if (length == 0 || line[length - 1] != '\n') {
            break; /* the line is still being written */
        }
        t->at[i] += (long)length;
        if (is_worth_parsing(t, line)) {
            keep(t, i, line, length - 1);
        }
    }

    close_if_replaced(t, i, path);
}

/* The carried events stand in for those that a trim has removed. */
static void read_carried(struct tail *t)
{
    char text[SPINE_LINE_MAX], procs[WORKDIR_PATH_MAX];
    const struct topology *topology = &t->cluster->topology;
    workdir_path(t->cluster, procs, sizeof procs, "proc");
    err_ignore(trimmed_read(procs, topology, &t->trimmed), "the files still give what is left");

    for (size_t i = 0; t->trimmed != NULL && i < t->trimmed->carried_n; i++) {
        const struct event *e = &t->trimmed->carried[i];
        const size_t length = spine_format(topology, e, text);
        keep(t, min((size_t)e->proc.v, (size_t)FILES_MAX) - 1, text, length - 1);
    }
}

static int by_time(const void *a, const void *b)
{
    const struct found *x = a;
    const struct found *y = b;
    if (x->when_us != y->when_us) {
        return x->when_us < y->when_us ? -1 : 1;
    }
    if (x->event.proc.v != y->event.proc.v) {
        return x->event.proc.v < y->event.proc.v ? -1 : 1;
    }
    if (x->event.seq != y->event.seq) {
        return x->event.seq < y->event.seq ? -1 : 1;
    }
    return 0;
}

void tail_read(struct tail *t, tail_event *each, void *context)
{
    err_ignore(backend_fetch(t->cluster, false) == OUTCOME_DONE ? ERR_OK : ERR_IO,
               "it was printed, and the events fetched earlier are still shown");
    if (!t->begun) {
        read_carried(t);
        t->begun = true;
    }
    for (size_t i = 0; i < t->cluster->topology.procs_n; i++) {
        read_file(t, i, t->cluster->topology.procs[i].name);
    }
    read_file(t, FILES_MAX - 1, "operator");

    if (t->found_n > 1) {
        qsort(t->found, t->found_n, sizeof *t->found, by_time);
    }
    for (size_t i = 0; i < t->found_n; i++) {
        each(context, &t->found[i].event, t->found[i].line);
        free(t->found[i].line);
    }
    t->found_n = 0;
}
