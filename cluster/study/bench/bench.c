#include "cluster/study/bench/bench.h"

#include "cluster/judge/store/runfile.h"
#include "cluster/lab/breaking/admission.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/operator/tail.h"
#include "cluster/study/bench/bench_load.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/percentile.h"

#include <signal.h>

#define NODES   BENCH_SITE_NODES
#define WARM_UP 20 /* requests before the measurement starts */
/* Events per registration: owner_changed on each node, and register_acked. */
#define EVENTS_PER_WRITE (NODES + 1)
#define SUB1             ((struct proc_id){2})
#define SUB2             ((struct proc_id){3})

static json_int_t per_s(uint64_t n, int64_t us)
{
    return (json_int_t)(n * 1000000 / (uint64_t)max(us, 1));
}

static json_int_t ms_of(int64_t us)
{
    return (us + 500) / 1000;
}

/* Make `count` registrations; returns the time of the last acknowledgement. */
static int64_t register_some(struct bench_load *load, struct proc_id node, uint32_t clients,
                             uint32_t count)
{
    return bench_load_run(
               load, &(struct bench_load_plan){.node = node, .clients = clients, .count = count})
        .ended_us;
}

/* -- As many requests as are answered. -- */

/* `what` names the requests, in the sentence and in the keys. */
static json_t *measure_rate(struct bench_site *site, const struct bench_options *o,
                            enum bench_request request, const char *what,
                            char ret_words[BENCH_WORDS_LEN])
{
    const struct proc_id node =
        o->at_follower ? bench_site_follower(site, 0) : bench_site_leader(site);
    const bool reads = request != BENCH_REGISTER;
    struct bench_load *load = reads ? bench_load_new_readers(site) : bench_load_new(site);

    struct bench_load_plan plan = {.node = node, .clients = 1, .count = WARM_UP};
    if (reads) {
        plan.request = BENCH_WRITE;
        (void)bench_load_run(load, &plan);
    }
    plan.request = request;
    (void)bench_load_run(load, &plan);

    plan.clients = o->clients;
    plan.per_s = o->per_s;
    plan.count = o->count;
    plan.for_us = (int64_t)o->duration_ms * 1000;
    const struct bench_load_result r = bench_load_run(load, &plan);
    const json_int_t rate = per_s(r.done, r.ended_us - r.began_us);
    bench_load_free(&load);

    snprintf(ret_words, BENCH_WORDS_LEN,
             "%lld %s a second, %u at a time, at %s; latency p50 %.2f ms, p99 %.2f ms", rate, what,
             o->clients, o->at_follower ? "a follower" : "the leader", (double)r.p50_us / 1000,
             (double)r.p99_us / 1000);
    return json_pack(
        "{s:i, s:s, s:i, s:i, s:I, s+:I, s:{s:I, s:I, s:I}}", "clients", (int)o->clients, "at",
        o->at_follower ? "follower" : "leader", what, (int)r.done, "refused", (int)r.refused,
        "duration_ms", ms_of(r.ended_us - r.began_us), what, "_per_s", rate, "latency_us", "p50",
        (json_int_t)r.p50_us, "p99", (json_int_t)r.p99_us, "max", (json_int_t)r.max_us);
}

json_t *bench_registrations(const struct bench_options *o, char ret_words[BENCH_WORDS_LEN])
{
    struct bench_site *site =
        bench_site_up(&(struct bench_site_size){.nodes = o->nodes, .phones = o->clients});
    return measure_rate(site, o, BENCH_REGISTER, "registrations", ret_words);
}

json_t *bench_reads(const struct bench_options *o, char ret_words[BENCH_WORDS_LEN])
{
    struct bench_site *site = bench_site_up(&(struct bench_site_size){
        .nodes = o->nodes, .phones = 1, .recorder = true, .reads_by_entry = o->by_entry});
    json_t *figures =
        measure_rate(site, o, o->local ? BENCH_READ_LOCAL : BENCH_READ, "reads", ret_words);

    if (o->local) {
        text_add(ret_words, BENCH_WORDS_LEN, "; they are local, and can be stale");
    } else {
        text_add(ret_words, BENCH_WORDS_LEN, "; they are linearizable, by %s",
                 o->by_entry ? "an entry" : "ReadIndex");
    }
    return figures;
}

/* -- The leader fails. -- */

/* Kill or stop the leader, then restore it. Returns the time from the signal to the next
 * acknowledged registration. */
