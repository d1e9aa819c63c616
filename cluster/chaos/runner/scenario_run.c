#include "cluster/chaos/runner/scenario_run.h"

#include "cluster/chaos/runner/link_delay.h"
#include "cluster/chaos/runner/scenario_live.h"
#include "cluster/chaos/runner/scenario_phases.h"
#include "cluster/chaos/runner/scenario_record.h"
#include "cluster/chaos/runner/scenario_workload.h"
#include "cluster/chaos/scenario/scenario_setup.h"
#include "cluster/chaos/verdict/judge.h"
#include "cluster/chaos/verdict/process_logs.h"
#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/store/run_playing.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/lab/breaking/degrade.h"
#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/breaking/former_members.h"
#include "cluster/lab/breaking/leftovers.h"
#include "cluster/lab/breaking/narrate.h"
#include "cluster/lab/fault/network.h"
#include "cluster/lab/files/bundled_files.h"
#include "cluster/lab/files/out_file.h"
#include "cluster/lab/host/backend/privileges.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/workdir/context.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/lab/host/workdir/run_folder.h"
#include "cluster/lab/lifecycle/cluster_run.h"
#include "cluster/lab/operator/call_traffic.h"
#include "cluster/lab/operator/membership.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/config/topology_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define FLEET_STOP_MS  5000
#define LOOKUPS_MS     3000
#define CLUSTER_PREFIX "run-"

struct run {
    const struct scenario_run_options *options;
    const struct workdir *workdir;
    char folder[WORKDIR_PATH_MAX];
    char site_file[WORKDIR_PATH_MAX + NAME_LEN]; /* "": the scenario's `site` is not used */
    struct cluster cluster;
    struct operator_client *client;
    struct cluster_status cluster_status;
    struct scenario_live live;
    struct scenario_step_ops ops;
    struct scenario_phases phases;
    struct companions companions;
    bool undone;                /* it ended early, and has undone its faults */
    int64_t began_us, until_us; /* the period that is judged */
    int lock;                   /* descriptor of run.lock; -1: none */
};

void scenario_run_cluster(int pid, char ret[NAME_LEN])
{
    snprintf(ret, NAME_LEN, CLUSTER_PREFIX "%d", pid);
}

bool scenario_run_has_disks(const struct backend *b)
{
    if (geteuid() != 0) {
        return b == &backend_netns && privileges_obstacle(PRIVILEGES_DISKS) == NULL;
    }
    return access("/dev/fuse", W_OK) == 0 && network_permitted() == ERR_OK;
}

/* Refuse a run whose slow links this user cannot make, before it is played in vain. */
static int check_slow_links(const struct scenario_run_options *o, const char *instead)
{
    for (uint32_t i = 0; i < o->scenario->faults_count; i++) {
        if (o->scenario->faults[i].fault == FAULT_SLOW &&
            strcmp(o->backend, backend_netns.word) == 0) {
            return privileges_check(PRIVILEGES_SLOW, instead);
        }
    }
    return OUTCOME_DONE;
}

/* Whether the servers need disks of their own: for a disk fault, or, where possible, for a power
 * cut in a namespace, which would otherwise lose no unsynced data. */
static bool wants_disks(const struct scenario_run_options *o)
{
    bool disk = false;
    bool power = false;
    for (uint32_t i = 0; i < o->scenario->faults_count; i++) {
        disk = disk || fault_row(o->scenario->faults[i].fault)->place == FAULT_PLACE_DISKS;
        power = power || o->scenario->faults[i].fault == FAULT_POWER;
    }
    return disk || (power && strcmp(o->backend, backend_netns.word) == 0 &&
                    scenario_run_has_disks(&backend_netns));
}

/* Two runs in one cluster would each be judged by the other's faults. The lock also keeps `heal`
 * from ending the workload. */
