# Few seeds take a leader away while it has entries, batches and reads in flight, or leave them without a quorum.
name: leaders
title: Leaders go in the middle of their work
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 40, agents: 4, gateways: 1,
       agent_calls_per_second: 0.3, phone_calls_per_second: 0.3, snapshot_every: 20, reads: entry}
lookups: 40
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 45s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1s, for: 2s, fault: crash, target: leader}
  - {at: 4s, for: 4s, fault: unplug, target: leader}
  - {at: 4050ms, for: 1s, fault: service_crash, target: sub1, service: callmanager}
  - {at: 9s, for: 450ms, fault: hang, target: leader}
  - {at: 11s, for: 2s, fault: hang, target: leader}
  - {at: 14s, for: 3s, fault: disk_slow, target: sub2, latency: 200ms}
  - {at: 14200ms, for: 1s, fault: crash, target: sub1}
  - {at: 18s, for: 5s, fault: partition, sides: "pub,sub1 / sub2,sub3,sub4"}
  - {at: 18010ms, for: 4s, fault: crash, target: sub2}
  - {at: 24s, for: 3s, fault: slow, target: leader, latency: 60ms, jitter: 30ms, loss: 2%}
  - {at: 24500ms, for: 1s, fault: service_crash, target: sub3, service: callmanager}
  - {at: 28s, for: 4s, fault: remove, target: leader}
  - {at: 33s, for: 3s, fault: disk_stall, target: sub4}
  - {at: 33100ms, for: 2s, fault: remove, target: sub3}
  - {at: 38s, for: 3s, fault: replace, target: sub4}
