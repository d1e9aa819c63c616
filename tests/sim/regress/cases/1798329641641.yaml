# A CTI Manager released events that it had held for an earlier monitor, and a call that was over rang again (TCD-1).
name: case-1798329641641
title: Regression case 1798329641641
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 2, fleets: 1, groups: 1, phones: 280, agents: 129, gateways: 2,
       agent_calls_per_second: 9.037, phone_calls_per_second: 4.462, snapshot_every: 55, reads: entry}
seed: 1798329641641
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
  - {at: 1468.289ms, for: 7990.675ms, fault: unplug, target: "pg:ctimanager"}
  - {at: 2181.631ms, for: 1758.302ms, fault: stop, target: sub2}
  - {at: 5172.535ms, for: 3048.609ms, fault: disk_stall, target: "pg:standby"}
  - {at: 9111.275ms, for: 7140.906ms, fault: stop, target: icma}
  - {at: 9817.501ms, for: 7919.512ms, fault: unplug, target: pub}
  - {at: 9905.662ms, for: 7834.850ms, fault: disk_stall, target: icmb}
  - {at: 10524.740ms, for: 4821.814ms, fault: unplug, target: sub1}
  - {at: 14755.821ms, for: 2138.653ms, fault: disk_stall, target: sub4}
  - {at: 15477.028ms, for: 6826.954ms, fault: disk_stall, target: "pg:standby"}
  - {at: 17850.072ms, for: 7298.231ms, fault: disk_stall, target: sub4}
  - {at: 19581.121ms, for: 4185.534ms, fault: disk_stall, target: "pg:active"}
  - {at: 19976.841ms, for: 1208.649ms, fault: stop, target: pgc}
  - {at: 22496.889ms, for: 1445.759ms, fault: stop, target: "controller:B"}
  - {at: 23300.579ms, for: 2519.500ms, fault: stop, target: sub3}
  - {at: 23465.767ms, for: 4864.639ms, fault: disk_stall, target: pub}
  - {at: 24614.708ms, for: 1878.689ms, fault: unplug, target: "controller:A"}
  - {at: 24932.093ms, for: 2173.519ms, fault: stop, target: "controller:B"}
