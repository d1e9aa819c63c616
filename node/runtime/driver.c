#include "node/runtime/driver.h"

#include "node/base/event_values.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/wiped.h"
#include "node/hub/turn.h"
#include "node/runtime/media.h"
#include "node/runtime/os/journal.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/state.h"
#include "node/runtime/sip_log.h"
#include "node/runtime/spine.h"
#include "node/runtime/store/store.h"
#include "node/runtime/wires.h"
#include "node/runtime/zmq/sockets.h"
#include "node/runtime/zmq/zap.h"
#include "node/runtime/zmq/zcontext.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#define DROPPED_EVERY_MS 100 /* least interval in ms between two EVENT_MEDIA_DROPPED */

#define WALL_DRIFT_US 10000  /* the roles are notified when the wall clock moves by this much */
#define WALL_STEP_US  500000 /* a move this large is also traced as EVENT_CLOCK_STEPPED */
#define WALL_REUSE_US 100    /* events this close together share a reading of the wall clock */

struct driver {
    struct driver_config config;
    struct world world;
    struct loop loop;
    struct curve_keys curve_keys;
    struct zap *zap;
    struct sockets *sockets;
    struct turn turn;
    struct spine *spine;
    struct store *store;     /* only for PG and central controller sides */
    struct media *media;     /* only for fleets */
    struct wires *wires;     /* NULL until an edge opens a port */
    struct sip_log *sip_log; /* NULL until an edge has a message to keep */
    uint32_t wire_ip;        /* on which `wires` listen */
    struct incarnation incarnation;
    enum err failure; /* the first fatal error */
    uint64_t seed, event_seq;
    struct hlc hlc;
    int64_t wall_offset_us;
    struct instant wall_read_at; /* when an event last read the wall clock */
    int64_t wall_read_us;
    bool wall_checked;                 /* the wall clock was checked in this turn */
    uint64_t tap_refusals;             /* refusals at the event tap that are already counted */
    void (*after_turn)(void *context); /* may be NULL */
    void *after_context;
    struct media_counts media_traced; /* the counts at the last EVENT_MEDIA_DROPPED */
    struct instant media_traced_at;
};

/* -- Events. -- */

/* The wall clock at `now`. A burst of events shares one reading, to save time. */
static int64_t wall_at(struct driver *d, struct instant now)
{
    if (instant_since(now, d->wall_read_at).us > WALL_REUSE_US) {
        d->wall_read_at = now;
        d->wall_read_us = loop_wall_us();
    }
    return d->wall_read_us + instant_since(now, d->wall_read_at).us;
}

/* Whoever sets up a phone reads the log first. The edge limits the rate, and cleans the text. */
static void log_refusal(const struct event *e)
{
    char from[ENDPOINT_TEXT_LEN];
    log_line(LOG_INFO, "event=sip_refused from=%s status=%d what=\"%s\"",
             endpoint_text(event_sip_refused_from(e), from), (int)event_sip_refused_status(e),
             e->text);
}

static void trace(void *context, const struct event *event)
{
    struct driver *d = context;
    if (d->spine == NULL) {
        return;
    }

    struct event e = *event;
    ASSERT(e.kind != EVENT_NONE);
    e.at = loop_now(); /* not turn.now: libraft's callbacks can run long after it was read */
    e.wall_us = wall_at(d, e.at);
    e.hlc = hlc_tick(&d->hlc, e.wall_us / 1000);
    e.proc = d->config.self;
    e.incarnation = d->incarnation;
    e.seq = ++d->event_seq;

    spine_write(d->spine, &e);
    journal_event(d->config.topology, &e);
    if (e.kind == EVENT_SIP_REFUSED) {
        log_refusal(&e);
    }
}

/* -- The functions of `struct world`, which the roles call. -- */

static void send_to(void *context, enum link link, struct proc_id peer, const struct msg *msg)
{
    struct driver *d = context;
    turn_send(&d->turn, link, peer, msg);
}

static void listen_on(void *context, enum link link, bool on)
{
    struct driver *d = context;
    enum err err = hub_listen(d->turn.hub, link, on);
    if (err != ERR_OK) {
        /* Exit rather than run a service that no peer can reach. */
        log_line(LOG_ERROR, "event=link_failed link=%s reason=\"%s\" action=exit",
                 msg_link_name(link), err_text(err));
        driver_fail(d, err);
    }
}

