#include "cluster/lab/host/backend/backend.h"

#include "cluster/lab/files/bundled_files.h"
#include "cluster/lab/host/backend/script.h"
#include "cluster/lab/host/machine/clocks.h"
#include "cluster/lab/host/machine/deploy.h"
#include "cluster/lab/host/machine/fetch.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/lab/shell/subprocess.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/proc_set.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define BACK_MS           180000 /* until a machine that has power again can be reached */
#define PLUG_TABLE        "rehome%u_unplug" /* with the host number of the process */
#define TRY_MS            1000
#define POWER_MS          900000            /* the power program may wait for the machine to boot */
#define TOPOLOGY_VARIABLE "REHOME_TOPOLOGY" /* read by the Vagrantfile */

/* -- Setting up and removing. -- */

static int permitted(const char *)
{
    static const char *const ssh[] = {"ssh", "-V", NULL};
    struct subprocess_output output;
    if (subprocess_run(ssh, NULL, "", &output) != ERR_OK) {
        return outcome_error(OUTCOME_UNREACHABLE, "apt-get install openssh-client",
                             "ssh cannot be run here");
    }
    return OUTCOME_DONE;
}

static int reserve(struct cluster *c, const struct backend_place *place, int *ret_hold)
{
    const struct topology_networks *n = &c->topology.networks;
    if (place->block != NULL) {
        return outcome_error(OUTCOME_USAGE, "leave --block out",
                             "the addresses of machines are in the topology");
    }
    if (n->visible_block[0] == '\0') {
        return outcome_error(OUTCOME_CONFIG,
                             "for example: networks: {visible: 192.168.56.0/24, private: "
                             "192.168.57.0/24}; or --topology vagrant",
                             "the topology '%s' does not say in which networks its machines are",
                             c->topology.name);
    }

    snprintf(c->block, sizeof c->block, "%.*s", WORKDIR_BLOCK_LEN - 1, n->visible_block);
    snprintf(c->private_block, sizeof c->private_block, "%.*s", WORKDIR_BLOCK_LEN - 1,
             n->private_block);
    *ret_hold = -1;
    return machines_check_place(place);
}

static int make(const struct cluster *c)
{
    TRY(deploy_all(c));
    TRY(clocks_measure(c, (struct proc_id){0}, false));
    return fetch_before_run(c);
}

static int remove_deployed(const struct cluster *c, bool destroy)
{
    if (!machines_known(c)) {
        return OUTCOME_DONE;
    }
    return deploy_remove(c, proc_set_all(&c->topology), destroy);
}

/* The machines belong to Vagrant, and backend_ssh's `remove` cleans up what was deployed on
 * them. */
static int remove_nothing(const struct cluster *, bool)
{
    return OUTCOME_DONE;
}

static int visit_nothing(const struct cluster *)
{
    return OUTCOME_DONE;
}

/* -- What can be broken. -- */

static void put_addresses(FILE *out, const struct cluster *c, struct proc_id id, const void *)
{
    const uint32_t host = topology_proc_of(&c->topology, id)->host;
    fprintf(out, "VISIBLE=%s.%u PRIVATE=%s.%u TABLE=" PLUG_TABLE "\n", c->block, host,
            c->private_block, host, host);
}

static int plug(const struct cluster *c, bool in, struct backend_hosts *hosts)
{
    struct script s = {
        .name = "unplug", .verb = in ? "off" : "on", .at = hosts->at, .variables = put_addresses};
    return script_set(c, &s, hosts);
}

static bool plugged(const struct cluster *c, struct proc_id id)
{
    const uint32_t host = topology_proc_of(&c->topology, id)->host;
    struct machines_job job =
        machines_job(id, "[ -n \"$(nft list table inet " PLUG_TABLE ")\" ]", host);

    machines_run(c, &job, 1, MACHINES_ASK_MS);
    shell_output_free(&job.output);
    return job.err != ERR_OK;
}

static int can_power(const struct cluster *c)
{
    char program[WORKDIR_PATH_MAX], folder[WORKDIR_PATH_MAX];
    if (!machines_power(c, program, folder)) {
        return outcome_error(OUTCOME_CONFIG, "rehome up --backend ssh --power PROGRAM",
                             "no program was given to cut the machines' power");
    }
    return OUTCOME_DONE;
}

