#include "cluster/lab/host/process/proc_remote.h"

#include "cluster/lab/host/machine/clocks.h"
#include "cluster/lab/host/machine/deploy.h"
#include "cluster/lab/host/machine/knock.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/tick.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/runtime/spine.h"
#include "proto/msg.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CACHE_AGE_US   100000                      /* how long cached process states stay valid */
#define QUERY_MS       (MACHINES_CONNECT_S * 1500) /* above ssh's own timeout */
#define KNOCK_MS       1000 /* if the process may well run; also the pause in between */
#define KNOCK_AGAIN_MS 50   /* for one that was silent the last time */
#define UNIT_LEN       (2 * NAME_LEN)
#define UPTIME_LEN     32
#define FIND_LEN       (WORKDIR_PATH_MAX + 512)

/* The cached process states, from the last query of all machines. */
static struct {
    char folder[WORKDIR_PATH_MAX];
    int64_t at_us;
    struct proc_pid pids[PROCS_MAX + 1];
    enum proc_state states[PROCS_MAX + 1];
    bool answered[PROCS_MAX + 1]; /* the machine answered, so the state is not a guess */
    uint64_t knocked;             /* the processes whose state is the result of a knock */
    int64_t knocked_us;
} cache;

void proc_remote_changed(void)
{
    cache.at_us = 0;
}

void proc_remote_unit(const struct topology_proc *p, char *ret, size_t size)
{
    snprintf(ret, size, "%s@%s.service", proc_program(p->kind), p->name);
}

/* Shell commands that find a process and set $pid, and $stat to its line in /proc; never a process
 * that has reused the pid. A unit's cgroup holds only its daemon, which has no children. The cgroup
 * is read first, because asking systemd ten times a second would be a slow machine's biggest
 * load. */
static void find_script(const struct machines_layout *l, const struct topology_proc *p,
                        char ret[FIND_LEN])
{
    char unit[UNIT_LEN];
    proc_remote_unit(p, unit, sizeof unit);

    if (l->units) {
        snprintf(ret, FIND_LEN,
                 "for group in /sys/fs/cgroup/system.slice/*/%s/cgroup.procs; do"
                 " read -r pid 2>/dev/null <\"$group\" ||"
                 " pid=$(systemctl show -p MainPID --value %s); done;"
                 " [ \"${pid:-0}\" -gt 0 ] && read -r stat </proc/$pid/stat",
                 unit, unit);
    } else {
        snprintf(ret, FIND_LEN,
                 "f='%s/%s'; { read -r pid began whose <\"$f/pid\" ||"
                 " read -r pid began whose <\"$f.pid\"; } 2>/dev/null &&"
                 " [ \"${whose:-%s}\" = %s ] &&"
                 " read -r stat 2>/dev/null </proc/$pid/stat &&"
                 " set -- ${stat##*) } && [ \"${20}\" = \"$began\" ]",
                 l->state, p->name, p->name, p->name);
    }
}

/* Cache a machine's answer: "PID STAT", or nothing if the process is dead. */
static void store_state(uint16_t v, const struct machines_job *job)
{
    struct proc_stat s = {.state = PROC_STATE_DEAD};
    cache.answered[v] = job->err == ERR_OK || job->err == ERR_INVALID;
    if (!cache.answered[v]) {
        return;
    }

    char *end = NULL;
    long pid = 0;
    if (job->err == ERR_OK) {
        pid = strtol(job->output.text, &end, 10);
    }

    bool lives = pid > 0 && proc_stat_parse(end, &s) && s.state != PROC_STATE_DEAD;
    if (lives) {
        cache.states[v] = s.state;
        cache.pids[v] = (struct proc_pid){.pid = (pid_t)pid, .started = s.started};
    } else {
        cache.states[v] = PROC_STATE_DEAD;
        cache.pids[v] = (struct proc_pid){0};
    }
}

uint64_t proc_remote_unreached(const struct cluster *c)
{
    uint64_t procs = 0;
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        if (machines_is_silent(c, id) && !machines_is_late(c, id) &&
            !machines_is_off(c, topology_name(&c->topology, id))) {
            procs |= proc_set_of(id);
        }
    }
    return procs;
}

static bool was_started(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "pid", path, sizeof path);
    return access(path, F_OK) == 0;
}

/* These errors of a connection come from our own computer or a router, and say nothing about the
 * machine. */
