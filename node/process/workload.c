#include "node/process/workload.h"

#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/base/proc_set.h"
#include "node/process/workload_request.h"

#define US_PER_S         1000000
#define QUIET_US         300000 /* of each second: a node logs its hash for REG-4 only in a pause */
#define CLOSING_MS       50     /* between two rounds of reading back or deleting */
#define SURVEY_MS        50     /* between two questions who leads */
#define COLDER_ONE_IN    6      /* each rank is written about this much less than the one before */
#define SETTING_ONE_IN   4
#define TIMEOUT_RENEWALS 10   /* the usual timeout, in the profile's renewals of a lease */
#define GARBLED          (-1) /* stands for a content that is no number */

void workload_init(struct workload *w, const struct topology *topology, const struct world *world)
{
    w->topology = topology;
    w->world = world;
    w->next = INSTANT_NEVER;
    schedule_stop(&w->writes);
    schedule_stop(&w->reads);
}

static uint64_t all_nodes(const struct workload *w)
{
    return design_kind(w->topology, PROC_NODE);
}

/* -- Requests. -- */

static void send_read(struct workload *w, struct instant now, struct proc_id node, uint32_t key)
{
    const struct workload_request *r = workload_request_add(w, now, node, key, false);
    if (r != NULL) {
        workload_request_read(w, node, r, false);
    }
}

static void read_everywhere(struct workload *w, struct instant now, uint32_t key)
{
    PROC_SET_EACH (node, all_nodes(w)) {
        send_read(w, now, node, key);
    }
}

/* A connected node; none if there is none. */
static struct proc_id draw_node(struct workload *w)
{
    struct proc_id up[PROCS_MAX];
    uint32_t n = 0;
    PROC_SET_EACH (node, all_nodes(w)) {
        up[n] = node;
        n += w->nodes[node.v].up;
    }
    return n > 0 ? up[rand_below(&w->rand, n)] : (struct proc_id){0};
}

static void send_write(struct workload *w, struct instant now, uint32_t key)
{
    const struct proc_id node =
        workload_request_is_forward(key) ? draw_node(w) : topology_publisher(w->topology);
    const struct workload_request *r = workload_request_add(w, now, node, key, true);
    if (r != NULL) {
        workload_request_write(w, node, r);
    }
}

/* -- The schedules. -- */

static uint64_t send_scheduled_write(void *workload, struct proc_id node, uint32_t key)
{
    const struct workload_request r = workload_request_next(workload, key);
    workload_request_write(workload, node, &r);
    return r.number;
}

static uint64_t send_scheduled_read(void *workload, struct proc_id node, uint32_t key)
{
    struct workload *w = workload;
    const struct workload_request r = workload_request_next(w, key);
    workload_request_read(w, node, &r, w->plan.local);
    return r.number;
}

static void trace_done(void *workload, uint64_t operation, uint64_t request)
{
    const struct workload *w = workload;
    world_trace(w->world, &(struct event){.kind = EVENT_OPERATION_DONE,
                                          .value = (int64_t)operation,
                                          .value2 = (int64_t)request});
}

/* The timers of Raft are left out, so that a sweep over them keeps one client. */
static struct duration usual_timeout(const struct topology *t)
{
    struct topology_timers profile = t->timers;
    err_ignore(topology_profile(t->timers.profile, &profile), "then the site's timers count");
    return (struct duration){profile.lease_renew.us * TIMEOUT_RENEWALS};
}

static void begin_schedule(struct workload *w, struct instant now, struct schedule *s,
                           uint32_t rate)
{
    struct schedule_config config = {.rate = rate,
                                     .first = instant_add(now, duration_ms(WORKLOAD_LEAD_IN_MS)),
                                     .timeout = w->plan.timeout,
                                     .lost_after = w->topology->timers.live_bound,
                                     .sparing = w->plan.sparing && s == &w->writes,
                                     .rand = &w->rand,
                                     .context = w,
                                     .send = s == &w->writes ? send_scheduled_write
                                                             : send_scheduled_read,
                                     .done = trace_done};

    /* The random start keeps the schedule out of step with the faults. */
    if (rate > 0) {
        config.first.us += rand_between(&w->rand, 0, US_PER_S / rate);
    }
    schedule_begin(s, &config);
}

