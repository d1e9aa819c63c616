#include "node/process/workload.h"

#include "node/base/workload_key.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#define NODES    3
#define SENT_MAX 8192

static struct topology cluster;
static struct workload workload;
static struct instant now;
static struct {
    struct proc_id to;
    struct msg_op_command command;
} sent[SENT_MAX];
static uint32_t sent_n, answered_n;
static int64_t due_us[SENT_MAX];
static uint32_t due_n, done_n;
static enum reason refusal; /* of every answer */

static void seen_send(void *, enum link link, struct proc_id peer, const struct msg *msg)
{
    assert_int_equal(link, LINK_OPERATOR);
    assert_true(sent_n < SENT_MAX);
    sent[sent_n].to = peer;
    sent[sent_n++].command = msg->op_command;
}

static void seen_trace(void *, const struct event *event)
{
    if (event->kind == EVENT_WRITE_DUE) {
        assert_true(due_n < SENT_MAX);
        due_us[due_n++] = now.us - event->value2;
    } else if (event->kind == EVENT_OPERATION_DONE) {
        done_n++;
    } else if (event->kind != EVENT_READ_DUE) {
        assert_true(workload_key_is(event->text));
    }
}

static void begin_with(struct workload_plan plan)
{
    static const struct world world = {.send = seen_send, .trace = seen_trace};
    cluster.procs_n = NODES;
    cluster.procs[0].publisher = true;
    cluster.timers.live_bound = duration_ms(10000);
    cluster.timers.lease_renew = duration_ms(50);
    sent_n = answered_n = due_n = done_n = 0;
    refusal = REASON_NONE;

    memset(&workload, 0, sizeof workload);
    workload_init(&workload, &cluster, &world);
    for (uint16_t v = 1; v <= NODES; v++) {
        cluster.procs[v - 1].kind = PROC_NODE;
        workload_link(&workload, (struct proc_id){v}, true);
    }
    workload_begin(&workload, now, plan);
}

static void begin_as(bool even)
{
    begin_with((struct workload_plan){.rate = 10, .seed = 1, .even = even});
}

static void begin(void)
{
    begin_as(false);
}

/* Forget what was sent, and run. All nodes but `silent` answer at once. */
static void pass_ms(int ms, uint16_t silent)
{
    memmove(sent, &sent[answered_n], (sent_n - answered_n) * sizeof sent[0]);
    sent_n -= answered_n;
    answered_n = 0;

    for (int i = 0; i < ms; i++) {
        now.us += 1000;
        workload_tick(&workload, now);
        for (; answered_n < sent_n; answered_n++) {
            const struct msg_op_done done = {.id = sent[answered_n].command.id, .reason = refusal};
            if (sent[answered_n].to.v != silent) {
                workload_answer(&workload, now, sent[answered_n].to, &done);
            }
        }
    }
}

/* `node` 0: any. `start` is that of the key, or of key=value. */
static uint32_t count(enum op_verb verb, uint16_t node, const char *start)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < sent_n; i++) {
        const struct msg_op_command *c = &sent[i].command;
        const char *key = c->number[0] != '\0' ? c->number : c->text;
        n += c->verb == verb && (node == 0 || sent[i].to.v == node) &&
             strncmp(key, start, strlen(start)) == 0;
    }
    return n;
}

TEST(test_workload__writes_through_all_nodes_and_reads_each_write_back_everywhere)
{
    begin();
    pass_ms(60000, 0);

    const uint32_t settings = count(OP_VERB_CONFIG_SET, 0, "");
    const uint32_t writes = settings + count(OP_VERB_FORWARD, 0, "");
    assert_in_range(writes, 500, 700);
    assert_int_equal(count(OP_VERB_CONFIG_SET, 1, WORKLOAD_KEY_SETTING), settings);
    for (uint16_t v = 1; v <= NODES; v++) {
        assert_true(count(OP_VERB_FORWARD, v, WORKLOAD_KEY_FORWARD) > 100);
        assert_true(count(OP_VERB_READ, v, "") > writes);
    }

    assert_int_equal(count(OP_VERB_FORWARD, 0, WORKLOAD_KEY_FORWARD "4"), 1);
    assert_int_equal(count(OP_VERB_CONFIG_SET, 0, WORKLOAD_KEY_SETTING "4"), 1);
}

