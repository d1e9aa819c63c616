/* fault: what can be broken on purpose, in one list.
 *
 * Commands, scenarios, both worlds, judges and reports read it. To add a fault, add its row and
 * implement it in the simulation (cluster/sim/sim_world_faults.c) and for real processes
 * (cluster/lab/breaking/injection.c, or a script in deploy/faults). */
#ifndef NODE_BASE_FAULT_H
#define NODE_BASE_FAULT_H

#include "node/base/vocabulary.h"

#include <stddef.h>
#include <stdint.h>

/* The kind of target. */
enum fault_target {
    FAULT_TARGET_PROCESS,
    FAULT_TARGET_SERVICE, /* one service of a node; the process keeps running */
    FAULT_TARGET_PARTS,   /* the network between two parts; reported for all their processes */
    FAULT_TARGET_NETWORK, /* the same, or all links of a process; degraded, not cut */
    FAULT_TARGET_DISK,
    FAULT_TARGET_CLOCK,
    FAULT_TARGET_MACHINE, /* the processor or the memory that a process gets */
    FAULT_TARGET_MEMBERS, /* a node's membership of the cluster */
    FAULT_TARGET_ENTRY    /* a gateway or CVP server (ingress.h); reported for its fleet */
};

/* The `value` of a fault's events. A fault between two parts has an event for every process in
 * either part. */
#define FAULT_PART_TARGET  1    /* the process is the target, or is in the first part */
#define FAULT_PART_OTHER   2    /* the process is in the second part */
#define FAULT_PART_OUTSIDE (-1) /* the target of a fault that nobody ordered */

/* The effect on the target, which decides how the fault is undone. */
enum fault_life {
    FAULT_LIFE_ENDS,   /* it loses its memory, and is restarted */
    FAULT_LIFE_SLEEPS, /* it freezes, and continues with its memory intact when woken */
    FAULT_LIFE_ALONE,  /* it runs, but is isolated until it is plugged in */
    FAULT_LIFE_RUNS    /* it runs in a degraded environment until the fault is healed */
};

/* How other processes notice the fault. */
enum fault_notice {
    FAULT_NOTICE_CLOSED,   /* their connections end, at once */
    FAULT_NOTICE_FAREWELL, /* it announces that it is leaving */
    FAULT_NOTICE_SILENCE,  /* they miss its heartbeats */
    FAULT_NOTICE_DELAY     /* its answers come late, if at all */
};

/* Where the fault can be injected. The simulation supports all faults. */
enum fault_place {
    FAULT_PLACE_ANY,
    FAULT_PLACE_CUTS,  /* where networks can be cut (backends netns, ssh, vagrant) */
    FAULT_PLACE_DISKS, /* where processes have disks of their own (`rehome up --disks`) */
    FAULT_PLACE_ROOT   /* wherever the user is root */
};

/* The table of faults. P rows affect a whole process, and can be named in `kill --how` and in
 * scenarios; X rows are all others. Both have the columns (NAME, word, how, detail, meets, life,
 * notice, place, done, meaning).
 *
 * The text of a fault's events is `how`, then `detail` or the affected service. `status` prints
 * `done`, as in "hung 4 s ago". Events store the row number and seeds draw by it, so add new rows
 * at the end. */
