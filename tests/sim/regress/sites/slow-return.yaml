name: slow-return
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
groups:
  - {name: east, members: [sub2, sub1]}
  - {name: west, members: [sub2, sub1]}
phones:
  - {first: 1001, count: 1, group: east}
  - {first: 1002, count: 29, group: west}
gateways:
  - {name: gw1, channels: 29, group: west}
skills:
  - {name: skill1, number: 1}
dialled:
  - {number: 80001, group: east, skill: skill1, pair: 5000}
agents:
  - {first: 5001, count: 30, phone: 1001, skill: skill1, spread: true, pair: 5000}
traffic: {agent_calls_per_second: 3.0, talk: 12s, phone_calls_per_second: 1.5, wrapup: 8000ms, patience: 30s}
