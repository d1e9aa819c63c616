#include "cluster/sim/sim_proc.h"

#include "cluster/sim/audit/audit.h"
#include "cluster/sim/sim_life.h"
#include "cluster/sim/sim_proc_parts.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/wiped.h"
#include "node/hub/turn.h"
#include "node/process/node.h"
#include "node/process/node_op.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LATE_US  50000
#define OPERATOR (PROCS_MAX + 1)

static int64_t true_now(const struct sim_proc *p)
{
    return p->shared->heap.now_us;
}

static struct instant now_of(void *context)
{
    struct sim_proc *p = context;
    if (p->now.true_us != true_now(p)) {
        p->now = (struct reading){true_now(p), sim_clock_now(&p->clock, true_now(p))};
    }
    return p->now.shown;
}

static int64_t true_time_of(struct sim_proc *p, struct instant deadline)
{
    if (p->deadline.shown.us != deadline.us) {
        p->deadline = (struct reading){sim_clock_true(&p->clock, deadline), deadline};
    }
    return p->deadline.true_us;
}

static int64_t wall_us(const struct sim_proc *p)
{
    return sim_clock_wall(&p->clock, true_now(p));
}

static int64_t wall_ms(void *context)
{
    return wall_us(context) / 1000;
}

/* -- Events. -- */

static void trace(void *context, const struct event *event)
{
    struct sim_proc *p = context;
    if (!p->alive) {
        return; /* the process is being torn down */
    }

    struct event e = *event;
    e.at.us = true_now(p);
    e.wall_us = wall_us(p);
    e.hlc = hlc_tick(&p->hlc, e.wall_us / 1000);
    e.proc = p->self;
    e.incarnation.v = p->starts;
    e.seq = ++p->event_seq;

    sim_history_event(&p->shared->history, &e);
    p->shared->traced(p->shared->context, &e);
}

static void log_leg(void *context, const struct leg_entry *leg)
{
    struct sim_proc *p = context;
    struct device_info device;
    bool known = topology_device(p->shared->topology, leg->device, &device);
    ASSERT(known);
    sim_history_leg(&p->shared->history, leg, device.number);
}

/* -- The wall clock. -- */

/* Returns its offset from the monotonic clock, for the roles. */
static int64_t read_wall_clock(struct sim_proc *p)
{
    const int64_t offset_us = wall_us(p) - p->turn.now.us;
    p->known_skew_us = p->clock.skew_us;
    sim_skews_step(&p->skews, (struct sim_skews_step){p->turn.now, offset_us, p->clock.skew_us});
    return offset_us;
}

/* As the real driver does before the first input of a turn. */
static void check_wall_clock(struct sim_proc *p)
{
    const int64_t by_us = p->clock.skew_us - p->known_skew_us;
    if (by_us == 0) {
        return;
    }

    const int64_t offset_us = read_wall_clock(p);
    trace(p, &(struct event){.kind = EVENT_CLOCK_STEPPED, .value = by_us});
    if (p->turn.process->wall != NULL) {
        p->turn.process->wall(p->turn.process->self, offset_us);
    }
}

/* -- What the hub asks of the network. -- */

static enum err ground_listen(void *context, enum link link, bool on)
{
    struct sim_proc *p = context;
    sim_net_listen(p->shared->net, p->self, link, on);
    return ERR_OK;
}

static enum err ground_dial(void *context, enum link link, struct proc_id peer)
{
    struct sim_proc *p = context;
    sim_net_dial(p->shared->net, p->self, peer, link);
    return ERR_OK;
}

static void ground_hang_up(void *context, enum link link, struct proc_id peer, bool linger)
{
    struct sim_proc *p = context;
    sim_net_hang_up(p->shared->net, p->self, peer, link, linger);
}

static enum err ground_send(void *context, enum link link, struct proc_id peer, bool dialled,
                            const char *, const struct codec_frame *frame)
{
    struct sim_proc *p = context;
    TRY(sim_net_send(p->shared->net, p->self, peer, link, dialled, frame));

    sim_proc_trace_sent(p, link, frame);
    return ERR_OK;
}

