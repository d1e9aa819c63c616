# Judge bug: a CTI Manager's replica, on a stalled disk, had not yet applied the phone's registration (AGT-1).
name: case-125804
title: Regression case 125804
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 56, agents: 19, gateways: 2,
       agent_calls_per_second: 1.551, phone_calls_per_second: 0.039, traffic_seed: 3933934954560219479, reads: entry}
seed: 125804
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 1366.701ms, for: 1014.374ms, fault: disk_slow, target: icma, latency: 36.548ms}
  - {at: 2674.694ms, for: 5678.625ms, fault: power, target: sub3}
  - {at: 3616.857ms, for: 3399.365ms, fault: power, target: pgc}
  - {at: 5042.938ms, for: 6260.608ms, fault: disk_stall, target: sub5}
  - {at: 9002.877ms, for: 3550.630ms, fault: power, target: pgc}
  - {at: 9081.777ms, for: 2087.190ms, fault: power, target: sub4}
  - {at: 13308.677ms, for: 5474.712ms, fault: disk_stall, target: pga}
  - {at: 13487.132ms, for: 4783.947ms, fault: disk_stall, target: pub}
  - {at: 15153.807ms, for: 4447.759ms, fault: disk_slow, target: icma, latency: 1.606ms}
  - {at: 15550.211ms, for: 7443.671ms, fault: power, target: sub3}
  - {at: 17514.266ms, for: 3761.463ms, fault: power, target: sub4}
  - {at: 23485.590ms, for: 6514.410ms, fault: disk_slow, target: sub5, latency: 29.227ms}
  - {at: 26593.245ms, for: 3406.755ms, fault: power, target: icma}
  - {at: 26663.979ms, for: 2096.827ms, fault: service_crash, target: sub1, service: callmanager}
  - {at: 26833.097ms, for: 3166.903ms, fault: power, target: pub}
  - {at: 26962.791ms, for: 3037.209ms, fault: disk_stall, target: sub4}
