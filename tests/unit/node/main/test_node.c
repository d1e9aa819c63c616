#include "node/process/node.h"
#include "node/runtime/raft/raft_disk.h"
#include "tests/unit/support/cluster_fixture.h"
#include "tests/unit/support/folder.h"
#include "tests/unit/support/raft_keys.h"
#include "tests/unit/unit.h"

#include <time.h>
#include <uv.h>

#define PORT     8600
#define OPERATOR 2000u /* a process id outside the topology, as operators have */
#define FLEET    2u
#define MAIL_MAX 64

/* A single node with the real libraft on disk, in a fake world that keeps the last sent message of
 * each kind. */
struct alone {
    struct topology topology;
    uv_loop_t loop;
    uv_timer_t pulse;
    struct folder folder;
    struct raft_disk *disk;
    struct world world;
    struct node *node;
    struct process process;
    uint32_t traced[EVENT_COUNT];
    bool listens[LINK_COUNT];
    struct msg last[MSG_COUNT];
    uint32_t got[MSG_COUNT];
    uint32_t mail_n;
    struct msg mail[MAIL_MAX]; /* queued messages of LINK_LOCAL */
};

static struct instant clock_now(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (struct instant){.us = (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000};
}

static void send_to(void *context, enum link link, struct proc_id, const struct msg *msg)
{
    struct alone *a = context;
    assert_true(msg_allowed(msg->kind, link));
    if (link == LINK_LOCAL) {
        assert_true(a->mail_n < MAIL_MAX);
        a->mail[a->mail_n++] = *msg;
        return;
    }
    a->last[msg->kind] = *msg;
    a->got[msg->kind]++;
}

static void listen_on(void *context, enum link link, bool on)
{
    ((struct alone *)context)->listens[link] = on;
}

static void connect_to(void *, enum link, struct proc_id, bool)
{
}

static void trace(void *context, const struct event *event)
{
    ((struct alone *)context)->traced[event->kind]++;
}

static void on_peer_lost(void *context, struct proc_id peer)
{
    node_peer_lost(((struct alone *)context)->node, clock_now(), peer);
}

static void on_refused(void *, enum err why)
{
    fail_msg("a node that is alone refused somebody: %s", err_text(why));
}

static void on_failed(void *, enum err, const char *what)
{
    fail_msg("the disk failed: %s", what);
}

static void on_waits(void *, const char *)
{
}

static void on_pulse(uv_timer_t *)
{
}

static void turn(struct alone *a)
{
    uv_run(&a->loop, UV_RUN_ONCE);
    struct instant now = clock_now();
    node_poll(a->node, now);

    for (uint32_t i = 0; i < a->mail_n; i++) {
        static struct msg m;
        m = a->mail[i];
        a->process.message(a->node, now, LINK_LOCAL, (struct proc_id){1}, &m);
    }
    a->mail_n = 0;

    if (instant_reached(now, a->process.deadline(a->node))) {
        a->process.tick(a->node, now);
    }
}

/* Run the loop until `n` messages of `kind` were sent, and return the last. Fails after 5 s. */
static const struct msg *await(struct alone *a, enum msg_kind kind, uint32_t n)
{
    struct instant end = instant_add(clock_now(), duration_ms(5000));
    while (a->got[kind] < n) {
        if (instant_reached(clock_now(), end)) {
            fail_msg("no %s", msg_name(kind));
        }
        turn(a);
    }
    return &a->last[kind];
}

static void await_serving(struct alone *a)
{
    struct instant end = instant_add(clock_now(), duration_ms(5000));
    while (!callmanager_may_work(&a->node->callmanager)) {
        assert_false(instant_reached(clock_now(), end));
        turn(a);
    }
}

/* Start a cluster of one node, which is a publisher or a subscriber. */
static struct alone *alone_start(bool publisher)
{
    struct alone *a = calloc(1, sizeof *a);
    assert_non_null(a);

    fixture_topology(&a->topology, 300);
    a->topology.procs_n = 2;
    a->topology.procs[1] = a->topology.procs[3];
    a->topology.procs[0].publisher = publisher;
    a->topology.groups[0].members_n = 1;
    fixture_fleet(&a->topology, FLEET);

    a->folder = folder_make();
    a->world = (struct world){
        .context = a, .send = send_to, .listen = listen_on, .connect = connect_to, .trace = trace};
    assert_int_equal(uv_loop_init(&a->loop), 0);
    uv_timer_init(&a->loop, &a->pulse);
    uv_timer_start(&a->pulse, on_pulse, 1, 1);

    a->node = calloc(1, sizeof *a->node);
    assert_non_null(a->node);

    unsigned pid = (unsigned)getpid();
    char address[RAFT_ADDRESS_LEN];
    struct raft_greeting_peers book = {0};
    snprintf(address, sizeof address, "127.%u.%u.1:%d", 100 + (pid >> 8) % 100, pid & 0xff, PORT);
    raft_keys_know(&book, 1, 1, address);
    const struct raft_disk_config disk = {.loop = &a->loop,
                                          .folder = a->folder.path,
                                          .book = &book,
                                          .context = a,
                                          .peer_lost = on_peer_lost,
                                          .refused = on_refused,
                                          .failed = on_failed,
                                          .waits = on_waits};
    assert_int_equal(raft_disk_new(&disk, &a->disk), ERR_OK);

    struct node_config config = {.topology = &a->topology,
                                 .self = {1},
                                 .incarnation = {1},
                                 .world = &a->world,
                                 .io = raft_disk_io(a->disk),
                                 .peers_n = 1};
    config.peers[0].id.v = 1;
    snprintf(config.peers[0].address, sizeof config.peers[0].address, "%s", address);
    assert_int_equal(node_init(a->node, &config), ERR_OK);

    a->process = node_entries(a->node);
    a->process.start(a->node, clock_now());
    await_serving(a);
    return a;
}

static void alone_end(struct alone *a)
{
    node_stop(a->node, clock_now());
    for (uint32_t i = 0; i < 5000 && !node_closed(a->node); i++) {
        uv_run(&a->loop, UV_RUN_ONCE);
    }
    assert_true(node_closed(a->node));

    raft_disk_free(&a->disk);
    uv_close((uv_handle_t *)&a->pulse, NULL);
    uv_run(&a->loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&a->loop), 0);

    node_deinit(a->node);
    folder_remove(&a->folder);
    free(a->node);
    topology_deinit(&a->topology);
    free(a);
}

