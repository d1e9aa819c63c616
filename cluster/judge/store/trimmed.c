#include "cluster/judge/store/trimmed.h"

#include "cluster/judge/check/piece_results.h"
#include "cluster/judge/store/cases_json.h"
#include "cluster/judge/store/line.h"
#include "cluster/judge/text/json_text.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/stamp.h"
#include "node/database/database.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SCHEMA     1
#define META       "trimmed"
#define META_TRIMS "trims"
#define META_ANEW  "trims_anew"
#define BATCH_ROWS 20000 /* deleted at a time from the file of a live page */
#define TRIES_MAX  8     /* of a reader that trims keep overtaking */

struct trimmed *trimmed_new(void)
{
    struct trimmed *t = memory_new(1, sizeof *t);
    t->offsets = json_object();
    return t;
}

void trimmed_free(struct trimmed **t)
{
    if (*t != NULL) {
        json_decref((*t)->offsets);
        free((*t)->carried);
        free(*t);
        *t = NULL;
    }
}

/* -- The file. -- */

/* `findings` has the failures and doubts; a pass has only `cases`. */
char *trimmed_head(const struct trimmed *t)
{
    json_t *findings = json_array();
    json_t *cases = json_object();
    for (const struct check_result *f = t->findings; f < t->findings + t->findings_n; f++) {
        json_object_set_new(cases, f->id, cases_json_of(&f->cases));
        if (f->verdict == VERDICT_PASS) {
            continue;
        }

        json_array_append_new(findings,
                              json_pack("{s:s, s:b, s:o, s:b, s:o, s:b}", "id", f->id, "must",
                                        f->must, "title", json_text_of(f->title), "failed",
                                        f->verdict == VERDICT_FAIL, "observed",
                                        json_text_of(f->observed), "stood_still", f->stood_still));
    }

    json_t *o =
        json_pack("{s:i, s:I, s:I, s:I, s:I, s:I, s:I, s:b, s:O, s:o}", "schema", SCHEMA, "trims",
                  (json_int_t)t->trims, "began_us", (json_int_t)t->began_us, "cut_us",
                  (json_int_t)t->cut_us, "judged_us", (json_int_t)t->judged_us, "began_wall_us",
                  (json_int_t)t->began_wall_us, "cut_wall_us", (json_int_t)t->cut_wall_us,
                  "earlier_lives", t->earlier_lives, "offsets", t->offsets, "findings", findings);
    json_object_set_new(o, "cases", cases);

    char *text = json_dumps(o, JSON_COMPACT);
    memory_need(text != NULL);
    json_decref(o);
    return text;
}

static bool read_stood_still(const json_t *finding, const char *observed)
{
    const json_t *flag = json_object_get(finding, "stood_still");
    if (flag != NULL) {
        return json_is_true(flag);
    }

    /* Releases up to 1.1 stored only their sentence. */
    return strstr(observed, "; this machine stood still for ") != NULL;
}

static enum err read_finding(json_t *o, struct check_result *ret)
{
    const char *id = NULL, *title = NULL, *observed = NULL;
    int failed = 0;
    if (json_unpack(o, "{s:s, s:s, s:b, s:s}", "id", &id, "title", &title, "failed", &failed,
                    "observed", &observed) != 0) {
        return ERR_CORRUPT;
    }

    snprintf(ret->id, sizeof ret->id, "%s", id);
    snprintf(ret->title, sizeof ret->title, "%s", title);
    snprintf(ret->observed, sizeof ret->observed, "%s", observed);
    ret->must = json_is_true(json_object_get(o, "must"));
    ret->stood_still = read_stood_still(o, observed);
    ret->verdict = failed ? VERDICT_FAIL : VERDICT_INCONCLUSIVE;
    return ERR_OK;
}

static enum err read_cases(json_t *all_or_null, struct trimmed *t)
{
    const char *id = NULL;
    json_t *cases = NULL;
    json_object_foreach(all_or_null, id, cases)
    {
        struct check_result result = {.verdict = VERDICT_PASS};
        snprintf(result.id, sizeof result.id, "%s", id);
        if (!cases_json_read(cases, &result.cases)) {
            return ERR_CORRUPT;
        }
        piece_results_add(t->findings, &t->findings_n, &result, "");
    }
    return ERR_OK;
}

