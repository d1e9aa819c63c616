# A call that rang at a phone's new node was reported before the phone's move, and the move then truncated the call.
name: case-3001620
title: Regression case 3001620
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 2, groups: 1, phones: 48, agents: 23, gateways: 2,
       agent_calls_per_second: 1.267, phone_calls_per_second: 0.346, traffic_seed: 17796185325377685117, reads: entry}
seed: 3001620
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 9440.022ms, for: 2302.286ms, fault: stop, target: pga}
  - {at: 18158.579ms, for: 1607.508ms, fault: partition, sides: sub1 / rest}