#define FAULT_ROWS(P, X)                                                                        \
    P(CRASH, crash, "crash", "", PROCESS, ENDS, CLOSED, ANY, "killed",                          \
      "SIGKILL, or a service that dies without warning")                                        \
    P(POWER, power, "power", "", PROCESS, ENDS, SILENCE, CUTS, "killed",                        \
      "all processes of the target's machine or namespace end at once")                         \
    P(STOP, stop, "stop", "", PROCESS, ENDS, FAREWELL, ANY, "stopped",                          \
      "SIGTERM: the process stops cleanly")                                                     \
    P(HANG, hang, "hang", "", PROCESS, SLEEPS, SILENCE, ANY, "hung",                            \
      "SIGSTOP: the process freezes")                                                           \
    X(SERVICE_CRASH, service_crash, "crash", "", SERVICE, ENDS, CLOSED, ANY, "killed",          \
      "a service of a node dies without warning; the process keeps running")                    \
    X(SERVICE_STOP, service_stop, "stop", "", SERVICE, ENDS, FAREWELL, ANY, "stopped",          \
      "a service of a node stops cleanly; the process keeps running")                           \
    P(UNPLUG, unplug, "unplug", "", PROCESS, ALONE, SILENCE, CUTS, "unplugged",                 \
      "both of its networks are unplugged: the process keeps running")                          \
    X(PARTITION, partition, "partition", "", PARTS, RUNS, SILENCE, CUTS, "cut off",             \
      "the network between two sides drops or rejects their packets")                           \
    X(ONE_WAY, one_way, "partition", "one-way", PARTS, RUNS, SILENCE, CUTS, "cut off",          \
      "the network between two sides drops packets in one direction")                           \
    X(PRIVATE, private, "partition", "private", PARTS, RUNS, SILENCE, CUTS, "cut off",          \
      "the private network between two sides of a pair is cut")                                 \
    X(SLOW, slow, "slow", "", NETWORK, RUNS, DELAY, CUTS, "slowed",                             \
      "the network between two sides delays packets or drops some")                             \
    X(DISK_SLOW, disk_slow, "disk_slow", "", DISK, RUNS, DELAY, DISKS, "slowed",                \
      "the syncs of a process's state files take longer")                                       \
    X(DISK_STALL, disk_stall, "disk_stall", "", DISK, RUNS, DELAY, DISKS, "stalled",            \
      "the syncs of a process's state files block")                                             \
    X(DISK_FULL, disk_full, "disk_full", "", DISK, RUNS, DELAY, DISKS, "disk full",             \
      "the disk of a process has no room; it may end")                                          \
    X(DISK_ERROR, disk_error, "disk_error", "", DISK, RUNS, DELAY, DISKS, "disk failed",        \
      "the disk of a process fails; it may end")                                                \
    X(CLOCK, clock, "clock", "", CLOCK, RUNS, DELAY, ANY, "clock set",                          \
      "the wall clock of a process jumps")                                                      \
    X(DISK_READ_ONLY, disk_read_only, "disk_read_only", "", DISK, RUNS, DELAY, DISKS,           \
      "disk read-only", "the disk of a process can only be read; it may end")                   \
    X(STARVE_CPU, starve_cpu, "starve_cpu", "", MACHINE, RUNS, DELAY, ROOT, "starved",          \
      "a process gets only a small part of a processor")                                        \
    X(STARVE_MEMORY, starve_memory, "starve_memory", "", MACHINE, RUNS, DELAY, ROOT, "starved", \
      "a process gets hardly any more memory than it has; the kernel may kill it")              \
    X(ROT, rot, "rot", "", PROCESS, ENDS, CLOSED, ANY, "damaged",                               \
      "a node is killed, and a byte of its snapshot or log changes; it must refuse to start")   \
    X(REMOVE, remove, "remove", "", MEMBERS, RUNS, FAREWELL, ANY, "removed",                    \
      "a node is removed from the members, and later added again")                              \
    X(REPLACE, replace, "replace", "", MEMBERS, RUNS, FAREWELL, ANY, "replaced",                \
      "a node is removed from the members, and later added again with an empty log")            \
    X(ENTRY, entry, "entry", "", ENTRY, RUNS, SILENCE, ANY, "lost",                             \
      "a gateway or a CVP server loses its power; its fleet keeps running")

#define FAULT_MAP(X) FAULT_ROWS(X, X)
#define FAULT_OMIT(...)
#define FAULT_PROCESS_MAP(P) FAULT_ROWS(P, FAULT_OMIT)

#define FAULT_ENUM(name, ...) FAULT_##name,
enum fault_kind { FAULT_NONE, FAULT_MAP(FAULT_ENUM) FAULT_COUNT };
#undef FAULT_ENUM

/* The network of a cut or a slow link. NONE: another kind of fault, or it was not recorded. */
enum fault_net { FAULT_NET_NONE, FAULT_NET_VISIBLE, FAULT_NET_PRIVATE };

struct fault_amounts {
    /* In microseconds: the delay of a packet or a sync, the offset of a clock, or the time that a
     * starved process runs in every 100 ms. For STARVE_MEMORY, the bytes that it may still take. */
    int64_t amount;
    int32_t jitter_us, loss_ppm, rate_kbit; /* of SLOW; a rate of 0 is no limit */
};

struct fault_row {
    const char *word, *how, *detail;
    enum fault_target target;
    enum fault_life life;
    enum fault_notice notice;
    enum fault_place place;
    const char *done, *meaning;
};

/* The table row of a fault. FAULT_NONE stands for a failure that was not injected; its row
 * describes a process that ended by itself. */
const struct fault_row *fault_row(enum fault_kind kind);
/* Whether the fault affects the network between two parts rather than a single target. */
bool fault_has_parts(enum fault_kind kind);
/* Whether the fault applies only to nodes. */
bool fault_needs_node(enum fault_kind kind);
/* Whether the fault leaves its target running in a degraded environment. */
bool fault_leaves_running(enum fault_kind kind);
/* Whether the process keeps its memory through the fault: it was frozen, or had no network. */
bool fault_survived(enum fault_kind kind);
/* FAULT_NONE for a word that is not in the list. */
enum fault_kind fault_named(const char *word);
/* The fault's name in commands and scenarios: "crash", "disk_slow". */
const char *fault_word(enum fault_kind kind);
/* "visible", "private"; empty for FAULT_NET_NONE, which any other word names. */
const char *fault_net_word(enum fault_net net);
enum fault_net fault_net_named(const char *word);
/* Write the text of the fault's events: "crash callmanager", "partition one-way". */
void fault_text(enum fault_kind kind, enum service service, char *ret, size_t size);
/* Add the name of the gateway or CVP server to that text, if there is one: "entry gw1". */
void fault_add_entry(const char *entry, char *text, size_t size);
/* The equivalent fault for a single service; FAULT_NONE if there is none. */
enum fault_kind fault_of_service(enum fault_kind kind);

/* Parse a text written by fault_text. It is needed for events of older versions, which do not carry
 * the fault's number. */
enum fault_kind fault_from_text(const char *text);
/* The service named at the end of a text written by fault_text; SERVICE_NONE if there is none. */
enum service fault_service(const char *text);

#endif
