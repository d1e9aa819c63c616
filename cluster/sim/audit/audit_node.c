#include "cluster/sim/audit/audit_node.h"

#include "cluster/sim/audit/audit_parts.h"
#include "node/base/proc_set.h"

/* NULL if the process is no running node. */
static struct audit_node *node_of(struct audit *a, struct proc_id proc)
{
    struct audit_proc *p = &a->procs[proc.v];
    return p->parts.node != NULL ? &p->node : NULL;
}

static bool has_island(const struct audit_node *n)
{
    return n->node->island.topology != NULL;
}

struct audit_case audit_node_case(const struct audit_node *n, uint64_t subject)
{
    struct audit_case c = n->c;
    c.subject = subject;
    return c;
}

const char *audit_node_name(const struct audit_node *n, uint64_t id)
{
    return id != 0 ? topology_name(n->audit->topology, (struct proc_id){(uint16_t)id}) : "nobody";
}

struct instant audit_node_now(const struct audit_node *n)
{
    return sim_proc_clock_at(n->audit->sim_procs[n->c.proc.v], n->audit->shared->heap.now_us);
}

uint64_t audit_node_now_ms(const struct audit_node *n)
{
    return (uint64_t)audit_node_now(n).us / 1000;
}

uint64_t audit_node_election_ms(const struct audit_node *n)
{
    return (uint64_t)n->audit->topology->timers.raft_election.us / 1000;
}

static void start(struct audit *a, struct audit_node *n, struct proc_id self)
{
    n->audit = a;
    n->c = audit_case_of(a, self, 0);
    n->c.of_raft = true;
    n->node = a->procs[self.v].parts.node;
    n->name = audit_rule_name(n->c);
    n->last = a->procs[self.v].last;

    audit_raft_start(n);
    audit_hooks_start(n);
    if (has_island(n)) {
        audit_island_start(n);
    }
}

void audit_node_traced(struct audit *a, const struct event *e)
{
    struct audit_node *n = node_of(a, e->proc);
    if (n == NULL) {
        return;
    }
    if (e->kind == EVENT_PROCESS_START) {
        start(a, n, e->proc);
        a->had_bad_disks = (a->had_bad_disks & ~proc_set_of(e->proc)) | a->bad_disks;
    }

    /* In an exercise, only a full or failing disk is a reason for a server to give up. */
    if (e->kind == EVENT_PROCESS_STOP && a->rules.scope == AUDIT_RAFT &&
        !proc_set_has(a->had_bad_disks, e->proc)) {
        audit_rule_always(n->c, e->text[0] == '\0',
                          "a server stops itself: "
                          "%s gives up with the error '%s'",
                          n->name, e->text);
    }

    audit_raft_traced(n, e);
    audit_entries_traced(n, e);
    audit_member_traced(n, e);
    if (has_island(n)) {
        audit_island_traced(n, e);
    }
}

void audit_node_sent(struct audit *a, struct proc_id from, struct proc_id to, const struct msg *msg)
{
    struct audit_node *n = node_of(a, from);
    if (n != NULL && island_takes(msg->kind)) {
        audit_island_sent(n, to, msg);
    } else if (n != NULL) {
        audit_member_sent(n, to, msg);
    }
}

void audit_node_received(struct audit *a, const struct audit_input *in)
{
    struct audit_node *n = node_of(a, in->at);
    if (n == NULL) {
        return;
    }

    if (in->link == LINK_MEMBER) {
        audit_member_received(n, in);
    } else if (in->msg->kind == MSG_SDL_CLAIMS) {
        audit_island_received(n, in);
    } else if (in->msg->kind == MSG_OP_COMMAND) {
        n->ordered = true;
    }
}

void audit_node_handled(struct audit *a, const struct audit_input *in)
{
    struct audit_node *n = node_of(a, in->at);
    if (n != NULL && in->link == LINK_MEMBER) {
        audit_member_handled(n, in);
    } else if (n != NULL && in->link == LINK_OPERATOR) {
        audit_paper_ordered(n);
    } else if (n != NULL && island_takes(in->msg->kind)) {
        audit_island_handled(n, in);
    }
}

void audit_node_turn(struct audit *a, struct proc_id proc, struct instant now)
{
    struct audit_node *n = node_of(a, proc);
    if (n == NULL) {
        return;
    }

    audit_paper_turn(n);
    audit_commit_judge(n);
    if (n->node->again) {
        return;
    }

    audit_raft_turn(n, now);
    audit_member_turn(n, now);
    if (has_island(n)) {
        audit_island_turn(n, now);
    }
}
