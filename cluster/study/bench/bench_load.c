#include "cluster/study/bench/bench_load.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/percentile.h"
#include "node/base/proc_set.h"
#include "node/base/workload_key.h"
#include "node/replica/member.h"
#include "node/runtime/driver.h"

#include <signal.h>
#include <string.h>

#define SECOND_US     INT64_C(1000000)
#define SILENCE_US    (30 * SECOND_US)
#define RETRY_US      2000
#define POLL_US       100000              /* how often to check for ^C */
#define COUNTER_FIRST (UINT64_C(1) << 40) /* above every counter that the fleet has used */

/* Nodes log no event for the workload's keys. */
#define KEY   WORKLOAD_KEY_FORWARD "0"
#define VALUE "12345678"
/* The id of a reader's request is its counter times this, plus the number of the client. */
#define ID_CLIENTS (MEMBER_READS_MAX + 1)

struct request {
    uint64_t counter; /* 0: this client has no request outstanding */
    int64_t due_us;
    bool refused;
};

struct bench_load {
    struct driver *driver;
    char state[WORKDIR_PATH_MAX], keys_dir[WORKDIR_PATH_MAX];
    struct bench_load_plan plan;
    struct bench_load_result result;
    bool up;
    enum link link;
    uint32_t clients;
    uint32_t client; /* the one that sent the last request */
    uint32_t sent;
    uint64_t counter;
    int64_t poll_us;          /* when to retry refused requests and check for the end of the run */
    struct request *requests; /* by client; a phone's number is that of its device */
    int64_t *took_us;
    struct msg out;
};

static void make_registration(struct bench_load *l, uint32_t phone)
{
    l->out.kind = MSG_STATION_REGISTER;
    l->out.correlation = phone;
    l->out.station_register =
        (struct msg_station_register){.device = {phone}, .counter = l->counter};
}

static void make_command(struct bench_load *l, uint32_t client)
{
    const uint64_t id = l->counter * ID_CLIENTS + client;
    l->out.kind = MSG_OP_COMMAND;
    l->out.correlation = 0;

    if (l->plan.request == BENCH_WRITE) {
        l->out.op_command =
            (struct msg_op_command){.id = id, .verb = OP_VERB_FORWARD, .number = KEY, .to = VALUE};
    } else {
        l->out.op_command = (struct msg_op_command){.id = id,
                                                    .verb = OP_VERB_READ,
                                                    .number = KEY,
                                                    .local = l->plan.request == BENCH_READ_LOCAL};
    }
}

static void send_request(struct bench_load *l, uint32_t client)
{
    l->requests[client].counter = ++l->counter;
    l->requests[client].refused = false;

    if (l->plan.request == BENCH_REGISTER) {
        make_registration(l, client);
    } else {
        make_command(l, client);
    }
    world_send(driver_world(l->driver), l->link, l->plan.node, &l->out);
}

/* When the next request is due; INT64_MAX if none may be sent now. */
static int64_t next_due(const struct bench_load *l)
{
    if (!l->up || l->sent == l->plan.count || l->sent - l->result.done == l->plan.clients) {
        return INT64_MAX;
    }
    if (l->plan.per_s == 0) {
        return 0;
    }
    return l->result.began_us + l->sent * SECOND_US / l->plan.per_s;
}

static void send_due(struct bench_load *l, int64_t now_us)
{
    if (l->sent == 0) {
        l->result.began_us = now_us;
    }
    if (l->plan.for_us != 0 && now_us - l->result.began_us >= l->plan.for_us) {
        l->plan.count = l->sent;
    }

    for (; next_due(l) <= now_us; l->sent++) {
        do {
            l->client = l->client % l->clients + 1;
        } while (l->requests[l->client].counter != 0);
        l->requests[l->client].due_us = l->plan.per_s == 0 ? now_us : next_due(l);
        send_request(l, l->client);
    }

    if (l->result.done == l->plan.count) {
        driver_stop(l->driver);
    }
}

static void resend(struct bench_load *l, bool all)
{
    for (uint32_t client = 1; client <= l->clients && l->up; client++) {
        if (l->requests[client].counter != 0 && (all || l->requests[client].refused)) {
            send_request(l, client);
        }
    }
}

static struct request *request_of(struct bench_load *l, uint64_t client, uint64_t counter)
{
    bool outstanding = client <= l->clients && l->requests[client].counter == counter;
    return outstanding ? &l->requests[client] : NULL;
}

/* The request that a message answers, or NULL. */
static struct request *request_answered_by(struct bench_load *l, const struct msg *m)
{
    if (m->kind == MSG_STATION_REGISTERED) {
        return request_of(l, m->station_registered.device.v, m->station_registered.counter);
    }
    if (m->kind == MSG_STATION_REFUSED) {
        return request_of(l, m->station_refused.device.v, m->station_refused.counter);
    }
    if (m->kind == MSG_OP_DONE) {
        return request_of(l, m->op_done.id % ID_CLIENTS, m->op_done.id / ID_CLIENTS);
    }
    return NULL;
}

