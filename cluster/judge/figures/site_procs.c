#include "cluster/judge/figures/site_procs.h"

#include "cluster/judge/figures/site_devices.h"
#include "cluster/judge/figures/site_faults.h"
#include "node/base/config.h"
#include "node/base/minmax.h"
#include "node/base/whole.h"

#include <stdckdint.h>
#include <stdio.h>
#include <string.h>

#define WORD(name, word) [SITE_##name] = #word,
static const char *const words[] = {SITE_STATUS_MAP(WORD)};

const char *site_procs_word(enum site_status status)
{
    return words[status];
}

/* -- Status. -- */

bool site_procs_is_linked(const struct site_life *life, uint64_t peers)
{
    PROC_SET_EACH (peer, peers) {
        if (life->links[peer.v] > 0) {
            return true;
        }
    }
    return false;
}

static enum whole_need lack_of(const struct site_state *s, struct proc_id id)
{
    const struct site_life *life = &s->procs[id.v].life;
    struct whole_facts facts = {
        .callmanager = life->callmanager,
        .ctimanager = life->ctimanager,
        .lease = life->lease,
        .abstains = life->abstains,
        .provider = life->provider,
        .mds = life->mds,
    };

    if (topology_proc_of(s->topology, id)->kind == PROC_PG) {
        facts.controller = site_procs_is_linked(life, design_kind(s->topology, PROC_ICM));
        PROC_SET_EACH (side, design_sides(s->topology, id)) {
            facts.pair_active = facts.pair_active || s->procs[side.v].life.active;
        }
    }
    return whole_lack(s->topology, s->members, id, &facts);
}

/* What keeps a running process from being whole; NULL: nothing. A side that is in charge is shown
 * in its role, because it matters more who serves. */
static const char *impairment(const struct site_state *s, struct proc_id id)
{
    static const char *const lacks[WHOLE_NEEDS + 1] = {
        [WHOLE_CALLMANAGER] = "no CallManager",
        [WHOLE_CTIMANAGER] = "no CTI Manager",
        [WHOLE_LOG] = "no vote yet",
        [WHOLE_CONTROLLER] = "no controller",
        [WHOLE_PROVIDER] = "no CTI Manager",
        [WHOLE_ACTIVE_SIDE] = "no active side",
        [WHOLE_PARTNER] = "disabled",
    };

    const struct site_life *life = &s->procs[id.v].life;
    if ((life->active && life->provider) || life->mds == MDS_STATE_ISOLATED_ENABLED) {
        return NULL;
    }

    const enum whole_need lack = lack_of(s, id);
    return lack == WHOLE_LEASE ? site_procs_no_lease(s->topology) : lacks[lack];
}

static enum site_status role_of(const struct site_proc *p, enum proc_kind kind)
{
    if (kind == PROC_PG) {
        return p->life.active ? SITE_ACTIVE : SITE_STANDBY;
    }
    if (kind != PROC_NODE) {
        return SITE_UP;
    }
    if (p->raft.state == RAFT_STATE_LEADER) {
        return SITE_LEADER;
    }
    return p->raft.state == RAFT_STATE_CANDIDATE ? SITE_CANDIDATE : SITE_FOLLOWER;
}

static enum site_status status_of(const struct site_state *s, struct proc_id id)
{
    const struct site_proc *p = &s->procs[id.v];
    const enum proc_kind kind = topology_proc_of(s->topology, id)->kind;

    if (!incarnation_some(p->incarnation)) {
        return SITE_ABSENT;
    }
    if (!p->life.runs) {
        return SITE_DOWN;
    }
    if (site_faults_has(s, id, FAULT_LIFE_SLEEPS)) {
        return SITE_HUNG;
    }
    if (kind == PROC_NODE && members_of(s->members, id) == MEMBERSHIP_SPARE) {
        return SITE_SPARE;
    }
    if (p->life.abandoned || site_faults_has(s, id, FAULT_LIFE_ALONE)) {
        return SITE_UNREACHABLE;
    }
    return impairment(s, id) != NULL ? SITE_IMPAIRED : role_of(p, kind);
}

/* Those of `peers` whose link with `id` has stalled at either end. */
static uint64_t stalled_among(const struct site_state *s, struct proc_id id, uint64_t peers)
{
    uint64_t stalled = s->procs[id.v].life.stalled & peers;
    PROC_SET_EACH (peer, peers) {
        if (proc_set_has(s->procs[peer.v].life.stalled, id)) {
            stalled |= proc_set_of(peer);
        }
    }
    return stalled;
}

