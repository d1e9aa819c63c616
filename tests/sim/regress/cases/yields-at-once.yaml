# The controller reconnected to the standby PG side first, and the active side stepped down at once.
name: yields-at-once
number: 0
title: Regression case yields-at-once
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 1, controllers: 2, fleets: 1, groups: 2, phones: 22, agents: 4, gateways: 1,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, snapshot_every: 12, reads: entry}
seed: 35972549999581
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
  - {at: 338.108ms, for: 2766.779ms, fault: disk_error, target: "controller:B"}
  - {at: 791.012ms, for: 1584.275ms, fault: unplug, target: "pg:active"}
