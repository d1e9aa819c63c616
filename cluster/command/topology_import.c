#include "cluster/command/topology_import.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/site/assumption_notes.h"
#include "cluster/site/export_link.h"
#include "cluster/site/export_tables.h"
#include "cluster/site/import_again.h"
#include "cluster/site/import_assumptions.h"
#include "cluster/site/import_calls.h"
#include "cluster/site/import_record.h"
#include "cluster/site/import_text.h"
#include "cluster/site/import_where.h"
#include "cluster/site/topology_notes.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/question.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/wrap.h"
#include "node/base/design.h"
#include "node/base/guess.h"
#include "node/base/members.h"
#include "node/base/minmax.h"
#include "node/base/name.h"
#include "node/base/plural.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define WHOLE_EXPORT "name the tar of Bulk Administration > Import/Export > Export, or its folder"

static const struct {
    const char *option, *text, *choices;
} questions[IMPORT_QUESTIONS] = {
    [IMPORT_PUBLISHER] = {"publisher", "the publisher", "servers"},
    [IMPORT_PG_USERS] = {"pg-user", "the application user of each PG pair, or " IMPORT_NO_PG,
                         "application users that control phones"},
    [IMPORT_CTIMANAGERS] = {"ctimanagers",
                            "the servers whose CTI Managers PG side A and PG side B use",
                            "servers"},
    [IMPORT_PLACES] = {"places", "where the servers stand: one place for all, or SERVER=PLACE,...",
                       "servers"},
    [IMPORT_CALLERS] = {"callers", "the trunks and gateways that bring callers",
                        "trunks and gateways"}};

/* -- Reading -- */

static bool is_wanted(void *, const char *name)
{
    return export_tables_wanted(name);
}

static int read_member(void *export, const struct bundle_member *member)
{
    if (member->alone) {
        return outcome_error(OUTCOME_DATA, WHOLE_EXPORT,
                             "%s is neither an archive nor a folder; an export has several tables",
                             member->path);
    }
    return export_tables_read(export, member);
}

static bool has_any_table(const struct site_export *e)
{
    for (enum export_kind kind = 0; kind < EXPORT_KINDS; kind++) {
        if (e->tables[kind].present) {
            return true;
        }
    }
    return false;
}

static int read_export(const char *path, struct site_export *e)
{
    const struct bundle_visitor visitor = {
        .wanted = is_wanted, .member = read_member, .context = e};
    TRY(bundle_walk(path, &visitor));

    if (!has_any_table(e)) {
        return outcome_error(OUTCOME_DATA, WHOLE_EXPORT,
                             "%s has no table of an export, such as callmanager.csv", path);
    }
    if (export_link_all(e) != ERR_OK) {
        return outcome_error(OUTCOME_DATA, NULL, "%s has %u %s%s, so no file was written", path,
                             e->complaints_n, plural_of(e->complaints_n, "mistake", "mistakes"),
                             e->complaints_n > EXPORT_COMPLAINTS_MAX ? " (the first are shown)"
                                                                     : "");
    }
    return OUTCOME_DONE;
}

/* -- Questions -- */

struct asking {
    struct import_answers *answers;
    enum import_question q;
    char why[IMPORT_TEXT_LEN];
};

/* Whoever accepts a guess may not know better, so it stays an assumption. */
static const char *take_line(void *context, const char *line)
{
    struct asking *a = context;
    const bool valid = line[0] == '\0' ? import_answers_assume(a->answers, a->q, a->why)
                                       : import_answers_take(a->answers, a->q, line, a->why);
    return valid ? NULL : a->why;
}

static int ask(struct import_answers *answers, enum import_question q, const char *choices)
{
    struct asking asking = {.answers = answers, .q = q};
    struct question question = {.text = questions[q].text,
                                .take = take_line,
                                .context = &asking,
                                .optional = q >= IMPORT_PLACES};

    char usual[IMPORT_TEXT_LEN];
    if (import_answers_assume(answers, q, asking.why)) {
        import_answers_text(answers, q, usual);
        question.usual = usual;
    }

    outcome_progress("%s: %s", questions[q].choices, choices);
    if (q == IMPORT_PLACES) {
        char places[IMPORT_TEXT_LEN] = "";
        import_where_list_places(answers->export, places);
        outcome_progress("places of the devices: %s", places[0] != '\0' ? places : "none");
    }
    return question_ask(&question);
}

