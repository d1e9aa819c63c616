#include "cluster/lab/fault/network.h"

#include "cluster/lab/fault/network_list.h"
#include "cluster/lab/fault/userns.h"
#include "node/base/checksum.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/name.h"

#include <errno.h>
#include <inttypes.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define OPERATOR_HOST "10.77.255.1" /* in the visible network, outside the processes' block */
#define MASK          16
#define GONE_TRIES    200
#define GONE_WAIT_NS  10000000

void network_of(const char *name, const char *folder, const struct topology *topology,
                struct network *ret)
{
    *ret = (struct network){.topology = topology};

    char *real = realpath(folder, NULL);
    const char *path = real != NULL ? real : folder;
    uint64_t h = checksum_fnv1a(CHECKSUM_BEGIN, path, strlen(path));
    free(real);

    snprintf(ret->prefix, sizeof ret->prefix, "rehome-%.*s-%012" PRIx64 "-", NAME_FOLDER_MAX, name,
             h & 0xffffffffffffu);

    /* `ip -batch` would split the name at these characters, or start a comment. */
    for (char *p = ret->prefix; (p = strpbrk(p, " \t'\"#\\")) != NULL;) {
        *p = '_';
    }
}

static const char *const nft_from_stdin[] = {"nft", "-f", "-", NULL};

/* Whether a child can make a network namespace, and run `argv` (NULL: nothing) there with `text` as
 * its input. If `rootless`, it does so in a user namespace. */
