#include "cluster/sim/sim_world.h"

#include "cluster/judge/check/check.h"
#include "cluster/judge/figures/site_service.h"
#include "node/config/topology_file.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

#define S      INT64_C(1000000)
#define PHONES 6 /* of each branch */

/* The fleet `far` has three branches, of which the last has no router. 5000 is an agent's. */
static const char site[] =
    "name: site\n"
    "nodes:\n"
    "  - {name: pub, role: publisher, host: 1, services: []}\n"
    "  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}\n"
    "  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}\n"
    "peripheral_gateways: [{name: pga, side: A, host: 4, pair: 5000, ctimanager: sub1}]\n"
    "controllers: [{name: icma, side: A, host: 5}]\n"
    "fleets: [{name: near, host: 6}, {name: far, host: 7}]\n"
    "groups: [{name: ab, members: [sub1, sub2]}]\n"
    "phones: [{first: 1000, count: 6, group: ab}]\n"
    "gateways: [{name: gw, channels: 9, group: ab}]\n"
    "branches:\n"
    "  - {name: shop, count: 2, first: 5000, phones: 6, group: ab, fleet: far, srst: true}\n"
    "  - {name: hut, first: 6000, phones: 6, group: ab, fleet: far}\n"
    "skills: [{name: s, number: 1}]\n"
    "dialled: [{number: '800', group: ab, skill: s, pair: 5000}]\n"
    "agents: [{first: 1, count: 2, phone: 1000, skill: s, pair: 5000},\n"
    "         {first: 5, count: 1, phone: 5000, skill: s, pair: 5000}]\n"
    "traffic: {agent_calls_per_second: 0.2, phone_calls_per_second: 1, talk: 2s}\n";

static struct topology t;
static struct sim_world *w;
static struct site_state now;
static size_t events_read;
static struct sim_fault cut;
static struct msg_op_done done;

static void on_answer(void *, struct proc_id, const struct msg *msg)
{
    if (msg->kind == MSG_OP_DONE) {
        done = msg->op_done;
    }
}

static void pass(int64_t us)
{
    sim_world_run(w, sim_world_now(w) + us);
    const struct sim_history *r = sim_world_recording(w);
    for (; events_read < r->events_n; events_read++) {
        site_state_take(&now, &r->events[events_read]);
    }
}

static void stop(void)
{
    site_state_deinit(&now);
    sim_world_free(&w);
}

static void start(uint64_t seed)
{
    assert_int_equal(topology_file_parse("site.yaml", site, stderr, &t), ERR_OK);
    t.traffic.seed = seed;
    w = sim_world_new(&(struct sim_world_config){.topology = &t,
                                                 .seed = seed,
                                                 .keep = true,
                                                 .delay_min = {60},
                                                 .delay_max = {300},
                                                 .answer = on_answer});
    site_state_init(&now, &t);
    events_read = 0;
    cut = (struct sim_fault){.kind = FAULT_PARTITION, .target = topology_proc_named(&t, "far")};

    sim_world_start(w);
    pass(10 * S);
    assert_true(site_service_is_whole(&now));
}

/* Returns when all phones of the routers are there, and idle. */
static void start_in_srst(void)
{
    start(1);
    sim_world_traffic(w, 0, 0);
    pass(20 * S);
    assert_true(sim_world_inject(w, &cut));
    pass(10 * S);
    assert_int_equal(now.srst, 2 * PHONES);
}

static const struct site_device *phone(const char *number)
{
    return &now.devices[topology_number(&t, number).v];
}

static enum reason press(const char *number, enum key key, const char *digits)
{
    struct msg_op_command command = {.id = done.id + 1, .verb = OP_VERB_PHONE, .key = key};
    strcpy(command.number, number);
    strcpy(command.to, digits);
    sim_proc_order(sim_world_proc(w, cut.target), &command);
    pass(S / 10);

    assert_int_equal(done.id, command.id);
    return (enum reason)done.reason;
}

static struct event *last_of(struct event *events, size_t n, enum event_kind kind)
{
    while (n > 0 && events[n - 1].kind != kind) {
        n--;
    }
    assert_true(n > 0);
    return &events[n - 1];
}

/* Judges the run, after `spoil` has changed a copy of its events. Returns the first judge that
 * fails; "" if none does. */
static const char *judge(void (*spoil)(struct event *events, size_t n))
{
    static struct check_result results[CHECK_RESULTS_MAX];
    struct history h;
    struct history_row *rows = NULL;
    sim_world_finish(w);
    sim_world_history(w, &h, &rows);

    struct event *events = calloc(h.events_n, sizeof *events);
    assert_non_null(events);
    h.events = memcpy(events, h.events, h.events_n * sizeof *events);
    if (spoil != NULL) {
        spoil(events, h.events_n);
    }

    enum verdict verdict;
    history_prepare(&h);
    const size_t n = check_run(&h, NULL, 0, results, &verdict);
    history_free(&h);
    free(events);
    free(rows);

    for (size_t i = 0; i < n; i++) {
        if (results[i].verdict == VERDICT_FAIL) {
            print_message("%s: %s\n", results[i].id, results[i].observed);
            return results[i].id;
        }
    }
    return "";
}

static void lose_and_repair(uint64_t seed)
{
    start(seed);
    assert_true(sim_world_inject(w, &cut));
    pass(40 * S);
    sim_world_heal(w, &cut);
    pass(30 * S);
}