static int answer(struct import_answers *answers, enum import_question q, const char *given,
                  const json_t *record)
{
    char why[IMPORT_TEXT_LEN];
    if (given != NULL) {
        if (!import_answers_take(answers, q, given, why)) {
            return outcome_error(OUTCOME_USAGE, "rehome topology --help", "--%s: %s",
                                 questions[q].option, why);
        }
        return OUTCOME_DONE;
    }

    const char *earlier = import_record_answer(record, q);
    if (earlier != NULL && (q != IMPORT_CTIMANAGERS || answers->pairs_n > 0) &&
        !import_answers_take(answers, q, earlier, why)) {
        return outcome_error(OUTCOME_USAGE, "repeat the import with that option",
                             "your earlier answer to --%s no longer fits: %s", questions[q].option,
                             why);
    }
    if (!answers->assumed[q]) {
        return OUTCOME_DONE;
    }

    char choices[IMPORT_TEXT_LEN];
    import_answers_choices(answers, q, choices);
    const bool matters = choices[0] != '\0' && (q != IMPORT_CTIMANAGERS || answers->pairs_n > 0);
    if (matters && question_possible()) {
        return ask(answers, q, choices);
    }

    if (!import_answers_assume(answers, q, why)) {
        return outcome_error(
            OUTCOME_USAGE,
            "add --pg-user NAME, with a name for each PG pair, or --pg-user " IMPORT_NO_PG, "%s",
            why);
    }
    return OUTCOME_DONE;
}

/* -- The result -- */

static void note(const struct site_export *e, enum export_kind kind, uint32_t row, const char *text)
{
    outcome_progress("%s:%" PRIu64 ": note: %s", site_export_facts(kind)->file,
                     e->tables[kind].rows[row].line, text);
}

/* These names lead nowhere, but the site can do without them. They are not quoted, because a user
 * may control a device profile, which is often named after a person. */
static void note_loose_ends(const struct import_plan *p)
{
    const struct site_export *e = p->answers->export;
    for (uint32_t i = 0; i < p->pairs_n; i++) {
        if (p->pairs[i].unknown_devices > 0) {
            note(e, EXPORT_USERS, p->answers->pairs[i].user,
                 "the user controls a device that is in no table of the export");
        }
    }

    const struct export_table *srsts = &e->tables[EXPORT_SRSTS];
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_POOLS) && srsts->present; i++) {
        const char *srst = e->tables[EXPORT_POOLS].rows[i].pool.srst;
        if (srst[0] != '\0' && strcasecmp(srst, EXPORT_SRST_DEFAULT) != 0 &&
            name_index_find(&srsts->index, srst) == EXPORT_NONE) {
            note(e, EXPORT_POOLS, i, "the pool's SRST reference is not in srst.csv");
        }
    }
}

#define COUNTS 7

struct count {
    const char *key, *one, *many;
    uint32_t n;
};

/* It outlives the export, whose memory then serves to load the topology. */
struct result {
    struct import_files files;
    struct import_again again;
    char *texts[IMPORT_FILES];
    uint32_t own_groups; /* of trunks on all nodes */
    bool express;
    struct count counts[COUNTS];
    json_t *assumed;
    struct topology topology;
};

static void count_all(struct result *r)
{
    const struct topology *t = &r->topology;
    const struct count counts[COUNTS] = {
        {"servers", "server", "servers", members_count(design_kind(t, PROC_NODE))},
        {"groups", "group", "groups", t->groups_n - min(r->own_groups, t->groups_n)},
        {"phones", "phone", "phones", t->phones_n},
        {"agents", "agent", "agents", t->agents_n},
        {"gateways", "gateway", "gateways", t->gateways_n},
        {"route_points", "route point", "route points", t->dialled_n},
        {"places", "place", "places", t->places_n}};
    memcpy(r->counts, counts, sizeof counts);
}

