#include "cluster/lab/breaking/faults.h"

#include "cluster/lab/host/process/slowdown.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/stamp.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

static const char *const steps[] = {[FAULT_BEGINS] = "begins", [FAULT_ENDS] = "ends"};

static void path_of(const struct cluster *c, char *ret, size_t size)
{
    workdir_path(c, ret, size, "faults.json");
}

static void copy_word(char ret[NAME_LEN], const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    snprintf(ret, NAME_LEN, "%s", text != NULL ? text : "");
}

bool faults_has_parts(const struct fault *f)
{
    return f->cut.from != 0;
}

uint64_t faults_affected(const struct topology *t, const struct fault *f)
{
    return faults_has_parts(f) ? f->cut.from | f->cut.to
                               : UINT64_C(1) << topology_proc_named(t, f->target).v;
}

bool faults_is_cut(const struct fault *f)
{
    return faults_has_parts(f) && f->kind != FAULT_SLOW;
}

const char *faults_service(const struct fault *f)
{
    return f->service != SERVICE_NONE ? service_text(f->service) : "";
}

const char *faults_name(const struct fault *f)
{
    return f->kind == FAULT_ENTRY ? f->entry : f->target;
}

struct fault_event faults_describe(const struct fault *f)
{
    struct fault_event fault = {.id = f->id,
                                .kind = f->kind,
                                .service = f->service,
                                .one_way = f->cut.one_way,
                                .net = f->cut.net == CUT_PRIVATE ? FAULT_NET_PRIVATE
                                                                 : FAULT_NET_VISIBLE,
                                .amounts = fault_params_amounts(&f->params),
                                .parts = {f->cut.from, f->cut.to}};
    memcpy(fault.entry, f->entry, sizeof fault.entry);
    return fault;
}

/* -- The file. -- */

static uint64_t read_part(const struct topology *t, const json_t *names)
{
    uint64_t part = 0;
    for (size_t i = 0; i < json_array_size(names); i++) {
        const char *name = json_string_value(json_array_get(names, i));
        struct proc_id id = topology_proc_named(t, name != NULL ? name : "");
        if (proc_id_some(id)) {
            part |= UINT64_C(1) << id.v;
        }
    }
    return part;
}

static json_t *part_json(const struct topology *t, uint64_t part)
{
    json_t *names = json_array();
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if ((part >> (i + 1) & 1) != 0) {
            json_array_append_new(names, json_string(t->procs[i].name));
        }
    }
    return names;
}

/* Read the fault's cut. It stays empty unless there are two disjoint, non-empty parts. */
static void read_cut(const struct topology *t, const json_t *one, struct fault *f)
{
    const json_t *parts = json_object_get(one, "sides");
    char net[NAME_LEN];
    copy_word(net, one, "net");
    f->cut =
        (struct cut){.id = f->id,
                     .from = read_part(t, json_array_get(parts, 0)),
                     .to = read_part(t, json_array_get(parts, 1)),
                     .net = strcmp(net, cut_net_word(CUT_PRIVATE)) == 0 ? CUT_PRIVATE : CUT_VISIBLE,
                     .one_way = json_is_true(json_object_get(one, "one_way")),
                     .reject = json_is_true(json_object_get(one, "reject"))};

    if (f->cut.from == 0 || f->cut.to == 0 || (f->cut.from & f->cut.to) != 0) {
        f->cut = (struct cut){.from = 0};
    } else if (f->kind != FAULT_SLOW) {
        f->kind = cut_kind(&f->cut);
    }
}

/* -- The list. -- */

struct fault *faults_add(struct faults *f, const struct fault *one)
{
    if (f->n == f->room) {
        f->room = f->room == 0 ? 8 : f->room * 2;
        f->at = memory_more(f->at, f->room, sizeof *f->at);
    }

    f->at[f->n] = *one;
    return &f->at[f->n++];
}