/* The nodes that the client takes for connected. */
static uint64_t known_nodes(const struct workload *w)
{
    uint64_t nodes = 0;
    PROC_SET_EACH (node, all_nodes(w)) {
        if (w->nodes[node.v].up || w->nodes[node.v].silent) {
            nodes |= proc_set_of(node);
        }
    }
    return nodes;
}

/* The nodes that may get the next request of a schedule. A deposed leader that has not noticed it
 * yet still says that it leads, so only the latest term counts. */
static uint64_t targets(const struct workload *w, const struct schedule *s)
{
    if (s == &w->writes || w->plan.read_at == RAFT_STATE_UNAVAILABLE) {
        return known_nodes(w);
    }

    uint64_t nodes = 0;
    uint64_t term = 0;
    PROC_SET_EACH (node, known_nodes(w)) {
        const struct workload_node *n = &w->nodes[node.v];
        if (n->state != w->plan.read_at || n->term < term) {
            continue;
        }

        if (n->state == RAFT_STATE_LEADER) {
            nodes = 0;
            term = n->term;
        }
        nodes |= proc_set_of(node);
    }
    return nodes;
}

static void survey(struct workload *w, struct instant now)
{
    if (w->plan.read_at == RAFT_STATE_UNAVAILABLE || !instant_reached(now, w->survey_at)) {
        return;
    }

    w->survey_at = instant_add(now, duration_ms(SURVEY_MS));
    const struct msg m = {.kind = MSG_OP_STATUS, .op_status = {.id = WORKLOAD_REQUEST_FIRST_ID}};
    PROC_SET_EACH (node, all_nodes(w)) {
        if (w->nodes[node.v].up) {
            world_send(w->world, LINK_OPERATOR, node, &m);
        }
    }
}

/* Only the publisher writes settings, so the schedules use forwards. Their keys are drawn evenly,
 * to spread the requests that overlap. The last rank is never drawn. */
static uint32_t draw_forward(struct workload *w)
{
    return (uint32_t)rand_below(&w->rand, WORKLOAD_RANKS - 1);
}

static void add_due(struct workload *w, struct instant now, struct schedule *s)
{
    const struct schedule_operation o = {
        .number = w->number + 1, .key = draw_forward(w), .nodes = all_nodes(w)};

    world_trace(w->world,
                &(struct event){.kind = s == &w->writes ? EVENT_WRITE_DUE : EVENT_READ_DUE,
                                .value = (int64_t)o.number,
                                .value2 = now.us - s->due.us,
                                .epoch = (uint32_t)duration_to_ms(s->config.timeout)});
    schedule_add(s, now, o, targets(w, s));
    w->number = o.number; /* also if it could not be sent */
}

static void retry(struct workload *w, struct instant now)
{
    schedule_retry(&w->writes, now, targets(w, &w->writes));
    schedule_retry(&w->reads, now, targets(w, &w->reads));

    const struct instant next =
        instant_min(schedule_deadline(&w->writes, now), schedule_deadline(&w->reads, now));
    w->next.us = min(w->next.us, max(next.us, now.us + 1));
}

static bool has_open_operations(const struct workload *w)
{
    return !schedule_is_empty(&w->writes) || !schedule_is_empty(&w->reads) ||
           !generator_is_over(&w->write_load.generator) ||
           !generator_is_over(&w->read_load.generator);
}

/* -- The loads. -- */

static bool send_sampled_write(void *workload, struct instant now, struct proc_id node, uint64_t id)
{
    struct workload_request *r =
        workload_request_add(workload, now, node, draw_forward(workload), true);
    if (r != NULL) {
        r->id = id;
        workload_request_write(workload, node, r);
    }
    return r != NULL;
}