static int64_t fail_over(struct bench_site *site, struct bench_load *load, uint32_t round,
                         bool hang)
{
    const struct proc_id leader = site->cluster_status.leader;
    const struct proc_id node = bench_site_follower(site, round);
    (void)register_some(load, node, 1, WARM_UP);

    const int64_t failed_us = bench_site_signal(site, leader, hang ? SIGSTOP : SIGKILL);
    const int64_t gap_us = register_some(load, node, 1, 1) - failed_us;

    if (hang) {
        (void)bench_site_signal(site, leader, SIGCONT);
    } else {
        bench_site_gone(site, leader);
        outcome_need(proc_start(&site->cluster, leader, admission_of_start));
    }
    bench_site_await(site, bench_site_steady, "the old leader follows");
    return gap_us;
}

json_t *bench_failover(const struct bench_options *o, char ret_words[BENCH_WORDS_LEN])
{
    struct bench_site *site =
        bench_site_up(&(struct bench_site_size){.nodes = o->nodes, .phones = 1});
    struct bench_load *load = bench_load_new(site);
    int64_t gaps_us[BENCH_ROUNDS_MAX] = {0};
    for (uint32_t i = 0; i < o->rounds; i++) {
        gaps_us[i] = fail_over(site, load, i, o->hang);
    }
    bench_load_free(&load);

    percentile_sort(gaps_us, o->rounds);
    const json_int_t min_ms = ms_of(gaps_us[0]);
    const json_int_t p50 = ms_of(percentile_of(gaps_us, o->rounds, 50));
    const json_int_t max_ms = ms_of(gaps_us[o->rounds - 1]);

    snprintf(ret_words, BENCH_WORDS_LEN,
             "%lld ms from a leader that %s to the next commit (median of %u; %lld to %lld ms)",
             p50, o->hang ? "hangs" : "is killed", o->rounds, min_ms, max_ms);
    return json_pack("{s:i, s:s, s:{s:I, s:I, s:I}}", "rounds", (int)o->rounds, "how",
                     o->hang ? "hang" : "crash", "commit_gap_ms", "min", min_ms, "p50", p50, "max",
                     max_ms);
}

/* -- The subscriber with all phones fails. -- */

/* Whether sub1 is down, every phone is registered elsewhere, and any PG is active through sub2. */
static bool has_moved(const struct bench_site *site)
{
    const struct topology *t = &site->cluster.topology;
    const struct cluster_status *s = &site->cluster_status;

    uint32_t served = 0;
    for (uint32_t i = 0; i < NODES; i++) {
        served += s->procs[i].node.phones;
    }
    const bool phones_moved = s->procs[SUB1.v - 1].state == CLUSTER_STATUS_DOWN &&
                              served == t->phones_n && s->phones_registered == served;
    if (!phones_moved) {
        return false;
    }
    if (t->agents_n == 0) {
        return true;
    }

    const struct proc_id side = cluster_status_active(s, t, t->agents[0].pair);
    return proc_id_some(side) && proc_id_eq(topology_proc_of(t, side)->ctimanager_node, SUB2);
}

/* Record the time of the last event of each kind. */
static void note_last(void *context, const struct event *e, const char *)
{
    int64_t *last_us = context;
    last_us[e->kind] = e->at.us;
}

static int64_t largest_node_kib(const struct bench_site *site)
{
    uint64_t kib = 0;
    for (uint32_t i = 0; i < NODES; i++) {
        kib = max(kib, site->cluster_status.procs[i].node.rss_kib);
    }
    return (int64_t)kib;
}

