# A record waited for the wrap-up of an idle agent, who had logged in again during the call (STATE-SIM).
name: seed-35972286595277
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 56, agents: 28, gateways: 2,
       agent_calls_per_second: 2.089, phone_calls_per_second: 0.610, reads: entry}
seed: 35972286595277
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
  - {at: 803.621ms, for: 1268.977ms, fault: disk_full, target: "phones:callmanager"}
  - {at: 3768.966ms, for: 5776.395ms, fault: partition, sides: "sub3,pub,sub2,sub4 / rest"}
  - {at: 9057.961ms, for: 2383.119ms, fault: hang, target: sub1}
  - {at: 10069.962ms, for: 1789.371ms, fault: partition, sides: pgb / rest}
