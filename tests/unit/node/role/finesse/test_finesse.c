#include "node/role/finesse/finesse.h"

#include "tests/unit/support/fake_world.h"
#include "tests/unit/unit.h"

#define AGENTS      100
#define AGENT       5001
#define RECOVERY_MS 35000
#define SERVER      ((struct proc_id){7})
#define ADMIN       ((struct proc_id){8})

static struct topology topology;
static struct fake_world w;
static struct finesse f;
static struct msg m;
static struct instant now;

static void pass(int64_t ms)
{
    const struct instant until = instant_add(now, duration_ms(ms));
    while (instant_reached(until, f.deadline)) {
        now = f.deadline;
        finesse_tick(&f, now);
    }
    now = until;
}

static void answer(struct proc_id side, uint32_t agent, enum reason reason)
{
    m.kind = MSG_DESKTOP_OPENED;
    m.desktop_opened = (struct msg_desktop_opened){
        .agent = {agent}, .reason = reason, .state = AGENT_STATE_READY, .in_service = true};
    finesse_message(&f, now, side, &m);
}

static void give_up(struct proc_id side, enum reason reason)
{
    m.kind = MSG_DESKTOP_CLOSED;
    m.desktop_closed = (struct msg_desktop_closed){.reason = reason};
    finesse_message(&f, now, side, &m);
}

/* Returns the one message that a desktop's attempt causes. */
static const struct fake_sent *sign_in(uint32_t agent)
{
    fake_world_forget(&w);
    m.kind = MSG_DESKTOP_OPEN;
    m.desktop_open = (struct msg_desktop_open){.agent = {agent}};
    finesse_message(&f, now, FAKE_FLEET, &m);

    assert_int_equal(w.sent_n, 1);
    return fake_world_next(&w);
}

/* A server that serves side A, with one open desktop. */
static void serving(bool with_admin)
{
    fake_world_topology(&topology, AGENTS, AGENTS);
    assert_int_equal(topology_profile("srnd", &topology.timers), ERR_OK);
    topology.procs[SERVER.v - 1] = (struct topology_proc){.kind = PROC_DESKTOP, .pair = 5000};
    topology.procs[ADMIN.v - 1] = (struct topology_proc){.kind = PROC_ADMIN};
    topology.procs_n = with_admin ? ADMIN.v : SERVER.v;

    now.us = 0;
    fake_world_init(&w);
    finesse_init(&f, &topology, SERVER, &w.world);
    finesse_start(&f);
    finesse_link(&f, now, FAKE_PGA, true);
    finesse_link(&f, now, FAKE_PGB, true);
    if (with_admin) {
        finesse_link(&f, now, ADMIN, true);
    }

    answer(FAKE_PGA, 0, REASON_NONE);
    pass(RECOVERY_MS);
    assert_int_equal(sign_in(AGENT)->peer.v, FAKE_PGA.v);
    answer(FAKE_PGA, AGENT, REASON_NONE);
    assert_int_equal(fake_world_next_of(&w, MSG_DESKTOP_OPENED)->peer.v, FAKE_FLEET.v);
    fake_world_forget(&w);
}

TEST(test_finesse__requests_go_to_the_active_side_only_for_open_desktops)
{
    serving(false);

    m.kind = MSG_DESKTOP_REQUEST;
    m.desktop_request = (struct msg_desktop_request){.agent = {AGENT}};
    finesse_message(&f, now, FAKE_FLEET, &m);
    assert_int_equal(fake_world_next_of(&w, MSG_DESKTOP_REQUEST)->peer.v, FAKE_PGA.v);

    m.desktop_request.agent.v = AGENT + 1;
    finesse_message(&f, now, FAKE_FLEET, &m);
    assert_int_equal(fake_world_next(&w)->kind, MSG_DESKTOP_CLOSED);

    m.desktop_request.agent.v = 77;
    finesse_message(&f, now, FAKE_FLEET, &m);
    assert_null(fake_world_next(&w));
    assert_int_equal(fake_world_events(&w, EVENT_MESSAGE_REJECTED), 1);
}

