# False alarm of TCD-1: the caller waited for a node that had just died, and no PG side could see the call.
name: island-without-point
title: An island has no node for a route point
backends: [sim]
seed: 1
topology: tests/sim/regress/sites/island-without-point.yaml
writes: 50
lookups: 12
raft_latency: 3ms
promises:
  - {id: MINE, judge: election_safety, text: It holds}
reads: 12
read: linearizable
number: 100
target: icma
triggers:
  - {name: first, how: crash, text: it fails}
given:
  - {step: healthy, within: 30s, text: healthy}
  - {step: look_on, within: 5s, text: look_on}
when:
  - {step: break, target: pub, within: 5s, text: break}
  - {step: break, target: sub1, within: 5s, text: break}
then:
  - {step: no_quorum, within: 10s, text: no_quorum}
  - {step: look_on, within: 13s, text: look_on}
finally:
  - {step: heal, within: 10s, text: heal}
  - {step: healthy, within: 30s, text: healthy}
  - {step: settled, within: 10s, text: settled}
  - {step: look_on, within: 28s, text: look_on}