static int take_lock(struct run *r)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(&r->cluster, path, sizeof path, LEFTOVERS_RUN_LOCK);
    r->lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (r->lock < 0) {
        return outcome_errno(OUTCOME_EXISTS, errno, "cannot write %s", path);
    }

    owner_inherit(path);
    if (flock(r->lock, LOCK_EX | LOCK_NB) != 0) {
        return outcome_error(OUTCOME_EXISTS, "wait for its verdict, or interrupt it",
                             "a scenario or chaos is already running in cluster '%s'",
                             r->cluster.name);
    }
    return OUTCOME_DONE;
}

/* A run without its load would pass, and prove nothing of what was asked. */
static int admit_on(const struct scenario *s, const struct topology *t)
{
    if (scenario_setup_of(s, t).has_load && design_kind(t, PROC_RECORDER) == 0) {
        return outcome_error(OUTCOME_CONFIG,
                             "add one under `recorders` in the topology, or take --backend sim",
                             "on real processes a recorder makes the load, and this site has none");
    }
    return scenario_setup_admit(s, t);
}

static int start_here(struct run *r)
{
    TRY(context_cluster(r->options->cluster, &r->cluster));
    if (!workdir_running(r->workdir, r->cluster.name)) {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome up", "cluster '%s' is down",
                             r->cluster.name);
    }
    TRY(take_lock(r)); /* scenario_run releases the lock and the client */

    /* The verdict needs the call records, so do not play a whole run in vain. */
    TRY(faults_check_readable(&r->cluster, design_kind(&r->cluster.topology, PROC_ICM)));
    TRY(operator_open(&r->cluster, &r->client));

    struct topology *now = memory_new(1, sizeof *now);
    membership_topology(r->client, &r->cluster, now);
    const int code = scenario_suits(r->options->scenario, now);
    free(now);
    TRY(code);

    const uint32_t asked = r->options->scenario->raft_batch;
    const uint32_t in_flight = topology_entries_in_flight(&r->cluster.topology.raft);
    if (asked != 0 && asked != in_flight) {
        outcome_progress(
            "raft_batch: %u has no effect: a running cluster keeps the raft.entries_in_flight "
            "of its topology, which is %u",
            asked, in_flight);
    }

    /* A step may bring back a node that is no member now, so this takes the whole site. */
    return admit_on(r->options->scenario, &r->cluster.topology);
}

/* Processes need a topology file, so the scenario's own cluster becomes one in the run's folder. */
static int write_site(struct run *r)
{
    struct out_file file;
    scenario_setup_write(out_file_begin(&file), r->options->scenario);
    snprintf(r->site_file, sizeof r->site_file, "%s/site.yaml", r->folder);
    return out_file_end(&file, r->site_file);
}

/* The file, or the name of the delivered topology, that the scenario is played on. */
static const char *topology_of(const struct run *r)
{
    if (r->options->topology != NULL) {
        return r->options->topology;
    }
    return r->site_file[0] != '\0' ? r->site_file : r->options->scenario->topology;
}

/* Refuse a run that cannot work before any process is started. */
static int admit(const struct scenario_run_options *o)
{
    struct topology *t = memory_new(1, sizeof *t);
    int code = scenario_setup_load(o->scenario, o->topology, o->profile, o->seed, t);
    if (code == OUTCOME_DONE) {
        code = admit_on(o->scenario, t);
    }

    topology_deinit(t);
    free(t);
    return code;
}