static bool send_sampled_read(void *workload, struct instant now, struct proc_id node, uint64_t id)
{
    struct workload *w = workload;
    struct workload_request *r = workload_request_add(w, now, node, draw_forward(w), false);
    if (r != NULL) {
        r->id = id;
        workload_request_read(w, node, r, w->plan.local);
    }
    return r != NULL;
}

static void begin_load(struct workload *w, struct instant now, struct workload_load *l)
{
    const bool reads = l == &w->read_load;
    const struct instant first = instant_add(now, duration_ms(WORKLOAD_LEAD_IN_MS));
    workload_load_begin(
        l, &(struct workload_load_config){.topology = w->topology,
                                          .meter = {w->world, reads, first, w->busy},
                                          .rate = reads ? w->plan.reads : w->plan.rate,
                                          .clients = reads ? 0 : w->plan.clients,
                                          .local = reads && w->plan.local,
                                          .timeout = w->plan.timeout,
                                          .seed = rand_next(&w->rand),
                                          .context = w,
                                          .sample = reads ? send_sampled_read : send_sampled_write,
                                          .send = workload_request_send});
}

static void tick_loads(struct workload *w, struct instant now)
{
    if (w->phase == WORKLOAD_WRITING && workload_plan_has_load(&w->plan)) {
        workload_load_tick(&w->write_load, now, targets(w, &w->writes));
        workload_load_tick(&w->read_load, now, targets(w, &w->reads));
    }
}

/* -- Answers. -- */

/* Whether a write that was just acknowledged is read through every node. */
static bool takes_reads(struct workload *w, struct instant now, bool was_written)
{
    if (w->phase != WORKLOAD_WRITING || !w->plan.even || !was_written) {
        return true;
    }
    if (w->plan.reads > 0 || !instant_reached(now, w->spares_until)) {
        return false;
    }

    if (w->plan.sparing) {
        w->spares_until.us = now.us + US_PER_S;
    }
    return true;
}

static void on_write(struct workload *w, struct instant now, struct proc_id node,
                     const struct workload_request *r, const struct msg_op_done *m)
{
    const struct event e = {.kind = EVENT_WRITE_ANSWERED,
                            .peer = node,
                            .reason = (enum reason)m->reason,
                            .epoch = (uint32_t)m->value};
    workload_request_trace(w, r, e);
    if (e.reason != REASON_NONE || r->phase != w->phase) {
        return;
    }

    const bool was_written = (w->written & WORKLOAD_KEY_BIT(r->key)) != 0;
    if (w->phase == WORKLOAD_WRITING) {
        w->written |= WORKLOAD_KEY_BIT(r->key);
    } else {
        w->dirty &= ~WORKLOAD_KEY_BIT(r->key);
    }

    if (r->key != WORKLOAD_REQUEST_LOAD_KEY && takes_reads(w, now, was_written)) {
        read_everywhere(w, now, r->key);
    }
}

static void on_read(struct workload *w, struct proc_id node, const struct workload_request *r,
                    const struct msg_op_done *m, bool local)
{
    struct event e = {.kind = local ? EVENT_LOCAL_READ_ANSWERED : EVENT_READ_ANSWERED,
                      .peer = node,
                      .reason = (enum reason)m->reason,
                      .epoch = (uint32_t)m->value};
    uint64_t content = 0;
    if (e.reason == REASON_NONE && m->text[0] != '\0') {
        e.value2 = number_read(m->text, INT64_MAX, &content) ? (int64_t)content : GARBLED;
    }
    workload_request_trace(w, r, e);

    const bool final = e.reason == REASON_NONE || e.reason == REASON_NOT_MEMBER;
    if (final && r->phase == WORKLOAD_READING_BACK) {
        w->nodes[node.v].unread &= ~WORKLOAD_KEY_BIT(r->key);
    }
}

