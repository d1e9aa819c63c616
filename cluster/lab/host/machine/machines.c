#include "cluster/lab/host/machine/machines.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/lab/host/machine/ssh_path.h"
#include "cluster/lab/host/process/slowdown.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <errno.h>
#include <inttypes.h>
#include <jansson.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#define AGAIN_US   3000000 /* before an unreachable machine is tried again */
#define WORD_LEN   (WORKDIR_PATH_MAX + 64)
#define ALIVE_S    5    /* between ssh's keepalives; it disconnects after three unanswered ones */
#define ALIVE_MOST 3    /* caps the slowdown of ALIVE_S: a dead machine costs at most a minute */
#define HURRIED_MS 1000 /* how long a machine may still take when a fault is due to end */
#define LOGIN_MS   250  /* the first pause after a dropped login */
#define DROPPED_MS 3000

struct connection {
    struct shell *shell;
    int64_t failed_us; /* when the last job failed to reach the machine; 0: it did not fail */
    bool refused;      /* its sshd did not let that job log in */
    bool dropped;      /* or closed the connection before that */
    char why[MACHINES_WHY_LEN];
    int64_t owed_us; /* the deadline of a script that nobody waits for; 0: there is none */
};

/* This command's open shells; `folder` identifies the cluster that they belong to. */
static struct {
    char folder[WORKDIR_PATH_MAX];
    struct connection at[PROCS_MAX + 1];
} shells;

static int64_t due_us; /* see machines_hurry */

static void ssh_file_path(const struct cluster *c, const char *name, char ret[WORKDIR_PATH_MAX])
{
    workdir_path(c, ret, WORKDIR_PATH_MAX, "ssh/%s", name);
}

/* -- Stored settings. -- */

