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