/* Returns whether the answer is to a request of that schedule. */
static bool on_scheduled(struct workload *w, struct instant now, struct proc_id node,
                         const struct msg_op_done *m, struct schedule *s)
{
    const struct schedule_request taken = schedule_take(s, node, m->id - WORKLOAD_REQUEST_FIRST_ID);
    if (taken.number == 0) {
        return false;
    }

    const struct workload_request r = {
        .number = taken.number, .key = taken.key, .phase = WORKLOAD_WRITING};
    if (s == &w->writes) {
        on_write(w, now, node, &r, m);
    } else {
        on_read(w, node, &r, m, w->plan.local);
    }

    if (m->reason != REASON_NONE) {
        schedule_fail(s, &taken);
    } else {
        schedule_succeed(s, &taken);
    }
    retry(w, now);
    return true;
}

void workload_answer(struct workload *w, struct instant now, struct proc_id peer,
                     const struct msg_op_done *m)
{
    if (!proc_set_has(all_nodes(w), peer) || m->id <= WORKLOAD_REQUEST_FIRST_ID) {
        return;
    }

    const bool is_load_read = workload_load_answer(&w->read_load, now, peer, m);
    const bool is_load = is_load_read || workload_load_answer(&w->write_load, now, peer, m);
    if (!is_load &&
        (on_scheduled(w, now, peer, m, &w->writes) || on_scheduled(w, now, peer, m, &w->reads))) {
        return;
    }

    for (uint32_t i = 0; i < WORKLOAD_PENDING_MAX; i++) {
        const struct workload_request r = w->nodes[peer.v].pending[i];
        if (r.number == 0 || r.id != m->id) {
            continue;
        }

        w->nodes[peer.v].pending[i].number = 0;
        if (i < WORKLOAD_WRITES_MAX) {
            on_write(w, now, peer, &r, m);
        } else {
            on_read(w, peer, &r, m, is_load_read && w->plan.local);
        }
        if (is_load_read && m->reason == REASON_NONE) {
            trace_done(w, 0, r.number);
        }
        return;
    }
}

void workload_status(struct workload *w, struct proc_id peer, const struct msg_op_node_status *m)
{
    if (!proc_set_has(all_nodes(w), peer) || m->id != WORKLOAD_REQUEST_FIRST_ID) {
        return;
    }

    /* A spare calls itself a follower, and refuses every read. */
    const bool is_member = proc_set_has(m->voters | m->standbys, peer);
    w->nodes[peer.v].state = is_member ? (enum raft_role)m->raft : RAFT_STATE_UNAVAILABLE;
    w->nodes[peer.v].term = m->term;
}

void workload_link(struct workload *w, struct proc_id peer, bool up)
{
    if (!proc_set_has(all_nodes(w), peer)) {
        return;
    }

    w->nodes[peer.v] = (struct workload_node){.up = up, .unread = w->nodes[peer.v].unread};
    schedule_disconnect(&w->writes, peer);
    schedule_disconnect(&w->reads, peer);
    generator_disconnect(&w->write_load.generator, peer);
    generator_disconnect(&w->read_load.generator, peer);
    if (has_open_operations(w)) {
        w->next.us = 0; /* some may go to another node at once */
    }
}

void workload_silence(struct workload *w, struct proc_id peer)
{
    if (proc_set_has(all_nodes(w), peer)) {
        w->nodes[peer.v] =
            (struct workload_node){.silent = true, .unread = w->nodes[peer.v].unread};
    }
}

/* -- The phases. -- */

static void enter(struct workload *w, struct instant now, enum workload_phase phase)
{
    w->phase = phase;
    w->next = phase == WORKLOAD_IDLE ? INSTANT_NEVER : now;
    w->phase_until.us = now.us + w->topology->timers.live_bound.us / 2;
}

static void abandon_operations(struct workload *w, struct instant now)
{
    schedule_abandon(&w->writes);
    schedule_abandon(&w->reads);
    workload_load_abandon(&w->write_load, now);
    workload_load_abandon(&w->read_load, now);
}

