#include "node/process/workload_request.h"

#include "node/base/proc_set.h"
#include "node/base/workload_key.h"

#include <inttypes.h>
#include <stdio.h>

bool workload_request_is_forward(uint32_t key)
{
    return key < WORKLOAD_RANKS || key == WORKLOAD_REQUEST_LOAD_KEY;
}

void workload_request_name(uint32_t key, char ret[NUMBER_LEN])
{
    if (key == WORKLOAD_REQUEST_LOAD_KEY) {
        snprintf(ret, NUMBER_LEN, WORKLOAD_KEY_LOAD);
        return;
    }

    snprintf(ret, NUMBER_LEN, "%s%u",
             workload_request_is_forward(key) ? WORKLOAD_KEY_FORWARD : WORKLOAD_KEY_SETTING,
             key % WORKLOAD_RANKS);
}

struct workload_request workload_request_next(struct workload *w, uint32_t key)
{
    w->number++;
    return (struct workload_request){
        .number = w->number, .id = WORKLOAD_REQUEST_FIRST_ID + w->number, .key = key};
}

struct workload_request *workload_request_add(struct workload *w, struct instant now,
                                              struct proc_id node, uint32_t key, bool writes)
{
    struct workload_node *n = &w->nodes[node.v];
    const uint32_t first = writes ? 0 : WORKLOAD_WRITES_MAX;
    const uint32_t end = writes ? WORKLOAD_WRITES_MAX : WORKLOAD_PENDING_MAX;

    for (uint32_t i = first; i < end && n->up; i++) {
        struct workload_request *r = &n->pending[i];
        if (r->number == 0 || instant_reached(now, r->until)) {
            *r = workload_request_next(w, key);
            r->phase = w->phase;
            r->until = instant_add(now, w->topology->timers.live_bound);
            return r;
        }
    }
    return NULL;
}

bool workload_request_is_pending(const struct workload *w, uint64_t nodes, uint32_t key)
{
    PROC_SET_EACH (node, nodes) {
        for (uint32_t i = 0; i < WORKLOAD_PENDING_MAX; i++) {
            const struct workload_request *r = &w->nodes[node.v].pending[i];
            if (r->number != 0 && r->key == key && r->phase == w->phase) {
                return true;
            }
        }
    }
    return false;
}

void workload_request_trace(const struct workload *w, const struct workload_request *r,
                            struct event e)
{
    if (r->key == WORKLOAD_REQUEST_LOAD_KEY) {
        return; /* a write of the load that was given up may come after its deletion */
    }

    e.value = (int64_t)r->number;
    workload_request_name(r->key, e.text);
    world_trace(w->world, &e);
}

void workload_request_send(void *workload, struct proc_id node,
                           const struct msg_op_command *command)
{
    const struct workload *w = workload;
    if (!w->nodes[node.v].up) {
        return; /* the node is silent */
    }

    struct msg m;
    m.kind = MSG_OP_COMMAND;
    m.correlation = 0;
    m.op_command = *command;
    world_send(w->world, LINK_OPERATOR, node, &m);
}

void workload_request_read(struct workload *w, struct proc_id node,
                           const struct workload_request *r, bool local)
{
    struct msg_op_command c = {.id = r->id, .verb = OP_VERB_READ, .local = local};
    workload_request_name(r->key, workload_request_is_forward(r->key) ? c.number : c.text);

    const enum event_kind kind = local ? EVENT_LOCAL_READ_ASKED : EVENT_READ_ASKED;
    workload_request_trace(w, r, (struct event){.kind = kind, .peer = node});
    workload_request_send(w, node, &c);
}

/* This draws no random number, so that deletions change no other request of a seed. */
static bool deletes(const struct workload *w, uint32_t key, const char *name)
{
    if (w->phase != WORKLOAD_WRITING) {
        return true;
    }
    return workload_key_comes_and_goes(name) &&
           (w->written & w->filled & WORKLOAD_KEY_BIT(key)) != 0;
}

void workload_request_write(struct workload *w, struct proc_id node,
                            const struct workload_request *r)
{
    const uint64_t number = r->number;
    const uint32_t key = r->key;
    struct event asked = {.kind = EVENT_WRITE_ASKED, .peer = node};
    char name[NUMBER_LEN];
    char content[NUMBER_LEN] = "";
    workload_request_name(key, name);
    if (deletes(w, key, name)) {
        w->filled &= ~WORKLOAD_KEY_BIT(key);
    } else {
        snprintf(content, sizeof content, "%" PRIu64, number);
        asked.value2 = (int64_t)number;
        w->dirty |= WORKLOAD_KEY_BIT(key);
        w->filled |= WORKLOAD_KEY_BIT(key);
    }

    struct msg_op_command c = {.id = r->id};
    if (workload_request_is_forward(key)) {
        c.verb = OP_VERB_FORWARD;
        snprintf(c.number, sizeof c.number, "%s", name);
        snprintf(c.to, sizeof c.to, "%s", content);
    } else {
        c.verb = OP_VERB_CONFIG_SET;
        snprintf(c.text, sizeof c.text, "%s=%s", name, content);
    }

    workload_request_trace(w, r, asked);
    workload_request_send(w, node, &c);
}