static int start(struct run *r)
{
    const struct scenario_run_options *o = r->options;
    if (o->here) {
        return start_here(r);
    }

    char name[NAME_LEN];
    char instead[ADVICE_MAX] = "rehome sim --seeds 1 --scenario";
    scenario_run_cluster((int)getpid(), name);
    if (o->word != NULL) {
        (void)advice_add(instead, sizeof instead, o->word);
    }

    if (o->topology != NULL) {
        TRY(scenario_suits_file(o->scenario, o->topology));
    } else if (scenario_has_own_cluster(o->scenario)) {
        TRY(write_site(r));
    }
    TRY(admit(o));

    struct cluster_run_options up = {.topology = topology_of(r),
                                     .instead =
                                         o->word != NULL ? instead : "rehome chaos --backend sim",
                                     .disks = wants_disks(o),
                                     .backend = o->backend,
                                     .place = o->place,
                                     .cluster = name,
                                     .wait = true,
                                     .quiet = o->quiet,
                                     .change = scenario_setup_change(o->scenario)};
    up.change.profile = o->profile;
    up.change.seed = o->seed;
    up.change.seed_set = o->seed_set;

    TRY(check_slow_links(o, up.instead));
    TRY(cluster_run_up(r->workdir, &up, &r->cluster));
    TRY(take_lock(r));
    return operator_open(&r->cluster, &r->client);
}

/* Order the recorders to make `per_s` registry lookups a second, for REG-3. If a recorder does not
 * answer, the run continues, and the verdict reports that there were no lookups. */
static void set_lookups(struct run *r, uint32_t per_s)
{
    const struct topology *t = &r->cluster.topology;
    struct msg *m = memory_new(1, sizeof *m);
    m->kind = MSG_OP_COMMAND;
    m->op_command.verb = OP_VERB_LOOKUPS;
    m->op_command.value = per_s;

    for (uint32_t i = 0; i < t->procs_n; i++) {
        struct proc_id id = {(uint16_t)(i + 1)};
        if (t->procs[i].kind == PROC_RECORDER &&
            operator_order_retrying(r->client, id, m, LOOKUPS_MS) != OUTCOME_DONE) {
            outcome_progress("%s looks nothing up: REG-3 is not judged", t->procs[i].name);
        }
    }
    free(m);
}

/* With --here the user may have switched the traffic off. A scenario needs the topology's traffic
 * and stops it near its end, so the traffic is switched on before and after the steps. */
static int start_traffic(struct run *r)
{
    if (!r->options->here) {
        return OUTCOME_DONE;
    }
    return call_traffic_set(r->client, &r->cluster, true);
}

static int start_companions(struct run *r)
{
    r->companions = (struct companions){.options = &r->options->companions,
                                        .cluster = &r->cluster,
                                        .client = r->client,
                                        .folder = r->folder,
                                        .quiet = r->options->quiet};
    return companions_start(&r->companions);
}

/* Note the faults that are in place before the run. */
static void note_faults(const struct cluster *c, struct scenario_phases *p)
{
    struct faults faults;
    (void)faults_read(c, &faults);

    for (uint32_t i = 0; i < faults.n; i++) {
        const struct fault *f = &faults.at[i];
        const struct fault_event fault = faults_describe(f);
        p->leftover =
            p->leftover || !fault_event_is_harmless(&c->topology, &fault, (struct proc_id){0});

        if (fault_row(f->kind)->life != FAULT_LIFE_RUNS || faults_is_cut(f)) {
            char text[FAULTS_TEXT_LEN];
            faults_text(&c->topology, f, text);
            snprintf(p->state.unhealed, sizeof p->state.unhealed, "%.190s", text);
        }
    }
    faults_free(&faults);
}

static int run_phases(struct run *r)
{
    r->ops = scenario_live(&r->live);
    r->phases.state = (struct scenario_step_state){.ops = &r->ops,
                                                   .cluster = &r->cluster,
                                                   .client = r->client,
                                                   .cluster_status = &r->cluster_status,
                                                   .here = r->options->here,
                                                   .quiet = r->options->quiet};
    r->phases.state.forward.unknown =
        r->options->here && scenario_write_is_used(r->options->scenario);
    r->phases.quiet = r->options->quiet;
    r->phases.began_us = r->began_us;
    note_faults(&r->cluster, &r->phases);
    r->live = (struct scenario_live){
        .cluster = &r->cluster, .client = r->client, .companions = &r->companions};

    int code = link_delay_make(r->options->scenario, &r->cluster);
    if (code == OUTCOME_DONE) {
        code = start_traffic(r);
    }
    if (code == OUTCOME_DONE) {
        code = start_companions(r);
    }
    if (code == OUTCOME_DONE) {
        code = scenario_phases_run(&r->phases, r->options->scenario, r->options->trigger);
    }

    if (r->phases.state.narrate != NULL) {
        narrate_end(r->phases.state.narrate);
    }

    if (companions_unstarted(&r->companions)) {
        code = companions_check_started(&r->companions);
    }
    return code;
}

