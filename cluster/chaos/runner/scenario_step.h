/* scenario_step: what each step of a scenario waits for or does. */
#ifndef CLUSTER_CHAOS_RUNNER_SCENARIO_STEP_H
#define CLUSTER_CHAOS_RUNNER_SCENARIO_STEP_H

#include "cluster/chaos/runner/scenario_lesson.h"
#include "cluster/chaos/runner/scenario_write.h"
#include "cluster/chaos/scenario/scenario_setup.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/breaking/narrate.h"
#include "cluster/lab/operator/status_poll.h"
#include "cluster/lab/operator/tail.h"

#define SCENARIO_FAULTS_MAX 16 /* at a time */

/* What a step broke or cut. */
struct scenario_fault {
    struct scenario_whom whom; /* as the file names it: a target, or the sides of a cut */
    struct proc_id target;     /* the process it resolved to; none: a cut */
    enum service service;
    enum fault_kind how;
    struct cut cut;
    bool wipe;
    struct fault_params params;
    int64_t until_us;        /* when a fault from the list `faults` ends; 0: a step undoes it */
    int64_t stalls_until_us; /* of a step: when its stalled disk goes on by itself */
    uint32_t id;             /* in the list of faults; set when the fault is made */
};

/* The operations that a step needs besides queries. scenario_live implements them for a real
 * cluster, scenario_sim for a simulated one. */
struct scenario_step_ops {
    void *context;
    int64_t (*now_us)(void *context);
    void (*pass_ms)(void *context, uint32_t ms);      /* let time pass */
    void (*pass_until)(void *context, int64_t at_us); /* returns early if interrupted */
    bool (*interrupted)(void *context);
    void (*survey)(void *context, struct cluster_status *ret);
    /* As break_make and break_undo. */
    int (*make)(void *context, struct scenario_fault *fault, int64_t *ret_t0_us);
    int (*undo)(void *context, const struct scenario_fault *fault);
    /* Deliver the events since the previous call; the first call delivers all. */
    void (*read_events)(void *context, tail_event *each, void *each_context);
    /* Make a node a member or a spare. Prints any error. */
    int (*change_member)(void *context, struct proc_id node, bool joins);
    uint32_t notice_ms; /* how long an order that does not wait listens for a refusal */
    /* The simulation, for the steps that only it can play; NULL for real processes. */
    struct sim_world *world;
    /* Let time pass until the next thing happens in `world`, but not beyond `until_us`. */
    void (*pass_step)(void *context, int64_t until_us);
    bool writes_events; /* events are written below the cluster's folder while they happen */
};

/* How the line of a step that has not failed is marked. */
enum scenario_step_mark {
    SCENARIO_STEP_OK,
    SCENARIO_STEP_SENT, /* it does not wait for its answer, and has seen none */
    SCENARIO_STEP_WARN  /* it waited, and was refused or got no answer */
};

/* What a step last waited for. Only a standstill within that span can excuse its timeout. */
struct scenario_step_wait {
    int64_t from_us, until_us; /* until_us 0: it has not ended */
    int64_t starved_us;        /* for how much of it the command waited for a processor */
};

/* The state of scenario_pace.h. All zero: the steps follow one another at once. */
struct scenario_pace {
    bool is_on;       /* the cluster has only Raft */
    bool may_hold;    /* and it is simulated, and its file does not set the pace itself */
    bool timers_held; /* at this moment; the simulated replicas read it */
    /* The step after the current one, and the first one that has an effect; NULL: none. */
    const struct scenario_step *following, *next;
    enum scenario_effect owed;     /* of the last step, if nobody has waited for it yet */
    bool is_restless;              /* a ballot or a replication may be under way */
    bool past_opening;             /* a step other than `time_out` was played */
    uint64_t deprived;             /* the nodes that still lose messages by a step `drop` */
    int64_t delayed_until_us;      /* when the last delayed message arrives */
    uint64_t goals[NODES_MAX + 1]; /* by leader: the entry that a wait is for; 0: its last */
};

