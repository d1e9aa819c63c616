# Nine nodes in three places, two PG pairs, and a branch with phones of its own. The design is sound.
name: Three places
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager], place: Leeds}
  - {name: york1, role: subscriber, host: 2, services: [callmanager, ctimanager], place: York}
  - {name: hull1, role: subscriber, host: 3, services: [callmanager, ctimanager], place: Hull}
  - {name: leeds1, role: subscriber, host: 4, services: [callmanager, ctimanager], place: Leeds}
  - {name: york2, role: subscriber, host: 5, services: [callmanager, ctimanager], place: York}
  - {name: hull2, role: subscriber, host: 6, services: [callmanager, ctimanager], place: Hull}
  - {name: leeds2, role: subscriber, host: 7, services: [callmanager, ctimanager], place: Leeds}
  - {name: york3, role: subscriber, host: 8, services: [callmanager, ctimanager], place: York}
  - {name: hull3, role: subscriber, host: 9, services: [callmanager, ctimanager], place: Hull}
peripheral_gateways:
  - {name: pg1a, side: A, host: 21, pair: 5000, ctimanager: leeds1, place: Leeds}
  - {name: pg1b, side: B, host: 22, pair: 5000, ctimanager: york1, place: York}
  - {name: pg2a, side: A, host: 23, pair: 5001, ctimanager: leeds2, place: Leeds}
  - {name: pg2b, side: B, host: 24, pair: 5001, ctimanager: york2, place: York}
controllers:
  - {name: icma, side: A, host: 31, place: Leeds}
  - {name: icmb, side: B, host: 32, place: York}
fleets:
  - {name: fleet, host: 41}
  - {name: branch, host: 42, place: Hull}
groups:
  - {name: sales, members: [leeds1, york1]}
  - {name: support, members: [york2, leeds2]}
  - {name: office, members: [york3, hull3]}
  - {name: branch, members: [hull1, hull2, leeds2]}
phones:
  - {first: 10001, count: 300, group: sales, fleet: fleet}
  - {first: 20001, count: 300, group: support, fleet: fleet}
  - {first: 30001, count: 300, group: office, fleet: fleet}
  - {first: 40001, count: 300, group: branch, fleet: branch}
gateways:
  - {name: gw1, channels: 25, group: sales, fleet: fleet}
  - {name: gw2, channels: 25, group: sales, fleet: fleet}
  - {name: gw3, channels: 25, group: support, fleet: fleet}
  - {name: gw4, channels: 25, group: support, fleet: fleet}
  - {name: gw5, channels: 25, group: office, fleet: fleet}
  - {name: gw6, channels: 25, group: office, fleet: fleet}
  - {name: gw7, channels: 25, group: branch, fleet: branch}
  - {name: gw8, channels: 25, group: branch, fleet: branch}
skills:
  - {name: service, number: 1}
dialled:
  - {number: "08001", group: sales, skill: service, pair: 5000}
  - {number: "08002", group: support, skill: service, pair: 5000}
  - {number: "08003", group: office, skill: service, pair: 5001}
  - {number: "08004", group: branch, skill: service, pair: 5001}
agents:
  - {first: 1001, count: 25, phone: 10001, skill: service, pair: 5000}
  - {first: 2001, count: 25, phone: 20001, skill: service, pair: 5000}
  - {first: 3001, count: 25, phone: 30001, skill: service, pair: 5001}
  - {first: 4001, count: 25, phone: 40001, skill: service, pair: 5001}
traffic: {agent_calls_per_second: 2, phone_calls_per_second: 1, talk: 30s, hold_percent: 20, transfer_percent: 5}