static void deliver(struct alone *a, enum link link, uint16_t peer, const struct msg *msg)
{
    a->process.message(a->node, clock_now(), link, (struct proc_id){peer}, msg);
}

static const struct msg_op_done *run_command(struct alone *a, struct msg_op_command command)
{
    static struct msg m;
    static uint64_t id;
    uint32_t before = a->got[MSG_OP_DONE];
    m.kind = MSG_OP_COMMAND;
    m.op_command = command;
    m.op_command.id = ++id;

    deliver(a, LINK_OPERATOR, OPERATOR, &m);
    const struct msg_op_done *done = &await(a, MSG_OP_DONE, before + 1)->op_done;
    assert_int_equal(done->id, id);
    return done;
}

static const struct msg_op_node_status *status(struct alone *a)
{
    static struct msg m;
    m.kind = MSG_OP_STATUS;
    m.op_status.id = 5;
    uint32_t before = a->got[MSG_OP_NODE_STATUS];
    deliver(a, LINK_OPERATOR, OPERATOR, &m);
    return &await(a, MSG_OP_NODE_STATUS, before + 1)->op_node_status;
}

static void register_device(struct alone *a, uint32_t device)
{
    static struct msg m;
    static uint64_t counter;
    uint32_t before = a->got[MSG_STATION_REGISTERED];
    m.kind = MSG_STATION_REGISTER;
    m.station_register = (struct msg_station_register){.device = {device}, .counter = ++counter};
    deliver(a, LINK_STATION, FLEET, &m);
    await(a, MSG_STATION_REGISTERED, before + 1);
}

