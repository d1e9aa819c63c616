/* kill, start: break a process or a service, and bring it back. */
#include "cluster/command/command.h"
#include "cluster/command/fault_progress.h"
#include "cluster/command/power_notice.h"
#include "cluster/lab/breaking/admission.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/query/label.h"
#include "cluster/terminal/synonym.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/ingress.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SERVICES "callmanager|ctimanager"

static const char *service_word, *how_word, *time_word;

/* A process or a role comes first if a gateway has its name. */
static bool is_entry(const struct topology *t, const char *word)
{
    return ingress_find(t, word) != NULL && target_nearest(word, t).distance != 0;
}

static int check_targets(const struct options *o, const struct cluster *c)
{
    for (uint32_t i = 0; i < o->args_n; i++) {
        if (!is_entry(&c->topology, o->args[i])) {
            TRY(target_known(o->args[i], &c->topology));
        } else if (service_word != NULL ||
                   (how_word != NULL && fault_named(how_word) != FAULT_POWER)) {
            return outcome_error(OUTCOME_USAGE, "leave --service and --how out",
                                 "%s is no process, and can only lose its power", o->args[i]);
        }
    }
    return OUTCOME_DONE;
}

static bool asks_all(const struct options *o, const struct topology *t)
{
    const char *word = o->args[0];
    return strcmp(word, "all") == 0 && !is_entry(t, word) && target_nearest(word, t).distance != 0;
}

static int check_kill(const struct options *o, const struct cluster *c)
{
    const struct topology *t = &c->topology;
    if (!asks_all(o, t)) {
        return check_targets(o, c);
    }

    char next[ADVICE_MAX] = "rehome kill";
    uint32_t n = 0;
    PROC_SET_EACH (id, design_kind(t, PROC_NODE)) {
        if (n++ == OPTIONS_ARGS_MAX) {
            text_add(next, sizeof next, " && rehome kill");
        }
        (void)advice_add(next, sizeof next, topology_name(t, id));
    }
    return outcome_error(OUTCOME_USAGE, next,
                         "there is no target 'all'; name each one, such as every node");
}

static int check_start(const struct options *o, const struct cluster *c)
{
    if (asks_all(o, &c->topology)) {
        return outcome_error(OUTCOME_USAGE, "rehome heal",
                             "there is no target 'all'; name each one, or undo every fault");
    }
    return check_targets(o, c);
}

/* The processes and entries that the arguments mean, each once. */
struct targets {
    uint32_t n;
    const char *names[OPTIONS_ARGS_MAX];
};

static void add_target(struct targets *all, const char *name)
{
    for (uint32_t i = 0; i < all->n; i++) {
        if (strcmp(all->names[i], name) == 0) {
            return;
        }
    }
    all->names[all->n++] = name;
}

/* All roles are looked up before anything changes. One that several nodes hold means a node that
 * was not named before, so `follower follower` are two. */
static struct targets find_targets(const struct options *o, const struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    static struct cluster_status unnamed;
    struct targets all = {0};
    unnamed = s->cluster_status;

    for (uint32_t i = 0; i < o->args_n; i++) {
        const char *word = o->args[i];
        if (is_entry(t, word)) {
            add_target(&all, word);
            continue;
        }

        struct proc_id id = {0};
        const bool shared = strcmp(word, "follower") == 0 || strcmp(word, "any:subscriber") == 0;
        outcome_need(target_find(word, t, shared ? &unnamed : &s->cluster_status, &id));
        unnamed.procs[id.v - 1].state = CLUSTER_STATUS_DOWN;
        add_target(&all, topology_name(t, id));
    }

    ASSERT(all.n > 0);
    return all;
}

/* Print and free `list`, which has an object for each target. The form follows the number of
 * arguments, so that a script knows it beforehand. */
static void print_json(const struct options *o, json_t *list)
{
    json_t *root = json_pack("{s:i}", "schema", 1);
    if (o->args_n == 1) {
        json_object_update(root, json_array_get(list, 0));
    } else {
        json_object_set(root, "targets", list);
    }

    json_decref(list);
    table_json(root);
}

/* The service that --service names; SERVICE_NONE means the whole process. */
static enum service read_service(void)
{
    if (service_word == NULL) {
        return SERVICE_NONE;
    }
    return SERVICE_CALLMANAGER + options_choice("service", service_word, SERVICES);
}

#define KIND(name, ...)       FAULT_##name,
#define WORD(name, word, ...) "|" #word
#define HELP(name, word, how, detail, target, life, notice, place, done, meaning) \
    "; " #word " (" meaning ")"
static const enum fault_kind hows[] = {FAULT_PROCESS_MAP(KIND)};
static const char how_words[] = FAULT_PROCESS_MAP(WORD);
static const char how_help[] = FAULT_PROCESS_MAP(HELP) "; the default is crash";

