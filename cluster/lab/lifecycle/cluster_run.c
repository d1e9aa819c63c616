#include "cluster/lab/lifecycle/cluster_run.h"

#include "cluster/lab/breaking/admission.h"
#include "cluster/lab/breaking/degrade.h"
#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/breaking/former_members.h"
#include "cluster/lab/breaking/lapses.h"
#include "cluster/lab/breaking/leftovers.h"
#include "cluster/lab/breaking/reconcile.h"
#include "cluster/lab/files/bundled_files.h"
#include "cluster/lab/host/address/sip_address.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/backend/privileges.h"
#include "cluster/lab/host/backend/rootless.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "cluster/lab/host/machine/firewall.h"
#include "cluster/lab/host/process/build_id.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/lab/host/workdir/cluster_lock.h"
#include "cluster/lab/host/workdir/disk_budget.h"
#include "cluster/lab/host/workdir/owner.h"
#include "cluster/lab/lifecycle/cluster_down.h"
#include "cluster/lab/lifecycle/evict.h"
#include "cluster/lab/lifecycle/startup.h"
#include "cluster/lab/lifecycle/stop_time.h"
#include "cluster/lab/serving/page_server.h"
#include "cluster/lab/state/stored_copy.h"
#include "cluster/lab/state/stored_state.h"
#include "cluster/lab/state/stored_undo.h"
#include "cluster/site/topology_notes.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/design.h"
#include "node/base/minmax.h"
#include "node/base/name.h"
#include "node/base/nearest.h"
#include "node/base/proc_set.h"
#include "node/runtime/cti_password.h"
#include "node/runtime/os/loop.h"
#include "node/runtime/zmq/curve_keys.h"

#include <errno.h>
#include <jansson.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define WAIT_MS        60000
#define POLL_MS        20
#define ACTIVE_WAIT_MS 10000
#define SURVEY_MS      500
#define NODE_ROOM_MIB  24 /* three segments of its log, which libraft allocates in advance */
#define MORE_ROOM_MIB  16 /* the initial size of all other files */

int cluster_run_topology(const char *name, char *ret_path, size_t size)
{
    if (bundled_files_find("topologies", name, ret_path, size)) {
        return OUTCOME_DONE;
    }

    struct bundled_files files;
    struct nearest near = nearest_to(name);
    bundled_files_offer("topologies", &files, &near);
    char examples[BUNDLED_FILES_MAX * (NAME_LEN + 2) + 32] = "";
    if (nearest_likely(&near) != NULL) {
        text_add(examples, sizeof examples, "; the nearest bundled example is '%s'", near.best);
    } else {
        for (uint32_t i = 0; i < files.n; i++) {
            text_add(examples, sizeof examples, "%s%s",
                     i == 0 ? "; the bundled examples are " : ", ", files.names[i]);
        }
    }

    char next[ADVICE_MAX] = "rehome topology new";
    if (name[0] != '\0' && name[0] != '-') {
        (void)advice_add(next, sizeof next, name);
    }
    return outcome_error(OUTCOME_CONFIG, next, "there is no topology file '%s'%s", name, examples);
}

/* -- Waiting. -- */

/* Fail if a daemon has exited, and print the end of its log. */
static int check_none_exited(const struct cluster *c)
{
    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const char *name = c->topology.procs[i].name;
        if (proc_ended(c, name)) {
            return proc_report_exit(c, name, "rehome up");
        }
    }
    return OUTCOME_DONE;
}

static int check_interrupt(void)
{
    return tick_interrupted() ? outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted")
                              : OUTCOME_DONE;
}

/* A vote must be on disk within the election timeout. The profile `slow` has a long one, unless the
 * topology sets its own. */
