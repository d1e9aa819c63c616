/* Processes that exchange messages over real sockets: each is a fork with a driver and a test
 * role. */
#include "node/runtime/driver.h"

#include "cluster/judge/store/line.h"
#include "node/base/minmax.h"
#include "node/runtime/os/log.h"
#include "node/runtime/spine.h"
#include "node/runtime/zmq/link.h"
#include "node/runtime/zmq/zcontext.h"
#include "tests/unit/support/small.h"
#include "tests/unit/unit.h"

#include <signal.h>
#include <stdatomic.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>

#define LINK_TESTED LINK_SDL
#define PATIENCE_MS 25000 /* for an event that must come, however slow the machine is */

/* The test role. Every millisecond it sends `burst` numbered sdl_snapshot messages to its peer, and
 * it checks the numbers of those that it receives. It traces its counts as events, in `value`. */
struct role {
    const struct world *world;
    struct proc_id self, peer;
    bool up;
    uint32_t next, expected;
    uint32_t burst;
    struct instant due;
    unsigned errors;
    bool stores; /* as a PG side, it also stores a record every millisecond */
    uint64_t outbox, last_ticket, restored;
    struct driver *driver;
    struct instant end;
};

static struct topology topology;
static char dir[64], keys_dir[80], block[32];
static atomic_bool *stop_all; /* shared with the forks, which stop when it is set */

static void note(struct role *r, const char *text, int64_t value)
{
    struct event e = {.kind = EVENT_CONFIG_WRITTEN, .value = value};
    snprintf(e.text, sizeof e.text, "%s", text);
    world_trace(r->world, &e);
}

static void role_start(void *self, struct instant now)
{
    struct role *r = self;
    r->world->listen(r->world->context, LINK_TESTED, true);
    r->world->connect(r->world->context, LINK_TESTED, r->peer, true);
    r->due = now;

    struct msg local = {.kind = MSG_SDL_SUBSCRIBE, .correlation = 9};
    local.sdl_subscribe.on = true;
    world_send(r->world, LINK_LOCAL, r->self, &local);

    /* Trace an event late in the turn, as libraft's callbacks do. */
    struct instant late = instant_add(now, duration_ms(20));
    while (!instant_reached(loop_now(), late)) {
    }
    note(r, "late", late.us);
}

static void role_message(void *self, struct instant, enum link link, struct proc_id peer,
                         const struct msg *msg)
{
    struct role *r = self;
    if (link == LINK_LOCAL) {
        note(r, "local", msg->sdl_subscribe.on ? 1 : 0);
        return;
    }

    if (peer.v != r->peer.v || !r->up || msg->kind != MSG_SDL_SNAPSHOT ||
        msg->sdl_snapshot.device.v != r->expected) {
        r->errors++;
        note(r, "wrong", (int64_t)msg->sdl_snapshot.device.v);
    }
    r->expected++;
}

static void role_up(void *self, struct instant, enum link, struct proc_id)
{
    struct role *r = self;
    r->errors += r->up;
    r->up = true;
    r->next = 1;
    r->expected = 1;
}

static void role_down(void *self, struct instant, enum link, struct proc_id, enum reason)
{
    struct role *r = self;
    r->errors += !r->up;
    r->up = false;
    note(r, "heard", (int64_t)r->expected - 1);
}

static struct instant role_deadline(const void *self)
{
    return ((const struct role *)self)->due;
}

static void role_tick(void *self, struct instant now)
{
    struct role *r = self;
    for (uint32_t i = 0; i < r->burst && r->up; i++) {
        struct msg msg = {.kind = MSG_SDL_SNAPSHOT, .correlation = r->next};
        msg.sdl_snapshot.origin = r->self;
        msg.sdl_snapshot.device.v = r->next++;
        world_send(r->world, LINK_TESTED, r->peer, &msg);
    }

    if (r->stores) {
        struct msg msg = {.kind = MSG_RECORD_TCD};
        msg.record_tcd.outbox = ++r->outbox;
        r->world->store(r->world->context, &msg);
    }

    r->due = instant_add(now, duration_ms(1));
    if (instant_reached(now, r->end) || *stop_all) {
        driver_stop(r->driver);
    }
}

static void record_event(struct role *r, const char *text, int64_t value)
{
    struct event e = {.kind = EVENT_TCD_WRITTEN, .value = value};
    snprintf(e.text, sizeof e.text, "%s", text);
    world_trace(r->world, &e);
}

