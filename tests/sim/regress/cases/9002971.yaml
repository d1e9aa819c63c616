# Judge bugs: a half-established conference (CALL-1); a PG side that stepped down without a controller (PG-2); two
# outages of one node (HOME-1).
name: case-9002971
title: Regression case 9002971
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 135, agents: 61, gateways: 4,
       agent_calls_per_second: 3.115, phone_calls_per_second: 3.362, traffic_seed: 8298999421759802926, snapshot_every: 60, reads: entry}
seed: 9002971
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 344.716ms, for: 5201.320ms, fault: hang, target: sub3}
  - {at: 707.051ms, for: 4141.688ms, fault: stop, target: sub1}
  - {at: 882.854ms, for: 2100.832ms, fault: crash, target: sub2}
  - {at: 6505.527ms, for: 7374.431ms, fault: crash, target: pub}
  - {at: 7277.797ms, for: 4953.146ms, fault: stop, target: sub1}
  - {at: 8230.138ms, for: 6717.841ms, fault: stop, target: icma}
  - {at: 9561.165ms, for: 3142.288ms, fault: hang, target: pga}
  - {at: 11644.493ms, for: 353.786ms, fault: disk_error, target: pgb}
  - {at: 12072.691ms, for: 830.149ms, fault: hang, target: sub2}
  - {at: 17472.025ms, for: 650.769ms, fault: crash, target: sub5}
  - {at: 17670.917ms, for: 7083.746ms, fault: crash, target: sub4}
  - {at: 20598.535ms, for: 2482.321ms, fault: hang, target: icma}
  - {at: 21005.826ms, for: 4630.398ms, fault: disk_error, target: pgb}
  - {at: 22792.301ms, for: 2103.920ms, fault: hang, target: sub2}
  - {at: 24687.893ms, for: 5312.107ms, fault: hang, target: pga}
  - {at: 25194.971ms, for: 538.441ms, fault: crash, target: icma}
  - {at: 26430.208ms, for: 3569.792ms, fault: unplug, target: icma}
  - {at: 27969.147ms, for: 870.028ms, fault: crash, target: pub}
  - {at: 28103.696ms, for: 1896.304ms, fault: disk_error, target: sub2}