static int report_no_leader(const struct cluster *c, int64_t waited_s)
{
    const struct topology_timers *timers = &c->topology.timers;
    struct topology_timers profile = *timers;
    err_ignore(topology_profile(timers->profile, &profile), "the topology has been checked");

    const char *next = "run the same command with --profile slow";
    if (strcmp(timers->profile, "slow") == 0 ||
        timers->raft_election.us != profile.raft_election.us) {
        next = "raise raft.election_timeout in the topology";
    }

    const char *cause = backend_of(c)->away
                            ? "a firewall keeps the nodes apart, or their disks or links are"
                            : "the disk under REHOME_HOME, or the machine, is";
    return outcome_error(
        OUTCOME_TIMEOUT, next,
        "not healthy after %lld s: the nodes elect no lasting Raft leader, so no "
        "phone can register; probably %s too slow for the election timeout of %lld ms",
        (long long)waited_s, cause, (long long)duration_to_ms(timers->raft_election));
}

static int check_firewalls(const struct cluster *c, const struct cluster_status *s)
{
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        if (s->procs[id.v - 1].state == CLUSTER_STATUS_HUNG) {
            TRY(firewall_check(c, id));
        }
    }
    return OUTCOME_DONE;
}

/* `s` is room for the surveys. */
static int poll_until_healthy(struct operator_client *o, const struct cluster *c,
                              struct startup *progress, struct cluster_status *s)
{
    const int64_t timeout_ms = max(duration_to_ms(c->topology.timers.live_bound), WAIT_MS);
    const int64_t until = tick_now_us() + timeout_ms * 1000;
    char why[CLUSTER_STATUS_WHY_LEN] = "";
    uint32_t led = 0;
    for (uint32_t surveys = 1;; surveys++) {
        status_poll_run(o, c, SURVEY_MS, s);
        led += proc_id_some(s->leader) && s->procs[s->leader.v - 1].node.lease;

        /* Do not list all devices while phones still register: that would slow the leader. */
        const bool registering = s->phones_registered < s->phones && s->preserved == 0;
        if (registering) {
            snprintf(why, sizeof why, "%u of %u phones are registered", s->phones_registered,
                     s->phones);
        }
        startup_print(progress, &c->topology, s);
        TRY(check_interrupt());

        struct cluster_status_homes homes;
        if (!registering && status_poll_homes(o, c, s, &homes) == ERR_OK &&
            cluster_status_healthy(s, &c->topology, &homes, why)) {
            startup_end(progress, &c->topology, s);
            return check_interrupt(); /* printing those lines may have raised SIGPIPE */
        }

        TRY(check_none_exited(c));
        if (tick_now_us() > until) {
            TRY(check_firewalls(c, s));
            if (led * 2 < surveys) {
                return report_no_leader(c, timeout_ms / 1000);
            }
            return outcome_error(OUTCOME_TIMEOUT, NULL, "not healthy after %lld s: %s",
                                 (long long)timeout_ms / 1000,
                                 why[0] != '\0' ? why : "no leader answers");
        }
        tick_sleep_ms(POLL_MS);
    }
}

int cluster_run_wait_healthy(struct operator_client *o, const struct cluster *c, int64_t began_us,
                             bool quiet)
{
    struct startup progress = {.began_us = began_us, .quiet = quiet};
    struct cluster_status *s = memory_new(1, sizeof *s);
    const int code = poll_until_healthy(o, c, &progress, s);
    free(s);
    return code;
}

/* -- Starting. -- */

/* `admitted`: the processes whose lost disks were known when the start was admitted. */
static int start_kind(const struct cluster *c, enum proc_kind kind, enum side side,
                      uint64_t admitted)
{
    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const struct topology_proc *p = &c->topology.procs[i];
        if (p->kind != kind || (side != SIDE_NONE && p->side != side)) {
            continue;
        }

        TRY(check_interrupt());
        if (kind == PROC_RECORDER && !backend_of(c)->away && !proc_exists(kind)) {
            continue; /* the cluster works without a recorder */
        }

        const struct proc_id id = {(uint16_t)(i + 1)};
        TRY(proc_start_unmarked(c, id, proc_set_has(admitted, id) ? NULL : admission_of_start));
    }
    return OUTCOME_DONE;
}

/* Whether a PG side A is active. If none can become active, because each is wired to a spare, it is
 * enough that every member has its lease. */
