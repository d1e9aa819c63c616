/* The audit of what the registry, the replica and the member tell their users: every batch, change,
 * result and read keeps the promises of node/replica/member.h. */
#include "cluster/sim/audit/audit_parts.h"

#include "node/base/plural.h"
#include "node/base/workload_key.h"
#include "node/replica/member_read.h"
#include "node/replica/replica_fsm.h"
#include "node/replica/replica_seam.h"

#include <stdio.h>
#include <string.h>

static bool is_fresh(const struct audit_node *n, enum event_kind kind)
{
    return n->last[kind].seq != 0 && n->last[kind].at.us == n->audit->shared->heap.now_us;
}

/* -- From the registry and the replica to the member. -- */

static void on_change(void *context, const struct registry_change *change)
{
    struct audit_node *n = context;
    struct audit_member *s = &n->member;
    s->watch.changed(s->watch.context, change);
    s->reload = s->reload || change->kind == REGISTRY_CHANGE_ALL;
    s->changes++;

    if (change->kind == REGISTRY_CHANGE_DEVICE) {
        const struct event *e = &n->last[EVENT_OWNER_CHANGED];
        audit_rule_always(n->c,
                          device_id_eq(e->device, change->device) && e->epoch == change->epoch,
                          "a change of owner is not logged: "
                          "%s gives device %u the epoch %u, and has last logged the epoch %u of "
                          "device %u",
                          n->name, change->device.v, change->epoch, e->epoch, e->device.v);
    } else if (change->kind == REGISTRY_CHANGE_NODE && !change->up) {
        audit_rule_always(n->c,
                          is_fresh(n, EVENT_NODE_DOWN) &&
                              proc_id_eq(n->last[EVENT_NODE_DOWN].peer, change->node),
                          "the death of a node is not logged: "
                          "%s applies that of %s in entry %" PRIu64 " without an event",
                          n->name, audit_node_name(n, change->node.v), change->index);
    }
}

static void judge_writes(struct audit_node *n, const struct msg_propose *batch,
                         const struct msg_proposed *answer)
{
    char text[2 * EVENT_TEXT_LEN] = "";
    uint32_t writes = 0;
    for (uint32_t i = 0; i < batch->commands_n; i++) {
        const struct msg_command *c = &batch->commands[i];
        const bool forward = c->kind == COMMAND_FORWARD;
        if (!forward && c->kind != COMMAND_CONFIG) {
            audit_rule_always(
                n->c, answer->results[i].reason != REASON_UNKNOWN_DEVICE && c->kind != COMMAND_NONE,
                "a node proposes nonsense: "
                "%s has proposed the command %s for device %u, which %s applies "
                "with the result %s",
                audit_node_name(n, batch->origin.v), command_text((enum command)c->kind),
                c->device.v, n->name, reason_text((enum reason)answer->results[i].reason));
        } else if (answer->results[i].reason == REASON_NONE && !workload_key_is_load(c->number)) {
            snprintf(text, sizeof text, "%s%s%s", c->number, forward ? "=" : "", c->text);
            writes++;
        }
    }

    audit_rule_always(n->c,
                      writes == n->member.writes &&
                          (writes == 0 || strcmp(n->last[EVENT_CONFIG_WRITTEN].text, text) == 0),
                      "the logged writes are not those of the batch: "
                      "%s applies %u of entry %" PRIu64 ", up to \"%s\", and logs %u, up to \"%s\"",
                      n->name, writes, answer->index, text, n->member.writes,
                      n->last[EVENT_CONFIG_WRITTEN].text);
}

/* A retry may put a batch into the log again. The registry must then repeat its first answer. */
static void judge_once(struct audit_node *n, const struct msg_propose *batch,
                       const struct msg_proposed *answer)
{
    struct audit_peer *p = &n->peers[batch->origin.v];
    if (answer->results[0].reason == REASON_STALE_LINK) {
        return;
    }

    const bool repeated =
        incarnation_eq(batch->incarnation, p->batch_incarnation) && batch->seq <= p->batch_seq;
    audit_rule_safety(n->c, !repeated || answer->index == p->batch_index,
                      "a batch is applied twice: "
                      "%s applies batch %" PRIu64 " of %s as entry %" PRIu64 ", and again as "
                      "entry %" PRIu64,
                      n->name, batch->seq, audit_node_name(n, batch->origin.v), p->batch_index,
                      answer->index);

    p->batch_incarnation = batch->incarnation;
    p->batch_seq = batch->seq;
    p->batch_index = answer->index;
}

