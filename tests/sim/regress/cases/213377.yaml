# Judge bug: a PG side got a grant but lost its CTI Manager before becoming active, and noticed only when that was back.
# The judge assumed that the side had seen the calls until then (TCD-1).
name: case-213377
title: Regression case 213377
backends: [sim]
site: {profile: srnd, nodes: 4, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 294, agents: 115, gateways: 4,
       agent_calls_per_second: 6.091, phone_calls_per_second: 7.229, traffic_seed: 15178510838477622227, snapshot_every: 63, reads: entry}
seed: 213377
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 6240.756ms, for: 80063.445ms, fault: clock, target: pgc, skew: -1103516.152ms}
  - {at: 153310.697ms, for: 55377.949ms, fault: power, target: pgc}
  - {at: 167713.993ms, for: 84434.482ms, fault: power, target: sub2}
  - {at: 264974.066ms, for: 36707.088ms, fault: power, target: sub3}
  - {at: 297286.714ms, for: 71826.782ms, fault: power, target: pga}
  - {at: 346027.057ms, for: 53972.943ms, fault: power, target: pgb}
  - {at: 391168.663ms, for: 8831.337ms, fault: power, target: pga}
  - {at: 398577.360ms, for: 1422.640ms, fault: clock, target: pgd, skew: 1108036.076ms}