#define OPERATION_LEN (NAME_LEN + 48)

/* What is done to the process: the first clause of the fault's description, such as "SIGSTOP". */
static const char *operation_of(const struct cluster *c, enum fault_kind how,
                                char ret[OPERATION_LEN])
{
    const char *meaning = fault_row(how)->meaning;
    snprintf(ret, OPERATION_LEN, "%.*s", (int)strcspn(meaning, ",:;"), meaning);
    ret[0] = (char)toupper((unsigned char)ret[0]);
    return how == FAULT_POWER ? backend_of(c)->power_words : ret;
}

/* Print the target's role before the fault, what was done to it, and how to undo that. */
static void print_fault(const struct view *s, struct proc_id id, enum fault_kind how,
                        const char *undo)
{
    const struct topology *t = &s->cluster.topology;
    const struct topology_proc *p = topology_proc_of(t, id);
    const struct cluster_status_proc *sp = &s->cluster_status.procs[id.v - 1];
    char what[128] = "";
    char operation[OPERATION_LEN];

    if (p->kind == PROC_NODE) {
        const uint32_t calls = sp->node.calls;
        snprintf(what, sizeof what, "%s%sserves %u phones and gateways, %u %s",
                 proc_id_eq(s->cluster_status.leader, id) ? "is the Raft leader, " : "",
                 p->publisher ? "is the publisher, " : "", sp->node.phones + sp->node.gateways,
                 calls, plural_of(calls, "call", "calls"));
    } else if (p->kind == PROC_PG) {
        snprintf(what, sizeof what, "is side %s, %s", label_side(p), label_active(sp->pg.active));
    }

    outcome_done(undo, "%s %s%s%s.", p->name, what, what[0] != '\0' ? ". " : "",
                 label_or(service_word, operation_of(&s->cluster, how, operation)));
}

const struct options_spec command_kill_spec = {
    .examples = "rehome kill sub1\nrehome kill leader pg:active\n"
                "rehome kill leader --how hang --for 5s\nrehome kill sub1 "
                "--service callmanager\nrehome kill sub2 --how unplug --for 10s",
    .args_doc = "TARGET...",
    .doc = "Breaks a process (sub1, pga, icma, fleet), a gateway or CVP server, or the process "
           "that holds a role now (leader, "
           "follower, publisher, pg:active, pg:ctimanager, any:subscriber …), and reports the "
           "effects. Several targets are broken in their order, without a wait in between.",
    .rows = {{"service", 0, SERVICES, "only this service of a node", NULL, &service_word},
             {"how", 0, how_words + 1, how_help + 2, NULL, &how_word},
             {"for", 0, "TIME", "bring it back after this long", NULL, &time_word}},
    .args_min = 1,
    .args_max = OPTIONS_ARGS_MAX,
    .fits = check_kill};

static enum fault_kind read_how(const char *name)
{
    const char *kind = "way to break something";
    const struct synonym *meant = how_word != NULL ? synonym_of(how_word, NULL) : NULL;
    if (meant != NULL && meant->fault != NULL && fault_named(how_word) == FAULT_NONE) {
        char next[ADVICE_MAX] = "";
        synonym_add_command(meant, name, next, sizeof next);
        exit(outcome_error(OUTCOME_USAGE, next, "there is no %s '%s'", kind, how_word));
    }
    return hows[options_choice(kind, how_word, how_words + 1)];
}

static struct fault process_fault(const struct view *s, const char *name)
{
    const struct topology *t = &s->cluster.topology;
    const struct proc_id id = topology_proc_named(t, name);
    enum service service = read_service();
    enum fault_kind how = read_how(name);
    outcome_need(break_possible(&s->cluster, service, how));

    const struct topology_proc *p = topology_proc_of(t, id);
    const char *lack = break_lacks(p, service, how);
    if (lack != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome status", "%s %s", p->name, lack));
    }
    return break_process(&s->cluster, id, service, how);
}

static void undo_of_kill(const struct fault *faults, uint32_t n, char ret[ADVICE_MAX])
{
    if (n == 1) {
        faults_undo(&faults[0], ret);
        return;
    }

    snprintf(ret, ADVICE_MAX, "rehome start");
    for (uint32_t i = 0; i < n; i++) {
        (void)advice_add(ret, ADVICE_MAX, faults_name(&faults[i]));
    }
    if (service_word != NULL) {
        text_add(ret, ADVICE_MAX, " --service %s", faults_service(&faults[0]));
    }
}

