#include "cluster/site/cdr.h"

#include "cluster/site/bundle.h"
#include "cluster/site/cdr_calls.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/text.h"
#include "node/base/checksum.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/base/plural.h"
#include "node/base/stamp.h"
#include "node/config/csv_table.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

#define END_CALL_RECORD "1"   /* the cdrRecordType of a CDR; quality records have 2 */
#define RECORDING       "354" /* the redirect reason of a stream to a recorder */

/* Records that span less than this cannot show a whole hour. It is under an hour, because the first
 * and the last call of a whole hour are less than an hour apart. */
#define SHORT_SAMPLE_S (50 * 60)

enum column {
    MANAGER,
    CALL,
    BEGIN,
    ANSWER,
    END,
    DEVICE,
    TYPE,
    PKID,
    CLUSTER,
    ORIGIN,
    NUMBER,
    FIRST_REASON,
    LAST_REASON,
    COLUMNS
};

static const struct csv_table_column columns[COLUMNS] = {
    [MANAGER] = {"globalCallID_callManagerId", true},
    [CALL] = {"globalCallID_callId", true},
    [BEGIN] = {"dateTimeOrigination", true},
    [ANSWER] = {"dateTimeConnect", true},
    [END] = {"dateTimeDisconnect", true},
    [DEVICE] = {"destDeviceName", true},
    [TYPE] = {"cdrRecordType", false},
    [PKID] = {"pkid", false},
    [CLUSTER] = {"globalCallId_ClusterID", false},
    [ORIGIN] = {"origDeviceName", false},
    [NUMBER] = {"finalCalledPartyNumber", false},
    [FIRST_REASON] = {"origCalledPartyRedirectReason", false},
    [LAST_REASON] = {"lastRedirectRedirectReason", false},
};

struct reading {
    const struct cdr_site *site;
    struct cdr_result *result;
    struct cdr_calls *calls;
    uint64_t kept;

    const char *path; /* of the current file */
    bool saw_row;     /* in the current file */
    int code;         /* of the error that a row has printed */

    uint64_t misfit_line; /* of the file's latest heading, if it differs from the first; else 0 */

    char other_why[CSV_TABLE_WHY_LEN]; /* why the first of the other files is no CDR file */
};

/* ---- Records ---- */

static enum err refuse_cell(struct reading *r, const struct csv_table_row *row, enum column column)
{
    const char *cell = csv_table_cell(row, column);
    const char *cause = "is not a whole number of 32 bits";

    if (cell[0] == '\0') {
        cause = "is missing; is the file cut short?";
    } else if (csv_table_rounded(cell)) {
        cause = "was rounded by a spreadsheet; use the file as Unified CM wrote it";
    } else if (column >= BEGIN) {
        cause = "is not a time in Unix seconds; use the file as Unified CM wrote it";
    }

    r->code = outcome_error(OUTCOME_DATA, NULL, "%s:%" PRIu64 ": %s %s", r->path,
                            csv_table_line(row), columns[column].heading, cause);
    return ERR_INVALID;
}

static enum err read_number(struct reading *r, const struct csv_table_row *row, enum column column,
                            uint32_t *ret)
{
    uint64_t number = 0;
    if (!number_read(csv_table_cell(row, column), UINT32_MAX, &number)) {
        return refuse_cell(r, row, column);
    }

    *ret = (uint32_t)number;
    return ERR_OK;
}

static uint32_t hash_cell(const struct csv_table_row *row, enum column column)
{
    const char *cell = csv_table_cell(row, column);
    return (uint32_t)(checksum_bytes(CHECKSUM_BEGIN, cell, strlen(cell)) >> 16);
}

static enum err read_record(struct reading *r, const struct csv_table_row *row,
                            struct cdr_calls_record *ret)
{
    TRY(read_number(r, row, MANAGER, &ret->manager));
    TRY(read_number(r, row, CALL, &ret->call));
    TRY(read_number(r, row, BEGIN, &ret->begin_s));
    TRY(read_number(r, row, ANSWER, &ret->answer_s));
    TRY(read_number(r, row, END, &ret->end_s));

    /* Two clusters number their calls independently. */
    ret->manager += hash_cell(row, CLUSTER);
    ret->mark = (hash_cell(row, PKID) ^ hash_cell(row, DEVICE)) & (UINT32_MAX >> 2);
    ret->recording = strcmp(csv_table_cell(row, FIRST_REASON), RECORDING) == 0 ||
                     strcmp(csv_table_cell(row, LAST_REASON), RECORDING) == 0;

