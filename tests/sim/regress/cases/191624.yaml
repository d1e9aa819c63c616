# A controller side granted a PG epoch while both sides were isolated, then adopted its peer's state and granted the
# same epoch again (PG-1).
name: case-191624
title: Regression case 191624
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 2, fleets: 2, groups: 2, phones: 27, agents: 12, gateways: 2,
       agent_calls_per_second: 0.795, phone_calls_per_second: 0.459, traffic_seed: 5237952663138471547, reads: entry}
seed: 191624
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 3269.307ms, for: 7860.343ms, fault: service_crash, target: sub1, service: ctimanager}
  - {at: 4063.615ms, for: 2473.688ms, fault: crash, target: pgb}
  - {at: 11551.850ms, for: 3816.546ms, fault: unplug, target: icmb}
  - {at: 20211.832ms, for: 6173.177ms, fault: service_crash, target: pub, service: callmanager}
  - {at: 20791.526ms, for: 6648.799ms, fault: unplug, target: icma}
  - {at: 23336.777ms, for: 5713.478ms, fault: crash, target: pgb}
  - {at: 25795.376ms, for: 4204.624ms, fault: service_crash, target: sub1, service: callmanager}
  - {at: 28939.908ms, for: 1060.092ms, fault: crash, target: icma}
