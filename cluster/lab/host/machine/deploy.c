#include "cluster/lab/host/machine/deploy.h"

#include "cluster/lab/host/machine/knock.h"
#include "cluster/lab/host/process/old_peer.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/text.h"
#include "node/base/proc_set.h"
#include "node/runtime/cti_password.h"
#include "node/runtime/identity.h"
#include "node/runtime/raft/raft_image.h"
#include "node/runtime/sip_secrets.h"
#include "node/runtime/zmq/curve_keys.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define END "REHOME-END-OF-FILE"

/* The exit codes of the checks that have a remedy. */
#define NO_PROGRAM 100
#define FOREIGN    101
#define TOO_OLD    102

/* Write shell commands that recreate the local file `path` on a machine. false: it cannot be
 * read. */
static bool put_file(FILE *out, const char *path, const char *folder, const char *name,
                     const char *mode)
{
    char text[16384];
    size_t n = 0;
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return false;
    }

    fprintf(out, "cat >'%s/%s' <<'" END "'\n", folder, name);
    while ((n = fread(text, 1, sizeof text, in)) > 0) {
        (void)fwrite(text, 1, n, out);
    }
    fprintf(out, "\n" END "\nchmod %s '%s/%s'\n", mode, folder, name);

    bool good = !ferror(in);
    fclose(in);
    return good;
}

/* The same for the carried state of a node, which is not text. A machine keeps it only as long as
 * the cluster's folder does. */
static bool put_carried(FILE *out, const struct cluster *c, const struct machines_layout *l)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, RAFT_IMAGE_CARRIED);
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        const bool missing = errno == ENOENT;
        fprintf(out, "rm -f '%s/" RAFT_IMAGE_CARRIED "'\n", l->etc);
        return missing;
    }

    fprintf(out, "carried='%s/" RAFT_IMAGE_CARRIED "'\n", l->etc);
    fprintf(out, "basenc --base16 --decode >\"$carried.new\" <<'" END "'\n");
    for (int byte = fgetc(in); byte != EOF; byte = fgetc(in)) {
        fprintf(out, "%02X", (unsigned)byte);
    }
    fprintf(out, "\n" END "\n");

    if (l->units) {
        fprintf(out, "chown rehome:rehome \"$carried.new\"\n");
    }
    fprintf(out, "sync \"$carried.new\"\nmv \"$carried.new\" \"$carried\"\n");

    const bool good = !ferror(in);
    fclose(in);
    return good;
}

/* A cluster gets its id when its machines have shown their folders (disk_loss_settle). */
static bool put_cluster_id(FILE *out, const struct cluster *c, const struct machines_layout *l)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, IDENTITY_CLUSTER_FILE);
    if (access(path, F_OK) != 0 && errno == ENOENT) {
        fprintf(out, "rm -f '%s/" IDENTITY_CLUSTER_FILE "'\n", l->etc);
        return true;
    }
    return put_file(out, path, l->etc, IDENTITY_CLUSTER_FILE, "644");
}

/* Move aside what an earlier process of the same name has left. */
static void put_fresh_start(FILE *out, const struct machines_layout *l, const char *name)
{
    fprintf(
        out,
        "left='%s/%s'\n"
        "if [ -e \"$left\" ]; then mv \"$left\" \"$left.removed-$(date +%%s)\"; sync '%s'; fi\n",
        l->state, name, l->state);
}

static bool put_key(FILE *out, const struct cluster *c, const struct machines_layout *l,
                    const char *name, bool secret)
{
    char path[WORKDIR_PATH_MAX];
    char folder[WORKDIR_PATH_MAX + 8];
    char file[NAME_LEN + 16];
    snprintf(file, sizeof file, "%s.cert%s", name, secret ? "_secret" : "");
    workdir_path(c, path, sizeof path, "keys/%s", file);
    snprintf(folder, sizeof folder, "%s/keys", l->etc);

    return put_file(out, path, folder, file, "600");
}

/* Write the shell function `check`, which runs before anything is changed on the machine and stops
 * with a message at the first unmet condition. */
static void put_checks(FILE *out, const struct cluster *c, const struct machines_layout *l,
                       const struct topology_proc *p)
{
    const char *const blocks[] = {c->block, c->private_block};
    fprintf(out, "check() {\n");
    for (size_t i = 0; i < 2; i++) {
        fprintf(out,
                "[ -n \"$(ip -4 -o addr show to %s.%u/32)\" ] ||"
                " { echo 'no interface has the address %s.%u'; return 1; }\n",
                blocks[i], p->host, blocks[i], p->host);
    }

    fprintf(out,
            "[ -x '%s/%s' ] || { echo 'there is no %s/%s'; return %d; }\n"
            "[ ! -e '%s/%s' ] || [ \"$(cat '%s/cluster' 2>/dev/null)\" = '%s' ] ||"
            " { echo 'it has the state of another cluster: %s/%s'; return %d; }\n",
            l->programs, proc_program(p->kind), l->programs, proc_program(p->kind), NO_PROGRAM,
            l->state, p->name, l->etc, l->owner, l->state, p->name, FOREIGN);
    old_peer_put_check(out, l->programs, proc_program(p->kind), TOO_OLD);

    if (l->units) {
        fprintf(out,
                "[ -d /run/systemd/system ] ||"
                " { echo 'it does not run systemd; use --prefix to do without it'; return 1; }\n");
    }
    fprintf(out, "}\n");
}

