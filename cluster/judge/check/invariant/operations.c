#include "cluster/judge/check/invariant/operations.h"

#include "cluster/judge/check/history/eras.h"
#include "cluster/judge/check/history/island_claims.h"
#include "cluster/judge/check/history/sip_history.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

/* A LOOKUP_ASKED event. Process, incarnation and number identify it. */
struct question {
    uint16_t proc;
    uint64_t incarnation;
    int64_t number, at;
    uint16_t through;
};

static int by_device(const void *a, const void *b)
{
    const struct operation *x = a;
    const struct operation *y = b;
    if (x->device != y->device) {
        return compare(x->device, y->device);
    }
    if (x->op.kind != y->op.kind) {
        return compare(x->op.kind, y->op.kind);
    }
    if (x->era != y->era) {
        return compare(x->era, y->era);
    }
    if (x->op.counter != y->op.counter) {
        return compare(x->op.counter, y->op.counter);
    }
    if (x->op.kind == LINEAR_REGISTER && !proc_id_eq(x->op.node, y->op.node)) {
        return compare(x->op.node.v, y->op.node.v);
    }
    return compare(x->at, y->at);
}

static int by_question(const void *a, const void *b)
{
    const struct question *x = a;
    const struct question *y = b;
    if (x->proc != y->proc) {
        return compare(x->proc, y->proc);
    }
    if (x->incarnation != y->incarnation) {
        return compare(x->incarnation, y->incarnation);
    }
    return compare(x->number, y->number);
}

static const struct question *question_of(const struct operations *l, const struct event *e)
{
    const struct question wanted = {
        .proc = e->proc.v, .incarnation = e->incarnation.v, .number = event_looked_up_question(e)};
    if (l->questions_n == 0) {
        return NULL;
    }
    return bsearch(&wanted, l->questions, l->questions_n, sizeof l->questions[0], by_question);
}

/* Whether the event acknowledges a committed registration. One that is provisional counts as a
 * request without an answer. */
static bool is_answer(const struct history *h, const struct event *e)
{
    if (e->kind != EVENT_REGISTERED && e->kind != EVENT_REGISTER_ACKED) {
        return false;
    }

    /* An edge that restarts may use the counter of a provisional claim again. A device's clock
     * cannot tell which claim came before its event, but its counters never repeat. */
    const bool at_device = e->kind == EVENT_REGISTERED;
    const struct proc_id node = at_device ? e->peer : e->proc;
    const int64_t until_us = at_device ? eras_left_us(h, node, e) : e->at.us;
    const struct history_claim *claim =
        island_claims_numbered(h, e->device, node, event_register_counter(e), until_us);
    return claim == NULL || !claim->provisional;
}

static bool is_operation(const struct history *h, const struct event *e)
{
    if (!device_id_some(e->device) || e->device.v > h->devices_n ||
        history_is_trimmed(h, e->at.us)) {
        return false;
    }

    const bool asks = e->kind == EVENT_REGISTER_SENT || e->kind == EVENT_RESTORE_SENT;
    const bool no_quorum = e->kind == EVENT_REGISTER_REFUSED && e->reason == REASON_NO_QUORUM;
    return asks || no_quorum || e->kind == EVENT_LOOKED_UP || is_answer(h, e);
}

/* An operation on another machine is widened, so that an error of its clock cannot order two
 * operations that overlapped. */
static int64_t earliest_us(const struct history *h, const struct event *e)
{
    return e->at.us - history_clock_error_us(h, e->proc, e->at.us);
}

static int64_t latest_us(const struct history *h, const struct event *e)
{
    return e->at.us + history_clock_error_us(h, e->proc, e->at.us);
}

/* Add event `i` as a partial operation, which merge() completes. The acknowledgement of either the
 * CallManager or the device is a registration's answer: the registry has committed it by then. */
