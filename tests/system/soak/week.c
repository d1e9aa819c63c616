/* week TOPOLOGY HOURS SEED: one cluster in virtual time, with calls all the time and a round of
 * chaos at each full hour. Each hour is judged and then trimmed, as the disk budget does it
 * (ADR 0038). The faults of the second half end no process. An hour that does not pass is kept as a
 * run. It exits with 1 at the first thing that is wrong, which includes:
 *
 * - The heap's lowest value rises by 512 kB from the third quarter to the last. The history and the
 *   call records do not count.
 * - Calls, legs, queues or outboxes are not empty after a round, or the slots in use keep rising.
 * - A call has the wrong day, or repeats a key.
 * - A limit was not passed. Every six hours, eight counters are set to just below their wrap, and
 *   the clocks begin shortly before 32 bits of milliseconds wrap.
 *
 * The site is small and has the profile `slow`, because heartbeats take most of the time. */
#include "tests/system/soak/week.h"

#include "cluster/chaos/random/chaos_draw.h"
#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/scenario_sim.h"
#include "cluster/chaos/scenario/scenario_file.h"
#include "cluster/chaos/scenario/scenario_frame.h"
#include "cluster/judge/judgement/judged.h"
#include "cluster/judge/pieces/carried_events.h"
#include "cluster/judge/pieces/trimmed_findings.h"
#include "cluster/judge/store/save.h"
#include "cluster/lab/operator/call_traffic.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define MINUTE_US INT64_C(60000000)
#define HOUR_US   (60 * MINUTE_US)
#define DAY_US    (24 * HOUR_US)
/* After 348 days of uptime, 32 bits of milliseconds wrap 41 minutes before a midnight. */
#define WRAP_US (7 * (INT64_C(1000) << 32))

#define HOURS_MIN    4
#define CHAOS_US     (8 * MINUTE_US)
#define CHAOS_FAULTS 12
#define LIMITS_EVERY 6          /* hours */
#define KEYS_MAX     (1u << 22) /* of the router, in the longest run */

struct week {
    const char *site;
    uint32_t hours;
    uint64_t seed;
    struct scenario_sim *sim;
    struct sim_world *world;
    const struct topology *topology;
    struct trimmed *trimmed;
    uint32_t passed[CHECK_RESULTS_MAX]; /* in how many hours each check passed */
    struct check_result last[CHECK_RESULTS_MAX];
    size_t results_n;
    uint32_t days, last_day, keys;
};

#define REQUIRE(condition, ...)             \
    do {                                    \
        if (!(condition)) {                 \
            printf("FAILED: " __VA_ARGS__); \
            putchar('\n');                  \
            exit(1);                        \
        }                                   \
    } while (0)

static const char *stamp_of(int64_t true_us)
{
    static char stamp[TRIMMED_STAMP_LEN];
    return trimmed_stamp(SIM_CLOCK_WALL_US + true_us, stamp);
}

static uint64_t counted(const struct week *w, enum event_kind kind)
{
    return sim_world_recording(w->world)->counts[kind];
}

/* -- Playing. -- */

/* A restart hides a leak, so the second half has only faults that end no process. */
static uint32_t kinds_of(const struct week *w, uint32_t hour)
{
    uint32_t kinds = chaos_draw_kinds(w->topology, false);
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        const struct fault_row *row = fault_row(k);
        const bool may_end = row->life == FAULT_LIFE_ENDS || row->target == FAULT_TARGET_DISK ||
                             row->target == FAULT_TARGET_MEMBERS || k == FAULT_STARVE_MEMORY;
        if (hour >= w->hours / 2 && may_end && row->target != FAULT_TARGET_SERVICE) {
            kinds &= ~CHAOS_DRAW_KIND(k);
        }
    }
    return kinds;
}

