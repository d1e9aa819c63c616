/* kill, start: break a process or a service, and bring it back. */
#include "cluster/control/breaking/break.h"
#include "cluster/control/breaking/target.h"
#include "cluster/control/command/aftermath.h"
#include "cluster/control/command/command.h"
#include "cluster/control/host/backend.h"
#include "cluster/control/query/label.h"
#include "cluster/control/terminal/table.h"
#include "cluster/control/terminal/text.h"
#include "cluster/control/terminal/tick.h"
#include "node/base/ingress.h"
#include "node/base/plural.h"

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

static int check_target(const struct options *o, const struct cluster *c)
{
    if (!is_entry(&c->topology, o->args[0])) {
        return target_known(o->args[0], &c->topology);
    }
    if (service_word != NULL || (how_word != NULL && fault_named(how_word) != FAULT_POWER)) {
        return outcome_error(OUTCOME_USAGE, "leave --service and --how out",
                             "%s is no process, and can only lose its power", o->args[0]);
    }
    return OUTCOME_DONE;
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
    .examples = "rehome kill sub1\nrehome kill leader --how hang --for 5s\nrehome kill sub1 "
                "--service callmanager\nrehome kill sub2 --how unplug --for 10s",
    .args_doc = "TARGET",
    .doc = "Breaks a process (sub1, pga, icma, fleet), a gateway or CVP server, or the process "
           "that holds a role now (leader, "
           "follower, publisher, pg:active, pg:ctimanager, any:subscriber …), and reports the "
           "effects.",
    .rows = {{"service", 0, SERVICES, "only this service of a node", NULL, &service_word},
             {"how", 0, how_words + 1, how_help + 2, NULL, &how_word},
             {"for", 0, "TIME", "bring it back after this long", NULL, &time_word}},
    .args_min = 1,
    .args_max = 1,
    .fits = check_target};

static struct fault process_fault(const struct view *s, const char *word)
{
    const struct topology *t = &s->cluster.topology;
    struct proc_id id = {0};
    outcome_need(target_find(word, t, &s->cluster_status, &id));
    enum service service = read_service();
    enum fault_kind how = hows[options_choice("way to break something", how_word, how_words + 1)];
    outcome_need(break_possible(&s->cluster, service, how));

    const struct topology_proc *p = topology_proc_of(t, id);
    const char *lack = break_lacks(p, service, how);
    if (lack != NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome status", "%s %s", p->name, lack));
    }
    return break_process(&s->cluster, id, service, how);
}

int command_kill(const struct options *o, struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    const char *word = o->args[0];
    struct fault fault =
        is_entry(t, word) ? break_entry(&s->cluster, word) : process_fault(s, word);

    char undo[FAULTS_TEXT_LEN];
    faults_undo(&fault, undo);
    uint32_t for_ms = time_word != NULL ? options_duration_ms("--for", time_word) : 0;
    outcome_need(break_make(s->client, &s->cluster, &fault));

    if (!o->quiet && fault.kind == FAULT_ENTRY) {
        outcome_done(undo, "The %s %s loses its power.",
                     ingress_is_cvp(t, word) ? "CVP server" : "gateway", word);
    } else if (!o->quiet) {
        print_fault(s, topology_proc_named(t, fault.target), fault.kind, undo);
    }
    if (!o->no_wait) {
        aftermath_watch(s, fault.at_us, AFTERMATH_STEADY_MS, for_ms, o->quiet);
    }

    int code = OUTCOME_DONE;
    if (for_ms > 0) {
        aftermath_until(fault.at_us + (int64_t)for_ms * 1000);
        code = break_undo(s->client, &s->cluster, fault.id);
    }

    if (o->json) {
        char aimed[ADVICE_MAX];
        table_json(json_pack("{s:i, s:s, s:s, s:s, s:I, s:s}", "schema", 1, "target",
                             faults_name(&fault), "service", label_or(service_word, ""), "how",
                             fault_row(fault.kind)->how, "at_us", (json_int_t)fault.at_us, "undo",
                             advice_aimed(undo, aimed)));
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
    .args_doc = "TARGET",
    .examples = "rehome start sub1\nrehome start sub1 --service callmanager",
    .doc = "Brings back a killed or hung process, service, gateway or CVP server.",
    .rows = {{"service", 0, SERVICES, "only this service of a node", NULL, &service_word}},
    .args_min = 1,
    .args_max = 1,
    .fits = check_target};

/* Returns whether there was anything to do. */
static bool start_entry(const struct view *s, const char *name)
{
    struct faults faults;
    outcome_need(faults_read(&s->cluster, &faults));

    uint32_t id = 0;
    for (uint32_t i = 0; i < faults.n; i++) {
        if (strcmp(faults.at[i].entry, name) == 0) {
            id = faults.at[i].id;
        }
    }
    faults_free(&faults);

    if (id != 0) {
        outcome_need(break_undo(s->client, &s->cluster, id));
    }
    return id != 0;
}

static bool start_process(const struct options *o, struct view *s, struct proc_id id)
{
    const enum service service = read_service();
    if (is_intact(s, id)) {
        return false;
    }

    outcome_need(break_start(s->client, &s->cluster, id, service));
    if (!o->no_wait) {
        aftermath_lease(s, id);
    }
    return true;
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

int command_start(const struct options *o, struct view *s)
{
    const struct topology *t = &s->cluster.topology;
    const char *name = o->args[0];
    static struct faults before;
    outcome_need(faults_read(&s->cluster, &before));

    bool intact = false;
    if (is_entry(t, name)) {
        intact = !start_entry(s, name);
    } else {
        struct proc_id id = {0};
        outcome_need(target_find(name, t, &s->cluster_status, &id));
        name = topology_name(t, id);
        intact = !start_process(o, s, id);
    }

    char undo[ADVICE_MAX];
    undo_of_start(&s->cluster, &before, name, undo);
    faults_free(&before);

    if (o->json) {
        table_json(json_pack("{s:i, s:s, s:s, s:b}", "schema", 1, "target", name, "state", "up",
                             "started", !intact));
    } else if (!o->quiet && intact) {
        outcome_progress("%s is up already", name);
    } else if (!o->quiet) {
        outcome_done(undo, "%s is up again.", name);
    }
    return OUTCOME_DONE;
}
