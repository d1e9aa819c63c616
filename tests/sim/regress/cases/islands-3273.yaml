# False alarm of TCD-1: a leg begins while both PG sides act, and gets a record of each.
name: case-islands-3273
number: 0
title: Regression case islands-3273
backends: [netns, sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 52, agents: 17, gateways: 3,
       agent_calls_per_second: 0.571, phone_calls_per_second: 0.969, islands: true, reads: entry}
seed: 3273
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
  - {at: 6651.696ms, for: 4805.117ms, fault: hang, target: "controller:A"}
  - {at: 9336.402ms, for: 7213.337ms, fault: disk_error, target: leader}
  - {at: 18056.097ms, for: 6405.408ms, fault: disk_error, target: "phones:callmanager"}
  - {at: 19645.852ms, for: 6243.849ms, fault: private, sides: "pg:active / pg:standby"}
  - {at: 27312.861ms, for: 2687.139ms, fault: hang, target: pgb}
  - {at: 27727.473ms, for: 2272.527ms, fault: hang, target: icma}
