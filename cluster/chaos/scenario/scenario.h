/* scenario: a rehearsed failure as data: given, when, then, finally, and what it promises.
 *
 * The files are delivered with the program (deploy/scenarios); their steps are implemented in
 * scenario_step, and the judges of their promises are listed in
 * cluster/judge/check/promise/promise.h. */
#ifndef CLUSTER_CHAOS_SCENARIO_SCENARIO_H
#define CLUSTER_CHAOS_SCENARIO_SCENARIO_H

#include "cluster/chaos/scenario/scenario_time.h"
#include "cluster/chaos/scenario/scenario_whom.h"
#include "cluster/judge/check/promise/promise.h"
#include "cluster/judge/figures/timings.h"
#include "cluster/lab/fault/cut.h"
#include "cluster/lab/fault/fault_params.h"
#include "cluster/sim/sim_bug.h"
#include "cluster/sim/sim_traps.h"
#include "cluster/terminal/outcome.h"
#include "node/base/err.h"
#include "node/base/fault.h"
#include "node/base/id.h"
#include "node/base/vocabulary.h"

#include <stddef.h>
#include <stdint.h>

struct raw_raft;
struct topology;

/* The target of a step: the backup of the scenario's target. */
#define SCENARIO_ITS_BACKUP "backup:target"

#define SCENARIO_PLAYED    "played.yaml"    /* in a run's folder: the scenario as played */
#define SCENARIO_PLAYED_ON "played-on.yaml" /* and its topology */

#define SCENARIO_MAX           32
#define SCENARIO_ENTRIES_MAX   3000
#define SCENARIO_ACTIONS_MAX   1000
#define SCENARIO_STEP_TEXT_LEN 400
#define SCENARIO_LOOKUPS       10
#define SCENARIO_WRITES        5
#define SCENARIO_TEXT_LEN      200
#define SCENARIO_SEED_MAX      INT64_MAX /* the largest integer of our JSON */
#define SCENARIO_PATH_LEN      1024

/* The fields that a step may have besides its time and its text. */
enum scenario_field {
    SCENARIO_FIELD_COUNT = 1 << 0,
    SCENARIO_FIELD_TARGET = 1 << 1,
    SCENARIO_FIELD_HOW = 1 << 2,
    SCENARIO_FIELD_SERVICE = 1 << 3,
    SCENARIO_FIELD_SIDES = 1 << 4,
    SCENARIO_FIELD_NET = 1 << 5,
    SCENARIO_FIELD_WRITE = 1 << 6,
    SCENARIO_FIELD_REJECT = 1 << 7,
    SCENARIO_FIELD_ONE_WAY = 1 << 8,
    SCENARIO_FIELD_MESSAGE = 1 << 9,
    SCENARIO_FIELD_BY = 1 << 10,
    SCENARIO_FIELD_CHOICES = 1 << 11,
    SCENARIO_FIELD_ANSWER = 1 << 12,
    SCENARIO_FIELD_SHOW = 1 << 13,
    SCENARIO_FIELD_EVIDENCE = 1 << 14,
    SCENARIO_FIELD_FAILS = 1 << 15,
    SCENARIO_FIELD_NUMBER = 1 << 16,
    SCENARIO_FIELD_VALUE = 1 << 17,
    SCENARIO_FIELD_READ = 1 << 18,
    SCENARIO_FIELD_WIPE = 1 << 19,
    SCENARIO_FIELD_OF = 1 << 20
};
#define SCENARIO_FIELDS_BREAK                                                                    \
    (SCENARIO_FIELD_TARGET | SCENARIO_FIELD_HOW | SCENARIO_FIELD_SERVICE | SCENARIO_FIELD_WIPE | \
     SCENARIO_FIELD_BY)
#define SCENARIO_FIELDS_CUT (SCENARIO_FIELD_NET | SCENARIO_FIELD_REJECT | SCENARIO_FIELD_ONE_WAY)

