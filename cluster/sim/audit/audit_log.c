/* The audit of the events: they tell the true state of their process. Judges, figures and pages
 * know nothing else, and a judge that misses its events may have nothing to object to. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/replica/replica_members.h"

#include <stdlib.h>
#include <string.h>

#define OVERTAKEN_US 50000 /* the longest time for which an event is on its way without a fault */

static bool is_later(const struct audit_proc *p, enum event_kind kind, enum event_kind than)
{
    return p->last[kind].seq > p->last[than].seq;
}

static bool has_values(const struct event *e, uint64_t value, uint64_t value2)
{
    return (uint64_t)e->value == value && (uint64_t)e->value2 == value2;
}

static void look_at_raft_view(struct audit_case c, const struct audit_proc *p,
                              const struct replica *r)
{
    const struct event *marks = &p->last[EVENT_RAFT_LOG];
    const struct event *vote = &p->last[EVENT_RAFT_VOTED];
    audit_rule_always(c,
                      has_values(marks, replica_stored(r), replica_committed(r)) &&
                          strtoull(marks->text, NULL, 10) == replica_applied(r),
                      "the logged indexes are wrong: "
                      "%s has logged %" PRId64 " as stored, %" PRId64 " as committed and %s as "
                      "applied, instead of %" PRIu64 ", %" PRIu64 " and %" PRIu64,
                      audit_rule_name(c), marks->value, marks->value2, marks->text,
                      replica_stored(r), replica_committed(r), replica_applied(r));
    audit_rule_always(
        c, vote->peer.v == raft_voted_for(&r->raft) && (uint64_t)vote->value2 == replica_term(r),
        "the logged vote is wrong: "
        "%s has logged a vote for %s in term %" PRId64 ", and has one for %s in "
        "term %" PRIu64,
        audit_rule_name(c), audit_node_name(&p->node, vote->peer.v), vote->value2,
        audit_node_name(&p->node, raft_voted_for(&r->raft)), replica_term(r));
}

/* A snapshot brings writes that this node does not log. */
static void look_at_write(struct audit_case c, const struct audit_proc *p, const struct registry *r)
{
    char key[EVENT_TEXT_LEN];
    memcpy(key, p->last[EVENT_CONFIG_WRITTEN].text, sizeof key);
    char *value = strchr(key, '=');
    if (value == NULL || is_later(p, EVENT_RAFT_SNAPSHOT, EVENT_CONFIG_WRITTEN)) {
        return;
    }

    *value++ = '\0';
    const char *found =
        registry_forward(r, key) != NULL ? registry_forward(r, key) : registry_config(r, key);
    audit_rule_always(c, strcmp(found != NULL ? found : "", value) == 0,
                      "the last write cannot be read: "
                      "%s has logged the write %s=%s, and its registry has \"%s\"",
                      audit_rule_name(c), key, value, found != NULL ? found : "");
}

static void look_at_node(struct audit *a, struct audit_case c, const struct audit_proc *p)
{
    const struct node *n = p->parts.node;
    const struct replica *r = &n->member.replica;
    const struct members members = replica_members(r);
    char names[4][MEMBERS_NAMES_LEN];

    audit_rule_always(c, has_values(&p->last[EVENT_RAFT_STATE], replica_state(r), replica_term(r)),
                      "the logged Raft state is wrong: "
                      "%s is %s in term %" PRIu64 ", and has logged %s in term %" PRId64,
                      audit_rule_name(c), raft_role_text(replica_state(r)), replica_term(r),
                      raft_role_text((enum raft_role)p->last[EVENT_RAFT_STATE].value),
                      p->last[EVENT_RAFT_STATE].value2);
    audit_rule_soon(c, AUDIT_CLEAR,
                    is_later(p, EVENT_LEASE_GOT, EVENT_LEASE_LOST) ==
                        member_has_lease(&n->member, p->now),
                    "the logged lease is wrong: "
                    "%s has %s lease, and its events say the opposite",
                    audit_rule_name(c), member_has_lease(&n->member, p->now) ? "a" : "no");
    audit_rule_always(
        c,
        has_values(&p->last[EVENT_RAFT_MEMBERS], members.voters, members.standbys) ||
            members_eq(members, members_first(a->topology)),
        "the logged members are wrong: "
        "%s has the voters %s and the standbys %s, and has logged %s and %s",
        audit_rule_name(c), members_names(a->topology, members.voters, names[0]),
        members_names(a->topology, members.standbys, names[1]),
        members_names(a->topology, (uint64_t)p->last[EVENT_RAFT_MEMBERS].value, names[2]),
        members_names(a->topology, (uint64_t)p->last[EVENT_RAFT_MEMBERS].value2, names[3]));
    audit_rule_soon(c, AUDIT_CLEAR,
                    replica_snapshot(r) == 0 || p->last[EVENT_RAFT_SNAPSHOT].seq != 0,
                    "a snapshot is not logged: "
                    "%s has one of entry %" PRIu64 ", and has logged none",
                    audit_rule_name(c), replica_snapshot(r));
    look_at_write(c, p, &n->registry);

    if (sim_raft_options_trace_all(&a->shared->raft)) {
        look_at_raft_view(c, p, r);
    }
    if (n->member.serving) {
        /* If its votes came late, it had begun the pre-vote for the next term. */
        const struct event *ask = &p->last[EVENT_RAFT_ASK];
        const uint64_t asked_in = (uint64_t)ask->value2 - (strcmp(ask->text, "pre-vote") == 0);
        audit_rule_always(c, asked_in == replica_term(r) || members_count(members.voters) == 1,
                          "a leader has logged no request for votes: "
                          "%s leads term %" PRIu64 ", and has last asked for term %" PRIu64,
                          audit_rule_name(c), replica_term(r), asked_in);
    }
}

