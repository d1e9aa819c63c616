#include "cluster/lab/host/script.h"

#include "cluster/lab/fault/network_list.h"
#include "cluster/lab/fault/userns.h"
#include "cluster/lab/host/bundled_files.h"
#include "cluster/lab/host/machines.h"
#include "cluster/lab/host/proc_remote.h"
#include "cluster/terminal/memory_text.h"

#include <libgen.h>
#include <string.h>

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
    if (s->variables != NULL) {
        s->variables(out, c, id, s->context);
    }
    if (s->as_owner) {
        fputs("[ $(id -u) != 0 ] || set -- setpriv --clear-groups $(stat -c '--reuid=%u "
              "--regid=%g' \"$STATE\")\n",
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
    snprintf(s->said, sizeof s->said, "%.*s", (int)strcspn(output.text, "\n"), output.text);
    if (err != ERR_OK) {
        return outcome_error(OUTCOME_IO, "rehome faults", "cannot %s: %s", what, s->said);
    }
    return OUTCOME_DONE;
}

static int run_there(const struct cluster *c, struct script *s, FILE *text, const char *what)
{
    struct machines_job jobs[PROCS_MAX] = {0};
    uint32_t n = 0;
    int code = OUTCOME_DONE;
    for (uint16_t v = 1; v <= c->topology.procs_n; v++) {
        if ((s->at >> v & 1) != 0 && !machines_is_off(c, c->topology.procs[v - 1].name)) {
            size_t length = 0;
            FILE *out = memory_text(&jobs[n].script, &length);
            put_script(out, c, s, (struct proc_id){v}, text);
            memory_text_end(out);
            jobs[n++].to.v = v;
        }
    }

    machines_run(c, jobs, n, MACHINES_START_MS);
    for (uint32_t i = 0; i < n; i++) {
        if (code == OUTCOME_DONE) {
            code = machines_check(c, &jobs[i], what);
        }
        (void)shell_first_line(&jobs[i].output, s->said, sizeof s->said);
        shell_output_free(&jobs[i].output);
    }

    proc_remote_changed();
    return code;
}

int script_run(const struct cluster *c, struct script *s)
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
        code = run_there(c, s, text, what);
    } else {
        code = run_here(c, s, text, what);
    }

    fclose(text);
    return code;
}

bool script_has_disk(const struct topology_proc *p)
{
    return p->kind == PROC_NODE || p->kind == PROC_PG || p->kind == PROC_ICM;
}

int script_disk(const struct cluster *c, uint64_t at, const char *verb)
{
    struct script s = {.name = "disk", .verb = verb};
    for (uint16_t v = 1; v <= c->topology.procs_n && c->disks; v++) {
        if (script_has_disk(&c->topology.procs[v - 1])) {
            s.at |= at & (UINT64_C(1) << v);
        }
    }

    if (s.at == 0) {
        return OUTCOME_DONE;
    }
    return script_run(c, &s);
}

static void put_addresses(FILE *out, const struct cluster *c, struct proc_id id,
                          const void *context)
{
    (void)context;
    const uint32_t host = topology_proc_of(&c->topology, id)->host;
    fprintf(out, "VISIBLE=%s.%u PRIVATE=%s.%u TABLE=" SCRIPT_PLUG_TABLE "\n", c->block, host,
            c->private_block, host, host);
}

int script_plug(const struct cluster *c, uint64_t at, bool in)
{
    struct script s = {
        .name = "unplug", .verb = in ? "off" : "on", .at = at, .variables = put_addresses};
    return script_run(c, &s);
}
