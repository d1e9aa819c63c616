# A branch with an SRST router, whose phones call each other often.
name: branch
profile: lab
nodes:
  - {name: pub, role: publisher, host: 1, services: [], place: East}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager], place: East}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager], place: East}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1, place: East}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2, place: East}
controllers:
  - {name: icma, side: A, host: 31, place: East}
  - {name: icmb, side: B, host: 32, place: East}
fleets:
  - {name: fleet, host: 41, place: East}
  - {name: fleet2, host: 42, place: Town}
groups:
  - {name: ab, members: [sub1, sub2]}
phones:
  - {first: 1000, count: 12, group: ab, fleet: fleet2}
  - {first: 2000, count: 12, group: ab, fleet: fleet}
gateways:
  - {name: gw, channels: 30, group: ab, fleet: fleet}
skills:
  - {name: sales, number: 1}
dialled:
  - {number: "8000", group: ab, skill: sales, pair: 5000}
agents:
  - {first: 100, count: 4, phone: 1000, skill: sales, pair: 5000}
  - {first: 200, count: 4, phone: 2000, skill: sales, pair: 5000}
branches:
  - {name: Town, srst: true}
links:
  - {name: fleet2-east, between: [Town, East]}
traffic: {agent_calls_per_second: 1, phone_calls_per_second: 2}
