#include "cluster/judge/recording/jepsen.h"

#include "cluster/judge/check/invariant/operations.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <stdlib.h>

struct step {
    struct device_id device;
    struct linear_op op;
    uint32_t client;
};

struct line {
    int64_t at;
    bool is_return;
    struct step *of;
};

struct export
{
    struct step *operations;
    struct line *lines;
    size_t n;
};

static void add(struct export *s, uint32_t device, const struct linear_op *op)
{
    struct step *o = &s->operations[s->n];
    *o = (struct step){.device = {device}, .op = *op};

    s->lines[2 * s->n] = (struct line){op->call, false, o};
    s->lines[2 * s->n + 1] = (struct line){op->answer, true, o};
    s->n++;
}

/* Add the writes that the registry makes itself: it releases devices from their nodes, and opens
 * route points. Each lies between the first event of the previous change and its own first
 * event. A registration whose request was trimmed is added in the same way. */
static void add_registry_writes(struct export *s, const struct history *h, uint32_t device)
{
    struct device_info info = {0};
    const struct event *e = NULL;
    const struct event *before = NULL;
    (void)topology_device(h->topology, (struct device_id){device}, &info);

    for (uint32_t i = 0; (e = history_owner_change(h, (struct device_id){device}, i)) != NULL;
         i++) {
        if (before != NULL && event_applied_index(e) <= event_applied_index(before) &&
            e->epoch <= before->epoch) {
            continue; /* the same change, logged by another node */
        }

        const bool unasked = !proc_id_some(e->peer) || info.kind == DEVICE_KIND_ROUTE_POINT ||
                             history_is_trimmed(h, e->at.us);
        if (unasked && e->kind != EVENT_RAFT_ERA) { /* an era is among the operations */
            /* A trimmed run keeps some changes from before its beginning. */
            const int64_t since_us = before != NULL ? before->at.us : min(h->begin_us, e->at.us);
            add(s, device,
                &(struct linear_op){.kind = LINEAR_REGISTER,
                                    .call = since_us,
                                    .answer = e->at.us,
                                    .node = e->peer,
                                    .epoch = e->epoch});
        }
        before = e;
    }
}

/* At equal times invocations sort before returns, so that the operations count as concurrent. */
static int by_time(const void *a, const void *b)
{
    const struct line *x = a;
    const struct line *y = b;
    if (x->at != y->at) {
        return compare(x->at, y->at);
    }
    if (x->is_return != y->is_return) {
        return x->is_return ? 1 : -1;
    }
    return compare(x->of, y->of);
}

static const char *type_of(const struct line *l)
{
    if (!l->is_return) {
        return "invoke";
    }
    return l->at == LINEAR_NEVER ? "info" : "ok";
}

/* Names need no escaping: node/base/name.h allows only letters, digits and a few signs. */
static void write_line(FILE *f, const struct history *h, const struct line *l)
{
    const struct linear_op *op = &l->of->op;
    struct device_info info = {0};
    (void)topology_device(h->topology, l->of->device, &info);

    fprintf(f, "{:process %u, :type :%s, :f :%s, :key \"%s\", :value ", l->of->client, type_of(l),
            op->kind == LINEAR_LOOKUP ? "get" : "put", info.name);

    if (op->kind == LINEAR_LOOKUP && !l->is_return) {
        fputs("nil}\n", f);
    } else {
        fprintf(f, "\"%s\"}\n", proc_id_some(op->node) ? topology_name(h->topology, op->node) : "");
    }
}

/* A register of Knossos starts as nil, and a key of Porcupine as "". A completed write of "" before
 * all other lines gives each key the same start in both. */
static void write_starts(FILE *f, const struct history *h, const struct export *s, bool *started)
{
    for (size_t i = 0; i < s->n; i++) {
        const struct device_id device = s->operations[i].device;
        if (started[device.v]) {
            continue;
        }
        started[device.v] = true;

        struct step start = {.device = device, .op = {.kind = LINEAR_REGISTER}};
        write_line(f, h, &(struct line){.is_return = false, .of = &start});
        write_line(f, h, &(struct line){.is_return = true, .of = &start});
    }
}

/* A Jepsen client has one operation open at a time. Reuse an idle client, or else add a new one. */
static void write_all(FILE *f, const struct history *h, struct export *s, uint32_t *idle)
{
    uint32_t clients = 0;
    uint32_t idle_n = 0;
    qsort(s->lines, 2 * s->n, sizeof s->lines[0], by_time);

    for (const struct line *l = s->lines; l < s->lines + 2 * s->n; l++) {
        if (l->is_return) {
            idle[idle_n++] = l->of->client;
        } else if (idle_n > 0) {
            l->of->client = idle[--idle_n];
        } else {
            l->of->client = clients++;
        }
        write_line(f, h, l);
    }
}

void jepsen_write(FILE *f, const struct history *h)
{
    struct operations operations;
    operations_find(h, &operations);
    const size_t capacity =
        operations.n + h->events_n + 1; /* a write of the registry has an event */
    struct export s = {memory_new(capacity, sizeof s.operations[0]),
                       memory_new(2 * capacity, sizeof s.lines[0]), 0};
    uint32_t *idle = memory_new(capacity, sizeof *idle);
    bool *started = memory_new((size_t)h->devices_n + 1, sizeof *started);

    for (size_t i = 0; i < operations.n; i++) {
        add(&s, operations.all[i].device, &operations.all[i].op);
    }
    for (uint32_t device = 1; device <= h->devices_n; device++) {
        add_registry_writes(&s, h, device);
    }
    write_starts(f, h, &s, started);
    write_all(f, h, &s, idle);

    operations_free(&operations);
    free(s.operations);
    free(s.lines);
    free(idle);
    free(started);
}