/* -- A turn. -- */

static bool run_raft(void *context)
{
    struct sim_proc *p = context;
    return sim_life_raft_turn(p->life, p->turn.now);
}

static void commit(void *context)
{
    struct sim_proc *p = context;
    sim_db_commit(p->store);
}

static void hand_over(struct sim_proc *p, enum link link, struct proc_id peer,
                      const struct msg *msg)
{
    const struct audit_input input = {p->self, peer, link, msg};

    sim_proc_trace_message(p, peer, msg);
    audit_received(p->shared->audit, &input, p->turn.now);
    p->turn.process->message(p->turn.process->self, p->turn.now, link, peer, msg);
    audit_handled(p->shared->audit, &input);
}

static void deliver(void *context, enum link link, struct proc_id peer, const struct msg *msg)
{
    struct sim_proc *p = context;
    if (link != LINK_MEMBER || !sim_traps_keep(&p->shared->traps, peer, p->self, msg)) {
        hand_over(p, link, peer, msg);
    }
}

static void deliver_media(void *context)
{
    struct sim_proc *p = context;
    struct media_report report;
    while (sim_media_report(p->shared->media, p->self, &report)) {
        p->turn.process->media(p->turn.process->self, p->turn.now, &report);
    }
}

static void deliver_stored(struct sim_proc *p)
{
    p->stored_waits = false;
    turn_stored(&p->turn, sim_db_settle(p->store, trace, p));
}

static void wake(void *self, void *data, uint64_t number);

/* Schedule a wake-up for the earliest deadline of the process. */
static void schedule_wake(struct sim_proc *p)
{
    struct instant at = sim_life_raft_deadline(p->life);
    if (!p->blocked) {
        at = instant_min(at, turn_deadline(&p->turn));
    }

    int64_t true_at = true_time_of(p, at);
    if (p->kind == PROC_FLEET) {
        int64_t media = sim_media_deadline(p->shared->media, p->self);
        true_at = min(true_at, media);
    }
    true_at = max(true_at, true_now(p) + 1);

    if (true_at < p->wake_at) {
        p->wake_at = true_at;
        sim_heap_push(&p->shared->heap, true_at, wake, p, NULL, p->starts);
    }
}

void sim_proc_rearm(struct sim_proc *p)
{
    if (p->alive && p->turn.process != NULL && !p->paused) {
        schedule_wake(p);
    }
}

/* Set why the process cannot take inputs. */
static void set_waiting(struct sim_proc *p, bool paused, bool blocked)
{
    const bool waited = sim_proc_waits(p);
    p->paused = paused;
    p->blocked = blocked;
    if (waited == sim_proc_waits(p)) {
        return;
    }

    sim_wires_pause(p->host, !waited);
    if (!waited) {
        p->waits_since = true_now(p);
    }
}

/* A real node would finish the turn after its sync. This one finishes it before, except that
 * libraft's messages wait. */
static void end_turn(struct sim_proc *p)
{
    turn_end(&p->turn);
    sim_life_raft_watch(p->life, p->turn.now);
    if (sim_life_ended(p->life)) {
        sim_proc_stop(p);
        return;
    }

    audit_turn(p->shared->audit, p->self, p->turn.now);
    set_waiting(p, p->paused, sim_life_raft_blocked(p->life));
    schedule_wake(p);
}

static void resume(struct sim_proc *p);

static void wake(void *self, void *, uint64_t number)
{
    struct sim_proc *p = self;
    if (!p->alive || number != p->starts || p->wake_at != true_now(p)) {
        return;
    }

    p->wake_at = INT64_MAX;
    if (p->paused) {
        return;
    }

    if (p->blocked) {
        resume(p);
    } else {
        p->turn.now = now_of(p);
        end_turn(p);
    }
}

/* -- Inputs: the network, the operator, the store. -- */