TEST(test_workload__deletes_every_second_time_all_but_the_hottest_and_the_coldest_keys)
{
    uint32_t writes[WORKLOAD_JUDGED] = {0};
    begin();
    pass_ms(100000, 0);

    for (uint32_t i = 0; i < sent_n; i++) {
        const struct msg_op_command *c = &sent[i].command;
        if (c->verb == OP_VERB_READ) {
            continue;
        }

        const bool forward = c->verb == OP_VERB_FORWARD;
        const char *digit = strpbrk(forward ? c->number : c->text, "01234");
        const char *content = forward ? c->to : digit + 2;
        const uint32_t rank = (uint32_t)(*digit - '0');
        const uint32_t nth = writes[forward ? rank : WORKLOAD_RANKS + rank]++;
        assert_int_equal(content[0] == '\0', rank != 0 && rank != 4 && nth % 2 == 1);
    }
    assert_true(writes[1] > 10 && writes[WORKLOAD_RANKS + 1] > 10);
}

TEST(test_workload__several_reads_wait_at_a_paused_node)
{
    begin();
    pass_ms(2000, 0);
    pass_ms(5000, 2);

    assert_int_equal(count(OP_VERB_READ, 2, ""), WORKLOAD_PENDING_MAX - WORKLOAD_WRITES_MAX);
    assert_int_equal(count(OP_VERB_FORWARD, 2, ""), WORKLOAD_WRITES_MAX);
}

TEST(test_workload__ends_by_reading_back_and_deleting_even_without_one_node)
{
    begin();
    pass_ms(2000, 0);
    workload_end(&workload, now);

    pass_ms(4000, 3);
    assert_int_equal(count(OP_VERB_READ, 2, ""), WORKLOAD_JUDGED);
    assert_int_equal(count(OP_VERB_FORWARD, 0, ""), 0);

    workload_link(&workload, (struct proc_id){3}, false);
    pass_ms(2000, 3);
    assert_int_equal(count(OP_VERB_FORWARD, 0, ""), WORKLOAD_RANKS);
    assert_int_equal(count(OP_VERB_CONFIG_SET, 0, ""), WORKLOAD_RANKS);
    assert_int_equal(workload.phase, WORKLOAD_IDLE);
}

TEST(test_workload__ends_by_itself_at_its_deadline)
{
    begin();
    workload_begin(&workload, now,
                   (struct workload_plan){.rate = 10, .at_most = duration_ms(5000)});
    pass_ms(4999, 0);
    assert_int_equal(workload.phase, WORKLOAD_WRITING);

    pass_ms(1000, 0);
    assert_int_equal(workload.phase, WORKLOAD_IDLE);
    assert_int_equal(workload.dirty, 0);
}

TEST(test_workload__deletes_on_request_the_keys_that_it_gave_up_on)
{
    begin();
    pass_ms(2000, 0);
    workload_end(&workload, now);
    pass_ms(11000, 1);
    assert_int_equal(workload.phase, WORKLOAD_IDLE);

    workload_link(&workload, (struct proc_id){1}, true);
    workload_clear(&workload, now);
    pass_ms(1000, 0);
    assert_int_equal(count(OP_VERB_CONFIG_SET, 1, ""), WORKLOAD_RANKS);
    assert_int_equal(workload.dirty, 0);
}

TEST(test_workload__an_even_schedule_waits_neither_for_a_node_nor_for_its_own_process)
{
    begin_as(true);
    pass_ms(WORKLOAD_LEAD_IN_MS - 1, 0);
    assert_int_equal(due_n, 0);
    assert_int_equal(workload.written, (1u << WORKLOAD_JUDGED) - 1);

    pass_ms(5001, 3);
    now.us += 2000000;
    pass_ms(3000, 3);

    assert_int_equal(due_n, 100);
    for (uint32_t i = 1; i < due_n; i++) {
        assert_int_equal(due_us[i] - due_us[i - 1], 100000);
    }
}

TEST(test_workload__an_even_schedule_does_without_the_publisher)
{
    begin_as(true);
    pass_ms(1000, 0);
    workload_link(&workload, (struct proc_id){1}, false);
    pass_ms(10000, 0);

    assert_int_equal(count(OP_VERB_FORWARD, 0, ""), 100);
}

