/* Wherever the player comes from, it must show what one pass over the whole run shows. */
#include "cluster/lab/query/run_player.h"

#include "node/base/rand.h"
#include "tests/unit/support/good_files.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>

static char dir[GOOD_PATH];
static struct runfile *file;
static struct load whole;
static struct run_outline *sketch;
static struct replay *replay;
static struct dashboard *dashboard;
static struct run_player *player;

static void open_run(const char *spoiler)
{
    good_run_make();
    good_run_add_details();
    good_run_add_calls();
    good_run_finish();
    file = good_files_run(dir);
    assert_int_equal(sqlite3_exec(runfile_db(file), spoiler, NULL, NULL, NULL), SQLITE_OK);

    assert_int_equal(load_run(file, &good_topology, &whole), ERR_OK);
    assert_int_equal(run_outline_sketch(file, &good_topology, &sketch), ERR_OK);
    replay_new(&sketch->outline.history, &sketch->outline.wall, &replay);
    dashboard = dashboard_new(&good_topology);
    player = run_player_new(sketch, replay, dashboard);
}

static int tear_down(void **)
{
    run_player_free(&player);
    dashboard_free(&dashboard);
    replay_free(&replay);
    run_outline_free(&sketch);
    load_free(&whole);
    runfile_free(&file);
    history_free(&good);
    good_files_remove(dir);
    return 0;
}

/* Returns the number of calls. */
static uint32_t assert_same_calls(struct replay *expected)
{
    struct msg_op_call *rows[2];
    uint32_t n[2];
    replay_calls(replay, &rows[0], &n[0]);
    replay_calls(expected, &rows[1], &n[1]);

    assert_int_equal(n[0], n[1]);
    for (uint32_t i = 0; i < n[0]; i++) {
        assert_int_equal(rows[0][i].call.v, rows[1][i].call.v);
        assert_int_equal(rows[0][i].state, rows[1][i].state);
        assert_int_equal(rows[0][i].for_us, rows[1][i].for_us);
        assert_string_equal(rows[0][i].from, rows[1][i].from);
    }
    free(rows[0]);
    free(rows[1]);
    return n[0];
}

static uint32_t seek_and_compare(int64_t at_us)
{
    static struct cluster_status expected, status;
    struct replay *of_whole = NULL;
    struct history until = whole.history;
    until.events_n = history_from(&until, at_us + 1);
    replay_new(&whole.history, &whole.wall, &of_whole);
    replay_take(of_whole, &until);
    replay_show(of_whole, at_us, &expected);

    assert_int_equal(run_player_seek(player, at_us, &status), ERR_OK);

    assert_int_equal(dashboard->site.total.events, replay_site(of_whole)->total.events);
    assert_int_equal(replay_site(replay)->total.events, dashboard->site.total.events);
    assert_int_equal(status.leader.v, expected.leader.v);
    for (uint32_t i = 0; i < good_topology.procs_n; i++) {
        assert_int_equal(status.procs[i].state, expected.procs[i].state);
        assert_int_equal(status.procs[i].node.applied, expected.procs[i].node.applied);
        assert_int_equal(status.procs[i].node.phones, expected.procs[i].node.phones);
    }

    const uint32_t calls = assert_same_calls(of_whole);
    replay_free(&of_whole);
    return calls;
}

/* To the times of events and just before them, each twice as in a pause. */
static void jump_around(void)
{
    struct rand_state rand = {.v = 5};
    uint32_t calls = 0;
    for (int i = 0; i < 100; i++) {
        const int64_t at_us =
            whole.events[rand_below(&rand, (uint32_t)whole.history.events_n)].at.us;
        calls += seek_and_compare(at_us - i % 2);
        calls += seek_and_compare(at_us - i % 2);
    }
    assert_true(calls > 0);
}

TEST_WITH(test_run_player__any_order_of_moments_gives_the_states_of_one_pass, NULL, tear_down)
{
    open_run("");
    jump_around();
}

TEST_WITH(test_run_player__it_follows_processes_on_other_clocks, NULL, tear_down)
{
    open_run("UPDATE event SET at_us = at_us + 900000000 WHERE process IN ('sub2', 'pga')");
    assert_true(sketch->survey.shifted);
    jump_around();
}

TEST_WITH(test_run_player__a_step_back_does_not_read_the_start_again, NULL, tear_down)
{
    open_run("");
    (void)seek_and_compare(GOOD_END);

    assert_int_equal(sqlite3_exec(runfile_db(file), "DELETE FROM event WHERE at_us < 30000000",
                                  NULL, NULL, NULL),
                     SQLITE_OK);
    (void)seek_and_compare(35000 * GOOD_MS);
}
