# A controller that had restarted or been cut off activated the standby PG side, because that side connected first.
name: case-2001075
title: Regression case 2001075
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 2, phones: 34, agents: 5, gateways: 2,
       agent_calls_per_second: 0.378, phone_calls_per_second: 0.236, traffic_seed: 3310680552385376046, snapshot_every: 31, reads: entry}
seed: 2001075
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 776.526ms, for: 2596.472ms, fault: slow, target: pub, latency: 10.472ms, jitter: 5.236ms, loss: 1.047%}
  - {at: 1195.844ms, for: 6162.206ms, fault: slow, target: pgc, latency: 23.953ms, jitter: 11.976ms, loss: 2.395%}
  - {at: 1987.082ms, for: 1560.270ms, fault: unplug, target: icma}
  - {at: 3028.473ms, for: 643.465ms, fault: unplug, target: pgb}
  - {at: 5102.483ms, for: 7043.855ms, fault: slow, target: sub5, latency: 18.276ms, jitter: 9.138ms, loss: 1.828%}
  - {at: 6611.564ms, for: 1976.736ms, fault: unplug, target: sub4}
  - {at: 7137.734ms, for: 1217.292ms, fault: slow, target: pgb, latency: 74.534ms, jitter: 37.267ms, loss: 1.453%}
  - {at: 7288.337ms, for: 4054.954ms, fault: unplug, target: icma}
  - {at: 8370.359ms, for: 2478.722ms, fault: slow, target: pgb, latency: 30.489ms, jitter: 15.244ms, loss: 0.049%}
  - {at: 9117.887ms, for: 6424.430ms, fault: slow, target: sub3, latency: 15.395ms, jitter: 7.697ms, loss: 1.540%}
  - {at: 9302.439ms, for: 6511.475ms, fault: stop, target: sub4}
  - {at: 13195.338ms, for: 4223.605ms, fault: stop, target: pgc}
  - {at: 19233.164ms, for: 1867.714ms, fault: slow, target: icma, latency: 71.822ms, jitter: 35.911ms, loss: 1.182%}
  - {at: 20250.883ms, for: 4776.635ms, fault: slow, target: pga, latency: 59.624ms, jitter: 29.812ms, loss: 2.962%}
  - {at: 20697.802ms, for: 5055.571ms, fault: slow, target: pgd, latency: 18.289ms, jitter: 9.144ms, loss: 1.829%}
  - {at: 22970.621ms, for: 4416.460ms, fault: unplug, target: pub}
  - {at: 24043.528ms, for: 1071.373ms, fault: slow, target: sub4, latency: 49.611ms, jitter: 24.805ms, loss: 1.961%}
  - {at: 25225.823ms, for: 4774.177ms, fault: slow, target: sub1, latency: 44.665ms, jitter: 22.332ms, loss: 1.467%}
  - {at: 25351.588ms, for: 4648.412ms, fault: disk_full, target: sub3}
