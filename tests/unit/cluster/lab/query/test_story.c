#include "cluster/lab/query/story.h"

#include "node/base/directory.h"
#include "node/base/fault_event.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define CALL    ((struct call_id){UINT64_C(0x0203e90000000001)})
#define CONSULT ((struct call_id){UINT64_C(0x0203e90000000002)})
#define OTHER   ((struct call_id){UINT64_C(0x0203e90000000003)})
#define KEY     (INT64_C(1048577) << 16 | 2 << 8)
#define PUB     ((struct proc_id){1})
#define SUB1    ((struct proc_id){2})
#define SUB2    ((struct proc_id){3})
#define PGA     ((struct proc_id){4})
#define PGB     ((struct proc_id){5})
#define ICMA    ((struct proc_id){6})
#define FLEET   ((struct proc_id){7})

static struct topology topology;
static char printed[4096];
static int64_t last_us;

static void collect(void *, const struct event *e, const char *sentence)
{
    if (e != NULL) {
        assert_true(printed[0] == '\0' || e->wall_us >= last_us);
        last_us = e->wall_us;
    }

    strncat(printed, sentence, sizeof printed - strlen(printed) - 2);
    strcat(printed, "\n");
}

static void set_up(void)
{
    small_topology(&topology);
    directory_add_skill(&topology, (struct topology_skill){0});
    directory_add_dialled(&topology, (struct topology_dialled){.number = "80001", .pair = 5000});
    directory_add_agents(
        &topology, (struct topology_agent){.id = {5001}, .phone = {1}, .pair = 5000}, 2, false);
    printed[0] = '\0';
}

static const char *story_of(struct call_id call, const struct event *events, size_t n,
                            const char *row_or_null)
{
    struct story *s = story_new(&topology, call);

    for (size_t i = 0; i < n; i++) {
        story_link(s, &events[i]);
    }
    for (size_t i = 0; i < n; i++) {
        story_take(s, &events[i]);
    }
    if (row_or_null != NULL) {
        story_row(s, 177, row_or_null);
    }

    assert_int_equal(story_known(s), n > 0 || row_or_null != NULL);
    printed[0] = '\0';
    story_sentences(s, collect, NULL);
    story_free(&s);
    return printed;
}