static void connect_to(void *context, enum link link, struct proc_id peer, bool on)
{
    struct driver *d = context;
    enum err err = hub_connect(d->turn.hub, link, peer, on);
    if (err != ERR_OK) {
        log_line(LOG_ERROR, "event=connect_failed link=%s peer=%s reason=\"%s\"",
                 msg_link_name(link), topology_name(d->config.topology, peer), err_text(err));
    }
}

static bool acknowledges(void *context, enum link link, struct proc_id peer)
{
    const struct driver *d = context;
    return sockets_acknowledges(d->sockets, link, peer);
}

static uint64_t store(void *context, const struct msg *msg)
{
    struct driver *d = context;
    ASSERT(d->store != NULL); /* only PG and controller sides store */
    return store_put(d->store, topology_name(d->config.topology, turn_author(&d->turn, msg)), msg);
}

static bool row_after(void *context, int64_t after, const int64_t held[2], struct msg *ret_msg)
{
    struct driver *d = context;
    ASSERT(d->store != NULL);
    return store_row_after(d->store, after, held, ret_msg);
}

static void trim(void *context, uint64_t outbox)
{
    struct driver *d = context;
    ASSERT(d->store != NULL);
    store_trim(d->store, outbox);
}

static void rows(void *context, struct world_rows *ret_rows)
{
    struct driver *d = context;
    ASSERT(d->store != NULL);
    store_rows(d->store, ret_rows);
}

static void order_media(void *context, const struct media_order *order)
{
    struct driver *d = context;
    ASSERT(d->media != NULL); /* only fleets have media */
    media_order(d->media, d->turn.now, order);
}

/* -- Clocks. -- */

/* Detect a drift or step of the wall clock and pass it to the process. This runs once a turn,
 * before the first event is delivered, so that the roles' timestamps use the current offset. */
static void check_wall_clock(struct driver *d)
{
    if (d->wall_checked) {
        return;
    }

    d->wall_checked = true;
    int64_t offset_us = loop_wall_offset_us();
    int64_t by_us = offset_us - d->wall_offset_us;
    if (llabs(by_us) < WALL_DRIFT_US) {
        return;
    }

    d->wall_offset_us = offset_us;
    if (llabs(by_us) >= WALL_STEP_US) {
        struct event e = {.kind = EVENT_CLOCK_STEPPED, .value = by_us};
        trace(d, &e);
    }

    if (d->turn.process->wall != NULL) {
        d->turn.process->wall(d->turn.process->self, offset_us);
    }
}

static struct instant read_clocks(void *context)
{
    check_wall_clock(context);
    return loop_now();
}

/* -- Wires. -- */

static uint32_t wire_address_of(void *context, struct proc_id proc)
{
    const struct driver *d = context;
    char text[LINK_ADDRESS_LEN];
    struct endpoint own = {0};

    const bool known =
        driver_address(d, proc, text, sizeof text) && endpoint_read(text, SIP_PORT, &own);
    ASSERT(known); /* an operator has no edge */
    return own.ip;
}

static uint32_t wire_address(void *context)
{
    const struct driver *d = context;
    return d->config.lan != 0 ? d->config.lan : wire_address_of(context, d->config.self);
}

static void on_wire_refused(void *context, enum err why)
{
    struct driver *d = context;
    turn_reject(&d->turn, TURN_AT_WIRE, (struct proc_id){0}, why);
}

static enum err open_wires(struct driver *d)
{
    d->wire_ip = wire_address(d);
    const struct wires_config config = {.loop = &d->loop,
                                        .ip = d->wire_ip,
                                        .entries = &d->turn.process->wire,
                                        .self = d->turn.process->self,
                                        .context = d,
                                        .now = read_clocks,
                                        .refused = on_wire_refused};
    return wires_new(&config, &d->wires);
}

static void wire_listen(void *context, uint16_t port, bool datagrams, bool on)
{
    struct driver *d = context;
    if (d->wires == NULL && !on) {
        return;
    }

    enum err err = d->wires == NULL ? open_wires(d) : ERR_OK;
    if (err == ERR_OK) {
        err = wires_listen(d->wires, port, datagrams, on);
    }
    if (err != ERR_OK) {
        log_line(LOG_ERROR, "event=port_failed port=%u reason=\"%s\" action=exit", port,
                 err_text(err));
        driver_fail(d, err);
    }
}

static uint32_t wire_dial(void *context, uint16_t port, struct endpoint to)
{
    struct driver *d = context;
    return d->wires != NULL ? wires_dial(d->wires, port, to) : 0;
}

