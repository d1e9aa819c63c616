#include "cluster/control/cluster/cluster_run.h"

#include "cluster/control/cluster/degrade.h"
#include "cluster/control/cluster/faults.h"
#include "cluster/control/cluster/startup.h"
#include "cluster/control/place/backend.h"
#include "cluster/control/place/delivered.h"
#include "cluster/control/place/owner.h"
#include "cluster/control/place/page_server.h"
#include "cluster/control/place/proc.h"
#include "cluster/control/place/script.h"
#include "cluster/control/place/slowdown.h"
#include "cluster/control/terminal/advice.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/text.h"
#include "cluster/control/terminal/tick.h"
#include "node/base/name.h"
#include "node/base/nearest.h"
#include "node/runtime/curve_keys.h"
#include "node/runtime/loop.h"

#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define WAIT_MS        60000
#define POLL_MS        20
#define STOP_WAIT_MS   3000
#define ACTIVE_WAIT_MS 10000
#define SURVEY_MS      500
#define NODE_ROOM_MIB  24 /* three segments of its log, which libraft allocates in advance */
#define MORE_ROOM_MIB  16 /* everything else, for a start */

int cluster_run_topology(const char *name, char *ret_path, size_t size)
{
    if (delivered_find("topologies", name, ret_path, size)) {
        return OUTCOME_DONE;
    }

    struct delivered files;
    struct nearest near = nearest_to(name);
    delivered_offer("topologies", &files, &near);
    char examples[DELIVERED_MAX * (NAME_LEN + 2) + 32] = "";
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

/* A daemon that died while it is waited for: say so, with the end of its log. */
static int look_for_dead(const struct cluster *c)
{
    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const char *name = c->topology.procs[i].name;
        if (proc_ended(c, name)) {
            return proc_complain(c, name, c->again[0] != '\0' ? c->again : "rehome up");
        }
    }
    return OUTCOME_DONE;
}

int cluster_run_wait_healthy(struct operator_desk *o, const struct cluster *c, int64_t began_us,
                             bool quiet)
{
    struct startup rise = {.began_us = began_us, .quiet = quiet};
    int64_t bound_ms = duration_to_ms(c->topology.timers.live_bound);
    int64_t timeout_ms = bound_ms > WAIT_MS ? bound_ms : WAIT_MS;
    int64_t until = tick_now_us() + timeout_ms * 1000;
    char why[SCENE_WHY_LEN] = "";
    struct scene *s = memory_new(1, sizeof *s);
    int code = OUTCOME_DONE;
    for (;;) {
        struct scene_homes homes;
        survey_take(o, c, SURVEY_MS, s);
        /* To list all devices would keep the leader from those that still register. */
        const bool rising = s->phones_registered < s->phones && s->preserved == 0;
        if (rising) {
            snprintf(why, sizeof why, "%u of %u phones are registered", s->phones_registered,
                     s->phones);
        }
        startup_tell(&rise, &c->topology, s);
        if (tick_interrupted()) {
            code = outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted");
            break;
        }
        if (!rising && survey_homes(o, c, s, &homes) == ERR_OK &&
            scene_healthy(s, &c->topology, &homes, why)) {
            startup_end(&rise, &c->topology, s);
            /* Whoever read that may be gone since the line before. */
            code = tick_interrupted() ? outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted")
                                      : OUTCOME_DONE;
            break;
        }
        code = look_for_dead(c);
        if (code == OUTCOME_DONE && tick_now_us() > until) {
            code = outcome_error(OUTCOME_TIMEOUT, "rehome status", "not healthy after %lld s: %s",
                                 (long long)timeout_ms / 1000,
                                 why[0] != '\0' ? why : "no leader answers");
        }
        if (code != OUTCOME_DONE) {
            break;
        }
        tick_sleep_ms(POLL_MS);
    }
    free(s);
    return code;
}

/* -- Up. -- */

