#include "cluster/lab/host/backend/backend.h"

#include "cluster/lab/host/backend/privileges.h"
#include "cluster/lab/host/disk/disk_loss.h"
#include "node/base/nearest.h"

#include <stdio.h>
#include <string.h>

#define PROBLEM_LEN 256

static const struct backend *const backends[] = {&backend_local, &backend_netns, &backend_ssh,
                                                 &backend_vagrant};
#define BACKENDS_N (sizeof backends / sizeof backends[0])

static const struct backend *find(const char *word)
{
    for (size_t i = 0; i < BACKENDS_N; i++) {
        if (strcmp(backends[i]->word, word) == 0) {
            return backends[i];
        }
    }
    return NULL;
}

const struct backend *backend_of(const struct cluster *c)
{
    const struct backend *b = find(c->backend);
    return b != NULL ? b : backends[0];
}

int backend_named(const char *word_or_null, const struct backend **ret)
{
    const char *word = word_or_null != NULL ? word_or_null : backends[0]->word;
    struct nearest near = nearest_to(word);
    for (size_t i = 0; i < BACKENDS_N; i++) {
        nearest_offer(&near, backends[i]->word);
    }
    if (near.distance != 0) {
        return outcome_error(OUTCOME_USAGE, NULL,
                             "there is no backend '%s'; the nearest name is '%s'", word, near.best);
    }

    *ret = find(word);
    return OUTCOME_DONE;
}

const char *backend_topology(const struct backend *b, const char *named_or_null)
{
    if (named_or_null == NULL && b->topology != NULL) {
        return b->topology();
    }
    return named_or_null;
}

int backend_cuts(const struct cluster *c, enum fault_kind kind, const char *what)
{
    const struct backend *b = backend_of(c);
    const enum privileges_need need = kind == FAULT_SLOW ? PRIVILEGES_SLOW : PRIVILEGES_CUTS;
    if (b->cut == NULL) {
        char problem[PROBLEM_LEN];
        snprintf(problem, sizeof problem,
                 "%s needs networks that can be cut, and the backend %s has none", what, b->word);
        return privileges_advise_restart(c, need, OUTCOME_CONFIG, problem);
    }

    if (kind == FAULT_SLOW && !b->away && privileges_obstacle(need) != NULL) {
        return privileges_advise_restart(c, need, OUTCOME_PRIVILEGES, "cannot slow the link");
    }
    return OUTCOME_DONE;
}

int backend_fetch(const struct cluster *c, bool all)
{
    const struct backend *b = backend_of(c);
    if (all) {
        disk_loss_restore_events(c);
    }
    if (b->fetch == NULL) {
        return OUTCOME_DONE;
    }
    return b->fetch(c, all);
}

int backend_remove_all(const struct cluster *c, bool destroy)
{
    /* Every backend cleans up, even after one has failed; the first error is returned. */
    int code = OUTCOME_DONE;
    for (size_t i = 0; i < BACKENDS_N; i++) {
        int one = backends[i]->remove(c, destroy);
        if (code == OUTCOME_DONE) {
            code = one;
        }
    }
    return code;
}
