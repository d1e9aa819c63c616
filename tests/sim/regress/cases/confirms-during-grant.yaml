# The controller confirmed one PG side as active while its grant to the other side was being written to disk.
name: confirms-during-grant
number: 0
title: Regression case confirms-during-grant
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 1, controllers: 1, fleets: 2, groups: 1, phones: 16, agents: 3, gateways: 1,
       agent_calls_per_second: 0.181, phone_calls_per_second: 0.010, traffic_seed: 214777228411708992, snapshot_every: 64, reads: entry}
seed: 226
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10s, text: the cluster has started}
when:
  - {step: faults, within: 30s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 3358.760ms, for: 2240.481ms, fault: disk_full, target: pga}
  - {at: 4164.259ms, for: 5686.158ms, fault: disk_full, target: sub4}
  - {at: 5376.520ms, for: 7580.429ms, fault: disk_full, target: sub3}
  - {at: 5549.775ms, for: 3838.451ms, fault: unplug, target: sub1}
  - {at: 19436.876ms, for: 4883.344ms, fault: hang, target: pgb}
  - {at: 20476.343ms, for: 4665.912ms, fault: hang, target: icma}
