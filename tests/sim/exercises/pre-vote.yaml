# With pre-votes, does a server that was cut off disturb the leader?
servers: 5
raft: {pre_vote: true, reads: index}
when:
  - {step: time_out, target: follower}
  - {step: cut, sides: "S5 / rest"}
  - {step: look_on, within: 2s}
  - {step: heal}
  - {step: read, target: S5}
