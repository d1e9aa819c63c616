/* The CTI Server under load, with our own clients. All figures but the processor's come from the
 * events of the PG sides and the clients, which share this machine's clock. */
#include "cluster/lab/operator/tail.h"
#include "cluster/study/bench/bench.h"
#include "cluster/study/bench/bench_site.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/percentile.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define WATCHERS    5 /* all-events clients; the desktops' numbers follow theirs */
#define CALLS_PER_S 15
#define SAMPLES_MAX 1000000
#define READ_MS     200

static struct seen {
    struct tail *tail;
    uint32_t agents;
    struct proc_id side;                  /* at which sessions are counted */
    bool working[AGENTS_MAX + 1];         /* by phone: its agent has been ready */
    bool open[WATCHERS + AGENTS_MAX + 1]; /* by client */
    int64_t changed_us[AGENTS_MAX + 1];   /* by phone: the side's last change of the agent */
    uint32_t working_n, open_n, calls;
    int64_t active_us, last_open_us;
    int64_t *samples_us; /* NULL: latencies are not kept now */
    int64_t until_us;    /* the end of the measurement */
    uint32_t samples_n;
} seen;

static void note_session(const struct event *e)
{
    const bool open = e->value2 != 0 && proc_id_eq(e->peer, seen.side);
    if (e->value < 1 || e->value > WATCHERS + seen.agents || open == seen.open[e->value]) {
        return;
    }

    seen.open[e->value] = open;
    seen.open_n = open ? seen.open_n + 1 : seen.open_n - 1;
    if (open) {
        seen.last_open_us = e->at.us;
    }
}

static void note_agent(const struct event *e)
{
    seen.changed_us[e->device.v] = e->at.us;
    seen.calls += e->value2 == AGENT_STATE_RESERVED && e->at.us < seen.until_us;

    if (e->value2 == AGENT_STATE_READY && !seen.working[e->device.v]) {
        seen.working[e->device.v] = true;
        seen.working_n++;
    }
}

static void note_knowledge(const struct event *e)
{
    const bool is_news = e->value <= WATCHERS && strcmp(e->text, "AGENT_STATE_EVENT") == 0;
    if (is_news && seen.samples_us != NULL && e->at.us < seen.until_us &&
        seen.samples_n < SAMPLES_MAX) {
        seen.samples_us[seen.samples_n++] = e->at.us - seen.changed_us[e->device.v];
    }
}

static void note(void *, const struct event *e, const char *)
{
    const bool of_side = proc_id_eq(e->proc, seen.side);

    if (e->kind == EVENT_OWN_CLIENT_SESSION) {
        note_session(e);
    } else if (e->kind == EVENT_PG_ACTIVE && of_side) {
        seen.active_us = e->at.us;
    } else if (e->kind == EVENT_AGENT_STATE && of_side && e->device.v <= seen.agents) {
        note_agent(e);
    } else if (e->kind == EVENT_OWN_CLIENT_KNOWS && e->device.v <= seen.agents) {
        note_knowledge(e);
    }
}

static bool all_work(const struct bench_site *)
{
    tail_read(seen.tail, note, NULL);
    return seen.open_n == WATCHERS + seen.agents && seen.working_n == seen.agents;
}

/* The processor time of a process and its threads; 0 if it cannot be read. */
static int64_t cpu_us(int64_t pid)
{
    clockid_t clock = 0;
    struct timespec t = {0};
    if (clock_getcpuclockid((pid_t)pid, &clock) != 0 || clock_gettime(clock, &t) != 0) {
        return 0;
    }
    return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

struct load {
    json_int_t cpu_percent, calls, p50_us, p99_us;
};

static struct load measure_load(const struct bench_site *site, uint32_t duration_ms)
{
    const int64_t pid = (int64_t)site->cluster_status.procs[seen.side.v - 1].pid;
    const int64_t began_us = tick_now_us(), cpu_before_us = cpu_us(pid);
    tail_read(seen.tail, note, NULL);

    while (tick_now_us() - began_us < (int64_t)duration_ms * 1000 && !tick_interrupted()) {
        tick_sleep_ms(READ_MS);
    }
    const int64_t used_us = cpu_us(pid) - cpu_before_us, took_us = tick_now_us() - began_us;

    /* The side's file is read before the clients', so it lacks the causes of their newest events.
     * Only events from well before the reading are sampled. */
    seen.until_us = tick_now_us();
    tick_sleep_ms(READ_MS);

    seen.calls = 0;
    seen.samples_us = memory_new(SAMPLES_MAX, sizeof seen.samples_us[0]);
    tail_read(seen.tail, note, NULL);
    if (seen.samples_n == 0) {
        exit(outcome_error(OUTCOME_TIMEOUT, "rehome bench clients --duration 10s",
                           "no agent changed its state in that time"));
    }

    percentile_sort(seen.samples_us, seen.samples_n);
    const struct load load = {.cpu_percent = (used_us * 100 + took_us / 2) / took_us,
                              .calls = seen.calls,
                              .p50_us = percentile_of(seen.samples_us, seen.samples_n, 50),
                              .p99_us = percentile_of(seen.samples_us, seen.samples_n, 99)};
    free(seen.samples_us);
    seen.samples_us = NULL;
    return load;
}

/* Kill the active side. Returns the time from the other's activation to the last session there. */
static json_int_t switch_sides(struct bench_site *site)
{
    const struct topology *t = &site->cluster.topology;
    const struct proc_id a = topology_proc_named(t, "pga"), b = topology_proc_named(t, "pgb");
    (void)bench_site_signal(site, seen.side, SIGKILL);

    seen.side = proc_id_eq(seen.side, a) ? b : a;
    seen.open_n = 0;
    memset(seen.open, 0, sizeof seen.open);
    bench_site_await(site, all_work, "all clients are at the other side");
    return (seen.last_open_us - seen.active_us + 500) / 1000;
}

json_t *bench_clients(const struct bench_options *o, char ret_words[BENCH_WORDS_LEN])
{
    struct bench_site *site = bench_site_up(&(struct bench_site_size){.phones = o->agents,
                                                                      .agents = o->agents,
                                                                      .cti_clients = WATCHERS,
                                                                      .calls_per_s = CALLS_PER_S});
    const struct topology *t = &site->cluster.topology;

    seen.tail = tail_new(&site->cluster, 0);
    seen.agents = o->agents;
    seen.side = cluster_status_active(&site->cluster_status, t, t->agents[0].pair);
    bench_site_await(site, all_work, "all agents are logged in");

    const struct load load = measure_load(site, o->duration_ms);
    const json_int_t back_ms = switch_sides(site);
    tail_free(&seen.tail);

    snprintf(ret_words, BENCH_WORDS_LEN,
             "%u desktops, %d all-events clients and %lld calls: the active PG side takes %lld %% "
             "of a core; "
             "an event reaches a client in %.2f ms (p50), %.2f ms (p99); all sessions are open "
             "%lld ms after the other side became active",
             o->agents, WATCHERS, load.calls, load.cpu_percent, (double)load.p50_us / 1000,
             (double)load.p99_us / 1000, back_ms);
    return json_pack("{s:i, s:i, s:I, s:I, s:i, s:{s:I, s:I}, s:I}", "agents", (int)o->agents,
                     "all_events_clients", WATCHERS, "calls", load.calls, "pg_cpu_percent",
                     load.cpu_percent, "events", (int)seen.samples_n, "latency_us", "p50",
                     load.p50_us, "p99", load.p99_us, "sessions_back_ms", back_ms);
}
