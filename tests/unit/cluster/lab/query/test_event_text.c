#include "cluster/lab/query/event_text.h"

#include "node/base/event_columns.h"
#include "node/base/event_values.h"
#include "node/runtime/spine.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

static struct topology topology;
static char text[256];

static const char *line_of(struct event e)
{
    small_topology(&topology);
    return event_text_line(&topology, &e, text, sizeof text);
}

TEST(test_event_text__values_are_labelled_and_enums_are_printed_by_name)
{
    assert_string_equal(
        line_of((struct event){.kind = EVENT_RAFT_STATE, .value = RAFT_STATE_LEADER, .value2 = 3}),
        "raft_state         state=leader term=3");
    assert_string_equal(line_of((struct event){.kind = EVENT_AGENT_STATE,
                                               .device = {2},
                                               .epoch = 4,
                                               .value = 5002,
                                               .value2 = AGENT_STATE_NOT_READY,
                                               .text = "32767"}),
                        "agent_state        device=SEP000000000002 epoch=4 agent=5002 "
                        "state=not_ready 32767");
    assert_string_equal(
        line_of((struct event){.kind = EVENT_MEDIA_END, .value = 143, .value2 = 54964}),
        "media_end          datagrams=143 longest_gap_ms=54");
    assert_string_equal(line_of((struct event){.kind = EVENT_MEDIA_BEGIN, .value = 3}),
                        "media_begin        with=SEP000000000003");
}

TEST(test_event_text__an_enum_value_of_zero_is_printed)
{
    assert_string_equal(line_of((struct event){.kind = EVENT_OWNER_CHANGED,
                                               .epoch = 2,
                                               .value = 17,
                                               .value2 = DEVICE_STATE_UNREGISTERED}),
                        "owner_changed      epoch=2 index=17 state=unregistered");
}

TEST(test_event_text__an_enum_value_out_of_range_is_printed_as_a_number)
{
    static const int64_t strange[] = {-1, 4711, INT64_MAX, INT64_MIN};
    for (size_t i = 0; i < sizeof strange / sizeof strange[0]; i++) {
        char wanted[64];
        snprintf(wanted, sizeof wanted, "call_state         leg=%lld", (long long)strange[i]);
        assert_string_equal(line_of((struct event){.kind = EVENT_CALL_STATE, .value = strange[i]}),
                            wanted);
    }
}

TEST(test_event_text__a_kind_without_named_values_prints_only_nonzero_raw_ones)
{
    assert_string_equal(line_of((struct event){.kind = EVENT_LEASE_GOT}), "lease_got");
    assert_string_equal(
        line_of((struct event){
            .kind = EVENT_FAULT, .peer = {2}, .text = "crash", .value = 9, .value2 = 1}),
        "fault              peer=sub1 value=9 crash");
}

TEST(test_event_text__a_line_keeps_the_words_of_the_releases)
{
    assert_string_equal(line_of((struct event){.kind = EVENT_NODE_DOWN, .value = 2}),
                        "node_down          incarnation=2");
    assert_string_equal(line_of((struct event){.kind = EVENT_REGISTER_REFUSED, .value = 2}),
                        "register_refused   value=2");
}

static const char *json_of(enum event_kind kind, int64_t value, int64_t value2)
{
    const struct event e = {.kind = kind, .value = value, .value2 = value2};
    small_topology(&topology);

    json_t *object = event_text_json(&topology, &e, "{}");
    text[json_dumpb(object, text, sizeof text - 1, JSON_COMPACT)] = '\0';
    json_decref(object);
    return text;
}

TEST(test_event_text__json_has_each_value_in_its_form_also_if_it_is_zero)
{
    assert_string_equal(json_of(EVENT_RAFT_STATE, RAFT_STATE_LEADER, 0),
                        "{\"state\":\"leader\",\"term\":0}");
    assert_string_equal(json_of(EVENT_RAFT_VOTE, BALLOT_VOTED_SELF, 2),
                        "{\"ballot\":\"voted_self\",\"term\":2}");
    assert_string_equal(json_of(EVENT_LINK_DOWN, 1234, 0), "{\"silent_us\":1234}");
    assert_string_equal(json_of(EVENT_DEVICE_LOST, 0, 0), "{\"in_call\":false}");
    assert_string_equal(json_of(EVENT_SRST_CALL, 0, 0), "{\"called\":null}");
    assert_string_equal(json_of(EVENT_TCD_DUPLICATE, -1, 0), "{\"key\":\"0xffffffffffffffff\"}");
    assert_string_equal(json_of(EVENT_CALL_STATE, 4711, 26),
                        "{\"leg\":4711,\"left\":\"000000000000001a\"}");
    assert_string_equal(json_of(EVENT_LEASE_GOT, 1, 2), "{}");
}

