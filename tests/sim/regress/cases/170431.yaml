# Judge bug: both PG sides recorded the end of a call, which the cut-off caller noticed when only one side was active
# (TCD-1).
name: case-170431
title: Regression case 170431
backends: [sim]
site: {profile: srnd, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 2, groups: 2, phones: 28, agents: 10, gateways: 2,
       agent_calls_per_second: 0.455, phone_calls_per_second: 0.178, traffic_seed: 14832288557024426669, snapshot_every: 99, reads: entry}
seed: 170431
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1964.670ms, for: 19250.692ms, fault: disk_full, target: pub}
  - {at: 57062.564ms, for: 12242.586ms, fault: clock, target: fleet2, skew: -1999058.745ms}
  - {at: 121218.910ms, for: 37450.854ms, fault: disk_stall, target: pga}
  - {at: 121471.932ms, for: 4521.091ms, fault: service_crash, target: sub2, service: ctimanager}
  - {at: 129196.699ms, for: 33539.586ms, fault: unplug, target: sub3}
  - {at: 152392.203ms, for: 38220.792ms, fault: disk_full, target: sub1}
  - {at: 163190.474ms, for: 1955.050ms, fault: unplug, target: pub}
  - {at: 188958.238ms, for: 12937.052ms, fault: one_way, sides: "sub2,sub3,sub4,icma / rest"}
  - {at: 190009.070ms, for: 52221.117ms, fault: service_crash, target: pub, service: ctimanager}
  - {at: 227512.231ms, for: 85938.722ms, fault: disk_full, target: pga}
  - {at: 243469.205ms, for: 26638.521ms, fault: disk_stall, target: pub}
  - {at: 258218.227ms, for: 29981.435ms, fault: one_way, sides: sub2 / rest}
  - {at: 277877.725ms, for: 1462.034ms, fault: disk_full, target: pgb}
  - {at: 286116.449ms, for: 5486.211ms, fault: clock, target: fleet, skew: 2093341.564ms}
  - {at: 344388.625ms, for: 35243.376ms, fault: one_way, sides: "sub3,sub4,fleet / rest"}
  - {at: 369189.742ms, for: 30810.258ms, fault: private, sides: pga / pgb}
  - {at: 382811.746ms, for: 17188.254ms, fault: one_way, sides: "sub1,sub2,sub4,pga / rest"}
  - {at: 390785.576ms, for: 9214.424ms, fault: disk_full, target: sub4}
