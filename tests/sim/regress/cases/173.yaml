# In an island, a CTI Manager held an event back for an epoch that never came.
name: case-173
title: Regression case 173
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 2, fleets: 1, groups: 3, phones: 14, agents: 3, gateways: 4,
       agent_calls_per_second: 0.210, phone_calls_per_second: 0.056, islands: true, snapshot_every: 58, reads: entry}
seed: 173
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
  - {at: 1167.615ms, for: 3608.368ms, fault: partition, sides: "sub3,icmb / rest"}
  - {at: 2067.124ms, for: 6554.988ms, fault: unplug, target: sub5}
  - {at: 2650.106ms, for: 1404.248ms, fault: clock, target: pub, skew: 2638946.056ms}
  - {at: 4286.856ms, for: 4454.083ms, fault: partition, sides: pub / rest}
  - {at: 5031.792ms, for: 1307.487ms, fault: unplug, target: publisher}
  - {at: 7657.221ms, for: 4181.848ms, fault: clock, target: "pg:active", skew: 3526983.728ms}
  - {at: 8215.167ms, for: 5318.510ms, fault: disk_slow, target: "controller:B", latency: 35.241ms}
  - {at: 9242.504ms, for: 2343.630ms, fault: disk_slow, target: follower, latency: 33.092ms}
  - {at: 10912.859ms, for: 4988.408ms, fault: clock, target: fleet, skew: 2044671.144ms}
  - {at: 12705.095ms, for: 945.626ms, fault: unplug, target: icma}
  - {at: 16006.633ms, for: 5222.845ms, fault: unplug, target: follower}
  - {at: 17881.008ms, for: 4661.861ms, fault: hang, target: "pg:active"}
  - {at: 19309.579ms, for: 2799.514ms, fault: disk_slow, target: sub1, latency: 5.805ms}
  - {at: 19330.136ms, for: 5010.032ms, fault: partition, sides: icmb / rest}
  - {at: 19330.624ms, for: 5239.958ms, fault: hang, target: "pg:active"}
  - {at: 22803.408ms, for: 2953.663ms, fault: partition, sides: icmb / rest}
  - {at: 23184.047ms, for: 2015.675ms, fault: hang, target: "phones:callmanager"}
  - {at: 25151.333ms, for: 4848.667ms, fault: clock, target: fleet, skew: 3207011.447ms}
  - {at: 26647.188ms, for: 3352.812ms, fault: disk_slow, target: follower, latency: 15.487ms}
  - {at: 26984.010ms, for: 1039.350ms, fault: hang, target: icmb}
