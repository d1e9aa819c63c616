# The login of an agent without a phone was retried a thousand times a second.
name: case-796
title: Regression case 796
backends: [sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 2, groups: 3, phones: 48, agents: 19, gateways: 1,
       agent_calls_per_second: 1.548, phone_calls_per_second: 1.325, traffic_seed: 1770746476456837776, snapshot_every: 48, reads: entry}
seed: 796
lookups: 4
exact: true
lose_quorum: true
given: [{step: look_on, within: 10s, text: the cluster has started}]
when: [{step: faults, within: 30s, text: the faults came and went}]
then: [{step: traffic_off, within: 5s, text: no new calls}]
finally: [{step: look_on, within: 17s, text: the bounds for a recovery have passed}]
faults:
  - {at: 3190.250ms, for: 7815.441ms, fault: hang, target: pga}
  - {at: 6990.672ms, for: 5527.041ms, fault: hang, target: sub5}
  - {at: 7165.101ms, for: 1971.780ms, fault: disk_stall, target: sub3}
  - {at: 7733.353ms, for: 5489.015ms, fault: disk_stall, target: pub}
  - {at: 8132.942ms, for: 7346.008ms, fault: unplug, target: sub2}
  - {at: 10726.224ms, for: 6364.395ms, fault: stop, target: sub1}
  - {at: 11732.121ms, for: 7681.296ms, fault: hang, target: pgd}
  - {at: 12507.318ms, for: 2749.311ms, fault: unplug, target: icma}
  - {at: 13262.657ms, for: 666.451ms, fault: hang, target: sub3}
  - {at: 15494.644ms, for: 5185.139ms, fault: hang, target: pga}
  - {at: 21003.652ms, for: 1517.155ms, fault: one_way, sides: pgb / rest}
  - {at: 21864.593ms, for: 2178.237ms, fault: disk_slow, target: sub4, latency: 17.688ms}
  - {at: 22519.272ms, for: 2565.293ms, fault: stop, target: sub3}
  - {at: 24316.764ms, for: 682.505ms, fault: stop, target: sub2}
  - {at: 25286.980ms, for: 4713.020ms, fault: hang, target: sub3}
  - {at: 25348.067ms, for: 3718.565ms, fault: stop, target: sub5}
  - {at: 26908.878ms, for: 3091.122ms, fault: unplug, target: sub1}
