#include "cluster/judge/export/jepsen.h"

#include "cluster/judge/check/invariant/operations.h"
#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <jansson.h>
#include <stdlib.h>

struct line {
    struct jepsen_moment at;
    bool is_return;
    struct jepsen_operation *of;
};

struct export {
    const struct topology *topology;
    struct jepsen_operation *operations;
    size_t n;
};

/* -- Lines. -- */

/* At equal times invocations sort before returns, so that the operations count as concurrent. */
static int by_time(const void *a, const void *b)
{
    const struct line *x = a;
    const struct line *y = b;
    if (x->at.us != y->at.us) {
        return compare(x->at.us, y->at.us);
    }
    if (x->at.order != y->at.order) {
        return compare(x->at.order, y->at.order);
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
    return l->at.us == JEPSEN_NEVER ? "info" : "ok";
}

/* A forward may go to any text. Porcupine's parser looks for quotes, so none is left in it. */
static void write_string(FILE *f, const char *text)
{
    fputc('"', f);
    for (const unsigned char *at = (const unsigned char *)text; *at != '\0'; at++) {
        fprintf(f, *at < ' ' || *at == '"' || *at == '\\' ? "\\u%04x" : "%c", *at);
    }
    fputc('"', f);
}

static void write_line(FILE *f, const struct line *l)
{
    fprintf(f, "{:process %u, :type :%s, :f :%s, :key ", l->of->client, type_of(l),
            l->of->reads ? "get" : "put");
    write_string(f, l->of->key);

    fputs(", :value ", f);
    if (l->of->reads && !l->is_return) {
        fputs("nil", f);
    } else {
        write_string(f, l->of->value);
    }
    fputs("}\n", f);
}

/* A register of Knossos starts as nil, and a key of Porcupine as "". A completed write of "" before
 * all other lines gives each key the same start in both. */
static void write_starts(FILE *f, const struct jepsen_operation *all, size_t n)
{
    json_t *started = json_object();
    for (size_t i = 0; i < n; i++) {
        if (json_object_get(started, all[i].key) != NULL) {
            continue;
        }
        json_object_set_new_nocheck(started, all[i].key, json_true());

        struct jepsen_operation start = {.key = all[i].key, .value = ""};
        write_line(f, &(struct line){.is_return = false, .of = &start});
        write_line(f, &(struct line){.is_return = true, .of = &start});
    }
    json_decref(started);
}

/* A Jepsen client has one operation open at a time. Reuse an idle client, or else add a new one. */
static void write_lines(FILE *f, const struct line *lines, size_t n)
{
    uint32_t *idle = memory_new(n + 1, sizeof *idle);
    uint32_t clients = 0;
    uint32_t idle_n = 0;

    for (const struct line *l = lines; l < lines + n; l++) {
        if (l->is_return) {
            idle[idle_n++] = l->of->client;
        } else if (idle_n > 0) {
            l->of->client = idle[--idle_n];
        } else {
            l->of->client = clients++;
        }
        write_line(f, l);
    }
    free(idle);
}

void jepsen_write_operations(FILE *f, struct jepsen_operation *all, size_t n)
{
    struct line *lines = memory_new(2 * n + 1, sizeof *lines);
    for (size_t i = 0; i < n; i++) {
        lines[2 * i] = (struct line){all[i].call, false, &all[i]};
        lines[2 * i + 1] = (struct line){all[i].answer, true, &all[i]};
    }
    qsort(lines, 2 * n, sizeof *lines, by_time);

    write_starts(f, all, n);
    write_lines(f, lines, 2 * n);
    free(lines);
}

/* -- Registrations. -- */

const enum event_kind jepsen_kinds[] = {
    EVENT_REGISTER_SENT, EVENT_RESTORE_SENT, EVENT_REGISTER_REFUSED, EVENT_REGISTER_ACKED,
    EVENT_REGISTERED,    EVENT_LOOKUP_ASKED, EVENT_LOOKED_UP,        EVENT_OWNER_CHANGED,
    EVENT_CLAIMED,       EVENT_RAFT_STATE,   EVENT_RAFT_ERA,         EVENT_NONE};

static void add(struct export *s, uint32_t device, const struct linear_op *op)
{
    const char *name = topology_device_name(s->topology, (struct device_id){device});
    s->operations[s->n++] = (struct jepsen_operation){
        .key = name != NULL ? name : "",
        .value = proc_id_some(op->node) ? topology_name(s->topology, op->node) : "",
        .reads = op->kind == LINEAR_LOOKUP,
        .call = {op->call, 0},
        .answer = {op->answer == LINEAR_NEVER ? JEPSEN_NEVER : op->answer, 0}};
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

void jepsen_write(FILE *f, const struct history *h)
{
    struct operations operations;
    operations_find(h, &operations);
    const size_t capacity =
        operations.n + h->events_n + 1; /* a write of the registry has an event */
    struct export s = {h->topology, memory_new(capacity, sizeof s.operations[0]), 0};

    for (size_t i = 0; i < operations.n; i++) {
        add(&s, operations.all[i].device, &operations.all[i].op);
    }
    for (uint32_t device = 1; device <= h->devices_n; device++) {
        add_registry_writes(&s, h, device);
    }
    jepsen_write_operations(f, s.operations, s.n);

    operations_free(&operations);
    free(s.operations);
}
