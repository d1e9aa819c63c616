# A sound design in two places. The tests plant flaws in it.
name: Two places
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager], place: East}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager], place: East, capacity: 40}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager], place: West, capacity: 40}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1, place: East}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2, place: West}
controllers:
  - {name: icma, side: A, host: 31, place: East}
  - {name: icmb, side: B, host: 32, place: West}
fleets:
  - {name: fleet, host: 41}
groups:
  - {name: one, members: [sub1, sub2]}
  - {name: two, members: [sub2, sub1]}
phones:
  - {first: 10001, count: 20, group: one, fleet: fleet}
  - {first: 20001, count: 20, group: two, fleet: fleet}
gateways:
  - {name: gw1, channels: 10, group: one, fleet: fleet}
  - {name: gw2, channels: 10, group: one, fleet: fleet}
  - {name: gw3, channels: 10, group: two, fleet: fleet}
  - {name: gw4, channels: 10, group: two, fleet: fleet}
skills:
  - {name: service, number: 1}
dialled:
  - {number: "08001", group: one, skill: service, pair: 5000}
  - {number: "08002", group: two, skill: service, pair: 5000}
agents:
  - {first: 1001, count: 10, phone: 10001, skill: service, pair: 5000}
  - {first: 2001, count: 10, phone: 20001, skill: service, pair: 5000}
traffic: {agent_calls_per_second: 2, phone_calls_per_second: 1, talk: 2s, hold_percent: 20, transfer_percent: 5}