/* Print a line for each fault, and after the last one the command that undoes them all. */
static void print_faults(const struct view *s, const struct fault *faults, uint32_t n)
{
    const struct topology *t = &s->cluster.topology;
    char undo[ADVICE_MAX] = "";
    for (uint32_t i = 0; i < n; i++) {
        const struct fault *f = &faults[i];
        if (i == n - 1 && !power_notice_has_undo(&s->cluster, faults, n)) {
            undo_of_kill(faults, n, undo);
        }

        if (f->kind == FAULT_ENTRY) {
            outcome_done(undo, "The %s %s loses its power.",
                         ingress_is_cvp(t, f->entry) ? "CVP server" : "gateway", f->entry);
        } else {
            print_fault(s, topology_proc_named(t, f->target), f->kind, undo);
        }
    }
}

static json_t *killed_json(const struct cluster *c, const struct fault *faults, uint32_t n)
{
    json_t *list = json_array();
    for (uint32_t i = 0; i < n; i++) {
        const struct fault *f = &faults[i];
        char undo[FAULTS_TEXT_LEN], aimed[ADVICE_MAX];
        power_notice_undo(c, f, undo);
        json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:I, s:s}", "target", faults_name(f), "service",
                            label_or(service_word, ""), "how", fault_row(f->kind)->how, "at_us",
                            (json_int_t)f->at_us, "undo", advice_aimed(undo, aimed)));
    }
    return list;
}

int command_kill(const struct options *o, struct view *s)
{
    const struct targets all = find_targets(o, s);
    struct fault faults[OPTIONS_ARGS_MAX] = {0};
    for (uint32_t i = 0; i < all.n; i++) {
        const char *name = all.names[i];
        faults[i] = is_entry(&s->cluster.topology, name) ? break_entry(&s->cluster, name)
                                                         : process_fault(s, name);
    }

    const uint32_t for_ms = time_word != NULL ? options_duration_ms("--for", time_word) : 0;
    if (!o->quiet) {
        power_notice_print(&s->cluster, faults, all.n);
    }

    uint32_t made = 0;
    int code = break_make_all(s->client, &s->cluster, faults, all.n, &made);
    if (code != OUTCOME_DONE && all.n > 1) {
        print_faults(s, faults, made); /* the error names only one target */
    }
    TRY(code);

    if (!o->quiet) {
        print_faults(s, faults, all.n);
    }
    if (for_ms == 0) {
        break_note_stops(&s->cluster, faults, all.n);
    }
    if (!o->no_wait) {
        fault_progress_watch(s, faults[0].at_us, FAULT_PROGRESS_STEADY_MS, for_ms, o->quiet);
    }
    if (for_ms > 0) {
        const bool whole = fault_progress_until(faults[all.n - 1].at_us + (int64_t)for_ms * 1000);
        code = fault_progress_undo(s, faults, all.n);
        if (!whole && code == OUTCOME_DONE) {
            code = outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted, so %s brought back early",
                                 plural_of(all.n, "the target was", "the targets were"));
        }
    }

    if (o->json) {
        print_json(o, killed_json(&s->cluster, faults, all.n));
    }
    return code;
}

/* Whether the process and its services are up, with no fault that `start` would undo. */
static bool is_intact(const struct view *s, struct proc_id id)
{
    const struct topology_proc *t = topology_proc_of(&s->cluster.topology, id);
    const struct cluster_status_proc *p = &s->cluster_status.procs[id.v - 1];

    struct faults faults;
    bool broken = faults_read(&s->cluster, &faults) != OUTCOME_DONE;
    for (uint32_t i = 0; i < faults.n; i++) {
        broken = broken ||
                 (strcmp(faults.at[i].target, t->name) == 0 && !faults_degrades(faults.at[i].kind));
    }
    faults_free(&faults);

    if (broken || p->state != CLUSTER_STATUS_UP) {
        return false;
    }
    if (t->kind != PROC_NODE ||
        cluster_status_spare(&s->cluster_status, &s->cluster.topology, id)) {
        return true;
    }
    return (p->node.callmanager || !t->callmanager) && (p->node.ctimanager || !t->ctimanager);
}

const struct options_spec command_start_spec = {
    .args_doc = "TARGET...",
    .examples = "rehome start sub1\nrehome start sub1 pga\nrehome start sub1 --service callmanager",
    .doc = "Brings back killed or hung processes, services, gateways or CVP servers.",
    .rows = {{"service", 0, SERVICES, "only this service of a node", NULL, &service_word}},
    .args_min = 1,
    .args_max = OPTIONS_ARGS_MAX,
    .fits = check_start};

/* What `start` did for one target. */
struct started {
    int code;
    bool intact; /* there was nothing to do */
    char undo[ADVICE_MAX];
};