struct fault *faults_find(const struct faults *f, uint32_t id)
{
    for (uint32_t i = 0; i < f->n; i++) {
        if (f->at[i].id == id) {
            return &f->at[i];
        }
    }
    return NULL;
}

void faults_sweep(struct faults *f)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < f->n; i++) {
        if (f->at[i].step != FAULT_OVER) {
            f->at[n++] = f->at[i];
        }
    }
    f->n = n;
}

void faults_free(struct faults *f)
{
    free(f->at);
    *f = (struct faults){0};
}

static void read_one(const struct topology *t, const json_t *one, struct faults *ret)
{
    struct fault f = {.id = (uint32_t)json_integer_value(json_object_get(one, "id"))};
    char step[NAME_LEN], how[NAME_LEN], service[NAME_LEN], text[2 * NAME_LEN];
    copy_word(f.target, one, "target");
    copy_word(f.entry, one, "entry");
    copy_word(service, one, "service");
    copy_word(how, one, "how");
    copy_word(step, one, "step");
    snprintf(text, sizeof text, "%s%s%s", how, service[0] != '\0' ? " " : "", service);
    f.kind = fault_from_text(text);
    f.service = fault_service(service);

    read_cut(t, one, &f);
    for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
        copy_word(text, one, fault_params_word(p));
        (void)fault_params_set(&f.params, p, text);
    }

    f.standby = json_is_true(json_object_get(one, "standby"));
    f.at_us = json_integer_value(json_object_get(one, "at_us"));
    f.wall_us = json_integer_value(json_object_get(one, "wall_us"));
    f.told = json_integer_value(json_object_get(one, "told"));
    for (enum fault_step k = FAULT_BEGINS; k <= FAULT_ENDS; k++) {
        if (strcmp(steps[k], step) == 0) {
            f.step = k;
        }
    }
    (void)faults_add(ret, &f);
}

int faults_read(const struct cluster *c, struct faults *ret)
{
    char path[WORKDIR_PATH_MAX];
    json_error_t error;
    *ret = (struct faults){0};
    path_of(c, path, sizeof path);
    json_t *root = json_load_file(path, 0, &error);
    if (root == NULL && access(path, F_OK) != 0 && errno == ENOENT) {
        return OUTCOME_DONE; /* nothing was ever broken */
    }

    const json_t *list = json_object_get(root, "faults");
    if (!json_is_array(list)) {
        json_decref(root);
        return outcome_error(OUTCOME_DATA, "rehome down", "%s:%d:%d: %s", path, error.line,
                             error.column, root == NULL ? error.text : "no list of faults");
    }

    ret->last_id = (uint32_t)json_integer_value(json_object_get(root, "last_id"));
    for (size_t i = 0; i < json_array_size(list); i++) {
        read_one(&c->topology, json_array_get(list, i), ret);
    }
    json_decref(root);
    return OUTCOME_DONE;
}

const char *faults_command(enum fault_kind kind)
{
    static const char *const commands[] = {
        [FAULT_TARGET_PROCESS] = "kill",    [FAULT_TARGET_SERVICE] = "kill",
        [FAULT_TARGET_PARTS] = "partition", [FAULT_TARGET_NETWORK] = "slow",
        [FAULT_TARGET_DISK] = "disk",       [FAULT_TARGET_CLOCK] = "clock",
        [FAULT_TARGET_MACHINE] = "starve",  [FAULT_TARGET_MEMBERS] = "raft remove",
        [FAULT_TARGET_ENTRY] = "kill"};
    return commands[kind == FAULT_ROT ? FAULT_TARGET_DISK : fault_row(kind)->target];
}

bool faults_degrades(enum fault_kind kind)
{
    return kind == FAULT_ROT || fault_row(kind)->notice == FAULT_NOTICE_DELAY;
}

bool faults_blocks_disk(enum fault_kind kind)
{
    return kind == FAULT_ROT ||
           (fault_row(kind)->target == FAULT_TARGET_DISK && kind != FAULT_DISK_SLOW);
}