/* An event of CALL at the agent's phone. */
#define AT_PHONE(name, source, ...) \
    {.kind = EVENT_##name, .proc = (source), .device = {1}, .call = CALL, __VA_ARGS__}

#define STORY(events) story_of(CALL, events, sizeof(events) / sizeof((events)[0]), NULL)

TEST(test_story__a_crash_and_the_partial_record_are_printed_with_the_cause)
{
    set_up();
    const struct event events[] = {
        {.kind = EVENT_ROUTE_REQUESTED, .proc = PGA, .call = CALL, .text = "80001"},
        AT_PHONE(ROUTED, ICMA, .value = 5001, .value2 = ROUTE_LABEL),
        {.kind = EVENT_CALL_BEGIN,
         .proc = FLEET,
         .peer = SUB1,
         .device = {9},
         .call = CALL,
         .value = 1,
         .text = "80001"},
        AT_PHONE(CALL_BEGIN, FLEET, .peer = SUB1, .value = 2, .text = "1009"),
        AT_PHONE(CALL_STATE, FLEET, .value = LEG_CONNECTED),
        {.kind = EVENT_FAULT, .proc = PUB, .peer = SUB1, .text = "crash", .value2 = FAULT_CRASH},
        AT_PHONE(CALL_PRESERVED, FLEET, .reason = REASON_SERVICE_LOST),
        {.kind = EVENT_CALL_PRESERVED,
         .proc = FLEET,
         .device = {9},
         .call = CALL,
         .reason = REASON_PRESERVED},
        AT_PHONE(DEVICE_LOST, FLEET, .peer = SUB1, .reason = REASON_SERVICE_LOST, .value = 1),
        {.kind = EVENT_PROVIDER_DOWN, .proc = PGA, .peer = SUB1, .reason = REASON_TIMEOUT},
        AT_PHONE(TCD_WRITTEN, PGA, .value = KEY, .value2 = 27, .reason = REASON_TIMEOUT,
                 .text = "partial"),
        AT_PHONE(TCD_STORED, ICMA, .value = KEY, .value2 = 177, .reason = REASON_TIMEOUT),
        AT_PHONE(TCD_WRITTEN, PGB, .value = KEY, .value2 = 27, .reason = REASON_TIMEOUT),
        AT_PHONE(TCD_DUPLICATE, ICMA, .value = KEY),
        {.kind = EVENT_NODE_DOWN, .proc = SUB2, .peer = SUB1, .value = 1},
        {.kind = EVENT_NODE_DOWN, .proc = PUB, .peer = SUB1, .value = 1},
        {.kind = EVENT_PG_ACTIVE, .proc = PGB, .value = 2, .value2 = 24},
        AT_PHONE(CALL_END, FLEET, .reason = REASON_MEDIA_LOST, .value = 26400000),
        {.kind = EVENT_REGISTERED, .proc = FLEET, .peer = SUB2, .device = {1}},
        {.kind = EVENT_FAULT, .proc = PUB, .peer = SUB2, .text = "hang", .value2 = FAULT_HANG},
    };

    assert_string_equal(
        story_of(CALL, events, sizeof events / sizeof events[0], "26 s (talk 26), partial"),
        "1009 dials 80001 (route point RP80001), at sub1\n"
        "pga asks where to route 80001\n"
        "icma routes it to agent 5001 (phone 1001)\n"
        "1001 rings, at sub1; it is the phone of agent 5001\n"
        "1001 answers\n"
        "fault: crash at sub1\n"
        "the call of 1001 is preserved: its media goes on\n"
        "the call of 1009 is preserved: its media goes on\n"
        "1001 loses its CallManager (sub1): the service is gone\n"
        "pga loses its CTI Manager (sub1): no answer in time\n"
        "pga writes a record of 1001: cut at a failure; the row is partial\n"
        "row 177: 26 s (talk 26), partial, because pga lost its CTI Manager (sub1)\n"
        "pgb writes the same record\n"
        "icma has that record, and changes nothing\n"
        "the registry considers sub1 dead\n"
        "pgb is the active side, with 24 monitors\n"
        "1001 is out of the call: no media from the other party; 26.4 s after the answer\n"
        "1001 registers at sub2\n");
}

TEST(test_story__a_callmanager_lost_after_the_call_is_left_out)
{
    set_up();
    const struct event events[] = {
        AT_PHONE(CALL_BEGIN, FLEET, .peer = SUB1, .value = 2, .text = "1009"),
        {.kind = EVENT_FAULT,
         .proc = PUB,
         .peer = SUB1,
         .text = "partition one-way",
         .value2 = FAULT_ONE_WAY},
        {.kind = EVENT_FAULT,
         .proc = PUB,
         .peer = FLEET,
         .text = "partition one-way",
         .value2 = FAULT_ONE_WAY},
        {.kind = EVENT_DEVICE_LOST,
         .proc = FLEET,
         .peer = SUB1,
         .device = {1},
         .reason = REASON_SERVICE_LOST},
        AT_PHONE(CALL_END, FLEET, .reason = REASON_HUNG_UP),
        {.kind = EVENT_REGISTERED, .proc = FLEET, .peer = SUB2, .device = {1}},
        {.kind = EVENT_DEVICE_LOST, .proc = FLEET, .peer = SUB2, .device = {1}},
        {.kind = EVENT_REGISTERED, .proc = FLEET, .peer = SUB1, .device = {1}},
    };

    assert_string_equal(STORY(events), "1001 rings, at sub1; it is the phone of agent 5001\n"
                                       "fault: partition one-way of the network\n"
                                       "1001 loses its CallManager (sub1): the service is gone\n"
                                       "1001 is out of the call: a party hung up\n"
                                       "1001 registers at sub2\n");
}

TEST(test_story__calls_joined_by_a_transfer_are_one_story)
{
    set_up();
    const struct event events[] = {
        {.kind = EVENT_CALL_BEGIN,
         .proc = FLEET,
         .peer = SUB1,
         .device = {2},
         .call = CONSULT,
         .value = 2,
         .text = "1001"},
        {.kind = EVENT_CALL_BEGIN,
         .proc = FLEET,
         .peer = SUB1,
         .device = {3},
         .call = OTHER,
         .value = 1,
         .text = "1004"},
        {.kind = EVENT_KEY_TAKEN,
         .proc = SUB1,
         .device = {1},
         .call = CALL,
         .value = KEY_TRANSFER_COMPLETE},
        {.kind = EVENT_CALL_STATE,
         .proc = FLEET,
         .device = {2},
         .call = CALL,
         .value = LEG_CONNECTED,
         .value2 = (int64_t)CONSULT.v},
    };

    static const char *const both =
        "1002 rings, at sub1; it is the phone of agent 5002\n"
        "1001 presses transfer_complete: join the held party with the "
        "consulted one and leave\n"
        "1002 goes on in call 0203e90000000001, from 0203e90000000002\n";
    assert_string_equal(STORY(events), both);
    assert_string_equal(story_of(CONSULT, events, 4, NULL), both);
    assert_string_equal(story_of(OTHER, events, 4, NULL), "1003 dials 1004, at sub1\n");
}

static struct event agent_state(uint32_t agent, enum agent_state state, const char *reason_code)
{
    struct event e = {.kind = EVENT_AGENT_STATE,
                      .proc = PGA,
                      .device = {agent - 5000},
                      .value = agent,
                      .value2 = state};
    snprintf(e.text, sizeof e.text, "%s", reason_code);
    return e;
}

TEST(test_story__an_agent_is_followed_until_the_record_is_written)
{
    set_up();
    const struct event events[] = {
        agent_state(5001, AGENT_STATE_READY, "0"),
        {.kind = EVENT_ROUTED,
         .proc = ICMA,
         .device = {1},
         .call = CALL,
         .value = 5001,
         .value2 = ROUTE_LABEL},
        agent_state(5001, AGENT_STATE_RESERVED, "0"),
        agent_state(5002, AGENT_STATE_RESERVED, "0"),
        {.kind = EVENT_CALL_BEGIN,
         .proc = FLEET,
         .peer = SUB1,
         .device = {1},
         .call = CALL,
         .value = 2,
         .text = "1009"},
        {.kind = EVENT_AGENT_AFTER,
         .proc = PGA,
         .device = {1},
         .value = 5001,
         .value2 = AGENT_STATE_NOT_READY},
        agent_state(5001, AGENT_STATE_NOT_READY, "32767"),
        {.kind = EVENT_TCD_WRITTEN,
         .proc = PGA,
         .device = {1},
         .call = CALL,
         .value = KEY,
         .value2 = 19},
        agent_state(5001, AGENT_STATE_RESERVED, "0"),
        {.kind = EVENT_TCD_STORED,
         .proc = ICMA,
         .device = {1},
         .call = CALL,
         .value = KEY,
         .value2 = 9},
    };

    assert_string_equal(STORY(events),
                        "icma routes it to agent 5001 (phone 1001)\n"
                        "agent 5001: reserved for a call on its way\n"
                        "1001 rings, at sub1; it is the phone of agent 5001\n"
                        "agent 5001 asks to be not ready after the call\n"
                        "agent 5001: not ready (reason code 32767)\n"
                        "pga writes a record of 1001: it rang, and the agent did not answer\n"
                        "row 9\n");
}

TEST(test_story__a_record_without_events_is_printed)
{
    set_up();
    assert_string_equal(story_of(CALL, NULL, 0, "3 s (queue 3)"), "row 177: 3 s (queue 3)\n");
    assert_string_equal(story_of(CALL, NULL, 0, NULL), "");
}

/* A damaged file may hold any number in an event. */
TEST(test_story__event_values_out_of_range_do_not_crash)
{
    set_up();
    static const int64_t strange[] = {-1, 4711, INT64_MAX, INT64_MIN};
    for (int kind = EVENT_NONE + 1; kind < EVENT_COUNT; kind++) {
        for (size_t i = 0; i < sizeof strange / sizeof strange[0]; i++) {
            const struct event events[] = {
                {.kind = EVENT_CALL_BEGIN, .proc = FLEET, .device = {1}, .call = CALL, .value = 2},
                {.kind = (enum event_kind)kind,
                 .device = {4711},
                 .call = CALL,
                 .value = strange[i],
                 .value2 = strange[3 - i]},
            };
            assert_memory_equal(STORY(events), "1001 rings", 10);
        }
    }
}

TEST(test_story__a_chain_of_100_linked_calls_is_one_story)
{
    const uint64_t calls = 100;
    set_up();
    struct story *s = story_new(&topology, CALL);

    for (unsigned round = 0; round < 2; round++) {
        for (uint64_t i = 1; i < calls; i++) {
            const struct event e = {.kind = EVENT_CALL_STATE,
                                    .proc = FLEET,
                                    .device = {1},
                                    .call = {CALL.v + i},
                                    .value = LEG_HOLDING,
                                    .value2 = (int64_t)(CALL.v + i - 1)};
            if (round == 0) {
                story_link(s, &e);
            } else {
                story_take(s, &e);
            }
        }
    }

    assert_true(story_has(s, (struct call_id){CALL.v + calls - 1}));
    assert_false(story_has(s, (struct call_id){CALL.v + calls}));
    story_free(&s);
}

TEST(test_story__a_sip_call_begins_with_its_invite)
{
    set_up();
    const struct event events[] = {
        {.kind = EVENT_SIP_RECEIVED, .proc = SUB1, .device = {1}, .text = "INVITE"},
        {.kind = EVENT_SIP_SENT, .proc = SUB1, .device = {1}, .text = "404 Not Found (INVITE)"},
        {.kind = EVENT_SIP_RECEIVED, .proc = SUB1, .device = {1}, .text = "INVITE"},
        {.kind = EVENT_SIP_SENT, .proc = SUB1, .device = {1}, .text = "100 Trying (INVITE)"},
        {.kind = EVENT_SIP_RECEIVED, .proc = SUB1, .device = {2}, .text = "INVITE"},
        AT_PHONE(CALL_BEGIN, SUB1, .peer = SUB1, .value = CALL_DIALLED, .text = "1002"),
        AT_PHONE(SIP_SENT, SUB1, .text = "180 Ringing (INVITE)"),
    };

    assert_string_equal(STORY(events), "SIP from 1001 to sub1: INVITE\n"
                                       "SIP from sub1 to 1001: 100 Trying (INVITE)\n"
                                       "1001 dials 1002, at sub1\n"
                                       "SIP from sub1 to 1001: 180 Ringing (INVITE)\n");
}

TEST(test_story__a_later_call_of_the_phone_does_not_prolong_it)
{
    set_up();
    const struct event events[] = {
        AT_PHONE(CALL_BEGIN, FLEET, .peer = SUB1, .value = 2, .text = "1009"),
        AT_PHONE(CALL_END, FLEET, .reason = REASON_HUNG_UP),
        {.kind = EVENT_FAULT, .proc = PUB, .peer = SUB1, .text = "crash", .value2 = FAULT_CRASH},
        {.kind = EVENT_DEVICE_LOST, .proc = FLEET, .peer = SUB1, .device = {1}, .call = OTHER},
    };

    assert_non_null(strstr(STORY(events), "is out of the call"));
    assert_null(strstr(printed, "crash"));
}

TEST(test_story__a_returning_node_does_not_die_again_and_a_logout_has_its_cause)
{
    set_up();
    const struct event events[] = {
        {.kind = EVENT_RAFT_SERVING, .proc = PUB},
        {.kind = EVENT_NODE_DOWN, .proc = PUB, .peer = SUB1, .value = 1},
        AT_PHONE(CALL_BEGIN, FLEET, .peer = SUB2, .value = CALL_RANG),
        {.kind = EVENT_NODE_DOWN, .proc = SUB1, .peer = SUB1, .value = 1},
        {.kind = EVENT_NODE_DOWN, .proc = SUB1, .peer = SUB2, .value = 1},
        {.kind = EVENT_FALLBACK, .proc = FLEET, .peer = SUB1, .device = {1}},
        AT_PHONE(AGENT_LOGOUT, PGB, .value = 5001, .value2 = LOGOUT_PHONE_LOST),
    };

    assert_string_equal(
        STORY(events),
        "1001 rings, at sub2; it is the phone of agent 5001\n"
        "agent 5001 is logged out, reason code 50003: its phone went home to sub1\n");
}

TEST(test_story__time_does_not_run_backwards_after_the_dialling)
{
    set_up();
    const struct event events[] = {
        {.kind = EVENT_ROUTE_REQUESTED, .proc = PGA, .call = CALL, .wall_us = 141, .text = "80001"},
        AT_PHONE(CALL_BEGIN, FLEET, .peer = SUB1, .wall_us = 143, .value = CALL_DIALLED),
    };

    assert_ptr_equal(strstr(STORY(events), "1001 dials"), printed);
}

TEST(test_story__an_answered_consultation_does_not_take_the_held_call_back)
{
    set_up();
    const struct event events[] = {
        AT_PHONE(CALL_BEGIN, FLEET, .peer = SUB1, .value = CALL_RANG),
        {.kind = EVENT_CALL_BEGIN, .device = {1}, .call = CONSULT, .value = CALL_DIALLED},
        AT_PHONE(CALL_STATE, FLEET, .value = LEG_HOLDING),
        {.kind = EVENT_CALL_STATE, .device = {1}, .call = CONSULT, .value = LEG_CONNECTED},
        {.kind = EVENT_CALL_STATE, .device = {2}, .call = CALL, .value2 = (int64_t)CONSULT.v},
    };

    assert_non_null(strstr(STORY(events), "1001 puts the call on hold\n1002 goes on"));
}

TEST(test_story__a_hold_shows_its_key_the_held_party_and_the_desktop)
{
    set_up();
    const struct event events[] = {
        AT_PHONE(CALL_BEGIN, FLEET, .peer = SUB1, .value = CALL_RANG),
        AT_PHONE(KEY_PRESSED, FLEET, .peer = PGA, .value = KEY_HOLD),
        AT_PHONE(KEY_TAKEN, SUB1, .value = KEY_HOLD),
        {.kind = EVENT_CALL_STATE, .device = {9}, .call = CALL, .value = LEG_HELD},
        {.kind = EVENT_DESKTOP_STATE, .device = {1}, .value = 5001, .value2 = AGENT_STATE_HELD},
        AT_PHONE(PERSON_ACTED, FLEET, .value = KEY_HANGUP),
    };

    assert_string_equal(STORY(events), "1001 rings, at sub1; it is the phone of agent 5001\n"
                                       "1001 presses hold on its desktop\n"
                                       "1009 is held\n"
                                       "the desktop of agent 5001 shows held\n"
                                       "1001 presses hangup\n");
}

/* The sentence of a record that `writer` cuts after one other event. */
static const char *row_after(struct event before, struct proc_id writer, enum reason reason)
{
    const struct event events[] = {
        AT_PHONE(CALL_BEGIN, FLEET, .peer = SUB1, .value = CALL_RANG),
        {.kind = EVENT_PROVIDER_DOWN, .proc = PGA, .peer = SUB1, .reason = REASON_TIMEOUT},
        before,
        AT_PHONE(TCD_WRITTEN, writer, .value = KEY, .value2 = 27, .reason = reason),
        AT_PHONE(TCD_STORED, ICMA, .value = KEY, .value2 = 9, .reason = reason),
    };
    return strstr(STORY(events), "row 9");
}

TEST(test_story__a_cut_record_names_only_a_cause_that_the_events_show)
{
    set_up();
    const struct event nothing = {.kind = EVENT_RAFT_LOG};
    const struct event gave_up = {.kind = EVENT_PG_STANDBY, .proc = PGA};
    const struct event lost = AT_PHONE(DEVICE_LOST, FLEET, .peer = SUB1);

    assert_string_equal(row_after(lost, PGB, REASON_NODE_LOST),
                        "row 9, because 1001 lost its CallManager (sub1)\n");
    assert_string_equal(row_after(lost, PGA, REASON_TIMEOUT),
                        "row 9, because pga lost its CTI Manager (sub1)\n");
    assert_string_equal(row_after(lost, PGB, REASON_PLANNED),
                        "row 9, because an operator made the PG side hand over\n");

    assert_string_equal(row_after(nothing, PGB, REASON_NODE_LOST), "row 9\n");
    assert_string_equal(row_after(nothing, PGB, REASON_PROVIDER_LOST), "row 9\n");
    assert_string_equal(row_after(gave_up, PGA, REASON_TIMEOUT), "row 9\n");
}

TEST(test_story__a_fault_that_nobody_ordered_says_so_and_the_recorder_is_left_out)
{
    set_up();
    topology.procs[topology.procs_n++] =
        (struct topology_proc){.name = "recorder", .kind = PROC_RECORDER};
    const struct fault_event hang = {.kind = FAULT_HANG, .outside = true};
    struct event events[] = {
        AT_PHONE(CALL_BEGIN, FLEET, .peer = SUB1, .value = CALL_RANG),
        {.kind = EVENT_FAULT},
        {.kind = EVENT_FAULT},
        AT_PHONE(CALL_END, FLEET, .reason = REASON_HUNG_UP),
    };
    fault_event_write(&hang, (struct proc_id){(uint16_t)topology.procs_n}, &events[1]);
    fault_event_write(&hang, SUB1, &events[2]);

    assert_string_equal(STORY(events), "1001 rings, at sub1; it is the phone of agent 5001\n"
                                       "seen: hang at sub1, which nobody ordered\n"
                                       "1001 is out of the call: a party hung up\n");
}
