# False alarm of TCD-1: a phone rejoins a call while both PG sides are active, and each writes a record.
name: case-35973865541091
number: 0
title: Regression case 35973865541091
backends: [netns, sim]
site: {profile: srnd, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 56, agents: 2, gateways: 1,
       agent_calls_per_second: 0.260, phone_calls_per_second: 0.264, snapshot_every: 67, reads: entry}
seed: 35973865541091
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 400.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 540.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 68650.801ms, for: 37873.019ms, fault: hang, target: "pg:ctimanager"}
  - {at: 81076.621ms, for: 61894.634ms, fault: crash, target: pgc}
  - {at: 183857.403ms, for: 27139.057ms, fault: crash, target: sub1}
  - {at: 261111.284ms, for: 48472.779ms, fault: private, sides: "pg:active / pg:standby"}
  - {at: 287042.409ms, for: 13708.755ms, fault: one_way, sides: "pg:active / controller:A"}
