#include "cluster/lab/host/backend/privileges.h"

#include "cluster/lab/fault/network.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/terminal/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define SUDO_LATER "A cluster that is started with sudo needs sudo for its later commands too"

static bool may_open(const char *device)
{
    return access(device, R_OK | W_OK) == 0;
}

static const char *rootless_obstacle(enum privileges_need need)
{
    if (!network_can_make()) {
        return "this system forbids user namespaces, so network and disk faults take root";
    }
    if (need == PRIVILEGES_SLOW && !may_open("/dev/net/tun") && !network_has_netem()) {
        return "a slow link needs a kernel with netem, or /dev/net/tun, which you may not open";
    }
    if (need == PRIVILEGES_DISKS && !may_open("/dev/fuse")) {
        return "disk faults need /dev/fuse, which you may not open";
    }
    return NULL;
}

const char *privileges_obstacle(enum privileges_need need)
{
    const bool root = geteuid() == 0;
    if (need == PRIVILEGES_CGROUPS) {
        return root ? NULL : "only root can make one";
    }
    if (network_is_rootless()) {
        return rootless_obstacle(need);
    }

    if (need == PRIVILEGES_DISKS && !root) {
        return "only root can mount the disks";
    }
    if (need == PRIVILEGES_CUTS && !network_can_make()) {
        return "network namespaces take CAP_SYS_ADMIN, which root lacks here, as in most "
               "containers";
    }
    return NULL;
}

static void add_own_arguments(char command[ADVICE_MAX])
{
    FILE *in = fopen("/proc/self/cmdline", "re");
    if (in == NULL) {
        return;
    }

    char *word = NULL;
    size_t size = 0;
    for (uint32_t i = 0; getdelim(&word, &size, '\0', in) > 0; i++) {
        if (i > 0) {
            (void)advice_add(command, ADVICE_MAX, word);
        }
    }
    free(word);
    fclose(in);
}

int privileges_check(enum privileges_need need, const char *instead)
{
    const char *obstacle = privileges_obstacle(need);
    if (obstacle == NULL) {
        return OUTCOME_DONE;
    }
    if (geteuid() == 0) {
        return outcome_error(OUTCOME_PRIVILEGES, instead, "%s", obstacle);
    }

    char next[ADVICE_MAX] = "sudo rehome";
    add_own_arguments(next);
    text_add(next, sizeof next, "      %s", instead);
    return outcome_error(OUTCOME_PRIVILEGES, next, "%s. " SUDO_LATER, obstacle);
}

int privileges_check_disks(const struct cluster *c, const char *instead)
{
    TRY(privileges_check(PRIVILEGES_DISKS, instead));
    if (geteuid() == 0 || backend_of(c) == &backend_netns) {
        return OUTCOME_DONE;
    }

    char next[ADVICE_MAX] = "rehome";
    add_own_arguments(next);
    text_add(next, sizeof next, " --backend netns");
    return outcome_error(OUTCOME_PRIVILEGES, next, "without root, disks need the backend netns");
}

int privileges_advise_restart(const struct cluster *c, enum privileges_need need, enum outcome code,
                              const char *problem)
{
    const char *obstacle = backend_of(c)->away ? NULL : privileges_obstacle(need);
    if (obstacle != NULL && geteuid() == 0) {
        return outcome_error(code, "rehome open --sim", "%s; %s", problem, obstacle);
    }

    /* Root has a state folder of its own, so the user takes this cluster down. */
    char next[ADVICE_MAX] = "";
    text_add(next, sizeof next, "rehome down && %s%s", obstacle != NULL ? "sudo " : "", c->again);

    const bool of_network = need == PRIVILEGES_CUTS || need == PRIVILEGES_SLOW;
    const bool as_user = obstacle == NULL && geteuid() != 0;
    if (backend_of(c) == &backend_local && (of_network || as_user)) {
        text_add(next, sizeof next, " --backend netns");
    }
    if (need == PRIVILEGES_DISKS) {
        text_add(next, sizeof next, " --disks");
    }

    if (obstacle == NULL) {
        return outcome_error(code, next, "%s", problem);
    }
    if (need == PRIVILEGES_CUTS) {
        text_add(next, sizeof next, "      rehome open --sim");
    }
    return outcome_error(code, next, "%s; %s. " SUDO_LATER, problem, obstacle);
}
