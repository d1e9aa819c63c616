#include "node/process/node_op.h"

#include "node/base/config.h"
#include "node/base/minmax.h"
#include "node/base/plant.h"
#include "node/base/proc_set.h"
#include "node/base/valid.h"
#include "node/base/workload_key.h"
#include "node/replica/replica_handover.h"
#include "node/replica/replica_members.h"
#include "node/replica/replica_progress.h"
#include "node/replica/replica_rejoin.h"
#include "proto/time_out.h"

#include <stdio.h>
#include <string.h>

static struct msg *answer(struct node *n, enum msg_kind kind)
{
    n->out.kind = kind;
    n->out.correlation = 0;
    return &n->out;
}

static void done(struct node *n, struct proc_id peer, uint64_t id, enum reason reason,
                 uint64_t value, const char *text)
{
    struct msg *m = answer(n, MSG_OP_DONE);
    m->op_done = (struct msg_op_done){.id = id, .reason = reason, .value = value};
    snprintf(m->op_done.text, sizeof m->op_done.text, "%s", text);
    world_send(n->config.world, LINK_OPERATOR, peer, m);
}

/* ---- Pending operations ---- */

static struct node_operation *wait_for(struct node *n, struct proc_id peer, uint64_t id)
{
    for (uint32_t i = 0; i < NODE_OPERATIONS_MAX; i++) {
        struct node_operation *o = &n->operations[i];
        if (!o->used) {
            n->operations_n = max(n->operations_n, i + 1);
            *o = (struct node_operation){.used = true,
                                         .peer = peer,
                                         .id = id,
                                         .ticket = ++n->tickets,
                                         .until = INSTANT_NEVER};
            return o;
        }
    }
    return NULL;
}

/* Begin a linearizable read, which ends in node_op_read. false: too many are pending. */
static bool wait_for_read(struct node *n, const struct node_operation *o)
{
    if (member_read(&n->member, n->now, o->ticket) != ERR_OK) {
        return false;
    }

    n->reads[(n->reads_first + n->reads_n++) % MEMBER_READS_MAX] = *o;
    return true;
}

static void trace_refused(const struct node *n, enum reason reason, const char *text)
{
    if (workload_key_is_load(text)) {
        return;
    }

    struct event e = {.kind = EVENT_WRITE_REFUSED, .reason = reason};
    snprintf(e.text, sizeof e.text, "%s", text);
    world_trace(n->config.world, &e);
}

/* The workload logs its requests itself. Other clients of forwards, such as the command, keep no
 * log, so the node is their witness. */
static void trace_forward(const struct node *n, const struct node_operation *o, struct event e,
                          const char *found_or_null)
{
    if (o->table != COMMAND_FORWARD || workload_key_is(o->text)) {
        return;
    }

    e.value = (int64_t)o->ticket;
    if (found_or_null != NULL) {
        snprintf(e.text, sizeof e.text, "%.*s=%.*s", NUMBER_LEN - 1, o->text, NUMBER_LEN - 1,
                 found_or_null);
    } else {
        snprintf(e.text, sizeof e.text, "%s", o->text);
    }
    world_trace(n->config.world, &e);
}

void node_op_result(struct node *n, uint64_t tag, enum reason reason, uint64_t index)
{
    struct node_operation *o = &n->writes[valid_index(tag, n->writes_n)];
    ASSERT(o->used);
    o->used = false;
    n->free_writes[n->free_writes_n++] = (uint32_t)tag;

    const struct event answered = {
        .kind = EVENT_FORWARD_ANSWERED, .reason = reason, .epoch = (uint32_t)index};
    trace_forward(n, o, answered, NULL);

    if (reason == REASON_NONE) {
        done(n, o->peer, o->id, reason, index, o->was);
    } else {
        trace_refused(n, reason, o->text);
        done(n, o->peer, o->id, reason, index, reason_meaning(reason));
    }
}