#define SCENARIO_FIELDS_FLAP     (SCENARIO_FIELD_SIDES | SCENARIO_FIELD_COUNT)
#define SCENARIO_FIELDS_HEAL     (SCENARIO_FIELD_TARGET | SCENARIO_FIELD_SIDES | SCENARIO_FIELD_HOW)
#define SCENARIO_FIELDS_MESSAGES (SCENARIO_FIELD_MESSAGE | SCENARIO_FIELD_SIDES | SCENARIO_FIELD_OF)
#define SCENARIO_FIELDS_FORWARD  (SCENARIO_FIELD_NUMBER | SCENARIO_FIELD_VALUE)
#define SCENARIO_FIELDS_QUESTION (SCENARIO_FIELD_CHOICES | SCENARIO_FIELD_ANSWER)

/* What a step needs. */
enum scenario_requires {
    SCENARIO_REQUIRES_NOTHING,
    SCENARIO_REQUIRES_LEADER, /* the election timers run until there is one */
    SCENARIO_REQUIRES_TIME,   /* they run throughout */
    /* A site has these, or it lacks them for good (scenario_steps_lack). */
    SCENARIO_REQUIRES_PHONES,
    SCENARIO_REQUIRES_AGENTS,
    SCENARIO_REQUIRES_PG,
    SCENARIO_REQUIRES_CALLS,
    SCENARIO_REQUIRES_CALLERS
};

/* What ends a step (cluster/chaos/runner/scenario_pace.h). */
enum scenario_effect {
    SCENARIO_EFFECT_NONE,      /* it changes nothing in Raft, and takes no time */
    SCENARIO_EFFECT_CONDITION, /* what it waits for holds */
    SCENARIO_EFFECT_TIME,      /* its own time is over */
    SCENARIO_EFFECT_FAULT,     /* the fault is in place */
    SCENARIO_EFFECT_BALLOT,    /* the candidate has all answers that can come */
    SCENARIO_EFFECT_ENTRY,     /* the entry is wherever it can get */
    SCENARIO_EFFECT_ANSWER,    /* the client has its answer */
    SCENARIO_EFFECT_MEMBERS,   /* the change of the members is committed */
    SCENARIO_EFFECT_MESSAGES,  /* the messages that it left alone have arrived */
    SCENARIO_EFFECT_LOGS       /* each leader's log is wherever it can get */
};

