#include "node/process/recorder.h"

#include "node/base/directory.h"
#include "tests/unit/unit.h"

#include <string.h>

#define GUEST ((struct proc_id){PROCS_MAX + 1})
#define PUB   ((struct proc_id){1})
#define SUB1  ((struct proc_id){2})

static struct topology cluster;
static struct recorder recorder;
static struct process process;
static struct msg sent[512];
static struct proc_id sent_to[512];
static uint32_t sent_n, connected_n;
static struct event events[512];
static uint32_t events_n;

static void seen_send(void *, enum link link, struct proc_id peer, const struct msg *msg)
{
    assert_int_equal(link, LINK_OPERATOR);
    assert_true(sent_n < 512);
    sent_to[sent_n] = peer;
    sent[sent_n++] = *msg;
}

static void seen_listen(void *, enum link, bool)
{
}

static void seen_connect(void *, enum link link, struct proc_id peer, bool on)
{
    assert_int_equal(link, LINK_OPERATOR);
    assert_true(peer.v <= 3);
    if (on) {
        connected_n++;
    } else {
        connected_n--;
    }
}

static void seen_trace(void *, const struct event *event)
{
    assert_true(events_n < 512);
    events[events_n++] = *event;
}

static const struct world world = {
    .send = seen_send, .listen = seen_listen, .connect = seen_connect, .trace = seen_trace};

static struct instant ms(int64_t v)
{
    return (struct instant){v * 1000};
}

/* Three nodes, a PG side and the recorder; 1000 phones. */
static void start_recorder(void)
{
    topology_deinit(&cluster);
    memset(&cluster, 0, sizeof cluster);
    cluster.procs_n = 5;
    for (uint32_t i = 0; i < 3; i++) {
        cluster.procs[i].kind = PROC_NODE;
    }
    cluster.procs[3].kind = PROC_PG;
    cluster.procs[4].kind = PROC_RECORDER;
    cluster.groups_n = 1;
    directory_add_phones(&cluster, "1001", 1000, (struct topology_phone){0});

    sent_n = connected_n = events_n = 0;
    memset(&recorder, 0, sizeof recorder);
    recorder_init(&recorder, &cluster, &world);
    process = recorder_entries(&recorder);
    process.start(process.self, ms(0));
}

static uint32_t send_command(enum op_verb verb, uint32_t value)
{
    struct msg m = {.kind = MSG_OP_COMMAND};
    m.op_command = (struct msg_op_command){.id = 77, .verb = verb, .value = value};
    process.message(process.self, ms(1), LINK_OPERATOR, GUEST, &m);

    assert_int_equal(sent[sent_n - 1].kind, MSG_OP_DONE);
    assert_int_equal(sent[sent_n - 1].op_done.id, 77);
    return sent[sent_n - 1].op_done.reason;
}

static void links_up(void)
{
    for (uint16_t v = 1; v <= 3; v++) {
        process.link_up(process.self, ms(1), LINK_OPERATOR, (struct proc_id){v});
    }
    sent_n = events_n = 0;
}

static void ticks(int64_t from, int64_t until)
{
    for (int64_t at = from; at < until; at++) {
        if (instant_reached(ms(at), process.deadline(process.self))) {
            process.tick(process.self, ms(at));
        }
    }
}

static void answer_lookup(uint32_t question, enum reason reason)
{
    struct msg m = {.kind = MSG_OP_DEVICES};
    m.op_devices.id = sent[question].op_list.id;
    m.op_devices.reason = reason;
    m.op_devices.rows_n = reason == REASON_NONE ? 2 : 0;
    for (uint32_t i = 0; i < m.op_devices.rows_n; i++) {
        m.op_devices.rows[i] =
            (struct msg_op_device){.device = {sent[question].op_list.after + 1 + i},
                                   .node = SUB1,
                                   .epoch = 4,
                                   .state = DEVICE_STATE_REGISTERED};
    }

    process.message(process.self, ms(1), LINK_OPERATOR, sent_to[question], &m);
}

