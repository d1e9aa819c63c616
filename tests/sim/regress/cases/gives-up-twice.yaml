# Without any fault, a caller who hung up as an agent's phone on another node rang got two call records.
name: gives-up-twice
title: A caller gives up twice
backends: [sim]
site: {profile: lab, nodes: 3, pg_pairs: 1, controllers: 1, fleets: 1, groups: 2, phones: 40, agents: 30, gateways: 1,
       agent_calls_per_second: 5, phone_calls_per_second: 0}
fickle_percent: 40
seed: 1
link_latency: 20ms
when: [{step: look_on, within: 40s, text: calls go on}]
