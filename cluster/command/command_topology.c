/* topology: create or import a topology file, validate one, or make the keys for its processes. */
#include "cluster/command/command.h"
#include "cluster/command/topology_import.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/lab/query/label.h"
#include "cluster/site/topology_new.h"
#include "cluster/site/topology_notes.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/question.h"
#include "cluster/terminal/table.h"
#include "node/config/topology_file.h"
#include "node/runtime/os/whole_file.h"
#include "node/runtime/zmq/curve_keys.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define NEW_FILE "site.yaml"
#define ARGS     "import EXPORT | new [FILE] | check FILE | keys FILE DIR"

#define WORD(name, option, argument, question)     option,
#define QUESTION(name, option, argument, question) question,
static const char *const option_words[] = {SITE_QUESTION_MAP(WORD)};
static const char *const questions[] = {SITE_QUESTION_MAP(QUESTION)};
#undef WORD
#undef QUESTION

static const char *answers[SITE_QUESTIONS]; /* from the options; NULL: not given */
static struct topology_import import;

/* `t_or_null` is NULL after an error. */
static void print_json(const char *path, const struct topology *t_or_null)
{
    json_t *warnings = t_or_null != NULL ? topology_notes_json(t_or_null, true) : json_array();
    table_json(json_pack("{s:i, s:o, s:b, s:o}", "schema", 1, "file", json_text_of(path), "ok",
                         t_or_null != NULL, "warnings", warnings));
}

/* -- new -- */

struct asking {
    struct site_answers *site;
    enum site_question q;
    const char *usual;
    char why[SITE_WHY_LEN];
};

static const char *take_line(void *context, const char *line)
{
    struct asking *a = context;
    return site_answer(a->site, a->q, label_filled_or(line, a->usual), a->why) ? NULL : a->why;
}

static int ask(struct site_answers *s, enum site_question q, const char *usual)
{
    struct asking asking = {.site = s, .q = q, .usual = usual};
    const struct question question = {
        .text = questions[q], .usual = usual, .take = take_line, .context = &asking};
    return question_ask(&question);
}

/* Take the answers from the options. A missing one is asked for on a terminal; without a terminal
 * it gets its default. */
static int answer_all(struct site_answers *s)
{
    char usual[SITE_ANSWER_LEN];
    char why[SITE_WHY_LEN];

    for (enum site_question q = 0; q < SITE_QUESTIONS; q++) {
        site_usual(s, q, usual);
        if (answers[q] == NULL && question_possible()) {
            TRY(ask(s, q, usual));
        } else if (!site_answer(s, q, label_or(answers[q], usual), why)) {
            return outcome_error(OUTCOME_USAGE, "rehome topology --help", "--%s: %s",
                                 option_words[q], why);
        }
    }
    return OUTCOME_DONE;
}

static int write_new(const struct site_answers *s, const char *path, struct topology *ret)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    site_write(s, f);
    memory_text_end(f);

    int code = OUTCOME_DONE;
    if (topology_file_parse(path, text, stderr, ret) != ERR_OK) {
        code = outcome_error(OUTCOME_BUG, NULL, "these answers do not make a valid file");
    } else if (whole_file_write(path, text, length, 0644) != ERR_OK) {
        code = outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }

    free(text);
    return code;
}

static void print_next(const char *path)
{
    static const char *const commands[] = {"rehome up --topology",
                                           "rehome scenario run all --topology"};
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        char command[ADVICE_MAX];
        snprintf(command, sizeof command, "%s", commands[i]);
        if (advice_add(command, sizeof command, path)) {
            outcome_advice(i == 0 ? "next:" : "", command);
        }
    }
}

static int make_new(const char *path, struct topology *ret)
{
    struct site_answers site = {0};
    if (access(path, F_OK) == 0) {
        return outcome_error(OUTCOME_EXISTS, "rehome topology new another.yaml",
                             "%s is there already", path);
    }

    TRY(answer_all(&site));
    return write_new(&site, path, ret);
}

/* -- import -- */

static int make_import(const struct options *o)
{
    import.export = o->args[1];
    import.output = label_or(import.output, NEW_FILE);
    import.name = answers[SITE_NAME];
    import.answers[IMPORT_CTIMANAGERS] = answers[SITE_CTIMANAGERS];
    import.json = o->json;

    const int code = topology_import_run(&import);
    if (code != OUTCOME_DONE && o->json) {
        print_json(import.output, NULL);
    }
    return code;
}

/* -- keys -- */

/* Make the missing keys; those that are already in the folder are kept. */
static int make_keys(const struct topology *topology, const char *folder)
{
    TRY(workdir_make_folder(folder));

    enum err err = curve_keys_make(folder, topology); /* prints which key failed, and why */
    if (err != ERR_OK) {
        return outcome_error(err == ERR_CORRUPT ? OUTCOME_DATA : OUTCOME_EXISTS, NULL,
                             "cannot make keys in %s", folder);
    }
    return OUTCOME_DONE;
}

/* -- the command -- */

enum action { ACTION_CHECK, ACTION_IMPORT, ACTION_KEYS, ACTION_NEW };
static const struct {
    uint32_t least, most; /* the number of arguments, counting the action */
} actions[] = {{2, 2}, {2, 2}, {3, 3}, {1, 2}};

static int validate(const char *path, bool for_cluster, struct topology *ret)
{
    const struct topology_change as_it_is = {.name_is_folder = for_cluster};
    enum err err = topology_file_prepare(path, &as_it_is, stderr, ret, NULL, NULL);
    return err == ERR_OK ? OUTCOME_DONE : OUTCOME_CONFIG;
}