/* Run a script in a local shell and wait for it. `s` is NULL if the shell could not be started. */
static enum err run_in_shell(struct shell *s, const char *script, uint32_t timeout_ms,
                             struct shell_output *ret_output)
{
    if (s == NULL) {
        return ERR_IO;
    }

    TRY(shell_send(s, script));
    return shell_wait(s, timeout_ms, ret_output);
}

/* Run `PROGRAM off|on PROCESS` in the folder where `up` ran, with REHOME_TOPOLOGY set. On failure,
 * print its whole output: that shows both the step and the reason. */
static int run_power(const struct cluster *c, const char *name, const char *what)
{
    char program[WORKDIR_PATH_MAX], folder[WORKDIR_PATH_MAX], topology[WORKDIR_PATH_MAX];
    struct shell_output output = {.code = -1};
    TRY(can_power(c));

    (void)machines_power(c, program, folder);
    workdir_path(c, topology, sizeof topology, "topology.yaml");
    const char *const argv[] = {"sh", "-s", "--", folder, topology, program, what, name, NULL};
    struct shell *s = shell_open(argv);
    enum err err =
        run_in_shell(s, "( cd \"$1\" && export " TOPOLOGY_VARIABLE "=\"$2\" && shift 2 && \"$@\" )",
                     POWER_MS, &output);

    int code = OUTCOME_DONE;
    if (err != ERR_OK) {
        outcome_progress("%s", output.text != NULL ? output.text : err_text(err));
        code = outcome_error(err == ERR_TIMEOUT ? OUTCOME_TIMEOUT : OUTCOME_IO, NULL,
                             "%s %s %s failed: see above", program, what, name);
    }

    shell_output_free(&output);
    shell_close(&s);
    return code;
}

/* Poll a machine that has power again until ssh reaches it. */
static int wait_back(const struct cluster *c, struct proc_id id)
{
    int64_t until_us = tick_now_us() + (int64_t)BACK_MS * 1000;
    while (!tick_interrupted()) {
        struct machines_job job = machines_job(id, "true");
        machines_forget(c, id);
        machines_run(c, &job, 1, MACHINES_ASK_MS);

        if (job.err == ERR_OK || tick_now_us() > until_us) {
            const int code = machines_check(c, &job, "reach it again");
            shell_output_free(&job.output);
            return code;
        }
        shell_output_free(&job.output);
        tick_sleep_ms(machines_refuses(c, id) ? MACHINES_REFUSED_MS : TRY_MS);
    }
    return outcome_error(OUTCOME_INTERRUPTED, "rehome status", "interrupted before %s was back",
                         topology_name(&c->topology, id));
}

static int power(const struct cluster *c, struct proc_id id, bool on)
{
    const char *name = topology_name(&c->topology, id);
    /* Record the new state first, in case this command is killed while it switches the power. */
    machines_set_off(c, name, !on);
    int code = run_power(c, name, on ? "on" : "off");
    if (code != OUTCOME_DONE) {
        machines_set_off(c, name, on);
        return code;
    }

    proc_remote_changed();
    if (!on) {
        machines_forget(c, id);
        return OUTCOME_DONE;
    }

    TRY(wait_back(c, id));
    return clocks_measure(c, id, true);
}

struct cuts {
    const struct cut *at;
    uint32_t n;
};

static void put_rules(FILE *out, const struct cluster *c, struct proc_id id, const void *context)
{
    const struct cuts *cuts = context;
    const struct cut_networks networks = {&c->topology, {c->block, c->private_block}};
    char table[CUT_PORT_LEN];
    cut_table(topology_proc_of(&c->topology, id)->host, table);

    fprintf(out, "VISIBLE=%s PRIVATE=%s TABLE=%s RULES='", c->block, c->private_block, table);
    cut_losses(out, cuts->at, cuts->n, &networks, id);
    cut_refusals(out, cuts->at, cuts->n, &networks, id);
    fputs("'\n", out);
}

static int cut(const struct cluster *c, const struct cut *cuts, uint32_t n,
               struct backend_hosts *hosts)
{
    const struct cuts all = {cuts, n};
    struct script s = {
        .name = "cut", .verb = "set", .at = hosts->at, .variables = put_rules, .context = &all};
    return script_set(c, &s, hosts);
}