static void receive_raft(struct sim_proc *p, struct proc_id from, const struct sim_packet *packet)
{
    const struct codec_frame *frame = &packet->frame;
    sim_proc_trace_packet(p, from, packet);
    sim_life_raft_receive(p->life, p->turn.now, from, frame->batch, frame->batch_len);
}

static void dispatch_raft(struct sim_proc *p, const struct sim_net_event *event)
{
    switch (event->kind) {
    case SIM_NET_DIALLED_UP:
        sim_life_raft_connected(p->life, p->turn.now, event->peer, true);
        return;
    case SIM_NET_DIALLED_LOST:
        sim_life_raft_connected(p->life, p->turn.now, event->peer, false);
        return;
    case SIM_NET_ACCEPTED_LOST:
        sim_life_raft_lost(p->life, p->turn.now, event->peer);
        return;
    case SIM_NET_ACCEPTED_PACKET:
        receive_raft(p, event->peer, event->packet);
        return;
    case SIM_NET_DIALLED_REFUSED:
    case SIM_NET_DIALLED_PACKET:
        return;
    }
    UNREACHABLE("every kind of news is listed");
}

static void dispatch(struct sim_proc *p, const struct sim_net_event *event)
{
    enum link link = (enum link)event->link;
    if (event->link == SIM_NET_RAFT) {
        dispatch_raft(p, event);
        return;
    }

    switch (event->kind) {
    case SIM_NET_DIALLED_UP:
        hub_dialled_up(p->turn.hub, link, event->peer);
        return;
    case SIM_NET_DIALLED_LOST:
        hub_dialled_lost(p->turn.hub, link, event->peer);
        return;
    case SIM_NET_DIALLED_REFUSED:
        hub_dialled_refused(p->turn.hub, link, event->peer);
        return;
    case SIM_NET_DIALLED_PACKET:
        hub_dialled_frame(p->turn.hub, link, event->peer, &event->packet->frame);
        return;
    case SIM_NET_ACCEPTED_PACKET:
        hub_accepted_frame(p->turn.hub, link, event->peer, "", &event->packet->frame);
        return;
    case SIM_NET_ACCEPTED_LOST:
        hub_connection_closed(p->turn.hub, link);
        return;
    }
    UNREACHABLE("every kind of news is listed");
}

static void release(struct sim_proc *p, const struct sim_net_event *event)
{
    if (event->packet != NULL) {
        sim_net_release(p->shared->net, event->packet);
    }
}

void sim_proc_net_event(struct sim_proc *p, const struct sim_net_event *event)
{
    if (!p->alive) {
        release(p, event);
        return;
    }
    if (sim_proc_waits(p)) {
        sim_proc_pending_event(p, event);
        return;
    }

    p->turn.now = now_of(p);
    dispatch(p, event);
    release(p, event);
    end_turn(p);
}

static void on_wire(void *context, const struct sim_wires_event *event)
{
    struct sim_proc *p = context;
    p->turn.now = now_of(p);
    sim_wires_enter(event, &p->turn.process->wire, p->turn.process->self, p->turn.now);
    end_turn(p);
}

/* Returns whether a node must poll afterwards, as a real one does at the end of its turn. */
static bool deliver_order(struct sim_proc *p, const struct msg *msg)
{
    const struct proc_id client = {OPERATOR};
    deliver(p, LINK_OPERATOR, client, msg);

    if (p->kind == PROC_FLEET && msg->kind == MSG_OP_COMMAND &&
        msg->op_command.verb == OP_VERB_TRAFFIC) {
        p->shared->traffic(p->shared->context, &msg->op_command);
    }
    return p->kind == PROC_NODE && node_op_is_batched(msg);
}

static void dispatch_order(struct sim_proc *p, const struct msg *msg)
{
    if (deliver_order(p, msg)) {
        sim_life_raft_poll(p->life, p->turn.now);
    }
}

void sim_proc_ask(struct sim_proc *p, const struct msg *msg)
{
    if (!p->alive) {
        return;
    }
    if (sim_proc_waits(p)) {
        sim_proc_pending_order(p, msg);
        return;
    }

    p->turn.now = now_of(p);
    dispatch_order(p, msg);
    end_turn(p);
}

