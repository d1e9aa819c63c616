# False alarm: a controller side that had restarted counted as a router, by what it had logged in its earlier life.
name: case-9400186
number: 0
title: Regression case 9400186
backends: [netns, sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 2, fleets: 1, groups: 1, phones: 118, agents: 54, gateways: 4,
       agent_calls_per_second: 0.296, phone_calls_per_second: 0.293, snapshot_every: 46, reads: entry}
seed: 9400186
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 50.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 23016.195ms, for: 5314.862ms, fault: power, target: "controller:B"}
  - {at: 23856.349ms, for: 26143.651ms, fault: crash, target: pgb}
  - {at: 26352.646ms, for: 23647.354ms, fault: stop, target: "controller:A"}
