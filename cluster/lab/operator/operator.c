#include "cluster/lab/operator/operator.h"

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/doubt.h"
#include "node/runtime/driver.h"
#include "node/runtime/os/log.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOOK_EVERY_MS 20 /* how often to check that the asked processes are still running */
#define LISTEN_TIMES  4  /* wait for answers this many times as long as such a check took */
#define TRIES_MAX     3

struct operator_client {
    const struct topology *topology;
    operator_transport *way; /* NULL: the OPERATOR link */
    void *context;
    const struct cluster *cluster;
    struct driver *driver;
    const struct world *world;
    struct process process;
    bool dialled[PROCS_MAX + 1];
    bool up[PROCS_MAX + 1];
    uint64_t next_id;
    int64_t left_us;         /* when the last wait for answers ended */
    struct operator_ask one; /* of operator_ask_one */
    /* The questions in progress. */
    struct operator_ask *asks;
    bool sent[PROCS_MAX * 2];
    uint32_t asks_n, open;
    struct instant until, look_at;
};

/* The offset of the id in each kind of question and answer; 0 for all other messages. */
static const size_t id_at[MSG_COUNT] = {
    [MSG_OP_STATUS] = offsetof(struct msg, op_status.id),
    [MSG_OP_LIST] = offsetof(struct msg, op_list.id),
    [MSG_OP_COMMAND] = offsetof(struct msg, op_command.id),
    [MSG_OP_LOG_READ] = offsetof(struct msg, op_log_read.id),
    [MSG_OP_TRANSFER] = offsetof(struct msg, op_transfer.id),
    [MSG_OP_LOG] = offsetof(struct msg, op_log.id),
    [MSG_OP_NODE_STATUS] = offsetof(struct msg, op_node_status.id),
    [MSG_OP_PG_STATUS] = offsetof(struct msg, op_pg_status.id),
    [MSG_OP_ICM_STATUS] = offsetof(struct msg, op_icm_status.id),
    [MSG_OP_FLEET_STATUS] = offsetof(struct msg, op_fleet_status.id),
    [MSG_OP_DEVICES] = offsetof(struct msg, op_devices.id),
    [MSG_OP_CALLS] = offsetof(struct msg, op_calls.id),
    [MSG_OP_AGENTS] = offsetof(struct msg, op_agents.id),
    [MSG_OP_TEXTS] = offsetof(struct msg, op_texts.id),
    [MSG_OP_DONE] = offsetof(struct msg, op_done.id),
};

bool operator_fits(const struct operator_ask *ask, struct proc_id from, const struct msg *answer)
{
    const struct msg *question = &ask->question;
    return proc_id_eq(ask->to, from) && id_at[answer->kind] != 0 &&
           memcmp((const char *)answer + id_at[answer->kind],
                  (const char *)question + id_at[question->kind], sizeof(uint64_t)) == 0;
}

static void settle(struct operator_client *o, struct operator_ask *ask, enum err err)
{
    ask->err = err;
    o->open--;
    if (o->open == 0) {
        driver_stop(o->driver);
    }
}

static bool is_open(const struct operator_ask *ask)
{
    return ask->err == ERR_STATE;
}

static void send_waiting(struct operator_client *o, struct proc_id peer)
{
    for (uint32_t i = 0; i < o->asks_n; i++) {
        struct operator_ask *a = &o->asks[i];
        if (is_open(a) && proc_id_eq(a->to, peer) && !o->sent[i]) {
            o->sent[i] = true;
            world_send(o->world, LINK_OPERATOR, peer, &a->question);
        }
    }
}

/* The command sends no heartbeats between questions. After a pause the processes have silently
 * dropped the session and would ignore a question, so reconnect first. */
static void reconnect_if_idle(struct operator_client *o, struct instant now)
{
    const struct topology_timers *t = &o->topology->timers;
    if (now.us - o->left_us < t->mesh_heartbeat.us * (t->mesh_misses - 2)) {
        return;
    }

    for (uint16_t v = 1; v <= PROCS_MAX; v++) {
        if (o->up[v]) {
            o->world->connect(o->world->context, LINK_OPERATOR, (struct proc_id){v}, false);
            o->world->connect(o->world->context, LINK_OPERATOR, (struct proc_id){v}, true);
            o->up[v] = false;
        }
    }
}

