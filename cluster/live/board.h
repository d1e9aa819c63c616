/* board: a cluster at one moment, as its events so far tell it. It is one small block without
 * pointers of its own, so a copy is a checkpoint.
 *
 * Events of one process come in order; those of different processes may be a little late. */
#ifndef CLUSTER_LIVE_BOARD_H
#define CLUSTER_LIVE_BOARD_H

#include "cluster/live/news.h"
#include "cluster/live/raft_words.h"
#include "cluster/recording/design.h"

#define BOARD_FAULTS_MAX 64 /* at a time; `faults_more` counts further ones */
#define BOARD_TERMS_MAX  16 /* the newest */

/* What a process is, in one word; it serves from BOARD_UP on. */
#define BOARD_STANDING_MAP(X)   \
    X(ABSENT, absent)           \
    X(DOWN, down)               \
    X(HUNG, hung)               \
    X(UNREACHABLE, unreachable) \
    X(IMPAIRED, impaired)       \
    X(SPARE, spare)             \
    X(UP, up)                   \
    X(STANDBY, standby)         \
    X(FOLLOWER, follower) X(CANDIDATE, candidate) X(LEADER, leader) X(ACTIVE, active)

#define BOARD_ENUM(name, word) BOARD_##name,
enum board_standing { BOARD_STANDING_MAP(BOARD_ENUM) };
#undef BOARD_ENUM

struct board_proc {
    enum board_standing standing;
    int64_t since_us;
    char why[2 * NAME_LEN]; /* it leads or is active */
    struct incarnation life;
    uint64_t seq;
    int64_t started_us, killed_us;
    bool runs, deserted;          /* every link to it has gone down */
    uint8_t links[PROCS_MAX + 1]; /* that it has to each peer */
    bool callmanager, ctimanager, lease, provider, active, was_active, disabled;
    uint32_t phones, gateways;
    int64_t call_us; /* of the last call that went through it */
    /* Of Raft; -1: the run does not tell. */
    int64_t stored, committed, applied, snapshot;
    enum progress progress;
};

struct board_fault {
    uint64_t number; /* from 1 */
    enum fault_kind kind;
    char detail[EVENT_TEXT_LEN];
    int64_t from_us;
    uint64_t parts[2];
};

struct board_term {
    int64_t term, at_us;
    struct proc_id leader;
};

struct board_device {
    uint8_t node;
    bool logged_in;
    bool talks; /* one of its legs was answered */
    uint16_t legs;
};

struct board {
    const struct topology *topology;
    uint32_t phones_n;
    int64_t wall_offset_us;
    struct board_proc procs[PROCS_MAX + 2]; /* by proc.v; the last is the guest's */
    int64_t registered_us[NODES_MAX + 1]
                         [GROUPS_MAX]; /* the last device of each group at each node */
    struct members members;
    uint32_t members_index;
    uint64_t healed[2]; /* the processes with a heal event so far, by part */
    struct board_fault faults[BOARD_FAULTS_MAX];
    struct board_term terms[BOARD_TERMS_MAX];
    uint32_t faults_n, faults_more, terms_n;
    uint32_t agents; /* logged in */
    struct {
        uint64_t events, missing, faults, elections, switches, registrations, calls, routed,
            records;
    } total;
    struct raft_words raft;
    struct news news, raft_news;
    struct board_device devices[]; /* by device.v */
};

size_t board_size(const struct topology *t);
/* The caller frees it. The topology is borrowed. */
struct board *board_new(const struct topology *t);
void board_take(struct board *b, const struct event *e);
/* Whether the phones that are registered there can call. */
bool board_serves(const struct board *b, struct proc_id node);
const char *board_word(enum board_standing standing);
/* The reason for a process's standing; may be empty. */
const char *board_why(const struct board *b, struct proc_id id);

#endif