/* A round ends when all faults are healed, all calls are over and all records are delivered. */
static void play_chaos(struct week *w, uint32_t hour)
{
    const struct chaos_options options = {.topology = w->topology,
                                          .site = w->site,
                                          .kinds = kinds_of(w, hour),
                                          .duration_us = CHAOS_US,
                                          .faults = CHAOS_FAULTS};
    struct scenario *s = chaos_draw(&options, w->seed * WEEK_HOURS_MAX + hour);
    struct scenario_phases *phases = scenario_sim_phases(w->sim);
    scenario_phases_free(phases);
    phases->state.played_n = 0;

    const int code = scenario_phases_run(phases, s, s->triggers);
    REQUIRE(code == OUTCOME_DONE && json_array_size(phases->failed) == 0, "chaos until %s: %s",
            stamp_of(sim_world_now(w->world)), json_dumps(phases->failed, 0));
    scenario_file_free(&s);
}

static void play_hour(struct week *w, uint32_t hour)
{
    const struct scenario_step_state *state = &scenario_sim_phases(w->sim)->state;
    const int64_t full_us = (sim_world_now(w->world) / HOUR_US + 1) * HOUR_US;
    const bool near_limits = hour % LIMITS_EVERY == 1;
    if (near_limits) {
        week_limits_approach(w->world);
    }

    REQUIRE(call_traffic_set(state->client, state->cluster, true) == OUTCOME_DONE, "no traffic");
    sim_world_run(w->world, full_us - CHAOS_US / 2);
    if (near_limits) {
        week_limits_note(w->world);
    }
    play_chaos(w, hour);

    /* SIP phones come back at their own pace. */
    sim_world_run(w->world, sim_world_now(w->world) + 4 * MINUTE_US);
}

/* -- Judging. -- */

static uint32_t day_of(int64_t true_us)
{
    return (uint32_t)((SIM_CLOCK_WALL_US + true_us) / DAY_US);
}

/* No judge compares the router's keys of different hours. */
static void check_router_key(struct week *w, const struct history_row *row)
{
    static struct {
        uint64_t key;
        int64_t at_us;
    } seen[KEYS_MAX];

    /* The router's clock may be an hour wrong, and a row is dated at the end of its call. */
    REQUIRE(row->day >= day_of(row->at_us - HOUR_US - 10 * MINUTE_US) &&
                row->day <= day_of(row->at_us + HOUR_US),
            "a call of %s has RouterCallKeyDay %u", stamp_of(row->at_us), row->day);
    w->days += row->day > w->last_day;
    w->last_day = max(w->last_day, row->day);

    const uint64_t key = (uint64_t)row->day << 32 | row->router_key;
    size_t i = (row->router_key + row->day * UINT64_C(40009)) % KEYS_MAX;
    while (seen[i].key != 0 && seen[i].key != key) {
        i = (i + 1) % KEYS_MAX;
    }
    if (seen[i].key == 0) {
        seen[i].key = key;
        seen[i].at_us = row->at_us;
        REQUIRE(++w->keys < KEYS_MAX, "too many calls for this program");
    }
    REQUIRE(imaxabs(row->at_us - seen[i].at_us) < 15 * MINUTE_US,
            "a call of %s repeats RouterCallKey %u", stamp_of(row->at_us), row->router_key);
}

/* What `rehome check` would read of a cluster that was trimmed an hour ago. */
static enum err load_hour(struct week *w, const struct history *h, struct runfile *part)
{
    if (w->trimmed->trims > 0) {
        TRY(trimmed_keep(part, w->trimmed));
    }
    TRY(save_part(part, h, SIM_CLOCK_WALL_US));
    TRY(load_begin_at(part, w->trimmed->began_us));
    return load_end_at(part, sim_world_now(w->world));
}

static void keep_hour(struct week *w, const struct history *h)
{
    char folder[] = "/tmp/rehome-week.XXXXXX", path[sizeof folder + sizeof RUNFILE_NAME];
    struct runfile *file = NULL;
    REQUIRE(mkdtemp(folder) != NULL, "no folder for the run");
    snprintf(path, sizeof path, "%s/" RUNFILE_NAME, folder);

    REQUIRE(runfile_open(path, w->topology, &file) == ERR_OK &&
                sqlite3_exec(runfile_db(file), "BEGIN", NULL, NULL, NULL) == SQLITE_OK &&
                load_hour(w, h, file) == ERR_OK && runfile_topology_keep(file, w->site) == ERR_OK &&
                sqlite3_exec(runfile_db(file), "COMMIT", NULL, NULL, NULL) == SQLITE_OK,
            "cannot write %s", path);
    runfile_free(&file);
    printf("next:  ./rehome events --run %s\n", folder);
}

