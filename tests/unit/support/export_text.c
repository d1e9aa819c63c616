#include "tests/unit/support/export_text.h"

#include "cluster/site/export_link.h"
#include "cluster/site/export_tables.h"
#include "cluster/site/import_text.h"
#include "cluster/terminal/outcome.h"
#include "node/base/minmax.h"
#include "node/config/topology_file.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MARK "=== "

struct span {
    const char *at, *end;
};

static long read_span(void *source, char *bytes, size_t room)
{
    struct span *span = source;
    const size_t n = min(room, (size_t)(span->end - span->at));
    memcpy(bytes, span->at, n);
    span->at += n;
    return (long)n;
}

/* The text up to the next `mark`, or to the end. `rest` goes on after the mark. */
static struct span cut_at(struct span *rest, const char *mark)
{
    struct span part = *rest;
    const char *found = memmem(rest->at, (size_t)(rest->end - rest->at), mark, strlen(mark));
    rest->at = rest->end;
    if (found != NULL) {
        part.end = found;
        rest->at = found + strlen(mark);
    }
    return part;
}

static bool read_members(struct site_export *e, struct span rest)
{
    (void)cut_at(&rest, MARK);
    while (rest.at < rest.end) {
        const struct span line = cut_at(&rest, "\n");
        struct span content = cut_at(&rest, MARK);
        char name[64];
        snprintf(name, sizeof name, "%.*s", (int)(line.end - line.at), line.at);

        const struct bundle_member member = {
            .name = name, .path = name, .read = read_span, .source = &content};
        if (export_tables_wanted(name) && export_tables_read(e, &member) != OUTCOME_DONE) {
            return false;
        }
    }
    return export_link_all(e) == ERR_OK;
}

static bool answer_all(struct export_text *x, struct import_answers *answers)
{
    for (enum import_question q = 0; q < IMPORT_QUESTIONS; q++) {
        const bool valid = x->answers[q] != NULL
                               ? import_answers_take(answers, q, x->answers[q], x->why)
                               : import_answers_assume(answers, q, x->why);
        if (!valid) {
            return false;
        }
    }
    return true;
}

static void save(const char *folder, const char *name, const char *text, char ret_path[PATH_MAX])
{
    snprintf(ret_path, PATH_MAX, "%s/%s", folder, name);
    FILE *f = fopen(ret_path, "we");
    if (f == NULL) {
        perror(ret_path);
        abort();
    }

    fputs(text, f);
    const int closed = fclose(f);
    ASSERT(closed == 0);
}

/* Not through import_files, whose syncs would slow the fuzzer down. */
static void must_load(const struct export_text *x)
{
    static struct topology topology;
    char folder[] = "/tmp/rehome-export-XXXXXX";
    char paths[2][PATH_MAX];
    const char *made = mkdtemp(folder);
    ASSERT(made != NULL);

    save(folder, "site.yaml", x->topology, paths[0]);
    save(folder, "site-devices.csv", x->devices, paths[1]);
    const enum err err = topology_file_load(paths[0], stderr, &topology);

    topology_deinit(&topology);
    unlink(paths[0]);
    unlink(paths[1]);
    rmdir(folder);
    ASSERT(err == ERR_OK);
}

static void write_texts(struct export_text *x, const struct import_answers *answers)
{
    struct import_plan plan;
    if (import_plan_init(&plan, answers, NULL, x->anonymous, NULL) == OUTCOME_DONE) {
        x->topology = import_text_topology(&plan, "site-devices.csv");
        x->devices = import_text_devices(&plan);
        must_load(x);
    }
    import_plan_deinit(&plan);
}

bool export_text_import(struct export_text *x, const char *text, size_t length)
{
    export_text_deinit(x);
    char complaints[IMPORT_TEXT_LEN] = "";
    FILE *f = fmemopen(complaints, sizeof complaints - 1, "w");
    ASSERT(f != NULL);
    outcome_capture(x->why, sizeof x->why);

    struct site_export *e = site_export_new(f);
    struct import_answers answers;
    import_answers_init(&answers, e);
    if (read_members(e, (struct span){text, text + length}) && answer_all(x, &answers)) {
        write_texts(x, &answers);
    }

    import_answers_deinit(&answers);
    site_export_free(e);
    outcome_capture(NULL, 0);
    fclose(f);
    if (complaints[0] != '\0') {
        memcpy(x->why, complaints, sizeof x->why);
    }
    return x->topology != NULL;
}

void export_text_deinit(struct export_text *x)
{
    free(x->topology);
    free(x->devices);
    x->topology = x->devices = NULL;
    x->why[0] = '\0';
}
