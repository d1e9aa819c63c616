#include "cluster/judge/figures/exercised.h"

#include "node/base/design.h"
#include "node/base/event_values.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <string.h>

#define ROW(name, key, label, kind, least) {#key, label, PROC_##kind, least},
static const struct {
    const char *key, *label;
    enum proc_kind kind;
    uint32_t least;
} rows[] = {EXERCISED_MAP(ROW)};
#undef ROW

static void count(struct exercised *x, enum exercised_path path, const struct event *e)
{
    x->count[path] += e->at.us >= x->from_us;
}

static void take_start(struct exercised *x, enum proc_kind kind, const struct event *e)
{
    if (!proc_set_has(x->started, e->proc)) {
        x->started |= proc_set_of(e->proc);
    } else if (kind == PROC_NODE) {
        x->restarting |= proc_set_of(e->proc); /* it may yet find its log empty, or damaged */
    } else if (kind == PROC_PG) {
        count(x, EXERCISED_PG_RESTARTS, e);
    } else if (kind == PROC_ICM) {
        count(x, EXERCISED_CONTROLLER_RESTARTS, e);
    }
}

static void take_raft_state(struct exercised *x, const struct site_state *s, const struct event *e)
{
    if (proc_set_has(x->restarting, e->proc)) {
        x->restarting &= ~proc_set_of(e->proc);
        count(x, EXERCISED_NODE_RESTARTS, e);
    }

    /* Every cluster elects its first leader, so that tests no recovery. */
    const bool had_leader = x->elections > 0;
    if (had_leader && s->total.elections > x->elections) {
        count(x, EXERCISED_ELECTIONS, e);
    }
    if (had_leader && event_raft_state_term(e) > x->term) {
        count(x, EXERCISED_TERMS, e);
    }

    x->elections = s->total.elections;
    x->term = max(x->term, event_raft_state_term(e));
}

static void take_snapshot(struct exercised *x, const struct event *e)
{
    if (strcmp(e->text, "taken") == 0) {
        count(x, EXERCISED_SNAPSHOTS_TAKEN, e);
    } else if (strcmp(e->text, "loaded") == 0) {
        count(x, EXERCISED_SNAPSHOTS_LOADED, e);
    } else if (strcmp(e->text, "installed") == 0) {
        count(x, EXERCISED_SNAPSHOTS_INSTALLED, e);
    }
}

void exercised_take(struct exercised *x, const struct site_state *s, const struct event *e)
{
    /* A replaced node starts as a new one. In the simulation it logs no raft_empty. */
    const bool replaces = e->kind == EVENT_FAULT && event_fault(e) == FAULT_REPLACE;
    if (replaces && topology_proc_of(s->topology, e->peer) != NULL) {
        x->started &= ~proc_set_of(e->peer);
    }

    const struct topology_proc *proc = topology_proc_of(s->topology, e->proc);
    if (proc == NULL) {
        return;
    }

    if (s->total.switches > x->switches) {
        x->switches = s->total.switches;
        count(x, EXERCISED_PG_SWITCHES, e);
    }

    switch ((int)e->kind) {
    case EVENT_PROCESS_START:
        take_start(x, proc->kind, e);
        break;
    case EVENT_RAFT_EMPTY:
        x->restarting &= ~proc_set_of(e->proc);
        break;
    case EVENT_RAFT_STATE:
        take_raft_state(x, s, e);
        break;
    case EVENT_RAFT_SNAPSHOT:
        take_snapshot(x, e);
        break;
    case EVENT_RAFT_TRUNCATED:
        count(x, EXERCISED_TRUNCATIONS, e);
        break;
    case EVENT_LEASE_LOST:
        count(x, EXERCISED_LEASES_LOST, e);
        break;
    default:
        break;
    }
}

bool exercised_applies(enum exercised_path path, const struct topology *t)
{
    return members_count(design_kind(t, rows[path].kind)) >= rows[path].least;
}

const char *exercised_key(enum exercised_path path)
{
    return rows[path].key;
}

const char *exercised_label(enum exercised_path path)
{
    return rows[path].label;
}
