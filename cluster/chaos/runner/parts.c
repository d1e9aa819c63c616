#include "cluster/chaos/runner/parts.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/process/build_id.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/terminal/outcome.h"
#include "node/base/checksum.h"
#include "node/base/fault.h"

#include <dirent.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SCHEMA    1
#define VALUE_LEN 256
#define LEAVE_OUT "leave that folder out, and its seeds are played here"

static const char *build_of(const struct parts *p)
{
    return p->build != NULL ? p->build : build_id_text();
}

void parts_sign(const struct parts *p, json_t *results)
{
    json_object_set_new(results, "schema", json_integer(SCHEMA));
    json_object_set_new(results, "build", json_string(build_of(p)));
    json_object_set(results, "options", p->options);
}

int parts_damaged(const struct parts *p, const char *folder)
{
    return outcome_error(OUTCOME_DATA, LEAVE_OUT, "%s/%s is damaged", folder, p->file);
}

/* The first key of `a` that has another value in `b`, or NULL. */
static const char *first_difference(json_t *a, const json_t *b)
{
    for (void *at = json_object_iter(a); at != NULL; at = json_object_iter_next(a, at)) {
        const char *key = json_object_iter_key(at);
        if (json_equal(json_object_iter_value(at), json_object_get(b, key)) == 0) {
            return key;
        }
    }
    return NULL;
}

static const char *value_text(const json_t *value, char room[VALUE_LEN])
{
    if (value == NULL || json_is_null(value) || json_is_false(value)) {
        return "not given";
    }
    if (json_is_true(value)) {
        return "given";
    }

    char *text = json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT);
    snprintf(room, VALUE_LEN, "%s", text != NULL ? text : "");
    free(text);
    return room;
}

static int check_options(const struct parts *p, const char *folder, json_t *theirs)
{
    char there[VALUE_LEN], here[VALUE_LEN];
    const char *key = first_difference(p->options, theirs);
    if (key == NULL) {
        key = first_difference(theirs, p->options);
    }
    if (key == NULL) {
        return OUTCOME_DONE;
    }

    return outcome_error(OUTCOME_DATA, "use the same options, or " LEAVE_OUT,
                         "%s was played with other options: %s is %s there, and %s here", folder,
                         key, value_text(json_object_get(theirs, key), there),
                         value_text(json_object_get(p->options, key), here));
}

static int check(const struct parts *p, const char *folder, const json_t *results)
{
    const char *build = json_text_at(results, "build");
    if (!json_is_object(results)) {
        return parts_damaged(p, folder);
    }
    if (strcmp(build, build_of(p)) != 0) {
        return outcome_error(OUTCOME_DATA, "give all machines the same programs, or " LEAVE_OUT,
                             "%s was played by another build: %.16s there, and %s here", folder,
                             build[0] != '\0' ? build : "an earlier release", build_of(p));
    }

    json_t *options = json_object_get(results, "options");
    if (json_integer_value(json_object_get(results, "schema")) != SCHEMA ||
        !json_is_object(options)) {
        return parts_damaged(p, folder);
    }
    return check_options(p, folder, options);
}

bool parts_match(const struct parts *p, const char *folder)
{
    char path[PATH_MAX + NAME_MAX], ignored[1];
    snprintf(path, sizeof path, "%s/%s", folder, p->file);
    json_t *results = json_load_file(path, 0, NULL);

    outcome_capture(ignored, sizeof ignored);
    const int code = check(p, folder, results);
    outcome_capture(NULL, 0);
    json_decref(results);
    return code == OUTCOME_DONE;
}

json_t *parts_hash(const char *text)
{
    return json_sprintf("%016" PRIx64, checksum_bytes(CHECKSUM_BEGIN, text, strlen(text)));
}

json_t *parts_kinds(uint32_t kinds)
{
    json_t *names = json_string("");
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        if ((kinds >> k & 1) != 0) {
            json_text_add(names, "%s%s", json_string_length(names) > 0 ? "," : "", fault_word(k));
        }
    }
    return names;
}

/* Read the folder's results if it has any, and count them. */
static int read_folder(const struct parts *p, const char *folder, uint32_t *found)
{
    char path[PATH_MAX + NAME_MAX];
    snprintf(path, sizeof path, "%s/%s", folder, p->file);
    if (access(path, F_OK) != 0) {
        return OUTCOME_DONE;
    }

    ++*found;
    TRY(workdir_check_file(path));

    json_t *results = json_load_file(path, 0, NULL);
    int code = check(p, folder, results);
    if (code == OUTCOME_DONE && p->take != NULL) {
        code = p->take(p->context, folder, results);
    }
    json_decref(results);
    return code;
}

static int read_folders_in(const struct parts *p, const char *parent, uint32_t *found)
{
    struct dirent **entries = NULL;
    const int n = scandir(parent, &entries, NULL, versionsort);
    int code = OUTCOME_DONE;

    for (int i = 0; i < n; i++) {
        char folder[PATH_MAX];
        snprintf(folder, sizeof folder, "%s/%s", parent, entries[i]->d_name);
        if (code == OUTCOME_DONE && entries[i]->d_name[0] != '.') {
            code = read_folder(p, folder, found);
        }
        free(entries[i]);
    }

    free((void *)entries);
    return code;
}

int parts_read(const struct parts *p)
{
    for (const char *const *from = p->from; *from != NULL; from++) {
        uint32_t found = 0;
        TRY(read_folder(p, *from, &found));
        if (found == 0) {
            TRY(read_folders_in(p, *from, &found));
        }

        const bool is_own = p->report != NULL && strcmp(*from, p->report) == 0;
        if (found == 0 && !is_own) {
            return outcome_error(
                OUTCOME_DATA, "name a folder that the same command has filled with --report",
                "--from %s: %s%s", *from,
                access(*from, F_OK) == 0 ? "neither it nor a folder in it has a " : "",
                access(*from, F_OK) == 0 ? p->file : "there is no such folder");
        }
    }
    return OUTCOME_DONE;
}