TEST(test_node__both_services_come_up_and_serve)
{
    struct alone *a = alone_start(true);
    a->process.link_up(a->node, clock_now(), LINK_STATION, (struct proc_id){FLEET});
    register_device(a, 1);

    const struct msg_op_node_status *s = status(a);
    assert_int_equal(s->raft, RAFT_STATE_LEADER);
    assert_true(s->lease);
    assert_true(s->callmanager);
    assert_true(s->ctimanager);
    assert_int_equal(s->callmanager_inc.v, 1001);
    assert_int_equal(s->phones, 1);
    assert_int_equal(s->registered, 1);
    assert_int_equal(s->devices, 302);
    assert_int_equal(a->traced[EVENT_REGISTER_ACKED], 1);
    assert_int_equal(a->traced[EVENT_SERVICE_START], 2);
    assert_true(a->listens[LINK_STATION]);
    assert_true(a->listens[LINK_JTAPI]);

    alone_end(a);
}

/* conforms: 1 */
TEST(test_node__a_callmanager_crashes_alone_and_restarts_with_a_new_incarnation)
{
    struct alone *a = alone_start(true);
    a->process.link_up(a->node, clock_now(), LINK_STATION, (struct proc_id){FLEET});
    register_device(a, 1);

    struct msg_op_command c = {.verb = OP_VERB_SERVICE_CRASH, .service = SERVICE_CALLMANAGER};
    assert_int_equal(run_command(a, c)->reason, REASON_NONE);
    assert_false(a->listens[LINK_STATION]);
    assert_false(a->listens[LINK_SDL]);
    assert_true(a->listens[LINK_JTAPI]);
    assert_int_equal(a->traced[EVENT_SERVICE_CRASH], 1);
    assert_false(a->node->ctimanager.callmanager_up);
    assert_int_equal(run_command(a, c)->reason, REASON_BAD_STATE);

    struct instant end = instant_add(clock_now(), duration_ms(5000));
    while (registry_service_up(&a->node->registry, (struct proc_id){1}, SERVICE_CALLMANAGER)) {
        assert_false(instant_reached(clock_now(), end));
        turn(a);
    }
    assert_int_equal(registry_owner(&a->node->registry, (struct device_id){1}).v, 0);

    c.verb = OP_VERB_SERVICE_START;
    const struct msg_op_done *done = run_command(a, c);
    assert_int_equal(done->reason, REASON_NONE);
    assert_int_equal(done->value, 1002);
    assert_true(callmanager_serving(&a->node->callmanager));
    assert_true(a->node->ctimanager.callmanager_up);
    register_device(a, 1);

    alone_end(a);
}

/* conforms: 1 */
TEST(test_node__a_ctimanager_stops_and_the_callmanager_goes_on)
{
    struct alone *a = alone_start(true);
    for (int i = 0; i < 20; i++) {
        turn(a);
    }
    assert_true(a->node->callmanager.local_subscribed);

    struct msg_op_command c = {.verb = OP_VERB_SERVICE_STOP, .service = SERVICE_CTIMANAGER};
    assert_int_equal(run_command(a, c)->reason, REASON_NONE);
    assert_false(a->listens[LINK_JTAPI]);
    assert_false(a->node->callmanager.local_subscribed);
    assert_true(callmanager_serving(&a->node->callmanager));

    c.verb = OP_VERB_SERVICE_START;
    assert_int_equal(run_command(a, c)->reason, REASON_NONE);
    for (int i = 0; i < 20; i++) {
        turn(a);
    }
    assert_true(a->node->callmanager.local_subscribed);
    alone_end(a);
}