/* Write a file in the cluster's ssh folder, and free `text`. */
static int write_file(const struct cluster *c, const char *name, char *text)
{
    char path[WORKDIR_PATH_MAX];
    memory_need(text != NULL);
    ssh_file_path(c, name, path);

    enum err err = workdir_write(path, text, strlen(text));
    free(text);
    if (err != ERR_OK) {
        return outcome_errno(OUTCOME_EXISTS, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

/* ssh uses the first value that it finds for an option, so the user's configuration comes first. */
static int write_config(const struct cluster *c, const char *own)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = memory_text(&text, &size);

    fprintf(out, "# Written by `rehome up`: ssh -F THIS-FILE sub1\n");
    if (own != NULL) {
        fputs("Include ", out);
        ssh_path_include(out, own);
        fputc('\n', out);
    } else {
        fprintf(out, "Include ~/.ssh/config\nInclude /etc/ssh/ssh_config\n");
    }

    for (uint32_t i = 0; i < c->topology.procs_n; i++) {
        const struct topology_proc *p = &c->topology.procs[i];
        fprintf(out, "Host %s\n    HostName %s.%u\n", p->name, c->topology.networks.visible_block,
                p->host);
    }

    uint32_t slowdown = slowdown_of(&c->topology);
    fprintf(out,
            "Host *\n"
            "    BatchMode yes\n"
            "    ConnectTimeout %u\n"
            "    ServerAliveInterval %u\n"
            "    LogLevel ERROR\n",
            MACHINES_CONNECT_S * slowdown, ALIVE_S * min(slowdown, (uint32_t)ALIVE_MOST));

    memory_text_end(out);
    return write_file(c, "config", text);
}

/* Resolve a path to an absolute one; NULL gives "". `what` names it in an error. */
static int absolute_path(const char *path, const char *what, char ret[WORKDIR_PATH_MAX])
{
    char real[PATH_MAX];
    ret[0] = '\0';
    if (path == NULL) {
        return OUTCOME_DONE;
    }

    if (realpath(path, real) == NULL || strlen(real) >= WORKDIR_PATH_MAX) {
        return outcome_error(OUTCOME_USAGE, NULL, "%s %s: %s", what, path, strerror(errno));
    }
    snprintf(ret, WORKDIR_PATH_MAX, "%.*s", WORKDIR_PATH_MAX - 1, real);
    return OUTCOME_DONE;
}

/* Read a string from machines.json. Returns false, and "", if the key is missing. */
static bool read_setting(const struct cluster *c, const char *key, char ret[WORKDIR_PATH_MAX])
{
    char path[WORKDIR_PATH_MAX];
    ssh_file_path(c, "machines.json", path);
    json_t *o = json_load_file(path, 0, NULL);

    const json_t *word = json_object_get(o, key);
    json_text_bytes(word, ret, WORKDIR_PATH_MAX);
    bool there = json_is_string(word);
    json_decref(o);
    return there;
}

/* The id that marks the machines' state as this cluster's: the stored one, or a new random one. */
static void owner_of(const struct cluster *c, char ret[WORKDIR_PATH_MAX])
{
    uint64_t nonce = 0;
    if (read_setting(c, "owner", ret)) {
        return;
    }

    const ssize_t got = getrandom(&nonce, sizeof nonce, 0);
    ASSERT(got == sizeof nonce);
    snprintf(ret, WORKDIR_PATH_MAX, "%s-%016" PRIx64, c->name, nonce);
}

static int write_settings(const struct cluster *c, const char *prefix, const char *power,
                          const char *here)
{
    char owner[WORKDIR_PATH_MAX];
    owner_of(c, owner);

    json_t *o =
        json_pack("{s:o, s:o, s:o, s:o}", "owner", json_text_of(owner), "prefix",
                  json_text_of(prefix), "power", json_text_of(power), "folder", json_text_of(here));
    char *text = json_dumps(o, JSON_INDENT(1));
    json_decref(o);
    return write_file(c, "machines.json", text);
}

int machines_check_place(const struct backend_place *place)
{
    char unused[WORKDIR_PATH_MAX];
    if (place->prefix != NULL && (place->prefix[0] != '/' || strchr(place->prefix, '\'') != NULL)) {
        return outcome_error(OUTCOME_USAGE, "for example --prefix /opt/rehome",
                             "'%s' is not the path of a folder on the machines", place->prefix);
    }

    TRY(absolute_path(place->ssh_config, "--ssh-config", unused));
    return absolute_path(place->power, "--power", unused);
}

int machines_remember(const struct cluster *c, const struct backend_place *place)
{
    char path[WORKDIR_PATH_MAX];
    char own[WORKDIR_PATH_MAX], power[WORKDIR_PATH_MAX], here[WORKDIR_PATH_MAX];
    TRY(absolute_path(place->ssh_config, "--ssh-config", own));
    TRY(absolute_path(place->power, "--power", power));
    TRY(absolute_path(".", "the folder", here));

    ssh_file_path(c, "", path);
    path[strlen(path) - 1] = '\0';
    TRY(workdir_make_folder(path));

    TRY(write_config(c, own[0] != '\0' ? own : NULL));
    return write_settings(c, place->prefix != NULL ? place->prefix : "", power, here);
}

bool machines_known(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    ssh_file_path(c, "machines.json", path);
    return access(path, R_OK) == 0;
}

bool machines_layout(const struct cluster *c, struct machines_layout *ret)
{
    char owner[WORKDIR_PATH_MAX];
    char prefix[WORKDIR_PATH_MAX];
    *ret = (struct machines_layout){.units = true};
    bool there = read_setting(c, "prefix", prefix);
    (void)read_setting(c, "owner", owner);

    int len = WORKDIR_PATH_MAX - 32;
    snprintf(ret->owner, sizeof ret->owner, "%.*s", (int)sizeof ret->owner - 1, owner);
    for (char *p = ret->owner; (p = strpbrk(p, "'\\")) != NULL;) {
        *p = '_'; /* scripts put the id in single quotes and pass it to echo */
    }

    ret->units = prefix[0] == '\0';
    snprintf(ret->etc, sizeof ret->etc, "%.*s/etc/rehome", len, prefix);
    snprintf(ret->state, sizeof ret->state, "%.*s/var/lib/rehome", len, prefix);
    snprintf(ret->programs, sizeof ret->programs, "%.*s%s/libexec/rehome", len, prefix,
             ret->units ? "/usr" : "");
    return there;
}

bool machines_power(const struct cluster *c, char ret_program[WORKDIR_PATH_MAX],
                    char ret_folder[WORKDIR_PATH_MAX])
{
    return read_setting(c, "power", ret_program) && read_setting(c, "folder", ret_folder) &&
           ret_program[0] != '\0';
}

bool machines_is_off(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "ssh/%s.off", name);
    return access(path, F_OK) == 0;
}

void machines_set_off(const struct cluster *c, const char *name, bool off)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "ssh/%s.off", name);
    if (off) {
        err_ignore(workdir_write(path, "", 0), "the next job then finds the machine unreachable");
    } else {
        (void)unlink(path);
    }
}

