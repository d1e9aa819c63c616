#include "node/process/recorder.h"

#include "node/base/minmax.h"
#include "node/base/number.h"

#include <stdio.h>

void recorder_init(struct recorder *r, const struct topology *topology, const struct world *world)
{
    r->world = world;
    probe_init(&r->probe, topology, world);
    workload_init(&r->workload, topology, world);
}

static void start(void *self, struct instant)
{
    struct recorder *r = self;
    r->world->listen(r->world->context, LINK_OPERATOR, true);
}

/* The value of the answer tells whether the workload is still at work. */
static void set_workload(struct recorder *r, struct instant now, const struct msg_op_command *c,
                         struct msg_op_done *done)
{
    uint64_t seed = 0;
    uint64_t at_most_s = 0;
    (void)number_read(c->to, UINT32_MAX, &at_most_s); /* none: no limit */

    if (c->value == 0 && c->reads == 0 && c->clients == 0) {
        workload_end(&r->workload, now);
    } else if (max(c->value, c->reads) <= WORKLOAD_RATE_MAX &&
               c->clients <= (c->value == 0 ? WORKLOAD_CLIENTS_MAX : 0) &&
               number_read(c->text, UINT32_MAX, &seed)) {
        workload_begin(&r->workload, now,
                       (struct workload_plan){.rate = c->value,
                                              .reads = c->reads,
                                              .clients = c->clients,
                                              .seed = seed,
                                              .even = c->even,
                                              .local = c->local,
                                              .read_at = (enum raft_role)c->read_at,
                                              .timeout = duration_ms(c->timeout_ms),
                                              .at_most = {(int64_t)at_most_s * 1000000}});
    } else {
        done->reason = REASON_BAD_REQUEST;
        snprintf(done->text, sizeof done->text,
                 "a seed, and at most %d writes or reads a second, or %d clients",
                 WORKLOAD_RATE_MAX, WORKLOAD_CLIENTS_MAX);
    }
    done->value = r->workload.phase != WORKLOAD_IDLE;
}

static void run_command(struct recorder *r, struct instant now, struct proc_id peer,
                        const struct msg_op_command *c)
{
    struct msg m = {.kind = MSG_OP_DONE};
    struct msg_op_done *done = &m.op_done;
    *done = (struct msg_op_done){.id = c->id, .reason = REASON_NONE};

    if (c->verb == OP_VERB_SHUTDOWN) {
        r->ended = true;
    } else if (c->verb == OP_VERB_WORKLOAD) {
        set_workload(r, now, c, done);
    } else if (c->verb != OP_VERB_LOOKUPS) {
        done->reason = REASON_BAD_REQUEST;
        snprintf(done->text, sizeof done->text, "a recorder does not know how to %s",
                 op_verb_text((enum op_verb)c->verb));
    } else if (probe_set(&r->probe, now, c->value) != ERR_OK) {
        done->reason = REASON_BAD_REQUEST;
        snprintf(done->text, sizeof done->text, "at most %d lookups a second", PROBE_RATE_MAX);
    } else if (c->value > 0) {
        /* A run, or `heal`, begins with this order. The run before may have been killed. */
        workload_clear(&r->workload, now);
    } else {
        workload_end(&r->workload, now);
    }

    world_send(r->world, LINK_OPERATOR, peer, &m);
}

static void message(void *self, struct instant now, enum link link, struct proc_id peer,
                    const struct msg *msg)
{
    struct recorder *r = self;
    if (link == LINK_OPERATOR && msg->kind == MSG_OP_COMMAND) {
        run_command(r, now, peer, &msg->op_command);
    } else if (link == LINK_OPERATOR && msg->kind == MSG_OP_DEVICES) {
        probe_answer(&r->probe, peer, &msg->op_devices);
    } else if (link == LINK_OPERATOR && msg->kind == MSG_OP_DONE) {
        workload_answer(&r->workload, now, peer, &msg->op_done);
    } else if (link == LINK_OPERATOR && msg->kind == MSG_OP_NODE_STATUS) {
        workload_status(&r->workload, peer, &msg->op_node_status);
    }
}

static void link_up(void *self, struct instant, enum link link, struct proc_id peer)
{
    struct recorder *r = self;
    if (link == LINK_OPERATOR) {
        probe_link(&r->probe, peer, true);
        workload_link(&r->workload, peer, true);
    }
}

static void link_down(void *self, struct instant, enum link link, struct proc_id peer,
                      enum reason reason)
{
    struct recorder *r = self;
    if (link != LINK_OPERATOR) {
        return;
    }

    probe_link(&r->probe, peer, false);
    if (reason == REASON_TIMEOUT) {
        workload_silence(&r->workload, peer);
    } else {
        workload_link(&r->workload, peer, false);
    }
}

static struct instant deadline(const void *self)
{
    const struct recorder *r = self;
    return instant_min(probe_deadline(&r->probe), workload_deadline(&r->workload));
}

static void tick(void *self, struct instant now)
{
    struct recorder *r = self;
    probe_tick(&r->probe, now);
    workload_tick(&r->workload, now);
}

struct process recorder_entries(struct recorder *r)
{
    return (struct process){
        .self = r,
        .start = start,
        .message = message,
        .link_up = link_up,
        .link_down = link_down,
        .deadline = deadline,
        .tick = tick,
    };
}
