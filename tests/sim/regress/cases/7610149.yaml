# AGT-1 counted the hang of pgb towards the 90 s for which pgb waits for its silent CTI Manager.
name: case-7610149
title: Regression case 7610149
backends: [sim]
site: {profile: srnd, nodes: 3, pg_pairs: 2, controllers: 2, fleets: 1, groups: 1, phones: 25, agents: 10, gateways: 4,
       agent_calls_per_second: 0.417, phone_calls_per_second: 0.225, snapshot_every: 89, reads: entry}
seed: 7610149
lookups: 1
fickle_percent: 10
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 460s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 400s, text: the bounds for a recovery have passed}]
faults:
  - {at: 210472.072ms, for: 83358.897ms, fault: power, target: pub}
  - {at: 284050.034ms, for: 70213.500ms, fault: hang, target: "pg:active"}
  - {at: 293729.403ms, for: 44647.635ms, fault: hang, target: pgb}
  - {at: 305583.370ms, for: 82301.405ms, fault: unplug, target: sub2}
  - {at: 346354.720ms, for: 100s, fault: unplug, target: leader}