void site_procs_review(struct site_state *s, int64_t at_us)
{
    uint64_t awake = 0;
    PROC_SET_EACH (id, proc_set_all(s->topology)) {
        struct site_proc *p = &s->procs[id.v];
        const enum site_status status = status_of(s, id);
        if (p->status != status) {
            p->status = status;
            p->since_us = at_us;
        }
        if (status > SITE_HUNG && !p->life.abandoned) {
            awake |= proc_set_of(id);
        }
    }

    PROC_SET_EACH (id, proc_set_all(s->topology)) {
        uint64_t reaches = proc_set_has(awake, id) ? awake : 0;
        for (uint32_t i = 0; i < s->faults_n; i++) {
            reaches &= ~site_faults_cuts(s, &s->faults[i], id);
        }

        /* TCP backs off during a cut, so a connection stays silent for a while after the heal. A
         * stall begins no outage, because it may be no more than a slow answer. */
        const uint64_t regained = reaches & ~s->procs[id.v].reaches;
        s->procs[id.v].reaches = reaches & ~stalled_among(s, id, regained);
    }
}

bool site_procs_serves(const struct site_state *s, struct proc_id node)
{
    const struct site_proc *p = &s->procs[node.v];
    return p->reaches != 0 && p->life.callmanager &&
           (p->life.lease || topology_has_islands(s->topology));
}

struct proc_id site_procs_leader(const struct site_state *s)
{
    return s->terms_n > 0 ? s->terms[s->terms_n - 1].leader : (struct proc_id){0};
}

uint64_t site_procs_disabled(const struct site_state *s)
{
    uint64_t sides = 0;
    PROC_SET_EACH (id, design_kind(s->topology, PROC_ICM)) {
        if (s->procs[id.v].life.mds == MDS_STATE_ISOLATED_DISABLED) {
            sides |= proc_set_of(id);
        }
    }
    return sides;
}

const char *site_procs_why(const struct site_state *s, struct proc_id id)
{
    const struct site_proc *p = &s->procs[id.v];
    if (p->status == SITE_IMPAIRED) {
        return impairment(s, id);
    }
    return p->status >= SITE_LEADER ? p->why : "";
}

/* -- Lives and links. -- */

static void end_life(struct site_state *s, struct proc_id id)
{
    memset(&s->procs[id.v].life, 0, sizeof s->procs[id.v].life);
    site_devices_lose(s, id);
    site_devices_close_desktops(s, id, UINT64_MAX);
}

void site_procs_kill(struct site_state *s, struct proc_id id, int64_t at_us)
{
    if (s->procs[id.v].started_us <= at_us) {
        end_life(s, id);
        s->procs[id.v].killed_us = at_us;
    }
}

static void start(struct site_state *s, const struct event *e)
{
    struct site_proc *p = &s->procs[e->proc.v];
    end_life(s, e->proc);

    /* The events of another machine may arrive after the fault that ended their life. */
    if (e->at.us < p->killed_us) {
        return;
    }

    p->started_us = e->at.us;
    p->life.runs = true;
    p->life.pid = event_process_start_pid(e);
    p->raft = (struct site_raft){.stored = -1,
                                 .committed = -1,
                                 .confirmed = p->raft.confirmed,
                                 .progress = p->raft.progress};
    site_faults_restarted(s, e->proc, e->at.us);
}

/* A process that is killed from outside logs nothing. Only its peers' lost links show its end. */
static void take_link(struct site_state *s, const struct event *e)
{
    const struct topology_proc *peer = topology_proc_of(s->topology, e->peer);
    if (peer == NULL || peer->kind == PROC_RECORDER) {
        return;
    }

    uint8_t *links = &s->procs[e->proc.v].life.links[e->peer.v];
    if (e->kind == EVENT_LINK_UP) {
        ++*links;
        s->procs[e->peer.v].life.abandoned = false;
        return;
    }

    if (*links > 0) {
        --*links;
    }
    site_devices_close_desktops(s, e->peer, proc_set_of(e->proc));

    bool heard = false;
    PROC_SET_EACH (id, proc_set_all(s->topology)) {
        const struct site_proc *p = &s->procs[id.v];
        heard = heard || (p->life.links[e->peer.v] > 0 && p->status > SITE_HUNG);
    }
    s->procs[e->peer.v].life.abandoned = !heard;
}

static void take_service(struct site_state *s, const struct event *e)
{
    struct site_life *life = &s->procs[e->proc.v].life;
    const bool runs = e->kind == EVENT_SERVICE_START;

    if (fault_service(e->text) != SERVICE_CALLMANAGER) {
        life->ctimanager = runs;
        return;
    }

    life->callmanager = runs;
    if (!runs) {
        site_devices_lose(s, e->proc);
    }
}

/* -- Raft. -- */

