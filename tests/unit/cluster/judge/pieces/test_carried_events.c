#include "cluster/judge/pieces/carried_events.h"
#include "tests/unit/unit.h"

TEST(test_carried_events__a_loaded_setting_outlasts_other_writes_and_snapshots)
{
    struct event events[] = {
        {.kind = EVENT_PROCESS_START, .proc = {1}},
        {.kind = EVENT_CONFIG_LOADED, .proc = {1}, .text = "fallback=manual"},
        {.kind = EVENT_CONFIG_WRITTEN, .proc = {1}, .text = "1001=1002"},
        {.kind = EVENT_CONFIG_WRITTEN, .proc = {1}, .text = "note.a=b"},
        {.kind = EVENT_RAFT_SNAPSHOT, .proc = {1}, .text = "taken"},
    };

    assert_int_equal(carried_events_choose(events, sizeof events / sizeof events[0]), 4);
    assert_string_equal(events[1].text, "fallback=manual");
}
