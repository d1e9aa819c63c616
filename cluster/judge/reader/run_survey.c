#include "cluster/judge/reader/run_survey.h"

#include "cluster/judge/reader/run_tables.h"
#include "cluster/judge/store/line.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/wall.h"
#include "node/database/database.h"

#include <stdio.h>

#define WORDS_KEPT 1024

/* An aggregate function gets a row several times as fast as a loop over sqlite3_step. */
#define SCAN_SQL "SELECT survey(id, process, incarnation, seq, at_us, wall_us, kind) FROM event"
enum argument { ID, PROCESS, INCARNATION, SEQ, AT_US, WALL_US, KIND, ARGUMENTS };

struct row {
    int64_t id; /* ids may be zero or negative, so `some` says whether there is a row */
    int64_t at_us, wall_us;
    uint64_t seq;
    bool some;
};

/* Events of one life with consecutive numbers. */
struct stretch {
    size_t life;
    struct row first;
    uint64_t last_seq;
};

struct start {
    size_t life;
    int64_t id;
};

struct seen_life {
    const char *name;
    struct proc_id proc;
    struct incarnation incarnation;
    int64_t clock;           /* 0: no start names one */
    struct row lowest;       /* by its number */
    struct row first, last;  /* by time */
    struct row begins, ends; /* by time, within the limits */
    int64_t least_offset_us, most_offset_us;
    int64_t shift_us; /* known only in a second scan */
    size_t stretch;   /* 1 + the index of its latest; 0: none */
};

/* A name that was looked up before. */
struct word {
    char text[NAME_LEN];
    unsigned value;
};

struct scan {
    const struct topology *topology;
    struct run_survey *survey;
    int64_t from_us, until_us;
    bool again; /* only the limits are looked for */
    struct seen_life *lives;
    size_t lives_n, lives_room;
    struct stretch *stretches;
    size_t stretches_n, stretches_room;
    struct start *starts;
    size_t starts_n, starts_room;
    size_t life_of[PROCS_MAX + 2];      /* by proc.v: 1 + the index of its latest; 0: none */
    struct row previous[PROCS_MAX + 2]; /* by proc.v */
    struct word procs[WORDS_KEPT], kinds[WORDS_KEPT];
};

/* -- One row. -- */

/* The place for a name in `words`. Returns whether the name is there already. */
static bool recall(struct word words[WORDS_KEPT], sqlite3_value *name, struct word **ret_word)
{
    const char *text = (const char *)sqlite3_value_text(name);
    if (text == NULL) {
        text = "";
    }

    unsigned hash = 0;
    for (const char *c = text; *c != '\0'; c++) {
        hash = hash * 33 + (unsigned char)*c;
    }

    *ret_word = &words[hash % WORDS_KEPT];
    if (strcmp((*ret_word)->text, text) == 0) {
        return true;
    }
    snprintf((*ret_word)->text, NAME_LEN, "%s", text);
    return false;
}

static struct proc_id proc_named(struct scan *s, sqlite3_value *name)
{
    struct word *word = NULL;
    if (!recall(s->procs, name, &word)) {
        word->value = line_proc(s->topology, word->text).v;
    }
    return (struct proc_id){(uint16_t)word->value};
}

static enum event_kind kind_named(struct scan *s, sqlite3_value *name)
{
    struct word *word = NULL;
    if (!recall(s->kinds, name, &word)) {
        word->value = event_named(word->text);
    }
    return (enum event_kind)word->value;
}

static struct seen_life *life_of(struct scan *s, struct proc_id proc, struct incarnation life)
{
    size_t *latest = &s->life_of[proc.v];
    if (*latest != 0 && incarnation_eq(s->lives[*latest - 1].incarnation, life)) {
        return &s->lives[*latest - 1];
    }

    for (*latest = s->lives_n; *latest > 0; (*latest)--) {
        struct seen_life *l = &s->lives[*latest - 1];
        if (proc_id_eq(l->proc, proc) && incarnation_eq(l->incarnation, life)) {
            return l;
        }
    }

    s->lives = memory_grow(s->lives, s->lives_n, &s->lives_room, sizeof *s->lives);
    s->lives[s->lives_n] = (struct seen_life){.name = topology_name(s->topology, proc),
                                              .proc = proc,
                                              .incarnation = life,
                                              .least_offset_us = INT64_MAX,
                                              .most_offset_us = INT64_MIN};
    *latest = ++s->lives_n;
    return &s->lives[*latest - 1];
}

static bool is_earlier(const struct row *a, const struct row *b)
{
    return a->at_us != b->at_us ? a->at_us < b->at_us : a->seq < b->seq;
}

static void widen(struct row *first, struct row *last, const struct row *row)
{
    if (!first->some || is_earlier(row, first)) {
        *first = *row;
    }
    if (!last->some || !is_earlier(row, last)) {
        *last = *row;
    }
}

