# Judge bug: one partition got the caller's node declared dead, and dropped the call after it was offered again, which
# gives two records.
name: case-3003711
title: Regression case 3003711
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 2, groups: 2, phones: 14, agents: 4, gateways: 4,
       agent_calls_per_second: 0.105, phone_calls_per_second: 0.236, traffic_seed: 3151235427803329598, snapshot_every: 28, reads: entry}
seed: 3003711
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 19932.004ms, for: 1478.291ms, fault: partition, sides: sub2 / rest}