/* The verdict is copied last and removed first, so a folder that has a verdict is complete. */
static const char *const results[] = {RUNFILE_NAME, RECORDING_REPORT, RECORDING_VERDICT};
#define RESULTS_N (sizeof results / sizeof results[0])

void scenario_run_withdraw(const char *folder)
{
    char path[PATH_MAX];
    for (size_t i = RESULTS_N; i-- > 0;) {
        snprintf(path, sizeof path, "%s/%s", folder, results[i]);
        (void)unlink(path);
    }
    process_logs_remove(folder);
}

/* Copy one file of a run. If the run has no such file, remove the copy from an earlier run. */
static int copy_one(const char *run_folder, const char *to_folder, const char *name)
{
    char from[PATH_MAX], to[PATH_MAX];
    snprintf(from, sizeof from, "%s/%s", run_folder, name);
    snprintf(to, sizeof to, "%s/%s", to_folder, name);
    if (access(from, F_OK) == 0) {
        return judge_copy(from, to);
    }

    (void)unlink(to);
    return OUTCOME_DONE;
}

int scenario_run_copy(const char *run_folder, const char *to_folder, json_t *verdict)
{
    static const char *const inputs[] = {SCENARIO_PLAYED, SCENARIO_PLAYED_ON};
    TRY(workdir_make_output(to_folder));
    for (size_t i = 0; i < sizeof inputs / sizeof inputs[0]; i++) {
        TRY(copy_one(run_folder, to_folder, inputs[i]));
    }
    for (uint32_t i = 0; i < COMPANIONS_LOGS; i++) {
        char log[NAME_LEN];
        TRY(copy_one(run_folder, to_folder, companions_log(i, log)));
    }
    TRY(process_logs_copy(run_folder, to_folder));
    for (size_t i = 0; i < RESULTS_N; i++) {
        TRY(copy_one(run_folder, to_folder, results[i]));
    }

    char path[PATH_MAX], whole[PATH_MAX];
    snprintf(path, sizeof path, "%s/" RECORDING_REPORT, to_folder);
    if (realpath(path, whole) != NULL) {
        json_object_set_new(verdict, "report", json_text_of(whole));
    }
    return OUTCOME_DONE;
}

int scenario_run_stop_fleets(const struct cluster *c)
{
    const struct topology *t = &c->topology;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        const char *name = t->procs[i].name;
        if (t->procs[i].kind == PROC_FLEET && proc_signal(c, name, SIGTERM, NULL) &&
            !proc_wait_gone(c, name, FLEET_STOP_MS)) {
            return outcome_error(OUTCOME_TIMEOUT, NULL, "%s does not end", name);
        }
    }
    return OUTCOME_DONE;
}

/* End the period that is judged. The servers run on while their logs are read one by one, so only
 * the time up to this moment is in all of them. */
static int end(struct run *r)
{
    if (!r->options->here) {
        TRY(scenario_run_stop_fleets(&r->cluster));
        r->until_us = judge_until(&r->cluster);
        return OUTCOME_DONE;
    }

    /* Fail if the cluster was taken down and up meanwhile: the events are of another run. */
    r->until_us = judge_until(&r->cluster);
    return workdir_check_still_up(&r->cluster);
}