static void add_event(const struct history *h, struct operations *l, size_t i)
{
    const struct event *e = &h->events[i];
    struct operation *operation = &l->all[l->n++];
    *operation = (struct operation){.device = e->device.v, .at = i};
    if (e->kind != EVENT_LOOKED_UP && sip_history_is(h, e->device)) {
        operation->era = eras_term_at(h, e);
    }

    struct linear_op *op = &operation->op;
    *op = (struct linear_op){.kind = LINEAR_REGISTER,
                             .call = h->begin_us,
                             .answer = LINEAR_NEVER,
                             .node = e->peer,
                             .epoch = e->epoch};
    if (e->kind != EVENT_LOOKED_UP) {
        op->counter = (uint64_t)event_register_counter(e);
    }

    if (e->kind == EVENT_REGISTER_SENT) {
        op->call = earliest_us(h, e);
        operation->sent = 1;
    } else if (e->kind == EVENT_RESTORE_SENT) {
        op->kind = LINEAR_RESTORE;
        op->call = earliest_us(h, e);
        op->node = e->proc;
    } else if (e->kind == EVENT_REGISTER_REFUSED) {
        operation->refused = true;
    } else if (e->kind == EVENT_REGISTERED) {
        op->answer = latest_us(h, e);
    } else if (e->kind == EVENT_REGISTER_ACKED) {
        op->answer = latest_us(h, e);
        op->node = e->proc;
    } else {
        const struct question *q = question_of(l, e);
        *op = (struct linear_op){.kind = LINEAR_LOOKUP,
                                 .call = q != NULL ? q->at : h->begin_us,
                                 .answer = latest_us(h, e),
                                 .node = e->peer,
                                 .epoch = e->epoch,
                                 .state = event_looked_up_state(e)};
        operation->sent = q != NULL;
        l->through[q != NULL && q->through <= PROCS_MAX ? q->through : 0]++;
    }
}

/* The first start of a node in a new era takes every device from its owner. */
static void add_eras(const struct history *h, struct operations *l)
{
    for (const struct event *e = eras_next(h, NULL); e != NULL; e = eras_next(h, e)) {
        l->all = memory_more(l->all, l->n + h->devices_n + 1, sizeof l->all[0]);
        for (uint32_t device = 1; device <= h->devices_n; device++) {
            l->all[l->n++] = (struct operation){.device = device,
                                                .at = (size_t)(e - h->events),
                                                .op = {.kind = LINEAR_ERA,
                                                       .call = earliest_us(h, e),
                                                       .answer = latest_us(h, e),
                                                       .epoch = e->epoch}};
        }
    }
}

static void collect(const struct history *h, struct operations *l)
{
    size_t operations = 0;
    size_t questions = 0;
    for (size_t i = 0; i < h->events_n; i++) {
        questions += h->events[i].kind == EVENT_LOOKUP_ASKED;
        operations += is_operation(h, &h->events[i]);
    }

    l->all = memory_new(operations + 1, sizeof l->all[0]);
    l->questions = memory_new(questions + 1, sizeof l->questions[0]);

    for (size_t i = 0; i < h->events_n; i++) {
        const struct event *e = &h->events[i];
        if (e->kind == EVENT_LOOKUP_ASKED) {
            l->questions[l->questions_n++] =
                (struct question){e->proc.v, e->incarnation.v, event_lookup_asked_question(e),
                                  earliest_us(h, e), e->peer.v};
        }
    }
    if (l->questions_n > 0) {
        qsort(l->questions, l->questions_n, sizeof l->questions[0], by_question);
    }

    for (size_t i = 0; i < h->events_n; i++) {
        if (is_operation(h, &h->events[i])) {
            add_event(h, l, i);
        }
    }
    add_eras(h, l);
    if (l->n > 0) {
        qsort(l->all, l->n, sizeof l->all[0], by_device);
    }
}

static bool is_same_registration(const struct operation *a, const struct operation *b)
{
    if (a->op.kind != LINEAR_REGISTER || b->op.kind != LINEAR_REGISTER) {
        return false;
    }

    return a->device == b->device && a->era == b->era && a->op.counter == b->op.counter &&
           proc_id_eq(a->op.node, b->op.node);
}

