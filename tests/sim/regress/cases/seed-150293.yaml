# A PG side took over through a node with a stalled disk, which never learnt where the route points had gone. LIVE-2 had no such case.
name: seed-150293
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: srnd, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 39, agents: 17, gateways: 4,
       agent_calls_per_second: 0.071, phone_calls_per_second: 0.002, snapshot_every: 62, reads: entry}
seed: 150293
lookups: 1
fickle_percent: 10
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 1000.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 540.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 242795.834ms, for: 56515.713ms, fault: partition, sides: "pg:active / rest", reject: true}
  - {at: 269026.629ms, for: 2469.929ms, fault: partition, sides: "pgd,pub,sub2,sub3,pga,pgb / rest"}
  - {at: 311711.082ms, for: 84541.851ms, fault: disk_full, target: "controller:A"}
  - {at: 316006.397ms, for: 79645.998ms, fault: stop, target: pgc}
  - {at: 328051.773ms, for: 4883.294ms, fault: stop, target: sub2}
  - {at: 358807.304ms, for: 641192.696ms, fault: disk_stall, target: sub2}