static void wire_send(void *context, const struct wire_path *path, const void *bytes, size_t length)
{
    struct driver *d = context;
    if (d->wires != NULL) {
        wires_send(d->wires, path, bytes, length);
    }
}

static void wire_keep(void *context, const struct wire_path *path, bool sent, const void *bytes,
                      size_t length)
{
    struct driver *d = context;
    if (d->sip_log == NULL) {
        d->sip_log = sip_log_new(d->config.state_dir,
                                 topology_name(d->config.topology, d->config.self), d->incarnation);
    }

    const struct endpoint own = {d->wire_ip, path->port};
    const struct sip_log_message message = {.at = d->turn.now,
                                            .wall_us = loop_wall_us(),
                                            .from = sent ? own : path->peer,
                                            .to = sent ? path->peer : own,
                                            .tcp = path->stream != 0,
                                            .bytes = bytes,
                                            .length = length};
    sip_log_write(d->sip_log, &message);
}

static void wire_close(void *context, uint32_t stream)
{
    struct driver *d = context;
    if (d->wires != NULL) {
        wires_close(d->wires, stream);
    }
}

/* -- A turn. -- */

static void on_media(void *context, const struct media_report *report)
{
    struct driver *d = context;
    if (d->turn.process->media != NULL) {
        d->turn.process->media(d->turn.process->self, d->turn.now, report);
    }
}

static void commit(void *context)
{
    struct driver *d = context;
    turn_stored(&d->turn, store_commit(d->store, d->turn.now, trace, d));
}

static struct instant deadline_of(const struct driver *d)
{
    struct instant at = turn_deadline(&d->turn);
    if (d->media != NULL) {
        at = instant_min(at, media_deadline(d->media));
    }
    if (d->store != NULL) {
        at = instant_min(at, store_deadline(d->store));
    }
    return at;
}

/* Trace the media packets dropped since the last such event, at most once in `every`. */
static void trace_dropped(struct driver *d, struct duration every)
{
    struct media_counts now = media_counted(d->media);
    struct media_counts *traced = &d->media_traced;
    struct event e = {.kind = EVENT_MEDIA_DROPPED,
                      .value = (int64_t)(now.dropped - traced->dropped),
                      .value2 = (int64_t)(now.full - traced->full)};

    if ((e.value > 0 || e.value2 > 0) &&
        instant_reached(d->turn.now, instant_add(d->media_traced_at, every))) {
        *traced = now;
        d->media_traced_at = d->turn.now;
        trace(d, &e);
    }
}

static void run_media(void *context)
{
    struct driver *d = context;
    media_turn(d->media, d->turn.now, on_media, d);
    trace_dropped(d, duration_ms(DROPPED_EVERY_MS));
}

static struct instant turn(void *context, struct instant now, struct duration late)
{
    struct driver *d = context;
    d->turn.now = now;

    if (late.us > LOOP_LATE_US) {
        struct event e = {.kind = EVENT_LOOP_LATE, .value = late.us, .value2 = d->loop.still.us};
        trace(d, &e);
    }

    for (; d->spine != NULL && d->tap_refusals < spine_refused(d->spine); d->tap_refusals++) {
        turn_reject(&d->turn, TURN_AT_TAP, (struct proc_id){0}, ERR_PERMISSION);
    }

    if (d->wires != NULL) {
        wires_turn(d->wires);
    }
    turn_end(&d->turn);
    const struct instant wires_at = d->wires != NULL ? wires_end_turn(d->wires) : INSTANT_NEVER;
    if (d->spine != NULL) {
        spine_flush(d->spine);
    }

    d->wall_checked = false;
    if (d->after_turn != NULL) {
        d->after_turn(d->after_context);
    }
    return instant_min(wires_at, deadline_of(d));
}

/* -- Start and stop. -- */

/* PG and controller sides have a store, fleets have media sockets. */
static enum err open_store_or_media(struct driver *d, const char *block)
{
    const struct driver_config *c = &d->config;
    switch (topology_proc_of(c->topology, c->self)->kind) {
    case PROC_PG:
        return store_new(c->state_dir, c->topology, &outbox_db_backend, &d->store);
    case PROC_ICM:
        return store_new(c->state_dir, c->topology, &logger_backend, &d->store);
    case PROC_FLEET:
        return media_new(&d->loop, c->topology, block, c->lan, c->self, &d->media);
    case PROC_NONE:
    case PROC_NODE:
    case PROC_RECORDER:
    case PROC_DESKTOP:
    case PROC_ADMIN:
        break;
    }
    return ERR_OK;
}