/* Write the shell function `put`, which installs the files. false: a local file cannot be read. */
static bool put_files(FILE *out, const struct cluster *c, const struct machines_layout *l,
                      const struct topology_proc *p)
{
    char path[WORKDIR_PATH_MAX];
    fprintf(out,
            "put() {\nmkdir -p '%s' '%s/keys' && chmod 755 '%s' && chmod 700 '%s/keys'\n"
            "echo '%s' >'%s/cluster.%s' && mv '%s/cluster.%s' '%s/cluster'\n"
            "printf 'BLOCK=%s\\nPRIVATE_BLOCK=%s\\n' >'%s/network'\n"
            "chmod 644 '%s/network' '%s/cluster'\n",
            l->etc, l->etc, l->etc, l->etc, l->owner, l->etc, p->name, l->etc, p->name, l->etc,
            c->block, c->private_block, l->etc, l->etc, l->etc);

    if (machines_is_new(c, p->name)) {
        put_fresh_start(out, l, p->name);
    }

    /* The carried state comes first: a node that found only the new topology could not start. */
    workdir_path(c, path, sizeof path, "topology.yaml");
    bool good = p->kind != PROC_NODE || put_carried(out, c, l);
    good = good && put_file(out, path, l->etc, "topology.yaml", "644") && put_cluster_id(out, c, l);
    for (uint32_t i = 0; i < c->topology.procs_n && good; i++) {
        good = put_key(out, c, l, c->topology.procs[i].name, false);
    }
    good =
        good && put_key(out, c, l, CURVE_KEYS_OPERATOR, false) && put_key(out, c, l, p->name, true);

    if (p->callmanager && c->topology.sip_n > 0) {
        workdir_path(c, path, sizeof path, "keys/" SIP_SECRETS_FILE);
        good = good && put_file(out, path, l->etc, "keys/" SIP_SECRETS_FILE, "600");
    }

    const bool runs_clients = p->kind == PROC_FLEET && topology_has_own_clients(&c->topology);
    if ((p->kind == PROC_PG && c->topology.cti.on) || runs_clients) {
        workdir_path(c, path, sizeof path, "keys/" CTI_PASSWORD_FILE);
        good = good && put_file(out, path, l->etc, "keys/" CTI_PASSWORD_FILE, "600");
    }

    if (l->units) {
        fprintf(out, "chown -R rehome:rehome '%s/keys'\n", l->etc);
    }

    /* Sync, so that the files survive a power cut right after the deployment. */
    fprintf(out, "find '%s' -exec sync {} +\nsync '%s/..' '%s/../..'\n}\n", l->etc, l->etc, l->etc);
    return good;
}

/* The deployment script for one process; the caller frees it. NULL: a local file cannot be read. */
static char *script(const struct cluster *c, const struct machines_layout *l,
                    const struct topology_proc *p)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = memory_text(&text, &size);

    put_checks(out, c, l, p);
    bool good = put_files(out, c, l, p);
    /* The processes of one machine share these files, so their scripts take turns. */
    fprintf(out, "check && (set -e; umask 077; flock 9; put) 9<'%s'\n", l->programs);
    memory_text_end(out);

    if (!good) {
        free(text);
        return NULL;
    }
    return text;
}

static int check_deployed(const struct cluster *c, const struct machines_job *job)
{
    const int exit_code = job->err == ERR_INVALID ? job->output.code : 0;
    if (exit_code != NO_PROGRAM && exit_code != FOREIGN && exit_code != TOO_OLD) {
        return machines_check(c, job, "deploy the cluster");
    }

    const char *name = topology_name(&c->topology, job->to);
    char line[WORKDIR_PATH_MAX];
    shell_first_line(&job->output, line, sizeof line);
    if (exit_code == TOO_OLD) {
        return old_peer_refuse_host(name, line);
    }
    if (exit_code == NO_PROGRAM) {
        return outcome_error(OUTCOME_IO, "install the packages there, and repeat the command",
                             "cannot deploy the cluster: %s: %s", name, line);
    }

    /* Only a cluster that `up` has started knows the options of its machines. */
    char next[ADVICE_MAX] = "";
    if (strstr(c->again, "--backend") != NULL) {
        text_add(next, sizeof next, "%s%s --evict", c->up ? "rehome down; " : "", c->again);
    }
    return outcome_error(OUTCOME_IO, next[0] != '\0' ? next : NULL,
                         "cannot deploy the cluster: %s: %s. If that cluster cannot be taken down "
                         "any more, `up --evict` stops it, and starts without its forwards, "
                         "settings and call records",
                         name, line);
}