TEST(test_node__a_service_that_has_used_up_its_starts_says_so)
{
    struct alone *a = alone_start(true);
    struct msg_op_command c = {.verb = OP_VERB_SERVICE_STOP, .service = SERVICE_CTIMANAGER};
    assert_int_equal(run_command(a, c)->reason, REASON_NONE);
    a->node->services[SERVICE_CTIMANAGER].starts = NODE_STARTS_MAX - 1;

    c.verb = OP_VERB_SERVICE_START;
    const struct msg_op_done *done = run_command(a, c);
    assert_int_equal(done->reason, REASON_FULL);
    assert_non_null(strstr(done->text, "restart the node"));
    alone_end(a);
}

TEST(test_node__a_spare_has_no_service_to_start)
{
    struct alone *a = alone_start(true);
    a->node->spare = true;

    const struct msg_op_command c = {.verb = OP_VERB_SERVICE_START, .service = SERVICE_CALLMANAGER};
    assert_int_equal(run_command(a, c)->reason, REASON_NONE);
    alone_end(a);
}

TEST(test_node__configuration_and_forwards_are_written_when_committed)
{
    struct alone *a = alone_start(true);

    struct msg_op_command c = {.verb = OP_VERB_CONFIG_SET, .text = "recovery.8000=1001"};
    assert_int_equal(run_command(a, c)->reason, REASON_NONE);
    assert_string_equal(registry_config(&a->node->registry, "recovery.8000"), "1001");

    c = (struct msg_op_command){.verb = OP_VERB_FORWARD, .number = "1001", .to = "1002"};
    assert_int_equal(run_command(a, c)->reason, REASON_NONE);
    assert_string_equal(registry_forward(&a->node->registry, "1001"), "1002");

    c = (struct msg_op_command){.verb = OP_VERB_CONFIG_SET, .text = "nonsense=1"};
    assert_int_equal(run_command(a, c)->reason, REASON_BAD_REQUEST);
    c = (struct msg_op_command){.verb = OP_VERB_PHONE, .number = "1001"};
    assert_int_equal(run_command(a, c)->reason, REASON_BAD_REQUEST);
    alone_end(a);
}

TEST(test_node__a_write_is_answered_with_the_previous_value)
{
    struct alone *a = alone_start(true);

    struct msg_op_command c = {.verb = OP_VERB_CONFIG_SET, .text = "recovery.8000=1001"};
    assert_string_equal(run_command(a, c)->text, "");
    snprintf(c.text, sizeof c.text, "recovery.8000=1002");
    assert_string_equal(run_command(a, c)->text, "1001");
    snprintf(c.text, sizeof c.text, "recovery.8000=");
    assert_string_equal(run_command(a, c)->text, "1002");

    c = (struct msg_op_command){.verb = OP_VERB_FORWARD, .number = "1001", .to = "1002"};
    assert_string_equal(run_command(a, c)->text, "");
    snprintf(c.to, sizeof c.to, "1003");
    assert_string_equal(run_command(a, c)->text, "1002");
    alone_end(a);
}

/* conforms: 18 */
TEST(test_node__a_subscriber_does_not_write_configuration)
{
    struct alone *a = alone_start(false);

    struct msg_op_command c = {.verb = OP_VERB_CONFIG_SET, .text = "key=value"};
    assert_int_equal(run_command(a, c)->reason, REASON_NOT_PUBLISHER);
    assert_int_equal(a->traced[EVENT_WRITE_REFUSED], 1);
    alone_end(a);
}