/* X(NAME, word, need, effect, required fields, optional fields, meaning) */
#define SCENARIO_STEP_MAP(X)                                                                       \
    X(HEALTHY, healthy, LEADER, CONDITION, 0, 0, "wait until the cluster is healthy")              \
    X(TRAFFIC, traffic, CALLS, CONDITION, SCENARIO_FIELD_COUNT, 0,                                 \
      "wait until `count` call legs are up, in a mix of states; at the time limit, one leg is "    \
      "enough to go on")                                                                           \
    X(BREAK, break, NOTHING, FAULT, 0, SCENARIO_FIELDS_BREAK,                                      \
      "break `target`; omitted fields come from the scenario and its trigger; in the simulation, " \
      "`wipe` also takes its disk, and `how` may be a fault of the disk")                          \
    X(CUT, cut, NOTHING, FAULT, SCENARIO_FIELD_SIDES, SCENARIO_FIELDS_CUT,                         \
      "cut the network between two `sides`; `net`, `reject` and `one_way` work like the options "  \
      "of `rehome partition`")                                                                     \
    X(FLAP, flap, TIME, LOGS, SCENARIO_FIELDS_FLAP, SCENARIO_FIELDS_CUT,                           \
      "cut and heal the network between two `sides` `count` times, at equal intervals over the "   \
      "time `within`")                                                                             \
    X(FAULTS, faults, TIME, TIME, 0, 0,                                                            \
      "play the scenario's list of `faults`; a fault that has to wait longer than `within` is "    \
      "skipped")                                                                                   \
    X(REHOMED, rehomed, NOTHING, CONDITION, 0, 0,                                                  \
      "wait until the idle simulated devices are at the first running node of their group")        \
    X(PG_MOVED, pg_moved, PG, CONDITION, 0, 0,                                                     \
      "wait until the other PG side has taken over all monitors from the side that was active "    \
      "before the fault")                                                                          \
    X(PG_BACK, pg_back, PG, CONDITION, 0, 0,                                                       \
      "wait until either side of the pair is active with all monitors")                            \
    X(PG_DUE, pg_due, PG, CONDITION, 0, 0,                                                         \
      "like `pg_moved` if the fault hit the active side or its CTI Manager's node, otherwise "     \
      "like `pg_back`; skipped if it hit both sides")                                              \
    X(PG_NONE, pg_none, NOTHING, CONDITION, 0, 0, "wait until no PG side is active")               \
    X(PAIRED, paired, PG, CONDITION, 0, 0,                                                         \
      "wait until the PG sides see each other, and each its CTI Manager and the controller")       \
    X(REST, rest, AGENTS, CONDITION, SCENARIO_FIELD_COUNT, 0,                                      \
      "make `count` simulated agents not ready, at most 64; an agent in a call finishes that "     \
      "call first")                                                                                \
    X(LOOK_ON, look_on, TIME, TIME, 0, SCENARIO_FIELD_BY,                                          \
      "wait for the time `within`, plus a random time of up to `by`")                              \
    X(ROUTED, routed, CALLERS, CONDITION, 0, 0,                                                    \
      "wait for one more routed call, unless each PG side or its CTI Manager is broken")           \
    X(PRESERVED_OVER, preserved_over, NOTHING, CONDITION, 0, 0,                                    \
      "wait until no call of a fleet is preserved any more")                                       \
    X(QUORUM, quorum, LEADER, CONDITION, 0, 0,                                                     \
      "wait until there is a leader, and every living member has a lease")                         \
    X(NO_QUORUM, no_quorum, TIME, CONDITION, 0, 0,                                                 \
      "wait until there is no leader, and no node has a lease")                                    \
    X(ACCEPTED, accepted, LEADER, CONDITION, SCENARIO_FIELD_WRITE, 0,                              \
      "wait until a `write` succeeds: `config` at the publisher, or `forward` at every running "   \
      "member")                                                                                    \
    X(REFUSED, refused, TIME, CONDITION, SCENARIO_FIELD_WRITE, 0,                                  \
      "wait until every living member refuses a `write` of config or forward")                     \
    X(LEAD, lead, LEADER, LOGS, SCENARIO_FIELD_TARGET, 0, "let `target` lead the registry")        \
    X(ENTRIES, entries, LEADER, CONDITION, SCENARIO_FIELD_COUNT, 0,                                \
      "write until the log of Raft is `count` entries longer")                                     \
    X(SNAPSHOT, snapshot, LEADER, LOGS, 0, SCENARIO_FIELD_TARGET,                                  \
      "let every member with a lease take a snapshot; with `target`, tell that node, and go on")   \
    X(RESTART, restart, NOTHING, LOGS, 0, 0,                                                       \
      "break and heal every node, PG side and controller side in turn, and wait for the cluster "  \
      "to recover after each, as far as the site has PGs and callers")                             \
    X(HEAL, heal, NOTHING, LOGS, 0, SCENARIO_FIELDS_HEAL,                                          \
      "undo all faults of this scenario, or only those that match the given `target`, `how` or "   \
      "`sides`")                                                                                   \
    X(PHONES_HOME, phones_home, PHONES, CONDITION, 0, 0,                                           \
      "wait until every simulated phone is at the first running node of its group; at the time "   \
      "limit, phones in a call are excused")                                                       \
    X(HOME, home, NOTHING, CONDITION, 0, 0,                                                        \
      "wait until every simulated device is at the first running node of its group")               \
    X(TRAFFIC_OFF, traffic_off, NOTHING, NONE, 0, 0, "let no new simulated call begin")            \
    X(QUIET, quiet, NOTHING, CONDITION, 0, 0,                                                      \
      "wait until all simulated calls and wrap-ups are over and all records have reached the "     \
      "controller; if SIP phones or your own CTI client are in use, reaching the time limit is "   \
      "no failure")                                                                                \
    X(SETTLED, settled, LEADER, CONDITION, 0, 0,                                                   \
      "wait until all members hold the same state; if SIP phones or your own CTI client are in "   \
      "use, reaching the time limit is no failure")                                                \
    X(TIME_OUT, time_out, NOTHING, BALLOT, SCENARIO_FIELD_TARGET, 0,                               \
      "make the election timer of `target` expire")                                                \
    X(WRITE, write, LEADER, ENTRY, SCENARIO_FIELD_TARGET, SCENARIO_FIELDS_FORWARD,                 \
      "ask `target` to forward `number` to `value`, or else one of the last phones; that makes "   \
      "one entry")                                                                                 \
    X(READ, read, LEADER, ANSWER, SCENARIO_FIELD_TARGET,                                           \
      SCENARIO_FIELDS_FORWARD | SCENARIO_FIELD_READ,                                               \
      "ask `target` for the forward of `number`, by a local or linearizable `read`; with "         \
      "`value`, the answer must be that")                                                          \
    X(REGISTER, register, PHONES, NONE, 0, 0,                                                      \
      "make the first idle phone of a fleet, among the site's first 64, register again")           \
    X(ADD, add, LEADER, MEMBERS, SCENARIO_FIELD_TARGET, 0,                                         \
      "make the spare `target` a member, and wait until that is committed")                        \
    X(REMOVE, remove, LEADER, MEMBERS, SCENARIO_FIELD_TARGET, 0,                                   \
      "make the member `target` a spare, and wait until that is committed")                        \
    X(RECOVER, recover, NOTHING, LOGS, SCENARIO_FIELD_TARGET, 0,                                   \
      "rebuild the cluster from the survivor `target`; a hung or unplugged node is not reached "   \
      "(simulation only)")                                                                         \
    X(PROMOTE, promote, LEADER, MEMBERS, SCENARIO_FIELD_TARGET, 0,                                 \
      "make the standby `target` a voter, and wait until that is committed")                       \
    X(DROP, drop, NOTHING, MESSAGES, 0, SCENARIO_FIELDS_MESSAGES,                                  \
      "drop the Raft message with the number `message`, or all that are in flight from the first " \
      "of two `sides` to the second; with `of`, the next message of `reads`, `leases` or "         \
      "`writes` "                                                                                  \
      "between them (simulation only)")                                                            \
    X(DELAY, delay, NOTHING, MESSAGES, SCENARIO_FIELD_BY, SCENARIO_FIELDS_MESSAGES,                \
      "like `drop`, but the messages arrive late, after the time `by`")                            \
    X(DUPLICATE, duplicate, NOTHING, MESSAGES, SCENARIO_FIELD_BY, SCENARIO_FIELDS_MESSAGES,        \
      "like `drop`, but the messages arrive twice, the time `by` apart")                           \
    X(UNTIL, until, TIME, TIME, 0, 0,                                                              \
      "wait until a sentence of the Raft view, not about a fault, contains `text` (simulation "    \
      "only)")                                                                                     \
    X(SAY, say, NOTHING, NONE, 0, SCENARIO_FIELD_SHOW,                                             \
      "pause the page, and show `text` as a step of a lesson; a terminal prints it")               \
    X(ASK, ask, NOTHING, NONE, SCENARIO_FIELDS_QUESTION, SCENARIO_FIELD_SHOW,                      \
      "like `say`, but ask a question; `choices` lists the possible answers, and `answer` is the " \
      "right one")                                                                                 \
    X(CHOOSE, choose, NOTHING, NONE, SCENARIO_FIELD_CHOICES, SCENARIO_FIELD_SHOW,                  \
      "like `say`, but the reader of the course picks one of the `choices`, and sees the steps "   \
      "of that `branch`")                                                                          \
    X(CLAIM, claim, NOTHING, NONE, SCENARIO_FIELD_EVIDENCE, SCENARIO_FIELD_FAILS,                  \
      "end a lesson with `text`; the simulation checks it against the sentences in `evidence`")    \
    X(END, end, NOTHING, NONE, 0, 0, "end the run at this time; must be the last action")

