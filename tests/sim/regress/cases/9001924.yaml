# A standby PG side assumed that it still had its peer's state after the peer had stepped down and returned. It wrote no
# records when the peer died.
name: case-9001924
title: Regression case 9001924
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 44, agents: 15, gateways: 2,
       agent_calls_per_second: 0.922, phone_calls_per_second: 0.117, traffic_seed: 9814991043994713233, reads: entry}
seed: 9001924
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1593.846ms, for: 6062.257ms, fault: crash, target: pga}
  - {at: 2943.325ms, for: 512.435ms, fault: crash, target: pgb}
  - {at: 4107.011ms, for: 1408.795ms, fault: clock, target: pgc, skew: -1948519.731ms}
  - {at: 5179.977ms, for: 1920.623ms, fault: service_stop, target: sub4, service: ctimanager}
  - {at: 5410.214ms, for: 6262.001ms, fault: crash, target: sub6}
  - {at: 7306.616ms, for: 5264.160ms, fault: clock, target: pgd, skew: 1722636.405ms}
  - {at: 7775.769ms, for: 1011.610ms, fault: crash, target: sub5}
  - {at: 16596.078ms, for: 1151.881ms, fault: crash, target: pub}
  - {at: 16993.249ms, for: 4166.732ms, fault: crash, target: pgb}
  - {at: 23509.274ms, for: 6215.961ms, fault: power, target: pgd}