static bool is_without_route(int error)
{
    return error == ENETUNREACH || error == ENETDOWN || error == EADDRNOTAVAIL || error == EPERM ||
           error == EACCES;
}

/* A machine that ssh does not reach may be off, or may only have lost ssh. So its processes are
 * asked themselves, at the one port that all kinds have. One that cannot be asked may still run. */
static void knock_at_unreached(const struct cluster *c)
{
    const uint64_t procs = proc_remote_unreached(c);
    cache.knocked &= procs;
    if (procs == cache.knocked && tick_now_us() < cache.knocked_us + KNOCK_MS * INT64_C(1000)) {
        return;
    }

    uint64_t started = 0;
    uint32_t timeout_ms = KNOCK_AGAIN_MS;
    PROC_SET_EACH (id, procs) {
        if (was_started(c, topology_name(&c->topology, id))) {
            started |= proc_set_of(id);
        }
        if (!proc_set_has(cache.knocked, id) || cache.states[id.v] != PROC_STATE_DEAD) {
            timeout_ms = KNOCK_MS;
        }
    }

    int errors[PROCS_MAX + 1] = {0};
    knock(c, started, TAP_PORT, timeout_ms, errors);
    PROC_SET_EACH (id, procs) {
        const bool runs =
            proc_set_has(started, id) && (errors[id.v] == 0 || is_without_route(errors[id.v]));
        cache.states[id.v] = runs ? PROC_STATE_ALIVE : PROC_STATE_DEAD;
        cache.pids[id.v] = (struct proc_pid){0};
    }

    cache.knocked = procs;
    cache.knocked_us = tick_now_us();
}

static void query_all(const struct cluster *c)
{
    struct machines_layout l;
    char find[FIND_LEN];
    uint16_t n = (uint16_t)c->topology.procs_n;
    struct machines_job *jobs = memory_new(n, sizeof *jobs);
    (void)machines_layout(c, &l);

    for (uint16_t v = 1; v <= n; v++) {
        find_script(&l, &c->topology.procs[v - 1], find);
        jobs[v - 1] = machines_job((struct proc_id){v}, "%s && echo \"$pid $stat\"", find);
    }

    machines_run(c, jobs, n, QUERY_MS * slowdown_of(&c->topology));
    for (uint16_t v = 1; v <= n; v++) {
        store_state(v, &jobs[v - 1]);
        shell_output_free(&jobs[v - 1].output);
    }
    free(jobs);

    if (strcmp(cache.folder, c->folder) != 0) {
        cache.knocked = 0;
    }
    knock_at_unreached(c);

    snprintf(cache.folder, sizeof cache.folder, "%s", c->folder);
    cache.at_us = tick_now_us();
}

static enum proc_state read_pid(const struct cluster *c, const char *name, struct proc_pid *ret)
{
    struct proc_id id = topology_proc_named(&c->topology, name);
    if (!proc_id_some(id) || !machines_known(c) || machines_is_off(c, name)) {
        return PROC_STATE_DEAD;
    }

    if (strcmp(cache.folder, c->folder) != 0 ||
        tick_now_us() > cache.at_us + (int64_t)CACHE_AGE_US * slowdown_of(&c->topology)) {
        query_all(c);
    }
    *ret = cache.pids[id.v];
    return cache.states[id.v];
}

static bool ended(const struct cluster *c, const char *name)
{
    struct proc_pid pid;
    return read_pid(c, name, &pid) == PROC_STATE_DEAD &&
           cache.answered[topology_proc_named(&c->topology, name).v] && was_started(c, name);
}

uint64_t proc_remote_out_of_reach(const struct cluster *c)
{
    uint64_t procs = 0;
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        struct proc_pid pid;
        if (read_pid(c, topology_name(&c->topology, id), &pid) != PROC_STATE_DEAD) {
            procs |= proc_set_of(id);
        }
    }
    return procs & proc_remote_unreached(c);
}

bool proc_remote_reaches_none(const struct cluster *c)
{
    if (!backend_of(c)->away || !machines_known(c)) {
        return false;
    }

    query_all(c);
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        if (cache.answered[id.v]) {
            return false;
        }
    }
    return proc_remote_unreached(c) != 0;
}