static bool is_ready_for_b(const struct topology *t, const struct cluster_status *s)
{
    bool can = false;
    bool active = false;
    bool serve = true;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(t, id);
        can = can || (p->kind == PROC_PG && p->side == SIDE_A &&
                      !cluster_status_spare(s, t, p->ctimanager_node));
        active = active || s->procs[id.v - 1].pg.active;
        serve = serve && (p->kind != PROC_NODE || cluster_status_spare(s, t, id) ||
                          s->procs[id.v - 1].node.lease);
    }

    return can ? active : serve;
}

/* Wait for is_ready_for_b before side B and the phones are started. A timeout is not an error. */
static int wait_active(struct operator_client *o, const struct cluster *c)
{
    int64_t until = tick_now_us() + (int64_t)ACTIVE_WAIT_MS * 1000 * slowdown_of(&c->topology);
    struct cluster_status *s = memory_new(1, sizeof *s);
    int code = OUTCOME_DONE;
    bool active = false;
    while (!active && code == OUTCOME_DONE && tick_now_us() < until) {
        status_poll_run(o, c, SURVEY_MS, s);
        active = is_ready_for_b(&c->topology, s);

        code = check_none_exited(c);
        if (code == OUTCOME_DONE) {
            code = check_interrupt();
        }
        if (!active && code == OUTCOME_DONE) {
            tick_sleep_ms(POLL_MS);
        }
    }

    free(s);
    return code;
}

/* Only now are all machines known to answer, and an edit may have changed the processes. */
static int settle_folders(const struct cluster *c, uint64_t *ret_lost)
{
    struct disk_plan *plan = disk_plan_new(c, true);
    int code = admission_of_all(c, plan);
    if (code == OUTCOME_DONE) {
        code = disk_loss_settle(c, plan);
    }

    *ret_lost = plan->lost;
    free(plan);
    return code;
}

static int start_all(struct operator_client *o, const struct cluster *c, bool wait)
{
    static const struct {
        enum proc_kind kind;
        enum side side;
    } order[] = {{PROC_ICM, SIDE_NONE},     {PROC_PG, SIDE_A},         {PROC_PG, SIDE_B},
                 {PROC_ADMIN, SIDE_NONE},   {PROC_DESKTOP, SIDE_NONE}, {PROC_FLEET, SIDE_NONE},
                 {PROC_RECORDER, SIDE_NONE}};

    uint64_t lost = 0;
    TRY(settle_folders(c, &lost));
    TRY(start_kind(c, PROC_NODE, SIDE_NONE, lost));
    for (size_t i = 0; i < sizeof order / sizeof order[0]; i++) {
        if (order[i].kind == PROC_PG && order[i].side == SIDE_B && wait) {
            TRY(wait_active(o, c));
        }
        TRY(start_kind(c, order[i].kind, order[i].side, lost));
    }
    return OUTCOME_DONE;
}

static void read_old_block(struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "cluster.json");
    json_t *root = json_load_file(path, 0, NULL);
    const char *block = json_string_value(json_object_get(root, "block"));
    snprintf(c->block, sizeof c->block, "%s", block != NULL ? block : "");
    json_decref(root);
}

/* Check that the daemons are built, before any file is created. */
static int check_programs(const struct topology *t)
{
    for (uint32_t i = 0; i < t->procs_n; i++) {
        enum proc_kind kind = t->procs[i].kind;
        if (kind != PROC_RECORDER && !proc_exists(kind)) {
            return outcome_error(OUTCOME_UNREACHABLE, "build it, or say where it is in REHOME_BIN",
                                 "the program %s is not beside this one", proc_program(kind));
        }
    }
    return OUTCOME_DONE;
}

static int check_place(const struct cluster_run_options *options, const struct backend *b)
{
    const struct backend_place *place = &options->place;
    const char *option = NULL;
    if (place->ssh_config != NULL) {
        option = "--ssh-config";
    } else if (place->prefix != NULL) {
        option = "--prefix";
    } else if (place->power != NULL) {
        option = "--power";
    } else if (options->evict) {
        option = "--evict";
    }

    if (option != NULL && !b->away) {
        return outcome_error(OUTCOME_USAGE, "--backend ssh", "%s applies to remote machines",
                             option);
    }
    return OUTCOME_DONE;
}

