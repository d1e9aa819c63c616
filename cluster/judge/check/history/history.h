/* history: one recorded run as plain structs: the events in merged time order, the fleet's legs,
 * the call records, and facts derived from them: each process's outages and each device's nodes.
 *
 * The loader (cluster/judge/pieces, or the simulator) fills the first part and calls
 * history_prepare.
 * Times are microseconds on one clock; a run on several machines is brought to one by the
 * loader. */
#ifndef CLUSTER_JUDGE_CHECK_HISTORY_HISTORY_H
#define CLUSTER_JUDGE_CHECK_HISTORY_HISTORY_H

#include "cluster/judge/check/history/history_index.h"
#include "cluster/judge/check/history/margin.h"

#include "node/base/err.h"
#include "node/base/event.h"
#include "node/base/members.h"
#include "node/base/topology.h"

#include <stddef.h>

#define HISTORY_FOREVER INT64_MAX

/* Whether there is an event `e`, and it comes after `other` in the same history. */
static inline bool history_follows(const struct event *e_or_null, const struct event *other)
{
    return e_or_null != NULL && e_or_null > other;
}

/* `at` plus `us`; HISTORY_FOREVER stays as it is. */
static inline int64_t history_plus(int64_t at, int64_t us)
{
    return at == HISTORY_FOREVER ? at : at + us;
}

/* One line of the fleet's calls.log. */
struct history_leg {
    struct device_id device;
    struct agent_id agent; /* none: no agent's phone */
    struct call_id call;
    struct call_id moved_from; /* the leg's call before a transfer or conference */
    bool incoming, preserved, transferred, open;
    char number[NUMBER_LEN], from[NUMBER_LEN], to[NUMBER_LEN];
    char wrapup[40];
    int64_t begin_us, answer_us, end_us; /* answer 0: never connected */
    int64_t held_us;
    enum reason reason;
    uint64_t received;
    int64_t gap_us;
    struct incarnation life; /* of the fleet; 0: unknown, like seq and wall_us */
    uint64_t seq;            /* line number within that incarnation */
    int64_t wall_us;         /* the wall clock at begin_us */
};

/* One row of Termination_Call_Detail, as it stands at the end of the run. */
struct history_row {
    int64_t recovery_key;
    int64_t key;     /* ICRCallKey * 2^16 + leg * 2^8 + segment, as in TCD_WRITTEN */
    int64_t at_us;   /* DateTime on the clock of the events */
    int64_t skew_us; /* by which the writer's wall clock was ahead; only a simulation knows it */
    int64_t misdated_us; /* the column DateTime minus the column WallUs */
    uint32_t pair;       /* PeripheralID */
    uint32_t day, router_key;
    struct call_id call;         /* CallReferenceID */
    struct agent_id agent;       /* AgentPeripheralNumber; none: a route point's row */
    char instrument[NUMBER_LEN]; /* InstrumentPortNumber */
    char digits[NUMBER_LEN];
    char ani[NUMBER_LEN];
    bool has_ani; /* simulated runs of releases up to 1.2.0 lack the column */
    char wrapup[40];
    char hash[EVENT_TEXT_LEN]; /* of the content, as in TCD_STORED */
    uint32_t disposition, call_type, segment;
    uint32_t duration_s, talk_s, work_s;
    bool partial;
    char fail_cause[24];
    struct proc_id logger; /* whose database holds the row; none: only one logger */
    bool copy;             /* another logger holds the same key and sorts first */
};

/* For qsort over pointers to rows: by PG pair and key, then by RecoveryKey and logger. */
int history_row_by_key(const void *a, const void *b);
/* Mark the copies among the rows of all loggers. */
void history_row_mark_copies(struct history_row *rows, size_t n);

/* The checksum over the content of a row in a run file, and of a simulated record store: over all
 * of `struct history_row` except wall-clock times, the ANI and the sum itself. */
uint64_t history_row_sum(const struct history_row *row);

