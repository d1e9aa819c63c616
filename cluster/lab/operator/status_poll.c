#include "cluster/lab/operator/status_poll.h"

#include "cluster/lab/host/process/proc.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PAGES_MAX    512
#define PAGE_WAIT_MS 2000
#define LIST_TRIES   50 /* of a list whose pages must be of one index */

void status_poll_answer(struct cluster_status_proc *p, const struct msg *answer)
{
    p->state = CLUSTER_STATUS_UP;
    if (answer->kind == MSG_OP_NODE_STATUS) {
        p->node = answer->op_node_status;
    } else if (answer->kind == MSG_OP_PG_STATUS) {
        p->pg = answer->op_pg_status;
    } else if (answer->kind == MSG_OP_ICM_STATUS) {
        p->icm = answer->op_icm_status;
    } else if (answer->kind == MSG_OP_FLEET_STATUS) {
        p->fleet = answer->op_fleet_status;
    }
}

/* The state of a process that runs but does not answer: starting if it is young, otherwise hung. */
static enum cluster_status_state silent_state(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "pid", path, sizeof path);
    return workdir_age_ms(path) < 5000 ? CLUSTER_STATUS_STARTING : CLUSTER_STATUS_HUNG;
}

void status_poll_run(struct operator_client *o, const struct cluster *c, uint32_t timeout_ms,
                     struct cluster_status *ret)
{
    const struct topology *t = &c->topology;
    struct operator_ask *asks = memory_new(t->procs_n, sizeof *asks);
    uint32_t n = 0;
    memset(ret, 0, sizeof *ret);
    ret->at_us = tick_now_us();
    ret->wall_us = tick_wall_us();

    for (uint32_t i = 0; i < t->procs_n; i++) {
        struct proc_pid pid;
        enum proc_state state = proc_read(c, t->procs[i].name, &pid);
        ret->procs[i].pid = state == PROC_STATE_DEAD ? 0 : pid.pid;
        if (state == PROC_STATE_DEAD) {
            ret->procs[i].state = CLUSTER_STATUS_DOWN;
        } else if (state == PROC_STATE_STOPPED) {
            ret->procs[i].state = CLUSTER_STATUS_HUNG;
        } else if (t->procs[i].kind == PROC_RECORDER) {
            ret->procs[i].state =
                CLUSTER_STATUS_UP; /* it has no OPERATOR link, and cannot be asked */
        } else {
            ret->procs[i].state = CLUSTER_STATUS_STARTING;
            asks[n].to.v = (uint16_t)(i + 1);
            asks[n++].question.kind = MSG_OP_STATUS;
        }
    }

    operator_ask(o, asks, n, timeout_ms);
    for (uint32_t k = 0; k < n; k++) {
        struct cluster_status_proc *p = &ret->procs[asks[k].to.v - 1];
        if (asks[k].err == ERR_OK) {
            status_poll_answer(p, &asks[k].answer);
        } else {
            p->state = asks[k].err == ERR_UNKNOWN ? CLUSTER_STATUS_DOWN
                                                  : silent_state(c, topology_name(t, asks[k].to));
        }
    }

    free(asks);
    cluster_status_total(t, ret);

    if (t->cti.drives_n > 0) {
        struct msg_op_agent *agents = status_poll_all_agents(o, ret, &n);
        cluster_status_add_driven(t, agents, n, ret);
        free(agents);
    }
}

/* The rows of a paged list that have been received so far. */
struct pages {
    void *rows;
    uint32_t n;
    uint32_t cursor;                /* of the next page */
    char after_key[CONFIG_KEY_LEN]; /* the same for forwards and settings */
    bool last;                      /* the last page has been received */
    bool whole;                     /* ask the node to keep a copy for the later pages */
    uint64_t copy;                  /* the one that it keeps; 0: none */
    bool mixed;                     /* the pages are of several indexes */
    uint64_t index;
    enum reason reason;
};

static void take_index(struct pages *p, uint64_t index, uint64_t copy)
{
    p->mixed = p->mixed || (p->n > 0 && index != p->index);
    p->index = index;
    p->copy = copy;
}

static enum err take_page(struct pages *p, const struct msg *m)
{
    if (m->kind == MSG_OP_DEVICES) {
        const struct msg_op_devices *d = &m->op_devices;
        take_index(p, d->index, d->copy);
        p->rows = memory_append(p->rows, &p->n, d->rows, d->rows_n, sizeof d->rows[0]);
        if (d->rows_n > 0) {
            p->cursor = d->rows[d->rows_n - 1].device.v;
        }
        p->last = d->last || d->rows_n == 0;
        p->reason = (enum reason)d->reason;
        return p->reason == REASON_NONE ? ERR_OK : ERR_REFUSED;
    }

