/* reach: the count of its pair's reachable devices that a PG side gets in provider_reach. */
#include "tests/unit/node/role/ctimanager/ctimanager_fixture.h"

#include "node/base/directory.h"
#include "node/role/ctimanager/reach.h"

static void session(struct cluster *c, struct proc_id node, bool up)
{
    static struct msg msg;
    msg.kind = MSG_SDL_SESSION;
    msg.sdl_session = (struct msg_sdl_session){.node = node, .up = up};
    ctimanager_message(&c->m, c->now, LINK_LOCAL, SUB1, &msg);
}

/* Phones 1 to 10 belong to the pair's agents, and 6 to 10 are at sub2. The route points are at
 * sub1. */
static struct cluster *spread(void)
{
    struct cluster *c = start();
    directory_add_agents(
        &c->topology, (struct topology_agent){.id = {5001}, .phone = {1}, .pair = 5000}, 10, false);
    directory_add_agents(&c->topology,
                         (struct topology_agent){.id = {6001}, .phone = {21}, .pair = 6000}, 10,
                         false);

    session(c, SUB2, true);
    for (uint32_t phone = 6; phone <= 10; phone++) {
        register_phone(c, phone, SUB2, 2);
    }
    ready(c);
    run(c, 1000);
    return c;
}

static uint32_t reported_reach(const struct cluster *c)
{
    const struct sent *s = last_of(c, MSG_PROVIDER_REACH);
    assert_non_null(s);
    return s->reach.devices;
}

TEST(test_ctimanager_reach__the_count_is_sent_when_a_provider_opens)
{
    struct cluster *c = spread();
    c->sent_n = 0;
    uint64_t provider = open_provider(c, 0, 0);

    /* Phones of another pair's agents, and phones without an agent, do not count. */
    assert_int_equal(reported_reach(c), 10 + DIALLED);
    assert_true(last_of(c, MSG_PROVIDER_REACH)->reach.provider == provider);
    stop(c);
}

TEST(test_ctimanager_reach__a_lost_session_subtracts_the_devices_of_that_node)
{
    struct cluster *c = spread();
    c->sent_n = 0;

    session(c, SUB2, false);
    run(c, 300);
    assert_int_equal(reported_reach(c), 5 + DIALLED);
    assert_int_equal(count(c, MSG_PROVIDER_REACH), 1);

    session(c, SUB2, true);
    run(c, 300);
    assert_int_equal(reported_reach(c), 10 + DIALLED);
    stop(c);
}

TEST(test_ctimanager_reach__the_count_is_rate_limited_and_sent_only_on_change)
{
    struct cluster *c = spread();
    session(c, SUB2, false);
    run(c, 300);
    c->sent_n = 0;

    for (uint32_t phone = 6; phone <= 10; phone++) {
        register_phone(c, phone, SUB1, 3);
        run(c, 20);
    }
    run(c, 300);

    assert_in_range(count(c, MSG_PROVIDER_REACH), 1, 2);
    assert_int_equal(reported_reach(c), 10 + DIALLED);

    c->sent_n = 0;
    register_phone(c, 50, SUB1, 3); /* a phone without an agent */
    run(c, 1000);
    assert_int_equal(count(c, MSG_PROVIDER_REACH), 0);
    stop(c);
}

TEST(test_ctimanager_reach__the_count_is_zero_without_the_local_callmanager)
{
    struct cluster *c = spread();

    ctimanager_local_callmanager(&c->m, c->now, false);
    c->sent_n = 0;
    open_provider(c, 0, 0);
    assert_int_equal(reported_reach(c), 0);

    ctimanager_local_callmanager(&c->m, c->now, true);
    run(c, 300);
    assert_int_equal(reported_reach(c), 5 + DIALLED); /* sub2's session is not yet reported again */
    stop(c);
}

/* A CallManager that runs but does not serve still reports its sessions. */
TEST(test_ctimanager_reach__a_restarted_callmanager_has_none_of_its_earlier_sessions)
{
    struct cluster *c = spread();
    ctimanager_local_callmanager(&c->m, c->now, false);
    session(c, SUB2, true);
    open_provider(c, 0, 0);

    ctimanager_local_callmanager(&c->m, c->now, true);
    run(c, 300);
    assert_int_equal(reported_reach(c), 5 + DIALLED);
    stop(c);
}

/* Otherwise both sides of a pair without agents weigh 0, and the stranded one stays active. */
TEST(test_ctimanager_reach__a_free_route_point_counts_unless_the_node_is_stranded)
{
    struct cluster *c = start();
    open_provider(c, 0, 0);
    assert_int_equal(reported_reach(c), DIALLED);

    reach_standing(&c->m, c->now, true);
    run(c, 300);
    assert_int_equal(reported_reach(c), 0);
    stop(c);
}
