/* backend: where the processes of a cluster run, and what can be broken there.
 *
 *     local   all processes share the loopback network; needs no privileges
 *     netns   a network namespace for each process, a switch between them; see also rootless.h
 *     ssh     a machine for each process, reached by ssh
 *     vagrant as ssh, with the configuration from `vagrant ssh-config`
 *
 * Functions that return an int print their errors and return an exit code. */
#ifndef CLUSTER_LAB_HOST_BACKEND_BACKEND_H
#define CLUSTER_LAB_HOST_BACKEND_BACKEND_H

#include "cluster/lab/fault/cut.h"
#include "cluster/lab/host/process/proc.h"
#include "cluster/lab/host/workdir/workdir.h"

/* The options of `rehome up` about where the processes run; a member is NULL if not given. */
struct backend_place {
    const char *block;      /* the addresses on the loopback */
    const char *ssh_config; /* how the machines are reached; only for backends with machines */
    const char *prefix;     /* where the daemons are installed on the machines */
    const char *power;      /* the program that switches machines off and on */
    const char *topology;   /* the machines' topology file; set by the caller */
};

/* The option rows that fill in a backend_place, for commands that start a cluster. */
#define BACKEND_PLACE_ROWS(place)                                                               \
    {"ssh-config",                                                                              \
     0,                                                                                         \
     "FILE",                                                                                    \
     "how ssh reaches the machines (default: your ssh configuration, or else their addresses)", \
     NULL,                                                                                      \
     &(place).ssh_config},                                                                      \
        {"prefix", 0,                                                                           \
         "DIR",    "run the daemons from DIR/libexec/rehome, not as systemd units",             \
         NULL,     &(place).prefix},                                                            \
    {                                                                                           \
        "power", 0, "PROGRAM", "`PROGRAM off|on PROCESS` switches its machine off or on", NULL, \
            &(place).power                                                                      \
    }

/* Some processes whose hosts are to be set, and what was found there. The sets are proc_sets. */
struct backend_hosts {
    uint64_t at;
    bool changed;       /* what they should have has changed, so there is no need to look first */
    uint64_t unreached; /* result: their machines are off or do not answer, which is no error */
    uint64_t lacked;    /* result: something was missing there, and is set now */
};

struct backend {
    const char *word;
    const char *(*topology)(void); /* returns the default topology; may be NULL */
    bool away;                     /* the processes run on other machines */
    /* Whether this user can use the backend; if not, prints an alternative. Creates nothing. */
    int (*permitted)(const char *instead);
    /* Fill in c->block and c->private_block; on entry c->block is the cluster's previous block or
     * "". `*ret_hold` is a descriptor that reserves the addresses until it is closed; -1: no
     * reservation is needed. */
    int (*reserve)(struct cluster *c, const struct backend_place *place, int *ret_hold);
    /* Record how the machines are reached; may be NULL. Until then, they are reached as at the last
     * start. */
    int (*remember)(const struct cluster *c, const struct backend_place *place);
    /* Create what the processes need before they start, after removing the remains of an earlier
     * start. */
    int (*make)(const struct cluster *c);
    /* Remove whatever exists of what `make` created, which may be nothing. No process may be
     * running. With `destroy`, also remove the processes' data outside the cluster's folder. */
    int (*remove)(const struct cluster *c, bool destroy);
    /* Move the command to where it can reach the processes. Call before it opens a socket. */
    int (*visit)(const struct cluster *c);
    const struct proc_ops *procs;
    /* Copy the processes' new output to the cluster's folder; NULL if they write there directly.
     * `all`: logs and call records, too. */
    int (*fetch)(const struct cluster *c, bool all);
    /* In the child that becomes a process: enter that process's environment. On failure, see
     * errno. */
    enum err (*enter)(const struct cluster *c, struct proc_id id);
    /* The remaining members are NULL if the backend has no networks that can be cut. */
    int (*plug)(const struct cluster *c, bool in, struct backend_hosts *hosts);
    bool (*plugged)(const struct cluster *c, struct proc_id id); /* true if unknown */
    int (*power)(const struct cluster *c, struct proc_id id, bool on);
    int (*can_power)(const struct cluster *c); /* NULL: power can always be cut */
    const char *power_words;                   /* describes what a power cut does */
    /* Give the hosts their share of these cuts, and of no others. */
    int (*cut)(const struct cluster *c, const struct cut *cuts, uint32_t n,
               struct backend_hosts *hosts);
    /* How many packets a cut dropped or refused; -1 if no cut ever had this number, or the count is
     * unknown. */
    int64_t (*counted)(const struct cluster *c, const struct cut *cut);
};

extern const struct backend backend_local, backend_netns, backend_ssh, backend_vagrant;

/* The backend that a cluster was started on. */
const struct backend *backend_of(const struct cluster *c);
/* Look up a backend by name; NULL selects the default. OUTCOME_USAGE suggests the nearest name. */
MUST_CHECK int backend_named(const char *word_or_null, const struct backend **ret);
/* The topology that is named, or else the backend's own; NULL: there is neither. */
const char *backend_topology(const struct backend *b, const char *named_or_null);
/* Whether the cluster can have this fault of its networks; prints an error if not. `what` names the
 * requested action. */
MUST_CHECK int backend_cuts(const struct cluster *c, enum fault_kind kind, const char *what);
/* Bring the processes' output into the cluster's folder. Prints any error. */
MUST_CHECK int backend_fetch(const struct cluster *c, bool all);
/* Remove whatever any backend left of this cluster. */
MUST_CHECK int backend_remove_all(const struct cluster *c, bool destroy);

#endif