static void on_applied(void *context, uint64_t index, const struct msg_propose *batch,
                       const struct msg_proposed *answer)
{
    struct audit_node *n = context;
    struct audit_member *s = &n->member;
    const struct member *m = &n->node->member;
    const bool own = proc_id_eq(batch->origin, n->c.proc);
    const bool leads = replica_state(&m->replica) == RAFT_STATE_LEADER;

    s->writes = 0;
    s->answered = 0;
    s->replica_hooks.applied(s->replica_hooks.context, index, batch, answer);

    audit_rule_always(n->c, batch->commands_n > 0,
                      "an empty batch is in the log: "
                      "%s applies batch %" PRIu64 " of %s, in entry %" PRIu64 ", which has no "
                      "command",
                      n->name, batch->seq, audit_node_name(n, batch->origin.v), index);
    audit_rule_always(n->c, s->answered == (leads && !own ? answer->index : 0),
                      "an applied batch is not answered by the leader, and by it alone: "
                      "%s, as %s, applies batch %" PRIu64 " of %s as entry %" PRIu64 ", and "
                      "answers with entry %" PRIu64 " (0 if it does not answer)",
                      n->name, raft_role_text(replica_state(&m->replica)), batch->seq,
                      audit_node_name(n, batch->origin.v), answer->index, s->answered);
    if (own && incarnation_eq(batch->incarnation, m->config.incarnation)) {
        audit_rule_always(n->c, m->answered == m->sent || m->seq > batch->seq,
                          "a batch stays in flight after it was applied: "
                          "%s has applied its own batch %" PRIu64 " in entry %" PRIu64 ", and "
                          "still waits for batch %" PRIu64,
                          n->name, batch->seq, index, m->seq);
    }

    judge_once(n, batch, answer);
    if (answer->index == index) {
        judge_writes(n, batch, answer);
    } else {
        audit_rule_always(n->c,
                          s->writes == 0 && replica_seam_term_at(&m->replica, answer->index) !=
                                                replica_seam_term_at(&m->replica, index),
                          "a leader has put one batch into its log twice: "
                          "%s finds batch %" PRIu64 " of %s in entry %" PRIu64 " of term "
                          "%" PRIu64 ", and again in entry %" PRIu64 " of term %" PRIu64 "%s",
                          n->name, batch->seq, audit_node_name(n, batch->origin.v), answer->index,
                          replica_seam_term_at(&m->replica, answer->index), index,
                          replica_seam_term_at(&m->replica, index),
                          s->writes > 0 ? ", and writes again" : "");
    }

    /* The hash of an entry is logged after its last batch. */
    if (index != s->applied && s->hash_due != 0) {
        audit_rule_always(n->c, (uint64_t)n->last[EVENT_STATE_HASH].value >= s->hash_due,
                          "the registry's hash is logged too seldom: "
                          "%s applies entry %" PRIu64 ", and has logged the hash of entry "
                          "%" PRId64 " last, although that of entry %" PRIu64 " was due",
                          n->name, index, n->last[EVENT_STATE_HASH].value, s->hash_due);
    }
    if (s->applied != 0 && index / REPLICA_FSM_HASH_EVERY != s->applied / REPLICA_FSM_HASH_EVERY) {
        s->hash_due = index;
    }

    audit_entries_applied(n, index, batch);
    s->applied = index;
}

static void on_confirmed(void *context, bool ok, uint64_t index)
{
    struct audit_node *n = context;
    const struct member *m = &n->node->member;
    audit_rule_always(n->c, m->confirm_busy,
                      "a leadership is confirmed, and nobody has asked: "
                      "%s reports %s at entry %" PRIu64 ", and no read waits for a barrier",
                      n->name, ok ? "a confirmation" : "a failed confirmation", index);
    audit_rule_safety(n->c,
                      !ok || (replica_serving(&m->replica) && index >= m->replica.barrier.index),
                      "a leadership is confirmed before its barrier: "
                      "%s, which %s, confirms it at entry %" PRIu64 ", and the barrier is entry "
                      "%llu",
                      n->name, replica_serving(&m->replica) ? "serves" : "does not serve", index,
                      m->replica.barrier.index);

    n->member.replica_hooks.confirmed(n->member.replica_hooks.context, ok, index);
}

/* -- From the member to the roles. -- */

static void on_changed(void *context, struct instant now, const struct registry_change *change)
{
    struct audit_node *n = context;
    struct audit_member *s = &n->member;
    const bool all = change->kind == REGISTRY_CHANGE_ALL;
    audit_rule_safety(n->c, s->changes > 0 && all == (s->reload || s->changes > MEMBER_CHANGES_MAX),
                      "the roles hear of a change that the registry did not make: "
                      "%s tells them of %s, and its registry has made %u %s%s",
                      n->name, all ? "a whole new state" : "a single change", s->changes,
                      plural_of(s->changes, "change", "changes"),
                      s->reload ? " with a snapshot" : "");

    s->changes = all ? 0 : s->changes - 1;
    s->reload = false;
    s->hooks.changed(s->hooks.context, now, change);
}