static bool read_number(const json_t *o, const char *key, int64_t *ret)
{
    *ret = json_integer_value(json_object_get(o, key));
    return json_is_integer(json_object_get(o, key)) && *ret >= 0 && *ret < INT64_MAX / 4;
}

static enum err read_head(json_t *o, struct trimmed *t)
{
    int64_t schema = 0;
    if (read_number(o, "schema", &schema) && schema != SCHEMA) {
        return ERR_VERSION;
    }

    const json_t *findings = json_object_get(o, "findings");
    if (schema != SCHEMA || !read_number(o, "trims", &t->trims) ||
        !read_number(o, "began_us", &t->began_us) || !read_number(o, "cut_us", &t->cut_us) ||
        !read_number(o, "judged_us", &t->judged_us) ||
        !read_number(o, "began_wall_us", &t->began_wall_us) ||
        !read_number(o, "cut_wall_us", &t->cut_wall_us) || !json_is_array(findings) ||
        json_array_size(findings) > CHECK_FINDINGS_MAX ||
        json_object_update(t->offsets, json_object_get(o, "offsets")) != 0) {
        return ERR_CORRUPT;
    }

    t->earlier_lives = json_is_true(json_object_get(o, "earlier_lives"));
    for (; t->findings_n < json_array_size(findings); t->findings_n++) {
        TRY(read_finding(json_array_get(findings, t->findings_n), &t->findings[t->findings_n]));
    }
    return read_cases(json_object_get(o, "cases"), t);
}

static enum err parse_head(const char *text, struct trimmed **ret)
{
    json_t *o = json_loads(text, 0, NULL);
    *ret = trimmed_new();

    const enum err err = read_head(o, *ret);
    json_decref(o);
    if (err != ERR_OK) {
        trimmed_free(ret);
    }
    return err;
}

static enum err read_lines(FILE *in, const struct topology *topology, struct trimmed **ret)
{
    char *line = NULL;
    size_t room = 0, capacity = 0;
    ssize_t n = getline(&line, &room, in);
    enum err err = n > 0 ? parse_head(line, ret) : ERR_CORRUPT;

    while (err == ERR_OK && topology != NULL && (n = getline(&line, &room, in)) > 0) {
        struct trimmed *t = *ret;
        t->carried = memory_grow(t->carried, t->carried_n, &capacity, sizeof *t->carried);

        /* An event of an earlier life may name what has since left the topology. */
        const enum err parsed = line_event(topology, line, (size_t)n, &t->carried[t->carried_n]);
        t->carried_n += parsed == ERR_OK;
        if (parsed != ERR_OK && parsed != ERR_UNKNOWN) {
            err = ERR_CORRUPT;
        }
    }

    free(line);
    return ferror(in) ? ERR_IO : err;
}

enum err trimmed_read(const char *procs, const struct topology *topology, struct trimmed **ret)
{
    char path[PATH_MAX + sizeof TRIMMED_FILE];
    snprintf(path, sizeof path, "%s/" TRIMMED_FILE, procs);
    *ret = NULL;

    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return errno == ENOENT ? ERR_OK : ERR_IO;
    }

    const enum err err = read_lines(in, topology, ret);
    fclose(in);
    if (err != ERR_OK) {
        trimmed_free(ret);
    }
    return err;
}

int64_t trimmed_offset(const struct trimmed *t, const char *name)
{
    if (t == NULL) {
        return 0;
    }
    return max((int64_t)json_integer_value(json_object_get(t->offsets, name)), INT64_C(0));
}

/* A hole ends at a block boundary, and the rest of the punched bytes read as zeros. */
int64_t trimmed_skip(int fd, int64_t offset)
{
    char text[4096];
    ssize_t n = 0;

    while ((n = pread(fd, text, sizeof text, offset)) > 0) {
        for (ssize_t i = 0; i < n; i++) {
            if (text[i] != '\0') {
                return offset + i;
            }
        }

        const off_t at = lseek(fd, 0, SEEK_CUR);
        offset = max(offset + n, (int64_t)lseek(fd, offset + n, SEEK_DATA));
        (void)lseek(fd, at, SEEK_SET);
    }
    return offset;
}