TEST(test_workload__after_its_timeout_a_write_goes_to_another_node)
{
    begin_as(true);
    pass_ms(WORKLOAD_LEAD_IN_MS - 1, 0);
    pass_ms(20000, 2);

    const uint32_t stuck = count(OP_VERB_FORWARD, 2, "");
    assert_in_range(stuck, 50, 85);
    assert_in_range(due_n - done_n, 0, 5);
    assert_int_equal(count(OP_VERB_FORWARD, 0, ""), done_n + stuck);
}

TEST(test_workload__a_silent_node_is_still_chosen_and_a_closed_one_is_not)
{
    begin_with((struct workload_plan){.rate = 50, .even = true, .timeout = duration_ms(5000)});
    pass_ms(WORKLOAD_LEAD_IN_MS - 1, 0);
    workload_silence(&workload, (struct proc_id){2});
    pass_ms(500, 2);
    assert_int_equal(count(OP_VERB_FORWARD, 2, ""), 0);
    assert_true(done_n < due_n);

    workload_link(&workload, (struct proc_id){2}, false);
    pass_ms(1, 2);
    assert_int_equal(done_n, due_n);
}

/* With 100 writes, each key has some. */
TEST(test_workload__refused_keys_are_tried_once_a_timeout_at_each_node_also_after_the_end)
{
    begin_as(true);
    pass_ms(WORKLOAD_LEAD_IN_MS - 1, 0);
    refusal = REASON_NO_QUORUM;
    pass_ms(10000, 0);
    workload_end(&workload, now);

    pass_ms(2000, 0);
    assert_int_equal(count(OP_VERB_FORWARD, 0, ""), (WORKLOAD_RANKS - 1) * NODES * 4);

    refusal = REASON_NONE;
    pass_ms(1000, 0);
    assert_int_equal(done_n, 100);
    assert_int_equal(workload.phase, WORKLOAD_IDLE);

    /* One retry for each key, and the deletions. */
    assert_int_equal(count(OP_VERB_FORWARD, 0, ""), WORKLOAD_RANKS - 1 + WORKLOAD_RANKS);
}

TEST(test_workload__a_late_answer_ends_no_write_that_was_due_after_its_request)
{
    begin_as(true);
    pass_ms(WORKLOAD_LEAD_IN_MS - 1, 0);
    workload_link(&workload, (struct proc_id){1}, false);
    workload_link(&workload, (struct proc_id){3}, false);
    pass_ms(101, 2);
    assert_int_equal(count(OP_VERB_FORWARD, 2, ""), 1);
    const struct msg_op_done first = {.id = sent[0].command.id};

    pass_ms(5000, 2);
    workload_answer(&workload, now, (struct proc_id){2}, &first);
    assert_int_equal(done_n, 1);
}

TEST(test_workload__a_sparing_client_reads_back_one_write_a_second_and_queues_those_of_a_key)
{
    begin_with((struct workload_plan){.rate = 50, .even = true, .sparing = true});
    pass_ms(WORKLOAD_LEAD_IN_MS - 1, 0);
    pass_ms(9500, 0);
    assert_int_equal(count(OP_VERB_READ, 0, ""), 10 * NODES);
    assert_int_equal(done_n, due_n);

    workload_link(&workload, (struct proc_id){1}, false);
    workload_link(&workload, (struct proc_id){3}, false);
    pass_ms(450, 2);
    assert_int_equal(count(OP_VERB_FORWARD, 0, ""), WORKLOAD_RANKS - 1);
}

TEST(test_workload__scheduled_reads_are_the_only_ones)
{
    begin_with((struct workload_plan){.rate = 10, .reads = 20, .even = true, .local = true});
    pass_ms(WORKLOAD_LEAD_IN_MS - 1, 0);
    pass_ms(10000, 0);

    assert_int_equal(count(OP_VERB_READ, 0, WORKLOAD_KEY_FORWARD), 200);
    for (uint32_t i = 0; i < sent_n; i++) {
        assert_int_equal(sent[i].command.local, sent[i].command.verb == OP_VERB_READ);
    }
}
