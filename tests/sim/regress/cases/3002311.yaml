# A controller that had restarted or been cut off activated the standby PG side, because that side connected first.
name: case-3002311
title: Regression case 3002311
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 2, groups: 2, phones: 51, agents: 15, gateways: 4,
       agent_calls_per_second: 0.432, phone_calls_per_second: 1.440, traffic_seed: 16457546182246029820, snapshot_every: 29, reads: entry}
seed: 3002311
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 679.506ms, for: 5918.532ms, fault: unplug, target: pga}
  - {at: 9775.542ms, for: 4800.076ms, fault: unplug, target: sub1}
  - {at: 11520.298ms, for: 929.204ms, fault: unplug, target: pgb}
  - {at: 14382.491ms, for: 895.273ms, fault: unplug, target: pgb}
  - {at: 15139.515ms, for: 6708.690ms, fault: unplug, target: pgc}
  - {at: 16000.096ms, for: 1739.989ms, fault: unplug, target: sub2}
  - {at: 17807.725ms, for: 4315.854ms, fault: unplug, target: icma}
  - {at: 21257.239ms, for: 5354.412ms, fault: unplug, target: pgb}
  - {at: 21601.185ms, for: 2147.928ms, fault: unplug, target: pgd}
  - {at: 24312.097ms, for: 5370.874ms, fault: unplug, target: pub}
  - {at: 24429.691ms, for: 5570.309ms, fault: unplug, target: pgd}
  - {at: 25335.824ms, for: 4664.176ms, fault: unplug, target: sub1}
  - {at: 26686.031ms, for: 3313.969ms, fault: unplug, target: icma}