static size_t keys_of(enum event_kind kind)
{
    json_t *keys = event_text_keys(kind);
    const size_t n = json_array_size(keys);
    json_decref(keys);
    return n;
}

TEST(test_event_text__no_name_hides_another_key)
{
    size_t named[EVENT_COUNT] = {0};
#define COUNT(KIND, ...) named[EVENT_##KIND]++;
    EVENT_VALUE_MAP(COUNT)
#undef COUNT

    /* Only a fault and its heal have the columns of faults. */
#define COUNT(...) named[EVENT_FAULT]++, named[EVENT_HEAL]++;
    EVENT_FAULT_COLUMNS(COUNT, COUNT)
#undef COUNT

    /* These also give their `epoch` by name. */
    const enum event_kind indexed[] = {EVENT_RAFT_LOG,
                                       EVENT_RAFT_MEMBERS,
                                       EVENT_WRITE_ANSWERED,
                                       EVENT_READ_ANSWERED,
                                       EVENT_LOCAL_READ_ANSWERED,
                                       EVENT_FORWARD_ANSWERED,
                                       EVENT_FORWARD_READ_ANSWERED,
                                       EVENT_WRITE_DUE,
                                       EVENT_READ_DUE,
                                       EVENT_RAFT_PROGRESS,
                                       EVENT_RAFT_ASK,
                                       EVENT_RAFT_CHANGE};
    for (size_t i = 0; i < sizeof indexed / sizeof indexed[0]; i++) {
        named[indexed[i]]++;
    }

    for (enum event_kind kind = EVENT_NONE + 1; kind < EVENT_COUNT; kind++) {
        assert_int_equal(keys_of(kind), keys_of(EVENT_LEASE_GOT) + named[kind]);
    }
}

static void assert_put_as_dumped(const struct event *e)
{
    char line[SPINE_LINE_MAX];
    line[spine_format(&topology, e, line) - 1] = '\0';
    json_t *object = event_text_json(&topology, e, line);
    char *expected = json_dumps(object, JSON_COMPACT);

    char *put = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&put, &size);
    event_text_put_json(out, &topology, e, line);
    fclose(out);

    assert_string_equal(put, expected);
    free(put);
    free(expected);
    json_decref(object);
}

TEST(test_event_text__an_extended_line_is_what_jansson_writes_for_every_kind)
{
    small_topology(&topology);
    for (enum event_kind kind = EVENT_NONE + 1; kind < EVENT_COUNT; kind++) {
        assert_put_as_dumped(&(struct event){.kind = kind, .proc = {1}});

        struct event e = {.kind = kind,
                          .proc = {1},
                          .peer = {2},
                          .device = {2},
                          .call = {7},
                          .epoch = 3,
                          .value = 1,
                          .value2 = 2,
                          .text = "a/b \xc3\xa4"};
        assert_put_as_dumped(&e);

        strcpy(e.text, "\"\n\x1f\x7f");
        assert_put_as_dumped(&e);
    }
}

TEST(test_event_text__a_value_that_an_old_release_did_not_log_is_null)
{
    assert_string_equal(json_of(EVENT_RAFT_ASK, 7, 2),
                        "{\"last_index\":7,\"term\":2,\"last_term\":null}");
    assert_string_equal(json_of(EVENT_RAFT_ASK, 0, 2),
                        "{\"last_index\":0,\"term\":2,\"last_term\":0}");
    assert_string_equal(json_of(EVENT_WRITE_ANSWERED, 1, 0), "{\"request\":1,\"index\":null}");
    assert_non_null(strstr(json_of(EVENT_WRITE_DUE, 1, 0), "\"timeout_ms\":null"));
    assert_non_null(strstr(json_of(EVENT_SERVICE_START, 1, 0), "\"revision\":null"));
    assert_non_null(strstr(json_of(EVENT_RAFT_PROGRESS, PROGRESS_PIPELINE, 0), "\"match\":null"));
    assert_non_null(strstr(json_of(EVENT_RAFT_PROGRESS, PROGRESS_PROBE, 0), "\"match\":0"));
}
