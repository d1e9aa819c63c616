# Everything is on the second subscriber: all phones, without a backup, and the CTI Manager of both PG sides.
name: Second subscriber
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub2}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}
controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}
fleets:
  - {name: fleet, host: 41}
groups:
  - {name: all, members: [sub2]}
phones:
  - {first: 10001, count: 100, group: all, fleet: fleet}
gateways:
  - {name: gw1, channels: 30, group: all, fleet: fleet}
  - {name: gw2, channels: 30, group: all, fleet: fleet}
skills:
  - {name: service, number: 1}
dialled:
  - {number: "08001", group: all, skill: service, pair: 5000}
agents:
  - {first: 1001, count: 30, phone: 10001, skill: service, pair: 5000}
traffic: {agent_calls_per_second: 2, phone_calls_per_second: 1, talk: 5s, hold_percent: 20, transfer_percent: 5}
