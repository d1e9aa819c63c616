# False alarm of TCD-1: a record that was not yet due at the end of the run was counted as lost.
name: fresh-record-missing
number: 0
title: Regression case fresh-record-missing
backends: [netns, sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 147, agents: 24, gateways: 1,
       agent_calls_per_second: 2.018, phone_calls_per_second: 1.520, snapshot_every: 91, reads: entry}
seed: 5382
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 30.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 508.343ms, for: 4964.599ms, fault: slow, sides: "controller:A / pg:active", latency: 77.972ms, jitter: 38.986ms, loss: 2.035%}
  - {at: 1314.363ms, for: 699.868ms, fault: disk_full, target: publisher}
