#include "node/process/fleet.h"

#include "node/base/directory.h"
#include "node/base/minmax.h"
#include "tests/unit/support/fake_world.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PHONES   200
#define AGENTS   10
#define LEGS_MAX 256
#define GUEST    ((struct proc_id){900})

/* The tests play a minimal CallManager. It accepts every registration, connects a caller to the
 * phone that was dialled (for the dialled number: to the agents' phones in turn), and loses all
 * calls when a node is killed. */
struct fake_call {
    uint64_t id;
    struct device_id from, to;
    uint32_t line;
    bool up;
};

struct cluster {
    struct topology topology;
    struct fake_world w;
    struct fleet *fleet;
    struct process process;
    void *memory;
    struct instant now;
    struct fake_call calls[LEGS_MAX];
    uint32_t epochs[PHONES + 8];
    uint64_t next_call;
    uint32_t next_agent;
    uint32_t records, preserved, bad_records;
    uint32_t standby_keepalives[8]; /* by node */
    bool dead[8];
};

static struct cluster c;
static struct msg m;

static void on_record(void *context, const struct leg_entry *record)
{
    struct cluster *k = context;
    k->records++;
    k->preserved += record->preserved;
    k->bad_records += record->call.v == 0 || record->end.us < record->begin.us;
}

static void deliver(enum link link, struct proc_id from, enum msg_kind kind)
{
    m.kind = kind;
    c.process.message(c.process.self, c.now, link, from, &m);
}

static void send_leg_state(struct proc_id from, struct device_id device,
                           const struct fake_call *call, enum leg state, struct device_id peer,
                           enum reason reason)
{
    m.station_call =
        (struct msg_station_call){.device = device,
                                  .epoch = c.epochs[device.v],
                                  .call = {call->id},
                                  .line = device_id_eq(device, call->from) ? call->line : 0,
                                  .state = state,
                                  .reason = reason,
                                  .number = "1001",
                                  .peer = peer};
    deliver(LINK_STATION, from, MSG_STATION_CALL);
}

static void dial(struct proc_id node, const struct fake_sent *s)
{
    struct fake_call *call = NULL;
    for (uint32_t i = 0; i < LEGS_MAX && call == NULL; i++) {
        if (c.calls[i].id == 0) {
            call = &c.calls[i];
        }
    }
    assert_non_null(call);

    struct device_id to = topology_number(&c.topology, s->dial.number);
    if (to.v > PHONES) {
        to.v = 1 + c.next_agent++ % AGENTS;
    }

    *call = (struct fake_call){
        .id = ++c.next_call, .from = s->dial.device, .to = to, .line = s->dial.line};
    struct fake_call copy = *call;
    struct phone *p = fleet_phone(c.fleet, to);
    bool free_line = p != NULL && phone_idle(p);

    send_leg_state(node, copy.from, &copy, LEG_DIALING, (struct device_id){0}, REASON_NONE);
    if (!free_line) {
        call->id = 0;
        send_leg_state(node, copy.from, &copy, LEG_ENDED, (struct device_id){0}, REASON_BUSY);
        return;
    }

    send_leg_state(node, copy.from, &copy, LEG_RINGBACK, (struct device_id){0}, REASON_NONE);
    send_leg_state(node, copy.to, &copy, LEG_RINGING, (struct device_id){0}, REASON_NONE);
}

static void key(struct proc_id node, const struct fake_sent *s)
{
    for (uint32_t i = 0; i < LEGS_MAX; i++) {
        struct fake_call *call = &c.calls[i];
        if (call->id == 0 || call->id != s->key.call.v) {
            continue;
        }

        struct fake_call copy = *call;
        if (s->key.key == KEY_ANSWER) {
            send_leg_state(node, copy.to, &copy, LEG_CONNECTED, copy.from, REASON_NONE);
            send_leg_state(node, copy.from, &copy, LEG_CONNECTED, copy.to, REASON_NONE);
        } else if (s->key.key == KEY_HANGUP) {
            call->id = 0;
            struct device_id other = device_id_eq(s->key.device, copy.from) ? copy.to : copy.from;
            send_leg_state(node, other, &copy, LEG_ENDED, (struct device_id){0}, REASON_HUNG_UP);
        }
        return;
    }
}