/* A period in which a process, or one of its services, was down or degraded. */
struct history_outage {
    struct proc_id proc;
    enum service service; /* NONE: the process */
    int64_t from, until;
    /* When its cause was gone. That is `until`, except for a service that is slow to return. */
    int64_t undone;
    /* When the process logged its stop or crash; else `from`. An order takes time to arrive. */
    int64_t struck;
    /* Up to when the process's events are surely complete. One that dies loses the last of them. */
    int64_t logged;
    bool degraded; /* it kept running, but with a bad network, disk, clock or machine */
    bool injected;
    bool outside;              /* not injected by the rehome command */
    bool heard;                /* a one-way cut lets the packets of this process through */
    bool harmless;             /* it excuses nothing, and is not among the first outages_n */
    enum fault_kind fault;     /* FAULT_NONE: not injected */
    enum fault_net net;        /* the only network that it affects; NONE: any */
    char what[EVENT_TEXT_LEN]; /* readable description */
    uint32_t fault_id;         /* of a cut or a slow link; 0: unknown */
    uint64_t
        beyond; /* the processes on the other side of a cut or a slow link; 0: it has no sides */
};

/* A period in which a PG pair had no active side. A pause after which the same side resumed does
 * not count. */
struct history_window {
    uint32_t pair;
    struct proc_id before, after;
    int64_t from, until;
    bool injected; /* an operator caused it, by a fault or a planned switch */
};

/* A period in which the machine stalled and ran no process (standstill.h). */
struct history_standstill {
    int64_t from, until;
    int64_t before; /* total length of all earlier standstills */
};

/* A device registered at a node, or lost its CallManager. */
struct history_move {
    int64_t at;
    struct proc_id node; /* none: lost */
    uint32_t epoch;
    uint32_t newest; /* highest epoch of any registration so far */
    bool in_call;
};

/* A device's registry row, as the nodes had reported it up to one event. A recovery or a restore
 * replaces the registry: the first raft_era event of its era takes every device from its owner. */
struct history_owned {
    uint32_t event;        /* index of the owner_changed or raft_era event */
    struct proc_id owner;  /* under the newest epoch so far */
    uint32_t epoch;        /* that newest epoch */
    uint32_t given, taken; /* newest epoch with an owner, and without one */
};

/* A period in which a node served a device, under the policy `islands` (island_claims.h). */
struct history_claim {
    struct proc_id node;
    int64_t from, until;
    int64_t counter;
    uint32_t epoch;
    bool provisional; /* Raft had not committed it when it began */
};

/* A period in which `node` had an SDL session with `peer`, under the same policy. */
struct history_session {
    struct proc_id node, peer;
    int64_t from, until;
};

/* A device's busy period, from the start of one of its legs. */
struct history_busy {
    int64_t latest; /* latest end of this leg and all that began before it */
    int64_t until;  /* end of the unbroken sequence of legs */
};

/* The piece of a long run that a history is judged for (ADR 0038). All zero: the whole run. */
struct history_part {
    int64_t cut_us; /* of the events before it, only those that give the state are left */
    int64_t from_us, until_us; /* what happened in between is judged; until_us 0: up to the end */
    int64_t began_us;          /* the start of the whole run, if it was cut */
    int64_t next_cut_us; /* of the next piece, which cannot judge a call that began before it */
    /* The faults and the end of the whole run, if that is known to go on after this history. */
    const struct history *outline;
};

struct check_result;
struct ledger;

struct history {
    const struct topology *topology;
    const struct event *events;
    size_t events_n;
    const struct history_leg *legs;
    size_t legs_n;
    const struct history_row *rows;
    size_t rows_n;
    size_t rows_all_n; /* rows_n plus the rows outside the run, which come last; 0: no such rows */
    bool rows_known;   /* the record database was read */
    bool exact;        /* virtual time: all clocks agree, and no process loses events */
    uint32_t gaps;     /* events missing from the recording, by their sequence numbers */
    uint32_t lines_gone; /* lines missing from the fleets' call logs */
    /* When the scenario began, if the cluster was already up and perhaps broken; 0: the scenario
     * is the whole run. */
    int64_t rehearsed_us;
    /* When the verdict was requested; all events up to then were awaited. 0: the recording is valid
     * up to its last event. */
    int64_t asked_us;
    /* When no call was up and every record was delivered; 0: not checked. */
    int64_t delivered_us;
    /* By proc.v: the error bound of the process's converted times at the start of the run. 0: the
     * process ran on the machine that recorded. */
    int64_t clock_error_us[PROCS_MAX + 1];
    struct margin margins[PROCS_MAX + 1]; /* that bound later on, if the clock was measured again */
    struct history_part part;
    const struct check_result *findings; /* what the judges found in earlier pieces */
    size_t findings_n;