static void on_start(void *self, struct instant now)
{
    struct operator_client *o = self;
    reconnect_if_idle(o, now);
    for (uint32_t i = 0; i < o->asks_n; i++) {
        struct proc_id to = o->asks[i].to;
        if (!o->dialled[to.v]) {
            o->dialled[to.v] = true;
            o->world->connect(o->world->context, LINK_OPERATOR, to, true);
        } else if (o->up[to.v]) {
            send_waiting(o, to);
        }
    }
}

static void on_message(void *self, struct instant, enum link, struct proc_id peer,
                       const struct msg *msg)
{
    struct operator_client *o = self;
    for (uint32_t i = 0; i < o->asks_n; i++) {
        struct operator_ask *a = &o->asks[i];
        if (is_open(a) && operator_fits(a, peer, msg)) {
            a->answer = *msg;
            settle(o, a, ERR_OK);
            return;
        }
    }
}

static void on_up(void *self, struct instant, enum link, struct proc_id peer)
{
    struct operator_client *o = self;
    if (peer.v <= PROCS_MAX) {
        o->up[peer.v] = true;
        send_waiting(o, peer);
    }
}

static void on_down(void *self, struct instant, enum link, struct proc_id peer, enum reason)
{
    struct operator_client *o = self;
    if (peer.v > PROCS_MAX) {
        return;
    }

    o->up[peer.v] = false;
    /* Resend questions after the reconnect, but not orders: they may have been executed. */
    for (uint32_t i = 0; i < o->asks_n; i++) {
        enum msg_kind kind = o->asks[i].question.kind;
        bool order = kind == MSG_OP_COMMAND || kind == MSG_OP_TRANSFER;
        if (proc_id_eq(o->asks[i].to, peer) && !order) {
            o->sent[i] = false;
        }
    }
}

static struct instant on_deadline(const void *self)
{
    const struct operator_client *o = self;
    return o->open > 0 ? instant_min(o->until, o->look_at) : INSTANT_NEVER;
}

static void on_tick(void *self, struct instant now)
{
    struct operator_client *o = self;
    if (o->open == 0) {
        return;
    }

    /* A busy machine can hold up the command itself, which then neither asks nor reads. That time
     * must not count against the processes. */
    const int64_t held_up_us = now.us - on_deadline(o).us;
    if (held_up_us > duration_ms(LOOK_EVERY_MS).us) {
        o->until.us += held_up_us;
    }

    bool late = instant_reached(now, o->until);
    for (uint32_t i = 0; i < o->asks_n; i++) {
        struct operator_ask *a = &o->asks[i];
        struct proc_pid pid;
        if (!is_open(a)) {
            continue;
        }
        if (proc_read(o->cluster, topology_name(o->topology, a->to), &pid) == PROC_STATE_DEAD) {
            settle(o, a, ERR_UNKNOWN);
        } else if (late || tick_interrupted()) {
            settle(o, a, ERR_TIMEOUT);
        }
    }

    /* Checking processes on other machines can take seconds, during which no answer is read. Extend
     * the deadline by that time, and leave more time for reading than for checking. */
    const int64_t after_us = tick_now_us();
    const int64_t took_us = after_us - now.us;
    o->until.us += took_us;
    o->look_at.us = after_us + LISTEN_TIMES * took_us + duration_ms(LOOK_EVERY_MS).us;
}

static int report_key_error(const char *keys_dir, enum err err)
{
    char advice[sizeof(struct log_quoted) + 32];
    snprintf(advice, sizeof advice, "chmod 600 '%s'/*_secret", log_quote(keys_dir).text);

    enum outcome code = OUTCOME_IO;
    const char *next = "rehome down; rehome up";
    if (err == ERR_CORRUPT) {
        code = OUTCOME_DATA;
    } else if (err == ERR_PERMISSION) {
        code = OUTCOME_CONFIG;
        next = advice;
    }
    return outcome_error(code, next, "cannot use the keys in %s: %s", keys_dir, err_text(err));
}

