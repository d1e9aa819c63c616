# The second fleet loses the rest of the site. In sites/branch.yaml its phones then move to their router.
name: wan
title: A branch is cut off
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 2, groups: 2, phones: 40, agents: 16, gateways: 2,
       agent_calls_per_second: 2, phone_calls_per_second: 3, reads: entry}
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 60s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 2s, for: 38s, fault: partition, sides: "fleet2 / pub,sub1,sub2,pga,pgb,fleet"}
  - {at: 56s, for: 2s, fault: crash, target: sub1}