#define SCENARIO_ENUM(name, ...) SCENARIO_##name,
enum scenario_step_kind { SCENARIO_STEP_MAP(SCENARIO_ENUM) SCENARIO_STEPS };
#undef SCENARIO_ENUM

/* The kind of a trial write: configuration, which only the publisher accepts, or user data, which
 * any node accepts. */
enum scenario_write { SCENARIO_WRITE_NONE, SCENARIO_WRITE_CONFIG, SCENARIO_WRITE_FORWARD };

/* The kind of a read. */
enum scenario_read { SCENARIO_READ_NONE, SCENARIO_READ_LOCAL, SCENARIO_READ_LINEARIZABLE };

struct scenario_step {
    enum scenario_step_kind step;
    /* Zero or empty: not specified. */
    struct scenario_time at; /* of an action or a timed step: the time since the start */
    struct scenario_time within;
    char text[SCENARIO_STEP_TEXT_LEN];
    uint32_t count;
    char target[NAME_LEN];
    enum fault_kind how;
    enum service service;
    char sides[SCENARIO_TEXT_LEN]; /* in the syntax of `rehome partition` */
    enum cut_net net;
    bool reject, one_way, wipe;
    enum scenario_write write;
    char number[NUMBER_LEN], value[NUMBER_LEN];
    enum scenario_read read;
    uint32_t message;
    enum sim_traps_prey of;
    struct scenario_time by;
    char choices[SCENARIO_TEXT_LEN], answer[SCENARIO_TEXT_LEN];
    char under[NAME_LEN]; /* the only value of the policy `partition` under which it is played */
    uint32_t branch;      /* the only choice after which it is played, from 1 */
    char show[SCENARIO_TEXT_LEN]; /* words of SCENARIO_PANELS, with blanks between them */
    char evidence[SCENARIO_STEP_TEXT_LEN];
    char fails[SCENARIO_TEXT_LEN]; /* the ids of the checks that a lesson breaks on purpose */
    /* Whether the file has this step, and its `within`. If not, the frame has supplied them. */
    bool is_written, has_own_limit;