/* Merge the events of each registration into one operation, with its call and its first answer. */
static void merge(const struct history *h, struct operations *l)
{
    size_t n = 0;
    for (size_t i = 0; i < l->n; i++) {
        struct operation *last = n > 0 ? &l->all[n - 1] : NULL;
        const struct operation *d = &l->all[i];
        if (last == NULL || !is_same_registration(last, d)) {
            l->all[n++] = *d;
            continue;
        }

        /* An edge repeats a counter until one claim is committed, and that may be the first. */
        if (last->sent == 0 || !sip_history_is(h, (struct device_id){d->device})) {
            last->op.call = max(last->op.call, d->op.call);
        }
        last->sent += d->sent;
        last->refused = last->refused || d->refused;
        if (d->op.answer < last->op.answer) {
            last->op.answer = d->op.answer;
            last->op.epoch = d->op.epoch;
        }
    }

    /* A registration without an answer may have happened. Drop only one that was sent once and
     * refused for lack of a quorum. */
    l->n = 0;
    for (size_t i = 0; i < n; i++) {
        struct linear_op *op = &l->all[i].op;
        op->call = min(op->call, op->answer);
        if (!l->all[i].refused || l->all[i].sent > 1 || op->answer != LINEAR_NEVER) {
            l->all[l->n++] = l->all[i];
        }
    }
}

/* Whether a request from before the cut may still take effect. */
static bool was_registering(const struct history *h, uint32_t device)
{
    bool pending = false;

    EVENTS_EACH (e, history_device_events(h, (struct device_id){device})) {
        if (!history_is_trimmed(h, e->at.us)) {
            break;
        }

        if (e->kind == EVENT_REGISTERED) {
            pending = false;
        } else if (e->kind == EVENT_REGISTER_SENT || e->kind == EVENT_RESTORE_SENT) {
            pending = true;
        }
    }
    return pending;
}

/* The first answer to a request that was sent after the cut, which outdates all earlier ones. */
static int64_t first_answer_us(const struct operation *first, const struct operation *end)
{
    int64_t at_us = LINEAR_NEVER;
    for (const struct operation *o = first; o < end; o++) {
        if (o->op.kind == LINEAR_REGISTER && o->sent > 0) {
            at_us = min(at_us, o->op.answer);
        }
    }
    return at_us;
}

/* An operation that began before the cut may have taken effect before others that are trimmed. A
 * device that was registering at the cut is judged from its next whole registration on. */
static void drop_unexplainable(const struct history *h, struct operations *l)
{
    if (h->part.cut_us == 0) {
        return;
    }

    size_t n = 0;
    size_t end = 0;
    for (size_t first = 0; first < l->n; first = end) {
        const uint32_t device = l->all[first].device;
        while (end < l->n && l->all[end].device == device) {
            end++;
        }

        const bool whole = !was_registering(h, device);
        const int64_t since_us = first_answer_us(&l->all[first], &l->all[end]);
        for (size_t i = first; i < end; i++) {
            const struct operation *o = &l->all[i];
            const bool lookup = o->op.kind == LINEAR_LOOKUP;
            const bool began_before = o->sent == 0 && (lookup || o->op.kind == LINEAR_REGISTER);
            const bool too_early = lookup && !whole && o->op.call <= since_us;
            if (!began_before && !too_early) {
                l->all[n++] = *o;
            } else if (lookup) {
                l->cut_off += history_covers(h, h->events[o->at].at.us);
            }
        }
    }
    l->n = n;
}

void operations_find(const struct history *h, struct operations *ret)
{
    *ret = (struct operations){.all = NULL};
    collect(h, ret);
    merge(h, ret);
    drop_unexplainable(h, ret);
}

void operations_free(struct operations *l)
{
    free(l->all);
    free(l->questions);
}
