#include "cluster/control/place/proc_remote.h"

#include "cluster/control/place/clocks.h"
#include "cluster/control/place/slowdown.h"
#include "cluster/control/terminal/memory.h"
#include "cluster/control/terminal/tick.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOOK_AGE_US 100000                      /* so old may be what was seen of a process */
#define LOOK_MS     (MACHINES_CONNECT_S * 1500) /* who cannot be reached has been told apart */
#define UNIT_LEN    (2 * NAME_LEN)
#define UPTIME_LEN  32
#define FIND_LEN    (WORKDIR_PATH_MAX + 512)

/* What all machines said when they were asked last. */
static struct {
    char folder[WORKDIR_PATH_MAX];
    int64_t at_us;
    struct proc_pid pids[PROCS_MAX + 1];
    enum proc_state states[PROCS_MAX + 1];
    bool told[PROCS_MAX + 1]; /* the machine itself said so */
} seen;

void proc_remote_changed(void)
{
    seen.at_us = 0;
}

void proc_remote_unit(const struct topology_proc *p, char *ret, size_t size)
{
    snprintf(ret, size, "%s@%s.service", proc_program(p->kind), p->name);
}

/* The words of a script that find a process: then $pid is its number and $stat its line of /proc.
 * Each way it is the one that was started and nobody else. The group of a unit that runs holds its
 * process alone, as daemons have no children; to ask systemd, ten times a second, costs a slow
 * machine more than all else. */
static void find_words(const struct machines_layout *l, const struct topology_proc *p,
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
                 "read -r pid began 2>/dev/null <'%s/%s/pid' &&"
                 " read -r stat 2>/dev/null </proc/$pid/stat &&"
                 " set -- ${stat##*) } && [ \"${20}\" = \"$began\" ]",
                 l->state, p->name);
    }
}

/* "PID STAT"; nothing else: it is dead. A machine that does not answer in time may only be slow,
 * and one that was not asked again so soon is what it was: then the process itself is asked. */
static void take(uint16_t v, const struct machines_job *job)
{
    struct proc_stat s = {.state = PROC_STATE_DEAD};
    if (job->err == ERR_UNKNOWN) {
        return;
    }
    seen.told[v] = job->err == ERR_OK || job->err == ERR_INVALID;
    if (job->err == ERR_TIMEOUT) {
        seen.states[v] = PROC_STATE_ALIVE;
        seen.pids[v] = (struct proc_pid){0};
        return;
    }
    char *end = NULL;
    long pid = job->err == ERR_OK ? strtol(job->said.text, &end, 10) : 0;
    bool lives = pid > 0 && proc_stat_parse(end, &s) && s.state != PROC_STATE_DEAD;
    seen.states[v] = lives ? s.state : PROC_STATE_DEAD;
    seen.pids[v] =
        lives ? (struct proc_pid){.pid = (pid_t)pid, .started = s.started} : (struct proc_pid){0};
}

static void look(const struct cluster *c)
{
    struct machines_layout l;
    char find[FIND_LEN];
    uint16_t n = (uint16_t)c->topology.procs_n;
    struct machines_job *jobs = memory_new(n, sizeof *jobs);
    (void)machines_layout(c, &l);
    for (uint16_t v = 1; v <= n; v++) {
        find_words(&l, &c->topology.procs[v - 1], find);
        jobs[v - 1] = machines_job((struct proc_id){v}, "%s && echo \"$pid $stat\"", find);
    }
    machines_run(c, jobs, n, LOOK_MS * slowdown_of(&c->topology));
    for (uint16_t v = 1; v <= n; v++) {
        take(v, &jobs[v - 1]);
        shell_said_free(&jobs[v - 1].said);
    }
    free(jobs);
    snprintf(seen.folder, sizeof seen.folder, "%s", c->folder);
    seen.at_us = tick_now_us();
}

static enum proc_state read_pid(const struct cluster *c, const char *name, struct proc_pid *ret)
{
    struct proc_id id = topology_proc_named(&c->topology, name);
    if (!proc_id_some(id) || !machines_known(c) || machines_is_off(c, name)) {
        return PROC_STATE_DEAD;
    }
    if (strcmp(seen.folder, c->folder) != 0 ||
        tick_now_us() > seen.at_us + (int64_t)LOOK_AGE_US * slowdown_of(&c->topology)) {
        look(c);
    }
    *ret = seen.pids[id.v];
    return seen.states[id.v];
}