TEST(test_node__devices_are_listed_in_pages_linearizably)
{
    struct alone *a = alone_start(true);

    static struct msg m;
    m.kind = MSG_OP_LIST;
    m.op_list = (struct msg_op_list){.id = 9, .what = OP_LIST_DEVICES, .linearizable = true};
    deliver(a, LINK_OPERATOR, OPERATOR, &m);
    const struct msg_op_devices *page = &await(a, MSG_OP_DEVICES, 1)->op_devices;
    assert_int_equal(page->reason, REASON_NONE);
    assert_int_equal(page->rows_n, MAX_op_device);
    assert_false(page->last);
    assert_true(page->index > 0);

    m.op_list = (struct msg_op_list){.id = 10, .what = OP_LIST_DEVICES, .after = MAX_op_device};
    deliver(a, LINK_OPERATOR, OPERATOR, &m);
    page = &await(a, MSG_OP_DEVICES, 2)->op_devices;
    assert_int_equal(page->rows_n, 302 - MAX_op_device);
    assert_int_equal(page->rows[0].device.v, MAX_op_device + 1);
    assert_true(page->last);

    m.op_list = (struct msg_op_list){.id = 11, .what = OP_LIST_CALLS};
    deliver(a, LINK_OPERATOR, OPERATOR, &m);
    assert_true(await(a, MSG_OP_CALLS, 1)->op_calls.last);
    alone_end(a);
}

static const struct msg *ask_list(struct alone *a, enum msg_kind answer, struct msg_op_list list)
{
    static struct msg m;
    const uint32_t got = a->got[answer];
    m.kind = MSG_OP_LIST;
    m.op_list = list;
    deliver(a, LINK_OPERATOR, OPERATOR, &m);
    return await(a, answer, got + 1);
}

static void set_forward(struct alone *a, unsigned number, const char *to)
{
    struct msg_op_command c = {.verb = OP_VERB_FORWARD};
    snprintf(c.number, sizeof c.number, "%u", number);
    snprintf(c.to, sizeof c.to, "%s", to);
    assert_int_equal(run_command(a, c)->reason, REASON_NONE);
}

TEST(test_node__the_later_pages_of_a_whole_list_are_of_the_index_of_the_first)
{
    struct alone *a = alone_start(true);
    for (unsigned i = 0; i <= MAX_op_text; i++) {
        set_forward(a, 1001 + i, "2000");
    }

    struct msg_op_list texts = {.what = OP_LIST_FORWARDS, .linearizable = true, .most = UINT32_MAX};
    const struct msg_op_texts *page = &ask_list(a, MSG_OP_TEXTS, texts)->op_texts;
    const uint64_t index = page->index;
    texts.copy = page->copy;
    memcpy(texts.after_key, page->rows[MAX_op_text - 1].key, sizeof texts.after_key);

    struct msg_op_list devices = {.what = OP_LIST_DEVICES, .most = UINT32_MAX};
    const struct msg_op_devices *rows = &ask_list(a, MSG_OP_DEVICES, devices)->op_devices;
    const uint64_t devices_index = rows->index;
    devices.copy = rows->copy;
    devices.after = MAX_op_device;

    set_forward(a, 1001 + MAX_op_text, "2001");
    page = &ask_list(a, MSG_OP_TEXTS, texts)->op_texts;
    assert_true(page->last);
    assert_int_equal(page->rows_n, 1);
    assert_int_equal(page->index, index);
    assert_string_equal(page->rows[0].value, "2000");

    rows = &ask_list(a, MSG_OP_DEVICES, devices)->op_devices;
    assert_true(rows->last);
    assert_int_equal(rows->rows_n, 302 - MAX_op_device);
    assert_int_equal(rows->rows[0].device.v, MAX_op_device + 1);
    assert_int_equal(rows->index, devices_index);
    alone_end(a);
}

TEST(test_node__a_copy_that_is_being_read_is_not_replaced)
{
    struct alone *a = alone_start(true);
    const struct msg_op_list whole = {.what = OP_LIST_DEVICES, .most = UINT32_MAX};

    for (int i = 0; i < LIST_COPIES_MAX; i++) {
        assert_int_not_equal(ask_list(a, MSG_OP_DEVICES, whole)->op_devices.copy, 0);
        a->node->copies.at[i].until = INSTANT_NEVER; /* however slow this machine is */
    }
    assert_int_equal(ask_list(a, MSG_OP_DEVICES, whole)->op_devices.copy, 0);
    alone_end(a);
}