/* The number of the fault that an entry has; 0: none. */
static uint32_t fault_of_entry(const struct faults *faults, const char *name)
{
    for (uint32_t i = 0; i < faults->n; i++) {
        if (strcmp(faults->at[i].entry, name) == 0) {
            return faults->at[i].id;
        }
    }
    return 0;
}

static void add_kill(char undo[ADVICE_MAX], const char *name)
{
    text_add(undo, ADVICE_MAX, "%srehome kill", undo[0] != '\0' ? " && " : "");
    (void)advice_add(undo, ADVICE_MAX, name);
}

/* The commands that make again those faults of `before` that `start` has undone. */
static void undo_of_start(const struct cluster *c, const struct faults *before, const char *name,
                          char ret[ADVICE_MAX])
{
    struct faults left;
    (void)faults_read(c, &left);
    ret[0] = '\0';

    for (uint32_t i = 0; i < before->n; i++) {
        const struct fault *f = &before->at[i];
        if (faults_find(&left, f->id) != NULL || strcmp(faults_command(f->kind), "kill") != 0) {
            continue;
        }

        add_kill(ret, faults_name(f));
        if (f->service != SERVICE_NONE) {
            text_add(ret, ADVICE_MAX, " --service %s", faults_service(f));
        }
        if (f->kind != FAULT_ENTRY && strcmp(fault_row(f->kind)->how, "crash") != 0) {
            text_add(ret, ADVICE_MAX, " --how %s", fault_row(f->kind)->how);
        }
    }
    faults_free(&left);

    if (ret[0] == '\0') {
        add_kill(ret, name); /* it had ended by itself */
    }
}

static void start_one(const struct view *s, const char *name, enum service service,
                      struct started *ret)
{
    const struct topology *t = &s->cluster.topology;
    struct faults before;
    outcome_need(faults_read(&s->cluster, &before));

    if (is_entry(t, name)) {
        const uint32_t id = fault_of_entry(&before, name);
        ret->intact = id == 0;
        if (!ret->intact) {
            ret->code = break_undo(s->client, &s->cluster, id);
        }
    } else {
        const struct proc_id id = topology_proc_named(t, name);
        ret->intact = is_intact(s, id);
        if (!ret->intact) {
            ret->code = break_start(s->client, &s->cluster, id, service);
        }
    }

    if (ret->code == OUTCOME_DONE) {
        undo_of_start(&s->cluster, &before, name, ret->undo);
    }
    faults_free(&before);
}

static void finish_start(const struct options *o, struct view *s, const char *name,
                         const struct started *started)
{
    const struct topology *t = &s->cluster.topology;
    if (!o->no_wait && !started->intact && !is_entry(t, name)) {
        fault_progress_lease(s, topology_proc_named(t, name));
    }
    if (o->json || o->quiet) {
        return;
    }

    if (started->intact) {
        outcome_progress("%s is up already", name);
    } else {
        outcome_done(started->undo, "%s is up again.", name);
    }
}

static int start_all(const struct options *o, struct view *s)
{
    static struct started started[OPTIONS_ARGS_MAX];
    const struct targets all = find_targets(o, s);
    const enum service service = read_service();
    break_verify(&s->cluster); /* also for a process that is up already */

    uint64_t procs = 0;
    for (uint32_t i = 0; i < all.n; i++) {
        procs |= proc_set_of(topology_proc_named(&s->cluster.topology, all.names[i]));
    }
    TRY(admission_of_some(&s->cluster, &s->cluster_status, procs));

    /* Start all before waiting for any, because a node gets its lease only from a quorum. */
    for (uint32_t i = 0; i < all.n; i++) {
        start_one(s, all.names[i], service, &started[i]);
    }
    TRY(fault_progress_lost_disks(s));

    int code = OUTCOME_DONE;
    for (uint32_t i = 0; i < all.n; i++) {
        if (started[i].code == OUTCOME_DONE) {
            finish_start(o, s, all.names[i], &started[i]);
        } else if (code == OUTCOME_DONE) {
            code = started[i].code;
        }
    }
    if (code != OUTCOME_DONE || !o->json) {
        return code;
    }

    json_t *list = json_array();
    for (uint32_t i = 0; i < all.n; i++) {
        json_array_append_new(list, json_pack("{s:s, s:s, s:b}", "target", all.names[i], "state",
                                              "up", "started", !started[i].intact));
    }
    print_json(o, list);
    return OUTCOME_DONE;
}

int command_start(const struct options *o, struct view *s)
{
    struct faults before;
    outcome_need(faults_read(&s->cluster, &before));

    outcome_hold_advice();
    const int code = start_all(o, s);
    if (code != OUTCOME_DONE) {
        fault_progress_undone(&s->cluster, &before);
    }
    faults_free(&before);
    return code;
}