static void look_at_pg(struct audit_case c, const struct audit_proc *p)
{
    const struct pg *pg = &p->parts.pg->pg;
    const bool active = pg->duplex.state == DUPLEX_ACTIVE;
    audit_rule_always(c, is_later(p, EVENT_PG_ACTIVE, EVENT_PG_STANDBY) == active,
                      "the logged role of a side is wrong: "
                      "%s is %s, and its events say the opposite",
                      audit_rule_name(c), active ? "active" : "not active");
    audit_rule_always(c, !pg->pim.in_service || is_later(p, EVENT_PROVIDER_UP, EVENT_PROVIDER_DOWN),
                      "a provider is not logged: "
                      "%s has one in service, and its events say that it has none",
                      audit_rule_name(c));
    audit_rule_always(c, pg->sync != PG_SYNC_DONE || is_later(p, EVENT_PG_SYNCED, EVENT_PG_ACTIVE),
                      "a state transfer is not logged: "
                      "%s has finished one, and has logged none since it was last active",
                      audit_rule_name(c));
    audit_rule_always(
        c, !active || has_values(&p->last[EVENT_MONITORS], pg->pim.monitors_n, pg->pim.monitors_n),
        "the logged monitors are wrong: "
        "%s has %u, and has logged %" PRId64 " of %" PRId64,
        audit_rule_name(c), pg->pim.monitors_n, p->last[EVENT_MONITORS].value,
        p->last[EVENT_MONITORS].value2);
    audit_rule_when(c, AUDIT_UNHURT,
                    (uint64_t)p->last[EVENT_CTI_APPLIED].value == pg->pim.feed.acked,
                    "applied CTI events are not logged: "
                    "%s has acknowledged event %" PRIu64 ", and has logged event %" PRId64,
                    audit_rule_name(c), pg->pim.feed.acked, p->last[EVENT_CTI_APPLIED].value);
}

void audit_log_look(struct audit *a, struct proc_id proc)
{
    const struct audit_case c = audit_case_of(a, proc, 0);
    const struct audit_proc *p = &a->procs[proc.v];
    if (p->parts.node != NULL) {
        look_at_node(a, c, p);
        audit_rule_when(c, AUDIT_UNHURT,
                        p->parts.node->member.dropped + p->parts.node->callmanager.rejected +
                                p->parts.node->island.rejected ==
                            0,
                        "a node rejected a message without a fault: "
                        "%s counts %" PRIu64 " in its member, %" PRIu64 " in its CallManager, and "
                        "%" PRIu64 " in its island",
                        audit_rule_name(c), p->parts.node->member.dropped,
                        p->parts.node->callmanager.rejected, p->parts.node->island.rejected);
    } else if (p->parts.pg != NULL) {
        look_at_pg(c, p);
        audit_rule_when(c, AUDIT_UNHURT,
                        p->parts.pg->pg.rejected + p->parts.pg->pg.pim.rejected == 0,
                        "a side rejected a message without a fault: "
                        "%s counts %" PRIu64 " of its own, and %" PRIu64 " in its PIM",
                        audit_rule_name(c), p->parts.pg->pg.rejected, p->parts.pg->pg.pim.rejected);
    } else if (p->parts.icm != NULL) {
        const enum mds_state state = p->parts.icm->mds.state;
        audit_rule_always(
            c, state <= MDS_STATE_ISOLATED_DISABLED || p->last[EVENT_MDS_STATE].value == state,
            "the logged state of a controller side is wrong: "
            "%s is %s, and has logged %s",
            audit_rule_name(c), mds_state_text(state),
            mds_state_text((enum mds_state)p->last[EVENT_MDS_STATE].value));
    } else if (p->parts.fleet != NULL) {
        audit_rule_when(c, AUDIT_UNHURT, p->parts.fleet->agent_env.lost == 0,
                        "a desktop rejected a message without a fault: "
                        "%s counts %" PRIu64 " that no agent expected",
                        audit_rule_name(c), p->parts.fleet->agent_env.lost);
    }
}