static bool ended(const struct cluster *c, const char *name)
{
    struct proc_pid pid;
    char path[WORKDIR_PATH_MAX];
    workdir_proc_path(c, name, "pid", path, sizeof path); /* there since it was started */
    return read_pid(c, name, &pid) == PROC_STATE_DEAD &&
           seen.told[topology_proc_named(&c->topology, name).v] && access(path, F_OK) == 0;
}

/* One that is there still has outlived a `down` that did not reach its machine, and goes. A unit is
 * held when it has started, not before: what is held is started by nobody. Without units the
 * process writes who it is before it becomes the daemon, and that is waited for. */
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
    find_words(l, p, find);
    return machines_job(
        id,
        "%s && kill -9 $pid && while [ -e /proc/$pid/exe ]; do sleep 0.01; done\n"
        "state='%s/%s' etc='%s'\n"
        "mkdir -p \"$state\" && export state etc && cd / || false\n"
        "rm -f \"$state/pid\"\n"
        "setsid sh -c 'read -r stat </proc/self/stat; set -- ${stat##*) }\n"
        "    echo \"$$ ${20}\" >\"$state/pid.new\" && mv \"$state/pid.new\" \"$state/pid\" &&\n"
        "    exec \"%s/%s\" --topology \"$etc/topology.yaml\" --name %s --state \"$state\""
        " --keys \"$etc/keys\" --block %s --private-block %s' >>\"$state/log\" 2>&1 &\n"
        "n=0; until [ -e \"$state/pid\" ] || [ $n = 500 ]; do sleep 0.01; n=$((n + 1)); done\n"
        "[ -e \"$state/pid\" ]",
        find, l->state, p->name, l->etc, l->programs, proc_program(p->kind), p->name, c->block,
        c->private_block);
}

/* A machine that has rebooted has new clocks. They are measured before its process starts, because
 * the live page may fetch and convert the first event at once. */
static int know_clocks(const struct cluster *c, const struct machines_layout *l, struct proc_id id,
                       const char *what)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    struct shell_said said = {.code = -1};
    char clocks[64];

    const struct machines_job job =
        machines_job(id,
                     "echo | '%s/%s' --clock; read -r stat </proc/1/stat && set -- ${stat##*) } && "
                     "echo \"${20}\"; true",
                     l->programs, proc_program(p->kind));
    int code = machines_do(c, job, MACHINES_START_MS, what, &said);
    if (code != OUTCOME_DONE) {
        return code;
    }

    shell_first_line(&said, clocks, sizeof clocks);
    if (!clocks_still(c, p->name, clocks)) {
        code = clocks_measure(c, id, true);
    }

    const char *second_line = said.text != NULL ? strchr(said.text, '\n') : NULL;
    if (code == OUTCOME_DONE && second_line != NULL) {
        code = clocks_note_init(c, p->name, clocks, strtoll(second_line, NULL, 10));
    }

    shell_said_free(&said);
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
    int code = workdir_make_folder(path);
    if (code != OUTCOME_DONE) {
        return code;
    }

    snprintf(what, sizeof what, "start %s", name);
    code = know_clocks(c, &l, id, what);
    if (code == OUTCOME_DONE) {
        code = machines_do(c, start_job(c, &l, id), MACHINES_START_MS, what, NULL);
    }

    workdir_proc_path(c, name, "pid", path, sizeof path); /* its age is that of the process */
    err_ignore(workdir_write(path, "there\n", 6), "then it is taken for an old one");
    proc_remote_changed();
    return code;
}

/* The way to the machine, and to find the process there, takes much longer than the signal: the
 * machine tells when it was sent. */
static bool send(const struct cluster *c, const char *name, int number, int64_t *ret_at_us)
{
    struct clocks clocks;
    char told[UPTIME_LEN];
    struct machines_layout l;
    char find[FIND_LEN];
    struct proc_id id = topology_proc_named(&c->topology, name);
    if (!proc_id_some(id) || !machines_known(c)) {
        return false;
    }
    (void)machines_layout(c, &l);
    find_words(&l, topology_proc_of(&c->topology, id), find);
    struct machines_job job = machines_job(
        id, "%s && read -r up idle </proc/uptime && kill -%d $pid && echo $up", find, number);
    int64_t before_us = tick_now_us();
    machines_run(c, &job, 1, MACHINES_ASK_MS);
    clocks_read(c, &clocks);
    *ret_at_us = clocks_moment(&clocks, name, shell_first_line(&job.said, told, sizeof told),
                               before_us, tick_now_us());
    shell_said_free(&job.said);
    proc_remote_changed();
    return job.err == ERR_OK;
}

const struct proc_ways proc_remote = {
    .start = start, .read = read_pid, .signal = send, .ended = ended};