static int deploy(const struct cluster *c, uint64_t procs)
{
    struct machines_layout l;
    struct machines_job jobs[PROCS_MAX] = {0};
    uint32_t n = 0;
    int code = OUTCOME_DONE;
    (void)machines_layout(c, &l);

    PROC_SET_EACH (id, procs) {
        char *text = script(c, &l, topology_proc_of(&c->topology, id));
        if (text != NULL) {
            jobs[n++] = (struct machines_job){.to = id, .script = text};
        } else if (code == OUTCOME_DONE) {
            code = outcome_error(OUTCOME_IO, NULL, "cannot read the files in %s: %s", c->folder,
                                 strerror(errno));
        }
    }

    if (code == OUTCOME_DONE) {
        machines_run(c, jobs, n, MACHINES_START_MS);
    }
    for (uint32_t i = 0; i < n; i++) {
        if (code == OUTCOME_DONE) {
            code = check_deployed(c, &jobs[i]);
        }
        shell_output_free(&jobs[i].output);
        free(jobs[i].script);
    }
    TRY(code);

    PROC_SET_EACH (id, procs) {
        TRY(machines_set_new(c, topology_name(&c->topology, id), false));
    }
    return OUTCOME_DONE;
}

int deploy_all(const struct cluster *c)
{
    return deploy(c, proc_set_all(&c->topology));
}

int deploy_if_missing(const struct cluster *c, struct proc_id id)
{
    const char *name = topology_name(&c->topology, id);
    struct machines_layout l;
    char what[2 * NAME_LEN];
    (void)machines_layout(c, &l);
    snprintf(what, sizeof what, "start %s", name);

    /* A machine that has just failed would be skipped, and the error would lack ssh's reason. */
    if (machines_is_silent(c, id)) {
        machines_forget(c, id);
    }

    /* A process that has a folder has started, so its deployment was complete. */
    struct shell_output output = {.code = -1};
    const struct machines_job job =
        machines_job(id, "grep -qsxF -e '%s' '%s/cluster' && [ -e '%s/%s' ] || echo missing",
                     l.owner, l.etc, l.state, name);
    TRY(machines_do(c, job, MACHINES_START_MS, what, &output));

    const bool missing = output.n > 0;
    shell_output_free(&output);
    return missing ? deploy(c, proc_set_of(id)) : OUTCOME_DONE;
}

uint64_t deploy_find_own(const struct cluster *c)
{
    struct machines_layout l;
    if (!machines_layout(c, &l)) {
        return 0;
    }

    struct machines_job jobs[PROCS_MAX];
    uint32_t n = 0;
    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        jobs[n++] = machines_job(id, "grep -qsxF -e '%s' '%s/cluster'", l.owner, l.etc);
    }
    machines_run(c, jobs, n, MACHINES_ASK_MS);

    uint64_t procs = 0;
    for (uint32_t i = 0; i < n; i++) {
        if (jobs[i].err == ERR_OK) {
            procs |= proc_set_of(jobs[i].to);
        }
        shell_output_free(&jobs[i].output);
    }
    return procs;
}

int deploy_find_foreign(const struct cluster *c, uint64_t *ret_procs)
{
    struct machines_layout l;
    (void)machines_layout(c, &l);
    *ret_procs = 0;

    PROC_SET_EACH (id, proc_set_all(&c->topology)) {
        struct shell_output output = {.code = -1};
        const struct machines_job job =
            machines_job(id, "[ ! -e '%s/%s' ] || grep -qsxF -e '%s' '%s/cluster' || echo foreign",
                         l.state, topology_name(&c->topology, id), l.owner, l.etc);
        TRY(machines_do(c, job, MACHINES_ASK_MS, "look for another cluster", &output));

        *ret_procs |= output.n > 0 ? proc_set_of(id) : 0;
        shell_output_free(&output);
    }
    return OUTCOME_DONE;
}

static struct machines_job aside_job(const struct cluster *c, const struct machines_layout *l,
                                     struct proc_id id)
{
    const struct topology_proc *p = topology_proc_of(&c->topology, id);
    struct machines_job job = {.to = id};
    size_t size = 0;
    FILE *out = memory_text(&job.script, &size);

