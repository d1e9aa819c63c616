#include "cluster/lab/query/cluster_view.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/target.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/nearest.h"
#include "node/base/stamp.h"

#include <stdlib.h>
#include <string.h>

#define SURVEY_WAIT_MS 1000

static int open_run(const struct options *o, bool replays, struct view *ret)
{
    int64_t at_us = 0;
    TRY(recorded_run_open(o->run, &ret->past));
    TRY(recorded_run_moment(ret->past, o->at, &at_us));

    ret->cluster.topology = ret->past->topology;
    snprintf(ret->cluster.name, sizeof ret->cluster.name, "%s", ret->past->topology.name);
    if (replays) {
        return recorded_run_replay(ret->past, at_us, &ret->cluster_status);
    }

    ret->cluster_status =
        (struct cluster_status){.recorded = true,
                                .at_us = at_us,
                                .wall_us = at_us + wall_offset(&ret->past->outline->wall, at_us)};
    return OUTCOME_DONE;
}

static int report_silence(const struct cluster *c)
{
    char text[PROC_REMOTE_TEXT_LEN];
    if (proc_remote_unreached(c) != 0) {
        outcome_progress("%s", proc_remote_unreached_text(c, proc_remote_unreached(c), text));
    }

    /* `rehome up` refuses such a cluster. */
    if (workdir_running(&c->workdir, c->name)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome faults      rehome heal      rehome down",
                             "cluster '%s' is up, but does not answer", c->name);
    }

    return outcome_error(OUTCOME_UNREACHABLE, "rehome up",
                         "cluster '%s' is down: no process answers", c->name);
}

/* A copy of a cluster's folder has its addresses and keys. If `start` or `heal` ran one of the
 * copy's processes, it would join the original. */
static int check_apart(const struct cluster *c)
{
    char original[NAME_LEN];
    if (workdir_is_copy(&c->workdir, c->name, original) && workdir_running(&c->workdir, original)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up",
                             "cluster '%s' is down: it is a copy of '%s', which is up", c->name,
                             original);
    }
    return OUTCOME_DONE;
}

static int ask(struct view *s, enum cluster_view_need need)
{
    TRY(check_apart(&s->cluster));
    TRY(operator_open(&s->cluster, &s->client));

    break_settle(&s->cluster);
    status_poll_run(s->client, &s->cluster, SURVEY_WAIT_MS, &s->cluster_status);
    if (!s->cluster_status.any_answered && need >= CLUSTER_VIEW_ALIVE) {
        return report_silence(&s->cluster);
    }
    return OUTCOME_DONE;
}

static bool needs_status(const struct options_spec *spec, enum cluster_view_need need)
{
    return need > CLUSTER_VIEW_FILES && (spec->files_suffice == NULL || !spec->files_suffice());
}

int cluster_view_open(const struct options_spec *spec, const struct options *o,
                      enum cluster_view_need need, struct view *ret)
{
    if (o->run != NULL) {
        return open_run(o, needs_status(spec, need), ret);
    }

    if (o->at != NULL) {
        return outcome_error(OUTCOME_USAGE, NULL,
                             "--at is a moment of a recorded run: name it with --run, for example "
                             "--run latest");
    }

    if (need > CLUSTER_VIEW_NOTHING) {
        TRY(context_cluster(o->cluster, &ret->cluster));
    }
    if (spec->fits != NULL) {
        TRY(spec->fits(o, &ret->cluster));
    }
    if (needs_status(spec, need)) {
        TRY(ask(ret, need));
    }
    return OUTCOME_DONE;
}

void cluster_view_close(struct view *s)
{
    operator_close(&s->client);
    recorded_run_close(&s->past);
}

static int find_node_by_role(const struct view *s, const char *role, struct proc_id *ret)
{
    const struct topology *t = &s->cluster.topology;
    TRY(target_find(role, t, &s->cluster_status, ret));

    if (topology_proc_of(t, *ret)->kind != PROC_NODE) {
        return outcome_error(OUTCOME_USAGE, "rehome raft", "%s is %s, which is not a node", role,
                             topology_name(t, *ret));
    }
    return OUTCOME_DONE;
}

int cluster_view_node(const struct view *s, const char *word_or_null, struct proc_id *ret)
{
    const struct topology *t = &s->cluster.topology;
    if (word_or_null == NULL) {
        *ret = cluster_status_node(&s->cluster_status, t);
        if (proc_id_some(*ret)) {
            return OUTCOME_DONE;
        }
        if (s->past != NULL) {
            return outcome_error(OUTCOME_UNREACHABLE, "choose another moment with --at",
                                 "no node was up at that moment");
        }
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status", "no node answers");
    }

    if (target_is_role(word_or_null)) {
        return find_node_by_role(s, word_or_null, ret);
    }

    struct nearest near = nearest_to(target_in_full(word_or_null, t));
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_NODE) {
            nearest_offer(&near, t->procs[i].name);
        }
    }

    *ret = topology_proc_named(t, near.word);
    if (near.distance != 0) {
        return outcome_no_such("node", &near);
    }
    return OUTCOME_DONE;
}

struct device_info cluster_view_device(const struct topology *t, struct device_id id,
                                       const char *none)
{
    struct device_info info = {0};
    if (!topology_device(t, id, &info)) {
        snprintf(info.name, sizeof info.name, "%s", none);
    }
    return info;
}

enum err cluster_view_devices(struct view *s, struct proc_id node, bool linearizable,
                              struct msg_op_device **ret_rows, uint32_t *ret_n, uint64_t *ret_index,
                              enum reason *ret_reason)
{
    if (s->past == NULL) {
        return status_poll_devices(s->client, node, linearizable, ret_rows, ret_n, ret_index,
                                   ret_reason);
    }

