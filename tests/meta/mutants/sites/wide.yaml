# The greatest number of PG sides, and more agents and phones than one message lists.
name: wide
profile: lab
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
controllers: [{name: icma, side: A, host: 31}, {name: icmb, side: B, host: 32}]
fleets: [{name: fleet, host: 41}]
groups: [{name: one, members: [sub1, sub2, pub]}, {name: two, members: [sub2, sub1]}]
skills: [{name: sales, number: 5101}, {name: service, number: 5102}]
peripheral_gateways:
  - {name: pga, side: A, host: 11, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 12, pair: 5000, ctimanager: sub2}
  - {name: pg2a, side: A, host: 13, pair: 5001, ctimanager: sub1}
  - {name: pg2b, side: B, host: 14, pair: 5001, ctimanager: sub2}
  - {name: pg3a, side: A, host: 15, pair: 5002, ctimanager: sub1}
  - {name: pg3b, side: B, host: 16, pair: 5002, ctimanager: sub2}
  - {name: pg4a, side: A, host: 17, pair: 5003, ctimanager: sub1}
  - {name: pg4b, side: B, host: 18, pair: 5003, ctimanager: sub2}
  - {name: pg5a, side: A, host: 19, pair: 5004, ctimanager: sub1}
  - {name: pg5b, side: B, host: 20, pair: 5004, ctimanager: sub2}
  - {name: pg6a, side: A, host: 21, pair: 5005, ctimanager: sub1}
  - {name: pg6b, side: B, host: 22, pair: 5005, ctimanager: sub2}
  - {name: pg7a, side: A, host: 23, pair: 5006, ctimanager: sub1}
  - {name: pg7b, side: B, host: 24, pair: 5006, ctimanager: sub2}
  - {name: pg8a, side: A, host: 25, pair: 5007, ctimanager: sub1}
  - {name: pg8b, side: B, host: 26, pair: 5007, ctimanager: sub2}
phones: [{first: 1001, count: 300, group: one}, {first: 1301, count: 100, group: two}]
gateways: [{name: gw1, channels: 100, group: one}, {name: gw2, channels: 100, group: two}]
dialled:
  - {number: "80001", group: one, skill: sales, pair: 5000}
  - {number: "80002", group: two, skill: service, pair: 5007}
agents:
  - {first: 5001, count: 270, phone: 1001, skill: sales, spread: true, pair: 5000}
  - {first: 6010, count: 2, phone: 1302, skill: sales, spread: true, pair: 5001}
  - {first: 6020, count: 2, phone: 1304, skill: sales, spread: true, pair: 5002}
  - {first: 6030, count: 2, phone: 1306, skill: sales, spread: true, pair: 5003}
  - {first: 6040, count: 2, phone: 1308, skill: sales, spread: true, pair: 5004}
  - {first: 6050, count: 2, phone: 1310, skill: sales, spread: true, pair: 5005}
  - {first: 6060, count: 2, phone: 1312, skill: sales, spread: true, pair: 5006}
  - {first: 6070, count: 2, phone: 1314, skill: sales, spread: true, pair: 5007}
traffic: {seed: 1, agent_calls_per_second: 20, phone_calls_per_second: 2, talk: 3s, wrapup: 1s, ring: 500ms, patience: 4s,
          hold_percent: 20, transfer_percent: 10, conference_percent: 10}
