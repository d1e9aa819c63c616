#include "cluster/study/bench/bench_load.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/percentile.h"
#include "node/base/proc_set.h"
#include "node/base/workload_key.h"
#include "node/process/generator.h"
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
/* The id of a reader's request is its number times this, plus its slot. */
#define ID_SLOTS MEMBER_READS_MAX

struct bench_load {
    struct driver *driver;
    char state[WORKDIR_PATH_MAX], keys_dir[WORKDIR_PATH_MAX];
    struct bench_load_plan plan;
    struct bench_load_result result;
    bool up;
    enum link link;
    struct generator generator;
    struct generator_operation
        *slots; /* a phone's slot is one less than the number of its device */
    uint32_t slots_n;
    bool has_begun;
    int64_t poll_us; /* when to check for the end of the run */
    int64_t *took_us;
    struct msg out;
};

static void make_registration(struct bench_load *l, struct generator_request r)
{
    l->out.kind = MSG_STATION_REGISTER;
    l->out.correlation = r.slot + 1;
    l->out.station_register =
        (struct msg_station_register){.device = {r.slot + 1}, .counter = r.number};
}

static void make_command(struct bench_load *l, struct generator_request r)
{
    const uint64_t id = r.number * ID_SLOTS + r.slot;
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

static void send_request(void *self, struct instant, struct proc_id node,
                         struct generator_request r)
{
    struct bench_load *l = self;
    if (l->plan.request == BENCH_REGISTER) {
        make_registration(l, r);
    } else {
        make_command(l, r);
    }
    world_send(driver_world(l->driver), l->link, node, &l->out);
}

/* The request that a message answers. Its number is 0 if there is none. */
static struct generator_request request_answered_by(const struct msg *m)
{
    if (m->kind == MSG_STATION_REGISTERED) {
        return (struct generator_request){m->station_registered.device.v - 1,
                                          m->station_registered.counter};
    }
    if (m->kind == MSG_STATION_REFUSED) {
        return (struct generator_request){m->station_refused.device.v - 1,
                                          m->station_refused.counter};
    }
    if (m->kind == MSG_OP_DONE) {
        return (struct generator_request){m->op_done.id % ID_SLOTS, m->op_done.id / ID_SLOTS};
    }
    return (struct generator_request){0};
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

static void on_message(void *self, struct instant now, enum link, struct proc_id peer,
                       const struct msg *m)
{
    struct bench_load *l = self;
    const struct generator_request r = request_answered_by(m);
    if (r.number == 0 || !l->has_begun) {
        return;
    }

    struct duration waited;
    if (is_refusal(l, m)) {
        generator_fail(&l->generator, now, peer, r);
        l->result.refused++;
    } else if (generator_succeed(&l->generator, now, peer, r, &waited)) {
        l->took_us[l->result.done++] = waited.us;
        l->result.ended_us = now.us;
        l->poll_us = 0;
    }
}

static void set_link(struct bench_load *l, enum link link, struct proc_id peer, bool up)
{
    if (link == l->link && proc_id_eq(peer, l->plan.node)) {
        l->up = up;
        l->poll_us = 0;
        generator_disconnect(&l->generator, peer);
    }
}

static void on_up(void *self, struct instant, enum link link, struct proc_id peer)
{
    set_link(self, link, peer, true);
}

static void on_down(void *self, struct instant, enum link link, struct proc_id peer, enum reason)
{
    set_link(self, link, peer, false);
}

static struct instant on_deadline(const void *self)
{
    const struct bench_load *l = self;
    return instant_min(generator_deadline(&l->generator), (struct instant){l->poll_us});
}

/* The run's clock starts once the node is connected. */
static void begin(struct bench_load *l, struct instant now)
{
    l->has_begun = true;
    l->result.began_us = now.us;
    generator_begin(&l->generator, &(struct generator_config){.slots = l->slots,
                                                              .slots_n = l->slots_n,
                                                              .clients = l->plan.clients,
                                                              .rate = l->plan.per_s,
                                                              .count = l->plan.count,
                                                              .first = now,
                                                              .window = UINT32_MAX,
                                                              .rest = {RETRY_US},
                                                              .context = l,
                                                              .send = send_request});
}

static bool is_complete(const struct bench_load *l)
{
    return l->has_begun && generator_is_over(&l->generator);
}

static void on_tick(void *self, struct instant now)
{
    struct bench_load *l = self;
    l->poll_us = now.us + POLL_US;
    if (l->up && !l->has_begun) {
        begin(l, now);
    }
    if (l->has_begun && l->plan.for_us != 0 && now.us - l->result.began_us >= l->plan.for_us) {
        generator_stop(&l->generator, now);
    }

    (void)generator_tick(&l->generator, now, l->up ? proc_set_of(l->plan.node) : 0);
    if (is_complete(l) || tick_interrupted() || now.us - l->result.ended_us > SILENCE_US) {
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
    err_ignore(driver_be_punctual(l->driver), "requests then leave up to a millisecond late");

    l->link = link;
    l->generator.number = COUNTER_FIRST;
    l->slots_n = clients;
    l->slots = memory_new(clients, sizeof *l->slots);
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
    free((*load)->slots);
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

    ASSERT(plan->clients <= l->slots_n);
    ASSERT(plan->count > 0 && plan->count <= BENCH_LOAD_MAX);

    if (!proc_id_eq(plan->node, l->plan.node)) {
        if (proc_id_some(l->plan.node)) {
            w->connect(w->context, l->link, l->plan.node, false);
        }
        w->connect(w->context, l->link, plan->node, true);
        l->up = false;
    }

    l->plan = *plan;
    l->has_begun = false;
    l->poll_us = 0;
    l->result = (struct bench_load_result){.ended_us = tick_now_us()};
    err_ignore(driver_run(l->driver, &process), "a client has nothing stored");

    const uint32_t n = l->result.done;
    if (!is_complete(l)) {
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