int operator_open(const struct cluster *c, struct operator_client **ret)
{
    static unsigned opened;
    char guest[NAME_LEN];
    char keys_dir[WORKDIR_PATH_MAX];
    snprintf(guest, sizeof guest, "%d-%u", (int)getpid(), ++opened);
    if (c->changed) {
        return outcome_error(OUTCOME_CONFIG, "put it back; or: rehome down, rehome up",
                             "%s/topology.yaml has changed since this cluster was started",
                             c->folder);
    }

    TRY(backend_of(c)->visit(c));

    workdir_path(c, keys_dir, sizeof keys_dir, "keys");
    struct operator_client *o = operator_open_over(&c->topology, NULL, NULL);
    o->cluster = c;
    log_setup("rehome", LOG_ERROR); /* the command prints its own error messages */
    const struct driver_config config = {
        .topology = &c->topology, .guest = guest, .keys_dir = keys_dir, .block = c->block};
    enum err err = driver_new(&config, &o->driver);
    if (err != ERR_OK) {
        free(o);
        return report_key_error(keys_dir, err);
    }

    o->world = driver_world(o->driver);
    o->process = (struct process){.self = o,
                                  .start = on_start,
                                  .message = on_message,
                                  .link_up = on_up,
                                  .link_down = on_down,
                                  .deadline = on_deadline,
                                  .tick = on_tick};
    *ret = o;
    return OUTCOME_DONE;
}

struct operator_client *operator_open_over(const struct topology *topology, operator_transport *way,
                                           void *context)
{
    struct operator_client *o = memory_new(1, sizeof *o);
    o->topology = topology;
    o->way = way;
    o->context = context;
    o->next_id = 1;
    return o;
}

const struct topology *operator_topology(const struct operator_client *o)
{
    return o->topology;
}

void operator_close(struct operator_client **o)
{
    if (*o != NULL) {
        driver_free(&(*o)->driver); /* NULL is fine */
        free(*o);
        *o = NULL;
    }
}

static void ask_by_link(struct operator_client *o, struct operator_ask *asks, uint32_t n,
                        uint32_t timeout_ms)
{
    ASSERT(n <= sizeof o->sent / sizeof o->sent[0]);
    o->asks = asks;
    o->asks_n = n;
    memset(o->sent, 0, sizeof o->sent);
    o->open = n;
    o->until = instant_add((struct instant){tick_now_us()}, duration_ms(timeout_ms));
    o->look_at = (struct instant){tick_now_us()};

    if (n > 0) {
        err_ignore(driver_run(o->driver, &o->process), "a guest has nothing stored");
        o->left_us = tick_now_us();
    }

    for (uint32_t i = 0; i < n; i++) {
        if (is_open(&asks[i])) {
            asks[i].err = ERR_TIMEOUT;
        }
    }
    o->asks = NULL;
    o->asks_n = 0;
}

void operator_ask(struct operator_client *o, struct operator_ask *asks, uint32_t n,
                  uint32_t timeout_ms)
{
    timeout_ms *= slowdown_of(o->topology);
    for (uint32_t i = 0; i < n; i++) {
        ASSERT(asks[i].to.v >= 1 && asks[i].to.v <= PROCS_MAX);
        struct msg *question = &asks[i].question;
        const uint64_t id = o->next_id++;
        ASSERT(id_at[question->kind] != 0);
        memcpy((char *)question + id_at[question->kind], &id, sizeof id);
        asks[i].err = ERR_STATE; /* no answer yet; see is_open */
    }

    if (o->way != NULL) {
        o->way(o->context, asks, n, timeout_ms);
    } else {
        ask_by_link(o, asks, n, timeout_ms);
    }
}

const struct operator_ask *operator_ask_one(struct operator_client *o, struct proc_id to,
                                            const struct msg *question, uint32_t timeout_ms)
{
    o->one.to = to;
    msg_copy(&o->one.question, question);
    operator_ask(o, &o->one, 1, timeout_ms);
    return &o->one;
}