uint64_t machines_behind(const struct cluster *c)
{
    uint64_t procs = 0;
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        char path[WORKDIR_PATH_MAX];
        workdir_path(c, path, sizeof path, "ssh/%s.behind", topology_name(&c->topology, id));
        if (access(path, F_OK) == 0) {
            procs |= proc_set_of(id);
        }
    }
    return procs;
}

void machines_set_behind(const struct cluster *c, uint64_t procs, bool behind)
{
    PROC_SET_EACH (id, procs) {
        char path[WORKDIR_PATH_MAX];
        workdir_path(c, path, sizeof path, "ssh/%s.behind", topology_name(&c->topology, id));
        if (behind) {
            err_ignore(workdir_write(path, "", 0), "`heal`, `start` and `up` set it all the same");
        } else {
            (void)unlink(path);
        }
    }
}

bool machines_is_new(const struct cluster *c, const char *name)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "ssh/%s.added", name);
    return access(path, F_OK) == 0;
}

int machines_set_new(const struct cluster *c, const char *name, bool new)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "ssh/%s.added", name);

    const bool done =
        new ? workdir_write(path, "", 0) == ERR_OK : unlink(path) == 0 || errno == ENOENT;
    if (!done) {
        return outcome_errno(OUTCOME_IO, errno, "cannot change %s", path);
    }
    return OUTCOME_DONE;
}

/* -- Shells. -- */

/* Run a command as root, by sudo if necessary. sudo would drop SSH_CONNECTION, so it is passed
 * on. */
#define AS_ROOT(command)                                                 \
    "if [ \"$(id -u)\" = 0 ]; then exec " command "; else exec sudo -n " \
    "SSH_CONNECTION=\"$SSH_CONNECTION\" " command "; fi"

/* sshd gives the command to the login shell, which may be fish or tcsh. All of them read this
 * quoting alike. The caller frees the result. */
static char *for_any_shell(const char *program)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = memory_text(&text, &size);

    fputs("exec sh -c '", out);
    for (const char *p = program; *p != '\0'; p++) {
        if (strchr("'\\!", *p) != NULL) {
            fprintf(out, "'\\%c'", *p);
        } else {
            fputc(*p, out);
        }
    }
    fputc('\'', out);

    memory_text_end(out);
    return text;
}

/* A connection that the user's configuration shares would outlast a power cut, and could only be
 * closed with the user's own sessions. So ours are never shared. */
struct shell *machines_program(const struct cluster *c, struct proc_id to, const char *program)
{
    char config[WORKDIR_PATH_MAX];
    ssh_file_path(c, "config", config);
    char *command = for_any_shell(program);

    const char *name = topology_name(&c->topology, to);
    const char *const argv[] = {"ssh", "-F", config, "-S", "none", "-T", name, command, NULL};
    struct shell *s = shell_open(argv);
    free(command);
    return s;
}

/* ssh names the exchange of banners if the connection is reset. If it is closed, newer versions say
 * "Connection closed by HOST port 22", but nothing at the LogLevel of write_config. */
bool machines_dropped(const struct shell *s)
{
    char said[WORD_LEN];
    return shell_ended_mute(s, said, sizeof said) &&
           (said[0] == '\0' || strstr(said, "kex_exchange_identification") != NULL ||
            strstr(said, "Connection closed by") != NULL);
}

/* The limit is a time, and no count: a login that times out after the banner is as silent as one
 * that is dropped, but costs ten seconds. */
bool machines_await_logins(int64_t since_us)
{
    const int64_t in_vain_ms = (tick_now_us() - since_us) / 1000;
    if (in_vain_ms >= DROPPED_MS || due_us != 0) {
        return false;
    }
    tick_sleep_ms(LOGIN_MS + (uint32_t)in_vain_ms);
    return true;
}