void sim_proc_late(struct sim_proc *p, struct proc_id from, const struct msg *msg)
{
    p->turn.now = now_of(p);
    hand_over(p, LINK_MEMBER, from, msg);
    end_turn(p);
}

void sim_proc_order_all(struct sim_proc *p, const struct msg_op_command *commands, size_t n)
{
    if (!p->alive || n == 0) {
        return;
    }

    static struct msg msg; /* too large for the stack; consumed before this returns */
    msg.kind = MSG_OP_COMMAND;
    msg.correlation = 0;
    if (sim_proc_waits(p)) {
        for (size_t i = 0; i < n; i++) {
            msg.op_command = commands[i];
            sim_proc_pending_order(p, &msg);
        }
        return;
    }

    bool polls = false;
    p->turn.now = now_of(p);
    for (size_t i = 0; i < n; i++) {
        msg.op_command = commands[i];
        polls = deliver_order(p, &msg) || polls;
    }
    if (polls) {
        sim_life_raft_poll(p->life, p->turn.now);
    }
    end_turn(p);
}

void sim_proc_order(struct sim_proc *p, const struct msg_op_command *command)
{
    sim_proc_order_all(p, command, 1);
}

static void on_stored(void *context, struct proc_id)
{
    struct sim_proc *p = context;
    if (!p->alive) {
        return;
    }
    if (p->paused) {
        p->stored_waits = true;
        return;
    }

    p->turn.now = now_of(p);
    deliver_stored(p);
    end_turn(p);
}

/* -- Start, stop and pause. -- */

struct sim_proc *sim_proc_new(struct sim_shared *shared, struct proc_id self,
                              const struct sim_clock *clock)
{
    struct sim_proc *p = memory_new(1, sizeof *p);
    p->shared = shared;
    p->self = self;
    p->kind = topology_proc_of(shared->topology, self)->kind;
    p->clock = *clock;
    p->now = p->deadline = (struct reading){0, sim_clock_now(clock, 0)};
    p->rand.v = rand_next(&shared->rand);
    sim_proc_world_init(p, trace);
    p->host = sim_wires_host(shared->wires, sim_wires_proc_ip(self), self, on_wire, p);

    if (p->kind == PROC_NODE) {
        p->disk = sim_disk_new(rand_next(&p->rand));
    } else if (p->kind == PROC_PG || p->kind == PROC_ICM) {
        p->store = sim_db_new(&(struct sim_db_config){.topology = shared->topology,
                                                      .heap = &shared->heap,
                                                      .self = self,
                                                      .rows = p->kind == PROC_ICM,
                                                      .keep = shared->history.keep,
                                                      .seed = rand_next(&p->rand),
                                                      .context = p,
                                                      .done = on_stored});
    }
    return p;
}

void sim_proc_free(struct sim_proc **proc)
{
    struct sim_proc *p = *proc;
    if (p == NULL) {
        return;
    }

    if (p->alive) {
        sim_proc_kill(p, SIM_END_SILENT);
    }

    sim_disk_free(&p->disk);
    sim_db_free(&p->store);
    free(p->pending);
    sim_skews_deinit(&p->skews);
    free(p);
    *proc = NULL;
}

static void make_hub(struct sim_proc *p)
{
    struct hub_config config = {
        .topology = p->shared->topology,
        .self = p->self,
        .incarnation = {p->starts},
        .seed = rand_next(&p->rand),
        .hlc = &p->hlc,
        .ground = {p, now_of, wall_ms, ground_listen, ground_dial, ground_hang_up, ground_send},
        .events = turn_hub_events(&p->turn)};
    snprintf(config.name, sizeof config.name, "%s", topology_name(p->shared->topology, p->self));
    p->turn.hub = hub_new(&config);
}