static void check_transfer(struct node *n, struct node_operation *o)
{
    const struct replica *r = member_replica(&n->member);
    bool leads = proc_id_eq(replica_leader(r), o->transferee);
    if (!leads && !instant_reached(n->now, o->until)) {
        /* libraft abandons a transfer after one election timeout: retry while the target
         * answers. */
        if (proc_set_has(replica_progress_heard(r), o->transferee)) {
            err_ignore(replica_handover_begin(&n->member.replica, o->transferee, RAFT_CAUSE_AGAIN),
                       "only a hand-over that libraft gave up begins again");
        }
        n->transferring = true;
        return;
    }

    o->used = false;
    if (leads) {
        done(n, o->peer, o->id, REASON_NONE, replica_term(r), "");
    } else {
        done(n, o->peer, o->id, REASON_TIMEOUT, replica_term(r),
             "it did not take over in time; the leader stayed, or another one was elected");
    }
}

static void check_service_start(struct node *n, struct node_operation *o)
{
    const struct node_service *s = &n->services[o->service];
    const struct registry *shown = o->service == SERVICE_CALLMANAGER ? node_view(n) : &n->registry;
    const struct registry_node *r = registry_node(shown, n->config.self);
    bool registered = r != NULL && r->service_up[o->service] &&
                      incarnation_eq(r->service[o->service], s->incarnation);
    if (!registered && s->up && !instant_reached(n->now, o->until)) {
        return;
    }

    /* A node that is cut off cannot tell the registry, and its service runs all the same. */
    o->used = false;
    if (s->up || n->spare) {
        done(n, o->peer, o->id, REASON_NONE, s->incarnation.v, "");
    } else {
        done(n, o->peer, o->id, REASON_TIMEOUT, s->incarnation.v, "it started, and ended again");
    }
}

void node_op_check(struct node *n)
{
    n->transferring = false;
    for (uint32_t i = 0; i < n->operations_n; i++) {
        struct node_operation *o = &n->operations[i];
        if (o->used && proc_id_some(o->transferee)) {
            check_transfer(n, o);
        } else if (o->used && o->service != SERVICE_NONE) {
            check_service_start(n, o);
        }
    }
}

struct instant node_op_deadline(const struct node *n)
{
    struct instant next = INSTANT_NEVER;
    for (uint32_t i = 0; i < n->operations_n; i++) {
        if (n->operations[i].used) {
            next = instant_min(next, n->operations[i].until);
        }
    }
    return next;
}

/* ---- Status ---- */

void node_op_status(const struct node *n, struct msg_op_node_status *ret)
{
    const struct replica *r = member_replica(&n->member);
    const struct callmanager *cm = &n->callmanager;
    struct msg_op_node_status s = {.raft = replica_state(r),
                                   .leader = replica_leader(r),
                                   .term = replica_term(r),
                                   .commit = replica_committed(r),
                                   .applied = replica_applied(r),
                                   .last = replica_last(r),
                                   .snapshot = replica_snapshot(r),
                                   .hash = registry_hash(&n->registry),
                                   .callmanager = n->services[SERVICE_CALLMANAGER].up,
                                   .ctimanager = n->services[SERVICE_CTIMANAGER].up,
                                   .callmanager_inc = n->services[SERVICE_CALLMANAGER].incarnation,
                                   .ctimanager_inc = n->services[SERVICE_CTIMANAGER].incarnation,
                                   .lease = member_has_lease(&n->member, n->now),
                                   .phones = callmanager_devices(cm, DEVICE_KIND_PHONE),
                                   .gateways = callmanager_devices(cm, DEVICE_KIND_GATEWAY),
                                   .route_points = callmanager_devices(cm, DEVICE_KIND_ROUTE_POINT),
                                   .calls = callmanager_calls(cm),
                                   .devices = registry_devices(&n->registry),
                                   .abstains = replica_rejoin_abstains(r)};

    const char *fallback = registry_config(&n->registry, "fallback");
    snprintf(s.fallback, sizeof s.fallback, "%s", fallback != NULL ? fallback : "");

    const struct members members =
        members_with(replica_members(r), n->config.self, replica_members_own(r));
    s.voters = members.voters;
    s.standbys = members.standbys;
    s.followers_n = replica_progress_list(r, s.followers);

    /* A row, because an older command would reject a new field. */
    ASSERT(s.followers_n < MAX_op_follower);
    s.followers[s.followers_n++] =
        (struct msg_op_follower){.node = n->config.self, .match = replica_stored(r)};

    for (uint32_t v = 1; v <= s.devices; v++) {
        s.registered += proc_id_some(registry_owner(&n->registry, (struct device_id){v}));
    }
    if (n->config.memory_kib != NULL) {
        s.rss_kib = n->config.memory_kib();
    }

    *ret = s;
}

