# A side woke without a controller, and held a desktop's request. The audit expected a result.
name: case-unsure-side
number: 0
title: Regression case unsure-side
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 30, agents: 8, gateways: 4,
       agent_calls_per_second: 0.146, phone_calls_per_second: 0.158, cti_clients: 3, snapshot_every: 84, reads: entry}
seed: 35976654561377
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
  - {at: 4626.837ms, for: 1968.892ms, fault: hang, target: "pg:active"}
  - {at: 4988.107ms, for: 6495.929ms, fault: stop, target: icma}
