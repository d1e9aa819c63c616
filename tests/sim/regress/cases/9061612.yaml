# Judge bug: a stalled leader notified a node late that its devices had been reassigned long before (HOME-2).
name: case-9061612
title: Regression case 9061612
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 31, agents: 2, gateways: 4,
       agent_calls_per_second: 0.219, phone_calls_per_second: 0.878, traffic_seed: 18352714261275642382, snapshot_every: 11, reads: entry}
seed: 9061612
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2836.753ms, for: 2795.730ms, fault: unplug, target: sub2}
  - {at: 5022.506ms, for: 4582.557ms, fault: hang, target: pga}
  - {at: 9459.271ms, for: 6943.692ms, fault: unplug, target: sub1}
  - {at: 10606.146ms, for: 1585.869ms, fault: crash, target: sub3}
  - {at: 11836.848ms, for: 3363.508ms, fault: unplug, target: pub}
  - {at: 15357.536ms, for: 6944.746ms, fault: disk_stall, target: pgc}
  - {at: 17870.050ms, for: 5129.262ms, fault: one_way, sides: "pgb,pub,sub1,sub3,pga,icma / rest"}
  - {at: 19313.008ms, for: 4018.967ms, fault: unplug, target: icma}
  - {at: 21982.498ms, for: 7673.993ms, fault: disk_stall, target: sub3}
