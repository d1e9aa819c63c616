#include "cluster/chaos/verdict/trim_reader.h"

#include "cluster/judge/store/line.h"
#include "cluster/terminal/memory_text.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct source {
    FILE *in;       /* NULL: there is no such file */
    int64_t offset; /* of `line` */
    bool has_line;
    struct trim_reader_line line;
};

struct trim_reader {
    const struct topology *topology;
    struct disk_budget_file files[DISK_BUDGET_FILES_MAX];
    struct source sources[DISK_BUDGET_FILES_MAX];
    size_t n;
    struct source *earliest;
    char *text;
    size_t room;
};

static bool parse(const struct trim_reader *r, struct trim_reader_line *line)
{
    if (line->is_leg) {
        const bool good = line_leg(r->topology, r->text, line->bytes, &line->leg) == ERR_OK;
        line->at_us = line->leg.end_us;
        return good;
    }

    const bool good = line_event(r->topology, r->text, line->bytes, &line->event) == ERR_OK;
    line->at_us = line->event.at.us;
    return good;
}

/* A line that a crash tore is skipped; it shows as a gap in the numbers. The last line of a file
 * may not be whole yet. */
static void read_line(struct trim_reader *r, struct source *s)
{
    ssize_t n = 0;
    s->has_line = false;

    while (!s->has_line && (n = getline(&r->text, &r->room, s->in)) > 0 && r->text[n - 1] == '\n') {
        s->line.bytes = (size_t)n;
        s->has_line = parse(r, &s->line);
        if (!s->has_line) {
            s->offset += n;
        }
    }
}

static int open_source(const struct cluster *c, struct trim_reader *r, size_t i, int64_t offset)
{
    char path[WORKDIR_PATH_MAX];
    struct source *s = &r->sources[i];
    workdir_path(c, path, sizeof path, "proc/%s", r->files[i].name);

    s->in = fopen(path, "re");
    if (s->in == NULL && errno == ENOENT) {
        return OUTCOME_DONE;
    }
    if (s->in == NULL || fseeko(s->in, 0, SEEK_END) != 0) {
        return outcome_error(OUTCOME_IO, NULL, "cannot read %s: %s", path, strerror(errno));
    }

    s->offset = offset <= ftello(s->in) ? offset : 0; /* a shorter file has replaced it */
    s->line.is_leg = r->files[i].legs;
    (void)fseeko(s->in, s->offset, SEEK_SET);
    read_line(r, s);
    return OUTCOME_DONE;
}

int trim_reader_new(const struct cluster *c, const json_t *offsets, struct trim_reader **ret)
{
    struct trim_reader *r = memory_new(1, sizeof *r);
    r->topology = &c->topology;
    r->n = disk_budget_files(c, r->files);

    int code = OUTCOME_DONE;
    for (size_t i = 0; i < r->n && code == OUTCOME_DONE; i++) {
        code = open_source(c, r, i, json_integer_value(json_object_get(offsets, r->files[i].name)));
    }
    if (code != OUTCOME_DONE) {
        trim_reader_free(&r);
    }

    *ret = r;
    return code;
}

void trim_reader_free(struct trim_reader **r)
{
    if (*r == NULL) {
        return;
    }

    for (size_t i = 0; i < (*r)->n; i++) {
        if ((*r)->sources[i].in != NULL) {
            fclose((*r)->sources[i].in);
        }
    }
    free((*r)->text);
    free(*r);
    *r = NULL;
}

const struct trim_reader_line *trim_reader_peek(struct trim_reader *r)
{
    r->earliest = NULL;
    for (struct source *s = r->sources; s < r->sources + r->n; s++) {
        if (s->has_line && (r->earliest == NULL || s->line.at_us < r->earliest->line.at_us)) {
            r->earliest = s;
        }
    }
    return r->earliest != NULL ? &r->earliest->line : NULL;
}

void trim_reader_take(struct trim_reader *r)
{
    ASSERT(r->earliest != NULL);
    r->earliest->offset += (int64_t)r->earliest->line.bytes;
    read_line(r, r->earliest);
    r->earliest = NULL;
}

json_t *trim_reader_offsets(const struct trim_reader *r)
{
    json_t *offsets = json_object();
    for (size_t i = 0; i < r->n; i++) {
        json_object_set_new(offsets, r->files[i].name, json_integer(r->sources[i].offset));
    }
    return offsets;
}

bool trim_reader_failed(const struct trim_reader *r)
{
    for (const struct source *s = r->sources; s < r->sources + r->n; s++) {
        if (s->in != NULL && ferror(s->in)) {
            return true;
        }
    }
    return false;
}