static void status(struct node *n, struct proc_id peer, uint64_t id)
{
    struct msg *m = answer(n, MSG_OP_NODE_STATUS);
    node_op_status(n, &m->op_node_status);
    m->op_node_status.id = id;
    world_send(n->config.world, LINK_OPERATOR, peer, m);
}

/* ---- Lists ---- */

/* With `local`, the row is as this node sees it: in an island, by the claims that reach it. */
static struct msg_op_device device_row(const struct node *n, struct device_id id, bool local)
{
    const struct registry_device *d = registry_device(&n->registry, id);
    struct msg_op_device row = {.device = id,
                                .kind = d->kind,
                                .node = d->owner,
                                .epoch = d->epoch,
                                .state = d->state,
                                .since_us = n->changed[id.v].us};
    if (!local || !n->island.serving) {
        return row;
    }

    const struct registry_device *seen = registry_device(node_view(n), id);
    row.provisional = island_is_provisional(&n->island, id);
    if (row.provisional || (proc_id_some(d->owner) && !proc_id_some(seen->owner))) {
        row.node = seen->owner;
        row.state = seen->state;
    }
    return row;
}

/* The id of a new copy of all devices; 0 if there is no room for one. */
static uint64_t copy_devices(struct node *n, uint64_t index, bool local)
{
    struct list_copy *c =
        list_copies_begin(&n->copies, n->now, n->config.incarnation, OP_LIST_DEVICES, index);
    if (c == NULL) {
        return 0;
    }

    for (; c->n < registry_devices(&n->registry); c->n++) {
        c->devices[c->n] = device_row(n, (struct device_id){c->n + 1}, local);
    }
    return c->id;
}

static void send_devices(struct node *n, struct proc_id peer, uint64_t id, uint32_t after,
                         uint32_t most, uint64_t index, bool local)
{
    struct msg *m = answer(n, MSG_OP_DEVICES);
    struct msg_op_devices *page = &m->op_devices;
    uint32_t total = registry_devices(&n->registry);
    page->id = id;
    page->index = index;
    page->reason = REASON_NONE;
    page->rows_n = 0;

    uint32_t v = min(after, total) + 1;
    uint32_t room = MAX_op_device;
    if (most > 0) {
        room = min(most, room);
    }
    for (; v <= total && page->rows_n < room; v++) {
        page->rows[page->rows_n++] = device_row(n, (struct device_id){v}, local);
    }
    page->last = v > total;
    page->copy = !page->last && most > MAX_op_device ? copy_devices(n, index, local) : 0;

    world_send(n->config.world, LINK_OPERATOR, peer, m);
}

static void refuse_devices(struct node *n, struct proc_id peer, uint64_t id, enum reason reason)
{
    struct msg *m = answer(n, MSG_OP_DEVICES);
    m->op_devices.id = id;
    m->op_devices.index = registry_applied(&n->registry);
    m->op_devices.last = true;
    m->op_devices.copy = 0;
    m->op_devices.reason = reason;
    m->op_devices.rows_n = 0;
    world_send(n->config.world, LINK_OPERATOR, peer, m);
}

static void send_text(struct node *n, const struct node_operation *o, enum reason reason,
                      uint64_t index, bool local)
{
    struct event e = {.kind = EVENT_FORWARD_READ_ANSWERED, .reason = reason, .value2 = local};
    if (reason != REASON_NONE) {
        trace_forward(n, o, e, NULL);
        done(n, o->peer, o->id, reason, 0, reason_meaning(reason));
        return;
    }

    const char *text = o->table == COMMAND_FORWARD ? registry_forward(&n->registry, o->text)
                                                   : registry_config(&n->registry, o->text);
    if (text == NULL) {
        text = "";
    }

    e.epoch = (uint32_t)index;
    trace_forward(n, o, e, text);
    done(n, o->peer, o->id, reason, index, text);
}