    if (m->kind == MSG_OP_TEXTS) {
        const struct msg_op_texts *t = &m->op_texts;
        take_index(p, t->index, t->copy);
        p->rows = memory_append(p->rows, &p->n, t->rows, t->rows_n, sizeof t->rows[0]);
        if (t->rows_n > 0) {
            snprintf(p->after_key, sizeof p->after_key, "%s", t->rows[t->rows_n - 1].key);
        }
        p->last = t->last || t->rows_n == 0;
        p->reason = (enum reason)t->reason;
        return p->reason == REASON_NONE ? ERR_OK : ERR_REFUSED;
    }

    if (m->kind == MSG_OP_CALLS) {
        const struct msg_op_calls *c = &m->op_calls;
        p->rows = memory_append(p->rows, &p->n, c->rows, c->rows_n, sizeof c->rows[0]);
        p->cursor = p->n;
        p->last = c->last || c->rows_n == 0;
        return ERR_OK;
    }

    if (m->kind == MSG_OP_AGENTS) {
        const struct msg_op_agents *a = &m->op_agents;
        p->rows = memory_append(p->rows, &p->n, a->rows, a->rows_n, sizeof a->rows[0]);
        if (a->rows_n > 0) {
            p->cursor = a->rows[a->rows_n - 1].agent.v;
        }
        p->last = a->last || a->rows_n == 0;
        return ERR_OK;
    }
    return ERR_INVALID;
}

static uint32_t read_wait_ms(const struct operator_client *o, bool linearizable)
{
    /* A node without a majority refuses a linearizable read only after retrying for this long. */
    uint32_t patience_ms = (uint32_t)(operator_topology(o)->timers.node_down_after.us / 1000) *
                           TOPOLOGY_GIVE_UP_FACTOR;
    return PAGE_WAIT_MS + (linearizable ? patience_ms : 0);
}

static void drop_rows(struct pages *p)
{
    free(p->rows);
    p->rows = NULL;
    p->n = 0;
}

/* An error drops all rows. */
static enum err ask_page(struct operator_client *o, struct proc_id who, enum op_list what,
                         bool linearizable, struct pages *p)
{
    struct msg question; /* an initializer would clear the whole union */
    question.kind = MSG_OP_LIST;
    question.correlation = 0;
    question.op_list = (struct msg_op_list){.what = (uint32_t)what,
                                            .after = p->cursor,
                                            .linearizable = linearizable,
                                            .most = p->whole && p->n == 0 ? UINT32_MAX : 0,
                                            .copy = p->copy};
    snprintf(question.op_list.after_key, sizeof question.op_list.after_key, "%s", p->after_key);

    const struct operator_ask *ask =
        operator_ask_one(o, who, &question, read_wait_ms(o, linearizable));
    const enum err err = ask->err != ERR_OK ? ask->err : take_page(p, &ask->answer);
    if (err != ERR_OK) {
        drop_rows(p);
    }
    return err;
}

/* Each page is as the process has it when it answers. That is good enough to count rows. */
static enum err list(struct operator_client *o, struct proc_id who, enum op_list what,
                     struct pages *p)
{
    for (uint32_t page = 0; page < PAGES_MAX && !p->last; page++) {
        TRY(ask_page(o, who, what, false, p));
    }
    return ERR_OK;
}

/* A table of the registry at one index. A node without room for a copy answers each page from its
 * present state, so begin again if that has changed. ERR_FULL: it changed during each try. */
static enum err list_at_one_index(struct operator_client *o, struct proc_id node, enum op_list what,
                                  bool linearizable, struct pages *p)
{
    /* In an island, the local rows of devices show claims that are not committed. */
    const bool local_is_committed =
        what != OP_LIST_DEVICES || !topology_has_islands(operator_topology(o));

    for (uint32_t tries = 0; tries < LIST_TRIES; tries++) {
        *p = (struct pages){.whole = true};
        TRY(ask_page(o, node, what, linearizable, p));

        /* The node now has every write from before this read, so local pages are as good. They
         * wait for no leader, which leaves little time for a change between them. */
        if (linearizable && !p->last && p->copy == 0 && local_is_committed) {
            linearizable = false;
            drop_rows(p);
            continue;
        }

        for (uint32_t page = 1; page < PAGES_MAX && !p->last && !p->mixed; page++) {
            TRY(ask_page(o, node, what, linearizable, p));
        }
        if (!p->mixed) {
            return ERR_OK;
        }
        drop_rows(p);
    }
    return ERR_FULL;
}