static void make_hub(struct driver *d, const struct sockets_config *sockets)
{
    d->sockets = sockets_new(sockets);
    struct hub_config config = {.topology = d->config.topology,
                                .self = d->config.self,
                                .incarnation = d->incarnation,
                                .seed = d->seed,
                                .hlc = &d->hlc,
                                .ground = sockets_ground(d->sockets),
                                .events = turn_hub_events(&d->turn)};
    memcpy(config.name, sockets->name, sizeof config.name);
    d->turn.hub = hub_new(&config);
    sockets_attach(d->sockets, d->turn.hub);
}

static enum err open_hub(struct driver *d, const char *block)
{
    struct sockets_config config = {.topology = d->config.topology,
                                    .self = d->config.self,
                                    .shared = {.loop = &d->loop, .curve_keys = &d->curve_keys},
                                    .context = &d->turn,
                                    .rejected = turn_hub_events(&d->turn).rejected};

    /* An election timeout of more than a second is meant for slow machines. */
    const int64_t slack_ms = duration_to_ms(d->config.topology->timers.raft_election) - 1000;
    config.shared.slack_ms = (uint32_t)max(slack_ms, 0);

    bool guest = !proc_id_some(d->config.self);
    snprintf(config.name, sizeof config.name, "%s",
             guest ? CURVE_KEYS_OPERATOR : topology_name(d->config.topology, d->config.self));
    snprintf(config.guest, sizeof config.guest, "%s", guest ? d->config.guest : "");
    snprintf(config.block, sizeof config.block, "%s.", block);
    snprintf(config.private_block, sizeof config.private_block, "%s.",
             d->config.private_block != NULL ? d->config.private_block : block);

    make_hub(d, &config);
    TRY(curve_keys_load(d->config.keys_dir, config.name, d->config.topology, &d->curve_keys));
    if (guest) {
        return ERR_OK; /* an operator does not listen */
    }

    TRY(zap_new(&d->loop, &d->curve_keys, &d->zap));

    char address[LINK_ADDRESS_LEN];
    if (!sockets_address(d->sockets, LINK_OPERATOR, d->config.self, address)) {
        return ERR_INVALID;
    }
    TRY(spine_new(d->config.state_dir, d->config.topology, &config.shared, address, &d->spine));
    TRY(open_store_or_media(d, config.block));
    return hub_listen(d->turn.hub, LINK_OPERATOR, true);
}

enum err driver_new(const struct driver_config *config, struct driver **ret_driver)
{
    struct driver *d = memory_new(1, sizeof *d);
    d->config = *config;
    d->incarnation.v = 1;
    d->world = (struct world){.context = d,
                              .send = send_to,
                              .listen = listen_on,
                              .connect = connect_to,
                              .acknowledges = acknowledges,
                              .trace = trace,
                              .store = store,
                              .trim = trim,
                              .media = order_media,
                              .rows = rows,
                              .row_after = row_after};
    d->world.wire = (struct wire_effects){.listen = wire_listen,
                                          .dial = wire_dial,
                                          .send = wire_send,
                                          .close = wire_close,
                                          .address = wire_address,
                                          .address_of = wire_address_of,
                                          .keep = wire_keep,
                                          .lan = config->lan};

    enum err err = loop_init(&d->loop);
    if (err != ERR_OK) {
        free(d);
        return err;
    }

    d->loop.context = d;
    d->turn.self = config->self;
    d->turn.world = &d->world;
    d->turn.now = loop_now();

    if (proc_id_some(config->self)) {
        err = state_count_start(config->state_dir, &d->incarnation);
    }
    if (err == ERR_OK && getrandom(&d->seed, sizeof d->seed, 0) != sizeof d->seed) {
        err = ERR_IO;
    }

    zcontext_acquire();
    if (err == ERR_OK) {
        err = open_hub(d, config->block);
    }

    if (err != ERR_OK) {
        driver_free(&d);
        return err;
    }

    *ret_driver = d;
    return ERR_OK;
}

void driver_free(struct driver **driver)
{
    struct driver *d = *driver;
    if (d == NULL) {
        return;
    }

    hub_free(&d->turn.hub);
    sockets_free(&d->sockets);
    spine_free(&d->spine);
    media_free(&d->media);
    wires_free(&d->wires);
    sip_log_free(&d->sip_log);
    store_free(&d->store);
    zap_free(&d->zap);

    loop_deinit(&d->loop);
    zcontext_release();
    mailbox_free(&d->turn.local);
    free(d);
    *driver = NULL;
}