    /* Filled in by history_prepare. */
    int64_t begin_us, end_us; /* of the recording; the judges treat it as "now" */
    uint32_t devices_n, outages_n, windows_n;
    struct history_outage *outages; /* in the order of their start */
    /* outages_n plus the harmless ones (fault_event.h), which come last and in the same order. They
     * are for lists of the faults; a judge treats the run as if they had not happened. */
    uint32_t outages_all_n;
    int64_t harmless_us; /* the longest delay of one of them */
    /* The longest time for which desktop servers may have kept an agent from its wrap-up. */
    int64_t desktops_away_us;
    struct history_window *windows;         /* grouped by pair, each in order of time */
    struct history_standstill *standstills; /* disjoint, in order of time */
    size_t standstills_n;
    struct history_move *moves; /* grouped by device, each in order of time */
    struct history_span *moves_of;
    uint32_t *leg_index; /* grouped by device, each by begin_us */
    struct history_busy *busy;
    struct history_span *legs_of;
    struct history_owned *owned; /* grouped by device, each in order of time */
    struct history_span *owned_of;
    struct history_claim *claims; /* grouped by device, each in the order of their start */
    struct history_span *claims_of;
    struct history_session *sessions; /* in the order of their start */
    uint32_t sessions_n;
    struct history_index index;
    const struct ledger *ledger; /* shared by all judges of one verdict; NULL: not made */
};

/* Derive the second part of `h` from the first. */
void history_prepare(struct history *h);
void history_free(struct history *h);

/* Whether what happened at `at` is judged with this history, and not with another piece. */
bool history_covers(const struct history *h, int64_t at);
/* The same for a moment of a call. A call that was up at a cut belongs to the piece before. */
bool history_covers_call(const struct history *h, struct call_id call, int64_t at);
bool history_covers_leg(const struct history *h, const struct history_leg *leg);
/* How far the process's times may be off at `at`, with the drift since they were measured. */
int64_t history_clock_error_us(const struct history *h, struct proc_id proc, int64_t at);
/* The largest such error of any event; 0 on one machine. */
int64_t history_clock_margin_us(const struct history *h);
/* The history that shows how the run ended: its outline, or else `h` itself. */
const struct history *history_ending(const struct history *h);
/* Whether `at` is so early that most of its events are gone. */
bool history_is_trimmed(const struct history *h, int64_t at);
/* Whether an SRST router made the call. No CallManager, PG or CTI client knows of such a call. */
bool history_is_srst_call(const struct history *h, struct call_id call);
/* The index of the first event at or after `at`; events_n if there is none. */
size_t history_from(const struct history *h, int64_t at);
/* The index in `outages` of the fault under test: the first one injected since rehearsed_us;
 * outages_all_n if none. A harmless fault counts only if no other was ordered, and an external one
 * only if none was. */
uint32_t history_fault_index(const struct history *h);
/* The outage that history_fault_index selects, or NULL. Timings count from its `from`. */
const struct history_outage *history_fault(const struct history *h);
/* When the last fault began or ended; begin_us if there was none. A long standstill of the machine
 * counts as a fault, and so do a changed Raft message, a forced timeout and an ordered
 * registration. If a later piece is known to have one, this is end_us. */
int64_t history_calm_since(const struct history *h);
/* The same without the faults of the private network, for a check of nodes and devices. */
int64_t history_visible_calm_since(const struct history *h);
/* From when a recovery is timed: history_calm_since, or the last change of a harmless fault if that
 * is the fault under test. */
int64_t history_recovers_since(const struct history *h);
/* Whether an operator did one of those three things within from..until. */
bool history_meddled(const struct history *h, int64_t from, int64_t until);
/* Whether the process (and the service, unless NONE) was up at `at`. */
bool history_up(const struct history *h, struct proc_id proc, enum service service, int64_t at);