    /* What the runner uses in place of the words above; set by scenario_compile. */
    struct scenario_whom whom;
    struct duration limit; /* `within` under the timers of the site */
    enum scenario_requires need;
    enum scenario_effect effect;
    bool is_local;   /* of a read */
    bool is_skipped; /* it is for another policy or branch */
};

#define SCENARIO_CHOICE_BAR " | "
/* What the picture of a lesson can show (cluster/web/live/client/src/lesson). */
#define SCENARIO_PANELS                                                                       \
    "servers phone registry roles logs commits messages heartbeats timers terms votes match " \
    "phones comparison forwards requests grid"

/* Whether the page pauses at a step, and shows its text. */
static inline bool scenario_is_caption(const struct scenario_step *step)
{
    return step->step >= SCENARIO_SAY && step->step <= SCENARIO_CLAIM;
}

/* Whether a step acts on Raft's messages in flight. */
static inline bool scenario_is_tampering(const struct scenario_step *step)
{
    return step->step >= SCENARIO_DROP && step->step <= SCENARIO_DUPLICATE;
}

/* Whether a step begins with an order. Only these can be `actions`, which wait for no effect. */
static inline bool scenario_is_action(const struct scenario_step *step)
{
    const enum scenario_step_kind kind = step->step;
    return kind == SCENARIO_BREAK || kind == SCENARIO_CUT || kind == SCENARIO_HEAL ||
           (kind == SCENARIO_SNAPSHOT && step->target[0] != '\0') ||
           (kind >= SCENARIO_TIME_OUT && kind <= SCENARIO_DUPLICATE) || kind == SCENARIO_END;
}