static int start_kind(const struct cluster *c, enum proc_kind kind, enum side side)
{
    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const struct topology_proc *p = &c->topology.procs[i];
        if (p->kind != kind || (side != SIDE_NONE && p->side != side)) {
            continue;
        }
        if (tick_interrupted()) {
            return outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted");
        }
        if (kind == PROC_RECORDER && !backend_of(c)->away && !proc_exists(kind)) {
            continue; /* the cluster never needs it */
        }
        int code = proc_start(c, (struct proc_id){(uint16_t)(i + 1)});
        if (code != OUTCOME_DONE) {
            return code;
        }
    }
    return OUTCOME_DONE;
}

/* Side A is active; where none can be, all members serve. */
static bool is_ready_for_b(const struct topology *t, const struct scene *s)
{
    bool can = false, active = false, serve = true;
    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(t, id);
        can = can ||
              (p->kind == PROC_PG && p->side == SIDE_A && !scene_spare(s, t, p->ctimanager_node));
        active = active || s->procs[id.v - 1].pg.active;
        serve = serve &&
                (p->kind != PROC_NODE || scene_spare(s, t, id) || s->procs[id.v - 1].node.lease);
    }
    return can ? active : serve;
}

/* Side B and the phones come after that, or after a while. */
static int wait_active(struct operator_desk *o, const struct cluster *c)
{
    int64_t until = tick_now_us() + (int64_t)ACTIVE_WAIT_MS * 1000 * slowdown_of(&c->topology);
    struct scene *s = memory_new(1, sizeof *s);
    int code = OUTCOME_DONE;
    bool active = false;
    while (!active && code == OUTCOME_DONE && tick_now_us() < until) {
        survey_take(o, c, SURVEY_MS, s);
        active = is_ready_for_b(&c->topology, s);
        code = look_for_dead(c);
        if (code == OUTCOME_DONE && tick_interrupted()) {
            code = outcome_error(OUTCOME_INTERRUPTED, NULL, "interrupted");
        }
        if (!active && code == OUTCOME_DONE) {
            tick_sleep_ms(POLL_MS);
        }
    }
    free(s);
    return code;
}