/* As copy_devices, for the forwards or settings that follow this page. */
static uint64_t copy_texts(struct node *n, enum command table, const struct msg_op_texts *first)
{
    const enum op_list what = table == COMMAND_FORWARD ? OP_LIST_FORWARDS : OP_LIST_SETTINGS;
    struct list_copy *c =
        list_copies_begin(&n->copies, n->now, n->config.incarnation, what, first->index);
    if (c == NULL) {
        return 0;
    }

    for (struct msg_op_texts page = *first; !page.last; c->n += page.rows_n) {
        char after[sizeof page.rows[0].key];
        memcpy(after, page.rows[page.rows_n - 1].key, sizeof after);
        registry_texts(&n->registry, table, after, &page);
        memcpy(c->texts + c->n, page.rows, page.rows_n * sizeof page.rows[0]);
    }
    return c->id;
}

static void send_texts(struct node *n, const struct node_operation *o, enum reason reason,
                       uint64_t index)
{
    struct msg *m = answer(n, MSG_OP_TEXTS);
    struct msg_op_texts *page = &m->op_texts;
    page->id = o->id;
    page->index = index;
    page->reason = reason;
    page->last = true;
    page->rows_n = 0;

    if (reason == REASON_NONE) {
        registry_texts(&n->registry, o->table, o->text, page);
    }
    page->copy = !page->last && o->most > MAX_op_text ? copy_texts(n, o->table, page) : 0;
    world_send(n->config.world, LINK_OPERATOR, o->peer, m);
}

static void answer_read(struct node *n, const struct node_operation *o, enum reason reason,
                        uint64_t index, bool local)
{
    if (o->lists) {
        send_texts(n, o, reason, index);
    } else {
        send_text(n, o, reason, index, local);
    }
}

/* Read one forward or setting, or a page of them. `wanted` says who asks for what. */
static void begin_read(struct node *n, struct node_operation wanted, bool local)
{
    wanted.ticket = ++n->tickets;
    if (!wanted.lists) {
        trace_forward(n, &wanted, (struct event){.kind = EVENT_FORWARD_READ_ASKED, .value2 = local},
                      NULL);
    }

    if (n->spare) {
        answer_read(n, &wanted, REASON_NOT_MEMBER, 0, local);
        return;
    }
    if (local) {
        answer_read(n, &wanted, REASON_NONE, registry_applied(&n->registry), true);
        return;
    }
    if (!wait_for_read(n, &wanted)) {
        answer_read(n, &wanted, REASON_FULL, 0, false);
    }
}

static void read_text(struct node *n, struct proc_id peer, const struct msg_op_command *c)
{
    const bool forward = c->number[0] != '\0';
    struct node_operation wanted = {
        .peer = peer, .id = c->id, .table = forward ? COMMAND_FORWARD : COMMAND_CONFIG};
    snprintf(wanted.text, sizeof wanted.text, "%s", forward ? c->number : c->text);
    begin_read(n, wanted, c->local);
}

static void list_texts(struct node *n, struct proc_id peer, const struct msg_op_list *l)
{
    struct node_operation wanted = {.peer = peer,
                                    .id = l->id,
                                    .table = l->what == OP_LIST_FORWARDS ? COMMAND_FORWARD
                                                                         : COMMAND_CONFIG,
                                    .most = l->most,
                                    .lists = true};
    snprintf(wanted.text, sizeof wanted.text, "%s", l->after_key);
    begin_read(n, wanted, !l->linearizable);
}

void node_op_read(struct node *n, uint64_t ticket, enum reason reason, uint64_t index)
{
    const struct node_operation *o = &n->reads[n->reads_first];
    ASSERT(n->reads_n > 0);
    ASSERT(o->ticket == ticket);
    n->reads_n--;
    n->reads_first = n->reads_n > 0 ? (n->reads_first + 1) % MEMBER_READS_MAX : 0;

    /* The node may have applied more than the read had to wait for, and answers with that. */
    if (reason == REASON_NONE) {
        index = max(index, registry_applied(&n->registry));
    }

    if (o->table != COMMAND_NONE) {
        answer_read(n, o, reason, index, false);
    } else if (reason == REASON_NONE) {
        send_devices(n, o->peer, o->id, o->after, o->most, index, false);
    } else {
        refuse_devices(n, o->peer, o->id, reason);
    }
}

