# Judge bug: a resumed controller side granted a PG side its old epoch again; that side stays active and logs no new
# event (LIVE-1).
name: case-152952
title: Regression case 152952
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 2, controllers: 2, fleets: 2, groups: 3, phones: 36, agents: 10, gateways: 3,
       agent_calls_per_second: 0.495, phone_calls_per_second: 0.989, traffic_seed: 6773483452939489064, reads: entry}
seed: 152952
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 5706.975ms, for: 4713.261ms, fault: clock, target: pub, skew: 783475.929ms}
  - {at: 6584.079ms, for: 7484.117ms, fault: hang, target: icmb}
  - {at: 6813.981ms, for: 2513.401ms, fault: service_stop, target: sub4, service: callmanager}
  - {at: 9376.432ms, for: 5698.996ms, fault: hang, target: pga}
  - {at: 10645.012ms, for: 7579.606ms, fault: hang, target: pgb}
  - {at: 11297.794ms, for: 6934.596ms, fault: hang, target: icma}
  - {at: 12444.618ms, for: 3876.869ms, fault: hang, target: sub2}
  - {at: 13141.029ms, for: 7303.309ms, fault: clock, target: pgc, skew: 3153380.798ms}
  - {at: 15950.125ms, for: 935.620ms, fault: clock, target: fleet2, skew: 672558.832ms}
  - {at: 21620.697ms, for: 2924.968ms, fault: clock, target: sub3, skew: 3550493.007ms}
  - {at: 28239.482ms, for: 1760.518ms, fault: hang, target: pgc}