const char *trimmed_stamp(int64_t wall_us, char ret[TRIMMED_STAMP_LEN])
{
    char stamp[STAMP_LEN];
    snprintf(ret, TRIMMED_STAMP_LEN, "%.19sZ", stamp_text(wall_us, STAMP_US, stamp));
    return ret;
}

/* -- Run files. -- */

/* The format is SQLite's, which has %q for a text. */
static enum err run_sql(struct runfile *r, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    char *sql = sqlite3_vmprintf(format, args);
    va_end(args);
    memory_need(sql != NULL);

    const int code = sqlite3_exec(runfile_db(r), sql, NULL, NULL, NULL);
    sqlite3_free(sql);
    return database_err(code);
}

/* Without a row, the answer is 0. */
static enum err query(struct runfile *r, const char *sql, const char *text_or_null, int64_t *ret)
{
    sqlite3_stmt *s = NULL;
    TRY(database_err(sqlite3_prepare_v2(runfile_db(r), sql, -1, &s, NULL)));
    sqlite3_bind_text(s, 1, text_or_null, -1, SQLITE_STATIC);

    const int code = sqlite3_step(s);
    if (code == SQLITE_ROW) {
        *ret = sqlite3_column_int64(s, 0);
    } else if (code == SQLITE_DONE) {
        *ret = 0;
    }
    sqlite3_finalize(s);
    return database_err(code);
}

enum err trimmed_followed(struct runfile *r, int64_t *ret)
{
    return query(r, "SELECT value FROM meta WHERE key = ?", META_TRIMS, ret);
}

enum err trimmed_read_anew(struct runfile *r, int64_t *ret)
{
    return query(r, "SELECT value FROM meta WHERE key = ?", META_ANEW, ret);
}

enum err trimmed_keep(struct runfile *r, const struct trimmed *t)
{
    int64_t last = 0;
    TRY(query(r, "SELECT max(id) FROM event", NULL, &last));

    for (size_t i = 0; i < t->carried_n; i++) {
        TRY(runfile_event(r, &t->carried[i]));
    }
    TRY(run_sql(r, "UPDATE event SET id = id - %lld WHERE id > %lld",
                (long long)last + (long long)t->carried_n, (long long)last));

    char *head = trimmed_head(t);
    const enum err err = runfile_meta_set(r, META, head);
    free(head);
    TRY(err);

    return run_sql(r, "REPLACE INTO meta VALUES('" META_TRIMS "', %lld); PRAGMA user_version = %d",
                   (long long)t->trims, RUNFILE_VERSION_TRIMMED);
}

/* The id of the last event of earlier lives; -1: the file does not tell. Their times cannot, as
 * they may be of another boot's clock. */
static int64_t last_earlier_id(struct runfile *r, const struct trimmed *t)
{
    char text[RUNFILE_META_LEN], *rest = NULL;
    if (strtoll(runfile_meta(r, RUNFILE_META_LIFE, text), &rest, 10) != t->began_us) {
        return -1;
    }
    return strtoll(rest, NULL, 10);
}

/* Whether the run file can follow a trim by deleting rows, instead of reading the event files
 * again. Reading them is always right, so the answer after an error is no. */
static bool can_keep_rows(struct runfile *r, const struct trimmed *t, const char *procs)
{
    const char *name = NULL;
    json_t *offset = NULL;
    json_object_foreach(t->offsets, name, offset)
    {
        char path[2 * PATH_MAX];
        snprintf(path, sizeof path, "%s/%s", procs, name);
        int64_t read_to = 0;
        if (query(r, "SELECT offset FROM source WHERE path = ?", path, &read_to) != ERR_OK ||
            read_to < json_integer_value(offset)) {
            return false;
        }
    }

    if (!t->earlier_lives || last_earlier_id(r, t) >= 0) {
        return true;
    }

    int64_t began_us = 0;
    return query(r, "SELECT value ->> 'began_us' FROM meta WHERE key = ?", META, &began_us) ==
               ERR_OK &&
           began_us == t->began_us;
}