TEST(test_probe__is_idle_until_a_rate_is_set)
{
    start_recorder();
    assert_int_equal(process.deadline(process.self).us, INSTANT_NEVER.us);
    assert_int_equal(connected_n, 0);

    assert_int_equal(send_command(OP_VERB_LOOKUPS, 10), REASON_NONE);
    assert_int_equal(connected_n, 3);
    links_up();
    ticks(2, 1002);

    assert_int_equal(send_command(OP_VERB_LOOKUPS, 0), REASON_NONE);
    assert_int_equal(connected_n, 0);
    assert_int_equal(process.deadline(process.self).us, INSTANT_NEVER.us);
}

TEST(test_probe__asks_every_node_about_one_device_range_before_the_next_range)
{
    start_recorder();
    assert_int_equal(send_command(OP_VERB_LOOKUPS, 10), REASON_NONE);
    links_up();

    for (uint32_t i = 0; i < 6; i++) {
        ticks(2 + 100 * i, 102 + 100 * i);
        answer_lookup(i, REASON_NONE);
    }

    assert_int_equal(sent_n, 6);
    for (uint32_t i = 0; i < 6; i++) {
        assert_int_equal(sent[i].kind, MSG_OP_LIST);
        assert_true(sent[i].op_list.linearizable);
        assert_int_equal(sent[i].op_list.most, PROBE_ROWS);
        assert_int_equal(sent_to[i].v, i % 3 + 1);
    }

    assert_int_equal(sent[0].op_list.after, sent[2].op_list.after);
    assert_int_not_equal(sent[2].op_list.after, sent[3].op_list.after);
}

TEST(test_probe__traces_each_lookup_and_its_answer)
{
    start_recorder();
    assert_int_equal(send_command(OP_VERB_LOOKUPS, 10), REASON_NONE);
    links_up();

    ticks(2, 102);
    assert_int_equal(events_n, 1);
    assert_int_equal(events[0].kind, EVENT_LOOKUP_ASKED);
    assert_int_equal(events[0].peer.v, PUB.v);

    answer_lookup(0, REASON_NONE);
    assert_int_equal(events_n, 3);
    for (uint32_t i = 1; i < 3; i++) {
        assert_int_equal(events[i].kind, EVENT_LOOKED_UP);
        assert_int_equal(events[i].value, events[0].value);
        assert_int_equal(events[i].device.v, sent[0].op_list.after + i);
        assert_int_equal(events[i].peer.v, SUB1.v);
        assert_int_equal(events[i].epoch, 4);
        assert_int_equal(events[i].value2, DEVICE_STATE_REGISTERED);
    }

    answer_lookup(0, REASON_NONE); /* a duplicate answer is ignored */
    assert_int_equal(events_n, 3);
}

TEST(test_probe__a_refused_lookup_is_counted_and_traces_no_result)
{
    start_recorder();
    assert_int_equal(send_command(OP_VERB_LOOKUPS, 10), REASON_NONE);
    links_up();
    ticks(2, 102);

    answer_lookup(0, REASON_NO_QUORUM);
    assert_int_equal(events_n, 1);
    assert_int_equal(recorder.probe.refused, 1);
}

TEST(test_probe__skips_nodes_that_are_down_or_have_a_pending_lookup)
{
    start_recorder();
    assert_int_equal(send_command(OP_VERB_LOOKUPS, 10), REASON_NONE);
    links_up();

    process.link_down(process.self, ms(2), LINK_OPERATOR, SUB1, REASON_NODE_LOST);
    ticks(2, 2002);
    assert_int_equal(sent_n, 2); /* one unanswered lookup for each live node */
    assert_int_equal(sent_to[0].v, 1);
    assert_int_equal(sent_to[1].v, 3);

    ticks(2002, 2 + PROBE_PATIENCE_MS + 200);
    assert_true(sent_n > 2); /* after the timeout, the nodes are asked again */
}

TEST(test_probe__an_invalid_command_is_refused)
{
    start_recorder();
    assert_int_equal(send_command(OP_VERB_LOOKUPS, PROBE_RATE_MAX + 1), REASON_BAD_REQUEST);
    assert_int_equal(send_command(OP_VERB_PHONE, 0), REASON_BAD_REQUEST);
    assert_false(recorder.ended);

    assert_int_equal(send_command(OP_VERB_SHUTDOWN, 0), REASON_NONE);
    assert_true(recorder.ended);
}
