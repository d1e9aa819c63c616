# A snapshot took a node past the restart of another, and a call then kept a party when that node hung (STATE-SIM).
name: case-35972922276079
number: 0
title: Regression case 35972922276079
backends: [netns, sim]
site: {profile: srnd, nodes: 7, pg_pairs: 2, controllers: 1, fleets: 1, groups: 1, phones: 259, agents: 18, gateways: 2,
       agent_calls_per_second: 0.712, phone_calls_per_second: 5.437, reads: entry}
seed: 35972922276079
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
  - {step: look_on, within: 540.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 119722.680ms, for: 53320.660ms, fault: disk_stall, target: sub2}
  - {at: 145204.829ms, for: 3614.786ms, fault: crash, target: leader}
  - {at: 175616.846ms, for: 44855.563ms, fault: hang, target: "phones:callmanager"}