/* The topology that a cluster is started with. */
struct source {
    char given[WORKDIR_PATH_MAX]; /* may be a link; a file of devices lies beside this path */
    char path[PATH_MAX];          /* absolute */
    char *text;                   /* with the changes from the options applied */
    size_t length;
    bool inherits; /* the cluster has the state of an earlier life */
};

static int read_topology(const struct cluster_run_options *options,
                         const struct topology *kept_or_null, struct cluster *c, struct source *ret)
{
    struct topology_change change = options->change;
    change.name = options->cluster;
    change.name_is_folder = true;
    change.kept = kept_or_null;

    char *text = NULL;
    if (topology_file_prepare(ret->given, &change, stderr, &c->topology, &text, &ret->length) !=
        ERR_OK) {
        return OUTCOME_CONFIG;
    }

    free(ret->text);
    ret->text = memory_more(text, ret->length + 1, 1);
    ret->text[ret->length] = '\0';
    return OUTCOME_DONE;
}

/* Read and check the options and the topology. No file is created. The caller frees `ret->text`,
 * also after an error. */
static int read_all(const struct workdir *h, const struct cluster_run_options *options,
                    struct cluster *c, struct source *ret)
{
    const struct backend *backend = NULL;
    TRY(backend_named(options->backend, &backend));
    TRY(check_place(options, backend));
    if (options->page != NULL && options->page->power_hints != NULL && !backend->away) {
        return outcome_error(OUTCOME_USAGE, "--backend ssh",
                             "--power-hints applies to remote machines");
    }

    if (options->page != NULL) {
        TRY(address_check(options->page));
    }

    const char *why = options->cluster != NULL ? name_folder_problem(options->cluster) : NULL;
    if (why != NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome up --cluster site-1",
                             "the name of the cluster %s", why);
    }

    const char *meant = backend_topology(backend, options->topology);
    TRY(cluster_run_topology(meant != NULL ? meant : "default", ret->given, sizeof ret->given));

    topology_deinit(&c->topology);
    memset(c, 0, sizeof *c);
    TRY(read_topology(options, NULL, c, ret));
    if (realpath(ret->given, ret->path) == NULL) {
        return outcome_error(OUTCOME_CONFIG, NULL, "%s: %s", ret->given, strerror(errno));
    }

    c->workdir = *h;
    snprintf(c->name, sizeof c->name, "%s", c->topology.name);
    snprintf(c->folder, sizeof c->folder, "%.*s/clusters/%s", WORKDIR_PATH_MAX / 2 + 8, h->root,
             c->name);
    snprintf(c->backend, sizeof c->backend, "%s", backend->word);
    snprintf(c->again, sizeof c->again, "%s",
             options->again != NULL ? options->again : "rehome up");
    TRY(context_start(c, options->starter));

    c->disks = options->disks;
    if (options->lan != NULL) {
        TRY(sip_address_choose_lan(c, options->lan));
    }

    const char *instead = options->instead != NULL ? options->instead : "rehome up --backend local";
    if (c->disks && !backend->away) {
        TRY(privileges_check_disks(c, instead));
    }
    if (!backend->away) {
        TRY(check_programs(&c->topology));
    }
    return backend->permitted(instead);
}

static uint32_t room_mib(const struct topology *t)
{
    uint32_t mib = MORE_ROOM_MIB;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        if (t->procs[i].kind == PROC_NODE) {
            mib += NODE_ROOM_MIB;
        }
    }
    return mib;
}

/* If the previous run of the cluster did not end with `down`, a clock may still be skewed or a disk
 * mounted. An interrupted `up` may have left parts of the network. */
static int clear_last_life(const struct cluster *last)
{
    TRY(rootless_join(last));
    if (last->up) {
        degrade_clear(last);
        TRY(cluster_down_disks(last, "unmount"));
    }
    return cluster_down_hosts(last, false);
}

static int admit_kept(const struct cluster *last)
{
    struct disk_plan *plan = disk_plan_new(last, true);
    int code = admission_of_all(last, plan);
    if (code == OUTCOME_DONE && plan->restored != 0) {
        code = stored_copy_go_back(last);
    }
    free(plan);
    return code;
}

static int follow_kept(const struct cluster_run_options *options, const struct cluster *last,
                       struct cluster *c, struct source *source)
{
    TRY(clear_last_life(last));
    TRY(admit_kept(last));