static void answer(const struct fake_sent *s)
{
    struct proc_id node = s->peer;
    if (s->link != LINK_STATION || c.dead[node.v]) {
        return;
    }

    if (s->kind == MSG_STATION_REGISTER) {
        m.station_registered =
            (struct msg_station_registered){.device = s->reg.device,
                                            .counter = s->reg.counter,
                                            .epoch = ++c.epochs[s->reg.device.v]};
        deliver(LINK_STATION, node, MSG_STATION_REGISTERED);
    } else if (s->kind == MSG_STATION_KEEPALIVE) {
        c.standby_keepalives[node.v] += s->keepalive.epoch == 0;
        m.station_keepalive_ack = (struct msg_station_keepalive_ack){.device = s->keepalive.device,
                                                                     .epoch = s->keepalive.epoch};
        deliver(LINK_STATION, node, MSG_STATION_KEEPALIVE_ACK);
    } else if (s->kind == MSG_STATION_DIAL) {
        dial(node, s);
    } else if (s->kind == MSG_STATION_KEY) {
        key(node, s);
    } else if (s->kind == MSG_STATION_FALLBACK) {
        m.station_fallback_answer = (struct msg_station_fallback_answer){
            .device = s->fallback.device, .epoch = s->fallback.epoch};
        deliver(LINK_STATION, node, MSG_STATION_FALLBACK_ANSWER);
    }
}

static void settle(void)
{
    const struct fake_sent *s;
    while ((s = fake_world_next(&c.w)) != NULL) {
        struct fake_sent copy = *s;
        if (c.w.sent_seen == c.w.sent_n) {
            fake_world_forget(&c.w);
        }
        answer(&copy);
    }
}

static void run(int64_t ms)
{
    struct instant end = instant_add(c.now, duration_ms(ms));
    for (;;) {
        struct instant next = c.process.deadline(c.process.self);
        if (next.us > end.us) {
            break;
        }
        c.now = next.us > c.now.us ? next : (struct instant){c.now.us + 1};
        c.process.tick(c.process.self, c.now);
        settle();
    }
    c.now = end;
}

static void start(uint64_t seed)
{
    free(c.memory);
    topology_deinit(&c.topology);
    memset(&c, 0, sizeof c);
    fake_world_topology(&c.topology, PHONES, AGENTS);
    fake_world_init(&c.w);
    c.topology.traffic.seed = seed;
    c.topology.traffic.agent_calls_mps = 1000;
    c.topology.traffic.phone_calls_mps = 5000;

    size_t size = fleet_size(&c.topology, FAKE_FLEET);
    c.memory = malloc(size);
    assert_non_null(c.memory);
    c.fleet = fleet_init(c.memory, &c.topology, FAKE_FLEET, (struct incarnation){1}, &c.w.world);
    fleet_set_log(c.fleet, &c, on_record);
    c.process = fleet_entries(c.fleet);

    c.process.start(c.process.self, c.now);
    c.process.link_up(c.process.self, c.now, LINK_STATION, FAKE_SUB1);
    settle();
    c.process.link_up(c.process.self, c.now, LINK_STATION, FAKE_SUB2);
    settle();
}

static void kill_node(struct proc_id node)
{
    c.dead[node.v] = true;
    memset(c.calls, 0, sizeof c.calls);
    c.process.link_down(c.process.self, c.now, LINK_STATION, node, REASON_NODE_LOST);
    settle();
}

static struct msg_op_fleet_status status(void)
{
    m.op_status = (struct msg_op_status){.id = 5};
    deliver(LINK_OPERATOR, GUEST, MSG_OP_STATUS);
    const struct fake_sent *s = fake_world_next_of(&c.w, MSG_OP_FLEET_STATUS);
    assert_non_null(s);
    return s->status;
}