json_t *bench_rehome(const struct bench_options *o, char ret_words[BENCH_WORDS_LEN])
{
    /* A site with one phone gives the baseline for the memory per device. */
    const int64_t empty_kib = largest_node_kib(
        bench_site_up(&(struct bench_site_size){.phones = 1, .agents = o->agents > 0}));
    struct bench_site *site =
        bench_site_up(&(struct bench_site_size){.phones = o->phones, .agents = o->agents});

    const int64_t failed_us = bench_site_signal(site, SUB1, SIGKILL);
    bench_site_await(site, has_moved, "all phones have moved");

    int64_t last_us[EVENT_COUNT] = {0};
    struct tail *tail = tail_new(&site->cluster, failed_us);
    tail_read(tail, note_last, last_us);
    tail_free(&tail);

    const json_int_t moved = ms_of(last_us[EVENT_REGISTERED] - failed_us);
    const json_int_t active = ms_of(last_us[EVENT_PG_ACTIVE] - failed_us);
    const json_int_t kib = largest_node_kib(site);
    const json_int_t bytes = max(kib - empty_kib, 0) * 1024 / o->phones;

    snprintf(ret_words, BENCH_WORDS_LEN,
             "%u phones: up in %lld ms, and all re-homed %lld ms after SIGKILL; a node takes %lld "
             "bytes a device",
             o->phones, ms_of(site->up_us), moved, bytes);
    if (active >= 0) {
        text_add(ret_words, BENCH_WORDS_LEN,
                 "; with %u agents the other PG side is active after %lld ms", o->agents, active);
    }
    return json_pack("{s:i, s:i, s:I, s:I, s:o?, s:I, s:I}", "phones", (int)o->phones, "agents",
                     (int)o->agents, "up_ms", ms_of(site->up_us), "last_rehome_ms", moved,
                     "pg_active_ms", active >= 0 ? json_integer(active) : NULL, "node_rss_kib", kib,
                     "bytes_per_device", bytes);
}

/* -- Events reach the run file. -- */

static int64_t events_wanted;

static int64_t recorded(const struct bench_site *site)
{
    char path[WORKDIR_PATH_MAX];
    struct runfile *run = NULL;
    sqlite3_stmt *query = NULL;
    int64_t n = 0;
    workdir_path(&site->cluster, path, sizeof path, "proc/recorder/" RUNFILE_NAME);

    if (runfile_open_read_only(path, &run) == ERR_OK &&
        sqlite3_prepare_v2(runfile_db(run), "SELECT max(id) FROM event", -1, &query, NULL) ==
            SQLITE_OK &&
        sqlite3_step(query) == SQLITE_ROW) {
        n = sqlite3_column_int64(query, 0);
    }

    sqlite3_finalize(query);
    runfile_free(&run);
    return n;
}

static bool has_recorded(const struct bench_site *site)
{
    return recorded(site) >= events_wanted;
}

json_t *bench_events(const struct bench_options *o, char ret_words[BENCH_WORDS_LEN])
{
    struct bench_site *site =
        bench_site_up(&(struct bench_site_size){.phones = o->clients, .recorder = true});
    struct bench_load *load = bench_load_new(site);

    const int64_t before = recorded(site);
    const int64_t began_us = tick_now_us();
    (void)register_some(load, site->cluster_status.leader, o->clients, o->count);
    bench_load_free(&load);

    events_wanted = before + (int64_t)o->count * EVENTS_PER_WRITE;
    bench_site_await(site, has_recorded, "all events are recorded");
    const json_int_t n = recorded(site) - before;
    const json_int_t took_us = tick_now_us() - began_us;

    snprintf(ret_words, BENCH_WORDS_LEN,
             "%lld events a second from the nodes into the run file (%lld in %lld ms)",
             per_s((uint64_t)n, took_us), n, ms_of(took_us));
    return json_pack("{s:I, s:I, s:I}", "events", n, "duration_ms", ms_of(took_us), "events_per_s",
                     per_s((uint64_t)n, took_us));
}

/* -- All nodes start again. -- */

json_t *bench_restart(const struct bench_options *o, char ret_words[BENCH_WORDS_LEN])
{
    const struct bench_site *site = bench_site_up(&(struct bench_site_size){.phones = o->phones});
    struct bench_load *load = bench_load_new(site);
    const struct bench_load_result r =
        bench_load_run(load, &(struct bench_load_plan){.node = site->cluster_status.leader,
                                                       .clients = min(o->clients, o->phones),
                                                       .count = o->count});

    for (struct proc_id id = {1}; id.v <= NODES; id.v++) {
        (void)bench_site_signal(site, id, SIGKILL);
        bench_site_gone(site, id);
    }

    const int64_t began_us = tick_now_us();
    for (struct proc_id id = {1}; id.v <= NODES; id.v++) {
        outcome_need(proc_start(&site->cluster, id, admission_of_start));
    }
    const json_int_t took =
        ms_of(register_some(load, bench_site_follower(site, 0), 1, 1) - began_us);
    bench_load_free(&load);

    snprintf(ret_words, BENCH_WORDS_LEN,
             "%lld ms from the start of all nodes to the next registration, with %u phones and "
             "after %u registrations",
             took, o->phones, r.done);
    return json_pack("{s:i, s:i, s:I, s:I}", "phones", (int)o->phones, "registrations", (int)r.done,
                     "slowest_registration_ms", ms_of(r.max_us), "serving_ms", took);
}
