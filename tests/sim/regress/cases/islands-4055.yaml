# False alarm of AGT-1: only the CTI Manager's node logs that its link to the PG side stalls.
name: case-islands-4055
number: 0
title: Regression case islands-4055
backends: [netns, sim]
site: {profile: srnd, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 54, agents: 12, gateways: 1,
       agent_calls_per_second: 0.339, phone_calls_per_second: 0.904, islands: true, snapshot_every: 9, reads: entry}
seed: 4055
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
  - {at: 180579.584ms, for: 82251.073ms, fault: partition, sides: "icma,pga / rest"}
  - {at: 226237.437ms, for: 38222.712ms, fault: partition, sides: "pgc,pub,pgb / rest"}
  - {at: 231505.304ms, for: 53004.483ms, fault: disk_full, target: "pg:ctimanager"}
  - {at: 259196.460ms, for: 77675.501ms, fault: stop, target: "phones:callmanager"}