static void list(struct node *n, struct proc_id peer, const struct msg_op_list *l)
{
    if (list_copies_page(&n->copies, n->now, l, &n->out)) {
        world_send(n->config.world, LINK_OPERATOR, peer, &n->out);
    } else if (l->what == OP_LIST_CALLS) {
        struct msg *m = answer(n, MSG_OP_CALLS);
        m->op_calls.id = l->id;
        m->op_calls.rows_n = callmanager_legs(&n->callmanager, n->now, l->after, MAX_op_call,
                                              m->op_calls.rows, &m->op_calls.last);
        world_send(n->config.world, LINK_OPERATOR, peer, m);
    } else if (l->what == OP_LIST_FORWARDS || l->what == OP_LIST_SETTINGS) {
        list_texts(n, peer, l);
    } else if (l->what != OP_LIST_DEVICES) {
        done(n, peer, l->id, REASON_BAD_REQUEST, 0, "a node has no such list");
    } else if (!l->linearizable || PLANTED(STALE_READ)) {
        send_devices(n, peer, l->id, l->after, l->most, registry_applied(&n->registry), true);
    } else if (n->spare) {
        refuse_devices(n, peer, l->id, REASON_NOT_MEMBER);
    } else {
        const struct node_operation o = {
            .peer = peer, .id = l->id, .ticket = ++n->tickets, .after = l->after, .most = l->most};
        if (!wait_for_read(n, &o)) {
            refuse_devices(n, peer, l->id, REASON_FULL);
        }
    }
}

static void read_log(struct node *n, struct proc_id peer, const struct msg_op_log_read *request)
{
    struct msg *m = answer(n, MSG_OP_LOG);
    memset(&m->op_log, 0, sizeof m->op_log);
    m->op_log.id = request->id;
    member_read_log(&n->member, request->after, request->skip, &m->op_log);
    world_send(n->config.world, LINK_OPERATOR, peer, m);
}

/* ---- Commands ---- */

static void transfer(struct node *n, struct proc_id peer, const struct msg_op_transfer *request)
{
    struct node_operation *o = wait_for(n, peer, request->id);
    if (o == NULL) {
        done(n, peer, request->id, REASON_FULL, 0, reason_meaning(REASON_FULL));
        return;
    }

    enum err err = member_transfer(&n->member, request->to);
    if (err != ERR_OK) {
        o->used = false;
        if (err == ERR_INVALID) {
            done(n, peer, request->id, REASON_BAD_REQUEST, 0,
                 "the target is not another voter of the cluster");
        } else {
            done(n, peer, request->id, REASON_BAD_STATE, 0,
                 "this node is not the leader, or is already handing over");
        }
        return;
    }

    struct duration wait = {n->config.topology->timers.raft_election.us * NODE_TRANSFER_TERMS};
    o->transferee = request->to;
    o->until = instant_add(n->now, wait);
    n->transferring = true;
}

/* Propose an operator's write. `was` is the value that it replaces, or NULL if there is none. */
static void propose(struct node *n, struct proc_id peer, uint64_t id,
                    const struct msg_command *command, const char *text, const char *was)
{
    if (n->free_writes_n == 0 && n->writes_n == NODE_WRITES_MAX) {
        trace_refused(n, REASON_FULL, text);
        done(n, peer, id, REASON_FULL, 0, reason_meaning(REASON_FULL));
        return;
    }

    const uint32_t tag = n->free_writes_n > 0 ? n->free_writes[--n->free_writes_n] : n->writes_n++;
    struct node_operation *o = &n->writes[tag];
    *o = (struct node_operation){.used = true,
                                 .peer = peer,
                                 .id = id,
                                 .ticket = ++n->tickets,
                                 .table = (enum command)command->kind};
    snprintf(o->text, sizeof o->text, "%s", text);
    snprintf(o->was, sizeof o->was, "%s", was != NULL ? was : "");
    trace_forward(n, o, (struct event){.kind = EVENT_FORWARD_ASKED}, NULL);

    if (node_propose(n, command, tag) != ERR_OK) {
        node_op_result(n, tag, REASON_FULL, 0);
    }
}

