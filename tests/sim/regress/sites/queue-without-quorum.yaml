name: queue-without-quorum
profile: lab
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
  - {name: sub3, role: subscriber, host: 4, services: [callmanager, ctimanager]}
  - {name: sub4, role: subscriber, host: 5, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 6, pair: 5000, ctimanager: sub2}
  - {name: pgb, side: B, host: 7, pair: 5000, ctimanager: sub3}
controllers:
  - {name: icma, side: A, host: 8}
fleets:
  - {name: fleet, host: 10}
recorders:
  - {name: recorder, host: 11}
groups:
  - {name: east, members: [sub4, sub1]}
  - {name: west, members: [sub4, sub1, sub2]}
phones:
  - {first: 1001, count: 1, group: east}
  - {first: 1002, count: 10, group: west}
gateways:
  - {name: gw1, channels: 5, group: east}
skills:
  - {name: skill1, number: 1}
dialled:
  - {number: 80001, group: east, skill: skill1, pair: 5000}
agents:
  - {first: 5001, count: 11, phone: 1001, skill: skill1, spread: true, pair: 5000}
traffic: {agent_calls_per_second: 0.3, talk: 4s, phone_calls_per_second: 0.4, ring: 1537ms, patience: 33s, hold_percent: 100, conference_percent: 0, fickle_percent: 1}
cti_server: {own_clients: {all_events: 1}}
