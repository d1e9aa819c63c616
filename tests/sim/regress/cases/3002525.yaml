# A controller that had restarted or been cut off activated the standby PG side, because that side connected first.
name: case-3002525
title: Regression case 3002525
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 26, agents: 13, gateways: 2,
       agent_calls_per_second: 0.681, phone_calls_per_second: 0.751, traffic_seed: 9417243170783224935, reads: entry}
seed: 3002525
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2141.968ms, for: 2358.420ms, fault: power, target: sub1}
  - {at: 2391.905ms, for: 3312.665ms, fault: hang, target: icma}
  - {at: 2808.140ms, for: 1326.368ms, fault: clock, target: sub2, skew: 2234063.731ms}
  - {at: 2871.378ms, for: 5145.005ms, fault: unplug, target: pub}
  - {at: 4136.199ms, for: 6313.566ms, fault: unplug, target: pga}
  - {at: 4785.394ms, for: 1829.707ms, fault: unplug, target: sub1}
  - {at: 13841.472ms, for: 4643.099ms, fault: power, target: pgb}
  - {at: 14878.763ms, for: 360.717ms, fault: hang, target: icma}
  - {at: 21515.885ms, for: 1175.096ms, fault: clock, target: pga, skew: -2957795.221ms}
  - {at: 23221.526ms, for: 5448.164ms, fault: unplug, target: icma}
  - {at: 23591.684ms, for: 3826.220ms, fault: power, target: pga}
  - {at: 24405.227ms, for: 3717.829ms, fault: hang, target: sub1}
  - {at: 26786.505ms, for: 560.248ms, fault: clock, target: sub2, skew: 2422803.218ms}
  - {at: 29019.034ms, for: 980.966ms, fault: crash, target: pga}
  - {at: 29563.692ms, for: 436.308ms, fault: power, target: icma}
