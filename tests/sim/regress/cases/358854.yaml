# Judge bug: a PG side was granted, cut off and replaced, and became ready before it learned of its replacement (PG-2).
name: case-358854
title: Regression case 358854
backends: [sim]
site: {profile: lab, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 1, groups: 3, phones: 53, agents: 25, gateways: 3,
       agent_calls_per_second: 0.403, phone_calls_per_second: 0.212, traffic_seed: 8909794607609443697, snapshot_every: 16, reads: entry}
seed: 358854
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 255.857ms, for: 7905.085ms, fault: disk_stall, target: icma}
  - {at: 1191.043ms, for: 2713.332ms, fault: one_way, sides: pga / rest}
  - {at: 3725.271ms, for: 3562.446ms, fault: one_way, sides: sub3 / rest}
  - {at: 4244.532ms, for: 6307.282ms, fault: power, target: sub1}
  - {at: 5923.602ms, for: 247.357ms, fault: unplug, target: pga}
  - {at: 7754.990ms, for: 3159.254ms, fault: power, target: sub2}
  - {at: 11696.498ms, for: 2949.001ms, fault: unplug, target: pga}
  - {at: 16987.051ms, for: 1874.316ms, fault: disk_stall, target: sub2}
  - {at: 19017.431ms, for: 2227.531ms, fault: power, target: sub2}
  - {at: 19057.251ms, for: 4562.032ms, fault: disk_stall, target: pgb}
  - {at: 19988.825ms, for: 2835.944ms, fault: one_way, sides: "icma,sub1,sub3,pga / rest"}
  - {at: 22533.293ms, for: 6512.449ms, fault: disk_stall, target: sub2}
  - {at: 22765.004ms, for: 259.641ms, fault: one_way, sides: sub1 / rest}
  - {at: 22821.516ms, for: 5283.045ms, fault: disk_stall, target: sub3}
