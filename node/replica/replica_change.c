#include "node/replica/replica_change.h"

#include "node/base/raft_only.h"
#include "node/replica/replica_seam.h"

#include <stdio.h>

void replica_change_refuse(struct replica *r, struct proc_id node, enum membership wanted,
                           enum reason reason, const char *why)
{
    static const enum member_change changes[] = {[MEMBERSHIP_SPARE] = CHANGE_SPARE,
                                                 [MEMBERSHIP_STANDBY] = CHANGE_STANDBY,
                                                 [MEMBERSHIP_VOTER] = CHANGE_VOTER};
    struct replica_change *c = &r->changing;

    /* An operator asks again every few milliseconds. In an exercise, the same request may be
     * another step, which needs its own answer. */
    if (proc_id_eq(c->refused, node) && c->why == why && !raft_only(r->config.topology)) {
        return;
    }
    c->refused = node;
    c->why = why;

    struct event e = {
        .kind = EVENT_RAFT_CHANGE, .peer = node, .reason = reason, .value2 = changes[wanted]};
    snprintf(e.text, sizeof e.text, "%s", why);
    world_trace(r->config.world, &e);
}

bool replica_change_awaits(const struct replica *r, struct proc_id node)
{
    const struct replica_change *c = &r->changing;
    return (c->is_open && proc_id_eq(c->node, node)) || proc_id_eq(c->promotee, node);
}

static void trace_entry(const struct replica *r, enum raft_cause cause)
{
    const struct replica_change *c = &r->changing;
    const struct event e = raft_cause_put(cause, (struct event){.kind = EVENT_RAFT_CHANGE,
                                                                .peer = c->node,
                                                                .epoch = (uint32_t)c->term,
                                                                .value = (int64_t)c->index,
                                                                .value2 = c->becomes});
    world_trace(r->config.world, &e);
}

static void trace_promotion(const struct replica *r, enum raft_cause cause)
{
    const struct event e = raft_cause_put(cause, (struct event){.kind = EVENT_RAFT_CHANGE,
                                                                .peer = r->changing.promotee,
                                                                .value2 = CHANGE_VOTER});
    world_trace(r->config.world, &e);
}

static enum member_change standing_in(const struct raft_configuration *members, raft_id id)
{
    for (const struct raft_server *s = members->servers; s < members->servers + members->n; s++) {
        if (s->id == id && s->role == RAFT_SPARE) {
            return CHANGE_ANNOUNCED;
        }
        if (s->id == id) {
            return s->role == RAFT_VOTER ? CHANGE_VOTER : CHANGE_STANDBY;
        }
    }
    return CHANGE_SPARE;
}

/* An entry changes one node: the one that differs from the committed members. */
static void notice_entry(struct replica *r)
{
    const struct raft *raft = &r->raft;
    struct replica_change *c = &r->changing;
    const uint64_t index = raft->configuration_uncommitted_index;
    const uint64_t term = index != 0 ? replica_seam_term_at(r, index) : 0;
    if (term == 0 || (index == c->index && term == c->term)) {
        return;
    }

    *c = (struct replica_change){.index = index, .term = term, .promotee = c->promotee};
    for (uint16_t v = 1; v <= NODES_MAX && raft->configuration_committed.n > 0; v++) {
        const enum member_change now = standing_in(&raft->configuration, v);
        if (now != standing_in(&raft->configuration_committed, v)) {
            c->is_open = true;
            c->node = (struct proc_id){v};
            c->becomes = now;
        }
    }

    if (c->is_open && raft->state == RAFT_LEADER && term == replica_term(r)) {
        c->promotee = (struct proc_id){0};
        trace_entry(r, RAFT_CAUSE_APPENDED);
    }
}

static void notice_fate(struct replica *r)
{
    struct replica_change *c = &r->changing;
    if (!c->is_open) {
        return;
    }

    /* A snapshot does not tell which entry it holds at an index below its last. */
    const uint64_t term = replica_seam_term_at(r, c->index);
    const bool is_compacted = term == 0 && c->index <= r->raft.trail.offset;
    if (term != c->term && !is_compacted) {
        trace_entry(r, RAFT_CAUSE_OVERWRITTEN);
        c->is_open = false;
        c->index = 0; /* a later leader may bring the entry back */
    } else if (is_compacted || replica_committed(r) >= c->index) {
        if (r->raft.state == RAFT_LEADER) {
            trace_entry(r, RAFT_CAUSE_COMMITTED);
        }
        c->is_open = false;
    }
}

static void notice_promotion(struct replica *r)
{
    struct replica_change *c = &r->changing;
    const raft_id id = r->raft.state == RAFT_LEADER ? r->raft.leader_state.promotee_id : 0;
    if (id == c->promotee.v) {
        return;
    }

    if (proc_id_some(c->promotee)) {
        trace_promotion(r, RAFT_CAUSE_GIVEN_UP);
    }
    c->promotee = (struct proc_id){(uint16_t)id};
    if (id != 0) {
        trace_promotion(r, RAFT_CAUSE_CATCHING_UP);
    }
}

void replica_change_notice(struct replica *r)
{
    notice_fate(r);
    notice_entry(r);
    notice_promotion(r);
}
