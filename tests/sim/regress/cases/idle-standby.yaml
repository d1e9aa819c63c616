# The standby set its clock by the last input, so the records that it cut later were too short (TCD-4).
name: idle-standby
title: A PG side gets its copy while no call changes
backends: [sim]
seed: 1
topology: tests/sim/regress/sites/idle-standby.yaml
snapshot_every: 20
raft_trace: true
read: local
client_timeout: 6145ms
faults:
  - {at: 5s, for: 1s, fault: crash, target: "pg:standby"}
  - {at: 8s, for: 6s, fault: hang, target: pga}
given:
  - {step: healthy, within: 30s, text: healthy}
  - {step: traffic, count: 3, within: 15s, text: traffic}
when:
  - {step: accepted, write: config, within: 10s, text: accepted}
  - {step: rest, count: 1, within: 20s, text: rest}
  - {step: write, target: pub}
  - {step: look_on, within: 11s, text: look_on}
  - {step: faults, within: 15s, text: faults}