static int start_all(struct operator_desk *o, const struct cluster *c, bool wait)
{
    static const struct {
        enum proc_kind kind;
        enum side side;
    } order[] = {{PROC_NODE, SIDE_NONE}, {PROC_ICM, SIDE_NONE},   {PROC_PG, SIDE_A},
                 {PROC_PG, SIDE_B},      {PROC_FLEET, SIDE_NONE}, {PROC_RECORDER, SIDE_NONE}};
    int code = OUTCOME_DONE;
    for (size_t i = 0; i < sizeof order / sizeof order[0] && code == OUTCOME_DONE; i++) {
        if (order[i].kind == PROC_PG && order[i].side == SIDE_B && wait) {
            code = wait_active(o, c);
        }
        if (code == OUTCOME_DONE) {
            code = start_kind(c, order[i].kind, order[i].side);
        }
    }
    return code;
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

/* Looked at first, so that a tree that is not built leaves nothing behind. */
static int programs_there(const struct topology *t)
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

static int place_fits(const struct backend_place *place, const struct backend *b)
{
    const char *word = place->ssh_config != NULL ? "--ssh-config"
                       : place->prefix != NULL   ? "--prefix"
                       : place->power != NULL    ? "--power"
                                                 : NULL;
    return word == NULL || b->away ? OUTCOME_DONE
                                   : outcome_error(OUTCOME_USAGE, "--backend ssh",
                                                   "%s applies to remote machines", word);
}

/* The topology that a cluster is started with. */
struct source {
    char path[PATH_MAX]; /* from everywhere */
    char *text;          /* with what the options change */
    size_t length;
};

/* What is to be started, read and checked; nothing is made. */
static int read_all(const struct workdir *h, const struct cluster_run_options *options,
                    struct cluster *c, struct source *ret)
{
    char path[WORKDIR_PATH_MAX];
    const struct backend *backend = NULL;
    int code = backend_named(options->backend, &backend);
    code = code == OUTCOME_DONE ? place_fits(&options->place, backend) : code;
    if (code != OUTCOME_DONE) {
        return code;
    }
    if (options->page != NULL && options->page->power_hints != NULL && !backend->away) {
        return outcome_error(OUTCOME_USAGE, "--backend ssh",
                             "--power-hints applies to remote machines");
    }
    const char *why = options->cluster != NULL ? name_no_folder(options->cluster) : NULL;
    if (why != NULL) {
        return outcome_error(OUTCOME_USAGE, "rehome up --cluster site-1",
                             "the name of the cluster %s", why);
    }
    const char *meant = backend_topology(backend, options->topology);
    code = cluster_run_topology(meant != NULL ? meant : "default", path, sizeof path);
    if (code != OUTCOME_DONE) {
        return code;
    }
    struct topology_change change = options->change;
    change.name = options->cluster;
    change.name_is_folder = true;
    memset(c, 0, sizeof *c);
    if (topology_file_prepare(path, &change, stderr, &c->topology, &ret->text, &ret->length) !=
        ERR_OK) {
        return OUTCOME_CONFIG;
    }
    if (realpath(path, ret->path) == NULL) {
        return outcome_error(OUTCOME_CONFIG, NULL, "%s: %s", path, strerror(errno));
    }
    c->workdir = *h;
    snprintf(c->name, sizeof c->name, "%s", c->topology.name);
    snprintf(c->folder, sizeof c->folder, "%.*s/clusters/%s", WORKDIR_PATH_MAX / 2 + 8, h->root,
             c->name);
    snprintf(c->backend, sizeof c->backend, "%s", backend->word);
    snprintf(c->again, sizeof c->again, "%s", options->again != NULL ? options->again : "");
    c->disks = options->disks;
    if (c->disks && !backend->away && geteuid() != 0) {
        return outcome_error(OUTCOME_PRIVILEGES, "run as root, or do without disk faults",
                             "only root can mount the disks");
    }
    code = backend->away ? OUTCOME_DONE : programs_there(&c->topology);
    const char *instead = options->instead != NULL ? options->instead : "rehome up --backend local";
    return code == OUTCOME_DONE ? backend->permitted(instead) : code;
}

static uint32_t room_mib(const struct topology *t)
{
    uint32_t mib = MORE_ROOM_MIB;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        mib += t->procs[i].kind == PROC_NODE ? NODE_ROOM_MIB : 0;
    }
    return mib;
}

/* Those of a machine that is not reached stay, like all else there. */
static int order_disks(const struct cluster *c, const char *verb)
{
    int code = script_disk(c, UINT64_MAX, verb);
    return backend_of(c)->away ? OUTCOME_DONE : code;
}

/* Of a life that nobody took down a clock may still be wrong, and a disk mounted. */
static int clear_last_life(const struct cluster *c)
{
    char unsaid[1];
    struct cluster *last = memory_new(1, sizeof *last);
    outcome_keep(unsaid, sizeof unsaid);
    bool left = workdir_load(&c->workdir, c->name, last) == OUTCOME_DONE && last->up;
    outcome_keep(NULL, 0);
    if (left) {
        degrade_clear(last);
    }
    int code = left ? order_disks(last, "unmount") : OUTCOME_DONE;
    free(last);
    return code;
}

/* The folder with all that the daemons read. */
static int prepare(const struct cluster_run_options *options, struct cluster *c,
                   const struct source *source, int *ret_fd)
{
    char path[WORKDIR_PATH_MAX];
    struct backend_place place = options->place;
    place.topology = source->path;
    if (workdir_running(&c->workdir, c->name)) {
        return outcome_error(OUTCOME_EXISTS, "rehome status      rehome down",
                             "cluster '%s' is up already", c->name);
    }
    int code = workdir_make_folder(c->folder);
    owner_keep(c->folder);
    code = code == OUTCOME_DONE ? workdir_room(c->folder, room_mib(&c->topology)) : code;
    code = code == OUTCOME_DONE ? clear_last_life(c) : code;
    if (code != OUTCOME_DONE) {
        return code;
    }
    code = backend_remove_all(c, false); /* of a start that somebody ended half way */
    if (code != OUTCOME_DONE) {
        return code;
    }
    read_old_block(c);
    code = backend_of(c)->reserve(c, &place, ret_fd);
    if (code != OUTCOME_DONE) {
        return code;
    }
    workdir_path(c, path, sizeof path, "topology.yaml");
    if (workdir_write(path, source->text, source->length) != ERR_OK) {
        return outcome_error(OUTCOME_EXISTS, NULL, "cannot write %s: %s", path, strerror(errno));
    }
    workdir_path(c, path, sizeof path, "keys");
    enum err err = curve_keys_make(path, &c->topology); /* it says which, and why */
    if (err != ERR_OK) {
        return outcome_error(err == ERR_CORRUPT ? OUTCOME_DATA : OUTCOME_EXISTS, NULL,
                             "cannot make keys in %s", path);
    }
    c->began_us = tick_now_us();
    c->wall_us = c->began_us + loop_wall_offset_us();
    c->clock = loop_clock();
    code = address_prepare(c, options->page);
    return code == OUTCOME_DONE ? workdir_save(c, true) : code;
}

