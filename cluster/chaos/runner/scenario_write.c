#include "cluster/chaos/runner/scenario_write.h"

#include "cluster/terminal/memory_text.h"

#include <stdio.h>
#include <stdlib.h>

#define ORDER_MS 3000
#define IN_A_ROW 100               /* writes between two surveys of the cluster */
#define CONFIG   "note.rehearsal=" /* a deletion, so that no run can leave a setting behind */
#define FILLER   "1000"            /* not the default key, or `entries` would undo a step `write` */

const char *scenario_write_number(const struct topology *t)
{
    return t->phones_n > 0 ? topology_device_number(t, (struct device_id){t->phones_n}) : "1001";
}

/* Build a trial write, which changes nothing for calls, or for the keys of an exercise. */
static void fill(struct msg *m, const struct topology *t, const struct scenario_forward *forward,
                 enum scenario_write write)
{
    m->kind = MSG_OP_COMMAND;
    if (write == SCENARIO_WRITE_CONFIG) {
        m->op_command.verb = OP_VERB_CONFIG_SET;
        snprintf(m->op_command.text, sizeof m->op_command.text, CONFIG);
        return;
    }

    m->op_command.verb = OP_VERB_FORWARD;
    snprintf(m->op_command.number, sizeof m->op_command.number, "%s",
             t->phones_n > 0 ? scenario_write_number(t) : FILLER);
    snprintf(m->op_command.to, sizeof m->op_command.to, "%s", forward->to);
}

static bool has_trial(const struct scenario_step *steps, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        const enum scenario_step_kind kind = steps[i].step;
        if (kind == SCENARIO_ACCEPTED || kind == SCENARIO_REFUSED || kind == SCENARIO_ENTRIES) {
            return true;
        }
    }
    return false;
}

bool scenario_write_is_used(const struct scenario *s)
{
    return has_trial(s->given, s->given_count) || has_trial(s->when, s->when_count) ||
           has_trial(s->then, s->then_count) || has_trial(s->finally, s->finally_count);
}

void scenario_write_find(struct operator_client *o, const struct cluster_status *s,
                         struct scenario_forward *forward)
{
    if (!proc_id_some(s->leader)) {
        return;
    }

    struct msg m = {0};
    fill(&m, operator_topology(o), forward, SCENARIO_WRITE_FORWARD);
    m.op_command.verb = OP_VERB_READ;

    const struct operator_ask *ask = operator_ask_one(o, s->leader, &m, ORDER_MS);
    if (ask->err == ERR_OK && ask->answer.op_done.reason == REASON_NONE) {
        forward->unknown = false;
        snprintf(forward->to, sizeof forward->to, "%.*s", NUMBER_LEN - 1, ask->answer.op_done.text);
    }
}

/* Whether to try the write at this process. If it is expected to be accepted, only nodes that are
 * allowed to accept it are tried; otherwise all running nodes. */
static bool is_asked(const struct topology_proc *p, const struct cluster_status_proc *is,
                     enum scenario_write write, bool accepted)
{
    bool may = write == SCENARIO_WRITE_FORWARD || p->publisher;
    return p->kind == PROC_NODE && is->state == CLUSTER_STATUS_UP && (may || !accepted);
}

bool scenario_write_is(struct operator_client *o, const struct topology *t,
                       const struct scenario_forward *forward, const struct cluster_status *s,
                       enum scenario_write write, bool accepted,
                       char ret_why[CLUSTER_STATUS_WHY_LEN])
{
    struct operator_ask *asks = memory_new(t->procs_n, sizeof *asks);
    uint32_t n = 0;
    uint32_t as_expected = 0;
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        if (!cluster_status_spare(s, t, (struct proc_id){v}) &&
            is_asked(&t->procs[v - 1], &s->procs[v - 1], write, accepted)) {
            asks[n].to.v = v;
            fill(&asks[n++].question, t, forward, write);
        }
    }

    operator_ask(o, asks, n, ORDER_MS);
    snprintf(ret_why, CLUSTER_STATUS_WHY_LEN, "no node was asked");
    for (uint32_t i = 0; i < n; i++) {
        const char *name = topology_name(t, asks[i].to);
        enum reason reason = (enum reason)asks[i].answer.op_done.reason;
        if (asks[i].err != ERR_OK || asks[i].answer.kind != MSG_OP_DONE) {
            snprintf(ret_why, CLUSTER_STATUS_WHY_LEN, "%s did not answer", name);
        } else if ((reason == REASON_NONE) == accepted) {
            as_expected++;
        } else {
            snprintf(ret_why, CLUSTER_STATUS_WHY_LEN, "%s: %s", name,
                     accepted ? reason_text(reason) : "it was taken");
        }
    }

    free(asks);
    return n > 0 && as_expected == n;
}

bool scenario_write_until(struct operator_client *o, const struct scenario_forward *forward,
                          const struct cluster_status *s, uint64_t index)
{
    struct msg m = {0};
    fill(&m, operator_topology(o), forward, SCENARIO_WRITE_FORWARD);
    for (uint64_t at = s->commit; at < index && at < s->commit + IN_A_ROW;) {
        const struct operator_ask *ask = operator_ask_one(o, s->leader, &m, ORDER_MS);
        if (ask->err != ERR_OK || ask->answer.op_done.reason != REASON_NONE) {
            break;
        }
        at = ask->answer.op_done.value;
    }
    return s->commit >= index;
}

bool scenario_write_snapshots(struct operator_client *o, const struct cluster_status *s,
                              uint64_t index)
{
    const struct msg m = {.kind = MSG_OP_COMMAND, .op_command.verb = OP_VERB_SNAPSHOT};
    bool all = true;
    for (struct proc_id id = {1}; id.v <= operator_topology(o)->procs_n; id.v++) {
        if (s->procs[id.v - 1].node.lease && s->procs[id.v - 1].node.snapshot < index) {
            (void)operator_ask_one(o, id, &m, ORDER_MS);
            all = false;
        }
    }
    return all;
}