static enum err begin_anew(struct runfile *r, const struct trimmed *t, const char *procs)
{
    TRY(run_sql(r,
                "DELETE FROM event; DELETE FROM leg; DELETE FROM leg_line; DELETE FROM source;"
                "REPLACE INTO meta VALUES('" META_ANEW "', %lld)",
                (long long)t->trims));

    const char *name = NULL;
    json_t *offset = NULL;
    json_object_foreach(t->offsets, name, offset)
    {
        TRY(run_sql(r, "INSERT INTO source VALUES('%q/%q', %lld)", procs, name,
                    (long long)trimmed_offset(t, name)));
    }
    return ERR_OK;
}

/* Delete some of the events before the cut, but none that is carried. */
static enum err delete_batch(struct runfile *r, const struct trimmed *t, bool *ret_more)
{
    TRY(run_sql(r,
                "DELETE FROM event WHERE id IN (SELECT id FROM event WHERE id BETWEEN 1 AND %lld"
                " UNION ALL SELECT id FROM event INDEXED BY event_at WHERE at_us < %lld AND id > 0"
                " LIMIT %d)",
                (long long)last_earlier_id(r, t), (long long)max(t->cut_us, t->began_us),
                BATCH_ROWS));

    *ret_more = sqlite3_changes(runfile_db(r)) > 0;
    return ERR_OK;
}

static enum err replace_start(struct runfile *r, const struct trimmed *t, const char *procs,
                              bool keep_rows)
{
    if (keep_rows) {
        TRY(run_sql(r,
                    "DELETE FROM event WHERE id <= 0; DELETE FROM leg WHERE end_us < %lld OR id IN"
                    " (SELECT leg FROM leg_line WHERE wall_us < %lld);"
                    "DELETE FROM leg_line WHERE leg NOT IN (SELECT id FROM leg)",
                    (long long)t->cut_us, (long long)t->began_wall_us));
    } else {
        TRY(begin_anew(r, t, procs));
    }
    return trimmed_keep(r, t);
}

/* New rows reuse the pages of deleted ones, so the file is rebuilt only if it is mostly empty, as
 * after its budget was lowered. */
static enum err give_back_room(struct runfile *r)
{
    int64_t unused = 0, pages = 0;
    TRY(query(r, "PRAGMA freelist_count", NULL, &unused));
    TRY(query(r, "PRAGMA page_count", NULL, &pages));
    if (3 * unused > pages) {
        TRY(run_sql(r, "VACUUM"));
    }

    /* SQLite's usual 4 MB of log would be much of a small budget. */
    return run_sql(r, "PRAGMA wal_autocheckpoint = 256; PRAGMA wal_checkpoint(TRUNCATE)");
}

static enum err adopt(struct runfile *r, const struct trimmed *t, const char *procs, bool keep_rows)
{
    TRY(run_sql(r, "BEGIN IMMEDIATE"));
    const enum err err = replace_start(r, t, procs, keep_rows);
    const enum err end = run_sql(r, err == ERR_OK ? "COMMIT" : "ROLLBACK");
    TRY(err);
    TRY(end);

    return give_back_room(r);
}

bool trimmed_is_ahead(struct runfile *r, const char *procs)
{
    struct trimmed *t = NULL;
    int64_t followed = 0;
    const bool unreadable =
        trimmed_read(procs, NULL, &t) != ERR_OK || trimmed_followed(r, &followed) != ERR_OK;
    const bool ahead = unreadable || (t != NULL && t->trims != followed);
    trimmed_free(&t);
    return ahead;
}

/* `procs` is a real path, like those in the table `source`. */
static enum err approach(struct runfile *r, const struct topology *topology, const char *procs,
                         const struct trimmed *head, bool live)
{
    const bool keep_rows = live && can_keep_rows(r, head, procs);
    bool more = false;
    if (keep_rows) {
        TRY(delete_batch(r, head, &more));
    }
    if (more) {
        return ERR_OK;
    }

    struct trimmed *t = NULL;
    TRY(trimmed_read(procs, topology, &t));

    /* If yet another trim has come in between, the next call follows that. */
    enum err err = ERR_OK;
    if (t != NULL && (t->trims == head->trims || !keep_rows)) {
        err = adopt(r, t, procs, keep_rows);
    }
    trimmed_free(&t);
    return err;
}