/* What a fault can be aimed at (cluster/chaos/runner/fault_moment.h). */
enum scenario_moment {
    SCENARIO_MOMENT_NONE,
    SCENARIO_MOMENT_VOTE,
    SCENARIO_MOMENT_ELECTION,
    SCENARIO_MOMENT_SNAPSHOT,
    SCENARIO_MOMENT_INSTALL,
    SCENARIO_MOMENT_PG_SWITCH
};

/* An entry of the list `faults`. */
struct scenario_entry {
    struct scenario_time at; /* counted from the start of the step that plays the list */
    struct scenario_time lasts;
    enum fault_kind fault;
    enum scenario_moment upon; /* awaited from `at` on */
    char target[NAME_LEN];
    enum service service;
    char sides[SCENARIO_TEXT_LEN];
    enum cut_net net;
    bool reject;
    bool wipe;    /* the target also loses its disk; only in the simulation */
    bool overlap; /* a cut that does not wait for other faults of its processes */
    struct fault_params params;
    struct scenario_whom whom; /* set by scenario_compile */
};

/* A cluster described by its sizes (scenario_site.h). */
struct scenario_site {
    char profile[NAME_LEN];
    uint32_t nodes; /* 0: the scenario names a topology instead */
    uint32_t pg_pairs, controllers, fleets, groups, phones, sip_phones, agents, gateways;
    char agent_calls_per_second[NAME_LEN], phone_calls_per_second[NAME_LEN];
    uint64_t traffic_seed; /* 0: the seed of the run, unless the file says 0 */
    bool traffic_seed_given;
    uint32_t snapshot_every; /* entries of the log; 0: the default */
    enum topology_reads reads;
    bool islands;         /* the policy `partition` */
    uint32_t cti_clients; /* all-events clients of each PG pair; 0: no CTI Server */
};

/* The log with which a simulated node starts (scenario_logs.h). */
struct scenario_log {
    char node[NAME_LEN];
    uint32_t *terms; /* of its entries */
    uint32_t terms_count;
};

/* The field `at_most`: milliseconds as they are written; "": no bound (scenario_bounds.h). */
struct scenario_bounds {
#define SCENARIO_BOUND(field, key) char field[24];
    TIMINGS_MAP(SCENARIO_BOUND)
#undef SCENARIO_BOUND
};

struct scenario_trigger {
    char name[NAME_LEN];
    enum fault_kind how;
    enum service service;
    char text[SCENARIO_TEXT_LEN];
};

/* A row of the test plan; for human readers only. */
struct scenario_row {
    char test[SCENARIO_TEXT_LEN];
    char action[SCENARIO_TEXT_LEN];
    char expected[SCENARIO_TEXT_LEN];
    char result[SCENARIO_TEXT_LEN];
};