/* The site's name in the topology file, or NULL. The cluster of a run is named run-PID instead. */
static const char *site_of(const struct run *r)
{
    static struct topology as_written;
    char path[BUNDLED_FILES_PATH_MAX];
    const struct scenario_run_options *o = r->options;
    const char *topology = topology_of(r);
    bool known = !o->here && bundled_files_find("topologies", topology, path, sizeof path) &&
                 topology_file_load(path, NULL, &as_written) == ERR_OK;
    return known ? as_written.name : NULL;
}

static int record(struct run *r)
{
    const struct scenario_run_options *o = r->options;
    json_t *steps = scenario_record_json(&r->phases, o->at_most);
    scenario_record_request(&r->phases, backend_of(&r->cluster)->word,
                            !o->here && o->topology == NULL && o->profile == NULL, steps);
    const struct runfile_scenario rehearsal = {
        .scenario = r->options->scenario->name,
        .title = r->options->scenario->title,
        .site = site_of(r),
        .steps = steps,
        .promises = r->options->scenario->promises,
        .promises_n = r->options->scenario->promises_count,
        .seed = r->options->word == NULL ? r->options->seed : r->cluster.topology.traffic.seed,
        .from_us = r->options->here ? r->began_us : 0,
        .delivered_us = r->phases.delivered_us};

    int code = judge_record(&r->cluster, r->folder, &rehearsal, r->until_us);
    if (code == OUTCOME_DONE) {
        code = scenario_record_keep(&r->phases, steps, r->folder);
    }
    json_decref(steps);
    return code;
}

static int judge(struct run *r, json_t **ret_verdict)
{
    char path[WORKDIR_PATH_MAX + 32];
    TRY(record(r));
    TRY(companions_judge(&r->companions));
    TRY(judge_recorded(&r->cluster, r->folder, ret_verdict));

    if (r->options->here && r->phases.unjudged && r->phases.state.played == NULL &&
        r->live.made.n == 0) {
        json_object_set_new(*ret_verdict, SCENARIO_RUN_UNPLAYED, json_true());
    }
    json_object_set_new(*ret_verdict, "trigger", json_string(r->options->trigger->name));
    json_object_set_new(*ret_verdict, "topology", json_text_of(topology_of(r)));
    json_object_set_new(*ret_verdict, "duration_ms",
                        json_integer((tick_now_us() - r->began_us) / 1000));
    snprintf(path, sizeof path, "%s/verdict.json", r->folder);
    if (!json_text_save(*ret_verdict, path)) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }

    if (r->options->report_folder != NULL) {
        TRY(scenario_run_copy(r->folder, r->options->report_folder, *ret_verdict));
    }
    return judge_outcome(*ret_verdict);
}

/* A run that does not reach its last step leaves the user's cluster as it found it. */
static void undo_own_faults(struct run *r)
{
    if (!r->options->here || r->undone) {
        return;
    }

    /* The faults ended with the cluster if that was taken down meanwhile. */
    char unsaid[1];
    outcome_capture(unsaid, sizeof unsaid);
    const bool gone = workdir_check_still_up(&r->cluster) != OUTCOME_DONE;
    outcome_capture(NULL, 0);

    r->undone = gone || scenario_live_undo_all(&r->live) == OUTCOME_DONE;
}

/* Run the steps, with registry lookups in the background, and end the period that is judged. */
static int play(struct run *r)
{
    TRY(leftovers_expect(&r->cluster));

    const struct scenario *s = r->options->scenario;
    const struct scenario_setup setup = scenario_setup_of(s, &r->cluster.topology);

    /* The workload uses the links of the lookups. */
    const bool has_workload = setup.writes > 0 || scenario_asks_workload(s);
    set_lookups(r, max(setup.lookups, has_workload ? 1u : 0u));

    const int code = run_phases(r);
    if (code == OUTCOME_INTERRUPTED) {
        tick_forget_interrupt();
    }
    if (code != OUTCOME_DONE || r->phases.unjudged) {
        undo_own_faults(r);
    } else {
        former_members_forget(&r->cluster, r->live.changed); /* the scenario has chosen these */
    }
    if (code == OUTCOME_DONE || r->options->here) {
        scenario_workload_await(&r->phases.state);
        set_lookups(r, 0);
    }

    const int restored = degrade_undo_delay(&r->cluster);
    TRY(code);
    TRY(restored);
    TRY(companions_stop(&r->companions));
    return end(r);
}