static void print_json(const struct result *r)
{
    json_t *json =
        json_pack("{s:i, s:o, s:b, s:o, s:O, s:o}", "schema", 1, "file",
                  json_text_of(r->files.at[IMPORT_FILE_TOPOLOGY].path), "ok", true, "devices_file",
                  json_text_of(r->files.at[IMPORT_FILE_DEVICES].path), "assumptions", r->assumed,
                  "warnings", topology_notes_json(&r->topology, false));
    for (size_t i = 0; i < COUNTS; i++) {
        json_object_set_new(json, r->counts[i].key, json_integer(r->counts[i].n));
    }

    json_t *guessed = json_array();
    for (enum guess guess = 0; guess < GUESSES; guess++) {
        if (guess_has(r->topology.guessed, guess)) {
            json_array_append_new(guessed, json_string(guess_word(guess)));
        }
    }
    json_object_set_new(json, "guessed", guessed);
    json_object_set_new(json, "changes",
                        r->files.again ? json_incref(r->again.changes) : json_array());
    if (r->express) {
        json_array_append_new(json_object_get(json, "warnings"), json_string(IMPORT_EXPRESS));
    }
    table_json(json);
}

static bool contains(const json_t *array, const json_t *value)
{
    for (size_t i = 0; i < json_array_size(array); i++) {
        if (json_equal(json_array_get(array, i), value)) {
            return true;
        }
    }
    return false;
}

static void print_assumed(const struct result *r)
{
    json_t *known = assumption_notes_parse(r->files.again ? r->again.file.text : "");
    const char *heading =
        r->files.again ? "\nNewly assumed:\n" : "\nAssumed, and marked in the file:\n";

    for (size_t i = 0; i < json_array_size(r->assumed); i++) {
        const json_t *sentence = json_array_get(r->assumed, i);
        if (!contains(known, sentence)) {
            fputs(heading, stdout);
            wrap_put(stdout, json_string_value(sentence), 2, printf("- "));
            heading = "";
        }
    }
    json_decref(known);
}

static void print_guessed(const struct topology *t)
{
    static const char *const options[GUESSES] = {[GUESS_PLACES] = " (--places)",
                                                 [GUESS_GATEWAYS] = " (--callers or --cdr)",
                                                 [GUESS_TRAFFIC] = " (--cdr)"};
    if (t->guessed != 0) {
        puts("\nStill guessed; answer in the file, or import again with the option:");
    }

    for (enum guess guess = 0; guess < GUESSES; guess++) {
        if (guess_has(t->guessed, guess)) {
            printf("- %s: %s%s\n", guess_word(guess), guess_meaning(guess),
                   options[guess] != NULL ? options[guess] : "");
        }
    }
}

static void print_text(const struct result *r)
{
    printf("%s %s and %s\n", r->files.again ? "updated" : "wrote",
           r->files.at[IMPORT_FILE_TOPOLOGY].path, r->files.at[IMPORT_FILE_DEVICES].path);
    for (size_t i = 0; i < COUNTS; i++) {
        const struct count *count = &r->counts[i];
        printf("%u %s%s", count->n, plural_of(count->n, count->one, count->many),
               i + 1 < COUNTS ? ", " : "\n");
    }

    if (r->files.again) {
        import_again_print(&r->again);
    }
    print_assumed(r);
    print_guessed(&r->topology);

    fflush(stdout);
    if (r->express) {
        fputs("warning: " IMPORT_EXPRESS "\n", stderr);
    }
    topology_notes_print(&r->topology, false, stderr);

    char command[ADVICE_MAX] = "rehome impact";
    if (advice_add(command, sizeof command, r->files.at[IMPORT_FILE_TOPOLOGY].path)) {
        outcome_advice("next:", command);
    }
}