static void begin_operations(struct workload *w, struct instant now)
{
    const struct workload_plan *plan = &w->plan;
    const bool write_load = workload_plan_has_write_load(plan);
    const bool read_load = plan->reads > WORKLOAD_LOAD_SAMPLE;

    w->burst_at = plan->even || plan->rate == 0 ? INSTANT_NEVER : now;
    begin_schedule(w, now, &w->writes, plan->even && !write_load ? plan->rate : 0);
    begin_schedule(w, now, &w->reads, read_load ? 0 : plan->reads);

    if (write_load) {
        w->dirty |= WORKLOAD_KEY_BIT(WORKLOAD_REQUEST_LOAD_KEY);
        begin_load(w, now, &w->write_load);
    }
    if (read_load) {
        begin_load(w, now, &w->read_load);
    }
}

void workload_begin(struct workload *w, struct instant now, struct workload_plan plan)
{
    ASSERT(!workload_plan_is_empty(&plan) && max(plan.rate, plan.reads) <= WORKLOAD_RATE_MAX);
    ASSERT(plan.clients <= WORKLOAD_CLIENTS_MAX && (plan.clients == 0 || plan.rate == 0));
    abandon_operations(w, now);

    w->plan = plan;
    w->plan.even = plan.even || workload_plan_has_write_load(&plan);
    w->plan.timeout = plan.timeout.us > 0 ? plan.timeout : usual_timeout(w->topology);
    w->rand.v = plan.seed * UINT64_C(0xda942042e4dd58b5) + 3; /* the traffic has the plain seed */
    w->written = 0;

    /* The log may hold the writes of an earlier life of this process. The clock has outrun their
     * numbers. */
    w->number = max(w->number, (uint64_t)now.us);

    w->ending = false;
    begin_operations(w, now);

    enter(w, now, WORKLOAD_WRITING);
    w->phase_until = plan.at_most.us > 0 ? instant_add(now, plan.at_most) : INSTANT_NEVER;
    read_everywhere(w, now, 0);
}

static void begin_reading_back(struct workload *w, struct instant now)
{
    abandon_operations(w, now);

    PROC_SET_EACH (node, all_nodes(w)) {
        w->nodes[node.v].unread = w->dirty & ~WORKLOAD_KEY_BIT(WORKLOAD_REQUEST_LOAD_KEY);
    }
    enter(w, now, WORKLOAD_READING_BACK);
}

void workload_end(struct workload *w, struct instant now)
{
    if (w->phase != WORKLOAD_WRITING || w->ending) {
        return;
    }

    schedule_stop(&w->writes);
    schedule_stop(&w->reads);
    tick_loads(w, now);
    workload_load_stop(&w->write_load, now);
    workload_load_stop(&w->read_load, now);
    if (!has_open_operations(w)) {
        begin_reading_back(w, now);
        return;
    }

    w->ending = true;
    w->next = now;
    w->phase_until = instant_add(now, w->topology->timers.live_bound);
}

void workload_clear(struct workload *w, struct instant now)
{
    workload_end(w, now);
    if (w->phase == WORKLOAD_IDLE && w->dirty != 0) {
        enter(w, now, WORKLOAD_DELETING);
    }
}

/* The last rank is never drawn. */
static uint32_t draw_key(struct workload *w)
{
    uint32_t rank = 0;
    while (rank < WORKLOAD_RANKS - 2 && rand_below(&w->rand, COLDER_ONE_IN) == 0) {
        rank++;
    }
    return rand_below(&w->rand, SETTING_ONE_IN) == 0 ? WORKLOAD_RANKS + rank : rank;
}

static void fill_keys(struct workload *w, struct instant now)
{
    for (uint32_t key = 0; key < WORKLOAD_JUDGED; key++) {
        if ((w->written & WORKLOAD_KEY_BIT(key)) == 0 &&
            !workload_request_is_pending(w, all_nodes(w), key)) {
            send_write(w, now, key);
        }
    }
}

/* This read goes on while no write succeeds, and so waits for the next leader. It leaves the last
 * slots to the reads that follow that leader's writes. */