const char *proc_remote_unreached_text(const struct cluster *c, uint64_t procs,
                                       char ret[PROC_REMOTE_TEXT_LEN])
{
    char names[DESIGN_NAMES_LEN];
    const char *why = "";
    uint32_t n = 0;
    PROC_SET_EACH (id, procs) {
        if (n++ == 0) {
            why = machines_why_silent(c, id);
        }
    }
    ASSERT(n > 0);

    snprintf(ret, PROC_REMOTE_TEXT_LEN, "%s %s not reached by ssh (%s)",
             design_names(&c->topology, procs, " and ", names), plural_of(n, "is", "are"), why);
    return ret;
}

int proc_remote_check_reached(const struct cluster *c, uint64_t procs, const char *what)
{
    if (!backend_of(c)->away) {
        return OUTCOME_DONE;
    }

    procs &= proc_remote_out_of_reach(c);
    if (procs == 0) {
        return OUTCOME_DONE;
    }

    char text[PROC_REMOTE_TEXT_LEN];
    return outcome_error(OUTCOME_UNREACHABLE,
                         "restore ssh, or switch that machine off; then repeat the command",
                         "cannot %s: %s, and may still be running", what,
                         proc_remote_unreached_text(c, procs, text));
}

/* Machines that are all off look like those behind a VPN that has dropped. A machine that refuses
 * our login shows at least that the route works. */
int proc_remote_check_route(const struct cluster *c, const char *what)
{
    if (!proc_remote_reaches_none(c)) {
        return OUTCOME_DONE;
    }
    PROC_SET_EACH (id, proc_remote_unreached(c)) {
        if (machines_refuses(c, id)) {
            return OUTCOME_DONE;
        }
    }

    char text[PROC_REMOTE_TEXT_LEN];
    char next[ADVICE_MAX] = "restore the route or switch the machines on, and repeat the command. "
                            "If they are gone for good: rm -r";
    (void)advice_add(next, sizeof next, c->folder);
    return outcome_error(OUTCOME_UNREACHABLE, next,
                         "cannot %s: %s. No machine answers, so they may all be running. Nothing "
                         "was changed",
                         what, proc_remote_unreached_text(c, proc_remote_unreached(c), text));
}

uint64_t proc_remote_rebooted(const struct cluster *c)
{
    struct machines_layout l;
    char find[FIND_LEN];
    const uint16_t n = (uint16_t)c->topology.procs_n;
    if (!machines_known(c)) {
        return 0;
    }

    struct machines_job *jobs = memory_new(n, sizeof *jobs);
    (void)machines_layout(c, &l);

    /* /proc has the time of its mount. The uptime would not do, as a container has its host's. */
    for (uint16_t v = 1; v <= n; v++) {
        const struct topology_proc *p = &c->topology.procs[v - 1];
        find_script(&l, p, find);
        jobs[v - 1] = machines_job((struct proc_id){v}, "[ /proc -nt '%s/%s/%s' ] && ! { %s; }",
                                   l.state, p->name, SPINE_FILE, find);
    }
    machines_run(c, jobs, n, QUERY_MS * slowdown_of(&c->topology));

    uint64_t rebooted = 0;
    for (uint16_t v = 1; v <= n; v++) {
        if (jobs[v - 1].err == ERR_OK) {
            rebooted |= proc_set_of((struct proc_id){v});
        }
        shell_output_free(&jobs[v - 1].output);
    }

    free(jobs);
    return rebooted;
}

/* Start a daemon. One that still runs has survived a `down` that did not reach its machine, and is
 * replaced. A unit is put on hold (no automatic restart) only after its start, because a held unit
 * cannot be started. Without units, the process writes its pid file before its exec, and the script
 * waits for that file. A copy beside the folder finds a process whose folder was wiped. */
static struct machines_job start_job(const struct cluster *c, const struct machines_layout *l,
                                     struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    char unit[UNIT_LEN];
    char find[FIND_LEN];
    proc_remote_unit(p, unit, sizeof unit);

    if (l->units) {
        return machines_job(id,
                            "systemctl reset-failed %s 2>/dev/null\n"
                            "%s/hold --release %s && systemctl restart %s && %s/hold %s",
                            unit, l->programs, p->name, unit, l->programs, p->name);
    }

    find_script(l, p, find);
    return machines_job(
        id,
        "%s && kill -9 $pid && while [ -e /proc/$pid/exe ]; do sleep 0.01; done\n"
        "state='%s/%s' etc='%s'\n"
        "mkdir -p \"$state\" && export state etc && cd / || false\n"
        "rm -f \"$state/pid\"\n"
        "setsid sh -c 'read -r stat </proc/self/stat; set -- ${stat##*) }\n"
        "    echo \"$$ ${20} %s\" >\"$state/pid.new\" && mv \"$state/pid.new\" \"$state/pid\" &&\n"
        "    exec \"%s/%s\" --topology \"$etc/topology.yaml\" --name %s --state \"$state\""
        " --keys \"$etc/keys\" --block %s --private-block %s' >>\"$state/log\" 2>&1 &\n"
        "n=0; until [ -e \"$state/pid\" ] || [ $n = 500 ]; do sleep 0.01; n=$((n + 1)); done\n"
        "cp \"$state/pid\" \"$state.pid\" || [ -e \"$state/pid\" ]",
        find, l->state, p->name, l->etc, p->name, l->programs, proc_program(p->kind), p->name,
        c->block, c->private_block);
}

