# The smallest redundant site: every device is on sub1, sub2 backs it, and the publisher handles no calls.
name: duplex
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
  - {name: main, members: [sub1, sub2]}
phones:
  - {first: 3000, count: 50, group: main, fleet: office}
gateways:
  - {name: pri1, channels: 30, group: main, fleet: office}
  - {name: pri2, channels: 30, group: main, fleet: office}
skills:
  - {name: sales, number: 1}
dialled:
  - {number: "7000", group: main, skill: sales, pair: 5000}
agents:
  - {first: 500, count: 36, phone: 3000, skill: sales, pair: 5000}
traffic: {agent_calls_per_second: 0.5, phone_calls_per_second: 0.05, talk: 45s}