    *ret_reason = REASON_NONE;
    return replay_devices(s->past->replay, node, ret_rows, ret_n, ret_index);
}

void cluster_view_homes(struct view *s, struct cluster_status_homes *ret)
{
    if (s->past != NULL) {
        err_ignore(replay_homes(s->past->replay, &s->cluster_status, ret),
                   "*ret then counts no device as registered");
    } else {
        err_ignore(status_poll_acknowledged_homes(s->client, &s->cluster, &s->cluster_status, ret),
                   "*ret then counts no device as registered");
    }
}

struct msg_op_call *cluster_view_calls(struct view *s, uint32_t *ret_n)
{
    struct msg_op_call *rows = NULL;
    if (s->past == NULL) {
        return status_poll_all_calls(s->client, &s->cluster_status, ret_n);
    }

    replay_calls(s->past->replay, &rows, ret_n);
    return rows;
}

struct msg_op_agent *cluster_view_agents(struct view *s, uint32_t *ret_n)
{
    struct msg_op_agent *rows = NULL;
    if (s->past == NULL) {
        return status_poll_all_agents(s->client, &s->cluster_status, ret_n);
    }

    replay_agents(s->past->replay, &rows, ret_n);
    return rows;
}

/* The history has the name of a lost entry only in the fault's text: "entry gw1". */
static void name_entry(const struct history_outage *o, struct fault *f)
{
    const char *space = strchr(o->what, ' ');
    if (o->fault == FAULT_ENTRY && space != NULL) {
        snprintf(f->entry, sizeof f->entry, "%.*s", (int)sizeof f->entry - 1, space + 1);
    }
}

void cluster_view_faults(const struct view *s, struct faults *ret)
{
    if (s->past == NULL) {
        err_ignore(faults_read(&s->cluster, ret) == OUTCOME_DONE ? ERR_OK : ERR_CORRUPT,
                   "the error was printed, and the rest can still be shown");
        return;
    }

    const struct history *h = &s->past->outline->history;
    *ret = (struct faults){0};
    for (uint32_t i = 0; i < h->outages_all_n; i++) {
        const struct history_outage *o = &h->outages[i];
        const bool is_stall = o->outside && o->fault == FAULT_HANG;
        if (o->injected && !is_stall && o->from <= s->cluster_status.at_us &&
            s->cluster_status.at_us < o->until) {
            struct fault f = {.kind = o->fault,
                              .service = o->service,
                              .at_us = o->from,
                              .wall_us = o->from + wall_offset(&s->past->outline->wall, o->from)};
            snprintf(f.target, sizeof f.target, "%s", topology_name(&s->past->topology, o->proc));
            name_entry(o, &f);
            (void)faults_add(ret, &f);
        }
    }
}

const char *cluster_view_controller_duty(const struct cluster_status_proc *side)
{
    switch (side->icm.state) {
    case MDS_STATE_ISOLATED_DISABLED:
        return "does not serve";
    case MDS_STATE_ISOLATED_ENABLED:
        return "serves alone";
    case MDS_STATE_PAIRED_DISABLED:
        return "serves and follows";
    case MDS_STATE_PAIRED_ENABLED:
        return "serves and leads";
    default:
        return "";
    }
}

const char *cluster_view_stamp(const struct view *s, int64_t at_us, char *ret, size_t size)
{
    char stamp[STAMP_LEN];
    int64_t wall_us = s->past != NULL
                          ? at_us + wall_offset(&s->past->outline->wall, at_us)
                          : s->cluster_status.wall_us - (s->cluster_status.at_us - at_us);
    snprintf(ret, size, "%s", at_us == 0 ? "-" : stamp_text(wall_us, STAMP_MS, stamp));
    return ret;
}

json_t *cluster_view_add_moment(const struct view *s, json_t *root)
{
    char stamp[STAMP_LEN];
    if (s->past != NULL) {
        json_object_set_new(root, "run", json_text_of(s->past->path));
        json_object_set_new(root, "at",
                            json_string(stamp_text(s->cluster_status.wall_us, STAMP_MS, stamp)));
    }
    return root;
}

const char *cluster_view_moment(const struct view *s, char *ret, size_t size)
{
    const struct recorded_run *p = s->past;
    ret[0] = '\0';
    if (p == NULL) {
        return ret;
    }

    snprintf(ret, size, "%s at %.3f s", p->name,
             (double)(s->cluster_status.at_us - p->begin_us) / 1e6);
    if (p->fault != NULL) {
        int64_t after = s->cluster_status.at_us - p->fault->from;
        text_add(ret, size, " (fault %c %.3f s)", after < 0 ? '-' : '+',
                 (double)llabs(after) / 1e6);
    }
    return ret;
}

struct device_id cluster_view_find_device(const struct topology *t, const char *word)
{
    struct nearest near = nearest_to(word);
    char best[NAME_LEN];
    struct device_id id = topology_device_named(t, word);
    if (!device_id_some(id)) {
        id = topology_number(t, word);
    }
    if (device_id_some(id)) {
        return id;
    }

    for (uint32_t i = 1; i <= topology_devices(t); i++) {
        struct device_info info;
        if (topology_device(t, (struct device_id){i}, &info)) {
            bool by_name = strncmp(word, "SEP", 3) == 0 || info.number[0] == '\0';
            nearest_offer(&near, by_name ? info.name : info.number);
        }
        /* `near` keeps a pointer, and `info` does not outlive this iteration. */
        if (near.best == info.name || near.best == info.number) {
            snprintf(best, sizeof best, "%s", near.best);
            near.best = best;
        }
    }
    exit(outcome_no_such("device", &near));
}