    /* Only the first reading told which cluster the file means. Now its phones keep their names. */
    TRY(read_topology(options, &last->topology, c, source));

    const struct stored_edit edit = {.last = last,
                                     .topology = &c->topology,
                                     .text = source->text,
                                     .up = options->bare != NULL ? options->bare : "rehome up",
                                     .changes = options->changes,
                                     .quiet = options->quiet};
    return stored_state_follow(&edit);
}

/* The same command starts another cluster if the `name` in its file has changed. */
static void note_new_name(const struct cluster_run_options *options, const struct cluster *c)
{
    char old[NAME_LEN];
    if (!options->quiet && options->changes != NULL &&
        workdir_started_by(&c->workdir, c->again, old) && strcmp(old, c->name) != 0) {
        outcome_progress(
            "the cluster '%s' is new and starts empty; the state of '%s' stays under that name",
            c->name, old);
    }
}

/* Take over what an earlier life of the cluster has left, if there was one. */
static int inherit(const struct cluster_run_options *options, struct cluster *c,
                   struct source *source)
{
    struct cluster *last = NULL;
    TRY(stored_state_load(c, &last));
    if (last == NULL) {
        note_new_name(options, c);
        return backend_remove_all(c, false);
    }

    const int code = follow_kept(options, last, c, source);
    source->inherits = true;
    stored_state_free(&last);
    return code;
}

/* Whoever reaches a CTI Server sees every call, so only the loopback may go without a password. */
static int check_cti_password(const struct cluster *c)
{
    if (!c->topology.cti.on || !cti_password_needed(c->block) ||
        c->topology.cti.password[0] != '\0') {
        return OUTCOME_DONE;
    }

    char password[CTI_PASSWORD_LEN], keys[WORKDIR_PATH_MAX], file[WORKDIR_PATH_MAX];
    workdir_path(c, keys, sizeof keys, "keys");
    workdir_path(c, file, sizeof file, "keys/" CTI_PASSWORD_FILE);
    if (access(file, F_OK) == 0 && cti_password_load(keys, password) == ERR_OK &&
        password[0] != '\0') {
        return OUTCOME_DONE;
    }

    return outcome_error(OUTCOME_CONFIG, "write `cti_server: {password: ...}` in the topology",
                         "the CTI Server would listen on %s.0/24, where it needs a password",
                         c->block);
}

/* Create the cluster's folder with every file that the daemons read. The caller closes `*ret_fd`,
 * which reserves the address block, also after an error. */
static int prepare(const struct cluster_run_options *options, struct cluster *c,
                   struct source *source, int *ret_fd)
{
    char path[WORKDIR_PATH_MAX];
    struct backend_place place = options->place;
    place.topology = source->path;

    if (workdir_running(&c->workdir, c->name)) {
        return outcome_error(OUTCOME_EXISTS, "rehome status      rehome down",
                             "cluster '%s' is up already", c->name);
    }

    owner_keep(c->folder);
    TRY(workdir_room(c->folder, room_mib(&c->topology)));

    /* Whatever can be refused comes before the edit of a kept cluster. */
    TRY(stored_state_check_readable(c));
    read_old_block(c);
    TRY(backend_of(c)->reserve(c, &place, ret_fd));
    TRY(sip_address_check_ports(c));
    TRY(check_cti_password(c));
    TRY(address_reserve(c, options->page));

    TRY(inherit(options, c, source));
    if (backend_of(c)->remember != NULL) {
        TRY(backend_of(c)->remember(c, &place));
    }

    workdir_path(c, path, sizeof path, "topology.yaml");
    if (workdir_write(path, source->text, source->length) != ERR_OK) {
        return outcome_errno(OUTCOME_EXISTS, errno, "cannot write %s", path);
    }
    workdir_path(c, path, sizeof path, "keys");
    enum err err = curve_keys_make(path, &c->topology); /* it prints the file and the cause */
    if (err != ERR_OK) {
        return outcome_error(err == ERR_CORRUPT ? OUTCOME_DATA : OUTCOME_EXISTS, NULL,
                             "cannot make keys in %s", path);
    }