static void note_number(struct scan *s, struct seen_life *life, const struct row *row)
{
    if (!life->lowest.some || row->seq < life->lowest.seq) {
        life->lowest = *row;
    }
    if (life->proc.v > PROCS_MAX) {
        return; /* guests have no gaps: several operators share that id */
    }

    if (life->stretch != 0 && row->seq == s->stretches[life->stretch - 1].last_seq + 1) {
        s->stretches[life->stretch - 1].last_seq = row->seq;
        return;
    }

    s->stretches =
        memory_grow(s->stretches, s->stretches_n, &s->stretches_room, sizeof *s->stretches);
    s->stretches[s->stretches_n++] = (struct stretch){(size_t)(life - s->lives), *row, row->seq};
    life->stretch = s->stretches_n;
}

static void note_kind(struct run_survey_kind *kind, int64_t id)
{
    if (kind->rows.n == RUN_SURVEY_RARE_MAX) {
        free(kind->rows.at);
        *kind = (struct run_survey_kind){.frequent = true};
    }
    if (!kind->frequent) {
        sorted_keys_add(&kind->rows, id);
    }
}

static void add_edge(struct scan *s, const struct row *row)
{
    if (row->some) {
        sorted_keys_add(&s->survey->edges, row->id);
    }
}

static void take_row(sqlite3_context *context, int n, sqlite3_value **args)
{
    struct scan *s = sqlite3_user_data(context);
    ASSERT(n == ARGUMENTS);

    const struct row row = {.id = sqlite3_value_int64(args[ID]),
                            .at_us = sqlite3_value_int64(args[AT_US]),
                            .wall_us = sqlite3_value_int64(args[WALL_US]),
                            .seq = (uint64_t)sqlite3_value_int64(args[SEQ]),
                            .some = true};
    const struct proc_id proc = proc_named(s, args[PROCESS]);
    struct seen_life *life =
        life_of(s, proc, (struct incarnation){(uint64_t)sqlite3_value_int64(args[INCARNATION])});

    const int64_t moment_us = row.at_us + life->shift_us;
    if (moment_us >= s->from_us && moment_us <= s->until_us) {
        widen(&life->begins, &life->ends, &row);
    }
    if (s->again) {
        return;
    }

    widen(&life->first, &life->last, &row);
    note_number(s, life, &row);
    life->least_offset_us = min(life->least_offset_us, row.wall_us - row.at_us);
    life->most_offset_us = max(life->most_offset_us, row.wall_us - row.at_us);

    const enum event_kind kind = kind_named(s, args[KIND]);
    note_kind(&s->survey->kinds[kind], row.id);
    if (kind == EVENT_PROCESS_START) {
        add_edge(s, &s->previous[proc.v]);
        s->starts = memory_grow(s->starts, s->starts_n, &s->starts_room, sizeof *s->starts);
        s->starts[s->starts_n++] = (struct start){(size_t)(life - s->lives), row.id};
    }
    s->previous[proc.v] = row;
}

static void end_scan(sqlite3_context *context)
{
    sqlite3_result_null(context);
}

static enum err scan_rows(sqlite3 *db, struct scan *s)
{
    TRY(database_err(sqlite3_create_function(db, "survey", ARGUMENTS, SQLITE_UTF8, s, NULL,
                                             take_row, end_scan)));

    sqlite3_stmt *q = NULL;
    TRY(run_tables_prepare(db, SCAN_SQL, &q));
    (void)sqlite3_step(q);
    return database_err(sqlite3_finalize(q));
}

/* -- What follows from the rows. -- */

/* Give each life the clock that its first start names. Reading that column in the scan would slow
 * it down for every row. */
static enum err read_clocks(sqlite3 *db, struct scan *s)
{
    sqlite3_stmt *q = NULL;
    TRY(run_tables_prepare(db, "SELECT value2 FROM event WHERE id = ?", &q));

    int code = SQLITE_OK;
    for (size_t i = 0; i < s->starts_n && code == SQLITE_OK; i++) {
        struct seen_life *life = &s->lives[s->starts[i].life];
        sqlite3_bind_int64(q, 1, s->starts[i].id);
        if (sqlite3_step(q) == SQLITE_ROW && life->clock == 0) {
            life->clock = sqlite3_column_int64(q, 0);
        }
        code = sqlite3_reset(q);
    }
    sqlite3_finalize(q);
    return database_err(code);
}

static int by_name(const void *a, const void *b)
{
    const struct seen_life *x = a;
    const struct seen_life *y = b;
    const int order = strcmp(x->name, y->name);
    return order != 0 ? order : compare((int64_t)x->incarnation.v, (int64_t)y->incarnation.v);
}

