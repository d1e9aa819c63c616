rehome_library(replica PURE
    SOURCES
        member.c
        member_lead.c
        member_queue.c
        member_standing.c
        replica.c
        replica_entry.c
        replica_era.c
        replica_fsm.c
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