static bool can_in_new_namespace(bool rootless, const char *const argv[], const char *text)
{
    int status = 0;
    fflush(NULL);
    const pid_t pid = fork();
    if (pid == 0) {
        struct subprocess_output output;
        if (rootless && !userns_is_inside() && !userns_create()) {
            _exit(1);
        }

        const bool works = unshare(CLONE_NEWNET) == 0 &&
                           (argv == NULL || subprocess_run(argv, NULL, text, &output) == ERR_OK);
        _exit(works ? 0 : 1);
    }
    if (pid < 0) {
        return false;
    }

    while (waitpid(pid, &status, 0) < 0) {
        if (errno != EINTR) {
            return false;
        }
    }
    return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

enum err network_permitted(void)
{
    return can_in_new_namespace(false, NULL, "") ? ERR_OK : ERR_PERMISSION;
}

bool network_is_rootless(void)
{
    return geteuid() != 0 && (userns_is_inside() || network_permitted() != ERR_OK);
}

bool network_can_make(void)
{
    return userns_is_inside() || can_in_new_namespace(network_is_rootless(), NULL, "");
}

bool network_has_netem(void)
{
    static const char *const sh[] = {"sh", NULL};
    return can_in_new_namespace(network_is_rootless(), sh,
                                "ip link add lane type ifb && tc qdisc add dev lane root netem");
}

bool network_can_cut(void)
{
    return can_in_new_namespace(network_is_rootless(), nft_from_stdin,
                                "add table inet " CUT_TABLE "\n"
                                "add table netdev " CUT_TABLE "\n"
                                "add chain netdev " CUT_TABLE
                                " cuts { type filter hook ingress device lo priority 0; }\n");
}

/* -- Batches of commands for `ip -batch` and `nft -f`. -- */

struct batch {
    char *text;
    size_t size;
    FILE *out;
};

static void batch_open(struct batch *s)
{
    s->out = open_memstream(&s->text, &s->size);
    memory_need(s->out != NULL);
}

static const char *const ip_plain[] = {"ip", "-batch", "-", NULL};
/* It continues after a command that fails. */
static const char *const ip_forced[] = {"ip", "-force", "-batch", "-", NULL};
/* After `netns add`, ip returns to its first network. From a user namespace it may not return to
 * the machine's, so it starts in an empty one. */
static const char *const ip_apart[] = {"unshare", "--net", "ip", "-batch", "-", NULL};

/* Run the batch with one of these in the namespace `netns` (NULL: the current one), and free it. */
static enum err batch_run_ip(struct batch *s, const char *netns, const char *const ip[],
                             struct subprocess_output *ret_output)
{
    memory_need(fclose(s->out) == 0);

    enum err err = userns_run(ip, netns, s->text, ret_output);
    free(s->text);
    return err;
}

/* Load the batch with nft in the namespace of `who`, and free it. */
static enum err batch_run_nft(const struct network *n, const char *who, struct batch *s,
                              struct subprocess_output *ret_output)
{
    char path[NETWORK_PATH_LEN];
    network_list_path(n, who, path);
    memory_need(fclose(s->out) == 0);

    enum err err = userns_run(nft_from_stdin, path, s->text, ret_output);
    free(s->text);
    return err;
}

static enum err make_namespaces(const struct network *n, struct subprocess_output *ret_output)
{
    struct batch s;
    batch_open(&s);
    fprintf(s.out, "netns add %s" NETWORK_SWITCH "\n", n->prefix);
    for (uint32_t i = 0; i < n->topology->procs_n; i++) {
        fprintf(s.out, "netns add %s%s\n", n->prefix, n->topology->procs[i].name);
    }
    return batch_run_ip(&s, NULL, ip_apart, ret_output);
}

/* Create the bridges and a veth pair for each process. IPv6 addresses are off: they would only add
 * background traffic. */
static enum err make_switch(const struct network *n, struct subprocess_output *ret_output)
{
    struct batch s;
    char path[NETWORK_PATH_LEN];

    batch_open(&s);
    fprintf(s.out, "link set lo up\n");
    for (enum cut_net net = 0; net < CUT_NETS; net++) {
        const char *word = cut_net_word(net);
        fprintf(s.out,
                "link add %s type bridge forward_delay 0 stp_state 0 mcast_snooping 0\n"
                "link set %s addrgenmode none\n"
                "link set %s up\n",
                word, word, word);
        for (uint32_t i = 0; i < n->topology->procs_n; i++) {
            const struct topology_proc *p = &n->topology->procs[i];
            char port[CUT_PORT_LEN];
            cut_port(net, p->host, port);
            fprintf(s.out,
                    "link add %s type veth peer name %s netns %s%s\n"
                    "link set %s addrgenmode none\n"
                    "link set %s master %s up\n",
                    port, word, n->prefix, p->name, port, port, word);
        }
    }

    fprintf(s.out, "addr add " OPERATOR_HOST "/%d dev %s\n", MASK, cut_net_word(CUT_VISIBLE));
    network_list_path(n, NETWORK_SWITCH, path);
    return batch_run_ip(&s, path, ip_plain, ret_output);
}

static enum err make_proc(const struct network *n, const struct topology_proc *p,
                          struct subprocess_output *ret_output)
{
    struct batch s;
    char path[NETWORK_PATH_LEN];

    batch_open(&s);
    fprintf(s.out, "link set lo up\n");
    for (enum cut_net net = 0; net < CUT_NETS; net++) {
        const char *word = cut_net_word(net);
        fprintf(s.out,
                "link set %s addrgenmode none\n"
                "addr add %s.%u/%d dev %s\n"
                "link set %s up\n",
                word, cut_net_block(net), p->host, MASK, word, word);
    }

    network_list_path(n, p->name, path);
    return batch_run_ip(&s, path, ip_plain, ret_output);
}

enum err network_make(const struct network *n, struct subprocess_output *ret_output)
{
    TRY(make_namespaces(n, ret_output));
    TRY(make_switch(n, ret_output));
    for (uint32_t i = 0; i < n->topology->procs_n; i++) {
        TRY(make_proc(n, &n->topology->procs[i], ret_output));
    }

    struct batch s;
    batch_open(&s);
    cut_switch(s.out, n->topology);
    return batch_run_nft(n, NETWORK_SWITCH, &s, ret_output);
}

/* -- Removing the network. -- */

/* Take the switch's namespace off the list: processes in it only observe, and must not be
 * killed. */
static void exclude_switch(struct network_list *list)
{
    size_t tail = strlen(NETWORK_SWITCH);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < list->n; i++) {
        size_t len = strlen(list->names[i]);
        if (len < tail || strcmp(list->names[i] + len - tail, NETWORK_SWITCH) != 0) {
            memmove(list->names[kept++], list->names[i], len + 1);
        }
    }
    list->n = kept;
}

static bool kill_all(const struct network_list *list)
{
    const struct timespec wait = {.tv_nsec = GONE_WAIT_NS};
    for (unsigned i = 0; i < GONE_TRIES; i++) {
        if (network_list_signal(list, SIGKILL) == 0) {
            return true;
        }
        nanosleep(&wait, NULL);
    }
    return false;
}

enum err network_remove(const struct network *n, struct subprocess_output *ret_output)
{
    struct network_list *list = memory_new(1, sizeof *list);
    struct batch s;
    enum err err = ERR_OK;

    *ret_output = (struct subprocess_output){0};
    network_list_find(n, list);
    if (list->n == 0) {
        goto done;
    }

    batch_open(&s);
    for (uint32_t i = 0; i < list->n; i++) {
        fprintf(s.out, "netns del %s\n", list->names[i]);
    }

    exclude_switch(list);
    bool killed = kill_all(list);
    err = batch_run_ip(&s, NULL, ip_forced, ret_output);
    if (err == ERR_IO && network_found(n) == 0) {
        err = ERR_OK; /* another command deleted the namespaces at the same time */
    }
    if (err == ERR_OK && !killed) {
        err = ERR_TIMEOUT;
    }

done:
    free(list);
    return err;
}