/* Under overload, a write may use up its time before it gets into the queue. */
static bool is_from_backlog(const struct member *m, struct instant now, uint64_t tag)
{
    const struct member_item *last = &m->backlog[(m->backlog_head - 1) % MEMBER_QUEUE_MAX];
    return m->backlog_head > 0 && last->tag == tag && now.us - last->since.us > m->give_up.us;
}

static void on_result(void *context, struct instant now, uint64_t tag,
                      const struct msg_command_result *result, uint64_t index)
{
    struct audit_node *n = context;
    const struct member *m = &n->node->member;
    if (index == 0 && is_from_backlog(m, now, tag)) {
        n->member.hooks.result(n->member.hooks.context, now, tag, result, index);
        return;
    }

    const struct member_item *item = &m->queue[(m->head - 1) % MEMBER_QUEUE_MAX];
    const bool late = now.us - item->since.us >= m->patience.us;
    const bool given_up =
        result->reason == REASON_NO_QUORUM || result->reason == REASON_ROLLED_BACK;

    audit_rule_safety(n->c,
                      n->member.changes == 0 && (late || index <= replica_applied(&m->replica)),
                      "a result overtakes its change: "
                      "%s delivers the result of entry %" PRIu64 ", has applied entry "
                      "%" PRIu64 ", and has %u untold %s",
                      n->name, index, replica_applied(&m->replica), n->member.changes,
                      plural_of(n->member.changes, "change", "changes"));
    audit_rule_always(n->c, given_up == (index == 0),
                      "a result has a wrong index: "
                      "%s delivers the result %s with the index %" PRIu64 ", and exactly those "
                      "that are given up have the index 0",
                      n->name, reason_text((enum reason)result->reason), index);
    audit_rule_always(n->c,
                      !given_up || (result->reason == REASON_ROLLED_BACK) == (m->head <= m->left) ||
                          m->left > m->answered,
                      "a command that was given up is wrong about having been sent: "
                      "%s gives up its command %s with the result %s, although it was %s",
                      n->name, command_text((enum command)item->command.kind),
                      reason_text((enum reason)result->reason),
                      m->head <= m->left ? "sent" : "never sent");
    audit_rule_when(n->c, AUDIT_HEALED, !given_up,
                    "a command is given up although all is well: "
                    "%s gives up its command %s after %" PRId64 " ms",
                    n->name, command_text((enum command)item->command.kind),
                    (now.us - item->since.us) / 1000);

    n->member.hooks.result(n->member.hooks.context, now, tag, result, index);
}

static void on_read(void *context, struct instant now, uint64_t tag, enum reason reason,
                    uint64_t index)
{
    struct audit_node *n = context;
    const struct member *m = &n->node->member;

    if (reason == REASON_NONE) {
        audit_rule_safety(n->c, index != 0 && index <= replica_applied(&m->replica),
                          "a read is allowed before its index is applied: "
                          "%s allows a read with the index %" PRIu64 ", and has applied entry "
                          "%" PRIu64,
                          n->name, index, replica_applied(&m->replica));
        audit_paper_read(n, tag, index);
    } else {
        audit_rule_always(n->c, n->member.oldest_read.us <= now.us - m->give_up.us,
                          "a read is given up too early: "
                          "%s gives up a read with the result %s before it has waited for "
                          "%" PRId64 " ms",
                          n->name, reason_text(reason), m->give_up.us / 1000);
    }
    for (uint32_t i = 0; i < m->reads_n; i++) {
        audit_rule_always(n->c, member_read_at(m, i)->tag != tag,
                          "a read stays pending after its result: "
                          "%s delivers the result of read %" PRIu64 ", and keeps it in its queue",
                          n->name, tag);
    }

    n->member.reads++;
    n->member.hooks.read(n->member.hooks.context, now, tag, reason, index);
}

void audit_hooks_start(struct audit_node *n)
{
    struct member *m = &n->node->member;
    n->member.watch = n->node->registry.watch;
    n->member.replica_hooks = m->replica.config.hooks;
    n->member.hooks = m->config.hooks;

    n->node->registry.watch = (struct registry_watch){n, on_change};
    m->replica.config.hooks = (struct replica_hooks){n, on_applied, on_confirmed};
    m->config.hooks = (struct member_hooks){n, on_result, on_changed, on_read};
}
