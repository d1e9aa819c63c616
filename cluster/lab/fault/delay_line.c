#include "cluster/lab/fault/delay_line.h"

#include "cluster/lab/fault/fault_params.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

/* Insert in order of due time. The search starts at the tail, where most frames belong. */
static void insert(struct delay_line *l, struct delay_frame *frame)
{
    struct delay_frame *before = l->frames != NULL ? l->frames->prev : NULL;
    while (before != NULL && before->due_us > frame->due_us) {
        before = before == l->frames ? NULL : before->prev;
    }

    DL_APPEND_ELEM(l->frames, before, frame);
    l->n++;
}

static int64_t draw_due_us(struct delay_line *l, int64_t now_us, size_t length)
{
    int64_t jitter_us = min(l->jitter_us, DELAY_LINE_JITTER_US);
    int64_t due_us = now_us + l->latency_us + rand_between(&l->rand, -jitter_us, jitter_us);
    due_us = max(due_us, now_us);
    if (l->rate == 0) {
        return due_us;
    }

    /* With a rate, a frame waits until the one before it has left. */
    due_us = max(due_us, l->busy_until_us);
    l->busy_until_us = due_us + (int64_t)length * 8 * 1000000 / l->rate;
    return l->busy_until_us;
}

bool delay_line_put(struct delay_line *l, int64_t now_us, const uint8_t *bytes, size_t length)
{
    bool lost =
        l->n == DELAY_LINE_FRAMES || (int64_t)rand_below(&l->rand, FAULT_PARAMS_ALL) < l->loss;
    if (lost) {
        return false;
    }

    struct delay_frame *frame = memory_bytes(sizeof *frame + length);

    frame->due_us = draw_due_us(l, now_us, length);
    frame->length = length;
    memcpy(frame->bytes, bytes, length);

    insert(l, frame);
    return true;
}

struct delay_frame *delay_line_take(struct delay_line *l, int64_t now_us)
{
    struct delay_frame *first = l->frames;
    if (first == NULL || first->due_us > now_us) {
        return NULL;
    }

    DL_DELETE(l->frames, first);
    l->n--;
    return first;
}