/* A read counts only if it gives the value. A local one may come before the write. */
static bool is_refusal(const struct bench_load *l, const struct msg *m)
{
    if (m->kind != MSG_OP_DONE) {
        return m->kind == MSG_STATION_REFUSED;
    }
    return m->op_done.reason != REASON_NONE ||
           (l->plan.request != BENCH_WRITE && strcmp(m->op_done.text, VALUE) != 0);
}

static void on_message(void *self, struct instant now, enum link, struct proc_id,
                       const struct msg *m)
{
    struct bench_load *l = self;

    struct request *r = request_answered_by(l, m);
    if (r == NULL) {
        return;
    }

    if (is_refusal(l, m)) {
        r->refused = true;
        l->result.refused++;
        l->poll_us = min(l->poll_us, now.us + RETRY_US);
    } else {
        r->counter = 0;
        l->took_us[l->result.done++] = now.us - r->due_us;
        l->result.ended_us = now.us;
        send_due(l, now.us);
    }
}

static void on_up(void *self, struct instant, enum link link, struct proc_id peer)
{
    struct bench_load *l = self;
    if (link == l->link && proc_id_eq(peer, l->plan.node)) {
        l->up = true;
        resend(l, true);
    }
}

static void on_down(void *self, struct instant, enum link link, struct proc_id peer, enum reason)
{
    struct bench_load *l = self;
    if (link == l->link && proc_id_eq(peer, l->plan.node)) {
        l->up = false;
    }
}

static struct instant on_deadline(const void *self)
{
    const struct bench_load *l = self;
    return instant_min((struct instant){next_due(l)}, (struct instant){l->poll_us});
}

static void on_tick(void *self, struct instant now)
{
    struct bench_load *l = self;
    if (now.us >= l->poll_us) {
        l->poll_us = now.us + POLL_US;
        resend(l, false);
    }

    send_due(l, now.us);
    if (tick_interrupted() || now.us - l->result.ended_us > SILENCE_US) {
        driver_stop(l->driver);
    }
}

static struct bench_load *replace(const struct bench_site *site, struct proc_id proc,
                                  enum link link, uint32_t clients)
{
    const struct cluster *c = &site->cluster;
    const char *name = topology_name(&c->topology, proc);
    struct bench_load *l = memory_new(1, sizeof *l);
    (void)bench_site_signal(site, proc, SIGTERM);
    bench_site_gone(site, proc);

    workdir_path(c, l->state, sizeof l->state, "proc/%s", name);
    workdir_path(c, l->keys_dir, sizeof l->keys_dir, "keys");
    const struct driver_config config = {.topology = &c->topology,
                                         .self = proc,
                                         .state_dir = l->state,
                                         .keys_dir = l->keys_dir,
                                         .block = c->block};
    const enum err err = driver_new(&config, &l->driver);
    if (err != ERR_OK) {
        exit(outcome_error(OUTCOME_IO, NULL, "cannot take the place of the %s: %s", name,
                           err_text(err)));
    }

    l->link = link;
    l->clients = clients;
    l->counter = COUNTER_FIRST;
    l->requests = memory_new(l->clients + 1, sizeof *l->requests);
    l->took_us = memory_new(BENCH_LOAD_MAX, sizeof *l->took_us);
    return l;
}

struct bench_load *bench_load_new(const struct bench_site *site)
{
    const struct topology *t = &site->cluster.topology;
    return replace(site, t->phones[0].fleet, LINK_STATION, t->phones_n);
}

struct bench_load *bench_load_new_readers(const struct bench_site *site)
{
    const uint64_t recorders = design_kind(&site->cluster.topology, PROC_RECORDER);
    return replace(site, proc_set_first(recorders), LINK_OPERATOR, MEMBER_READS_MAX);
}

void bench_load_free(struct bench_load **load)
{
    driver_free(&(*load)->driver);
    free((*load)->requests);
    free((*load)->took_us);
    free(*load);
    *load = NULL;
}

struct bench_load_result bench_load_run(struct bench_load *l, const struct bench_load_plan *plan)
{
    const struct world *w = driver_world(l->driver);
    const struct process process = {.self = l,
                                    .message = on_message,
                                    .link_up = on_up,
                                    .link_down = on_down,
                                    .deadline = on_deadline,
                                    .tick = on_tick};

    ASSERT(plan->clients <= l->clients);
    ASSERT(plan->count <= BENCH_LOAD_MAX);

    if (!proc_id_eq(plan->node, l->plan.node)) {
        if (proc_id_some(l->plan.node)) {
            w->connect(w->context, l->link, l->plan.node, false);
        }
        w->connect(w->context, l->link, plan->node, true);
        l->up = false;
    }

    l->plan = *plan;
    l->sent = 0;
    l->result = (struct bench_load_result){.ended_us = tick_now_us()};
    err_ignore(driver_run(l->driver, &process), "a client has nothing stored");

    const uint32_t n = l->result.done;
    if (n < l->plan.count) {
        if (tick_interrupted()) {
            exit(outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted"));
        }
        exit(outcome_error(OUTCOME_TIMEOUT, "try again on an idle machine",
                           "after %u requests no more were answered", n));
    }

    percentile_sort(l->took_us, n);
    l->result.p50_us = percentile_of(l->took_us, n, 50);
    l->result.p99_us = percentile_of(l->took_us, n, 99);
    l->result.max_us = l->took_us[n - 1];
    return l->result;
}