/* One `up` in a workdir at a time, from before it looks until its processes can be seen. */
static int take_lock(const struct workdir *h, int *ret_lock)
{
    char path[WORKDIR_PATH_MAX + 8];
    int code = workdir_make_folder(h->root);
    if (code != OUTCOME_DONE) {
        return code;
    }
    snprintf(path, sizeof path, "%s/lock", h->root);
    *ret_lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (*ret_lock < 0) {
        return outcome_error(OUTCOME_EXISTS, "set REHOME_HOME to a writable folder",
                             "cannot write %s: %s", path, strerror(errno));
    }
    owner_inherit(path);
    if (flock(*ret_lock, LOCK_EX | LOCK_NB) == 0) {
        return OUTCOME_DONE;
    }
    close(*ret_lock);
    *ret_lock = -1;
    return outcome_error(OUTCOME_EXISTS, "wait for it", "another `up` is running in %s", h->root);
}

void cluster_run_sweep(const struct workdir *h)
{
    char path[WORKDIR_PATH_MAX + 8];
    snprintf(path, sizeof path, "%s/lock", h->root);
    int lock = open(path, O_RDWR | O_CLOEXEC);
    if (lock >= 0 && flock(lock, LOCK_EX | LOCK_NB) == 0) {
        workdir_sweep(h);
    }
    if (lock >= 0) {
        close(lock);
    }
}

static void forget_pids(const struct cluster *c)
{
    struct workdir_names procs = workdir_procs(c);
    for (uint32_t i = 0; i < procs.n; i++) {
        char path[WORKDIR_PATH_MAX];
        workdir_proc_path(c, procs.at[i], "pid", path, sizeof path);
        unlink(path);
    }
    free(procs.at);
}

static int start_prepared(const struct cluster_run_options *options, struct cluster *c,
                          int64_t began_us)
{
    struct operator_desk *o = NULL;
    forget_pids(c);
    faults_tell_lasting(c);
    faults_forget(c); /* of a life that nobody took down */
    const bool page_beside = backend_of(c)->away && options->page != NULL;
    int code = backend_of(c)->make(c);
    if (code == OUTCOME_DONE && page_beside) {
        code = page_server_begin_life(c);
    }
    code = code == OUTCOME_DONE ? operator_open(c, &o) : code;
    if (code == OUTCOME_DONE) {
        code = start_all(o, c, options->wait);
    }
    if (code == OUTCOME_DONE && options->wait) {
        code = cluster_run_wait_healthy(o, c, began_us, options->quiet);
    }
    operator_close(&o);
    if (code == OUTCOME_DONE && page_beside) {
        code = page_server_start(c);
    }
    if (code != OUTCOME_DONE) {
        err_ignore(cluster_run_down(c, false) == OUTCOME_DONE ? ERR_OK : ERR_IO,
                   "the first error is the one to report");
    }
    return code;
}

