# Judge bug: one PG side misses a transfer, and its record of the leg gives way to that of the other side (TCD-2).
name: seed-35967778242432
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 2, fleets: 2, groups: 1, phones: 24, agents: 12, gateways: 1,
       agent_calls_per_second: 0.296, phone_calls_per_second: 0.503, reads: entry}
seed: 35967778242432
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
  - {at: 1040.452ms, for: 1666.414ms, fault: private, sides: pgb / pga}
  - {at: 1189.319ms, for: 7728.691ms, fault: unplug, target: "controller:A"}
  - {at: 1606.389ms, for: 3331.320ms, fault: unplug, target: pga}
  - {at: 2320.558ms, for: 7035.477ms, fault: unplug, target: icmb}
  - {at: 4761.865ms, for: 621.702ms, fault: partition, sides: follower / rest}
  - {at: 5275.186ms, for: 2158.188ms, fault: partition, sides: leader / rest}