uint32_t network_found(const struct network *n)
{
    struct network_list *list = memory_new(1, sizeof *list);

    network_list_find(n, list);
    uint32_t found = list->n;
    free(list);
    return found;
}

/* -- Using the network. -- */

enum err network_enter(const struct network *n, const char *who)
{
    char path[NETWORK_PATH_LEN], room[PATH_MAX];
    network_list_path(n, who, path);
    return subprocess_enter(userns_path(path, room));
}

enum err network_plug(const struct network *n, struct proc_id proc, bool in,
                      struct subprocess_output *ret_output)
{
    struct batch s;
    char path[NETWORK_PATH_LEN];
    const struct topology_proc *p = topology_proc_of(n->topology, proc);
    ASSERT(p != NULL);

    batch_open(&s);
    for (enum cut_net net = 0; net < CUT_NETS; net++) {
        char port[CUT_PORT_LEN];
        cut_port(net, p->host, port);
        fprintf(s.out, "link set %s %s\n", port, in ? "up" : "down");
    }

    network_list_path(n, NETWORK_SWITCH, path);
    return batch_run_ip(&s, path, ip_plain, ret_output);
}

bool network_plugged(const struct network *n, struct proc_id proc)
{
    struct subprocess_output output;
    char path[NETWORK_PATH_LEN];
    char port[CUT_PORT_LEN];
    const struct topology_proc *p = topology_proc_of(n->topology, proc);
    const char *const show[] = {"ip", "-o", "link", "show", "dev", port, "up", NULL};
    ASSERT(p != NULL);
    cut_port(CUT_VISIBLE, p->host, port);

    network_list_path(n, NETWORK_SWITCH, path);
    /* ip prints the port only if it is up. */
    return userns_run(show, path, "", &output) != ERR_OK || output.n > 0;
}

uint32_t network_kill(const struct network *n, struct proc_id proc)
{
    struct network_list *list = memory_new(1, sizeof *list);
    const struct topology_proc *p = topology_proc_of(n->topology, proc);
    ASSERT(p != NULL);

    list->n = 1;
    snprintf(list->names[0], NETWORK_PATH_LEN, "%s%s", n->prefix, p->name);
    uint32_t signalled = network_list_signal(list, SIGKILL);
    free(list);
    return signalled;
}

/* -- Cuts. -- */

enum err network_cut(const struct network *n, const struct cut *cuts, uint32_t cuts_n,
                     struct subprocess_output *ret_output)
{
    struct batch s;
    const struct cut_networks networks = {n->topology,
                                          {cut_net_block(CUT_VISIBLE), cut_net_block(CUT_PRIVATE)}};

    batch_open(&s);
    cut_drops(s.out, cuts, cuts_n, &networks);
    if (batch_run_nft(n, NETWORK_SWITCH, &s, ret_output) != ERR_OK) {
        /* Someone may have deleted the switch's chain. */
        batch_open(&s);
        cut_switch(s.out, n->topology);
        cut_drops(s.out, cuts, cuts_n, &networks);
        TRY(batch_run_nft(n, NETWORK_SWITCH, &s, ret_output));
    }

    for (uint16_t v = 1; v <= n->topology->procs_n; v++) {
        batch_open(&s);
        cut_refusals(s.out, cuts, cuts_n, &networks, (struct proc_id){v});
        TRY(batch_run_nft(n, n->topology->procs[v - 1].name, &s, ret_output));
    }
    return ERR_OK;
}

static int64_t counted_at(const struct network *n, const char *who, const char *table,
                          const struct cut *cut)
{
    struct subprocess_output output;
    char path[NETWORK_PATH_LEN];
    char name[NAME_LEN];
    const char *const list[] = {"nft", "list", "counter", cut->reject ? "inet" : "netdev",
                                table, name,   NULL};

    snprintf(name, sizeof name, "cut%u", cut->id);
    network_list_path(n, who, path);
    if (userns_run(list, path, "", &output) != ERR_OK) {
        return -1;
    }
    return (int64_t)cut_counted(output.text);
}

int64_t network_counted(const struct network *n, const struct cut *cut)
{
    if (!cut->reject) {
        return counted_at(n, NETWORK_SWITCH, CUT_TABLE, cut);
    }

    /* Rejects are counted at each sender. */
    int64_t sum = -1;
    uint64_t senders = cut->from;
    if (!cut->one_way) {
        senders |= cut->to;
    }

    for (uint16_t v = 1; v <= n->topology->procs_n; v++) {
        if ((senders >> v & 1) != 0) {
            char table[CUT_PORT_LEN];
            cut_table(n->topology->procs[v - 1].host, table);
            int64_t one = counted_at(n, n->topology->procs[v - 1].name, table, cut);
            if (one >= 0) {
                sum = max(sum, 0) + one;
            }
        }
    }
    return sum;
}