static void read_somewhere(struct workload *w, struct instant now)
{
    const struct proc_id node = draw_node(w);
    const uint32_t any = (uint32_t)rand_below(&w->rand, (uint64_t)WORKLOAD_JUDGED);
    if (w->nodes[node.v].pending[WORKLOAD_PENDING_MAX / 2].number == 0) {
        send_read(w, now, node, rand_below(&w->rand, 2) == 0 ? any : draw_key(w));
    }
}

static void write_in_bursts(struct workload *w, struct instant now)
{
    fill_keys(w, now);
    send_write(w, now, draw_key(w));
    read_somewhere(w, now);

    w->burst_at.us = now.us + rand_between(&w->rand, 1, 2 * (US_PER_S - QUIET_US) / w->plan.rate);
    if (rand_below(&w->rand, w->plan.rate) == 0) {
        w->burst_at.us += QUIET_US;
    }
}

static void write_and_read(struct workload *w, struct instant now)
{
    const bool writes = instant_reached(now, w->writes.due);
    if (writes) {
        add_due(w, now, &w->writes);
    }
    if (instant_reached(now, w->reads.due)) {
        add_due(w, now, &w->reads);
    }
    if (writes && w->plan.reads == 0 && !w->plan.sparing) {
        read_somewhere(w, now);
    }

    if (instant_reached(now, w->burst_at)) {
        write_in_bursts(w, now);
    }
    if (w->burst_at.us != INSTANT_NEVER.us) {
        w->next = w->burst_at;
    } else {
        fill_keys(w, now);
    }
    retry(w, now);
}

static void finish_operations(struct workload *w, struct instant now)
{
    if (has_open_operations(w) && !instant_reached(now, w->phase_until)) {
        retry(w, now);
    } else {
        begin_reading_back(w, now);
    }
}

static void read_back(struct workload *w, struct instant now)
{
    uint32_t unread = 0;
    PROC_SET_EACH (node, all_nodes(w)) {
        unread |= w->nodes[node.v].unread;
        for (uint32_t key = 0; key < WORKLOAD_KEYS; key++) {
            if ((w->nodes[node.v].unread & WORKLOAD_KEY_BIT(key)) != 0 &&
                !workload_request_is_pending(w, proc_set_of(node), key)) {
                send_read(w, now, node, key);
            }
        }
    }

    if (unread == 0 || instant_reached(now, w->phase_until)) {
        enter(w, now, WORKLOAD_DELETING);
    }
}

static void delete_keys(struct workload *w, struct instant now)
{
    if (w->dirty == 0 || instant_reached(now, w->phase_until)) {
        enter(w, now, WORKLOAD_IDLE);
        return;
    }

    for (uint32_t key = 0; key < WORKLOAD_KEYS; key++) {
        if ((w->dirty & WORKLOAD_KEY_BIT(key)) != 0 &&
            !workload_request_is_pending(w, all_nodes(w), key)) {
            send_write(w, now, key);
        }
    }
}

struct instant workload_deadline(const struct workload *w)
{
    return instant_min(w->next, instant_min(workload_load_deadline(&w->write_load),
                                            workload_load_deadline(&w->read_load)));
}

void workload_tick(struct workload *w, struct instant now)
{
    tick_loads(w, now);
    if (!instant_reached(now, w->next)) {
        return;
    }

    if (instant_reached(now, w->phase_until)) {
        workload_end(w, now);
    }

    if (w->phase == WORKLOAD_WRITING) {
        survey(w, now);
    }

    w->next = instant_add(now, duration_ms(CLOSING_MS));
    if (w->phase == WORKLOAD_WRITING && w->ending) {
        finish_operations(w, now);
    } else if (w->phase == WORKLOAD_WRITING) {
        write_and_read(w, now);
    } else if (w->phase == WORKLOAD_READING_BACK) {
        read_back(w, now);
    } else {
        delete_keys(w, now);
    }
}
