name: idle-standby
profile: lab
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 4, pair: 5000, ctimanager: sub2}
  - {name: pgb, side: B, host: 5, pair: 5000, ctimanager: sub1}
controllers:
  - {name: icma, side: A, host: 6}
fleets:
  - {name: fleet, host: 8}
recorders:
  - {name: recorder, host: 9}
desktop_servers:
  - {name: finesse1, host: 7, pair: 5000}
groups:
  - {name: east, members: [sub1, sub2]}
  - {name: west, members: [sub2, sub1]}
phones:
  - {first: "+442079460000", count: 5, group: east}
  - {first: "+442079460005", count: 1, group: west}
gateways:
  - {name: gw1, channels: 120, group: east}
  - {name: gw2, channels: 18, group: west}
  - {name: gw3, channels: 4, group: east}
skills:
  - {name: skill1, number: 1}
dialled:
  - {number: 80001, group: east, skill: skill1, pair: 5000}
agents:
  - {first: 5001, count: 2, phone: "+442079460000", skill: skill1, spread: true, pair: 5000}
traffic: {agent_calls_per_second: 0.1, talk: 26s, seed: 1, wrapup: 7774ms, hold_percent: 4}
policies: {fallback: auto, partition: refuse}
raft: {heartbeat: 12ms, snapshot_every: 5000, snapshot_keeps: 54}
