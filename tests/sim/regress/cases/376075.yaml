# Judge bug: the judges took the heal of a service fault as the end of its node's partition too (TCD-1).
name: case-376075
title: Regression case 376075
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 262, agents: 47, gateways: 4,
       agent_calls_per_second: 2.424, phone_calls_per_second: 3.135, traffic_seed: 5858920586937114555, reads: entry}
seed: 376075
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 104.453ms, for: 6134.611ms, fault: power, target: icma}
  - {at: 4484.023ms, for: 3206.797ms, fault: service_stop, target: sub2, service: callmanager}
  - {at: 8075.145ms, for: 5571.152ms, fault: service_stop, target: pub, service: ctimanager}
  - {at: 9395.012ms, for: 5738.731ms, fault: stop, target: sub2}
  - {at: 12644.347ms, for: 6528.218ms, fault: one_way, sides: "sub3,fleet / rest"}
  - {at: 19205.565ms, for: 401.924ms, fault: unplug, target: sub3}
  - {at: 22146.239ms, for: 2242.610ms, fault: power, target: sub2}
  - {at: 25111.328ms, for: 343.096ms, fault: power, target: sub3}
  - {at: 25232.602ms, for: 4767.398ms, fault: one_way, sides: sub2 / rest}
