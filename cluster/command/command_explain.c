/* explain, logs: commands that need no process. */
#include "cluster/command/command.h"
#include "cluster/command/explain.h"
#include "cluster/judge/store/trimmed.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/query/following.h"
#include "cluster/terminal/output.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "cluster/terminal/wrap.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define COPY_ROOM 8192
#define FOLLOW_MS 100
#define WORDS_MAX 4 /* "a CTI Manager" */
#define WORDS_LEN 256
#define TEXT_LEN  2048

static void print_word(const char *kind, const char *word, const char *)
{
    printf("%s (%s)\n", word, explain_label(kind));
}

static int explain_everything(bool json)
{
    if (json) {
        table_json(json_pack("{s:i, s:o}", "schema", 1, "words", explain_all_json()));
    } else {
        explain_all(print_word);
    }
    return OUTCOME_DONE;
}

const struct options_spec command_explain_spec = {
    .examples = "rehome explain no_quorum\nrehome explain TRAILS\nrehome explain CTI "
                "Manager\nrehome explain 75",
    .lacks = OPTIONS_CLUSTER | OPTIONS_NO_WAIT,
    .args_doc = "[WORD]",
    .doc = "Explains a word: a technical term, an event, a reason code, a column, a state, a "
           "number of a verdict, an exit code. Without a WORD, lists the known words.",
    .args_max = WORDS_MAX};

int command_explain(const struct options *o, struct view *)
{
    char word[WORDS_LEN] = "";
    if (o->args_n == 0) {
        return explain_everything(o->json);
    }

    for (uint32_t i = 0; i < o->args_n; i++) {
        text_add(word, sizeof word, "%s%s", word[0] != '\0' ? " " : "", o->args[i]);
    }

    struct explain_found found[EXPLAIN_FOUND_MAX];
    struct nearest near;
    uint32_t n = explain_find(word, found, &near);
    if (n == 0) {
        return outcome_no_near("word", &near, "rehome explain --help");
    }

    if (o->json) {
        json_t *meanings = json_array();
        for (uint32_t i = 0; i < n; i++) {
            json_array_append_new(meanings,
                                  json_pack("{s:s, s:s, s:s}", "kind", found[i].kind, "word",
                                            found[i].word, "text", found[i].text));
        }
        table_json(json_pack("{s:i, s:o, s:o}", "schema", 1, "word", json_text_of(word), "meanings",
                             meanings));
        return OUTCOME_DONE;
    }

    for (uint32_t i = 0; i < n; i++) {
        char text[TEXT_LEN];
        snprintf(text, sizeof text, "%s (%s): %s", found[i].word, explain_label(found[i].kind),
                 found[i].text);
        wrap_put_within(stdout, text, wrap_room(stdout), 0, 0);
    }
    return OUTCOME_DONE;
}

static bool follow;

const struct options_spec command_logs_spec = {
    .examples = "rehome logs sub1\nrehome logs sub1 | tail\nrehome logs pga --follow",
    .lacks = OPTIONS_JSON | OPTIONS_NO_WAIT,
    .args_doc = "NAME",
    .doc = "Prints the log of a process.",
    .rows = {{"follow", 'f', NULL, "keep printing as the log grows", &follow, NULL}},
    .args_min = 1,
    .args_max = 1};

struct log_reader {
    const struct cluster *cluster;
    const char *name;
    FILE *in; /* held open, so that a new file cannot get its inode number; NULL: not read yet */
    long at;
};

/* A fetch from another machine replaces the file too, but by a longer one. */
static bool is_another_log(const struct log_reader *r, FILE *in)
{
    struct stat before, now;
    if (r->in == NULL || fstat(fileno(r->in), &before) != 0 || fstat(fileno(in), &now) != 0) {
        return false;
    }
    return now.st_size < r->at || (before.st_ino != now.st_ino && !backend_of(r->cluster)->away);
}

static int print_new_text(struct log_reader *r, const struct following *following)
{
    char path[WORKDIR_PATH_MAX];
    char text[COPY_ROOM];
    workdir_proc_path(r->cluster, r->name, "log", path, sizeof path);
    TRY(backend_fetch(r->cluster, true));

    FILE *in = fopen(path, "re");
    if (in == NULL && r->in != NULL) {
        TRY(following_check(following)); /* the log may have gone with its cluster just now */
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status", "the log of %s is gone",
                             r->name);
    }
    if (in == NULL) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up", "%s has no log yet", r->name);
    }

    if (is_another_log(r, in)) {
        outcome_progress("the log of %s was replaced; this is the new one:", r->name);
        r->at = 0;
    }
    if (r->in != NULL) {
        fclose(r->in);
    }
    r->in = in;

    r->at = (long)trimmed_skip(fileno(in), r->at);
    if (fseek(in, r->at, SEEK_SET) == 0) {
        size_t n = 0;
        while ((n = fread(text, 1, sizeof text, in)) > 0) {
            fwrite(text, 1, n, stdout);
            r->at += (long)n;
        }
    }
    return OUTCOME_DONE;
}

static int print_log(struct log_reader *r, struct following *following)
{
    TRY(print_new_text(r, following));
    while (follow && !tick_interrupted() && output_arrives()) {
        following_tell(following);
        tick_sleep_ms(FOLLOW_MS);
        TRY(following_check(following));
        TRY(print_new_text(r, following));
    }
    return OUTCOME_DONE;
}

int command_logs(const struct options *o, struct view *s)
{
    struct log_reader reader = {.cluster = &s->cluster, .name = o->args[0]};
    struct following following;
    struct proc_id id;
    outcome_need(target_process(reader.name, &s->cluster.topology, &id));

    following_init(&following, &s->cluster);
    const int code = print_log(&reader, &following);
    following_deinit(&following);
    if (reader.in != NULL) {
        fclose(reader.in);
    }
    return code;
}