enum faults_rank faults_rank(const struct fault *f)
{
    const struct fault_row *row = fault_row(f->kind);
    if (row->target == FAULT_TARGET_MEMBERS) {
        return FAULTS_RANK_MEMBERS;
    }
    if (row->target == FAULT_TARGET_SERVICE) {
        return FAULTS_RANK_SERVICE;
    }
    if (row->life == FAULT_LIFE_ALONE || row->life == FAULT_LIFE_RUNS || f->kind == FAULT_ROT) {
        return FAULTS_RANK_ENVIRONMENT;
    }
    return FAULTS_RANK_PROCESS;
}

json_t *faults_one_json(const struct topology *t, const struct fault *f)
{
    char stamp[STAMP_LEN];
    char parts[FAULTS_TEXT_LEN];
    cut_text(&f->cut, t, parts, sizeof parts);
    json_t *o =
        json_pack("{s:s, s:i, s:s, s:s, s:s, s:I, s:I, s:s}", "kind", faults_command(f->kind), "id",
                  (int)f->id, "target", faults_has_parts(f) ? parts : f->target, "service",
                  faults_service(f), "how", fault_row(f->kind)->how, "at_us", (json_int_t)f->at_us,
                  "wall_us", (json_int_t)f->wall_us, "at", stamp_text(f->wall_us, STAMP_MS, stamp));

    if (faults_has_parts(f)) {
        json_object_set_new(
            o, "sides", json_pack("[o, o]", part_json(t, f->cut.from), part_json(t, f->cut.to)));
        json_object_set_new(o, "net", json_string(cut_net_word(f->cut.net)));
        json_object_set_new(o, "one_way", json_boolean(f->cut.one_way));
        json_object_set_new(o, "reject", json_boolean(f->cut.reject));
    }

    for (enum fault_params_part p = 0; p < FAULT_PARAMS_PARTS; p++) {
        if (f->params.of[p][0] != '\0') {
            json_object_set_new(o, fault_params_word(p), json_string(f->params.of[p]));
        }
    }

    if (f->kind == FAULT_ENTRY) {
        json_object_set_new(o, "entry", json_string(f->entry));
    }
    if (f->standby) {
        json_object_set_new(o, "standby", json_true());
    }
    if (f->step != FAULT_ACTIVE) {
        json_object_set_new(o, "step", json_string(steps[f->step]));
        json_object_set_new(o, "told", json_integer(f->told));
    }
    return o;
}

json_t *faults_json(const struct topology *t, const struct faults *f)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < f->n; i++) {
        json_array_append_new(list, faults_one_json(t, &f->at[i]));
    }
    return list;
}

static enum err write_list(const struct cluster *c, const struct faults *f)
{
    char path[WORKDIR_PATH_MAX];
    path_of(c, path, sizeof path);
    json_t *root =
        json_pack("{s:i, s:o}", "last_id", (int)f->last_id, "faults", faults_json(&c->topology, f));
    char *text = json_dumps(root, JSON_INDENT(1));
    json_decref(root);
    memory_need(text != NULL);

    enum err err = workdir_write(path, text, strlen(text));
    free(text);
    return err;
}