TEST(test_srst__only_the_phones_of_a_place_with_a_router_move_to_it)
{
    start_in_srst();

    assert_true(phone("5000")->srst && phone("5011")->srst);
    assert_false(phone("6000")->srst || phone("1000")->srst);
    assert_int_equal(site_service_down(&now, SITE_PHONES), PHONES);
    assert_int_equal(phone("5000")->agent.state, AGENT_STATE_LOGGED_OFF);
    assert_int_equal(press("6000", KEY_DIAL, "6001"), REASON_OUT_OF_SERVICE);
    stop();
}

TEST(test_srst__a_phone_that_reaches_its_backup_does_not_use_the_router)
{
    start(1);
    cut.others = proc_set_of(topology_proc_named(&t, "sub1"));

    assert_true(sim_world_inject(w, &cut));
    pass(20 * S);

    assert_int_equal(sim_world_recording(w)->counts[EVENT_SRST_ENTERED], 0);
    assert_true(proc_id_eq(phone("5003")->node, topology_proc_named(&t, "sub2")));
    stop();
}

TEST(test_srst__a_router_connects_its_own_phones_and_the_outside)
{
    start_in_srst();

    assert_int_equal(press("5000", KEY_DIAL, "5001"), REASON_NONE);
    assert_int_equal(press("5002", KEY_DIAL, "5001"), REASON_BUSY);
    pass(2 * S); /* the person at 5001 answers */
    assert_true(phone("5000")->talks && phone("5001")->talks);
    assert_int_equal(press("5000", KEY_HOLD, ""), REASON_NONE);
    assert_int_equal(press("5000", KEY_RETRIEVE, ""), REASON_NONE);
    assert_int_equal(press("5000", KEY_TRANSFER, "5003"), REASON_SRST);
    assert_int_equal(press("5000", KEY_HANGUP, ""), REASON_NONE);
    assert_int_equal(phone("5001")->legs, 0);

    assert_int_equal(press("5003", KEY_DIAL, "5006"), REASON_UNREGISTERED);
    assert_int_equal(press("5003", KEY_DIAL, "1002"), REASON_UNREGISTERED);
    assert_int_equal(press("5003", KEY_DIAL, "800"), REASON_UNREGISTERED);
    assert_int_equal(press("5003", KEY_DIAL, "112"), REASON_NONE);
    assert_true(phone("5003")->talks);
    assert_int_equal(now.total.srst_calls, 2);

    assert_int_equal(press("5003", KEY_HANGUP, ""), REASON_NONE);
    sim_world_heal(w, &cut);
    pass(20 * S);
    assert_string_equal(judge(NULL), "");
    stop();
}

TEST(test_srst__a_phone_returns_after_the_monitor_and_after_its_call)
{
    start_in_srst();
    assert_int_equal(press("5003", KEY_DIAL, "112"), REASON_NONE);

    sim_world_heal(w, &cut);
    while (!phone("6000")->works) {
        pass(S / 10);
    }
    pass(t.timers.fallback_watch.us * 2 / 3);
    assert_int_equal(now.srst, 2 * PHONES);

    pass(t.timers.fallback_watch.us);
    assert_int_equal(now.srst, 1);
    assert_int_equal(press("5003", KEY_HANGUP, ""), REASON_NONE);
    pass(10 * S);
    assert_true(site_service_is_whole(&now));
    stop();
}

TEST(test_srst__a_link_that_fails_again_restarts_the_monitor)
{
    start_in_srst();
    cut.reject = true;
    sim_world_heal(w, &(struct sim_fault){.kind = cut.kind, .target = cut.target});

    for (int flaps = 0; flaps < 4; flaps++) {
        while (!phone("6000")->works) {
            pass(S / 10);
        }
        pass(t.timers.fallback_watch.us / 2);
        assert_true(sim_world_inject(w, &cut));
        pass(S);
        sim_world_heal(w, &cut);
    }

    assert_int_equal(sim_world_recording(w)->counts[EVENT_SRST_LEFT], 0);
    stop();
}

TEST(test_srst__a_cut_under_traffic_passes_every_judge)
{
    for (uint64_t seed = 1; seed <= 5; seed++) {
        lose_and_repair(seed);

        assert_true(now.total.srst_calls > 0);
        assert_true(site_service_is_whole(&now));
        assert_string_equal(judge(NULL), "");
        stop();
    }
}

static void call_another_branch(struct event *events, size_t n)
{
    struct event *e = last_of(events, n, EVENT_SRST_CALL);
    e->device = topology_number(&t, "5001");
    e->value = topology_number(&t, "5007").v;
}

static void never_leave(struct event *events, size_t n)
{
    last_of(events, n, EVENT_SRST_LEFT)->kind = EVENT_FALLBACK_ENDED;
}

static void serve_the_hut(struct event *events, size_t n)
{
    last_of(events, n, EVENT_SRST_ENTERED)->device = topology_number(&t, "6000");
}

static void leave_early(struct event *events, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (events[i].kind == EVENT_SRST_LEFT) {
            events[i].at.us -= t.timers.fallback_watch.us / 2;
            return;
        }
    }
}

TEST(test_srst__the_judge_catches_each_planted_violation)
{
    void (*const spoilers[])(struct event *, size_t) = {call_another_branch, never_leave,
                                                        serve_the_hut, leave_early};
    for (size_t i = 0; i < sizeof spoilers / sizeof spoilers[0]; i++) {
        lose_and_repair(1);
        assert_string_equal(judge(spoilers[i]), "SRST-1");
        stop();
    }
}
