# A queued call stayed for ever after its phone had lost its power and come back on a new connection.
name: case-sip-4246
number: 0
title: Regression case sip-4246
backends: [netns, sim]
site: {profile: srnd, nodes: 3, pg_pairs: 2, controllers: 2, fleets: 1, groups: 1, phones: 58, agents: 3, gateways: 4,
       agent_calls_per_second: 0.245, phone_calls_per_second: 1.337, sip_phones: 12, reads: entry}
seed: 4246
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 120.00s, text: the cluster has started}
when:
  - {step: faults, within: 400.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 555.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 107670.039ms, for: 73009.572ms, fault: partition, sides: "sub2,pgb,pgc,pgd / rest"}