enum err status_poll_devices(struct operator_client *o, struct proc_id node, bool linearizable,
                             struct msg_op_device **ret_rows, uint32_t *ret_n, uint64_t *ret_index,
                             enum reason *ret_reason)
{
    struct pages p = {0};
    enum err err = list_at_one_index(o, node, OP_LIST_DEVICES, linearizable, &p);
    *ret_reason = p.reason;
    *ret_index = p.index;
    *ret_rows = p.rows;
    *ret_n = p.n;
    return err;
}

enum err status_poll_places(struct operator_client *o, struct proc_id who,
                            struct msg_op_device **ret_rows, uint32_t *ret_n)
{
    struct pages p = {0};
    enum err err = list(o, who, OP_LIST_DEVICES, &p);
    *ret_rows = p.rows;
    *ret_n = p.n;
    return err;
}

static enum err read_text(struct operator_client *o, const struct status_poll_read *read,
                          struct pages *p)
{
    struct msg question = {.kind = MSG_OP_COMMAND,
                           .op_command = {.verb = OP_VERB_READ, .local = !read->linearizable}};
    struct msg_op_command *c = &question.op_command;
    if (read->table == OP_LIST_FORWARDS) {
        snprintf(c->number, sizeof c->number, "%s", read->key);
    } else {
        snprintf(c->text, sizeof c->text, "%s", read->key);
    }

    const struct operator_ask *ask =
        operator_ask_one(o, read->node, &question, read_wait_ms(o, read->linearizable));
    const struct msg_op_done *done = &ask->answer.op_done;
    TRY(ask->err);

    p->index = done->value;
    p->reason = (enum reason)done->reason;
    if (p->reason != REASON_NONE) {
        return ERR_REFUSED;
    }

    struct msg_op_text row;
    snprintf(row.key, sizeof row.key, "%s", read->key);
    snprintf(row.value, sizeof row.value, "%.*s", (int)sizeof row.value - 1, done->text);
    p->rows = memory_append(NULL, &p->n, &row, row.value[0] != '\0' ? 1 : 0, sizeof row);
    return ERR_OK;
}

enum err status_poll_texts(struct operator_client *o, struct status_poll_read *read)
{
    struct pages p = {0};
    const enum err err =
        read->key != NULL ? read_text(o, read, &p)
                          : list_at_one_index(o, read->node, read->table, read->linearizable, &p);
    read->reason = p.reason;
    read->index = p.index;
    read->rows = p.rows;
    read->n = p.n;
    return err;
}

enum err status_poll_calls(struct operator_client *o, struct proc_id who,
                           struct msg_op_call **ret_rows, uint32_t *ret_n)
{
    struct pages p = {0};
    enum err err = list(o, who, OP_LIST_CALLS, &p);
    *ret_rows = p.rows;
    *ret_n = p.n;
    return err;
}

enum err status_poll_agents(struct operator_client *o, struct proc_id who,
                            struct msg_op_agent **ret_rows, uint32_t *ret_n)
{
    struct pages p = {0};
    enum err err = list(o, who, OP_LIST_AGENTS, &p);
    *ret_rows = p.rows;
    *ret_n = p.n;
    return err;
}

/* Concatenate the calls of all fleets, or the agents of all active PG sides. */
static void *list_all(struct operator_client *o, const struct cluster_status *s, enum op_list what,
                      size_t size, uint32_t *ret_n)
{
    const struct topology *t = operator_topology(o);
    void *rows = NULL;
    *ret_n = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        struct pages p = {0};
        bool keeps = what == OP_LIST_CALLS ? t->procs[i].kind == PROC_FLEET
                                           : t->procs[i].kind == PROC_PG && s->procs[i].pg.active;
        if (keeps && s->procs[i].state == CLUSTER_STATUS_UP &&
            list(o, (struct proc_id){(uint16_t)(i + 1)}, what, &p) == ERR_OK) {
            rows = memory_append(rows, ret_n, p.rows, p.n, size);
            free(p.rows);
        }
    }
    return rows;
}

/* Append the legs of a node's SIP devices. */
static struct msg_op_call *add_sip_legs(struct operator_client *o, struct proc_id node,
                                        struct msg_op_call *rows, uint32_t *n)
{
    struct msg_op_call *legs = NULL;
    uint32_t legs_n = 0;
    uint32_t kept = 0;
    err_ignore(status_poll_calls(o, node, &legs, &legs_n),
               "a node that does not reply adds no legs");

    for (uint32_t i = 0; i < legs_n; i++) {
        struct device_info info;
        if (topology_device_place(operator_topology(o), legs[i].device, &info) && info.sip) {
            legs[kept++] = legs[i];
        }
    }