static struct shell *shell_of(const struct cluster *c, struct proc_id id)
{
    if (strcmp(shells.folder, c->folder) != 0) {
        for (uint32_t v = 0; v <= PROCS_MAX; v++) {
            shell_close(&shells.at[v].shell);
        }
        memset(&shells, 0, sizeof shells);
        snprintf(shells.folder, sizeof shells.folder, "%s", c->folder);
    }

    if (shells.at[id.v].shell == NULL) {
        shells.at[id.v].shell = machines_program(c, id, AS_ROOT("sh"));
    }
    return shells.at[id.v].shell;
}

void machines_forget(const struct cluster *c, struct proc_id id)
{
    if (strcmp(shells.folder, c->folder) == 0) {
        shell_close(&shells.at[id.v].shell);
        shells.at[id.v] = (struct connection){0};
    }
}

bool machines_is_silent(const struct cluster *c, struct proc_id id)
{
    const struct connection *to = &shells.at[id.v];
    return strcmp(shells.folder, c->folder) == 0 && (to->failed_us != 0 || to->owed_us != 0);
}

bool machines_is_late(const struct cluster *c, struct proc_id id)
{
    return machines_is_silent(c, id) && shells.at[id.v].failed_us == 0;
}

const char *machines_why_silent(const struct cluster *c, struct proc_id id)
{
    if (!machines_is_silent(c, id) || shells.at[id.v].why[0] == '\0') {
        return "it does not answer";
    }
    return shells.at[id.v].why;
}

bool machines_refuses(const struct cluster *c, struct proc_id id)
{
    return machines_is_silent(c, id) && shells.at[id.v].refused;
}

/* How long a machine that has failed is left alone. Several processes may share it, and each of
 * them logs in. */
static int64_t again_us(const struct cluster *c, struct proc_id id)
{
    if (!machines_refuses(c, id)) {
        return AGAIN_US;
    }

    int64_t us = 0;
    PROC_SET_EACH (other, proc_set_all(&c->topology)) {
        us += machines_refuses(c, other) ? MACHINES_REFUSED_MS * INT64_C(1000) : 0;
    }
    return us;
}

struct machines_job machines_job(struct proc_id to, const char *format, ...)
{
    struct machines_job job = {.to = to};
    va_list args;
    va_start(args, format);
    memory_need(vasprintf(&job.script, format, args) >= 0);
    va_end(args);
    return job;
}

/* Whether ssh has reached the machine, but could not log in. `said` may be NULL. */
static bool is_refusal(const char *said)
{
    return said != NULL && (strstr(said, "Permission denied (") != NULL ||
                            strstr(said, "Host key verification failed") != NULL);
}

/* The last line that ssh printed, because a banner or a warning may precede the reason. */
static void note_why(struct connection *to, const struct machines_job *job)
{
    const char *line = "";
    const char *rest = job->err == ERR_IO && job->output.text != NULL ? job->output.text : "";
    while (*(rest += strspn(rest, "\r\n")) != '\0') {
        line = rest;
        rest += strcspn(rest, "\r\n");
    }

    char whole[WORD_LEN];
    snprintf(whole, sizeof whole, "%.*s", (int)strcspn(line, "\r\n"), line);

    /* Without the address in "ssh: connect to host …: WHY" and "USER@HOST: WHY", machines that fail
     * alike have the same reason. */
    const char *colon = strrchr(whole, ':');
    const bool has_address = strncmp(whole, "ssh: connect", 12) == 0 || is_refusal(whole);
    snprintf(to->why, sizeof to->why, "%.*s", MACHINES_WHY_LEN - 1,
             has_address && colon != NULL ? colon + 1 + strspn(colon + 1, " ") : whole);
}

static uint32_t ms_until(int64_t at_us)
{
    return (uint32_t)max((at_us - tick_now_us()) / 1000, 0);
}

