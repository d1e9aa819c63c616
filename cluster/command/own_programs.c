#include "cluster/command/own_programs.h"

#include "cluster/chaos/runner/scenario_virtual.h"
#include "cluster/command/status_json.h"
#include "node/base/memory.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SURVEY_WAIT_MS 1000
#define PATH_CHARS     "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./"

static json_t *status_of(const struct cluster *c, struct operator_client *client)
{
    struct view *s = memory_new(1, sizeof *s);
    struct cluster_status_homes homes = {0};
    char why[CLUSTER_STATUS_WHY_LEN];
    s->cluster = *c;
    s->client = client;

    status_poll_run(client, c, SURVEY_WAIT_MS, &s->cluster_status);
    cluster_view_homes(s, &homes);
    const bool healthy = cluster_status_healthy(&s->cluster_status, &c->topology, &homes, why);

    json_t *status = status_json_all(s, &homes, healthy, why);
    free(s);
    return status;
}

/* `--judge "$UNSET"` would pass every run. */
static void refuse_empty(const char *option, const char *const commands[])
{
    for (; *commands != NULL; commands++) {
        if ((*commands)[strspn(*commands, " \t\n")] == '\0') {
            exit(outcome_error(OUTCOME_USAGE, NULL, "the command of %s is empty", option));
        }
    }
}

/* A judge starts only after the run, and a program of --with may write it until then. So a plain
 * path that cannot be executed now gets a warning. */
static void warn_of_judge(const char *command)
{
    char path[PATH_MAX];
    const size_t length = strspn(command, PATH_CHARS);
    snprintf(path, sizeof path, "%.*s", (int)length, command);

    const bool plain = command[length] == '\0' || command[length] == ' ';
    if (plain && strchr(path, '/') != NULL && access(path, X_OK) != 0) {
        outcome_progress("warning: your check %s cannot be started now (%s); the run fails if that "
                         "is still so at its end",
                         path, strerror(errno));
    }
}

void own_programs_prepare(struct companions_options *o, const char *backend)
{
    if (companions_any(o) && scenario_virtual_is(backend)) {
        exit(outcome_error(OUTCOME_USAGE, "take --backend local",
                           "--with and --judge need real processes, and --backend sim has none"));
    }

    refuse_empty("--with", o->with);
    refuse_empty("--judge", o->judge);
    for (uint32_t i = 0; o->judge[i] != NULL; i++) {
        warn_of_judge(o->judge[i]);
    }
    o->status = status_of;
}