const struct world *driver_world(struct driver *d)
{
    return &d->world;
}

enum err driver_be_punctual(struct driver *driver)
{
    return loop_be_punctual(&driver->loop);
}

uv_loop_t *driver_loop(struct driver *d)
{
    return &d->loop.uv;
}

const struct curve_keys *driver_keys(const struct driver *d)
{
    return &d->curve_keys;
}

void driver_refused(struct driver *d, enum err why)
{
    turn_reject(&d->turn, TURN_AT_RAFT, (struct proc_id){0}, why);
}

struct incarnation driver_incarnation(const struct driver *d)
{
    return d->incarnation;
}

bool driver_address(const struct driver *d, struct proc_id proc, char *ret_address, size_t cap)
{
    char address[LINK_ADDRESS_LEN];
    if (!sockets_address(d->sockets, LINK_OPERATOR, proc, address)) {
        return false;
    }

    snprintf(ret_address, cap, "%s", address);
    return true;
}

static void on_restore(void *context, const struct msg *msg)
{
    struct driver *d = context;
    ASSERT(d->turn.process->restore != NULL);
    d->turn.process->restore(d->turn.process->self, msg);
}

/* Say in the event of the start whether the command has found the disk lost. */
static void take_loss_markers(const char *dir, struct event *start)
{
    if (!state_marker_exists(dir, WIPED_FILE)) {
        return;
    }

    const bool old = state_marker_exists(dir, WIPED_OLD_FILE);
    snprintf(start->text, sizeof start->text, "%s", old ? WIPED_OLD_TEXT : WIPED_START_TEXT);
    state_marker_clear(dir, WIPED_FILE);
    if (old) {
        state_marker_clear(dir, WIPED_OLD_FILE);
    }
}

enum err driver_run(struct driver *d, const struct process *process)
{
    ASSERT(process->message != NULL);
    ASSERT(process->deadline == NULL || process->tick != NULL);

    d->turn.process = process;
    d->turn.ground = (struct turn_hooks){.now = read_clocks,
                                         .media = d->media != NULL ? run_media : NULL,
                                         .commit = d->store != NULL ? commit : NULL};
    d->loop.turn = turn;
    d->turn.now = loop_now();
    d->wall_offset_us = loop_wall_offset_us();

    if (proc_id_some(d->config.self)) {
        struct event e = {
            .kind = EVENT_PROCESS_START, .value = (int64_t)getpid(), .value2 = loop_clock()};
        take_loss_markers(d->config.state_dir, &e);

        trace(d, &e);
        log_line(LOG_INFO, "event=start incarnation=%llu seed=%llu",
                 (unsigned long long)d->incarnation.v, (unsigned long long)d->seed);
    }

    if (d->store != NULL) {
        store_allow_thread(d->store);
        enum err err = store_restore(d->store, on_restore, d);
        if (err != ERR_OK) {
            log_line(LOG_ERROR, "event=restore_failed reason=\"%s\"", err_text(err));
            return err;
        }
    }

    if (process->start != NULL) {
        process->start(process->self, d->turn.now);
    }
    loop_run(&d->loop);

    d->turn.now = loop_now();
    if (d->media != NULL) {
        trace_dropped(d, (struct duration){0});
    }
    struct event stop = {.kind = EVENT_PROCESS_STOP};
    snprintf(stop.text, sizeof stop.text, "%s", d->failure != ERR_OK ? err_text(d->failure) : "");
    trace(d, &stop);

    if (d->store != NULL) {
        /* A failed commit is safe to ignore: rows that are not stored were not acknowledged. */
        (void)store_commit_last(d->store, d->turn.now, trace, d);
    }
    hub_turn(d->turn.hub, d->turn.now);
    if (d->spine != NULL) {
        spine_flush(d->spine);
    }

    d->loop.turn = NULL;
    return d->failure;
}

void driver_after_turn(struct driver *d, void (*after)(void *context), void *context)
{
    d->after_turn = after;
    d->after_context = context;
}

void driver_stop(struct driver *d)
{
    loop_stop(&d->loop);
}

void driver_fail(struct driver *d, enum err why)
{
    if (d->failure == ERR_OK) {
        d->failure = why;
    }
    loop_stop(&d->loop);
}
