# A PG side that had been replaced while it hung continued as the active side.
name: newer-grant-no-fence
number: 0
title: Regression case newer-grant-no-fence
backends: [sim]
site: {profile: lab, nodes: 5, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 135, agents: 11, gateways: 3,
       agent_calls_per_second: 0.000, phone_calls_per_second: 0.000, traffic_seed: 16965554564113720411, snapshot_every: 82, reads: entry}
seed: 2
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
  - {at: 7129.212ms, for: 1738.847ms, fault: hang, target: sub1}
  - {at: 14400.323ms, for: 2546.172ms, fault: hang, target: sub1}
  - {at: 15665.300ms, for: 2755.683ms, fault: hang, target: pgb}
