#include "cluster/lab/host/backend/script.h"

#include "cluster/lab/fault/network_list.h"
#include "cluster/lab/fault/userns.h"
#include "cluster/lab/files/bundled_files.h"
#include "cluster/lab/host/machine/machines.h"
#include "cluster/lab/host/process/proc_remote.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/proc_set.h"

#include <libgen.h>
#include <stdlib.h>
#include <string.h>

#define LACKED "@lacked " /* and the number of the process */

static void put_variable(FILE *out, const char *name, const char *value)
{
    fprintf(out, "%s='", name);
    for (const char *p = value; *p != '\0'; p++) {
        if (*p == '\'') {
            fputs("'\\''", out);
        } else {
            fputc(*p, out);
        }
    }
    fputs("'\n", out);
}

static void put_place(FILE *out, const struct cluster *c, const struct topology_proc *p)
{
    struct machines_layout l = {.units = false};
    char state[WORKDIR_PATH_MAX + NAME_LEN], unit[2 * NAME_LEN], netns[NETWORK_PATH_LEN];
    struct network n;

    const bool away = backend_of(c)->away && machines_layout(c, &l);
    if (away) {
        snprintf(state, sizeof state, "%s/%s", l.state, p->name);
    } else {
        workdir_proc_path(c, p->name, "", state, sizeof state);
        (void)proc_find(proc_program(p->kind), l.programs, sizeof l.programs);
    }

    network_of(c->name, c->folder, &c->topology, &n);
    network_list_path(&n, p->name, netns);
    put_variable(out, "NETNS", backend_of(c) == &backend_netns ? netns : "");
    proc_remote_unit(p, unit, sizeof unit);
    put_variable(out, "STATE", state);
    put_variable(out, "PROGRAMS", away ? l.programs : dirname(l.programs));
    put_variable(out, "UNIT", l.units ? unit : "");
}

/* Write a shell command that sets the variables and runs the script `text` in a subshell. */
static void put_script(FILE *out, const struct cluster *c, const struct script *s,
                       struct proc_id id, FILE *text)
{
    fputs("(set -a; set --\n", out);
    put_place(out, c, topology_proc_of(&c->topology, id));
    fprintf(out, "LACKED='" LACKED "%u'\n", id.v);
    if (s->variables != NULL) {
        s->variables(out, c, id, s->context);
    }
    if (s->as_owner) {
        /* The stat of uutils takes a separate format that begins with -- for an option. */
        fputs("[ $(id -u) != 0 ] || [ ! -e \"$STATE\" ] || set -- setpriv --clear-groups "
              "$(stat '--format=--reuid=%u --regid=%g' \"$STATE\")\n",
              out);
    }

    fprintf(out, "\"$@\" sh -s %s <<'REHOME-END'\n", s->verb);
    if (fseek(text, 0, SEEK_SET) != 0) {
        fputs("echo 'the script cannot be read'; exit 1\n", out);
    }
    for (int byte; (byte = getc(text)) != EOF;) {
        putc(byte, out);
    }
    fputs("REHOME-END\n)\n", out);
}

/* Take the output of some of the processes; `text` may be NULL. */
static void take_output(struct script *s, const char *text)
{
    while (text != NULL && text[0] != '\0') {
        const size_t length = strcspn(text, "\n");
        if (strncmp(text, LACKED, strlen(LACKED)) == 0) {
            const uint16_t v = (uint16_t)strtoul(text + strlen(LACKED), NULL, 10);
            s->lacked |= proc_set_of((struct proc_id){v});
        } else if (s->said[0] == '\0') {
            snprintf(s->said, sizeof s->said, "%.*s", (int)length, text);
        }
        text += length + strspn(text + length, "\n");
    }
}

