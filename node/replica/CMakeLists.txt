rehome_library(replica PURE
    SOURCES
        member.c
        member_confirm.c
        member_lead.c
        member_queue.c
        member_read.c
        member_standing.c
        replica.c
        replica_campaign.c
        replica_change.c
        replica_entry.c
        replica_era.c
        replica_fsm.c
        replica_handover.c
        replica_log.c
        replica_members.c
        replica_patience.c
        replica_progress.c
        replica_rejoin.c
        replica_replay.c
        replica_seam.c
        replica_votes.c
        replica_watch.c
    USES proto registry
    PACKAGES raft)

# These run a real cluster in one loop.
rehome_test(replica USES runtime_raft runtime raft_cluster TIMEOUT 60)
rehome_test(member USES runtime_raft runtime raft_cluster TIMEOUT 60)
rehome_test(member_confirm USES runtime_raft runtime raft_cluster TIMEOUT 60)
rehome_test(replica_log USES runtime_raft runtime raft_cluster TIMEOUT 60)

# These run a cluster in virtual time.
rehome_test(member_queue USES sim replica)
rehome_test(replica_seam USES sim replica sim_cluster)
rehome_test(replica_members USES sim replica sim_cluster)
rehome_test(replica_election USES sim replica sim_cluster)
rehome_test(replica_patience USES sim replica sim_cluster)
rehome_test(replica_rejoin USES sim replica sim_cluster)
rehome_test(replica_campaign USES sim replica sim_cluster)
rehome_test(replica_votes USES sim replica sim_cluster)
