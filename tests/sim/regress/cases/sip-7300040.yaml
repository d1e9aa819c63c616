# A node lost its fleet, and the record was cut before the registry showed that; TCD-1 saw no cause.
name: seed-7300040
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 3, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 202, agents: 37, gateways: 2,
       agent_calls_per_second: 2.736, phone_calls_per_second: 5.219, sip_phones: 99, snapshot_every: 87, reads: entry}
seed: 7300040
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
  - {step: look_on, within: 32.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 563.775ms, for: 5968.383ms, fault: disk_stall, target: follower}
  - {at: 8659.320ms, for: 2270.658ms, fault: partition, sides: "icma,pgc,fleet / rest"}
  - {at: 14848.162ms, for: 6100.348ms, fault: disk_slow, target: "pg:active", latency: 35.809ms}