static void configure(struct node *n, struct proc_id peer, const struct msg_op_command *c)
{
    struct proc_id publisher = topology_publisher(n->config.topology);
    if (!proc_id_eq(publisher, n->config.self)) {
        char text[sizeof n->out.op_done.text];
        snprintf(text, sizeof text, "configuration is written on %s only",
                 topology_name(n->config.topology, publisher));
        trace_refused(n, REASON_NOT_PUBLISHER, c->text);
        done(n, peer, c->id, REASON_NOT_PUBLISHER, 0, text);
        return;
    }

    const char *complaint = config_problem(n->config.topology, c->text);
    if (complaint != NULL) {
        done(n, peer, c->id, REASON_BAD_REQUEST, 0, complaint);
        return;
    }

    char key[CONFIG_KEY_LEN];
    snprintf(key, sizeof key, "%.*s", (int)strcspn(c->text, "="), c->text);
    struct msg_command command = {.kind = COMMAND_CONFIG};
    snprintf(command.text, sizeof command.text, "%s", c->text);
    propose(n, peer, c->id, &command, c->text, registry_config(&n->registry, key));
}

static void forward(struct node *n, struct proc_id peer, const struct msg_op_command *c)
{
    struct msg_command command = {.kind = COMMAND_FORWARD};
    snprintf(command.number, sizeof command.number, "%s", c->number);
    snprintf(command.text, sizeof command.text, "%s", c->to);

    char text[EVENT_TEXT_LEN];
    snprintf(text, sizeof text, "%s=%s", c->number, c->to);
    propose(n, peer, c->id, &command, text, registry_forward(&n->registry, c->number));
}

static void run_service_command(struct node *n, struct proc_id peer, const struct msg_op_command *c)
{
    if (c->service != SERVICE_CALLMANAGER && c->service != SERVICE_CTIMANAGER) {
        done(n, peer, c->id, REASON_BAD_REQUEST, 0, "which service?");
        return;
    }

    enum service service = (enum service)c->service;
    if (c->verb != OP_VERB_SERVICE_START) {
        bool ended = node_service_end(n, service, c->verb == OP_VERB_SERVICE_STOP);
        const uint64_t incarnation = n->services[service].incarnation.v;
        if (ended) {
            done(n, peer, c->id, REASON_NONE, incarnation, "");
        } else {
            done(n, peer, c->id, REASON_BAD_STATE, incarnation, "it is not running");
        }
        return;
    }

    struct node_operation *o = wait_for(n, peer, c->id);
    if (o == NULL) {
        done(n, peer, c->id, REASON_FULL, 0, reason_meaning(REASON_FULL));
    } else if (!n->services[service].up && n->services[service].starts + 1 == NODE_STARTS_MAX) {
        o->used = false;
        done(n, peer, c->id, REASON_FULL, 0, "it was started too often; restart the node");
    } else if (!node_service_start(n, service)) {
        o->used = false;
        done(n, peer, c->id, REASON_BAD_STATE, n->services[service].incarnation.v,
             "it is running already");
    } else {
        o->service = service;
        o->until = instant_add(n->now, duration_ms(NODE_START_LIMIT_MS));
    }
}

static void change_membership(struct node *n, struct proc_id peer, const struct msg_op_command *c)
{
    const struct proc_id node = topology_proc_named(n->config.topology, c->text);
    const char *why = "there is no such node or membership";
    enum reason reason = REASON_BAD_REQUEST;
    if (registry_node(&n->registry, node) != NULL && c->value < MEMBERSHIP_COUNT) {
        reason = replica_members_step(&n->member.replica, node, (enum membership)c->value, &why);
    }

    done(n, peer, c->id, reason, replica_members_committed(&n->member.replica), why);
}