    /* A clock that was set back during the call must not make a time negative. */
    if (ret->answer_s != 0) {
        ret->answer_s = max(ret->answer_s, ret->begin_s);
    }
    ret->end_s = max(ret->end_s, max(ret->begin_s, ret->answer_s));

    const struct cdr_parties parties = {.from = csv_table_cell(row, ORIGIN),
                                        .to = csv_table_cell(row, DEVICE),
                                        .number = csv_table_cell(row, NUMBER)};
    if (ret->answer_s != 0 && !ret->recording && parties.to[0] != '\0' &&
        r->site->is_agent != NULL) {
        ret->to_agent = r->site->is_agent(r->site->context, &parties);
    }
    return ERR_OK;
}

/* Files that were joined repeat the heading. */
static bool is_heading(const struct csv_table_row *row)
{
    return strcasecmp(csv_table_cell(row, CALL), columns[CALL].heading) == 0;
}

/* The line after a heading names the types. */
static bool names_types(const struct csv_table_row *row)
{
    return strcasecmp(csv_table_cell(row, CALL), "INTEGER") == 0;
}

/* Whether a repeated heading has the columns where the first one has them. Its first cell may
 * still have the byte order mark of its file, and then its quotes. */
static bool fits_first_heading(const struct csv_table_row *row)
{
    for (enum column column = 0; column < COLUMNS; column++) {
        const char *cell = csv_table_cell(row, column);
        const bool may_lack = cell[0] == '\0' && !columns[column].required;
        if (!may_lack && strcasestr(cell, columns[column].heading) == NULL) {
            return false;
        }
    }
    return true;
}

static enum err refuse_misfit(struct reading *r)
{
    r->code = outcome_error(OUTCOME_DATA, NULL,
                            "%s:%" PRIu64 ": this heading has other columns than the first; give "
                            "a folder with the files instead of joining them",
                            r->path, r->misfit_line);
    return ERR_INVALID;
}

static bool is_other_type(const struct csv_table_row *row)
{
    const char *type = csv_table_cell(row, TYPE);
    return number_is_whole(type) && strcmp(type, END_CALL_RECORD) != 0;
}

static enum err take_row(void *context, const struct csv_table_row *row)
{
    struct reading *r = context;
    r->saw_row = true;
    if (is_heading(row)) {
        r->misfit_line = fits_first_heading(row) ? 0 : csv_table_line(row);
        return ERR_OK;
    }
    if (names_types(row)) {
        return ERR_OK;
    }
    if (is_other_type(row)) {
        r->result->skipped++;
        return ERR_OK;
    }
    if (r->misfit_line != 0) {
        return refuse_misfit(r);
    }

    struct cdr_calls_record record = {0};
    TRY(read_record(r, row, &record));
    if (record.begin_s == 0) {
        r->result->skipped++;
        return ERR_OK;
    }

    if (++r->kept > CDR_RECORDS_MAX) {
        r->code = outcome_error(OUTCOME_DATA, NULL,
                                "%s: more than %d records in all; give those of a busy week",
                                r->path, CDR_RECORDS_MAX);
        return ERR_TOO_BIG;
    }
    cdr_calls_add(r->calls, &record);
    return ERR_OK;
}

/* ---- Files ---- */

/* cmr_ files hold quality records, and Unified CM is still writing a file that begins with _. */
static bool is_wanted(void *, const char *name)
{
    return name[0] != '_' && strncasecmp(name, "cmr_", 4) != 0;
}

static int take_file(void *context, const struct bundle_member *member)
{
    struct reading *r = context;
    r->path = member->path;
    r->saw_row = false;
    r->misfit_line = 0;

    const struct csv_table_reader reader = {
        .name = member->path,
        .columns = columns,
        .columns_n = COLUMNS,
        .read = member->read,
        .source = member->source,
        .row = take_row,
        .context = r,
    };
    char why[CSV_TABLE_WHY_LEN];
    const enum err err = csv_table_read(&reader, why);
    TRY(r->code);

    if (err == ERR_OK) {
        r->result->files++;
        return OUTCOME_DONE;
    }

    /* People rename the files, so every file is tried; but a README is no reason to give up. */
    const bool must_be_cdr =
        member->alone || r->saw_row || strncasecmp(member->name, "cdr_", 4) == 0;
    if (must_be_cdr || err == ERR_IO) {
        return bundle_refuse(member, err, why);
    }
    if (r->result->other_files++ == 0) {
        memcpy(r->other_why, why, sizeof why);
    }
    return OUTCOME_DONE;
}

