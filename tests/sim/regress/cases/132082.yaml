# Judge bug: a conference was completed after a cut, and the record was written only when the PG learned of that
# (TCD-1).
name: case-132082
title: Regression case 132082
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 240, agents: 44, gateways: 2,
       agent_calls_per_second: 3.121, phone_calls_per_second: 2.940, traffic_seed: 16732806500477522594, reads: entry}
seed: 132082
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 6139.252ms, for: 5899.415ms, fault: private, sides: pgc / pgd}
  - {at: 9503.393ms, for: 2626.217ms, fault: partition, sides: "pgd,sub2,sub3,fleet / rest"}
  - {at: 14545.981ms, for: 4209.675ms, fault: disk_error, target: pgc}
  - {at: 24914.801ms, for: 5085.199ms, fault: private, sides: pgc / pgd}
  - {at: 29111.250ms, for: 888.750ms, fault: disk_error, target: pga}
