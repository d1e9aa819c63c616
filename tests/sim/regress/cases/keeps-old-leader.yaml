# libraft: a follower went to a later term and kept the leader of the earlier one, for whose sake it refused its vote.
servers: 3
raft_batch: 1
when:
  - {at: 10ms, step: time_out, target: S1}
  - {at: 40ms, step: lead, target: S3}
