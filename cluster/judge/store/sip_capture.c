#include "cluster/judge/store/sip_capture.h"

#include "node/base/design.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"
#include "node/database/database.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PATH_LEN  4096
#define BYTES_MAX 65000 /* of a message: it must fit into an IP packet */

static enum err each_line_of(const char *path, enum err (*take)(void *, const char *, size_t),
                             void *context)
{
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return errno == ENOENT ? ERR_OK : ERR_IO;
    }

    enum err err = ERR_OK;
    char *line = NULL;
    size_t room = 0;
    for (ssize_t n = 0; err == ERR_OK && (n = getline(&line, &room, in)) > 0;) {
        if (n > 1 && line[n - 1] == '\n') { /* the last line may still be growing */
            err = take(context, line, (size_t)n - 1);
        }
    }

    free(line);
    fclose(in);
    return err;
}

static enum err each_line(const struct topology *t, const char *dir,
                          enum err (*take)(void *, const char *, size_t), void *context)
{
    static const char *const files[] = {"sip.older.jsonl", "sip.jsonl"};

    PROC_SET_EACH (node, design_kind(t, PROC_NODE)) {
        for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
            char path[PATH_LEN];
            snprintf(path, sizeof path, "%s/proc/%s/%s", dir, topology_name(t, node), files[i]);
            TRY(each_line_of(path, take, context));
        }
    }
    return ERR_OK;
}

/* -- Into a run file. -- */

static enum err insert_line(void *statement, const char *line, size_t length)
{
    sqlite3_bind_text64(statement, 1, line, length, SQLITE_STATIC, SQLITE_UTF8);
    (void)sqlite3_step(statement);
    return database_err(sqlite3_reset(statement)); /* it repeats the error of the step */
}

static enum err run_sql(sqlite3 *db, const char *sql)
{
    return database_err(sqlite3_exec(db, sql, NULL, NULL, NULL));
}

static enum err fill_table(sqlite3 *db, const struct topology *t, const char *dir)
{
    sqlite3_stmt *s = NULL;
    TRY(run_sql(db, "DROP TABLE IF EXISTS sip; CREATE TABLE sip(line TEXT)"));
    TRY(database_err(sqlite3_prepare_v2(db, "INSERT INTO sip VALUES(?)", -1, &s, NULL)));

    const enum err err = each_line(t, dir, insert_line, s);
    sqlite3_finalize(s);
    return err;
}

enum err sip_capture_collect(struct runfile *runfile, const struct topology *t, const char *dir)
{
    sqlite3 *db = runfile_db(runfile);
    if (t->sip_n == 0) {
        return ERR_OK;
    }

    TRY(run_sql(db, "BEGIN IMMEDIATE"));
    const enum err err = fill_table(db, t, dir);
    const enum err end = run_sql(db, err == ERR_OK ? "COMMIT" : "ROLLBACK");
    return err != ERR_OK ? err : end;
}

/* -- Into memory. -- */

struct reader {
    const struct topology *topology;
    struct sip_capture *capture;
    uint64_t first_life[PROCS_MAX + 2]; /* by process: earlier incarnations are left out */
};

/* Each character of the UTF-8 text is one byte. Returns false for a character above 255. */
static bool take_bytes(struct sip_capture_message *m, const char *text, size_t length)
{
    const uint8_t *in = (const uint8_t *)text;
    m->bytes = memory_bytes(length + 1);

    for (size_t i = 0; i < length; i++) {
        uint8_t c = in[i];
        if (c > 0xc3) {
            return false;
        }
        if (c >= 0x80) {
            c = (uint8_t)(c << 6 | (in[++i] & 0x3f)); /* jansson has checked the encoding */
        }
        m->bytes[m->length++] = c;
    }
    return m->length <= BYTES_MAX;
}

static bool add_message(struct reader *r, json_t *line)
{
    struct sip_capture *c = r->capture;
    struct sip_capture_message m = {.nth = c->n};
    const char *process = NULL, *from = NULL, *to = NULL, *text = NULL;
    json_int_t wall_us = 0, life = 0, skipped = 0;
    size_t length = 0;
    int tcp = 0;

    if (json_unpack(line, "{s:I, s:s, s:I, s:I, s:s, s:s, s:b, s:s%}", "wall_us", &wall_us,
                    "process", &process, "incarnation", &life, "skipped", &skipped, "from", &from,
                    "to", &to, "tcp", &tcp, "text", &text, &length) != 0 ||
        wall_us < 0 || skipped < 0 || !endpoint_read(from, 0, &m.from) ||
        !endpoint_read(to, 0, &m.to)) {
        return false;
    }
    if ((uint64_t)life < r->first_life[topology_proc_named(r->topology, process).v]) {
        return true;
    }
    if (!take_bytes(&m, text, length)) {
        free(m.bytes);
        return false;
    }

    m.wall_us = wall_us;
    m.tcp = tcp != 0;
    c->skipped += (uint64_t)skipped;
    c->at = memory_grow(c->at, c->n, &c->cap, sizeof c->at[0]);
    c->at[c->n++] = m;
    return true;
}

static enum err read_line(void *reader, const char *text, size_t length)
{
    struct reader *r = reader;
    json_t *line = json_loadb(text, length, JSON_ALLOW_NUL, NULL);
    if (!add_message(r, line)) {
        r->capture->skipped++;
    }

    json_decref(line);
    return ERR_OK;
}

static int by_time(const void *a, const void *b)
{
    const struct sip_capture_message *x = a;
    const struct sip_capture_message *y = b;
    return x->wall_us != y->wall_us ? compare(x->wall_us, y->wall_us) : compare(x->nth, y->nth);
}

static void sort(struct sip_capture *c)
{
    if (c->n > 1) {
        qsort(c->at, c->n, sizeof c->at[0], by_time);
    }
}

enum err sip_capture_of_cluster(const struct topology *t, const char *dir, struct sip_capture *ret)
{
    struct reader r = {.topology = t, .capture = ret};
    *ret = (struct sip_capture){0};

    TRY(each_line(t, dir, read_line, &r));
    sort(ret);
    return ERR_OK;
}

enum err sip_capture_of_run(struct runfile *runfile, const struct history *h,
                            struct sip_capture *ret)
{
    struct reader r = {.topology = h->topology, .capture = ret};
    *ret = (struct sip_capture){0};

    memset(r.first_life, 0xff, sizeof r.first_life);
    for (const struct event *e = h->events; e < h->events + h->events_n; e++) {
        if (e->proc.v <= PROCS_MAX && !event_is_fault(e)) {
            r.first_life[e->proc.v] = min(r.first_life[e->proc.v], e->incarnation.v);
        }
    }

    sqlite3_stmt *s = NULL;
    int rc = sqlite3_prepare_v2(runfile_db(runfile), "SELECT line FROM sip", -1, &s, NULL);
    if (rc != SQLITE_OK) {
        return rc == SQLITE_ERROR ? ERR_OK : database_err(rc); /* the run has no such table */
    }

    while ((rc = sqlite3_step(s)) == SQLITE_ROW) {
        const char *line = (const char *)sqlite3_column_text(s, 0);
        err_ignore(read_line(&r, line, (size_t)sqlite3_column_bytes(s, 0)), "it counts bad lines");
    }
    sqlite3_finalize(s);

    sort(ret);
    return database_err(rc);
}

void sip_capture_deinit(struct sip_capture *c)
{
    for (size_t i = 0; i < c->n; i++) {
        free(c->at[i].bytes);
    }
    free(c->at);
    *c = (struct sip_capture){0};
}