static void role_stored(void *self, struct instant, uint64_t ticket)
{
    struct role *r = self;
    r->errors += ticket <= r->last_ticket;
    record_event(r, "stored", (int64_t)(ticket - r->last_ticket));
    r->last_ticket = ticket;
}

static void role_restore(void *self, const struct msg *msg)
{
    struct role *r = self;
    r->errors += msg->record_tcd.outbox != r->outbox + 1;
    r->outbox = msg->record_tcd.outbox;
    record_event(r, "restored", 1);
}

static void serve(uint16_t self, uint16_t peer, int64_t ms, uint32_t burst)
{
    static struct role role;
    char state[128];
    snprintf(state, sizeof state, "%s/%u", dir, self);
    mkdir(state, 0700);

    struct driver_config config = {.topology = &topology,
                                   .self = {self},
                                   .state_dir = state,
                                   .keys_dir = keys_dir,
                                   .block = block};
    struct driver *driver = NULL;
    enum err err = driver_new(&config, &driver);
    if (err != ERR_OK) {
        fprintf(stderr, "driver_new: %s\n", err_text(err));
        _exit(2);
    }

    role = (struct role){.world = driver_world(driver),
                         .self = {self},
                         .peer = {peer},
                         .burst = burst,
                         .stores = topology.procs[self - 1].kind == PROC_PG,
                         .driver = driver,
                         .end = instant_add(loop_now(), duration_ms(ms))};
    struct process process = {.self = &role,
                              .start = role_start,
                              .restore = role_restore,
                              .stored = role_stored,
                              .message = role_message,
                              .link_up = role_up,
                              .link_down = role_down,
                              .deadline = role_deadline,
                              .tick = role_tick};

    if (driver_run(driver, &process) != ERR_OK) {
        _exit(3);
    }

    note(&role, "heard", (int64_t)role.expected - 1);
    note(&role, "errors", role.errors);
    driver_free(&driver);
    _exit(role.errors == 0 ? 0 : 1);
}

static pid_t spawn(uint16_t self, uint16_t peer, int64_t ms, uint32_t burst)
{
    fflush(NULL);
    pid_t pid = fork();
    if (pid == 0) {
        serve(self, peer, ms, burst);
    }
    assert_true(pid > 0);
    return pid;
}

static int finish(pid_t pid)
{
    int status = 0;
    assert_int_equal(waitpid(pid, &status, 0), pid);
    return status;
}

static struct event last_match; /* the last event that events_of matched */

/* Count a process's events with this kind and text, and sum their `value`. */
static unsigned events_of(unsigned self, enum event_kind kind, const char *text, int64_t *ret_sum)
{
    char path[160];
    char line[SPINE_LINE_MAX];
    unsigned n = 0;
    snprintf(path, sizeof path, "%s/%u/%s", dir, self, SPINE_FILE);
    *ret_sum = 0;
    FILE *file = fopen(path, "r");
    if (file == NULL) {
        return 0; /* the process has not started yet */
    }

    /* A running process may not have finished its last line. */
    while (fgets(line, sizeof line, file) != NULL && strchr(line, '\n') != NULL) {
        struct event e;
        assert_int_equal(line_event(&topology, line, strlen(line), &e), ERR_OK);
        if (e.kind == kind && (text == NULL || strcmp(e.text, text) == 0)) {
            *ret_sum += e.value;
            last_match = e;
            n++;
        }
    }
    fclose(file);
    return n;
}

/* Wait until the process has had `n` sessions, for at most PATIENCE_MS. */
static void await_sessions(unsigned self, unsigned n)
{
    int64_t sum = 0;
    for (unsigned ms = 0; ms < PATIENCE_MS && events_of(self, EVENT_LINK_UP, "sdl", &sum) < n;
         ms += 10) {
        usleep(10000);
    }
}

/* Wait until all sessions of the process have ended. Returns their number; 0 after PATIENCE_MS. */
static unsigned await_no_session(unsigned self)
{
    int64_t sum = 0;
    for (unsigned ms = 0; ms < PATIENCE_MS; ms += 10) {
        unsigned ended = events_of(self, EVENT_LINK_DOWN, "sdl", &sum);
        if (events_of(self, EVENT_LINK_UP, "sdl", &sum) == ended) {
            return ended;
        }
        usleep(10000);
    }
    return 0;
}

