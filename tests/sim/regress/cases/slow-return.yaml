# The node announced its CallManager before it had the log. A phone went home to it, and was lost (LIVE-1).
name: slow-return
title: A node catches up slowly after a cut
backends: [sim]
topology: tests/sim/regress/sites/slow-return.yaml
link_latency: 20ms
snapshot_every: 998
raft_batch: 2
reads: 3
faults:
  - {at: 0s, for: 90s, fault: one_way, sides: sub2 / rest}
lose_quorum: true
given:
  - {step: healthy, within: 30s, text: healthy}
  - {step: look_on, within: 5s, text: look_on}
when:
  - {step: rest, count: 1, within: 20s, text: rest}
  - {step: remove, target: pub, within: 10s, text: remove}
  - {step: look_on, within: 38s, text: look_on}
  - {step: add, target: pub, within: 10s, text: add}
  - {step: quorum, within: 10s, text: quorum}
  - {step: faults, within: 15s, text: faults}
seed: 7900248