static int refuse_empty(const struct reading *r, const char *path)
{
    if (r->result->recordings + r->result->stuck > 0) {
        return outcome_error(
            OUTCOME_DATA, NULL,
            "%s has no answered call, apart from recording streams and calls of over %u hours",
            path, CDR_STUCK_HOURS);
    }
    if (r->result->calls > 0) {
        return outcome_error(OUTCOME_DATA, NULL, "no call in %s was answered", path);
    }
    if (r->result->other_files > 0) {
        return outcome_error(OUTCOME_DATA, NULL, "%s has no call records: %s", path, r->other_why);
    }
    return outcome_error(OUTCOME_DATA, NULL,
                         "%s has no call records; Unified CM writes them to files named cdr_*, if "
                         "the service parameter CDR Enabled Flag is true",
                         path);
}

int cdr_busy_hour(const char *path, const struct cdr_site *site, struct cdr_result *ret)
{
    *ret = (struct cdr_result){0};
    struct reading r = {.site = site, .result = ret, .calls = cdr_calls_new()};
    const struct bundle_visitor visitor = {
        .wanted = is_wanted,
        .member = take_file,
        .context = &r,
        .inner_archives = true,
    };

    const int code = bundle_walk(path, &visitor);
    if (code == OUTCOME_DONE) {
        cdr_calls_sum(r.calls, ret);
    }
    cdr_calls_free(r.calls);

    TRY(code);
    return ret->answered > 0 ? OUTCOME_DONE : refuse_empty(&r, path);
}

/* ---- The sentence ---- */

static void add_count(char *text, const char *before, uint64_t n, const char *one, const char *many)
{
    text_add(text, CDR_SENTENCE_LEN, "%s%" PRIu64 " %s", before, n, plural_of(n, one, many));
}

static void add_hour(char *text, const struct cdr_result *result)
{
    const int64_t begin_s = result->hour_unix_s;
    const int hour = (int)(begin_s / 3600 % 24);
    char day[STAMP_LEN];

    text_add(text, CDR_SENTENCE_LEN, "The busy hour is %s %02d:00 to %02d:00 UTC",
             stamp_text(begin_s * 1000000, STAMP_DAY, day), hour, hour + 1);
    add_count(text, ", with ", (uint64_t)result->agent_calls + result->other_calls, "answered call",
              "answered calls");
    text_add(text, CDR_SENTENCE_LEN, ", %" PRIu32 " of them to agents.", result->agent_calls);
}

static void add_source(char *text, const struct cdr_result *result)
{
    add_count(text, " It was chosen from ", result->calls, "call", "calls");
    add_count(text, " in ", result->records, "record", "records");
    add_count(text, " of ", result->files, "file", "files");

    if (result->recordings > 0) {
        add_count(text, "; ", result->recordings, "recording stream", "recording streams");
        text_add(text, CDR_SENTENCE_LEN, " left out");
    }
    if (result->stuck > 0) {
        add_count(text, "; ", result->stuck, "call", "calls");
        text_add(text, CDR_SENTENCE_LEN, " of over %u hours left out", CDR_STUCK_HOURS);
    }
    if (result->duplicates > 0) {
        add_count(text, "; ", result->duplicates, "repeated record", "repeated records");
        text_add(text, CDR_SENTENCE_LEN, " left out");
    }
    if (result->skipped > 0) {
        add_count(text, "; ", result->skipped, "record", "records");
        text_add(text, CDR_SENTENCE_LEN, " of no call left out");
    }
    if (result->other_files > 0) {
        add_count(text, "; ", result->other_files, "other file", "other files");
        text_add(text, CDR_SENTENCE_LEN, " left out");
    }
    text_add(text, CDR_SENTENCE_LEN, ".");
}

/* Say where the figures would mislead. */
static void add_doubts(char *text, const struct cdr_result *result)
{
    const uint32_t all_ms = result->talk_ms;
    const uint32_t agents_ms = result->agent_talk_ms;
    if (result->agent_calls > 0 && max(all_ms, agents_ms) - min(all_ms, agents_ms) > all_ms / 4) {
        text_add(text, CDR_SENTENCE_LEN,
                 " Calls to agents lasted %" PRIu32 " s on average, and all calls %" PRIu32 " s.",
                 agents_ms / 1000, all_ms / 1000);
    }

    if (result->covered_s < SHORT_SAMPLE_S) {
        add_count(text, " The records span only ", result->covered_s / 60 + 1, "minute", "minutes");
        text_add(text, CDR_SENTENCE_LEN, " around that hour, so the real rates may be higher.");
    }
}

void cdr_sentence(const struct cdr_result *result, char ret[CDR_SENTENCE_LEN])
{
    ret[0] = '\0';
    add_hour(ret, result);
    add_source(ret, result);
    add_doubts(ret, result);
}
