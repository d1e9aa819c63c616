#include "cluster/sim/sim_reads.h"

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

bool sim_reads_describe(const struct msg *msg, struct event *e)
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

bool sim_reads_describe_next(struct codec_batch *batch, struct event *e)
{
    static struct msg msg; /* too large for the stack; consumed before this returns */
    const uint8_t *item = NULL;
    size_t len = 0;

    while (codec_batch_next(batch, &item, &len) == ERR_OK) {
        if (codec_unpack(LINK_MEMBER, false, item, len, &msg) == ERR_OK &&
            sim_reads_describe(&msg, e)) {
            return true;
        }
    }
    return false;
}
