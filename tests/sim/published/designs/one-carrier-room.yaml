# Two data centres, but both gateways stand in North. The agents are elsewhere.
name: one-carrier-room
nodes:
  - {name: pub, role: publisher, host: 1, services: [], place: North}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager], place: North}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager], place: South}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1, place: North}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2, place: South}
controllers:
  - {name: icma, side: A, host: 31, place: North}
  - {name: icmb, side: B, host: 32, place: South}
fleets:
  - {name: north, host: 41, place: North}
  - {name: office, host: 42}
groups:
  - {name: north, members: [sub1, sub2]}
  - {name: south, members: [sub2, sub1]}
phones:
  - {first: 3000, count: 25, group: north, fleet: office}
  - {first: 4000, count: 25, group: south, fleet: office}
gateways:
  - {name: pri1, channels: 30, group: north, fleet: north}
  - {name: pri2, channels: 30, group: south, fleet: north}
skills:
  - {name: sales, number: 1}
dialled:
  - {number: "7000", group: north, skill: sales, pair: 5000}
  - {number: "7001", group: south, skill: sales, pair: 5000}
agents:
  - {first: 500, count: 18, phone: 3000, skill: sales, pair: 5000}
  - {first: 600, count: 18, phone: 4000, skill: sales, pair: 5000}
traffic: {agent_calls_per_second: 0.5, phone_calls_per_second: 0.05, talk: 45s}