static void print_interrupted(const struct run *r)
{
    if (!r->options->here) {
        (void)outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted; the cluster is taken down");
    } else if (r->undone) {
        (void)outcome_error(OUTCOME_INTERRUPTED, NULL,
                            "interrupted; the faults of this run are undone");
    } else {
        (void)outcome_error(OUTCOME_INTERRUPTED, "rehome faults      rehome heal",
                            "interrupted; some faults of this run could not be undone");
    }
}

/* Take a private cluster down and free the run. Returns the error of taking it down, if any. */
static int clean_up(struct run *r)
{
    operator_close(&r->client);
    scenario_live_deinit(&r->live);
    narrate_free(&r->phases.state.narrate);

    int code = OUTCOME_DONE;
    if (!r->options->here && r->cluster.name[0] != '\0' && access(r->cluster.folder, F_OK) == 0) {
        code = cluster_down(&r->cluster, true);
    }

    if (r->lock >= 0) {
        close(r->lock);
    }
    scenario_phases_free(&r->phases);
    topology_deinit(&r->cluster.topology);
    free(r);
    return code;
}

static int make_folder(struct run *r)
{
    if (r->options->folder == NULL) {
        return run_folder_make(r->workdir, r->options->scenario->name, r->folder);
    }

    snprintf(r->folder, sizeof r->folder, "%s", r->options->folder);
    return workdir_make_folder(r->folder);
}

/* Tell the live page that the run is under way, and by which command. */
static int mark_playing(const struct run *r)
{
    const struct scenario_run_options *o = r->options;
    json_t *words = o->word != NULL
                        ? json_pack("[s, s, o]", "scenario", "run", json_text_of(o->word))
                        : json_pack("[s]", "chaos");
    if (o->here) {
        json_array_append_new(words, json_string("--here"));
    }

    return run_playing_begin(r->folder, json_pack("{s:o, s:o, s:o}", "cluster",
                                                  json_text_of(r->cluster.name), "scenario",
                                                  json_text_of(o->scenario->name), "words", words));
}

int scenario_run(const struct workdir *h, const struct scenario_run_options *options,
                 json_t **ret_verdict)
{
    struct run *r = memory_new(1, sizeof *r);
    r->options = options;
    r->workdir = h;
    r->lock = -1;
    r->began_us = tick_now_us();
    tick_catch_interrupts();

    int code = make_folder(r);
    if (code == OUTCOME_DONE) {
        code = start(r);
    }

    int calls = OUTCOME_DONE;
    int mark = -1;
    if (code == OUTCOME_DONE) {
        mark = mark_playing(r);
        code = play(r);
        calls = start_traffic(r); /* also after an error */
        leftovers_forget(&r->cluster);
    }

    bool recorded = code == OUTCOME_DONE;
    if (recorded) {
        code = judge(r, ret_verdict);
    }
    if (code == OUTCOME_DONE) {
        code = calls;
    }

    companions_deinit(&r->companions);
    if (code == OUTCOME_INTERRUPTED) {
        tick_forget_interrupt();
        undo_own_faults(r);
        print_interrupted(r);
        recorded = false; /* without the result of a --judge, it would be judged a pass */
    }

    run_playing_end(r->folder, mark);
    if (*ret_verdict != NULL && options->folder == NULL) {
        run_folder_point(h, r->folder);
    } else if (*ret_verdict == NULL && !recorded) {
        workdir_remove(r->folder); /* an unfinished run is not kept */
    }

    const int down = clean_up(r);
    return down != OUTCOME_DONE ? down : code;
}
