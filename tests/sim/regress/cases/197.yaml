# The PG kept using a provider whose monitors had been lost without notice, and received no events for minutes.
name: case-197
title: Regression case 197
backends: [sim]
site: {profile: srnd, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 158, agents: 73, gateways: 2,
       agent_calls_per_second: 2.414, phone_calls_per_second: 3.001, traffic_seed: 1025454831209278282, reads: entry}
seed: 197
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 8174.594ms, for: 63709.976ms, fault: partition, sides: "pga,sub5,pgb,pgd,icma,fleet / rest"}
  - {at: 20470.174ms, for: 9587.472ms, fault: power, target: pgc}
  - {at: 48050.861ms, for: 36621.791ms, fault: partition, sides: "sub1,sub4,pgc / rest"}
  - {at: 113911.417ms, for: 76371.944ms, fault: crash, target: sub2}
  - {at: 137676.372ms, for: 4737.949ms, fault: stop, target: pub}
  - {at: 175241.176ms, for: 41483.647ms, fault: hang, target: sub3}
  - {at: 210701.470ms, for: 16015.540ms, fault: power, target: sub5}
  - {at: 235776.312ms, for: 48469.253ms, fault: crash, target: pgb}
  - {at: 236510.024ms, for: 25901.271ms, fault: power, target: sub3}
  - {at: 307075.360ms, for: 46877.427ms, fault: stop, target: sub6}
  - {at: 335468.599ms, for: 56663.312ms, fault: crash, target: sub1}
  - {at: 370037.424ms, for: 4741.510ms, fault: power, target: pgc}
