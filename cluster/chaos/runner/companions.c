#include "cluster/chaos/runner/companions.h"

#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>

#define STATUS_FILE   "status.json"
#define HEALTHY_MS    20000 /* then they start anyway, and the scenario's first step fails */
#define START_MS      200   /* enough for a shell to refuse a command, unless the machine is busy */
#define LOOK_MS       20
#define ADDRESSES_LEN (PROCS_MAX * sizeof "255.255.255.255:65535")

bool companions_any(const struct companions_options *o)
{
    return o->with[0] != NULL || o->judge[0] != NULL;
}

const char *companions_log(uint32_t nth, char ret[NAME_LEN])
{
    snprintf(ret, NAME_LEN, "%s-%u.log", nth < OPTIONS_LIST_MAX ? "with" : "judge",
             nth % OPTIONS_LIST_MAX + 1);
    return ret;
}

/* A client stands where the phones and desktops stand, so every cut of that fleet hits it too. */
static struct proc_id fleet_of(const struct cluster *c)
{
    const struct topology *t = &c->topology;
    struct proc_id found = {0};
    for (uint16_t v = 1; v <= t->procs_n && !backend_of(c)->away; v++) {
        const struct topology_proc *p = &t->procs[v - 1];
        if (p->kind == PROC_FLEET &&
            (!proc_id_some(found) || strcmp(p->name, COMPANIONS_FLEET) == 0)) {
            found.v = v;
        }
    }
    return found;
}

/* The values of `key` in a list of processes, separated by blanks. */
static json_t *addresses_json(const json_t *procs, const char *key)
{
    char text[ADDRESSES_LEN] = "";
    for (size_t i = 0; i < json_array_size(procs); i++) {
        const char *address = json_string_value(json_object_get(json_array_get(procs, i), key));
        if (address != NULL) {
            text_add(text, sizeof text, "%s%s", text[0] != '\0' ? " " : "", address);
        }
    }
    return json_string(text);
}

/* The path is absolute, because a program may change its folder. */
static int set_path(struct companions *c, const char *variable, const char *path)
{
    char whole[PATH_MAX];
    if (realpath(path, whole) == NULL) {
        return outcome_error(OUTCOME_IO, NULL, "%s: %s", path, strerror(errno));
    }

    json_object_set_new(c->variables, variable, json_text_of(whole));
    return OUTCOME_DONE;
}

/* Write the status to its file, set the variables from it, and release it. */
static int publish(struct companions *c, json_t *status)
{
    char path[PATH_MAX];
    struct out_file file;
    json_object_set_new(c->variables, "REHOME_SIP",
                        addresses_json(json_object_get(status, "nodes"), "sip"));
    json_object_set_new(c->variables, "REHOME_CTI",
                        addresses_json(json_object_get(status, "pg"), "cti"));

    FILE *f = out_file_begin(&file);
    (void)json_dumpf(status, f, JSON_COMPACT);
    fputc('\n', f);
    json_decref(status);

    snprintf(path, sizeof path, "%s/" STATUS_FILE, c->folder);
    TRY(out_file_end(&file, path));
    owner_give(c->folder);
    TRY(set_path(c, CONTEXT_OF_RUN, c->cluster->folder));
    return set_path(c, "REHOME_STATUS", path);
}

static json_t *await_health(const struct companions *c)
{
    const int64_t until_us = tick_now_us() + HEALTHY_MS * INT64_C(1000);
    json_t *status = c->options->status(c->cluster, c->client);
    while (!json_is_true(json_object_get(status, "healthy")) && tick_now_us() < until_us &&
           !tick_interrupted()) {
        json_decref(status);
        tick_sleep_ms(10 * LOOK_MS);
        status = c->options->status(c->cluster, c->client);
    }
    return status;
}

static int start_one(const struct companions *c, const char *command, uint32_t log,
                     struct user_program **ret_program)
{
    char path[PATH_MAX], name[NAME_LEN];
    snprintf(path, sizeof path, "%s/%s", c->folder, companions_log(log, name));