static void take_leader(struct site_state *s, const struct event *e)
{
    struct site_proc *p = &s->procs[e->proc.v];
    const struct proc_id before = site_procs_leader(s);

    if (proc_id_some(before) && !proc_id_eq(before, e->proc) &&
        s->procs[before.v].status < SITE_UP) {
        snprintf(p->why, sizeof p->why, "%s was lost", topology_name(s->topology, before));
    } else {
        snprintf(p->why, sizeof p->why, "it won the election");
    }

    if (s->terms_n == SITE_TERMS_MAX) {
        s->terms_n--;
        memmove(s->terms, s->terms + 1, s->terms_n * sizeof s->terms[0]);
    }
    s->terms[s->terms_n++] = (struct site_term){event_raft_state_term(e), e->at.us, e->proc};
    s->total.elections++;
}

static void take_raft_state(struct site_state *s, const struct event *e)
{
    struct site_raft *raft = &s->procs[e->proc.v].raft;
    raft->state = event_raft_state_state(e);
    raft->term = event_raft_state_term(e);

    if (raft->state == RAFT_STATE_LEADER) {
        take_leader(s, e);
    }
}

static void take_members(struct site_state *s, const struct event *e)
{
    const struct members members = {event_raft_members_voters(e), event_raft_members_standbys(e)};
    s->procs[e->proc.v].raft.members = members;

    if (e->epoch >= s->members_index) {
        s->members = members;
        s->members_index = e->epoch;
    }
}

/* -- PG sides. -- */

static const char *takeover_reason(const struct site_proc *partner)
{
    if (partner->status < SITE_IMPAIRED) {
        return "was lost";
    }
    return partner->life.provider ? "gave up control" : "lost its CTI Manager";
}

static void take_active(struct site_state *s, const struct event *e)
{
    const uint64_t others = design_sides(s->topology, e->proc) & ~proc_set_of(e->proc);
    const struct proc_id partner_id = proc_set_first(others);
    struct site_proc *partner = &s->procs[partner_id.v];
    struct site_proc *p = &s->procs[e->proc.v];

    if (partner->was_active) {
        snprintf(p->why, sizeof p->why, "%s %s", topology_name(s->topology, partner_id),
                 takeover_reason(partner));
        s->total.switches++;
    } else {
        snprintf(p->why, sizeof p->why, "it was ready first");
    }

    partner->was_active = false;
    p->was_active = true;
    p->life.active = true;
    p->life.monitors = (uint32_t)event_pg_active_monitors(e);
}

static void take_standby(struct site_state *s, struct proc_id side)
{
    s->procs[side.v].life.active = false;
    s->procs[side.v].life.monitors = 0;
    site_devices_close_desktops(s, side, UINT64_MAX);

    if (proc_id_eq(s->granted, side)) {
        s->granted = (struct proc_id){0};
    }
}

static void take_grant(struct site_state *s, const struct event *e)
{
    if (!proc_set_has(design_kind(s->topology, PROC_PG), e->peer)) {
        return;
    }

    s->granted = e->peer;
    PROC_SET_EACH (side, design_sides(s->topology, e->peer)) {
        s->procs[side.v].pg_epoch = (uint32_t)event_pg_granted_pg_epoch(e);
    }
}

/* -- Replication. -- */

static void take_log(struct site_state *s, const struct event *e)
{
    struct site_raft *raft = &s->procs[e->proc.v].raft;
    raft->stored = event_raft_log_stored(e);
    raft->committed = event_raft_log_committed(e);
    raft->applied = max(raft->applied, event_raft_log_applied(e));

    /* The next leader may never hear from this one. */
    if (proc_id_eq(e->proc, site_procs_leader(s)) && raft->state == RAFT_STATE_LEADER) {
        raft->confirmed = max(min(raft->stored, raft->committed), INT64_C(0));
    }
}

/* A new leader has a match index of 0 for every follower, until that follower answers. */
static void take_follower(struct site_state *s, const struct event *e)
{
    s->logs_followers = true;
    if (proc_id_eq(e->proc, site_procs_leader(s)) && event_raft_follower_match(e) > 0) {
        s->procs[e->peer.v].raft.confirmed = event_raft_follower_match(e);
    }
}

uint32_t site_procs_commits(const struct event *e)
{
    if (e->kind != EVENT_RAFT_COMMITS || e->epoch == 0) {
        return 0;
    }

    const int64_t mean_us = event_raft_commits_mean(e);
    int64_t sum_us;
    return mean_us >= 0 && !ckd_mul(&sum_us, mean_us, e->epoch) ? e->epoch : 0;
}

static void take_commits(struct site_commits *c, const struct event *e)
{
    const uint32_t n = site_procs_commits(e);
    const int64_t mean_us = event_raft_commits_mean(e);
    c->n += n;
    c->sum_us += n * (uint64_t)mean_us;

    for (unsigned i = 0; i < SITE_COMMIT_BUCKETS; i++) {
        if (mean_us <= (int64_t)SITE_COMMIT_FIRST_US << i) {
            c->within[i] += n;
        }
    }
}

/* -- Events. -- */

