# The controller reconnected to the standby PG side first, and the active side stepped down at once.
name: case-42
title: Regression case 42
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 59, agents: 19, gateways: 4,
       agent_calls_per_second: 0.204, phone_calls_per_second: 0.850, traffic_seed: 11690694268101979057, snapshot_every: 48, reads: entry}
seed: 42
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 234.468ms, for: 7362.743ms, fault: crash, target: icma}