static int64_t counted(const struct cluster *c, const struct cut *one)
{
    struct machines_job jobs[PROCS_MAX];
    int64_t sum = -1;
    uint32_t n = 0;

    /* Rejects are counted at the senders, drops at the receivers. */
    uint64_t counts = one->from | one->to;
    if (one->one_way) {
        counts = one->reject ? one->from : one->to;
    }

    for (uint16_t v = 1; v <= c->topology.procs_n; v++) {
        if ((counts >> v & 1) != 0) {
            char table[CUT_PORT_LEN];
            cut_table(c->topology.procs[v - 1].host, table);
            jobs[n++] =
                machines_job((struct proc_id){v}, "nft list counter inet %s cut%u", table, one->id);
        }
    }

    machines_run(c, jobs, n, MACHINES_ASK_MS);
    for (uint32_t i = 0; i < n; i++) {
        if (jobs[i].err == ERR_OK) {
            sum = max(sum, 0) + (int64_t)cut_counted(jobs[i].output.text);
        }
        shell_output_free(&jobs[i].output);
    }
    return sum;
}

/* -- Vagrant. -- */

/* Existing machines keep the topology that they were made with. */
static const char *topology_of_vagrant(void)
{
    static struct subprocess_output output;
    char program[WORKDIR_PATH_MAX];
    const char *const argv[] = {program, NULL};
    if (!bundled_files_program("vagrant", "topology", program, sizeof program) ||
        subprocess_run(argv, NULL, "", &output) != ERR_OK) {
        return "vagrant";
    }

    output.text[strcspn(output.text, "\n")] = '\0';
    return output.text[0] != '\0' ? output.text : "vagrant";
}

/* Write the output of `vagrant ssh-config` to a file, and return its path. */
static int ask_vagrant(const struct cluster *c, const char *topology,
                       char ret_path[WORKDIR_PATH_MAX])
{
    char program[WORKDIR_PATH_MAX];
    const char *const argv[] = {"sh", "-s", "--", program, NULL};
    struct shell_output output = {.code = -1};
    if (!bundled_files_program("vagrant", "ssh-config", program, sizeof program)) {
        return outcome_error(OUTCOME_UNREACHABLE, NULL, "vagrant/ssh-config is not installed");
    }

    workdir_path(c, ret_path, WORKDIR_PATH_MAX, "ssh");
    TRY(workdir_make_folder(ret_path));
    workdir_path(c, ret_path, WORKDIR_PATH_MAX, "ssh/vagrant");

    /* `topology` is an absolute path, so the script may change its folder. */
    struct shell *s = NULL;
    if (setenv(TOPOLOGY_VARIABLE, topology, 1) == 0) {
        s = shell_open(argv);
    }
    enum err err = run_in_shell(s, "( \"$1\" )", MACHINES_START_MS, &output);

    int code = OUTCOME_DONE;
    if (err != ERR_OK) {
        char line[256];
        code = outcome_error(OUTCOME_UNREACHABLE, "vagrant up", "vagrant ssh-config: %s",
                             shell_first_line(&output, line, sizeof line));
    } else if (workdir_write(ret_path, output.text, output.n) != ERR_OK) {
        code = outcome_errno(OUTCOME_EXISTS, errno, "cannot write %s", ret_path);
    }

    shell_output_free(&output);
    shell_close(&s);
    return code;
}

static int remember_vagrant(const struct cluster *c, const struct backend_place *place)
{
    char config[WORKDIR_PATH_MAX];
    char program[WORKDIR_PATH_MAX];
    struct backend_place full = *place;

    if (place->ssh_config == NULL) {
        TRY(ask_vagrant(c, place->topology, config));
        full.ssh_config = config;
    }
    if (place->power == NULL &&
        bundled_files_program("vagrant", "power", program, sizeof program)) {
        full.power = program;
    }

    return machines_remember(c, &full);
}

#define MACHINES                                                                         \
    .permitted = permitted, .away = true, .visit = visit_nothing, .procs = &proc_remote, \
    .plug = plug, .plugged = plugged, .power = power, .can_power = can_power,            \
    .power_words = "The power of its machine is cut", .cut = cut, .counted = counted,    \
    .fetch = fetch_take

const struct backend backend_ssh = {.word = "ssh",
                                    .reserve = reserve,
                                    .remember = machines_remember,
                                    .make = make,
                                    .remove = remove_deployed,
                                    MACHINES};
const struct backend backend_vagrant = {.word = "vagrant",
                                        .topology = topology_of_vagrant,
                                        .reserve = reserve,
                                        .remember = remember_vagrant,
                                        .make = make,
                                        .remove = remove_nothing,
                                        MACHINES};
