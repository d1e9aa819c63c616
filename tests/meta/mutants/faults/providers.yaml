# Two PG pairs share each CTI Manager. Its links break, and its replica lags, while phones move and calls go on.
name: providers
title: CTI Managers lose links and fall behind
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 48, agents: 40, gateways: 2,
       agent_calls_per_second: 4, phone_calls_per_second: 1, snapshot_every: 40, reads: entry}
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 60s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1s, for: 3200ms, fault: partition, sides: "pga,pgd / sub1"}
  - {at: 8s, for: 1500ms, fault: partition, sides: "sub1 / sub2"}
  - {at: 12s, for: 7s, fault: partition, sides: "pgb / sub2"}
  - {at: 16s, for: 1s, fault: service_crash, target: sub2, service: callmanager}
  - {at: 19s, for: 6s, fault: disk_stall, target: sub1}
  - {at: 28s, for: 500ms, fault: service_stop, target: sub1, service: callmanager}
  - {at: 31s, for: 6s, fault: disk_stall, target: sub2}
  - {at: 33s, for: 1s, fault: service_stop, target: sub1, service: ctimanager}
  - {at: 41s, for: 800ms, fault: hang, target: sub2}
  - {at: 46s, for: 1500ms, fault: partition, sides: "sub1 / sub2"}
  - {at: 52s, for: 3200ms, fault: partition, sides: "pgb,pgc / sub2"}
