# The agents' devices are on sub1 and sub2, and the PG uses the CTI Managers of sub3 and sub4, which carry other phones.
name: apart
nodes:
  - {name: pub, role: publisher, host: 1, services: []}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
  - {name: sub3, role: subscriber, host: 4, services: [callmanager, ctimanager]}
  - {name: sub4, role: subscriber, host: 5, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub3}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub4}
controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}
fleets:
  - {name: office, host: 41}
groups:
  - {name: centre, members: [sub1, sub2]}
  - {name: staff, members: [sub4, sub3]}
phones:
  - {first: 3000, count: 36, group: centre, fleet: office}
  - {first: 4000, count: 14, group: staff, fleet: office}
gateways:
  - {name: pri1, channels: 30, group: centre, fleet: office}
  - {name: pri2, channels: 30, group: centre, fleet: office}
skills:
  - {name: sales, number: 1}
dialled:
  - {number: "7000", group: centre, skill: sales, pair: 5000}
agents:
  - {first: 500, count: 36, phone: 3000, skill: sales, pair: 5000}
traffic: {agent_calls_per_second: 0.5, phone_calls_per_second: 0.05, talk: 45s}