static struct msg_op_done command(struct msg_op_command cmd)
{
    cmd.id = 9;
    m.op_command = cmd;
    deliver(LINK_OPERATOR, GUEST, MSG_OP_COMMAND);

    for (int i = 0; i < 200; i++) {
        const struct fake_sent *s;
        while ((s = fake_world_next(&c.w)) != NULL) {
            struct fake_sent copy = *s;
            if (copy.kind == MSG_OP_DONE) {
                settle();
                return copy.done;
            }
            answer(&copy);
        }

        struct instant next = c.process.deadline(c.process.self);
        c.now.us = max(c.now.us, next.us);
        c.process.tick(c.process.self, c.now);
    }
    fail_msg("no op_done");
    return (struct msg_op_done){0};
}

static uint32_t served_by(struct proc_id node)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < PHONES; i++) {
        const struct station *s = &c.fleet->phones[i].station;
        n += s->state == STATION_REGISTERED && proc_id_eq(s->owner, node);
    }
    return n;
}

TEST(test_fleet__all_devices_register_and_calls_flow)
{
    start(7);
    assert_int_equal(served_by(FAKE_SUB1), PHONES);
    run(30000);

    struct msg_op_fleet_status s = status();
    assert_int_equal(s.phones_registered, PHONES);
    assert_int_equal(s.gateways_registered, 2);
    assert_true(s.calls_done > 100);
    assert_true(s.calls > 5);
    assert_int_equal(s.preserved, 0);
    assert_true(s.legs_logged > 200);
    assert_int_equal(c.bad_records, 0);
    assert_true(c.fleet->env.notices_lost == 0);
    assert_true(c.fleet->env.rejected == 0);
}

TEST(test_fleet__idle_phones_fail_over_at_once_and_busy_ones_after_their_call)
{
    start(7);
    run(20000);

    kill_node(FAKE_SUB1);
    struct msg_op_fleet_status s = status();
    assert_true(s.preserved > 3);
    assert_true(served_by(FAKE_SUB2) < PHONES);
    assert_true(served_by(FAKE_SUB2) > PHONES / 2);

    run(2 * duration_to_ms(c.topology.traffic.talk_mean));
    assert_int_equal(served_by(FAKE_SUB2), PHONES);
    assert_int_equal(status().preserved, 0);
    assert_true(fake_world_events(&c.w, EVENT_KEY_REFUSED) > 0);
    assert_true(c.preserved > 0);
}

TEST(test_fleet__phones_fall_back_to_their_primary_after_the_watch_period)
{
    start(7);
    kill_node(FAKE_SUB1);
    run(1000);
    assert_int_equal(served_by(FAKE_SUB2), PHONES);

    c.dead[FAKE_SUB1.v] = false;
    c.process.link_up(c.process.self, c.now, LINK_STATION, FAKE_SUB1);
    settle();
    run(2900);
    assert_int_equal(served_by(FAKE_SUB1), 0);

    command((struct msg_op_command){.verb = OP_VERB_TRAFFIC, .to = "0"});
    run(20000);
    assert_int_equal(served_by(FAKE_SUB1), PHONES);
    assert_int_equal(status().gateways_registered, 2);
}

static uint64_t digest_of(uint64_t seed)
{
    start(seed);
    run(10000);
    kill_node(FAKE_SUB1);
    run(10000);
    return c.w.digest;
}

TEST(test_fleet__the_same_seed_has_the_same_effects)
{
    uint64_t first = digest_of(7);
    assert_true(digest_of(7) == first);
    assert_true(digest_of(8) != first);
}

TEST(test_fleet__keepalives_go_out_in_few_bursts)
{
    start(7);
    command((struct msg_op_command){.verb = OP_VERB_TRAFFIC, .to = "0"});
    run(30000);

    uint32_t wakeups = 0;
    struct instant end = instant_add(c.now, duration_ms(10000));
    while (c.process.deadline(c.process.self).us <= end.us) {
        c.now = c.process.deadline(c.process.self);
        c.process.tick(c.process.self, c.now);
        settle();
        wakeups++;
    }

    assert_true(wakeups <= 10 * STATION_SLOTS);
    assert_int_equal(served_by(FAKE_SUB1), PHONES);
}