static void judge_hour(struct week *w, const struct history *h)
{
    static struct judged j;
    struct runfile *part = NULL;
    enum err err = runfile_open(":memory:", w->topology, &part);
    if (err == ERR_OK) {
        err = load_hour(w, h, part);
    }
    if (err == ERR_OK) {
        err = judged_make_by(part, w->topology, NULL, PIECE_PLAN_WHOLE, &j);
    }
    REQUIRE(err == ERR_OK, "the hour cannot be judged: %s", err_text(err));

    w->results_n = j.results_n;
    for (size_t i = 0; i < j.results_n; i++) {
        const struct check_result *r = &j.results[i];
        w->last[i] = *r;
        w->passed[i] += r->verdict == VERDICT_PASS;
        if (r->verdict == j.verdict && r->verdict != VERDICT_PASS) {
            printf("%s  %s  %s\n", check_verdict_text(r->verdict), r->id, r->observed);
        }
    }
    if (j.verdict != VERDICT_PASS) {
        keep_hour(w, h);
    }
    REQUIRE(j.verdict == VERDICT_PASS, "the hour until %s", stamp_of(sim_world_now(w->world)));

    struct check_result sip;
    REQUIRE(sim_phones_judge(sim_world_phones(w->world), &j.run.history, &sip), "no SIP phones");
    REQUIRE(sip.verdict == VERDICT_PASS, "%s: %s", stamp_of(sim_world_now(w->world)), sip.observed);

    judged_free(&j);
    runfile_free(&part);
}

/* A failure ends the run, so there are no findings to keep. */
static void trim_hour(struct week *w, const struct history *h)
{
    struct trimmed *t = w->trimmed;
    const int64_t margin_us = trimmed_findings_margin_us(w->topology);
    t->trims++;
    t->cut_us = sim_world_now(w->world) - 2 * margin_us;
    t->cut_wall_us = SIM_CLOCK_WALL_US + t->cut_us;
    t->judged_us = t->cut_us + margin_us;

    t->carried = memory_more(t->carried, t->carried_n + h->events_n, sizeof *t->carried);
    for (size_t i = 0; i < h->events_n && h->events[i].at.us < t->cut_us; i++) {
        struct event *e = &t->carried[t->carried_n++];
        *e = h->events[i];
        e->wall_us = SIM_CLOCK_WALL_US + e->at.us; /* as save_part dates the others */
    }
    t->carried_n = carried_events_choose(t->carried, t->carried_n);
    t->carried = memory_more(t->carried, t->carried_n, sizeof *t->carried);

    sim_world_forget(w->world, t->cut_us);
}

static void end_hour(struct week *w, uint32_t hour)
{
    struct history h;
    struct history_row *rows = NULL;
    sim_world_history(w->world, &h, &rows);
    for (size_t i = 0; i < h.rows_n; i++) {
        rows[i].skew_us = 0; /* an hour selects its records by their dates */
    }

    for (size_t i = 0; i < h.rows_n; i++) {
        if (rows[i].router_key != 0) {
            check_router_key(w, &rows[i]);
        }
    }
    judge_hour(w, &h);

    const char *table = week_gauges_not_empty(hour);
    if (table != NULL) {
        keep_hour(w, &h);
    }
    REQUIRE(table == NULL, "%s are left at %s", table, stamp_of(sim_world_now(w->world)));

    trim_hour(w, &h);
    free(rows);
}

static uint64_t faults_made(const struct week *w)
{
    uint64_t n = 0;
    for (enum fault_kind k = FAULT_NONE + 1; k < FAULT_COUNT; k++) {
        n += sim_world_fired(w->world, k);
    }
    return n;
}

static void show_hour(const struct week *w, int64_t heap_bytes)
{
    printf("%s %7" PRIu64 " %7" PRIu64 " %9u %10" PRIu64 " %11" PRIu64 " %10" PRIu64
           " %8zu %8" PRId64 "\n",
           stamp_of(sim_world_now(w->world)), faults_made(w), counted(w, EVENT_PROCESS_START),
           w->keys, sim_phones_counted(sim_world_phones(w->world)).talked,
           counted(w, EVENT_CLIENT_SENT), sim_world_recording(w->world)->total,
           w->trimmed->carried_n, heap_bytes / 1000);
    fflush(stdout);
}

