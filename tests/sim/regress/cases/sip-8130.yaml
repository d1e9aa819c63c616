# An agent's SIP phone refused a caller, who joined the end of the queue; AGT-3 counted the wait from the dialling.
name: seed-8130
number: 0
title: Random faults on a random site
backends: [local, netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 2, fleets: 1, groups: 1, phones: 40, agents: 20, gateways: 1,
       agent_calls_per_second: 2, phone_calls_per_second: 2, sip_phones: 16, reads: entry}
seed: 8130
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 130.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 32.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 23833.440ms, for: 30433.728ms, fault: hang, target: leader}
