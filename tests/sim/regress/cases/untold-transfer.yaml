# A one-way cut kept a phone from hearing that its transfer had worked. CALL-1 blamed its silence once the target had answered.
name: lasting
number: 0
title: Faults that last
backends: [netns, sim]
topology: split-cti
seed: 1798969854
lookups: 1
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: healthy, within: 20s, text: the cluster is healthy}
  - {step: lead, within: 5s, text: sub2 leads, target: sub2}
  - {step: look_on, within: 6s, text: calls begin}
when:
  - {step: faults, within: 15s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
  - {step: look_on, within: 10s, text: the bound for a recovery has passed}
finally:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: quiet, within: 60s, text: all calls are over and all records delivered}
  - {step: settled, within: 20s, text: all nodes hold the same state}
lose_quorum: true
faults:
  - {at: 0s, for: 5s, fault: one_way, sides: sub2 / sub1}