TEST(test_finesse__after_a_failover_it_refuses_desktops_until_it_has_recovered)
{
    serving(false);

    finesse_link(&f, now, FAKE_PGA, false);
    assert_int_equal(fake_world_next_of(&w, MSG_DESKTOP_CLOSED)->peer.v, FAKE_FLEET.v);
    pass(1);
    assert_int_equal(fake_world_next_of(&w, MSG_DESKTOP_OPEN)->peer.v, FAKE_PGB.v);

    answer(FAKE_PGB, 0, REASON_NONE);
    pass(RECOVERY_MS - 1);
    assert_int_equal(sign_in(AGENT)->opened.reason, REASON_NOT_ACTIVE);
    pass(1);
    assert_int_equal(sign_in(AGENT)->peer.v, FAKE_PGB.v);
}

TEST(test_finesse__desktops_stay_open_through_a_planned_switch)
{
    serving(false);

    give_up(FAKE_PGA, REASON_PLANNED);
    answer(FAKE_PGB, 0, REASON_NONE);
    assert_int_equal(fake_world_next(&w)->open.agent.v, 0);
    const struct fake_sent *again = fake_world_next(&w);
    assert_int_equal(again->peer.v, FAKE_PGB.v);
    assert_int_equal(again->open.agent.v, AGENT);

    answer(FAKE_PGB, AGENT, REASON_NONE);
    const struct fake_sent *told = fake_world_next(&w);
    assert_int_equal(told->kind, MSG_DESKTOP_AGENT);
    assert_int_equal(told->agent.state, AGENT_STATE_READY);
    assert_null(fake_world_next(&w));
}

TEST(test_finesse__it_closes_its_desktops_if_no_side_follows_a_planned_switch)
{
    serving(false);

    give_up(FAKE_PGA, REASON_PLANNED);
    pass(FINESSE_FOLLOW_MAX_MS - 1);
    assert_null(fake_world_next_of(&w, MSG_DESKTOP_CLOSED));
    pass(FINESSE_ANSWER_MS);
    assert_non_null(fake_world_next_of(&w, MSG_DESKTOP_CLOSED));
}

TEST(test_finesse__sign_ins_are_limited_to_their_rate)
{
    serving(false);
    pass(60000);

    uint32_t taken = 0;
    for (uint32_t ms = 0; ms < 1000; ms++) {
        taken += sign_in(AGENT + taken)->kind == MSG_DESKTOP_OPEN;
        pass(1);
    }
    assert_in_range(taken, 59, 61); /* 40 a second, and the first half second's at once */
}

TEST(test_finesse__without_an_administration_server_it_is_out_of_service)
{
    serving(true);

    finesse_link(&f, now, ADMIN, false);
    assert_non_null(fake_world_next_of(&w, MSG_DESKTOP_CLOSED));
    pass(10 * RECOVERY_MS);
    assert_int_equal(sign_in(AGENT)->opened.reason, REASON_OUT_OF_SERVICE);

    finesse_link(&f, now, ADMIN, true);
    answer(f.side, 0, REASON_NONE);
    pass(RECOVERY_MS);
    assert_int_equal(sign_in(AGENT)->kind, MSG_DESKTOP_OPEN);
}

TEST(test_finesse__it_waits_longer_after_an_answer_that_came_too_late)
{
    serving(false);
    give_up(FAKE_PGA, REASON_NOT_ACTIVE);
    pass(FINESSE_ANSWER_MS + 100);
    answer(FAKE_PGB, 0, REASON_NONE);
    answer(FAKE_PGA, 0, REASON_NOT_ACTIVE);

    pass(FINESSE_SEEK_MS + FINESSE_ANSWER_MS + 100);
    answer(FAKE_PGB, 0, REASON_NONE);

    assert_int_equal(f.state, FINESSE_LOADING);
}