/* -- Single events. -- */

static bool needs_text(enum event_kind kind)
{
    return kind == EVENT_MESSAGE_REJECTED || kind == EVENT_RAFT_SNAPSHOT ||
           kind == EVENT_RAFT_ASK || kind == EVENT_RAFT_VOTE || kind == EVENT_CTI_APPLIED ||
           kind == EVENT_AGENT_STATE || kind == EVENT_ROUTE_REQUESTED ||
           kind == EVENT_WRAPUP_ENTERED || kind == EVENT_CONFIG_WRITTEN || kind == EVENT_CALL_BEGIN;
}

static bool needs_fault(enum event_kind kind)
{
    return kind == EVENT_LINK_DOWN || kind == EVENT_NODE_DOWN || kind == EVENT_LEASE_LOST ||
           kind == EVENT_PROVIDER_DOWN || kind == EVENT_CTI_GAP || kind == EVENT_PG_STANDBY ||
           kind == EVENT_PG_SYNCED || kind == EVENT_MDS_STATE || kind == EVENT_DESKTOP_OPEN ||
           kind == EVENT_RAFT_CAUGHT_UP;
}

/* A SIP phone can cause these by misbehaving. */
static bool needs_fault_or_sip(enum event_kind kind)
{
    return kind == EVENT_MESSAGE_REJECTED || kind == EVENT_CALL_PRESERVED ||
           kind == EVENT_DUPLICATE;
}

/* A phone goes home as it hangs up, and the registry may bring that news before its former node
 * brings the end of the call. The CTI Manager then drops that event. */
static bool was_overtaken(const struct audit *a, const struct event *e)
{
    const struct event *moved = &a->procs[e->proc.v].last[EVENT_OWNER_CHANGED];
    return e->kind == EVENT_MESSAGE_REJECTED && e->reason == REASON_OLD_EPOCH &&
           strcmp(e->text, "sdl_event") == 0 && e->at.us - moved->at.us < OVERTAKEN_US;
}

static void read_raft_event(struct audit *a, const struct event *e, const struct node *n)
{
    const struct audit_case c = audit_case_of(a, e->proc, e->seq);

    if (e->kind == EVENT_RAFT_ASK && a->leaderless_us != 0) {
        audit_rule_always(c, e->at.us - a->leaderless_us < a->topology->timers.raft_election.us / 2,
                          "the election after a crash waits for the timeout: "
                          "%s is the first to ask for votes, %" PRId64 " ms after the crash of "
                          "the leader",
                          audit_rule_name(c), (e->at.us - a->leaderless_us) / 1000);
        a->leaderless_us = 0;
    } else if (e->kind == EVENT_NODE_DOWN) {
        const struct registry_node *row = registry_node(&n->registry, e->peer);
        audit_rule_always(c, row != NULL && !row->up,
                          "a living node is logged as down: "
                          "%s logs the death of %s, and its registry does not have it as down",
                          audit_rule_name(c), topology_name(a->topology, e->peer));
    }
}

void audit_log_traced(struct audit *a, const struct event *e)
{
    const struct audit_case c = audit_case_of(a, e->proc, e->kind);
    audit_rule_always(c, !needs_text(e->kind) || e->text[0] != '\0',
                      "an event lacks its text: "
                      "%s logs %s without one",
                      audit_rule_name(c), event_word(e->kind));

    const bool failed =
        needs_fault(e->kind) || (a->topology->sip_n == 0 && needs_fault_or_sip(e->kind));
    audit_rule_when(c, AUDIT_UNHURT, !failed || was_overtaken(a, e),
                    "something failed without a fault: "
                    "%s logs %s, with the peer %s and the text \"%s\"",
                    audit_rule_name(c), event_word(e->kind), topology_name(a->topology, e->peer),
                    e->text);

    audit_rule_when(c, AUDIT_UNHURT, e->kind != EVENT_RESTORE_SENT,
                    "a registration was provisional without a fault: "
                    "%s logs %s for device %u",
                    audit_rule_name(c), event_word(e->kind), e->device.v);

    struct sim_life *life = sim_proc_life(a->sim_procs[e->proc.v]);
    if (life != NULL && sim_life_parts(life).node != NULL) {
        read_raft_event(a, e, sim_life_parts(life).node);
    }
    a->procs[e->proc.v].last[e->kind] = *e;
}
