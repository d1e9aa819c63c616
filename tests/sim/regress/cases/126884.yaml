# A call that ended before the agent's other call was truncated left no record, because its wrap-up never began.
name: case-126884
title: Regression case 126884
backends: [sim]
site: {profile: lab, nodes: 7, pg_pairs: 1, controllers: 1, fleets: 2, groups: 3, phones: 230, agents: 64, gateways: 4,
       agent_calls_per_second: 1.705, phone_calls_per_second: 0.176, traffic_seed: 12418567968624737225, snapshot_every: 93, reads: entry}
seed: 126884
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1906.587ms, for: 1955.238ms, fault: clock, target: sub3, skew: -2011680.598ms}
  - {at: 7675.269ms, for: 1306.384ms, fault: clock, target: fleet, skew: 1071078.108ms}
  - {at: 20277.091ms, for: 1734.370ms, fault: stop, target: icma}
  - {at: 22681.543ms, for: 5475.409ms, fault: stop, target: sub2}
  - {at: 24676.226ms, for: 5323.774ms, fault: clock, target: pub, skew: -3193620.698ms}
  - {at: 28267.111ms, for: 1732.889ms, fault: disk_slow, target: sub6, latency: 44.471ms}
  - {at: 28634.013ms, for: 1365.987ms, fault: clock, target: icma, skew: 3173738.479ms}
  - {at: 29615.956ms, for: 384.044ms, fault: clock, target: fleet2, skew: 1785142.752ms}