struct scenario {
    char name[NAME_LEN];
    uint32_t number;
    char title[SCENARIO_TEXT_LEN];
    char (*backends)[NAME_LEN];
    uint32_t backends_count;
    char topology[SCENARIO_PATH_LEN]; /* a file, or the name of a delivered one */
    struct scenario_site site;        /* in place of `topology` */
    /* An exercise has neither, but these or `logs` (scenario_servers.h). */
    uint32_t servers;
    struct raw_raft *raft;
    /* The values of that policy under which it is played (policies.h); NULL: the topology's. Code
     * that makes only one run takes the first. */
    enum partition *partition;
    uint32_t partition_count;
    char (*needs)[NAME_LEN]; /* what the site must have (scenario_needs.h) */
    uint32_t needs_count;
    char target[NAME_LEN]; /* a process, or a role (target.h) that is looked up at the fault */
    struct scenario_trigger *triggers; /* the first is the default */
    uint32_t triggers_count;
    struct scenario_row *table; /* the test plan; if empty, the promises are shown */
    uint32_t table_count;
    struct promise *promises;
    uint32_t promises_count;
    struct scenario_bounds at_most;
    struct scenario_step *given, *when, *then, *finally;
    uint32_t given_count, when_count, then_count, finally_count;
    struct scenario_entry *faults; /* in the order of time */
    uint32_t faults_count;
    bool lose_quorum;        /* the faults may affect a majority of the nodes */
    bool drawn;              /* chance chose the faults, so a run is as good without some of them */
    bool exact;              /* its times are kept to the microsecond (nemesis.h) */
    uint32_t lookups;        /* registry lookups a second, for REG-3 */
    uint32_t writes;         /* of the workload, a second */
    uint32_t reads;          /* the same, on a schedule */
    uint32_t clients;        /* writers that wait for their answers, in place of `writes` */
    enum scenario_read read; /* their kind, and that of the steps; NONE: linearizable */
    enum raft_role read_at;  /* where the scheduled reads go; UNAVAILABLE: to any node */
    struct scenario_time client_timeout; /* of the workload; unset: the default */
    /* Replaces the topology's settings for snapshots, unless it is 0. */
    uint32_t snapshot_every;
    uint32_t fickle_percent; /* replaces that of the topology's traffic */
    /* Whether the file has these fields. A 0 that it does not have stands for the default. */
    bool lookups_given, writes_given, fickle_given;
    bool
        breaks_nothing; /* it has steps, but neither triggers nor a fault, and needs none to pass */
    bool is_experiment; /* the file has the key `sweep` */
    /* What a person did in the classroom, in the order of time. The steps above end where the first
     * action begins. */
    struct scenario_step *actions;
    uint32_t actions_count;
    uint32_t lesson;     /* its place in the course; 0: the scenario is no lesson */
    uint32_t branch;     /* the choice that is played at its step `choose`; 0: the first */
    bool start_together; /* see struct sim_world_config */
    /* The standing delay between any two nodes (link_delay.h). */
    struct scenario_time link_latency, link_jitter;
    /* For the simulation; see struct sim_raft_options. */
    bool raft_trace;
    struct scenario_time raft_latency;
    uint32_t raft_batch;
    enum sim_bug raft_bug;
    uint32_t drift_percent; /* the most that a clock runs fast or slow */
    struct scenario_log *logs;
    uint32_t logs_count;
    char seed[NAME_LEN];          /* the default seed for `rehome sim`; may be "" */
    char file[SCENARIO_PATH_LEN]; /* the source file; "": it has none */
};

static inline bool scenario_has_site(const struct scenario *s)
{
    return s->site.nodes != 0;
}

static inline bool scenario_is_exercise(const struct scenario *s)
{
    return s->topology[0] == '\0' && !scenario_has_site(s) &&
           (s->servers != 0 || s->logs_count != 0);
}

/* Whether it is an exercise whose steps have times (cluster/chaos/runner/scenario_timed.h). */
static inline bool scenario_is_timed(const struct scenario *s)
{
    return scenario_is_exercise(s) && s->when_count > 0 && scenario_time_is_set(&s->when[0].at);
}

/* Whether it describes its cluster itself, instead of naming a topology. */
static inline bool scenario_has_own_cluster(const struct scenario *s)
{
    return s->topology[0] == '\0';
}

/* Whether it has the form that a seed of `rehome sim` draws and prints. */
static inline bool scenario_is_seed(const struct scenario *s)
{
    return scenario_has_site(s) && s->exact && s->given_count == 1 && s->when_count == 1 &&
           s->then_count == 1 && s->finally_count == 1;
}

/* The longest time that a message of Raft is under way in the simulation, beyond a fast network. */
static inline int64_t scenario_latency_us(const struct scenario *s)
{
    return s->raft_latency.us + s->link_latency.us + s->link_jitter.us;
}

