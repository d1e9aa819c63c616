#include "node/replica/replica_handover.h"

#include "node/replica/replica_members.h"

#include <stdio.h>

static void trace(const struct replica *r, enum raft_cause cause)
{
    const struct event e =
        raft_cause_put(cause, (struct event){.kind = EVENT_RAFT_HANDOVER,
                                             .peer = r->handover.to,
                                             .value2 = (int64_t)r->handover.term});
    world_trace(r->config.world, &e);
}

static enum err check(const struct replica *r, struct proc_id to, const char **ret_why)
{
    if (!replica_leads(r)) {
        *ret_why = "it does not lead";
        return ERR_STATE;
    }
    if (raft_transferee(&r->raft) != 0) {
        *ret_why = "it is handing over already";
        return ERR_STATE;
    }
    if (proc_id_eq(to, r->config.self)) {
        *ret_why = "it leads already";
        return ERR_INVALID;
    }
    if (members_of(replica_members(r), to) != MEMBERSHIP_VOTER) {
        *ret_why = "only a voter can lead";
        return ERR_INVALID;
    }
    return ERR_OK;
}

static void trace_refusal(const struct replica *r, struct proc_id to, enum err err, const char *why)
{
    struct event e = {.kind = EVENT_RAFT_HANDOVER,
                      .reason = err == ERR_STATE ? REASON_BAD_STATE : REASON_BAD_REQUEST,
                      .value2 = (int64_t)replica_term(r)};
    if (topology_proc_of(r->config.topology, to) != NULL) {
        e.peer = to;
    }

    snprintf(e.text, sizeof e.text, "%s", why);
    world_trace(r->config.world, &e);
}

enum err replica_handover_begin(struct replica *r, struct proc_id to, enum raft_cause cause)
{
    const char *why = "";
    const enum err err = check(r, to, &why);
    if (err != ERR_OK && cause == RAFT_CAUSE_ORDER) {
        trace_refusal(r, to, err, why);
    }
    TRY(err);

    /* libraft may have given up the last one since the last notice. */
    replica_handover_notice(r);
    r->handover = (struct replica_handover){.to = to, .term = replica_term(r)};
    trace(r, cause);

    /* It has passed libraft's checks, so only an allocation can fail. */
    return raft_transfer(&r->raft, &r->transfer, to.v, NULL) == 0 ? ERR_OK : ERR_MEMORY;
}

void replica_handover_send(struct replica *r, const struct raft_message *message)
{
    struct replica_handover *h = &r->handover;
    raft_index match = 0;
    if (message->type != RAFT_TIMEOUT_NOW || message->server_id != h->to.v ||
        raft_match_index(&r->raft, h->to.v, &match) != 0) {
        return;
    }

    /* A target that catches up is told with each of its answers. Log the first time, and the one
     * that it can obey. */
    const bool is_ready = match == replica_last(r);
    if (!h->told || (is_ready && !h->was_ready)) {
        h->told = true;
        h->was_ready = is_ready;
        trace(r, RAFT_CAUSE_TOLD);
    }
}

void replica_handover_notice(struct replica *r)
{
    const struct raft_message *m = r->receiving;
    const bool leads = r->raft.state == RAFT_LEADER;
    if (!proc_id_some(r->handover.to) || (leads && r->raft.leader_state.transferee != 0)) {
        return;
    }

    if (leads) {
        trace(r, RAFT_CAUSE_TIMED_OUT);
    } else if (m != NULL && m->type == RAFT_REQUEST_VOTE && m->server_id == r->handover.to.v) {
        trace(r, RAFT_CAUSE_TAKEN_UP);
    } else {
        trace(r, RAFT_CAUSE_DEPOSED);
    }
    r->handover = (struct replica_handover){0};
}