    fprintf(out, "(set -e\n'%s/rehome-disk' '%s/%s' unmount >/dev/null 2>&1 || true\n", l->programs,
            l->state, p->name);
    if (l->units) {
        char unit[2 * NAME_LEN];
        proc_remote_unit(p, unit, sizeof unit);
        fprintf(out, "systemctl stop %s\n", unit);
    }
    put_fresh_start(out, l, p->name);
    fprintf(out, ")\n");

    memory_text_end(out);
    return job;
}

/* A machine becomes this cluster's only when the state of all its processes is out of the way. */
int deploy_take_over(const struct cluster *c, uint64_t procs)
{
    struct machines_layout l;
    (void)machines_layout(c, &l);

    PROC_SET_EACH (id, procs) {
        TRY(machines_do(c, aside_job(c, &l, id), MACHINES_START_MS, "move the state aside", NULL));
    }
    TRY(deploy(c, procs));
    return deploy_remove(c, procs, true);
}

int deploy_carried(const struct cluster *c, struct proc_id node)
{
    struct machines_layout l;
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, RAFT_IMAGE_CARRIED);
    if (!machines_layout(c, &l) || access(path, F_OK) != 0) {
        return OUTCOME_DONE;
    }

    struct machines_job job = {.to = node};
    size_t size = 0;
    FILE *out = memory_text(&job.script, &size);
    fprintf(out, "put() {\n");
    const bool good = put_carried(out, c, &l);
    fprintf(out, "sync '%s'\n}\n(set -e; umask 077; flock 9; put) 9<'%s'\n", l.etc, l.programs);
    memory_text_end(out);

    if (!good) {
        free(job.script);
        return outcome_error(OUTCOME_IO, NULL, "cannot read %s: %s", path, strerror(errno));
    }
    return machines_do(c, job, MACHINES_START_MS, "deploy the carried state", NULL);
}

/* Files that the processes of one machine share are removed with the last secret key. The removal
 * is synced: state that a power cut brought back would keep the next cluster out. */
static struct machines_job remove_job(const struct cluster *c, const struct machines_layout *l,
                                      struct proc_id id, bool destroy)
{
    const char *name = topology_name(&c->topology, id);
    struct machines_job job = {.to = id};
    size_t size = 0;
    FILE *out = memory_text(&job.script, &size);

    fprintf(out, "etc='%s' state='%s'\n", l->etc, l->state);
    fprintf(out, "if grep -qsxF -e '%s' \"$etc/cluster\"; then\n", l->owner);
    if (l->units) {
        fprintf(out, "%s/hold --release %s\n", l->programs, name);
    }
    if (destroy) {
        fprintf(out,
                "rm -rf \"$state/%s\" \"$state/%s.pid\" \"$etc/keys/%s.cert_secret\"\n"
                "set -- \"$etc\"/keys/*_secret\n"
                "[ -e \"$1\" ] || (cd \"$etc\" &&"
                " rm -rf topology.yaml " RAFT_IMAGE_CARRIED " " IDENTITY_CLUSTER_FILE
                " network keys cluster) &&\n"
                "{ sync \"$state\" \"$etc/keys\" 2>/dev/null; sync \"$etc\"; }\n",
                name, name, name);
    } else {
        fprintf(out, "true\n");
    }
    fprintf(out, "fi\n");

    memory_text_end(out);
    return job;
}

int deploy_remove(const struct cluster *c, uint64_t procs, bool destroy)
{
    struct machines_layout l;
    if (!machines_layout(c, &l)) {
        return OUTCOME_DONE;
    }

    char unreached[512] = "";
    struct machines_job jobs[PROCS_MAX] = {0};
    uint32_t n = 0;
    int code = OUTCOME_DONE;
    PROC_SET_EACH (id, procs) {
        /* A command that cut the power of its own machine could not note that it is on again. */
        if (knock_is_here(c, id)) {
            machines_set_off(c, topology_name(&c->topology, id), false);
        }
        jobs[n++] = remove_job(c, &l, id, destroy);
    }

    machines_run(c, jobs, n, MACHINES_START_MS);
    for (uint32_t i = 0; i < n; i++) {
        struct machines_job *job = &jobs[i];
        if (job->err == ERR_INVALID && code == OUTCOME_DONE) {
            code = machines_check(c, job, "clean up");
        } else if (job->err != ERR_OK && job->err != ERR_INVALID) {
            text_add(unreached, sizeof unreached, "%s%s", unreached[0] != '\0' ? ", " : "",
                     topology_name(&c->topology, job->to));
        }
        shell_output_free(&job->output);
        machines_forget(c, job->to);
        /* Without a cluster, we no longer track which machines are switched off. */
        machines_set_off(c, topology_name(&c->topology, job->to), false);
    }

    if (unreached[0] != '\0') {
        outcome_progress("not reached: %s; nothing was removed there", unreached);
    }
    return code;
}
