#include "cluster/lab/host/process/old_peer.h"

#include "cluster/terminal/text.h"
#include "node/base/oldest_peer.h"
#include "node/runtime/identity.h"

#include <jansson.h>
#include <unistd.h>

/* Since 2.0.0, `up` notes its version. Release 1.5.0 is known by the id that it gave a cluster. */
static bool was_started_by_older(const struct cluster *c)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, "cluster.json");
    json_t *root = json_load_file(path, 0, NULL);
    const bool has_version = json_object_get(root, "version") != NULL;
    json_decref(root);

    workdir_path(c, path, sizeof path, IDENTITY_CLUSTER_FILE);
    return !has_version && access(path, F_OK) != 0;
}

int old_peer_check_cluster(const struct cluster *c)
{
    if (!was_started_by_older(c) || !workdir_running(&c->workdir, c->name)) {
        return OUTCOME_DONE;
    }

    char next[ADVICE_MAX] = "rehome down; ";
    text_add(next, sizeof next, "%s", c->again);
    return outcome_error(OUTCOME_CONFIG, next,
                         "cluster '%s' was started by a release before " OLDEST_PEER
                         ", which cannot run with this one: " OLDEST_PEER_ADVICE
                         ". It keeps its state",
                         c->name);
}

void old_peer_put_check(FILE *out, const char *folder, const char *program, int code)
{
    fprintf(out,
            "version=$('%s/%s' --version </dev/null 2>/dev/null) || true\n"
            "case ${version#rehome } in " OLDEST_PEER_BEFORE
            ") echo \"$version\"; return %d; esac\n",
            folder, program, code);
}

int old_peer_refuse_host(const char *name, const char *line)
{
    return outcome_error(OUTCOME_CONFIG, OLDEST_PEER_ADVICE,
                         "the host of %s has %s, and a release before " OLDEST_PEER
                         " cannot run with this one",
                         name, line);
}