static void send_raft(void *context, struct proc_id to, const uint8_t *bytes, size_t len)
{
    struct sim_proc *p = context;
    struct codec_frame frame = {.kind = CODEC_FRAME_DATA, .batch = bytes, .batch_len = len};
    err_ignore(sim_net_send(p->shared->net, p->self, to, SIM_NET_RAFT, true, &frame),
               "libraft was told that it is not connected, or is going to be");
    sim_proc_trace_sent(p, SIM_NET_RAFT, &frame);
}

static void restore_one(void *context, const struct msg *msg)
{
    struct sim_proc *p = context;
    p->turn.process->restore(p->turn.process->self, msg);
}

static void join_raft(struct sim_proc *p)
{
    const struct topology *t = p->shared->topology;
    sim_net_listen(p->shared->net, p->self, SIM_NET_RAFT, true);
    for (uint16_t v = 1; v <= t->procs_n; v++) {
        if (t->procs[v - 1].kind == PROC_NODE && v != p->self.v) {
            sim_net_dial(p->shared->net, p->self, (struct proc_id){v}, SIM_NET_RAFT);
        }
    }
}

void sim_proc_start(struct sim_proc *p)
{
    ASSERT(!p->alive);
    p->starts++;
    p->alive = true;
    p->paused = p->blocked = false;
    p->stored_waits = false;
    p->wake_at = INT64_MAX;
    p->event_seq = 0;
    p->hlc.v = 0;

    p->turn = (struct turn){.self = p->self, .world = &p->world, .now = now_of(p)};
    p->turn.ground = (struct turn_hooks){.now = now_of,
                                         .raft = run_raft,
                                         .media = p->kind == PROC_FLEET ? deliver_media : NULL,
                                         .commit = p->store != NULL ? commit : NULL,
                                         .deliver = deliver};
    make_hub(p);

    struct sim_life_config config = {.topology = p->shared->topology,
                                     .self = p->self,
                                     .incarnation = {p->starts},
                                     .world = &p->world,
                                     .wall_offset_us = read_wall_clock(p),
                                     .disk = p->disk,
                                     .empty = p->wiped,
                                     .abstains = p->abstains,
                                     .raft = p->shared->raft,
                                     .seed = rand_next(&p->rand),
                                     .context = p,
                                     .now = now_of,
                                     .send = send_raft,
                                     .log_leg = log_leg};
    p->life = sim_life_new(&config);
    p->turn.process = sim_life_process(p->life);

    sim_net_start(p->shared->net, p->self);
    sim_wires_start(p->host);

    struct event started = {.kind = EVENT_PROCESS_START, .value = p->self.v};
    if (p->wiped) {
        snprintf(started.text, sizeof started.text, WIPED_START_TEXT);
        p->wiped = false;
    }
    trace(p, &started);

    if (p->store != NULL) {
        p->turn.stored = sim_db_settle(p->store, trace, p);
        if (p->turn.process->restore != NULL) {
            sim_db_restore(p->store, restore_one, p);
        }
    }

    p->turn.process->start(p->turn.process->self, p->turn.now);
    if (p->kind == PROC_NODE) {
        join_raft(p);
    }
    end_turn(p);
}

/* Free everything that does not outlive the process, and end its connections. */
static void tear_down(struct sim_proc *p, enum sim_end how)
{
    audit_ended(p->shared->audit, p->self);
    p->abstains = sim_proc_abstains(p);
    p->alive = false;
    p->turn.process = NULL;
    sim_life_free(&p->life);
    sim_net_end(p->shared->net, p->self, how);
    sim_wires_end(p->host, how);
    hub_free(&p->turn.hub);
    mailbox_free(&p->turn.local);
    sim_proc_pending_drop(p, p->pending_n);
    if (p->kind == PROC_FLEET) {
        sim_media_end(p->shared->media, p->self);
    }
}

void sim_proc_kill(struct sim_proc *p, enum sim_end how)
{
    ASSERT(p->alive);
    tear_down(p, how);
    if (p->disk != NULL) {
        sim_disk_crash(p->disk);
    }
    if (p->store != NULL) {
        sim_db_crash(p->store);
    }
}