static void print_result(enum action action, const char *path, const char *folder,
                         const struct topology *t)
{
    if (action == ACTION_KEYS) {
        printf("%s has a key for each of the %u processes, and one for operators\n", folder,
               t->procs_n);
        return;
    }

    printf(action == ACTION_NEW ? "wrote %s" : "%s is fine", path);
    printf(": %u processes, %u devices, %u agents, profile %s\n", t->procs_n, topology_devices(t),
           topology_agents_total(t), t->timers.profile);
    fflush(stdout);
    topology_notes_print(t, true, stderr);
    if (action == ACTION_NEW) {
        print_next(path);
    }
}

/* Whether `import` takes this option of `new`, too. */
#define IS_SHARED(q) ((q) == SITE_NAME || (q) == SITE_CTIMANAGERS)

/* Refuse an option of another action. */
static int check_options(enum action action)
{
    for (enum site_question q = 0; q < SITE_QUESTIONS && action != ACTION_NEW; q++) {
        if (answers[q] != NULL && !(action == ACTION_IMPORT && IS_SHARED(q))) {
            return outcome_error(OUTCOME_USAGE, "rehome topology --help",
                                 "--%s is for `topology new`%s", option_words[q],
                                 IS_SHARED(q) ? " and `topology import`" : "");
        }
    }

    const struct {
        const char *word;
        bool given;
    } of_import[] = {{"output", import.output != NULL},
                     {"publisher", import.answers[IMPORT_PUBLISHER] != NULL},
                     {"pg-user", import.answers[IMPORT_PG_USERS] != NULL},
                     {"places", import.answers[IMPORT_PLACES] != NULL},
                     {"callers", import.answers[IMPORT_CALLERS] != NULL},
                     {"cdr", import.cdr != NULL},
                     {"anonymize", import.anonymize}};
    for (size_t i = 0; i < sizeof of_import / sizeof of_import[0]; i++) {
        if (of_import[i].given && action != ACTION_IMPORT) {
            return outcome_error(OUTCOME_USAGE, "rehome topology --help",
                                 "--%s is for `topology import`", of_import[i].word);
        }
    }
    return OUTCOME_DONE;
}

#define ROW(name, option, argument, question)                        \
    {option,   0,                                                    \
     argument, IS_SHARED(SITE_##name) ? question : "new: " question, \
     NULL,     &answers[SITE_##name]},
const struct options_spec command_topology_spec = {
    .examples = "rehome topology import export.tar -o my.yaml\n"
                "rehome topology import export.tar --places pub=East,sub1=East,sub2=West\n"
                "rehome topology import export.tar --pg-user pguser --ctimanagers sub1,sub2\n"
                "rehome topology new my.yaml\n"
                "rehome topology new my.yaml --servers PUB,SUB1,SUB2 --phones 700 --agents 350\n"
                "rehome topology check my.yaml\nrehome topology keys my.yaml keys",
    .lacks = OPTIONS_CLUSTER | OPTIONS_NO_WAIT,
    .args_doc = ARGS,
    .doc = "Makes a topology file (" NEW_FILE "): `import` from the export of Unified CM's Bulk "
           "Administration, as an archive or a folder, and `new` from your description of a site. "
           "On a terminal they ask for missing options. A second import keeps your answers and "
           "edits. `check` validates a file without starting "
           "anything. `keys` creates the missing process keys in a folder, for hosts that are set "
           "up by hand.",
    .rows = {{"output", 'o', "FILE", "import: write the topology there, and the devices beside it",
              NULL, &import.output},
             {"places", 0, "SERVER=PLACE,...",
              "import: where the servers stand, or one place for all", NULL,
              &import.answers[IMPORT_PLACES]},
             {"callers", 0, "NAME,...", "import: the trunks and gateways that bring callers", NULL,
              &import.answers[IMPORT_CALLERS]},
             {"publisher", 0, "SERVER", "import: the publisher", NULL,
              &import.answers[IMPORT_PUBLISHER]},
             {"pg-user", 0, "NAME,...",
              "import: the application user of each PG pair, or " IMPORT_NO_PG, NULL,
              &import.answers[IMPORT_PG_USERS]},
             {"cdr", 0, "PATH", "import: take the traffic and --callers from these call records",
              NULL, &import.cdr},
             {"anonymize", 0, NULL, "import: replace all names and numbers", &import.anonymize,
              NULL},
             SITE_QUESTION_MAP(ROW)},
    .args_min = 1,
    .args_max = 3};
#undef ROW

int command_topology(const struct options *o, struct view *)
{
    static struct topology topology;
    enum action action = (enum action)options_choice("action", o->args[0], "check|import|keys|new");

    if (o->args_n < actions[action].least || o->args_n > actions[action].most) {
        return outcome_error(OUTCOME_USAGE, "rehome topology --help", "topology takes " ARGS);
    }
    TRY(check_options(action));
    if (action == ACTION_IMPORT) {
        return make_import(o);
    }

    const char *path = o->args_n > 1 ? o->args[1] : NEW_FILE;
    int code = OUTCOME_DONE;
    if (action == ACTION_NEW) {
        code = make_new(path, &topology);
    } else {
        code = validate(path, action == ACTION_CHECK, &topology);
    }
    if (code == OUTCOME_DONE && action == ACTION_KEYS) {
        code = make_keys(&topology, o->args[2]);
    }

    if (o->json) {
        print_json(path, code == OUTCOME_DONE ? &topology : NULL);
    } else if (code == OUTCOME_DONE) {
        print_result(action, path, o->args[2], &topology);
    }
    return code;
}
