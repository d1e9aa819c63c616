# False alarm of STATE-SIM: a SIP phone changes its node faster than a request for its snapshot is repeated.
name: case-sip-3629
number: 0
title: Regression case sip-3629
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 2, groups: 2, phones: 18, agents: 9, gateways: 1,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, sip_phones: 5, reads: entry}
seed: 3629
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
  - {step: look_on, within: 32.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 28326.478ms, for: 402.748ms, fault: service_stop, target: sub5, service: ctimanager}
