# False alarm of CALL-4 and TCD-1: the step is why the caller was dropped.
name: register-as-it-rings
title: The step `register` moves a phone that is about to ring
backends: [sim]
seed: 1
site: {profile: srnd, nodes: 6, pg_pairs: 1, controllers: 2, fleets: 1, groups: 2, phones: 12, gateways: 4, agents: 12, agent_calls_per_second: 3.0, phone_calls_per_second: 0.6, snapshot_every: 165}
writes: 20
link_latency: 40ms
snapshot_every: 42
link_jitter: 2ms
read: linearizable
fickle_percent: 1
faults:
  - {at: 5s, for: 2s, fault: remove, target: sub1}
given:
  - {step: healthy, within: 30s, text: healthy}
when:
  - {step: write, target: sub2, number: 1005, value: 1011}
  - {step: look_on, within: 26s, text: look_on}
  - {step: register}
  - {step: faults, within: 15s, text: faults}