int faults_save(const struct cluster *c, const struct faults *f)
{
    char path[WORKDIR_PATH_MAX];
    path_of(c, path, sizeof path);
    if (write_list(c, f) != ERR_OK) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

void faults_forget(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    path_of(c, path, sizeof path);
    json_t *root = json_load_file(path, 0, NULL);
    const struct faults none = {.last_id =
                                    (uint32_t)json_integer_value(json_object_get(root, "last_id"))};
    json_decref(root);

    if (none.last_id == 0 || write_list(c, &none) != ERR_OK) {
        unlink(path); /* there is no number to keep, or the disk is full */
    }
}

/* -- Texts. -- */

void faults_text(const struct topology *t, const struct fault *f, char ret[FAULTS_TEXT_LEN])
{
    if (faults_has_parts(f)) {
        size_t used = (size_t)snprintf(ret, FAULTS_TEXT_LEN, "%s ", faults_command(f->kind));
        cut_text(&f->cut, t, ret + used, FAULTS_TEXT_LEN - used);
        return;
    }
    snprintf(ret, FAULTS_TEXT_LEN, "%s %s%s%s", faults_command(f->kind), faults_name(f),
             f->service != SERVICE_NONE ? " --service " : "", faults_service(f));
}

void faults_how(const struct fault *f, char ret[FAULTS_TEXT_LEN])
{
    char params[FAULT_PARAMS_TEXT_LEN];
    if (faults_is_cut(f)) {
        snprintf(ret, FAULTS_TEXT_LEN, "%s%s, %s", f->cut.one_way ? "one-way, " : "",
                 f->cut.reject ? "reject" : "drop", cut_net_word(f->cut.net));
        return;
    }
    snprintf(ret, FAULTS_TEXT_LEN, "%s%s%s", fault_row(f->kind)->how,
             fault_params_text(&f->params, params), f->cut.net == CUT_PRIVATE ? ", private" : "");
}

void faults_undo(const struct fault *f, char ret[FAULTS_TEXT_LEN])
{
    if (f->kind != FAULT_ENTRY && (fault_leaves_running(f->kind) || faults_degrades(f->kind))) {
        snprintf(ret, FAULTS_TEXT_LEN, "rehome heal %u", f->id);
        return;
    }

    snprintf(ret, FAULTS_TEXT_LEN, "rehome start");
    (void)advice_add(ret, FAULTS_TEXT_LEN, faults_name(f));
    if (f->service != SERVICE_NONE) {
        text_add(ret, FAULTS_TEXT_LEN, " --service %s", faults_service(f));
    }
}

void faults_print_lasting(const struct cluster *c)
{
    struct faults all;
    (void)faults_read(c, &all);

    for (uint32_t i = 0; i < all.n; i++) {
        const struct fault *f = &all.at[i];
        const bool listed = proc_id_some(topology_proc_named(&c->topology, f->target));
        if (listed && (f->kind == FAULT_REMOVE || f->kind == FAULT_REPLACE)) {
            char undo[FAULTS_TEXT_LEN];
            snprintf(undo, sizeof undo, "rehome raft add %s", f->target);
            outcome_progress(
                "a fault removed %s from the members, and a restart does not undo that", f->target);
            outcome_advice("when the cluster is up:", undo);
        }
    }
    faults_free(&all);
}

uint64_t faults_on_disks(const struct cluster *c)
{
    struct faults all;
    (void)faults_read(c, &all);

    uint64_t procs = 0;
    for (uint32_t i = 0; i < all.n; i++) {
        const struct fault *f = &all.at[i];
        if (f->kind != FAULT_NONE && fault_row(f->kind)->target == FAULT_TARGET_DISK &&
            f->step != FAULT_ENDS) {
            procs |= faults_affected(&c->topology, f);
        }
    }
    faults_free(&all);
    return procs;
}

int faults_check_readable(const struct cluster *c, uint64_t procs)
{
    struct faults all;
    int code = OUTCOME_DONE;
    (void)faults_read(c, &all);

    for (uint32_t i = 0; i < all.n && code == OUTCOME_DONE; i++) {
        const struct fault *f = &all.at[i];
        if (f->kind == FAULT_DISK_STALL && (faults_affected(&c->topology, f) & procs) != 0) {
            char undo[FAULTS_TEXT_LEN];
            faults_undo(f, undo);
            code = outcome_error(OUTCOME_TIMEOUT, undo,
                                 "the call records cannot be read while the disk of %s is stalled",
                                 f->target);
        }
    }
    faults_free(&all);
    return code;
}