/* Move the run file towards the last trim, if it is not there. */
static enum err catch_up(struct runfile *r, const struct topology *topology, const char *procs,
                         bool live, bool *ret_changed)
{
    char whole[PATH_MAX];
    struct trimmed *head = NULL;
    int64_t followed = 0;
    TRY(trimmed_followed(r, &followed));
    TRY(trimmed_read(procs, NULL, &head));

    enum err err = ERR_OK;
    *ret_changed = head != NULL && head->trims != followed;
    if (*ret_changed) {
        err = realpath(procs, whole) != NULL ? approach(r, topology, whole, head, live) : ERR_IO;
    }
    trimmed_free(&head);
    return err;
}

enum err trimmed_follow(struct runfile *r, const struct topology *topology, const char *procs)
{
    bool changed = false;
    TRY(catch_up(r, topology, procs, true, &changed));
    return runfile_follow(r, procs, NULL);
}

enum err trimmed_collect(struct runfile *r, const struct topology *topology,
                         const char *cluster_dir)
{
    char procs[PATH_MAX];
    bool changed = false;
    snprintf(procs, sizeof procs, "%s/proc", cluster_dir);
    TRY(catch_up(r, topology, procs, false, &changed));

    /* A trim during the reading may have punched out lines that were not read yet. */
    for (int i = 0; i < TRIES_MAX; i++) {
        TRY(runfile_follow(r, procs, NULL));
        TRY(catch_up(r, topology, procs, false, &changed));
        if (!changed) {
            return ERR_OK;
        }
    }
    return ERR_TIMEOUT;
}

enum err trimmed_of_run(struct runfile *r, int64_t began_us, struct trimmed **ret)
{
    int64_t rows = 0;
    *ret = NULL;
    TRY(query(r, "SELECT count(*) FROM meta WHERE key = ?", META, &rows));
    if (rows == 0) {
        return ERR_OK;
    }

    char *head = runfile_meta_copy(r, META);
    if (head == NULL) {
        return ERR_IO;
    }

    const enum err err = parse_head(head, ret);
    free(head);
    if (err == ERR_OK && ((*ret)->began_us != began_us || (*ret)->cut_us == 0)) {
        trimmed_free(ret);
    }
    return err;
}

void trimmed_describe(const struct trimmed *t, struct history *h)
{
    if (t != NULL) {
        h->part = (struct history_part){
            .cut_us = t->cut_us, .from_us = t->judged_us, .began_us = t->began_us};
        h->findings = t->findings;
        h->findings_n = t->findings_n;
    }
}

/* A skewed clock may date a record early, so those that an event says were stored count too. */
const char *trimmed_records(const struct trimmed *t, char ret[TRIMMED_SQL_LEN])
{
    ret[0] = '\0';
    if (t != NULL) {
        snprintf(ret, TRIMMED_SQL_LEN,
                 " WHERE (WallUs >= %" PRId64 " OR RecoveryKey >= (SELECT min(value2) FROM"
                 " main.event WHERE kind = 'tcd_stored'))",
                 t->cut_wall_us);
    }
    return ret;
}

/* A skewed clock may also date a record late, and a fault may have held it up. */
const char *trimmed_records_until(const struct trimmed *t, int64_t until_wall_us,
                                  char ret[TRIMMED_SQL_LEN])
{
    char recent[TRIMMED_SQL_LEN];
    snprintf(ret, TRIMMED_SQL_LEN,
             "%.160s AND (WallUs <= %" PRId64
             " OR RecoveryKey <= (SELECT max(value2) FROM main.event"
             " WHERE kind = 'tcd_stored') OR ICRCallKey IN (SELECT value >> 16 FROM main.event"
             " WHERE kind IN ('tcd_written', 'leg_tracked')))",
             t != NULL ? trimmed_records(t, recent) : " WHERE 1", until_wall_us);
    return ret;
}