    rows = memory_append(rows, n, legs, kept, sizeof legs[0]);
    free(legs);
    return rows;
}

struct msg_op_call *status_poll_all_calls(struct operator_client *o, const struct cluster_status *s,
                                          uint32_t *ret_n)
{
    const struct topology *t = operator_topology(o);
    struct msg_op_call *rows = list_all(o, s, OP_LIST_CALLS, sizeof rows[0], ret_n);

    for (uint16_t v = 1; t->sip_n > 0 && v <= t->procs_n; v++) {
        if (s->procs[v - 1].state == CLUSTER_STATUS_UP && s->procs[v - 1].node.callmanager) {
            rows = add_sip_legs(o, (struct proc_id){v}, rows, ret_n);
        }
    }
    return rows;
}

struct msg_op_agent *status_poll_all_agents(struct operator_client *o,
                                            const struct cluster_status *s, uint32_t *ret_n)
{
    return list_all(o, s, OP_LIST_AGENTS, sizeof(struct msg_op_agent), ret_n);
}

static void add_islands(struct operator_client *o, const struct topology *t,
                        const struct cluster_status *s, struct pages *devices)
{
    for (struct proc_id node = {1}; node.v <= t->procs_n; node.v++) {
        struct pages theirs = {0};
        if (cluster_status_may_add(s, t, node, devices->rows, devices->n) &&
            list(o, node, OP_LIST_DEVICES, &theirs) == ERR_OK && theirs.n == devices->n) {
            cluster_status_add_island(devices->rows, theirs.rows, theirs.n, node);
        }
        free(theirs.rows);
    }
}

/* Take back the registrations that the devices of this fleet know nothing of. Both lists are in the
 * order of the devices. */
static void drop_unacknowledged(struct operator_client *o, struct proc_id fleet,
                                struct pages *devices)
{
    struct pages own = {0};
    err_ignore(list(o, fleet, OP_LIST_DEVICES, &own), "the registry's word then stands");

    struct msg_op_device *rows = devices->rows;
    const struct msg_op_device *seen = own.rows;
    for (uint32_t i = 0, k = 0; i < devices->n && k < own.n; i++) {
        if (device_id_eq(rows[i].device, seen[k].device)) {
            if (rows[i].state == DEVICE_STATE_REGISTERED) {
                rows[i].state = seen[k].state;
            }
            k++;
        }
    }
    free(own.rows);
}

static enum err count_homes(struct operator_client *o, const struct cluster *c,
                            const struct cluster_status *s, bool acknowledged,
                            struct cluster_status_homes *ret)
{
    const struct topology *t = &c->topology;
    struct pages devices = {0};
    cluster_status_no_homes(t, ret);
    struct proc_id node = cluster_status_node(s, t);
    if (!proc_id_some(node)) {
        return ERR_STATE;
    }

    enum err err = list(o, node, OP_LIST_DEVICES, &devices);
    if (err != ERR_OK) {
        return err;
    }

    add_islands(o, t, s, &devices);
    for (struct proc_id id = {1}; acknowledged && id.v <= t->procs_n; id.v++) {
        const struct msg_op_fleet_status *f = &s->procs[id.v - 1].fleet;
        if (f->phones_registered + f->gateways_registered < f->phones + f->gateways) {
            drop_unacknowledged(o, id, &devices);
        }
    }
    cluster_status_count_homes(s, t, devices.rows, devices.n, devices.index, NULL, ret);

    if (cluster_status_away(ret) > 0 || ret->sip_registered > 0 || ret->sip_trunks > 0) {
        bool busy[DEVICES_MAX + 1] = {false}; /* a fleet reports a call leg on the device */
        uint32_t n = 0;
        struct msg_op_call *calls = status_poll_all_calls(o, s, &n);
        for (uint32_t i = 0; i < n; i++) {
            busy[calls[i].device.v <= DEVICES_MAX ? calls[i].device.v : 0] = true;
        }
        cluster_status_count_homes(s, t, devices.rows, devices.n, devices.index, busy, ret);
        cluster_status_count_sip_calls(t, calls, n, ret);
        free(calls);
    }

    free(devices.rows);
    return ERR_OK;
}

enum err status_poll_homes(struct operator_client *o, const struct cluster *c,
                           const struct cluster_status *s, struct cluster_status_homes *ret)
{
    return count_homes(o, c, s, false, ret);
}

enum err status_poll_acknowledged_homes(struct operator_client *o, const struct cluster *c,
                                        const struct cluster_status *s,
                                        struct cluster_status_homes *ret)
{
    return count_homes(o, c, s, true, ret);
}