/* At `leave_us` the job is left to the machine, which has time to answer until `until_us`. */
static void job_wait(struct machines_job *job, int64_t leave_us, int64_t until_us)
{
    struct connection *to = &shells.at[job->to.v];
    if (job->err != ERR_OK) {
        return;
    }
    if (leave_us < until_us && !shell_is_done(to->shell, ms_until(leave_us))) {
        to->owed_us = until_us;
        job->err = ERR_UNKNOWN;
        return;
    }

    job->err = shell_wait(to->shell, max(ms_until(until_us), 1u), &job->output);
    if (job->err != ERR_IO && job->err != ERR_TIMEOUT) {
        *to = (struct connection){.shell = to->shell};
        return;
    }

    const bool dropped = machines_dropped(to->shell);
    shell_close(&to->shell);
    *to = (struct connection){
        .failed_us = tick_now_us(), .refused = is_refusal(job->output.text), .dropped = dropped};
    note_why(to, job);
}

/* Take the answer that the machine owes, if it comes before `leave_us`. */
static void collect(struct proc_id id, int64_t leave_us)
{
    struct machines_job job = {.to = id, .err = ERR_OK};
    if (shells.at[id.v].owed_us != 0) {
        job_wait(&job, leave_us, shells.at[id.v].owed_us);
        shell_output_free(&job.output);
    }
}

/* A login to a machine that is off takes ten seconds to fail. So once a machine has failed, it is
 * tried again in the background, and gets no job until it has answered. */
static void try_again(const struct cluster *c, struct proc_id id)
{
    struct connection *to = &shells.at[id.v];
    collect(id, tick_now_us());
    if (to->failed_us == 0 || to->owed_us != 0 ||
        tick_now_us() <= to->failed_us + again_us(c, id) || shell_of(c, id) == NULL) {
        return;
    }

    err_ignore(shell_send(to->shell, "true"), "collect finds that the shell has ended");
    to->owed_us = tick_now_us() + MACHINES_ASK_MS * INT64_C(1000) * slowdown_of(&c->topology);
}

void machines_try_silent(const struct cluster *c)
{
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        if (machines_is_silent(c, id) && !machines_is_off(c, topology_name(&c->topology, id))) {
            try_again(c, id);
        }
    }
}

static void job_send(const struct cluster *c, struct machines_job *job)
{
    struct shell *s = NULL;
    const bool off = machines_is_off(c, topology_name(&c->topology, job->to));
    job->output = (struct shell_output){.code = -1};
    job->err = ERR_UNKNOWN;

    if (!off && machines_is_silent(c, job->to)) {
        try_again(c, job->to);
    }
    if (!off && !machines_is_silent(c, job->to)) {
        s = shell_of(c, job->to);
        job->err = s == NULL ? ERR_IO : ERR_OK;
    }
    if (s != NULL) {
        err_ignore(shell_send(s, job->script), "job_wait reports that the shell has ended");
    }
}

/* Run these jobs at once. Those whose login was dropped stay in the list; returns their number. */
static uint32_t run_round(const struct cluster *c, struct machines_job **jobs, uint32_t n,
                          uint32_t timeout_ms)
{
    const int64_t now_us = tick_now_us();
    const int64_t until_us = now_us + (int64_t)timeout_ms * 1000;
    int64_t leave_us = until_us;
    if (due_us != 0) {
        leave_us = max(due_us, now_us + HURRIED_MS * INT64_C(1000) * slowdown_of(&c->topology));
    }

    for (uint32_t i = 0; i < n; i++) {
        job_send(c, jobs[i]);
    }

    uint32_t dropped = 0;
    for (uint32_t i = 0; i < n; i++) {
        job_wait(jobs[i], leave_us, until_us);
        if (jobs[i]->err == ERR_IO && shells.at[jobs[i]->to.v].dropped) {
            jobs[dropped++] = jobs[i];
        }
    }
    return dropped;
}

void machines_run(const struct cluster *c, struct machines_job *jobs, uint32_t n,
                  uint32_t timeout_ms)
{
    struct machines_job *left[PROCS_MAX];
    ASSERT(n <= PROCS_MAX);
    for (uint32_t i = 0; i < n; i++) {
        left[i] = &jobs[i];
    }

    int64_t since_us = tick_now_us();
    for (uint32_t left_n = n;;) {
        const uint32_t dropped = run_round(c, left, left_n, timeout_ms);
        if (dropped == 0 || (dropped == left_n && !machines_await_logins(since_us))) {
            break;
        }
        if (dropped < left_n) {
            since_us = tick_now_us();
        }

        left_n = dropped;
        for (uint32_t i = 0; i < left_n; i++) {
            shell_output_free(&left[i]->output);
            machines_forget(c, left[i]->to);
        }
    }

    for (uint32_t i = 0; i < n; i++) {
        free(jobs[i].script);
        jobs[i].script = NULL;
    }
}