/* When the leader's connection closes a voter campaigns anyway, so it only has to insist. */
static void time_out(struct node *n, struct proc_id peer, uint64_t id, enum time_out manner)
{
    if (manner == TIME_OUT_UNOPPOSED) {
        replica_ask_unopposed(&n->member.replica);
    }

    if (manner == TIME_OUT_WITH_LEADER) {
        replica_insist(&n->member.replica);
        done(n, peer, id, REASON_NONE, 0, "");
    } else if (manner == TIME_OUT_SILENCE) {
        replica_forget_leader(&n->member.replica);
        done(n, peer, id, REASON_NONE, 0, "");
    } else if (replica_time_out(&n->member.replica) == ERR_OK) {
        done(n, peer, id, REASON_NONE, 0, "");
    } else {
        done(n, peer, id, REASON_BAD_STATE, 0,
             "it has no election timer, because it leads or has no vote");
    }
}

static void hang_up(struct node *n, struct proc_id peer, const struct msg_op_command *c)
{
    const struct device_id phone = topology_number(n->config.topology, c->number);
    if (c->key != KEY_HANGUP || topology_sip_user(n->config.topology, phone)[0] == '\0') {
        done(n, peer, c->id, REASON_BAD_REQUEST, 0, "a node can only hang up a SIP phone");
        return;
    }

    const uint32_t calls = sip_call_hooks_hang_up(&n->sip_calls, n->now, phone);
    done(n, peer, c->id, REASON_NONE, calls, "");
}

static void run_command(struct node *n, struct proc_id peer, const struct msg_op_command *c)
{
    /* A spare runs no services. Whoever starts one may not have heard of the removal yet. */
    if (n->spare && c->verb == OP_VERB_SERVICE_START) {
        done(n, peer, c->id, REASON_NONE, 0, "");
        return;
    }
    if (n->spare && c->verb != OP_VERB_SHUTDOWN) {
        done(n, peer, c->id, REASON_NOT_MEMBER, 0, "");
        return;
    }

    switch ((enum op_verb)c->verb) {
    case OP_VERB_MEMBERSHIP:
        change_membership(n, peer, c);
        return;
    case OP_VERB_SNAPSHOT:
        replica_compact(&n->member.replica);
        done(n, peer, c->id, REASON_NONE, replica_applied(&n->member.replica), "");
        return;
    case OP_VERB_TIME_OUT:
        time_out(n, peer, c->id, (enum time_out)c->value);
        return;
    case OP_VERB_SERVICE_STOP:
    case OP_VERB_SERVICE_CRASH:
    case OP_VERB_SERVICE_START:
        run_service_command(n, peer, c);
        return;
    case OP_VERB_CONFIG_SET:
        configure(n, peer, c);
        return;
    case OP_VERB_FORWARD:
        forward(n, peer, c);
        return;
    case OP_VERB_READ:
        read_text(n, peer, c);
        return;
    case OP_VERB_PHONE:
        hang_up(n, peer, c);
        return;
    case OP_VERB_SHUTDOWN:
        done(n, peer, c->id, REASON_NONE, 0, "");
        n->ended = true;
        return;
    case OP_VERB_NONE:
    case OP_VERB_HAND_OVER:
    case OP_VERB_REGISTER:
    case OP_VERB_AGENT:
    case OP_VERB_TRAFFIC:
    case OP_VERB_ENTRY:
    case OP_VERB_LOOKUPS:
    case OP_VERB_WORKLOAD:
    case OP_VERB_COUNT:
        done(n, peer, c->id, REASON_BAD_REQUEST, 0, "a node does not know how to do that");
        return;
    }
    UNREACHABLE("every verb is listed");
}

bool node_op_is_batched(const struct msg *msg)
{
    return msg->kind == MSG_OP_COMMAND &&
           (msg->op_command.verb == OP_VERB_READ || msg->op_command.verb == OP_VERB_FORWARD);
}

void node_op_message(struct node *n, struct proc_id peer, const struct msg *msg)
{
    if (msg->kind == MSG_OP_STATUS) {
        status(n, peer, msg->op_status.id);
    } else if (msg->kind == MSG_OP_LIST) {
        list(n, peer, &msg->op_list);
    } else if (msg->kind == MSG_OP_COMMAND) {
        run_command(n, peer, &msg->op_command);
    } else if (msg->kind == MSG_OP_LOG_READ) {
        read_log(n, peer, &msg->op_log_read);
    } else if (msg->kind == MSG_OP_TRANSFER) {
        transfer(n, peer, &msg->op_transfer);
    }
}
