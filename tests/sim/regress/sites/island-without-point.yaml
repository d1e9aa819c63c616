name: island-without-point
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
  - {name: fleet, host: 9}
recorders:
  - {name: recorder, host: 10}
groups:
  - {name: east, members: [sub1, pub]}
  - {name: west, members: [sub2, pub]}
phones:
  - {first: "+442079460000", count: 13, group: east}
  - {first: "+442079460013", count: 17, group: west}
gateways:
  - {name: gw1, channels: 67, group: west}
  - {name: gw2, channels: 49, group: west}
  - {name: gw3, channels: 4, group: west}
skills:
  - {name: skill1, number: 1}
dialled:
  - {number: 80001, group: east, skill: skill1, pair: 5000}
agents:
  - {first: 5001, count: 30, phone: "+442079460000", skill: skill1, spread: true, pair: 5000}
traffic: {agent_calls_per_second: 0.9, talk: 4s, seed: 9999, wrapup: 365ms, conference_percent: 12, hold_percent: 5, transfer_percent: 1}
policies: {control: snapshot, partition: islands}
raft: {fast_failover: true, reads: entry}
