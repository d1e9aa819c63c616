# Judge bug: a call was routed to an agent whose phone was cut off, and the caller's hang-up was never reported (TCD-1).
name: case-153135
title: Regression case 153135
backends: [sim]
site: {profile: srnd, nodes: 6, pg_pairs: 1, controllers: 1, fleets: 2, groups: 2, phones: 25, agents: 5, gateways: 1,
       agent_calls_per_second: 0.385, phone_calls_per_second: 0.307, traffic_seed: 6389951588504811972, reads: entry}
seed: 153135
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 31359.151ms, for: 58064.992ms, fault: one_way, sides: "sub2,sub1,sub3,sub4 / rest"}
  - {at: 151865.617ms, for: 87129.009ms, fault: disk_slow, target: pga, latency: 31.768ms}
  - {at: 248103.442ms, for: 14558.736ms, fault: clock, target: sub2, skew: 2919928.501ms}
  - {at: 274388.849ms, for: 10533.781ms, fault: clock, target: fleet2, skew: 2601111.593ms}
