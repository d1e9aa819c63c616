# 16,000 phones and 2,000 agents on four subscribers, with calls of three minutes. The design is sound.
name: Large
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
  - {name: sub3, role: subscriber, host: 4, services: [callmanager, ctimanager]}
  - {name: sub4, role: subscriber, host: 5, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub3}
controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}
fleets:
  - {name: fleet, host: 41}
groups:
  - {name: one, members: [sub1, sub2]}
  - {name: two, members: [sub2, sub1]}
  - {name: three, members: [sub3, sub4]}
  - {name: four, members: [sub4, sub3]}
phones:
  - {first: 10001, count: 4000, group: one, fleet: fleet}
  - {first: 20001, count: 4000, group: two, fleet: fleet}
  - {first: 30001, count: 4000, group: three, fleet: fleet}
  - {first: 40001, count: 4000, group: four, fleet: fleet}
gateways:
  - {name: gw1, channels: 500, group: one, fleet: fleet}
  - {name: gw2, channels: 500, group: one, fleet: fleet}
  - {name: gw3, channels: 500, group: two, fleet: fleet}
  - {name: gw4, channels: 500, group: two, fleet: fleet}
  - {name: gw5, channels: 500, group: three, fleet: fleet}
  - {name: gw6, channels: 500, group: three, fleet: fleet}
  - {name: gw7, channels: 500, group: four, fleet: fleet}
  - {name: gw8, channels: 500, group: four, fleet: fleet}
skills:
  - {name: service, number: 1}
dialled:
  - {number: "08001", group: one, skill: service, pair: 5000}
  - {number: "08002", group: two, skill: service, pair: 5000}
  - {number: "08003", group: three, skill: service, pair: 5000}
  - {number: "08004", group: four, skill: service, pair: 5000}
agents:
  - {first: 1001, count: 500, phone: 10001, skill: service, pair: 5000}
  - {first: 2001, count: 500, phone: 20001, skill: service, pair: 5000}
  - {first: 3001, count: 500, phone: 30001, skill: service, pair: 5000}
  - {first: 4001, count: 500, phone: 40001, skill: service, pair: 5000}
traffic: {agent_calls_per_second: 8, phone_calls_per_second: 1, talk: 3m, hold_percent: 20, transfer_percent: 5}
