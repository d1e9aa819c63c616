#include "cluster/recording/jepsen.h"

#include "cluster/check/operations.h"

#include <stdlib.h>

struct step {
    struct device_id device;
    struct linear_op op;
    uint32_t client;
};

struct line {
    int64_t at;
    bool answers;
    struct step *of;
};

struct sheet {
    struct step *operations;
    struct line *lines;
    size_t n;
};

static void add(struct sheet *s, uint32_t device, const struct linear_op *op)
{
    struct step *o = &s->operations[s->n];
    *o = (struct step){.device = {device}, .op = *op};
    s->lines[2 * s->n] = (struct line){op->call, false, o};
    s->lines[2 * s->n++ + 1] = (struct line){op->answer, true, o};
}

/* The registry is a client, too: it takes devices from their nodes, and opens route points. That
 * happened between the first word of the change before, and the first word of this one. */
static void add_own(struct sheet *s, const struct history *h, uint32_t device)
{
    struct device_info info = {0};
    const struct event *e = NULL, *before = NULL;
    (void)topology_device(h->topology, (struct device_id){device}, &info);
    for (uint32_t i = 0; (e = history_owner_change(h, (struct device_id){device}, i)) != NULL;
         i++) {
        if (before != NULL && e->value <= before->value && e->epoch <= before->epoch) {
            continue; /* another node tells the same */
        }
        if (!proc_id_some(e->peer) || info.kind == DEVICE_KIND_ROUTE_POINT) {
            add(s, device,
                &(struct linear_op){.kind = LINEAR_REGISTER,
                                    .call = before != NULL ? before->at.us : h->begin_us,
                                    .answer = e->at.us,
                                    .node = e->peer,
                                    .epoch = e->epoch});
        }
        before = e;
    }
}

/* At one moment calls come first: what cannot be told apart is concurrent. */
static int by_time(const void *a, const void *b)
{
    const struct line *x = a, *y = b;
    return x->at != y->at             ? (x->at > y->at) - (x->at < y->at)
           : x->answers != y->answers ? x->answers - y->answers
                                      : (x->of > y->of) - (x->of < y->of);
}

/* Names are of letters, digits and a few signs (node/base/name.h). */
static void write_line(FILE *f, const struct history *h, const struct line *l)
{
    const struct linear_op *op = &l->of->op;
    const bool unknown = l->at == LINEAR_NEVER;
    struct device_info info = {0};
    (void)topology_device(h->topology, l->of->device, &info);
    fprintf(f, "{:process %u, :type :%s, :f :%s, :key \"%s\", :value ", l->of->client,
            !l->answers ? "invoke"
            : unknown   ? "info"
                        : "ok",
            op->kind == LINEAR_LOOKUP ? "get" : "put", info.name);
    if (op->kind == LINEAR_LOOKUP && !l->answers) {
        fputs("nil}\n", f);
    } else {
        fprintf(f, "\"%s\"}\n", proc_id_some(op->node) ? topology_name(h->topology, op->node) : "");
    }
}

/* A register of Knossos starts as nil, and a key of Porcupine as "". A completed write of "" before
 * all other lines gives each key the same start in both. */
static void write_starts(FILE *f, const struct history *h, const struct sheet *s, bool *started)
{
    for (size_t i = 0; i < s->n; i++) {
        const struct device_id device = s->operations[i].device;
        if (started[device.v]) {
            continue;
        }
        started[device.v] = true;

        struct step start = {.device = device, .op = {.kind = LINEAR_REGISTER}};
        write_line(f, h, &(struct line){.answers = false, .of = &start});
        write_line(f, h, &(struct line){.answers = true, .of = &start});
    }
}

/* A client has one operation at a time, so there are as many as were ever open at once. */
static void write_all(FILE *f, const struct history *h, struct sheet *s, uint32_t *idle)
{
    uint32_t clients = 0, idle_n = 0;
    qsort(s->lines, 2 * s->n, sizeof s->lines[0], by_time);
    for (const struct line *l = s->lines; l < s->lines + 2 * s->n; l++) {
        if (l->answers) {
            idle[idle_n++] = l->of->client;
        } else {
            l->of->client = idle_n > 0 ? idle[--idle_n] : clients++;
        }
        write_line(f, h, l);
    }
}

enum err jepsen_write(FILE *f, const struct history *h)
{
    struct operations operations;
    const size_t most = h->events_n + 1; /* each operation has an event of its own */
    struct sheet s = {calloc(most, sizeof s.operations[0]), calloc(2 * most, sizeof s.lines[0]), 0};
    uint32_t *idle = calloc(most, sizeof *idle);
    bool *started = calloc((size_t)h->devices_n + 1, sizeof *started);
    bool ready = operations_find(h, &operations) == ERR_OK && s.operations != NULL &&
                 s.lines != NULL && idle != NULL && started != NULL;
    if (ready) {
        for (size_t i = 0; i < operations.n; i++) {
            add(&s, operations.all[i].device, &operations.all[i].op);
        }
        for (uint32_t device = 1; device <= h->devices_n; device++) {
            add_own(&s, h, device);
        }
        write_starts(f, h, &s, started);
        write_all(f, h, &s, idle);
    }
    operations_free(&operations);
    free(s.operations);
    free(s.lines);
    free(idle);
    free(started);
    return ready ? ERR_OK : ERR_MEMORY;
}
