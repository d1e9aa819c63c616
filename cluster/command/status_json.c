#include "cluster/command/status_json.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/breaking/unexpected_exits.h"
#include "cluster/lab/host/address/sip_address.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/lab/host/workdir/disk_budget.h"
#include "cluster/lab/query/label.h"
#include "cluster/lab/query/raft_show.h"

/* A number that only a running process can report; null for a recorded run. */
static json_t *live_only_json(const struct cluster_status *s, uint64_t v)
{
    return s->recorded ? json_null() : json_integer((json_int_t)v);
}

static json_t *pid_json(int64_t pid)
{
    return pid > 0 ? json_integer(pid) : json_null();
}

static const char *service_word(bool wanted, bool up)
{
    if (!wanted) {
        return "none";
    }
    return label_up(up);
}

/* Where a node listens for SIP; NULL if it does not, or if the run is over. */
static json_t *sip_json(const struct view *s, const struct topology_proc *node)
{
    if (s->past != NULL || !node->callmanager || s->cluster.topology.sip_n == 0) {
        return NULL;
    }

    char text[ENDPOINT_TEXT_LEN];
    const struct proc_id id = topology_proc_named(&s->cluster.topology, node->name);
    return json_string(endpoint_text(sip_address_of(&s->cluster, id), text));
}

static json_t *node_json(const struct view *view, const struct topology_proc *t,
                         const struct cluster_status_proc *p)
{
    const struct cluster_status *s = &view->cluster_status;
    bool up = p->state == CLUSTER_STATUS_UP;
    return json_pack(
        "{s:s, s:s, s:s, s:o, s:{s:s, s:s}, s:o, s:i, s:i, s:o, s:o*}", "name", t->name, "role",
        label_role(t), "state", cluster_status_state_word(p->state), "pid", pid_json(p->pid),
        "services", "callmanager", service_word(t->callmanager, up && p->node.callmanager),
        "ctimanager", service_word(t->ctimanager, up && p->node.ctimanager), "raft",
        raft_show_json(s, p), "phones", (int)p->node.phones, "gateways", (int)p->node.gateways,
        "rss_kib", live_only_json(s, p->node.rss_kib), "sip", sip_json(view, t));
}

/* Where a PG side listens for CTI clients; NULL if it does not, or if the run is over. */
static json_t *cti_json(const struct view *s, const struct topology_proc *side)
{
    const struct topology *t = &s->cluster.topology;
    const uint16_t port = topology_cti_port(t, topology_proc_named(t, side->name));
    if (s->past != NULL || port == 0) {
        return NULL;
    }
    return json_sprintf("%s.%u:%u", s->cluster.block, side->host, port);
}

json_t *status_json_pg(const struct view *s, const struct topology_proc *t,
                       const struct cluster_status_proc *p)
{
    return json_pack(
        "{s:s, s:s, s:s, s:o, s:b, s:s, s:i, s:i, s:i, s:b, s:b, s:b, s:o, s:o, s:o*}", "name",
        t->name, "side", label_side(t), "state", cluster_status_state_word(p->state), "pid",
        pid_json(p->pid), "active", p->pg.active, "ctimanager",
        topology_name(&s->cluster.topology, t->ctimanager_node), "monitors", (int)p->pg.monitors,
        "monitors_wanted", (int)p->pg.monitors_wanted, "epoch", (int)p->pg.epoch, "provider_up",
        p->pg.provider_up, "controller_up", p->pg.controller_up, "peer_up", p->pg.peer_up, "calls",
        live_only_json(&s->cluster_status, p->pg.calls), "outbox",
        live_only_json(&s->cluster_status, p->pg.outbox), "cti", cti_json(s, t));
}

static json_t *icm_json(const struct view *s, const struct topology_proc *t,
                        const struct cluster_status_proc *p)
{
    const struct cluster *c = &s->cluster;
    char path[WORKDIR_PATH_MAX] = "";
    if (s->past == NULL) {
        workdir_proc_path(c, t->name, "icm.db", path, sizeof path);
    }

    return json_pack("{s:s, s:s, s:s, s:s, s:o, s:I, s:o, s:i, s:s}", "name", t->name, "side",
                     label_side(t), "state", cluster_status_state_word(p->state), "mds",
                     mds_state_text((enum mds_state)p->icm.state), "pid", pid_json(p->pid),
                     "tcd_rows", (json_int_t)p->icm.tcd_rows, "tcd_db",
                     json_text_of(s->past == NULL ? path : NULL), "queued", (int)p->icm.queued,
                     "active_pg", topology_name(&c->topology, p->icm.active_pg));
}

