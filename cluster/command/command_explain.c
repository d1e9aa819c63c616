/* explain, logs: commands that need no process. */
#include "cluster/command/command.h"
#include "cluster/command/explain.h"
#include "cluster/judge/recording/json_text.h"
#include "cluster/judge/recording/trimmed.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/host/backend.h"
#include "cluster/terminal/output.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "cluster/terminal/wrap.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COPY_ROOM 8192
#define WORDS_MAX 4 /* "a CTI Manager" */
#define WORDS_LEN 256
#define TEXT_LEN  2048

static void print_word(const char *kind, const char *word, const char *text)
{
    (void)text;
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

int command_explain(const struct options *o, struct view *s)
{
    (void)s;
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
    .examples = "rehome logs sub1\nrehome logs pga --follow",
    .lacks = OPTIONS_JSON | OPTIONS_NO_WAIT,
    .args_doc = "NAME",
    .doc = "Prints the log of a process.",
    .rows = {{"follow", 'f', NULL, "keep printing as the log grows", &follow, NULL}},
    .args_min = 1,
    .args_max = 1};

/* The file is reopened for each read, because a fetch from another machine replaces it. */
int command_logs(const struct options *o, struct view *s)
{
    const struct cluster *c = &s->cluster;
    const char *name = o->args[0];
    struct proc_id id;
    char path[WORKDIR_PATH_MAX];
    char text[COPY_ROOM];
    long at = 0;

    outcome_need(target_process(name, &c->topology, &id));
    workdir_proc_path(c, name, "log", path, sizeof path);

    while (!tick_interrupted()) {
        outcome_need(backend_fetch(c, true));
        FILE *in = fopen(path, "re");
        if (in == NULL) {
            return outcome_error(OUTCOME_UNREACHABLE, "rehome up", "%s has no log yet", name);
        }

        at = (long)trimmed_skip(fileno(in), at);
        if (fseek(in, at, SEEK_SET) == 0) {
            size_t n = 0;
            while ((n = fread(text, 1, sizeof text, in)) > 0) {
                fwrite(text, 1, n, stdout);
                at += (long)n;
            }
        }
        fclose(in);

        if (!follow || !output_arrives()) {
            break;
        }
        tick_sleep_ms(100);
    }
    return OUTCOME_DONE;
}