static int set_up(void **)
{
    log_setup("test", LOG_ERROR);
    small_topology(&topology);
    small_folder(dir, sizeof dir);
    small_block(block, sizeof block);
    snprintf(keys_dir, sizeof keys_dir, "%s", dir);
    assert_int_equal(curve_keys_make(dir, &topology), ERR_OK);

    stop_all =
        mmap(NULL, sizeof *stop_all, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    assert_true(stop_all != MAP_FAILED);
    return 0;
}

static int tear_down(void **)
{
    assert_int_equal(munmap(stop_all, sizeof *stop_all), 0);
    small_remove(dir);
    return 0;
}

TEST_WITH(test_driver__two_processes_that_both_dial_exchange_messages, set_up, tear_down)
{
    int64_t heard = 0;
    pid_t a = spawn(2, 3, 1200, 20);
    pid_t b = spawn(3, 2, 1200, 20);
    assert_int_equal(finish(a), 0);
    assert_int_equal(finish(b), 0);

    events_of(2, EVENT_CONFIG_WRITTEN, "heard", &heard);
    print_message("heard %d\n", (int)heard);
    assert_true(heard > 2000);
    assert_int_equal(events_of(2, EVENT_CONFIG_WRITTEN, "local", &heard), 1);
    assert_int_equal(heard, 1);

    /* Although both dial, there is only one session. */
    assert_int_equal(events_of(2, EVENT_LINK_UP, "sdl", &heard), 1);
    assert_int_equal(events_of(3, EVENT_LINK_UP, "sdl", &heard), 1);

    /* An event carries the time when it was traced, not the start of its turn. */
    assert_int_equal(events_of(2, EVENT_CONFIG_WRITTEN, "late", &heard), 1);
    assert_true(last_match.at.us >= last_match.value);
}

TEST_WITH(test_driver__a_kill_ends_the_session_and_a_restart_begins_a_new_one, set_up, tear_down)
{
    int64_t sum = 0;
    pid_t a = spawn(2, 3, 5000, 5);
    pid_t b = spawn(3, 2, 10000, 5);

    for (unsigned i = 0; i < 3; i++) {
        await_sessions(2, i + 1);
        usleep(100000);
        kill(b, SIGKILL);
        finish(b);
        b = spawn(3, 2, i < 2 ? 10000 : 1200, 5);
    }

    assert_int_equal(finish(a), 0);
    assert_int_equal(finish(b), 0);

    assert_int_equal(events_of(2, EVENT_LINK_UP, "sdl", &sum), 4);
    assert_true(events_of(2, EVENT_LINK_DOWN, "sdl", &sum) >= 3);
    assert_in_range(sum, 1, 4 * 5000 * 1000); /* `value` is the peer's silence, in us */
    assert_int_equal(events_of(3, EVENT_PROCESS_START, NULL, &sum), 4); /* incarnations 1 to 4 */
    assert_int_equal(events_of(2, EVENT_CONFIG_WRITTEN, "wrong", &sum), 0);
    events_of(2, EVENT_CONFIG_WRITTEN, "heard", &sum);
    print_message("heard %d\n", (int)sum);
    assert_true(sum > 1000);
}

TEST_WITH(test_driver__a_frozen_peer_times_out_and_reconnects_after_it_resumes, set_up, tear_down)
{
    int64_t sum = 0;
    pid_t a = spawn(2, 3, 2 * PATIENCE_MS, 5);
    pid_t b = spawn(3, 2, 2 * PATIENCE_MS, 5);
    await_sessions(2, 1);
    await_sessions(3, 1);

    kill(b, SIGSTOP);
    assert_int_equal(waitpid(b, NULL, WUNTRACED), b);
    struct instant frozen = loop_now();
    usleep(2000000);
    unsigned ended = await_no_session(2);
    struct duration freeze = instant_since(loop_now(), frozen);
    kill(b, SIGCONT);

    await_sessions(2, ended + 1);
    usleep(2000000); /* the new session must outlast the timeout */
    *stop_all = true;
    assert_int_equal(finish(a), 0);
    assert_int_equal(finish(b), 0);

    int64_t a_late_us = 0;
    int64_t b_late_us = 0;
    events_of(2, EVENT_LOOP_LATE, NULL, &a_late_us);
    events_of(3, EVENT_LOOP_LATE, NULL, &b_late_us);
    assert_true(b_late_us > 1500000);

    /* There are exactly two sessions, unless the machine stalled the processes, too. A session
     * times out after a second; allow one more for each half second of such stalls. */
    int64_t stalled_us = a_late_us + max(b_late_us - freeze.us, 0);
    unsigned sessions = events_of(2, EVENT_LINK_UP, "sdl", &sum);
    assert_true(ended >= 1);
    assert_true(sessions > ended);
    assert_true(sessions <= 2 + stalled_us / 500000);
    assert_int_equal(events_of(2, EVENT_CONFIG_WRITTEN, "wrong", &sum), 0);
}

static void copy(const char *from_dir, const char *from, const char *to_dir, const char *to)
{
    char command[400];
    snprintf(command, sizeof command, "mkdir -p %s && cp %s/%s %s/%s", to_dir, from_dir, from,
             to_dir, to);
    assert_int_equal(system(command), 0);
}

TEST_WITH(test_driver__a_known_key_under_another_name_is_refused, set_up, tear_down)
{
    int64_t sum = 0;
    char honest[80];
    char forged[80];
    snprintf(honest, sizeof honest, "%s", dir);
    snprintf(forged, sizeof forged, "%s/forged", dir);

    copy(honest, "*.cert", forged, "");
    copy(honest, "pga.cert", forged, "sub2.cert");
    copy(honest, "pga.cert_secret", forged, "sub2.cert_secret");

    pid_t a = spawn(2, 3, 1500, 1);
    snprintf(keys_dir, sizeof keys_dir, "%s", forged);
    pid_t b = spawn(3, 2, 1500, 1); /* claims to be sub2, with pga's key */
    assert_int_equal(finish(a), 0);
    assert_int_equal(finish(b), 0);

    assert_int_equal(events_of(2, EVENT_LINK_UP, NULL, &sum), 0);
    assert_int_equal(events_of(3, EVENT_LINK_UP, NULL, &sum), 0);
    assert_true(events_of(2, EVENT_MESSAGE_REJECTED, "sdl: not permitted", &sum) >= 1);
}

static void on_stolen(void *context, const char *, const char *, const uint8_t *, size_t)
{
    ++*(unsigned *)context;
}

static void on_status(void *, enum dialler_status)
{
}

/* Dial sub2 with pga's valid key but sub1's routing id. Returns how many frames this receives. */
static unsigned impersonate_sub1(void)
{
    static struct curve_keys keys;
    struct loop loop;
    unsigned stolen = 0;
    char address[48];
    zcontext_acquire();
    assert_int_equal(loop_init(&loop), ERR_OK);
    assert_int_equal(curve_keys_load(keys_dir, "pga", &topology, &keys), ERR_OK);
    snprintf(address, sizeof address, "%s.13", block);

    const struct link_shared shared = {.loop = &loop, .curve_keys = &keys};
    const struct link_events events = {.context = &stolen, .frame = on_stolen, .status = on_status};
    struct link_socket *thief = NULL;
    assert_int_equal(link_dial(&shared, "", address, msg_link_port(LINK_TESTED),
                               msg_link_frame_max(LINK_TESTED), "sub2", "sub1/sdl", &events,
                               &thief),
                     ERR_OK);

    struct instant end = instant_add(loop_now(), duration_ms(700));
    while (!instant_reached(loop_now(), end)) {
        uv_run(&loop.uv, UV_RUN_NOWAIT);
        usleep(500);
    }

    link_close(&thief);
    loop_deinit(&loop);
    zcontext_release();
    return stolen;
}

TEST_WITH(test_driver__a_key_holder_cannot_hijack_another_peers_routing_id, set_up, tear_down)
{
    int64_t sum = 0;
    pid_t a = spawn(2, 3, 4000, 5);
    pid_t b = spawn(3, 2, 4000, 5);
    await_sessions(3, 1);

    assert_int_equal(impersonate_sub1(), 0);
    assert_int_equal(finish(a), 0);
    assert_int_equal(finish(b), 0);
    assert_int_equal(events_of(3, EVENT_LINK_UP, "sdl", &sum), 1);
}

/* A PG side stores a record every millisecond and is killed. Its restart must restore every record
 * that was confirmed. */
TEST_WITH(test_driver__confirmed_records_are_restored_after_a_kill, set_up, tear_down)
{
    int64_t stored = 0;
    int64_t restored = 0;
    pid_t pid = spawn(4, 5, 2 * PATIENCE_MS, 0);
    for (unsigned ms = 0; ms < PATIENCE_MS && stored <= 50; ms += 100) {
        usleep(100000);
        events_of(4, EVENT_TCD_WRITTEN, "stored", &stored);
    }
    kill(pid, SIGKILL);
    finish(pid);
    events_of(4, EVENT_TCD_WRITTEN, "stored", &stored);

    pid = spawn(4, 5, 300, 0);
    assert_int_equal(finish(pid), 0);
    events_of(4, EVENT_TCD_WRITTEN, "restored", &restored);

    print_message("stored %d, restored %d\n", (int)stored, (int)restored);
    assert_true(stored > 50);
    assert_true(restored >= stored);
}
