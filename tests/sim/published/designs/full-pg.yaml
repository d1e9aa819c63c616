# 2,000 agents on one PG pair. Few calls are made, because only the time of a switch matters.
name: full-pg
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
  - {first: 3000, count: 2000, group: main, fleet: office}
gateways:
  - {name: pri1, channels: 60, group: main, fleet: office}
skills:
  - {name: sales, number: 1}
dialled:
  - {number: "7000", group: main, skill: sales, pair: 5000}
agents:
  - {first: 500, count: 2000, phone: 3000, skill: sales, pair: 5000}
traffic: {agent_calls_per_second: 0.5, talk: 20s}