/* The scripts outlive a command that is killed, so a lock makes the next command wait for them. */
static int run_here(const struct cluster *c, struct script *s, FILE *text, const char *what)
{
    struct subprocess_output output;
    const char *const argv[] = {"flock", c->folder, "sh", "-s", NULL};
    char *all = NULL;
    size_t length = 0;
    FILE *out = memory_text(&all, &length);

    for (uint16_t v = 1; v <= c->topology.procs_n; v++) {
        if ((s->at >> v & 1) != 0) {
            fputs("{\n", out);
            put_script(out, c, s, (struct proc_id){v}, text);
            fputs("} &\nset -- \"$@\" $!\n", out);
        }
    }
    fputs("failed=0; for pid; do wait $pid || failed=1; done; exit $failed\n", out);
    memory_text_end(out);

    enum err err = userns_run(argv, NULL, all, &output);
    free(all);
    take_output(s, output.text);
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, "rehome faults", "cannot %s: %s", what, s->said);
    }
    return OUTCOME_DONE;
}

/* With `ret_unreached`, a machine that cannot be reached is added there, and is no error. */
static int run_there(const struct cluster *c, struct script *s, FILE *text, const char *what,
                     uint64_t *ret_unreached)
{
    struct machines_job jobs[PROCS_MAX] = {0};
    uint32_t n = 0;
    PROC_SET_EACH (id, s->at & proc_set_all(&c->topology)) {
        size_t length = 0;
        FILE *out = memory_text(&jobs[n].script, &length);
        put_script(out, c, s, id, text);
        memory_text_end(out);
        jobs[n++].to = id;
    }
    machines_run(c, jobs, n, MACHINES_START_MS);

    int code = OUTCOME_DONE;
    for (struct machines_job *job = jobs; job < jobs + n; job++) {
        const bool answered = job->err == ERR_OK || job->err == ERR_INVALID;
        if (answered) {
            take_output(s, job->output.text);
        }

        if (!answered && ret_unreached != NULL) {
            *ret_unreached |= proc_set_of(job->to);
        } else if (code == OUTCOME_DONE &&
                   !machines_is_off(c, topology_name(&c->topology, job->to))) {
            code = machines_check(c, job, what);
        }
        shell_output_free(&job->output);
    }

    proc_remote_changed();
    return code;
}

static int run(const struct cluster *c, struct script *s, uint64_t *ret_unreached)
{
    char path[BUNDLED_FILES_PATH_MAX], what[2 * NAME_LEN];
    FILE *text = NULL;
    if (bundled_files_program("faults", s->name, path, sizeof path)) {
        text = fopen(path, "re");
    }
    if (text == NULL) {
        return outcome_error(OUTCOME_IO, "set REHOME_SHARE to the folder that has faults/",
                             "faults/%s is not installed", s->name);
    }

    snprintf(what, sizeof what, "do `%s %s`", s->name, s->verb);
    int code = OUTCOME_DONE;
    if (backend_of(c)->away) {
        code = run_there(c, s, text, what, ret_unreached);
    } else {
        code = run_here(c, s, text, what);
    }

    fclose(text);
    return code;
}

int script_run(const struct cluster *c, struct script *s)
{
    return run(c, s, NULL);
}

int script_set(const struct cluster *c, struct script *s, struct backend_hosts *hosts)
{
    s->at &= hosts->at & ~hosts->unreached;
    if (s->at == 0) {
        return OUTCOME_DONE;
    }

    const int code = run(c, s, &hosts->unreached);
    hosts->lacked |= s->lacked;
    return code;
}

bool script_has_disk(const struct topology_proc *p)
{
    return p->kind == PROC_NODE || p->kind == PROC_PG || p->kind == PROC_ICM;
}

uint64_t script_disks(const struct topology *t)
{
    uint64_t procs = 0;
    PROC_SET_EACH (id, proc_set_all(t)) {
        procs |= script_has_disk(topology_proc_of(t, id)) ? proc_set_of(id) : 0;
    }
    return procs;
}

int script_disk(const struct cluster *c, uint64_t at, const char *verb)
{
    struct script s = {
        .name = "disk", .verb = verb, .at = c->disks ? at & script_disks(&c->topology) : 0};
    if (s.at == 0) {
        return OUTCOME_DONE;
    }
    return script_run(c, &s);
}