static void take_setting(struct site_life *life, const struct event *e)
{
    const char *value = config_fallback(e);
    if (value != NULL) {
        snprintf(life->fallback, sizeof life->fallback, "%s", value);
    }
}

/* Positions and counters, on which no status depends. */
static void take_progress(struct site_state *s, const struct event *e)
{
    struct site_proc *p = &s->procs[e->proc.v];

    switch ((int)e->kind) {
    case EVENT_RAFT_LOG:
        take_log(s, e);
        break;
    case EVENT_RAFT_FOLLOWER:
        take_follower(s, e);
        break;
    case EVENT_RAFT_EMPTY:
        p->raft.confirmed = 0;
        break;
    case EVENT_RAFT_COMMITS:
        take_commits(&s->commits, e);
        break;
    case EVENT_OWNER_CHANGED:
        p->raft.applied = max(p->raft.applied, event_owner_changed_index(e));
        break;
    case EVENT_STATE_HASH:
        p->raft.hash = event_state_hash_hash(e);
        p->raft.hash_index = event_state_hash_index(e);
        p->raft.applied = max(p->raft.applied, p->raft.hash_index);
        break;
    case EVENT_RAFT_SNAPSHOT:
        p->raft.snapshot = event_raft_snapshot_index(e);
        p->raft.applied = max(p->raft.applied, p->raft.snapshot);
        break;
    case EVENT_CONFIG_WRITTEN:
    case EVENT_CONFIG_LOADED:
        take_setting(&p->life, e);
        break;
    case EVENT_RAFT_PROGRESS:
        s->procs[e->peer.v].raft.progress = event_raft_progress_served(e);
        break;
    case EVENT_MONITORS:
        p->life.monitors = (uint32_t)event_monitors_confirmed(e);
        break;
    case EVENT_PG_GRANTED:
        take_grant(s, e);
        break;
    case EVENT_PG_SYNCED:
    case EVENT_RECOVERED:
        s->moved_us = e->at.us;
        break;
    case EVENT_TCD_WRITTEN:
        s->total.records++;
        break;
    case EVENT_TCD_STORED:
        p->tcd_rows++;
        break;
    case EVENT_ROUTED:
        p->routed += event_routed_how(e) == ROUTE_LABEL;
        p->call_us = e->at.us;
        s->procs[e->peer.v].call_us = e->at.us;
        break;
    default:
        break;
    }
}

/* Returns whether the event is a change of role at a PG side, controller side or desktop server. */
static bool take_role(struct site_state *s, const struct event *e)
{
    struct site_life *life = &s->procs[e->proc.v].life;

    switch ((int)e->kind) {
    case EVENT_PROVIDER_UP:
        life->provider = true;
        break;
    case EVENT_PROVIDER_DOWN:
        life->provider = false;
        life->monitors = 0;
        break;
    case EVENT_PG_ACTIVE:
        take_active(s, e);
        break;
    case EVENT_PG_STANDBY:
        take_standby(s, e->proc);
        break;
    case EVENT_DESKTOP_SERVER:
        life->side = e->peer;
        if (!proc_id_some(e->peer)) {
            site_devices_close_desktops(s, e->proc, UINT64_MAX);
        }
        break;
    case EVENT_MDS_STATE:
        life->mds = event_mds_state_state(e);
        break;
    default:
        return false;
    }

    s->moved_us = e->at.us;
    return true;
}

bool site_procs_take(struct site_state *s, const struct event *e)
{
    switch ((int)e->kind) {
    case EVENT_PROCESS_START:
        start(s, e);
        return true;
    case EVENT_PROCESS_STOP:
        end_life(s, e->proc);
        return true;
    case EVENT_LINK_UP:
    case EVENT_LINK_DOWN:
        take_link(s, e);
        return true;
    case EVENT_LINK_STALLED:
        s->procs[e->proc.v].life.stalled |= proc_set_of(e->peer);
        return false;
    case EVENT_LINK_RESUMED:
        s->procs[e->proc.v].life.stalled &= ~proc_set_of(e->peer);
        return true;
    case EVENT_SERVICE_START:
    case EVENT_SERVICE_STOP:
    case EVENT_SERVICE_CRASH:
        take_service(s, e);
        return true;
    case EVENT_LEASE_GOT:
        s->procs[e->proc.v].life.lease = true;
        return true;
    case EVENT_LEASE_LOST:
        s->procs[e->proc.v].life.lease = false;
        s->procs[e->proc.v].lease_lost_us = e->at.us;
        return true;
    case EVENT_ABSTAINS:
        s->procs[e->proc.v].life.abstains = event_abstains_begins(e);
        return true;
    case EVENT_RAFT_STATE:
        take_raft_state(s, e);
        return true;
    case EVENT_RAFT_MEMBERS:
        take_members(s, e);
        return true;
    default:
        take_progress(s, e);
        return take_role(s, e);
    }
}
