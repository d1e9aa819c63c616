# A PG side lost power within the millisecond in which it wrote a record. Its peer had already seen the end of the call,
# and relied on that write (TCD-1).
name: case-241878
title: Regression case 241878
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 86, agents: 31, gateways: 4,
       agent_calls_per_second: 2.523, phone_calls_per_second: 0.503, traffic_seed: 11682413316587868124, reads: entry}
seed: 241878
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 399.112ms, for: 5140.514ms, fault: stop, target: sub3}
  - {at: 1513.109ms, for: 1453.117ms, fault: power, target: pgb}
  - {at: 8190.376ms, for: 7490.744ms, fault: power, target: sub2}
  - {at: 11598.121ms, for: 6384.148ms, fault: service_crash, target: sub3, service: callmanager}
  - {at: 22322.681ms, for: 4218.567ms, fault: power, target: pga}
  - {at: 29469.405ms, for: 530.595ms, fault: service_crash, target: pub, service: callmanager}
