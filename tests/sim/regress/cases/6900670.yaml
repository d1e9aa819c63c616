# The standby dropped its copy of a row that still waited for a slow disk, and the simulated disk stayed slow after its heal (TCD-1).
name: case-6900670
number: 0
title: Regression case 6900670
backends: [netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 208, agents: 77, gateways: 1,
       agent_calls_per_second: 4.148, phone_calls_per_second: 5.306, snapshot_every: 13, reads: entry}
seed: 6900670
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 30.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 0.00s, for: 3.30s, fault: disk_slow, target: "pg:active", latency: 1435ms}
  - {at: 0.00s, for: 3.74s, fault: partition, sides: "phones:callmanager / other:nodes"}
  - {at: 490.610ms, for: 7555.417ms, fault: disk_error, target: sub2}
  - {at: 4430.019ms, for: 6127.947ms, fault: crash, target: pga}