/* Whether anything was wrong with `proc`, a service of it, its network, disk or clock, within
 * from..until. */
bool history_disturbed(const struct history *h, struct proc_id proc, int64_t from, int64_t until);
/* Whether the process was free of faults in from..until, and had had time to recover from earlier
 * faults. */
bool history_healthy(const struct history *h, struct proc_id proc, int64_t from, int64_t until);

/* Whether the node had lost its lease, and not regained it, at some time in from..until. */
bool history_lacked_lease(const struct history *h, struct proc_id node, int64_t from,
                          int64_t until);

/* The Raft members at `at`, by the newest configuration entry that any node held. */
struct members history_members(const struct history *h, int64_t at);
/* Whether the node has lost its log, and may not vote yet. */
bool history_abstains(const struct history *h, struct proc_id node, int64_t at);
/* Whether a majority of the voters was history_healthy, so that the registry could commit. */
bool history_majority(const struct history *h, int64_t from, int64_t until);
/* Whether a majority of the voters runs at `at`. */
bool history_quorum(const struct history *h, int64_t at);

/* The CallManager that the device knew as its own at `at`; none: lost or never registered. */
struct proc_id history_server(const struct history *h, struct device_id device, int64_t at);
/* The same for the device of a leg. A trunk has no server, so it is the node that took the call. */
struct proc_id history_leg_server(const struct history *h, const struct history_leg *leg,
                                  int64_t at);
/* The nth event that changed the device's row (struct history_owned), from any node, counted from 0
 * in time order; or NULL. */
const struct event *history_owner_change(const struct history *h, struct device_id device,
                                         uint32_t nth);
/* The `nth` (see history_owner_change) of the device's first such event at or after `at`. */
uint32_t history_owner_since(const struct history *h, struct device_id device, int64_t at);
/* The device's ownership as the nodes had reported it by then; NULL: no report. */
const struct history_owned *history_owned(const struct history *h, struct device_id device,
                                          int64_t at);
/* The first event in which a node reported the epoch of history_owned; NULL: no report. */
const struct event *history_owner_given(const struct history *h, struct device_id device,
                                        int64_t at);
/* The number of the device's moves up to `at`; the loss of its CallManager is a move, too. */
uint32_t history_moves(const struct history *h, struct device_id device, int64_t at);
/* The last of those moves, or NULL. */
const struct history_move *history_last_move(const struct history *h, struct device_id device,
                                             int64_t at);
/* The device's owner at `at` according to the registry, which knows before the device does; none:
 * the device was lost or never had an owner. Under the policy `islands` the claims decide. */
struct proc_id history_owner(const struct history *h, struct device_id device, int64_t at);
/* The first registration of the device at or after `at`, or NULL. */
const struct history_move *history_rehomed(const struct history *h, struct device_id device,
                                           int64_t at);
/* Whether at `at` the registry had assigned the device to a node, but the device never received the
 * acknowledgement. Calls offered through that node never ring. */
bool history_missed_ack(const struct history *h, struct device_id device, int64_t at);

/* The end of the legs that the device has at `at` (HISTORY_FOREVER: open); `at` if it is idle. */
int64_t history_busy_until(const struct history *h, struct device_id device, int64_t at);
/* How many legs of the device had begun by `at`. */
uint32_t history_legs(const struct history *h, struct device_id device, int64_t at);
/* Whether the device had a leg at some time in from..until. */
bool history_had_leg(const struct history *h, struct device_id device, int64_t from, int64_t until);
/* The first member of the device's group with a living CallManager at `at`, or none. */
struct proc_id history_first_living(const struct history *h, uint32_t group, int64_t at);

/* Whether the outage is one of `proc`. A fault of the network that names no process is one of
 * all. */
bool history_is_about(const struct history_outage *outage, struct proc_id proc);
/* Whether the process keeps its state through the outage: it was stopped or disconnected, but did
 * not end. */
bool history_hangs(const struct history_outage *outage);
/* Whether the outage may have delayed messages of processes that kept running. */
bool history_silences(const struct history_outage *outage);
enum proc_kind history_kind(const struct history *h, struct proc_id proc);

#endif
