/* judges: the checkers of the invariants of docs/reference/verdicts.md; their list is check.c. */
#ifndef CLUSTER_JUDGE_CHECK_INVARIANT_JUDGES_H
#define CLUSTER_JUDGE_CHECK_INVARIANT_JUDGES_H

#include "cluster/judge/check/history/verdict.h"

/* An acknowledged registration stays in the registry until it is replaced. */
check_judge check_reg_1;
/* Nothing is done under an older epoch once the newer one is committed, and a node without a lease
 * accepts no new work. */
check_judge check_reg_2;
/* Registrations, writes and linearizable reads have an order that explains every answer. */
check_judge check_reg_3;
/* Nodes at the same index have the same hash. */
check_judge check_reg_4;
/* The registry drops a device that has given up its node, or whose fleet is down. */
check_judge check_reg_5;

/* Only under the policy `islands`. Two nodes with a session never go on serving one device. */
check_judge check_island_1;
/* Within the bound after the last fault, the registry shows what the nodes serve. */
check_judge check_island_2;
/* A device that two nodes have when they meet is reset at both, and no other device is. */
check_judge check_island_3;

/* After a fault every idle device is at the first living member of its group within the bound. */
check_judge check_home_1;
/* A device of a healthy CallManager stays, or goes to an earlier member of its group. */
check_judge check_home_2;

/* The media of an established call has no gap longer than check_call_pause_max (500 ms in lab). */
check_judge check_call_1;
/* The measurements behind check_call_1, over all answered legs. Machine standstills are subtracted
 * from the gaps. */
struct check_gaps {
    uint64_t judged, bad; /* `judged` includes the legs whose silence has a reason */
    uint64_t starved;     /* legs with a gap while their fleet dropped media */
    struct cases cases;
    int64_t longest_us;
    const struct history_leg *worst; /* NULL: there was no gap at all */
    const struct history_leg *first; /* the earliest of the bad ones */
    int64_t still_us;                /* the longest standstill subtracted from a gap */
};
/* Of the legs that had not ended before `from_us`. */
struct check_gaps check_call_gaps(const struct history *h, int64_t from_us);
/* The longest pause of a leg's media, in us; 0 if the other party had a reason to send nothing,
 * such as having hung up. */
int64_t check_call_pause(const struct history *h, const struct history_leg *leg);
/* The longest allowed pause, in us: ten media intervals, which is half a second in lab and srnd. */
int64_t check_call_pause_max(const struct history *h);
/* A preserved call refuses everything but hang-up. */
check_judge check_call_2;
/* The loss of a node ends no talk, unless a party is in set-up or in a consultation. */
check_judge check_survival_call_3;
/* While the cluster is calm, calls reach their number, have audio, and obey the keys. */
check_judge check_service_call_4;

/* Each CTI event arrives once and in order, and no gap goes unnoticed. */
check_judge check_cti_1;
/* A client opens a provider only at its own CTI Manager. */
check_judge check_cti_2;

/* Each epoch has at most one active side. */
check_judge check_pg_1;
/* The active side changes only because it failed. */
check_judge check_pg_2;

/* A controller side serves alone only while its own paths give it the device majority. */
check_judge check_mds_1;
/* The number of PG sides with a path, or of their pairs under the policy `pg_counts_once`. `paths`
 * is indexed by process id; if it is NULL, all sides count. */
uint32_t check_mds_devices(const struct topology *t, const bool *paths);

/* The ledger (ledger.h) has no lost, duplicate or unexplained record. */
check_judge check_tcd_1;
/* A row stays as it was stored. */
check_judge check_tcd_2;
/* The loggers of both controller sides hold the same rows, once they have synchronized. */
check_judge check_tcd_3;
/* A row has the caller, the number, the agent and the times of its leg, and a key of its own. */
check_judge check_content_tcd_4;

/* No call goes to an agent whose phone is out of service, and every logout with reason code 50003
 * (phone lost) has a cause. */
check_judge check_agent_1;
/* A routed call that an agent's phone does not take returns to the queue, and the agent becomes
 * NOT_READY. An agent's SIP phone does not ring during its preserved call. */
check_judge check_answer_agt_2;
/* While the cluster is calm, idle agents become ready, and ready agents get the waiting callers. */
check_judge check_queue_agt_3;

/* Each term has at most one leader, and only the leader serves. */
check_judge check_raft_1;
/* A node's term never decreases, even across a restart; its applied index does so only at a
 * restart. */
check_judge check_raft_2;
/* A new leader serves only once it has every entry that any node applied before. */
check_judge check_raft_3;
/* A leader commits an entry only when a majority of its voters has stored it. */
check_judge check_raft_stored_4;

/* What CTI clients are sent, and what rehome's own ones know, is what happened. Only for a site
 * with a CTI Server. */
check_judge check_client_1;
check_judge check_srst_1;

/* No process exits unless it is stopped or killed on purpose. */
check_judge check_proc_1;
/* The cluster is healthy again within the bound. */
check_judge check_live_1;
/* While faults last, the cluster serves all that its healthy part could. */
check_judge check_live_2;
/* While the cluster is calm, a whole node answers each write and read. */
check_judge check_requests_live_3;

/* For check_raft_3: if two different entries were committed at one index, report the first. */
bool check_raft_lost_entry(const struct history *h, struct check_result *ret);

#endif