TEST(test_node__a_quiet_node_traces_its_state_hash_once)
{
    struct alone *a = alone_start(true);

    struct instant end = instant_add(clock_now(), duration_ms(3 * NODE_QUIET_MS));
    while (!instant_reached(clock_now(), end)) {
        turn(a);
    }
    uint32_t n = a->traced[EVENT_STATE_HASH];
    assert_true(n >= 1);

    end = instant_add(clock_now(), duration_ms(2 * NODE_QUIET_MS));
    while (!instant_reached(clock_now(), end)) {
        turn(a);
    }
    assert_int_equal(a->traced[EVENT_STATE_HASH], n);
    alone_end(a);
}

TEST(test_node__the_status_reports_the_index_of_the_last_snapshot)
{
    struct alone *a = alone_start(true);
    assert_int_equal(status(a)->snapshot, 0);

    raft_set_snapshot_threshold(&a->node->member.replica.raft, 1);
    a->process.link_up(a->node, clock_now(), LINK_STATION, (struct proc_id){FLEET});
    struct instant end = instant_add(clock_now(), duration_ms(5000));
    for (uint32_t device = 1; status(a)->snapshot == 0; device = device % 300 + 1) {
        assert_false(instant_reached(clock_now(), end));
        register_device(a, device);
    }

    const struct msg_op_node_status *s = status(a);
    assert_int_equal(s->snapshot, replica_snapshot(member_replica(&a->node->member)));
    assert_true(s->snapshot <= s->applied);
    alone_end(a);
}

TEST(test_node__reading_the_raft_log_returns_its_newest_entry)
{
    struct alone *a = alone_start(true);
    static struct msg m;
    struct msg_op_command c = {.verb = OP_VERB_CONFIG_SET, .text = "recovery.8000=1001"};
    assert_int_equal(run_command(a, c)->reason, REASON_NONE);

    m.kind = MSG_OP_LOG_READ;
    m.op_log_read = (struct msg_op_log_read){.id = 9};
    deliver(a, LINK_OPERATOR, OPERATOR, &m);
    const struct msg_op_log *page = &await(a, MSG_OP_LOG, 1)->op_log;
    assert_int_equal(page->id, 9);
    assert_true(page->last);
    assert_int_equal(page->first, 1);
    assert_true(page->commit <= page->last_index);

    const struct msg_op_log_row *newest = &page->rows[page->rows_n - 1];
    assert_int_equal(newest->index, page->last_index);
    assert_int_equal(newest->command, COMMAND_CONFIG);
    assert_string_equal(newest->text, "recovery.8000=1001");
    alone_end(a);
}

TEST(test_node__a_leadership_transfer_to_a_non_voter_is_refused)
{
    struct alone *a = alone_start(true);

    static struct msg m;
    m.kind = MSG_OP_TRANSFER;
    m.op_transfer = (struct msg_op_transfer){.id = 9, .to = {2}};
    uint32_t before = a->got[MSG_OP_DONE];
    deliver(a, LINK_OPERATOR, OPERATOR, &m);

    const struct msg_op_done *done = &await(a, MSG_OP_DONE, before + 1)->op_done;
    assert_int_equal(done->id, 9);
    assert_int_equal(done->reason, REASON_BAD_REQUEST);
    assert_false(a->node->transferring);
    alone_end(a);
}

TEST(test_node__shutdown_sets_the_ended_flag_for_the_driver)
{
    struct alone *a = alone_start(true);
    assert_int_equal(run_command(a, (struct msg_op_command){.verb = OP_VERB_SHUTDOWN})->reason,
                     REASON_NONE);
    assert_true(a->node->ended);
    alone_end(a);
}
