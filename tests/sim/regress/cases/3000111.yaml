# Judge bug: a PG side resumed while the controller hung, and died without knowing whether it was active. The judge
# expected records for the calls that it had seen.
name: case-3000111
title: Regression case 3000111
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 14, agents: 7, gateways: 3,
       agent_calls_per_second: 0.613, phone_calls_per_second: 0.221, traffic_seed: 9018781608492426864, reads: entry}
seed: 3000111
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 4140.162ms, for: 6156.333ms, fault: power, target: sub2}
  - {at: 4783.376ms, for: 1858.744ms, fault: clock, target: pga, skew: -254276.119ms}
  - {at: 7979.751ms, for: 4949.076ms, fault: disk_error, target: pub}
  - {at: 10616.708ms, for: 1047.578ms, fault: disk_error, target: pga}
  - {at: 12352.961ms, for: 5278.501ms, fault: clock, target: pgb, skew: 1615335.994ms}
  - {at: 12975.386ms, for: 4018.781ms, fault: hang, target: pga}
  - {at: 13167.810ms, for: 3944.543ms, fault: disk_error, target: sub2}
  - {at: 15616.773ms, for: 7540.136ms, fault: hang, target: icma}
  - {at: 17269.011ms, for: 7489.874ms, fault: disk_error, target: pub}
  - {at: 17440.627ms, for: 7781.599ms, fault: power, target: sub2}
  - {at: 20332.761ms, for: 4945.404ms, fault: disk_error, target: sub1}
  - {at: 22339.268ms, for: 6549.314ms, fault: power, target: pga}
  - {at: 22483.633ms, for: 6775.635ms, fault: power, target: pgb}
  - {at: 24900.050ms, for: 5099.950ms, fault: clock, target: pub, skew: -2436325.414ms}
  - {at: 26770.639ms, for: 2202.223ms, fault: disk_error, target: icma}
  - {at: 29540.474ms, for: 459.526ms, fault: power, target: pga}
  - {at: 29547.269ms, for: 452.731ms, fault: power, target: icma}
