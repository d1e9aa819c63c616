# Busy agents at SIP phones lose their node.
name: damage-agents
number: 0
title: Agents at SIP phones
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 1, phones: 24, agents: 20, gateways: 2,
       agent_calls_per_second: 2, phone_calls_per_second: 0, sip_phones: 20, reads: entry}
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10s, text: the cluster has started}
when:
  - {step: faults, within: 15s, text: the fault came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 32s, text: the bounds for a recovery have passed}
faults:
  - {at: 5s, for: 8s, fault: crash, target: sub1}