/* life_clocks_find reads a life from its first event, and its clock from a start. */
static void find_lives(const struct scan *s, struct life_clocks_clock clock)
{
    struct seen_life *sorted = memory_new(s->lives_n + 1, sizeof *sorted);
    struct event *firsts = memory_new(s->lives_n + 1, sizeof *firsts);
    for (size_t i = 0; i < s->lives_n; i++) {
        sorted[i] = s->lives[i];
    }
    qsort(sorted, s->lives_n, sizeof *sorted, by_name);

    for (size_t i = 0; i < s->lives_n; i++) {
        firsts[i] = (struct event){.kind = EVENT_PROCESS_START,
                                   .proc = sorted[i].proc,
                                   .incarnation = sorted[i].incarnation,
                                   .at = {sorted[i].lowest.at_us},
                                   .wall_us = sorted[i].lowest.wall_us,
                                   .value2 = sorted[i].clock};
    }
    life_clocks_find(&s->survey->lives, s->topology, clock, firsts, s->lives_n);

    free(firsts);
    free(sorted);
}

static const struct life *clock_of(const struct scan *s, const struct seen_life *life)
{
    return life_clocks_of(&s->survey->lives, life->proc, life->incarnation);
}

static int by_number(const void *a, const void *b)
{
    const struct stretch *x = a;
    const struct stretch *y = b;
    return x->life != y->life ? compare(x->life, y->life) : compare(x->first.seq, y->first.seq);
}

static void count_gaps(struct scan *s)
{
    if (s->stretches_n > 1) {
        qsort(s->stretches, s->stretches_n, sizeof *s->stretches, by_number);
    }

    uint64_t reached = 0;
    for (size_t i = 0; i < s->stretches_n; i++) {
        const struct stretch *next = &s->stretches[i];
        const bool goes_on = i > 0 && next[-1].life == next->life;
        if (goes_on && next->first.seq > reached + 1) {
            const struct life *life = clock_of(s, &s->lives[next->life]);
            s->survey->gaps +=
                life_clocks_moment(&s->survey->lives, life, 0, next->first.at_us) >= s->from_us;
        }
        reached = goes_on ? max(reached, next->last_seq) : next->last_seq;
    }
}

/* Whether the offsets between the two clocks of a process, or of all for none, are a step apart. */
static bool has_stepped(const struct scan *s, struct proc_id proc)
{
    int64_t least_us = INT64_MAX;
    int64_t most_us = INT64_MIN;
    for (size_t i = 0; i < s->lives_n; i++) {
        const struct seen_life *life = &s->lives[i];
        if ((!proc_id_some(proc) || proc_id_eq(life->proc, proc)) && !clock_of(s, life)->before) {
            least_us = min(least_us, life->least_offset_us - life->shift_us);
            most_us = max(most_us, life->most_offset_us - life->shift_us);
        }
    }
    return least_us <= most_us && (uint64_t)most_us - (uint64_t)least_us >= WALL_STEP_US;
}

static enum err survey(sqlite3 *db, struct scan *s, struct life_clocks_clock clock)
{
    struct run_survey *v = s->survey;
    TRY(scan_rows(db, s));
    TRY(read_clocks(db, s));
    find_lives(s, clock);
    count_gaps(s);

    for (size_t i = 0; i < s->lives_n; i++) {
        const struct life *life = clock_of(s, &s->lives[i]);
        s->lives[i].shift_us = life->shift_us;
        v->shifted = v->shifted || (life->shift_us != 0 && !life->before);
    }

    /* The first scan compared the limits with times on other clocks. */
    if (v->shifted) {
        for (size_t i = 0; i < s->lives_n; i++) {
            s->lives[i].begins.some = s->lives[i].ends.some = false;
        }
        s->again = true;
        TRY(scan_rows(db, s));
    }

    for (size_t i = 0; i < s->lives_n; i++) {
        const struct seen_life *life = &s->lives[i];
        add_edge(s, &life->first);
        add_edge(s, &life->begins);
        add_edge(s, &life->ends);
        add_edge(s, &life->last);
        v->first_us = min(v->first_us, life->first.at_us);
        v->last_us = max(v->last_us, life->last.at_us);
    }
    for (uint16_t proc = 0; proc <= PROCS_MAX + 1; proc++) {
        v->stepped[proc] = has_stepped(s, (struct proc_id){proc});
    }
    return ERR_OK;
}

enum err run_survey_make(sqlite3 *db, const struct topology *topology,
                         struct life_clocks_clock clock, int64_t from_us, int64_t until_us,
                         struct run_survey *ret)
{
    *ret = (struct run_survey){.first_us = INT64_MAX, .last_us = INT64_MIN};
    struct scan *s = memory_new(1, sizeof *s);
    s->topology = topology;
    s->survey = ret;
    s->from_us = from_us;
    s->until_us = until_us;

    const enum err err = survey(db, s, clock);
    free(s->lives);
    free(s->stretches);
    free(s->starts);
    free(s);
    return err;
}

void run_survey_deinit(struct run_survey *survey)
{
    life_clocks_free(&survey->lives);
    free(survey->edges.at);
    for (size_t k = 0; k < EVENT_COUNT; k++) {
        free(survey->kinds[k].rows.at);
    }
    *survey = (struct run_survey){.gaps = 0};
}