static void fill_result(const struct import_plan *p, const char *name_or_null, struct result *r)
{
    char *topology =
        import_text_topology(p, r->files.at[IMPORT_FILE_DEVICES].path + r->files.folder_length);
    char *devices = import_text_devices(p);
    r->texts[IMPORT_FILE_TOPOLOGY] = topology;
    r->texts[IMPORT_FILE_DEVICES] = devices;

    /* The answers have real names. */
    if (!p->anonymous) {
        r->texts[IMPORT_FILE_RECORD] =
            import_record_text(p->answers, name_or_null, topology, devices);
    }

    r->own_groups = p->site.groups_n - site_export_count(p->answers->export, EXPORT_GROUPS);
    r->express = p->tally.express;
}

static int write_result(struct result *r, bool as_json)
{
    if (r->files.again) {
        TRY(import_again_merge(&r->again, r->texts));
    }
    TRY(import_files_write(&r->files, r->texts, &r->topology));

    const char *text = r->texts[IMPORT_FILE_TOPOLOGY];
    r->assumed =
        assumption_notes_parse_open(text != NULL ? text : r->again.file.text, &r->topology);
    count_all(r);

    if (as_json) {
        print_json(r);
    } else {
        print_text(r);
    }
    return OUTCOME_DONE;
}

/* -- The steps -- */

/* A new guess would change two servers, and the merge protects only the one that was edited. */
static void repeat_settled_guess(const struct import_again *again, struct import_answers *answers)
{
    char why[IMPORT_TEXT_LEN];
    uint32_t server = 0;
    const char *name = import_again_settled_publisher(again);
    if (name != NULL && import_answers_server(answers->export, name, &server, why)) {
        answers->publisher = server;
    }
}

static int answer_all(const struct topology_import *request, const struct import_again *again,
                      struct import_answers *answers)
{
    const json_t *record = again->record;
    if (record != NULL && !import_record_fits(record, answers->export)) {
        return outcome_error(OUTCOME_EXISTS, IMPORT_FILES_ANOTHER,
                             "%s is there already, from an export with other servers",
                             request->output);
    }
    if (record != NULL) {
        import_record_recall(record, answers);
        import_again_settle_devices(again, answers);
    }

    for (enum import_question q = 0; q < IMPORT_QUESTIONS; q++) {
        if (q == IMPORT_CALLERS && request->cdr != NULL) {
            TRY(import_calls_read(answers, request->cdr));
        }
        TRY(answer(answers, q, request->answers[q], record));
        if (q == IMPORT_PUBLISHER && answers->assumed[q]) {
            repeat_settled_guess(again, answers);
        }
    }
    return OUTCOME_DONE;
}

static int make_texts(const struct topology_import *request, struct import_answers *answers,
                      struct result *r)
{
    TRY(answer_all(request, &r->again, answers));

    const char *name =
        request->name != NULL ? request->name : import_record_get(r->again.record, "name");
    struct import_plan plan;
    const int code = import_plan_init(&plan, answers, name, request->anonymize, r->again.earlier);
    if (code == OUTCOME_DONE) {
        note_loose_ends(&plan);
        fill_result(&plan, name, r);
    }

    import_plan_deinit(&plan);
    return code;
}

static int convert(const struct topology_import *request, struct site_export *e, struct result *r)
{
    TRY(import_files_choose(request->output, !request->anonymize, &r->files));
    if (r->files.again) {
        TRY(import_again_open(&r->again, &r->files));
    }
    TRY(read_export(request->export, e));

    struct import_answers answers;
    import_answers_init(&answers, e);
    const int code = make_texts(request, &answers, r);
    import_answers_deinit(&answers);
    return code;
}

int topology_import_run(const struct topology_import *request)
{
    const char *problem = request->name != NULL ? name_folder_problem(request->name) : NULL;
    if (problem != NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome topology --help", "--name: the name %s",
                             problem);
    }

    struct result result = {0};
    struct site_export *e = site_export_new(stderr);
    int code = convert(request, e, &result);
    site_export_free(e);
    if (code == OUTCOME_DONE) {
        code = write_result(&result, request->json);
    }

    topology_deinit(&result.topology);
    json_decref(result.assumed);
    import_again_close(&result.again);
    import_files_deinit(&result.files);
    for (size_t i = 0; i < IMPORT_FILES; i++) {
        free(result.texts[i]);
    }
    return code;
}