void machines_hurry(int64_t at_us)
{
    due_us = at_us;
}

void machines_await_late(const struct cluster *c, uint64_t procs)
{
    PROC_SET_EACH (id, procs) {
        if (machines_is_late(c, id)) {
            collect(id, INT64_MAX);
        }
    }
}

/* Copy what stands between `before` and `after` in a text. false: they are not there. */
static bool find_between(const char *text, const char *before, const char *after,
                         char ret[WORD_LEN])
{
    const char *from = text != NULL ? strstr(text, before) : NULL;
    const char *to = from != NULL ? strstr(from + strlen(before), after) : NULL;
    if (to == NULL) {
        return false;
    }

    from += strlen(before);
    snprintf(ret, WORD_LEN, "%.*s", (int)(to - from), from);
    return true;
}

/* Whether ssh has refused a changed host key. Only the user can tell a new machine from an
 * impostor, so the commands in `ret` forget the old key, and let ssh ask about the new one. */
static bool advise_on_host_key(const char *said, const char *config, const char *name,
                               char ret[ADVICE_MAX])
{
    char host[WORD_LEN], file[WORD_LEN];
    if (!find_between(said, "ost key for ", " has changed", host) ||
        !find_between(strstr(said, "Offending "), " key in ", ":", file)) {
        return false;
    }

    snprintf(ret, ADVICE_MAX, "ssh-keygen -R");
    (void)advice_add(ret, ADVICE_MAX, host);
    text_add(ret, ADVICE_MAX, " -f");
    (void)advice_add(ret, ADVICE_MAX, file);
    text_add(ret, ADVICE_MAX, "; ssh -o BatchMode=no -o StrictHostKeyChecking=ask -F");
    (void)advice_add(ret, ADVICE_MAX, config);
    text_add(ret, ADVICE_MAX, " %s true", name);
    return true;
}

int machines_check(const struct cluster *c, const struct machines_job *job, const char *what)
{
    const char *name = topology_name(&c->topology, job->to);
    char output[WORD_LEN];
    char config[WORKDIR_PATH_MAX];
    char next[ADVICE_MAX] = "ssh -F";
    ssh_file_path(c, "config", config);
    (void)(advice_add(next, sizeof next, config) && advice_add(next, sizeof next, name));
    shell_first_line(&job->output, output, sizeof output);
    if (job->err == ERR_UNKNOWN && machines_is_silent(c, job->to)) {
        snprintf(output, sizeof output, "%s", machines_why_silent(c, job->to));
    }

    if (job->err == ERR_IO && advise_on_host_key(job->output.text, config, name, next)) {
        return outcome_error(OUTCOME_UNREACHABLE, next,
                             "cannot %s: the host key of %s has changed. If the machine was "
                             "installed anew, accept its new key, and repeat the command",
                             what, name);
    }

    switch ((int)job->err) {
    case ERR_OK:
        return OUTCOME_DONE;
    case ERR_INVALID:
        return outcome_error(OUTCOME_IO, NULL, "cannot %s: %s: %s", what, name,
                             output[0] != '\0' ? output : "it failed without a message");
    case ERR_TIMEOUT:
        return outcome_error(OUTCOME_TIMEOUT, next, "cannot %s: %s does not answer", what, name);
    default:
        return outcome_error(OUTCOME_UNREACHABLE, next,
                             "cannot %s: the machine %s cannot be "
                             "reached%s%s",
                             what, name, output[0] != '\0' ? ": " : "", output);
    }
}

int machines_do(const struct cluster *c, struct machines_job job, uint32_t timeout_ms,
                const char *what, struct shell_output *ret_output)
{
    machines_run(c, &job, 1, timeout_ms);
    int code = machines_check(c, &job, what);
    if (code == OUTCOME_DONE && ret_output != NULL) {
        *ret_output = job.output;
    } else {
        shell_output_free(&job.output);
    }
    return code;
}