    const struct user_program_spec spec = {.command = command,
                                           .log = path,
                                           .variables = c->variables,
                                           .cluster = c->cluster,
                                           .beside = fleet_of(c->cluster)};
    return user_program_start(&spec, ret_program);
}

int companions_start(struct companions *c)
{
    if (!companions_any(c->options)) {
        return OUTCOME_DONE;
    }

    c->variables = json_object();
    c->results = json_pack("{s:[], s:[]}", "with", "judges");
    TRY(publish(c, await_health(c)));

    for (uint32_t i = 0; c->options->with[i] != NULL && !tick_interrupted(); i++) {
        TRY(start_one(c, c->options->with[i], i, &c->running[i]));
    }

    if (c->running[0] != NULL) {
        tick_sleep_ms(START_MS);
    }
    return companions_check_started(c);
}

static void stop_all(struct companions *c)
{
    for (uint32_t i = 0; i < OPTIONS_LIST_MAX && c->running[i] != NULL; i++) {
        user_program_stop(c->running[i]);
    }
    for (uint32_t i = 0; i < OPTIONS_LIST_MAX && c->running[i] != NULL; i++) {
        json_array_append_new(json_object_get(c->results, "with"),
                              user_program_finish(&c->running[i]));
    }
}

/* OPTIONS_LIST_MAX if all have started. */
static uint32_t first_unstarted(const struct companions *c)
{
    for (uint32_t i = 0; i < OPTIONS_LIST_MAX && c->running[i] != NULL; i++) {
        if (user_program_unstarted(c->running[i])) {
            return i;
        }
    }
    return OPTIONS_LIST_MAX;
}

bool companions_unstarted(const struct companions *c)
{
    return first_unstarted(c) < OPTIONS_LIST_MAX;
}

int companions_check_started(struct companions *c)
{
    struct program p;
    const uint32_t nth = first_unstarted(c);
    if (nth == OPTIONS_LIST_MAX) {
        return OUTCOME_DONE;
    }

    stop_all(c);
    (void)run_programs_at(c->results, "with", nth, &p);
    const char *last = run_programs_last_line(&p);
    return outcome_error(
        OUTCOME_USAGE, "correct the command of --with, and repeat the run",
        "the run is stopped, because your program `%s` could not be started (exit %d)%s%s",
        p.command, p.exit, last[0] != '\0' ? ": " : "", last);
}

int companions_stop(struct companions *c)
{
    if (!companions_any(c->options)) {
        return OUTCOME_DONE;
    }

    stop_all(c);
    return publish(c, c->options->status(c->cluster, c->client));
}

static int run_judge(struct companions *c, uint32_t nth)
{
    struct user_program *judge = NULL;
    const int64_t until_us = tick_now_us() + COMPANIONS_JUDGE_MS * INT64_C(1000);
    if (!c->quiet) {
        outcome_progress("judging: " RUN_PROGRAMS_CHECK "%u", nth + 1);
    }
    TRY(start_one(c, c->options->judge[nth], OPTIONS_LIST_MAX + nth, &judge));

    while (!user_program_ended(judge) && !tick_interrupted() && tick_now_us() < until_us) {
        tick_sleep_ms(LOOK_MS);
    }

    json_array_append_new(json_object_get(c->results, "judges"), user_program_finish(&judge));
    return tick_interrupted() ? OUTCOME_INTERRUPTED : OUTCOME_DONE;
}

int companions_judge(struct companions *c)
{
    if (!companions_any(c->options)) {
        return OUTCOME_DONE;
    }

    owner_give(c->folder);
    TRY(set_path(c, "REHOME_RUN", c->folder));
    for (uint32_t i = 0; c->options->judge[i] != NULL; i++) {
        TRY(run_judge(c, i));
    }

    const enum err err = recording_programs(c->folder, &c->cluster->topology, c->results);
    if (err != ERR_OK) {
        return outcome_error(outcome_of_file(err), NULL,
                             "%s: cannot store the results of your checks: %s", c->folder,
                             err_text(err));
    }
    return OUTCOME_DONE;
}

void companions_deinit(struct companions *c)
{
    stop_all(c);
    json_decref(c->variables);
    json_decref(c->results);
    c->variables = NULL;
    c->results = NULL;
}