TEST(test_fleet__every_device_sends_standby_keepalives_at_their_interval)
{
    start(7);
    run(1000);

    memset(c.standby_keepalives, 0, sizeof c.standby_keepalives);
    run(3 * duration_to_ms(c.topology.timers.standby_keepalive));

    assert_int_equal(c.standby_keepalives[FAKE_SUB1.v], 0);
    assert_int_equal(c.standby_keepalives[FAKE_SUB2.v], 3 * (PHONES + 2));
}

TEST(test_fleet__an_operators_key_press_is_answered_with_its_effect)
{
    start(7);
    command((struct msg_op_command){.verb = OP_VERB_TRAFFIC, .to = "0"});

    struct msg_op_done d = command((struct msg_op_command){
        .verb = OP_VERB_PHONE, .key = KEY_DIAL, .number = "1101", .to = "1102"});
    assert_int_equal(d.reason, REASON_NONE);
    assert_true(d.value != 0);

    run(60000); /* under manual control, neither phone hangs up by itself */
    assert_int_equal(status().calls, 1);

    d = command(
        (struct msg_op_command){.verb = OP_VERB_PHONE, .key = KEY_RETRIEVE, .number = "1101"});
    assert_int_equal(d.reason, REASON_BAD_STATE);

    kill_node(FAKE_SUB1);
    d = command((struct msg_op_command){.verb = OP_VERB_PHONE, .key = KEY_HOLD, .number = "1101"});
    assert_int_equal(d.reason, REASON_PRESERVED);
    run(60000);
    assert_int_equal(status().preserved, 1);

    d = command(
        (struct msg_op_command){.verb = OP_VERB_PHONE, .key = KEY_HANGUP, .number = "1101"});
    assert_int_equal(d.reason, REASON_NONE);
    assert_int_equal(served_by(FAKE_SUB2), PHONES - 1);

    d = command((struct msg_op_command){
        .verb = OP_VERB_PHONE, .key = KEY_DIAL, .number = "4711", .to = "1102"});
    assert_int_equal(d.reason, REASON_UNKNOWN_NUMBER);
}

/* Start a fleet without traffic, make a call from `number` to 1102, and hang it up. */
static struct call_id finished_call(uint32_t number)
{
    start(7);
    command((struct msg_op_command){.verb = OP_VERB_TRAFFIC, .to = "0"});
    struct msg_op_command key = {.verb = OP_VERB_PHONE, .key = KEY_DIAL, .to = "1102"};
    snprintf(key.number, sizeof key.number, "%u", number);
    struct call_id call = {command(key).value};

    run(10000);
    key.key = KEY_HANGUP;
    assert_int_equal(command(key).reason, REASON_NONE);
    return call;
}

static void last_report(uint32_t number, struct call_id call)
{
    const struct media_report report = {.device = {number - 1000}, .call = call};
    c.process.media(c.process.self, c.now, &report);
}

TEST(test_fleet__a_log_entry_waits_a_limited_time_for_its_last_media_report)
{
    struct call_id call = finished_call(1101);
    run(1499);
    assert_int_equal(c.records, 0);

    last_report(1101, call);
    assert_int_equal(c.records, 1);

    run(1000 / STATION_SLOTS); /* the other leg gets no report, and times out */
    assert_int_equal(c.records, 2);
}

TEST(test_fleet__the_log_entry_of_an_agent_waits_longer_for_wrapup_data)
{
    for (unsigned entered = 0; entered <= 1; entered++) {
        struct call_id call = finished_call(1001);
        last_report(1001, call);
        last_report(1102, call);
        run(3999 + 2 * duration_to_ms(c.topology.traffic.wrapup_mean));
        assert_int_equal(c.records, 1);

        if (entered == 1) {
            c.fleet->agent_env.wrapup(c.fleet->agent_env.context, (struct device_id){1}, call,
                                      "sold");
        } else {
            run(1000 / STATION_SLOTS);
        }
        assert_int_equal(c.records, 2);
    }
}