/* The cluster that the steps act on, and the state that they share. */
struct scenario_step_state {
    const struct scenario_step_ops *ops;
    const struct cluster *cluster;
    struct operator_client *client;
    struct cluster_status *cluster_status;
    const struct scenario *scenario; /* compiled */
    struct scenario_setup setup;
    const struct scenario_trigger *trigger;
    const struct scenario_step *step; /* that is being played */
    int64_t until_us;                 /* when its time is up */
    struct proc_id subject;           /* the node that it has given an order; none: it has not */
    uint32_t order; /* its change of the members, as 1 + the number of sim_world_order_member */
    enum membership wanted; /* by that change */
    bool may_stand_by;      /* or else a standby, if it cannot vote */
    uint32_t trap;          /* that it has set, as 1 + the number of sim_traps_set */
    enum reason reason;     /* with which the node has answered at once; TIMEOUT: it has not */
    bool is_delivered;      /* it has seen all calls over, and all records delivered */
    bool got_other_answer;  /* it is a read, which has not given the step's `value` */
    struct scenario_fault faults[SCENARIO_FAULTS_MAX]; /* the active ones, oldest first */
    uint32_t faults_n;
    struct proc_id active; /* the PG side that was active before the first of them */
    bool pg_lost;          /* one of them took down that side or its CTI Manager */
    uint64_t before;       /* calls that were routed, or entries committed, when the step began */
    bool counted;          /* `before` is set */
    bool saw_leg;          /* this TRAFFIC step has seen a call being set up */
    uint64_t resting;      /* a bit for each agent that this REST step has made not ready */
    uint64_t hash;         /* the state hash that all nodes agree on */
    int64_t hash_since_us; /* since when they agree; 0: they do not */
    /* The list `faults` as actually played, with process names and real times; NULL if no list was
     * played. The owner of this struct frees it. */
    struct scenario_entry *played;
    uint32_t played_n;
    /* The first fault of that list that was not made, with the reason, and what would allow it. */
    char skipped[2 * SCENARIO_TEXT_LEN + CLUSTER_STATUS_WHY_LEN];
    const char *skipped_advice;
    /* How many faults of that list came later than written, and sentences about the first. */
    uint32_t put_off_n;
    char put_off[3 * SCENARIO_TEXT_LEN + CLUSTER_STATUS_WHY_LEN];
    bool writing;             /* the workload has begun, and not yet ended */
    uint32_t writes;          /* by WRITE steps */
    char written[NUMBER_LEN]; /* the number of the last one */
    bool is_preparing;        /* the phase is `given` */
    uint32_t rested;          /* the most agents that a step has made not ready */
    bool traffic_off;         /* a step has stopped new calls */
    struct duration overtime; /* what calls added to the limit of the last step */
    int64_t held_us;          /* until how long after its start calls kept that step waiting */
    struct scenario_step_wait wait;
    struct scenario_forward forward;
    struct scenario_lesson lesson;
    json_t *requests; /* of the steps `write` and `read`, if they are paced; NULL: none */
    struct scenario_pace pace;
    bool here; /* the cluster is the user's, and may have had orders by hand */
    /* A fault from before the run that keeps a process or a link out: "kill sub1"; or "". */
    char unhealed[SCENARIO_TEXT_LEN];
    bool quiet;
    struct narrate *narrate; /* prints the fault's effects; the owner of this struct frees it */
    enum scenario_step_mark mark;
    char why[CLUSTER_STATUS_WHY_LEN]; /* what the step still waits for */
    char detail
        /* what the step found or broke, for the progress line; may be "" */
        [CLUSTER_STATUS_WHY_LEN];
    /* Its outcome in the answer of an exercise; "": the servers' events tell all of it. */
    char result[CLUSTER_STATUS_WHY_LEN];
    bool is_result_first; /* it is the cause of what the servers do, such as "S1 is down" */
};

/* What sets a kind of step apart for its pace, besides its need and its effect. */
enum scenario_step_trait {
    SCENARIO_STEP_ELECTS = 1 << 0,    /* if there is no leader, it holds an election itself */
    SCENARIO_STEP_UNDOES = 1 << 1,    /* it ends faults, which it names without looking anyone up */
    SCENARIO_STEP_SETTLES = 1 << 2,   /* it ends only when the servers are at rest */
    SCENARIO_STEP_REFUSABLE = 1 << 3, /* it is an order that Raft may rightly refuse */
};

/* Do what must come before a step's own time begins. */
void scenario_step_prepare(struct scenario_step_state *st, const struct scenario_step *step);
/* Run a compiled step, giving up after its limit. OUTCOME_TIMEOUT: it timed out (`why` says what
 * was missing, nothing is printed); OUTCOME_INTERRUPTED; any other error has been printed. */
MUST_CHECK int scenario_step_run(struct scenario_step_state *st, const struct scenario_step *step);
bool scenario_step_has(const struct scenario_step *step, enum scenario_step_trait trait);
/* Set the step's `result`. */
__attribute__((format(printf, 2, 3))) void scenario_step_result(struct scenario_step_state *st,
                                                                const char *format, ...);
int64_t scenario_step_now_us(const struct scenario_step_state *st);
bool scenario_step_is_interrupted(const struct scenario_step_state *st);
/* What a node said in the last survey. */
const struct msg_op_node_status *scenario_step_status(const struct scenario_step_state *st,
                                                      struct proc_id node);
/* Query all processes. An unplugged node still answers the operator, but the cluster cannot reach
 * it, so it is marked as lost. */
void scenario_step_survey(struct scenario_step_state *st);
/* The steps of a lesson and the actions must return at once, so that the page can show what
 * happens until the answer. */
bool scenario_step_is_watched(const struct scenario_step_state *st,
                              const struct scenario_step *step);
/* A step is one wait, unless it begins others, as for each order of a list of faults. Once a wait
 * has ended, both functions leave it alone until the next step. */
void scenario_step_wait_begin(struct scenario_step_state *st);
void scenario_step_wait_end(struct scenario_step_state *st);

#endif