int cluster_run_up(const struct workdir *h, const struct cluster_run_options *options,
                   struct cluster *ret)
{
    int block = -1;
    int lock = -1;
    struct source source = {.text = NULL};
    int64_t began_us = tick_now_us();
    int code = read_all(h, options, ret, &source);
    if (code == OUTCOME_DONE) {
        tick_catch_interrupts();
        code = take_lock(h, &lock);
    }
    if (code == OUTCOME_DONE) {
        workdir_sweep(h);
        code = prepare(options, ret, &source, &block);
        if (code == OUTCOME_DONE) {
            code = start_prepared(options, ret, began_us);
        } else {
            (void)rmdir(ret->folder); /* if nothing is in it */
        }
    }
    free(source.text);
    if (block >= 0) {
        close(block);
    }
    if (lock >= 0) {
        close(lock);
    }
    return code;
}

/* -- Down. -- */

/* What a process is, as far as the topology can be read; the others go last. */
static bool stops_now(const struct cluster *c, const char *name, enum proc_kind kind)
{
    const struct topology_proc *p =
        topology_proc_of(&c->topology, topology_proc_named(&c->topology, name));
    return (p != NULL ? p->kind : PROC_NONE) == kind;
}

static void stop(const struct cluster *c, const char *name)
{
    if (!proc_wait_gone(c, name, STOP_WAIT_MS * slowdown_of(&c->topology))) {
        (void)proc_signal(c, name, SIGKILL, NULL);
        (void)proc_wait_gone(c, name, STOP_WAIT_MS * slowdown_of(&c->topology));
    }
}

/* In the order in which they need each other. What does not go is named. */
static int stop_all(const struct cluster *c, const struct workdir_names *procs)
{
    static const enum proc_kind order[] = {PROC_FLEET, PROC_PG,       PROC_ICM,
                                           PROC_NODE,  PROC_RECORDER, PROC_NONE};
    for (size_t k = 0; k < sizeof order / sizeof order[0]; k++) {
        for (uint32_t i = 0; i < procs->n; i++) {
            if (stops_now(c, procs->at[i], order[k])) {
                (void)proc_signal(c, procs->at[i], SIGCONT, NULL);
                (void)proc_signal(c, procs->at[i], SIGTERM, NULL);
            }
        }
        for (uint32_t i = 0; i < procs->n; i++) {
            if (stops_now(c, procs->at[i], order[k])) {
                stop(c, procs->at[i]);
            }
        }
    }
    for (uint32_t i = 0; i < procs->n; i++) {
        struct proc_pid pid;
        /* Without a pid it is a machine that does not answer: what is there stays, as is said. */
        if (proc_read(c, procs->at[i], &pid) != PROC_STATE_DEAD && pid.pid > 0) {
            return outcome_error(OUTCOME_IO, NULL, "%s (pid %d) cannot be stopped", procs->at[i],
                                 (int)pid.pid);
        }
    }
    return OUTCOME_DONE;
}

static int take_down(const struct cluster *c, bool destroy)
{
    struct workdir_names procs = workdir_procs(c);
    page_server_stop(c);
    (void)order_disks(c, "off"); /* one whose server is gone hides the pid of its process */
    degrade_clear(c);
    int code = stop_all(c, &procs);
    free(procs.at);
    code = code == OUTCOME_DONE ? order_disks(c, "unmount") : code;
    if (code != OUTCOME_DONE) {
        return code;
    }
    forget_pids(c);
    code = backend_remove_all(c, destroy);
    if (code != OUTCOME_DONE) {
        return code;
    }
    faults_forget(c);
    if (destroy) {
        return workdir_destroy(c);
    }
    return c->block[0] != '\0' ? workdir_save(c, false) : OUTCOME_DONE;
}

/* Whoever makes or undoes a fault comes to its end first, or it would start what is stopped here.
 * One that never does keeps nobody from taking the cluster down. */
int cluster_run_down(const struct cluster *c, bool destroy)
{
    int lock = -1;
    tick_catch_interrupts(); /* half of a cluster is no use to anybody: this goes on to its end */
    err_ignore(faults_lock(c, &lock) == OUTCOME_DONE ? ERR_OK : ERR_TIMEOUT, "it was said");
    int code = take_down(c, destroy);
    if (lock >= 0) {
        close(lock);
    }
    return code;
}
