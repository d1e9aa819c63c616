# Two data centres whose nodes serve without a quorum, with devices in each and in a third place.
name: islands
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager], place: East}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager], place: East}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager], place: West}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1, place: East}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2, place: West}
controllers:
  - {name: icma, side: A, host: 31, place: East}
  - {name: icmb, side: B, host: 32, place: West}
fleets:
  - {name: east, host: 41, place: East}
  - {name: west, host: 42, place: West}
  - {name: town, host: 43, place: Town}
groups:
  - {name: one, members: [sub1, sub2, pub]}
  - {name: two, members: [sub2, sub1, pub]}
phones:
  - {first: 10001, count: 30, group: one, fleet: east}
  - {first: 20001, count: 30, group: two, fleet: west}
  - {first: 30001, count: 20, group: two, fleet: town}
gateways:
  - {name: gw1, channels: 20, group: one, fleet: east}
  - {name: gw2, channels: 20, group: two, fleet: west}
skills:
  - {name: service, number: 1}
dialled:
  - {number: "08001", group: one, skill: service, pair: 5000}
  - {number: "08002", group: two, skill: service, pair: 5000}
agents:
  - {first: 1001, count: 10, phone: 10001, skill: service, pair: 5000}
  - {first: 2001, count: 10, phone: 20001, skill: service, pair: 5000}
traffic: {agent_calls_per_second: 2, phone_calls_per_second: 1, talk: 2s, hold_percent: 20, transfer_percent: 5}
policies: {partition: islands}
