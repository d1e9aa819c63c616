# Two subscribers that back each other, each with half of the devices.
name: halves
nodes:
  - {name: pub, role: publisher, host: 1, services: []}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}
controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}
fleets:
  - {name: office, host: 41}
groups:
  - {name: odd, members: [sub1, sub2]}
  - {name: even, members: [sub2, sub1]}
phones:
  - {first: 3000, count: 25, group: odd, fleet: office}
  - {first: 4000, count: 25, group: even, fleet: office}
gateways:
  - {name: pri1, channels: 30, group: odd, fleet: office}
  - {name: pri2, channels: 30, group: even, fleet: office}
skills:
  - {name: sales, number: 1}
dialled:
  - {number: "7000", group: odd, skill: sales, pair: 5000}
  - {number: "7001", group: even, skill: sales, pair: 5000}
agents:
  - {first: 500, count: 18, phone: 3000, skill: sales, pair: 5000}
  - {first: 600, count: 18, phone: 4000, skill: sales, pair: 5000}
traffic: {agent_calls_per_second: 0.5, phone_calls_per_second: 0.05, talk: 45s}