/* The seed that the simulation plays if the command line names none. */
static inline const char *scenario_seed(const struct scenario *s)
{
    return s->seed[0] != '\0' ? s->seed : "1";
}

/* Each lookup adds an entry to the log, so a log that someone studies gets none by default. */
static inline uint32_t scenario_lookups(const struct scenario *s)
{
    if (s->lookups != 0 || s->lookups_given) {
        return s->lookups;
    }
    return s->raft_trace || scenario_is_exercise(s) ? 0 : SCENARIO_LOOKUPS;
}

/* An exact scenario must repeat its history, so it gets no writes by default. */
static inline uint32_t scenario_writes(const struct scenario *s)
{
    if (s->writes != 0 || s->writes_given) {
        return s->writes;
    }
    return s->faults_count > 0 && !s->exact && s->clients == 0 ? SCENARIO_WRITES : 0;
}

/* Whether the file itself asks for writes or reads of the workload. */
static inline bool scenario_asks_workload(const struct scenario *s)
{
    return s->writes > 0 || s->reads > 0 || s->clients > 0;
}

struct scenario_all {
    uint32_t n;
    struct scenario *at[SCENARIO_MAX]; /* by number */
    char *complaints;                  /* about refused files; NULL: no file was refused */
};

/* Load all delivered scenarios, except refused files. OUTCOME_IO if there is no scenario at all. */
MUST_CHECK int scenario_load(struct scenario_all *ret);
/* The same for the lessons, in the order of the course. There may be none. */
void scenario_load_lessons(struct scenario_all *ret);
void scenario_free(struct scenario_all *all);
/* Print which files were refused and why, and return OUTCOME_CONFIG; OUTCOME_DONE if no file was
 * refused. */
MUST_CHECK int scenario_refused(const struct scenario_all *all);
/* Open a scenario by name or number, or a lesson by name: OUTCOME_USAGE with the nearest name, or
 * OUTCOME_CONFIG if it may be in a refused file. A word with a slash or ".yaml" names a file:
 * OUTCOME_CONFIG if the file is invalid. In every case `all` is filled and freed by the caller. */
MUST_CHECK int scenario_open(const char *word, struct scenario_all *all,
                             const struct scenario **ret);
/* Write the scenario to a file. Prints any error. */
MUST_CHECK int scenario_save(const struct scenario *s, const char *path);
/* Build the topology of a valid site. `profile`, unless NULL, replaces the site's. */
void scenario_topology(const struct scenario_site *site, const char *profile, struct topology *ret);
/* Build the cluster that a valid scenario describes itself, by `site` or as an exercise. Returns
 * false if it names a topology instead. */
bool scenario_own_topology(const struct scenario *s, struct topology *ret);
/* Give an opened scenario another target. `topology` is the file or delivered topology that it is
 * played on (NULL: the scenario's own), or that of a running cluster. OUTCOME_USAGE: no such
 * target. */
MUST_CHECK int scenario_aim(const struct scenario_all *all, const struct scenario *s,
                            const char *target, const char *topology);
/* Whether the scenario can be played on this topology. If not, prints why, with line and column,
 * and returns OUTCOME_USAGE. */
MUST_CHECK int scenario_suits(const struct scenario *s, const struct topology *t);
/* The same for a file, or the name of a delivered one. */
MUST_CHECK int scenario_suits_file(const struct scenario *s, const char *topology);
/* Whether the scenario applies to the site of such a file, with the reason in `why` if not. Errors
 * in the file itself are left to scenario_suits_file. */
bool scenario_applies(const struct scenario *s, const char *topology, char why[SCENARIO_TEXT_LEN]);
/* Whether playing the scenario on real processes requires networks that can be cut. */
bool scenario_needs_netns(const struct scenario *s);
/* Find a trigger by name; NULL selects the first. OUTCOME_USAGE suggests the nearest name. */
MUST_CHECK int scenario_trigger(const struct scenario *s, const char *word_or_null,
                                const struct scenario_trigger **ret);

#endif
