#include "cluster/judge/figures/site_state.h"

#include "cluster/judge/figures/site_devices.h"
#include "cluster/judge/figures/site_faults.h"
#include "cluster/judge/figures/site_procs.h"
#include "cluster/judge/figures/site_service.h"
#include "node/base/memory.h"

#include <stdlib.h>
#include <string.h>

/* Both tables have a row for every process id, and one more cell, so that they are never empty. */
static size_t teams_n(const struct topology *t)
{
    return (size_t)(t->procs_n + 1) * t->skills_n + 1;
}

static size_t registered_n(const struct topology *t)
{
    return (size_t)(t->procs_n + 1) * t->groups_n + 1;
}

struct site_team *site_state_team(const struct site_state *s, struct proc_id pg, uint32_t skill)
{
    const size_t at = (size_t)pg.v * s->topology->skills_n + skill;
    ASSERT(at < teams_n(s->topology));
    return &s->teams[at];
}

int64_t *site_state_registered(const struct site_state *s, struct proc_id node, uint32_t group)
{
    const size_t at = (size_t)node.v * s->topology->groups_n + group;
    ASSERT(at < registered_n(s->topology));
    return &s->registered_us[at];
}

void site_state_init(struct site_state *s, const struct topology *t)
{
    memset(s, 0, sizeof *s);
    s->topology = t;
    s->members = members_first(t);
    s->logs_desktops = design_kind(t, PROC_DESKTOP) != 0;

    s->devices_n = topology_devices(t);
    s->devices = memory_new(s->devices_n + 1, sizeof *s->devices);
    s->changed = memory_new(s->devices_n + 1, sizeof *s->changed);
    s->teams = memory_new(teams_n(t), sizeof *s->teams);
    s->registered_us = memory_new(registered_n(t), sizeof *s->registered_us);

    for (int v = 1; v <= PROCS_MAX; v++) {
        s->procs[v].raft.stored = -1;
        s->procs[v].raft.committed = -1;
    }
    site_devices_init(s);
}

void site_state_deinit(struct site_state *s)
{
    free(s->devices);
    free(s->changed);
    free(s->teams);
    free(s->registered_us);

    s->devices = NULL;
    s->changed = NULL;
    s->teams = NULL;
    s->registered_us = NULL;
}

void site_state_copy(struct site_state *to, const struct site_state *from)
{
    ASSERT(to->topology == from->topology);
    struct site_device *devices = to->devices;
    struct device_id *changed = to->changed;
    struct site_team *teams = to->teams;
    int64_t *registered_us = to->registered_us;

    *to = *from;
    to->devices = memcpy(devices, from->devices, (from->devices_n + 1) * sizeof *devices);
    to->changed = memcpy(changed, from->changed, from->changed_n * sizeof *changed);
    to->teams = memcpy(teams, from->teams, teams_n(from->topology) * sizeof *teams);
    to->registered_us = memcpy(registered_us, from->registered_us,
                               registered_n(from->topology) * sizeof *registered_us);
}

size_t site_state_size(const struct topology *t)
{
    const size_t per_device = sizeof(struct site_device) + sizeof(struct device_id);
    return sizeof(struct site_state) + (topology_devices(t) + 1) * per_device +
           teams_n(t) * sizeof(struct site_team) + registered_n(t) * sizeof(int64_t);
}

/* Each process numbers its events, so a gap in the numbers is a missing event. A late event fills
 * one gap again. */
static void count_event(struct site_state *s, const struct event *e)
{
    struct site_proc *p = &s->procs[e->proc.v];
    if (!incarnation_eq(p->incarnation, e->incarnation)) {
        p->incarnation = e->incarnation;
        p->seq = e->seq - 1;
    }

    if (e->seq > p->seq) {
        s->total.missing += e->seq - p->seq - 1;
        p->seq = e->seq;
    } else if (s->total.missing > 0) {
        s->total.missing--;
    }
}

static void forget_last_event(struct site_state *s)
{
    for (uint32_t i = 0; i < s->changed_n; i++) {
        s->devices[s->changed[i].v].listed = false;
    }
    s->changed_n = 0;
    s->last_fault.number = 0;
}

/* No service depends on a node's role in Raft, and in an island none depends on its lease. */
static bool is_only_about_raft(const struct site_state *s, const struct event *e)
{
    const bool lease = e->kind == EVENT_LEASE_GOT || e->kind == EVENT_LEASE_LOST;
    return e->kind == EVENT_RAFT_STATE || e->kind == EVENT_ABSTAINS ||
           (lease && topology_has_islands(s->topology));
}

void site_state_take(struct site_state *s, const struct event *e)
{
    forget_last_event(s);
    s->total.events++;

    const bool is_fault = event_is_fault(e);
    const struct topology_proc *subject =
        topology_proc_of(s->topology, is_fault ? e->peer : e->proc);
    if (subject == NULL || e->peer.v > PROCS_MAX + 1 || e->device.v > s->devices_n) {
        return;
    }
    if (s->wall_offset_us == 0 || subject->kind == PROC_FLEET) {
        s->wall_offset_us = e->wall_us - e->at.us;
    }

    bool procs_changed = true;
    if (is_fault) {
        site_faults_take(s, e);
    } else {
        count_event(s, e);
        site_devices_take(s, e);
        procs_changed = site_procs_take(s, e);
    }

    if (procs_changed) {
        site_procs_review(s, e->at.us);
    }
    if (procs_changed && !is_only_about_raft(s, e)) {
        site_service_review_all(s, e->at.us);
    }
    site_service_review_numbers(s, e->at.us);
}
