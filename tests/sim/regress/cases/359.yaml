# A PG side that had stepped down requested monitors before it had a provider again, and the pair never got an active
# side.
name: case-359
title: Regression case 359
backends: [sim]
site: {profile: srnd, nodes: 4, pg_pairs: 1, controllers: 1, fleets: 2, groups: 1, phones: 20, agents: 2, gateways: 2,
       agent_calls_per_second: 0.226, phone_calls_per_second: 0.280, traffic_seed: 8961796860275652055, snapshot_every: 13, reads: entry}
seed: 359
lookups: 1
exact: true
lose_quorum: true
given: [{step: look_on, within: 120s, text: the cluster has started}]
when: [{step: faults, within: 400s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 540s, text: the bounds for a recovery have passed}]
faults:
  - {at: 62465.378ms, for: 52947.157ms, fault: one_way, sides: "pgb,sub1,pga / rest"}
  - {at: 86621.594ms, for: 67728.129ms, fault: clock, target: sub3, skew: 1013099.777ms}
  - {at: 90465.938ms, for: 49152.109ms, fault: power, target: pub}
  - {at: 148894.150ms, for: 83356.088ms, fault: hang, target: pga}
  - {at: 181043.789ms, for: 69415.588ms, fault: power, target: sub1}
  - {at: 266240.255ms, for: 30852.334ms, fault: service_stop, target: sub1, service: ctimanager}
  - {at: 297484.636ms, for: 68012.947ms, fault: one_way, sides: "pub,pgb / rest"}
  - {at: 300576.367ms, for: 45422.922ms, fault: hang, target: icma}
  - {at: 359581.844ms, for: 26681.512ms, fault: one_way, sides: "pga,sub2,fleet / rest"}
  - {at: 369524.455ms, for: 30475.545ms, fault: disk_error, target: sub2}