    snprintf(c->build, sizeof c->build, "%s", build_id_text());
    c->began_us = tick_now_us();
    c->wall_us = c->began_us + loop_wall_offset_us();
    c->clock = loop_clock();
    c->started_hash = c->topology.hash;
    TRY(address_prepare(c, options->page));
    return workdir_save(c, true);
}

/* The recorder normally serves the live page. For a cluster on other machines, a server on this
 * machine does. */
static bool has_local_page_server(const struct cluster_run_options *options,
                                  const struct cluster *c)
{
    return backend_of(c)->away && options->page != NULL;
}

/* The caller closes `*ret_operator`, also after an error. */
static int start_processes(const struct cluster_run_options *options, struct cluster *c,
                           bool inherits, int64_t began_us, struct operator_client **ret_operator)
{
    if (options->evict) {
        TRY(evict_others(c));
    }
    TRY(backend_of(c)->make(c));
    TRY(reconcile_clear(c, proc_set_all(&c->topology)));

    if (has_local_page_server(options, c)) {
        TRY(page_server_begin_life(c));
    }
    TRY(disk_budget_begin_life(c, options->budget_bytes));

    TRY(operator_open(c, ret_operator));
    TRY(start_all(*ret_operator, c, options->wait));
    if (options->wait) {
        TRY(cluster_run_wait_healthy(*ret_operator, c, began_us, options->quiet));
    }
    if (options->wait && inherits) {
        const int members = former_members_restore(*ret_operator, c, proc_set_all(&c->topology));
        const int keys = leftovers_delete_keys(*ret_operator, c);
        err_ignore(members == OUTCOME_DONE && keys == OUTCOME_DONE ? ERR_OK : ERR_IO,
                   "it was printed, and the cluster works all the same");
    }

    /* Its first events are the proof that a process had a disk (disk_witness.h). */
    TRY(backend_fetch(c, false));
    disk_loss_note_starts(c, proc_set_all(&c->topology));
    return OUTCOME_DONE;
}

static int start_prepared(const struct cluster_run_options *options, struct cluster *c,
                          bool inherits, int64_t began_us)
{
    /* Left by a previous run of the cluster that did not end with `down`. */
    cluster_down_forget_pids(c);
    faults_print_lasting(c);
    faults_forget(c);
    lapses_forget(c);
    stop_time_forget(c);

    struct operator_client *o = NULL;
    int code = start_processes(options, c, inherits, began_us, &o);
    operator_close(&o);
    if (code == OUTCOME_DONE && has_local_page_server(options, c)) {
        code = page_server_start(c);
    }

    if (code != OUTCOME_DONE && cluster_down(c, false) != OUTCOME_DONE) {
        outcome_done("rehome down", "What was still started may not have been stopped.");
    }
    return code;
}

/* Call with the cluster's lock. */
static int prepare_and_start(const struct cluster_run_options *options, struct cluster *c,
                             struct source *source, int64_t began_us)
{
    int block = -1;
    int code = prepare(options, c, source, &block);
    if (code == OUTCOME_DONE) {
        code = start_prepared(options, c, source->inherits, began_us);
    } else {
        cluster_lock_remove_if_alone(c);
    }

    char undo[ADVICE_MAX];
    if (code != OUTCOME_DONE && stored_undo_find(c, undo)) {
        outcome_done(undo, "The topology was still changed.");
    }

    if (block >= 0) {
        close(block);
    }
    return code;
}

int cluster_run_up(const struct workdir *h, const struct cluster_run_options *options,
                   struct cluster *ret)
{
    struct source source = {.text = NULL};
    int64_t began_us = tick_now_us();
    int code = read_all(h, options, ret, &source);
    if (code == OUTCOME_DONE && !options->quiet) {
        topology_notes_settings(&ret->topology, stderr);
    }
    if (code == OUTCOME_DONE) {
        workdir_sweep(h);
        code = cluster_lock_take_to_start(ret);
    }

    if (code == OUTCOME_DONE) {
        tick_catch_interrupts();
        code = prepare_and_start(options, ret, &source, began_us);
        cluster_lock_release();
    }

    free(source.text);
    return code;
}
