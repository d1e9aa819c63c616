/* The events of the messages that the classroom shows: those of libraft, and those that confirm a
 * linearizable read. The latter travel between the members, so nobody can tamper with one. */
#include "cluster/sim/sim_message.h"
#include "cluster/sim/sim_proc_parts.h"
#include "node/base/minmax.h"

#include <inttypes.h>
#include <stdio.h>

static void describe_index(const struct msg_read_index_answer *a, struct event *e)
{
    if (a->reason != REASON_NONE) {
        snprintf(e->text, sizeof e->text, "read_index_result granted=0");
    } else {
        snprintf(e->text, sizeof e->text, "read_index_result index=%" PRIu64, a->index);
    }
}

/* Returns false for a message that does not serve a read. */
static bool describe_read(const struct msg *msg, struct event *e)
{
    e->value2 = 0;

    switch ((int)msg->kind) {
    case MSG_READ_INDEX:
        snprintf(e->text, sizeof e->text, "read_index");
        return true;
    case MSG_READ_INDEX_ANSWER:
        describe_index(&msg->read_index_answer, e);
        return true;
    case MSG_READ_ROUND:
        snprintf(e->text, sizeof e->text, "read_round round=%" PRIu64, msg->read_round.round);
        e->value2 = (int64_t)msg->read_round.term;
        return true;
    case MSG_READ_ROUND_ANSWER:
        snprintf(e->text, sizeof e->text, "read_round_result round=%" PRIu64,
                 msg->read_round_answer.round);
        e->value2 = (int64_t)msg->read_round_answer.term;
        return true;
    default:
        return false;
    }
}

static void trace_reads(struct sim_proc *p, const struct codec_frame *frame, struct event e)
{
    static struct msg msg; /* too large for the stack; consumed before this returns */
    struct codec_batch batch = {frame->batch, frame->batch + frame->batch_len};
    const uint8_t *item = NULL;
    size_t len = 0;

    e.kind = EVENT_CONFIRM_SENT;
    while (codec_batch_next(&batch, &item, &len) == ERR_OK) {
        if (codec_unpack(LINK_MEMBER, false, item, len, &msg) == ERR_OK &&
            describe_read(&msg, &e)) {
            world_trace(&p->world, &e);
        }
    }
}

void sim_proc_trace_sent(struct sim_proc *p, uint32_t link, const struct codec_frame *frame)
{
    const struct sim_net_flight sent = sim_net_flight_last(p->shared->net);
    if (!p->shared->raft.trace_messages || !proc_id_some(sent.to) || frame->batch_len == 0) {
        return;
    }

    struct event e = {.kind = EVENT_RAFT_SENT,
                      .peer = sent.to,
                      .epoch = sent.number,
                      .value = max(sent.due_us - p->shared->heap.now_us, 0)};
    if (link == SIM_NET_RAFT) {
        sim_message_describe(frame->batch, frame->batch_len, &e);
        world_trace(&p->world, &e);
    } else if (link == LINK_MEMBER) {
        trace_reads(p, frame, e);
    }
}

void sim_proc_trace_packet(struct sim_proc *p, struct proc_id from, const struct sim_packet *packet)
{
    if (p->shared->raft.trace_messages) {
        struct event e = {.kind = EVENT_RAFT_RECEIVED, .peer = from, .epoch = packet->number};
        sim_message_describe(packet->frame.batch, packet->frame.batch_len, &e);
        world_trace(&p->world, &e);
    }
}

void sim_proc_trace_message(struct sim_proc *p, struct proc_id from, const struct msg *msg)
{
    if (!p->shared->raft.trace_messages) {
        return;
    }

    struct event e = {.kind = EVENT_CONFIRM_RECEIVED, .peer = from};
    if (describe_read(msg, &e)) {
        world_trace(&p->world, &e);
    }
}
