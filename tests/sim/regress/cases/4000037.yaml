# Judge bugs: a live node that was declared down truncates a call twice; a PG side dies during a wrap-up; a hang hides
# events; a phone rings twice.
name: case-4000037
title: Regression case 4000037
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 2, groups: 1, phones: 12, agents: 5, gateways: 2,
       agent_calls_per_second: 0.418, phone_calls_per_second: 0.150, traffic_seed: 9854996151162127754, snapshot_every: 50, reads: entry}
seed: 4000037
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1912.157ms, for: 791.874ms, fault: partition, sides: "icma,sub1,pga,pgb,fleet / rest"}
  - {at: 11686.875ms, for: 2354.654ms, fault: partition, sides: "pga,sub1 / rest"}
  - {at: 23652.154ms, for: 3684.530ms, fault: unplug, target: sub3}
  - {at: 25839.599ms, for: 4160.401ms, fault: hang, target: pgb}
