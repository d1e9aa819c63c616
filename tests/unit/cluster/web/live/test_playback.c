#include "cluster/web/live/playback.h"

#include "node/base/rand.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#define EVENTS  (12 * PLAYBACK_SLICE)
#define FROM_US 1000

static struct topology topology;
static int64_t times[EVENTS];

static void expect(struct playback *t, int64_t at_us, uint32_t written)
{
    const struct playback_cursor *c = NULL;
    uint64_t due = 0;
    for (uint32_t i = 0; i < written; i++) {
        due += times[i] >= FROM_US && times[i] <= at_us;
    }

    assert_int_equal(playback_seek(t, at_us, &c), ERR_OK);
    assert_int_equal(c->at_us, at_us);
    assert_int_equal(c->dashboard->site.total.events, due);
}

/* Some events share a timestamp, and some are written early, late or very late. The checkpoints are
 * thinned out twice. */
TEST(test_playback__a_seek_applies_each_earlier_event_exactly_once)
{
    struct rand_state rand = {.v = 24};
    struct runfile *file = NULL;
    struct playback t;

    small_topology(&topology);
    assert_int_equal(runfile_open(":memory:", &topology, &file), ERR_OK);
    playback_init(&t, &(struct playback_config){file, &topology, FROM_US, 0,
                                                2 * dashboard_size(&topology), 0});

    int64_t shown_us = FROM_US;
    for (uint32_t i = 0; i < EVENTS; i++) {
        const int64_t now_us = FROM_US + i / 3;
        times[i] = now_us + 5 - rand_between(&rand, 0, rand_below(&rand, 500) == 0 ? now_us : 30);
        assert_int_equal(
            runfile_event(
                file, &(struct event){.kind = EVENT_STATE_HASH, .proc.v = 1, .at.us = times[i]}),
            ERR_OK);

        if (i < 2 * PLAYBACK_SLICE || rand_below(&rand, 1500) != 0) {
            continue;
        }

        do {
            assert_int_equal(playback_read(&t, now_us), ERR_OK);
        } while (t.head.at_us < now_us);

        expect(&t, now_us, i + 1);
        expect(&t, shown_us, i + 1);
        shown_us = rand_between(&rand, FROM_US, now_us);
        expect(&t, shown_us, i + 1);
    }

    assert_true(t.every >= 4 * (uint64_t)PLAYBACK_SLICE);
    playback_deinit(&t);
    runfile_free(&file);
}

static int count_row(unsigned, void *rows, void *, void *)
{
    (*(int64_t *)rows)++;
    return 0;
}

/* There is one event each microsecond, and three of them are elections. */
TEST(test_playback__the_next_stop_is_found_without_reading_the_events_before_it)
{
    const int64_t first_us = 5000, near_us = 60000, far_us = near_us + PLAYBACK_SEARCH + 20000;
    struct runfile *file = NULL;
    struct playback t;
    small_topology(&topology);
    assert_int_equal(runfile_open(":memory:", &topology, &file), ERR_OK);

    for (int64_t at_us = FROM_US; at_us <= far_us + 10; at_us++) {
        struct event e = {.kind = EVENT_STATE_HASH, .proc.v = 1, .at.us = at_us};
        if (at_us == first_us || at_us == near_us || at_us == far_us) {
            e.kind = EVENT_RAFT_STATE;
            e.value = RAFT_STATE_CANDIDATE;
        }
        assert_int_equal(runfile_event(file, &e), ERR_OK);
    }

    playback_init(&t, &(struct playback_config){file, &topology, FROM_US, 0,
                                                64 * dashboard_size(&topology), 0});
    while (t.head.at_us < far_us + 10) {
        assert_int_equal(playback_read(&t, far_us + 10), ERR_OK);
    }

    const int64_t answers[][2] = {{FROM_US, first_us},
                                  {first_us, near_us},
                                  {near_us - 1, near_us},
                                  {near_us, near_us + PLAYBACK_SEARCH},
                                  {near_us + PLAYBACK_SEARCH, far_us},
                                  {far_us, 0}};
    int64_t rows = 0;
    sqlite3_trace_v2(runfile_db(file), SQLITE_TRACE_ROW, count_row, &rows);
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        int64_t at_us = 0;
        rows = 0;
        assert_int_equal(playback_next(&t, answers[i][0], DASHBOARD_ELECTION, &at_us), ERR_OK);

        assert_int_equal(at_us, answers[i][1]);
        assert_in_range(rows, 0, 2 * PLAYBACK_SLICE + 2);
    }

    playback_deinit(&t);
    runfile_free(&file);
}