/* A machine that has rebooted has new clocks. They are measured before its process starts, because
 * the live page may fetch and convert the first event at once. */
static int update_clocks(const struct cluster *c, const struct machines_layout *l,
                         struct proc_id id, const char *what)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    struct shell_output output = {.code = -1};
    char clocks[64];

    const struct machines_job job =
        machines_job(id,
                     "echo | '%s/%s' --clock; read -r stat </proc/1/stat && set -- ${stat##*) } && "
                     "echo \"${20}\"; true",
                     l->programs, proc_program(p->kind));
    int code = machines_do(c, job, MACHINES_START_MS, what, &output);
    if (code != OUTCOME_DONE) {
        return code;
    }

    shell_first_line(&output, clocks, sizeof clocks);
    if (!clocks_same_boot(c, p->name, clocks)) {
        code = clocks_measure(c, id, true);
    }

    const char *second_line = output.text != NULL ? strchr(output.text, '\n') : NULL;
    if (code == OUTCOME_DONE && second_line != NULL) {
        code = clocks_note_init(c, p->name, clocks, strtoll(second_line, NULL, 10));
    }

    shell_output_free(&output);
    return code;
}

static int start(const struct cluster *c, struct proc_id id)
{
    struct machines_layout l;
    char path[WORKDIR_PATH_MAX];
    char what[2 * NAME_LEN];
    const char *name = topology_name(&c->topology, id);
    (void)machines_layout(c, &l);
    workdir_proc_path(c, name, "", path, sizeof path); /* for what will be fetched */
    TRY(workdir_make_folder(path));

    snprintf(what, sizeof what, "start %s", name);
    int code = update_clocks(c, &l, id, what);
    if (code == OUTCOME_DONE && topology_proc_of(&c->topology, id)->kind == PROC_NODE) {
        code = deploy_carried(c, id); /* a recovery may have replaced it since `up` */
    }
    if (code == OUTCOME_DONE) {
        code = machines_do(c, start_job(c, &l, id), MACHINES_START_MS, what, NULL);
    }

    /* A placeholder pid file, also after an error: its age serves as the age of the process. */
    workdir_proc_path(c, name, "pid", path, sizeof path);
    err_ignore(workdir_write(path, "there\n", 6), "the process then counts as started long ago");
    proc_remote_changed();
    return code;
}

/* Reaching the machine and finding the process take much longer than the signal, so the machine
 * reports its uptime at the moment of the kill. */
static bool send_signal(const struct cluster *c, const char *name, int number, int64_t *ret_at_us)
{
    struct clocks clocks;
    char uptime[UPTIME_LEN];
    struct machines_layout l;
    char find[FIND_LEN];
    struct proc_id id = topology_proc_named(&c->topology, name);
    if (!proc_id_some(id) || !machines_known(c)) {
        return false;
    }

    (void)machines_layout(c, &l);
    find_script(&l, topology_proc_of(&c->topology, id), find);
    struct machines_job job = machines_job(
        id, "%s && read -r up idle </proc/uptime && kill -%d $pid && echo $up", find, number);

    int64_t before_us = tick_now_us();
    machines_run(c, &job, 1, MACHINES_ASK_MS);
    clocks_read_for(c, name, &clocks);
    *ret_at_us =
        clocks_from_uptime(&clocks, name, shell_first_line(&job.output, uptime, sizeof uptime),
                           before_us, tick_now_us());

    shell_output_free(&job.output);
    proc_remote_changed();
    return job.err == ERR_OK;
}

const struct proc_ops proc_remote = {
    .start = start, .read = read_pid, .signal = send_signal, .ended = ended};