static json_t *devices_json(const struct topology *t, const struct cluster_status_homes *h,
                            uint32_t srst)
{
    json_t *by_node = json_object();
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (h->by_node[i] > 0) {
            json_object_set_new(by_node, t->procs[i].name, json_integer(h->by_node[i]));
        }
    }

    json_t *sip = NULL;
    if (h->sip > 0) {
        sip = json_pack("{s:i, s:i}", "total", (int)h->sip, "registered", (int)h->sip_registered);
    }

    return json_pack("{s:i, s:i, s:i, s:i, s:i, s:o, s:o*}", "total", (int)h->total, "registered",
                     (int)h->registered, "unregistered", (int)(h->total - h->registered), "in_call",
                     (int)h->in_call, "srst", (int)srst, "by_node", by_node, "sip", sip);
}

/* Empty for a recorded run: its list of faults covers the processes that ended. */
json_t *status_json_gone(const struct view *s, const struct faults *faults)
{
    return s->past == NULL ? unexpected_exits_json(&s->cluster, faults) : json_array();
}

json_t *status_json_dead_disks(const struct view *s)
{
    json_t *list = s->past == NULL ? unexpected_exits_disks_json(&s->cluster) : json_array();
    for (size_t i = 0; i < json_array_size(list); i++) {
        char aimed[ADVICE_MAX];
        json_t *undo = json_object_get(json_array_get(list, i), "undo");
        json_string_set(undo, advice_aimed(json_string_value(undo), aimed));
    }
    return list;
}

static json_t *disk_json(const struct view *s)
{
    struct disk_budget_state disk;
    if (s->past != NULL) {
        return json_null();
    }

    disk_budget_look(&s->cluster, &disk);
    return disk_budget_json(&disk);
}

/* NULL if ssh reaches all machines. */
static json_t *unreached_json(const struct view *s)
{
    const struct cluster *c = &s->cluster;
    if (s->past != NULL || proc_remote_unreached(c) == 0) {
        return NULL;
    }

    json_t *list = json_array();
    PROC_SET_EACH (id, proc_remote_unreached(c)) {
        json_array_append_new(list, json_pack("{s:s, s:o}", "name", topology_name(&c->topology, id),
                                              "why", json_text_of(machines_why_silent(c, id))));
    }
    return list;
}

json_t *status_json_all(const struct view *s, const struct cluster_status_homes *homes,
                        bool healthy, const char *why)
{
    const struct topology *t = &s->cluster.topology;
    const struct cluster_status *v = &s->cluster_status;
    struct faults faults;
    json_t *nodes = json_array();
    json_t *pgs = json_array();
    json_t *icms = json_array();
    json_t *others = json_array();
    cluster_view_faults(s, &faults);

    for (uint32_t i = 0; i < t->procs_n; i++) {
        const struct topology_proc *p = &t->procs[i];
        const struct cluster_status_proc *sp = &v->procs[i];
        if (p->kind == PROC_NODE) {
            json_array_append_new(nodes, node_json(s, p, sp));
        } else if (p->kind == PROC_PG) {
            json_array_append_new(pgs, status_json_pg(s, p, sp));
        } else if (p->kind == PROC_ICM) {
            json_array_append_new(icms, icm_json(s, p, sp));
        } else {
            json_array_append_new(others, json_pack("{s:s, s:s, s:s, s:o}", "name", p->name, "kind",
                                                    cluster_status_kind_word(p->kind), "state",
                                                    cluster_status_state_word(sp->state), "pid",
                                                    pid_json(sp->pid)));
        }
    }

    json_t *broken = faults_json(t, &faults);
    json_t *gone = status_json_gone(s, &faults);
    faults_free(&faults);

    json_t *all = json_pack(
        "{s:i, s:o, s:b, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:{s:i, s:i, s:i}, "
        "s:{s:i, s:i, s:i}, s:o}",
        "schema", 1, "cluster", json_text_of(s->cluster.name), "healthy", healthy, "why", why,
        "faults", broken, "gone", gone, "nodes", nodes, "pg", pgs, "icm", icms, "others", others,
        "devices", devices_json(t, homes, v->phones_srst), "calls", "active",
        (int)(v->calls + homes->sip_calls), "preserved", (int)(v->preserved + homes->sip_preserved),
        "media_flowing", (int)v->media_flowing, "agents", "total", (int)topology_agents_total(t),
        "logged_in", (int)v->agents_logged_in, "ready", (int)v->agents_ready, "dead_disks",
        status_json_dead_disks(s));

    json_object_set_new(all, "disk", disk_json(s));
    json_t *unreached = unreached_json(s);
    if (unreached != NULL) {
        json_object_set_new(all, "unreached", unreached);
    }
    return all;
}