TEST(test_fleet__open_legs_are_logged_at_a_clean_stop)
{
    start(7);
    run(20000);

    uint32_t calls = status().calls;
    uint32_t before = c.records;
    fleet_stop(c.fleet, c.now);

    assert_true(c.records >= before + calls);
    assert_int_equal(c.bad_records, 0);
}

TEST(test_fleet__ten_thousand_phones_fit_into_few_megabytes)
{
    struct topology *t = malloc(sizeof *t);
    assert_non_null(t);
    fake_world_topology(t, 10000, 0);
    assert_true(fleet_size(t, FAKE_FLEET) < 20u * 1024 * 1024);
    topology_deinit(t);
    free(t);
}

TEST(test_fleet__the_desktop_of_an_agent_with_a_sip_phone_is_in_the_first_fleet)
{
    const struct device_id phone = {1};
    topology_deinit(&c.topology);
    fake_world_topology(&c.topology, PHONES, AGENTS);
    fake_world_init(&c.w);
    directory_make_sip(&c.topology, phone, "desk1");

    void *memory = malloc(fleet_size(&c.topology, FAKE_FLEET));
    assert_non_null(memory);
    c.fleet = fleet_init(memory, &c.topology, FAKE_FLEET, (struct incarnation){1}, &c.w.world);
    c.process = fleet_entries(c.fleet);
    c.process.start(c.process.self, c.now);
    c.process.link_up(c.process.self, c.now, LINK_DESKTOP, FAKE_PGA);
    assert_null(fleet_phone(c.fleet, phone));
    assert_int_equal(fake_world_next_of(&c.w, MSG_DESKTOP_OPEN)->open.agent.v, 5001);

    m.desktop_opened = (struct msg_desktop_opened){.agent = {5001}, .in_service = true};
    deliver(LINK_DESKTOP, FAKE_PGA, MSG_DESKTOP_OPENED);
    c.process.tick(c.process.self, instant_add(c.now, duration_ms(300)));

    const struct fake_sent *login = fake_world_next_of(&c.w, MSG_DESKTOP_REQUEST);
    assert_non_null(login);
    assert_int_equal(login->request.request, AGENT_REQUEST_LOGIN);
    assert_int_equal(login->request.device.v, phone.v);
    free(memory);
}

static void offer_takeover(void)
{
    m.station_takeover.node = FAKE_SUB1;
    deliver(LINK_STATION, FAKE_SUB2, MSG_STATION_TAKEOVER);
    settle();
}

TEST(test_fleet__idle_phones_and_gateways_leave_a_stranded_node_after_an_offer)
{
    start(1);
    run(5000);
    uint32_t idle = 0;
    for (uint32_t i = 0; i < PHONES; i++) {
        idle += phone_idle(&c.fleet->phones[i]);
    }
    assert_in_range(idle, 1, PHONES - 1);

    deliver(LINK_STATION, FAKE_SUB1, MSG_STATION_STRANDED);
    assert_int_equal(fake_world_next_of(&c.w, MSG_STATION_STRANDED)->peer.v, FAKE_SUB2.v);
    assert_int_equal(served_by(FAKE_SUB1), PHONES);

    offer_takeover();
    assert_int_equal(served_by(FAKE_SUB2), idle);
    assert_int_equal(served_by(FAKE_SUB1), PHONES - idle);
    assert_int_equal(c.fleet->gateways[0].station.owner.v, FAKE_SUB2.v);

    /* The link to sub1 has been up all the time, but the fall-back watch begins anew. */
    run(2900);
    assert_int_equal(served_by(FAKE_SUB2), idle);
    run(1000);
    assert_true(served_by(FAKE_SUB2) < idle);
}

TEST(test_fleet__an_offer_moves_nobody_once_the_node_has_stopped_its_notices)
{
    start(1);
    run(100);
    deliver(LINK_STATION, FAKE_SUB1, MSG_STATION_STRANDED);
    run(1000);

    offer_takeover();
    assert_int_equal(served_by(FAKE_SUB1), PHONES);
}