void sim_proc_stop(struct sim_proc *p)
{
    ASSERT(p->alive);
    const enum err failure = sim_life_failure(p->life);
    struct event stop = {.kind = EVENT_PROCESS_STOP};
    snprintf(stop.text, sizeof stop.text, "%s", failure != ERR_OK ? err_text(failure) : "");

    p->turn.now = now_of(p);
    sim_life_stop(p->life, p->turn.now);
    trace(p, &stop);

    hub_turn(p->turn.hub, p->turn.now);
    sim_life_last(p->life, p->turn.now);
    if (p->store != NULL) {
        sim_db_stop(p->store, trace, p);
    }

    tear_down(p, SIM_END_CLOSED);
}

/* A real libraft queues its messages until it has connected. So what the first tick after a pause
 * sends must not be lost because the news of a connection still waits. */
static void use_new_connections(struct sim_proc *p)
{
    for (size_t i = 0; i < p->pending_n; i++) {
        const struct pending *one = &p->pending[i];
        if (one->order == NULL && one->event.link == SIM_NET_RAFT &&
            one->event.kind == SIM_NET_DIALLED_UP) {
            sim_life_raft_may_send(p->life, one->event.peer);
        }
    }
}

/* Go on after a pause or a sync, unless the sync has not ended yet. */
static void resume(struct sim_proc *p)
{
    p->wake_at = INT64_MAX;
    p->turn.now = now_of(p);
    if (p->blocked && !instant_reached(p->turn.now, sim_life_raft_deadline(p->life))) {
        schedule_wake(p);
        return;
    }
    set_waiting(p, false, false);

    int64_t slept = true_now(p) - p->waits_since;
    check_wall_clock(p);
    if (slept > LATE_US) {
        trace(p, &(struct event){.kind = EVENT_LOOP_LATE, .value = slept});
    }
    if (p->kind == PROC_FLEET) {
        sim_media_slept(p->shared->media, p->self, slept);
    }

    /* As in the real event loop, libraft's timer runs first, and then the queued inputs. */
    use_new_connections(p);
    sim_life_raft_turn(p->life, p->turn.now);
    size_t n = 0;
    for (; n < p->pending_n && !sim_life_raft_blocked(p->life); n++) {
        struct pending *one = &p->pending[n];
        if (one->order != NULL) {
            dispatch_order(p, sim_proc_pending_message(one));
        } else {
            dispatch(p, &one->event);
        }
    }
    sim_proc_pending_drop(p, n);
    if (p->stored_waits) {
        deliver_stored(p);
    }

    p->wake_at = INT64_MAX;
    end_turn(p);
}

void sim_proc_pause(struct sim_proc *p, bool on)
{
    ASSERT(p->alive);
    ASSERT(p->paused != on);
    set_waiting(p, on, p->blocked);
    sim_net_pause(p->shared->net, p->self, on);
    if (!on) {
        resume(p);
    }
}

bool sim_proc_alive(const struct sim_proc *p)
{
    return p->alive;
}

bool sim_proc_paused(const struct sim_proc *p)
{
    return p->alive && p->paused;
}

bool sim_proc_waits(const struct sim_proc *p)
{
    return p->alive && (p->paused || p->blocked);
}

void sim_proc_skew(struct sim_proc *p, int64_t skew_us)
{
    p->clock.skew_us = skew_us;
    if (p->alive && !sim_proc_waits(p)) {
        p->turn.now = now_of(p);
        check_wall_clock(p);
        end_turn(p);
    }
}

struct sim_disk *sim_proc_disk(struct sim_proc *p)
{
    return p->disk;
}

struct sim_life *sim_proc_life(struct sim_proc *p)
{
    return p->life;
}

struct sim_db *sim_proc_store(struct sim_proc *p)
{
    return p->store;
}

struct instant sim_proc_clock_at(const struct sim_proc *p, int64_t true_us)
{
    return sim_clock_now(&p->clock, true_us);
}

int64_t sim_proc_record_skew(const struct sim_proc *p, uint64_t outbox)
{
    return sim_skews_of(&p->skews, outbox);
}