static void play(struct week *w)
{
    printf("%-20s %7s %7s %9s %10s %11s %10s %8s %8s\n", "UNTIL", "FAULTS", "STARTS", "ROUTED",
           "SIP-CALLS", "CTI-EVENTS", "EVENTS", "CARRIED", "HEAP-KB");

    for (uint32_t hour = 0; hour < w->hours; hour++) {
        const uint64_t keys = w->keys, sent = counted(w, EVENT_CLIENT_SENT);
        const uint64_t talked = sim_phones_counted(sim_world_phones(w->world)).talked;
        const uint64_t starts = counted(w, EVENT_PROCESS_START);

        play_hour(w, hour);
        const int64_t heap_bytes = week_gauges_read(w->world, hour);
        end_hour(w, hour);
        if ((hour + 1) % max(w->hours / 14, 1u) == 0) {
            show_hour(w, heap_bytes);
        }

        REQUIRE(w->keys > keys && counted(w, EVENT_CLIENT_SENT) > sent &&
                    sim_phones_counted(sim_world_phones(w->world)).talked > talked,
                "an hour had no routed call, no CTI event or no SIP call");
        REQUIRE(hour < w->hours / 2 || counted(w, EVENT_PROCESS_START) == starts,
                "a process was restarted in the second half");
    }
}

static bool conclude(const struct week *w)
{
    const uint32_t midnights = day_of(sim_world_now(w->world)) - day_of(w->trimmed->began_us);
    printf("\nhours in which a check passed; none failed:");
    for (size_t i = 0; i < w->results_n; i++) {
        printf("%s%s %u", i % 8 == 0 ? "\n  " : ", ", w->last[i].id, w->passed[i]);
    }
    printf("\nmidnights: %u; values of RouterCallKeyDay: %u\n", midnights, w->days);
    REQUIRE(midnights > 0 && w->days > midnights, "a day has no RouterCallKeyDay of its own");

    const bool passed = week_limits_judge();
    const bool flat = week_gauges_judge(w->hours);
    printf("\n%u hours: %s\n", w->hours, passed && flat ? "passed" : "FAILED");
    return passed && flat;
}

int main(int argc, char **argv)
{
    static struct week w;
    const long hours = argc == 4 ? strtol(argv[2], NULL, 10) : 0;
    if (hours < HOURS_MIN || hours > WEEK_HOURS_MAX) {
        fprintf(stderr, "usage: week TOPOLOGY HOURS SEED, with %d to %d hours\n", HOURS_MIN,
                WEEK_HOURS_MAX);
        return 64;
    }
    w.site = argv[1];
    w.hours = (uint32_t)hours;
    w.seed = strtoull(argv[3], NULL, 10);

    /* The first scenario only waits until the cluster is healthy. */
    struct scenario *start = scenario_frame_chaos();
    struct scenario given = *start;
    given.when_count = given.then_count = given.finally_count = 0;
    given.lookups = 1;

    /* The uptimes of the processes differ by up to an hour, and all wrap in the first two hours. */
    const int64_t begin_us = WRAP_US / HOUR_US * HOUR_US - HOUR_US;
    const struct scenario_sim_options options = {.scenario = &given,
                                                 .trigger = given.triggers,
                                                 .topology = w.site,
                                                 .seed = w.seed,
                                                 .begin_us = begin_us,
                                                 .quiet = true};
    REQUIRE(scenario_sim_open(&options, &w.sim) == OUTCOME_DONE, "the cluster does not start");
    w.world = scenario_sim_world(w.sim);
    w.topology = sim_world_topology(w.world);
    w.trimmed = trimmed_new();
    w.trimmed->began_us = begin_us;

    play(&w);
    const bool good = conclude(&w);

    trimmed_free(&w.trimmed);
    scenario_sim_close(&w.sim);
    scenario_file_free(&start);
    return good ? 0 : 1;
}
