# libraft: a candidate that could not win began its next campaign without a pre-vote, and kept raising the term.
servers: 3
raft:
  pre_vote: true
raft_batch: 1
when:
  - {at: 10ms, step: break, target: S2, how: crash}