/* Whether the question of the last operator_ask_one has left. Another transport sends at once to a
 * process that runs. */
static bool was_sent(const struct operator_client *o)
{
    return o->way != NULL ? o->one.err != ERR_UNKNOWN : o->sent[0];
}

static bool is_answered(const struct operator_ask *ask)
{
    return ask->err == ERR_OK && ask->answer.kind == MSG_OP_DONE;
}

/* Print the error of an order without an answer. One that was sent may have taken effect: a leader
 * that dies has perhaps passed the write on, and a hung process executes it when it wakes. */
static int outcome_of_silence(const struct operator_client *o, const struct operator_ask *ask,
                              bool sent)
{
    const char *name = topology_name(o->topology, ask->to);
    if (ask->err == ERR_UNKNOWN && sent) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status",
                             "%s ended before it answered; " DOUBT_WORDS, name);
    }
    if (ask->err == ERR_UNKNOWN) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome status", "%s does not run", name);
    }
    return outcome_error(OUTCOME_TIMEOUT, "rehome status", "%s did not answer in time; %s", name,
                         sent ? DOUBT_WORDS : "the order was not sent");
}

/* Turn the answer to an order into an exit code, and print any error. */
static int outcome_of_answer(const struct operator_client *o, const struct operator_ask *ask,
                             struct msg_op_done *ret_done)
{
    const char *name = topology_name(o->topology, ask->to);
    const struct msg_op_done *done = &ask->answer.op_done;
    if (ret_done != NULL) {
        *ret_done = *done;
    }
    if (done->reason == REASON_NONE) {
        return OUTCOME_DONE;
    }

    enum reason reason = (enum reason)done->reason;
    bool more = done->text[0] != '\0' && strcmp(done->text, reason_meaning(reason)) != 0;
    if (more && reason == REASON_BAD_STATE) {
        /* The general meaning is about calls and agents, which a node's text need not be. */
        return outcome_error(outcome_of(reason), NULL, "%s: %s (%s)", name, done->text,
                             reason_text(reason));
    }

    /* A process that stops waiting for the effect does not take the order back. */
    return outcome_error(outcome_of(reason), NULL, "%s: %s (%s)%s%s%s", name,
                         reason_meaning(reason), reason_text(reason), more ? ": " : "",
                         more ? done->text : "", reason == REASON_TIMEOUT ? "; " DOUBT_WORDS : "");
}

int operator_order(struct operator_client *o, struct proc_id to, const struct msg *command,
                   uint32_t timeout_ms, struct msg_op_done *ret_done)
{
    const struct operator_ask *ask = operator_ask_one(o, to, command, timeout_ms);
    if (!is_answered(ask)) {
        return outcome_of_silence(o, ask, was_sent(o));
    }
    return outcome_of_answer(o, ask, ret_done);
}

int operator_order_retrying(struct operator_client *o, struct proc_id to, const struct msg *command,
                            uint32_t timeout_ms)
{
    const struct operator_ask *ask = operator_ask_one(o, to, command, timeout_ms);
    bool sent = was_sent(o);
    for (uint32_t n = 1; n < TRIES_MAX && ask->err == ERR_TIMEOUT && !tick_interrupted(); n++) {
        ask = operator_ask_one(o, to, command, timeout_ms);
        sent = sent || was_sent(o);
    }

    return is_answered(ask) ? outcome_of_answer(o, ask, NULL) : outcome_of_silence(o, ask, sent);
}

int operator_send(struct operator_client *o, struct proc_id to, const struct msg *command,
                  uint32_t notice_ms, struct msg_op_done *ret_done)
{
    const struct operator_ask *ask = operator_ask_one(o, to, command, notice_ms);
    if (ask->err == ERR_UNKNOWN) {
        return outcome_of_silence(o, ask, was_sent(o));
    }
    return is_answered(ask) ? outcome_of_answer(o, ask, ret_done) : OUTCOME_DONE;
}
