# Three PG pairs, two of them wholly in North with controller side A. Without North, side B reaches one pair of three.
name: lopsided
nodes:
  - {name: pub, role: publisher, host: 1, services: [], place: North}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager], place: North}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager], place: North}
  - {name: sub3, role: subscriber, host: 4, services: [callmanager, ctimanager], place: South}
  - {name: sub4, role: subscriber, host: 5, services: [callmanager, ctimanager], place: South}
peripheral_gateways:
  - {name: pg1a, side: A, host: 21, pair: 5000, ctimanager: sub1, place: North}
  - {name: pg1b, side: B, host: 22, pair: 5000, ctimanager: sub2, place: North}
  - {name: pg2a, side: A, host: 23, pair: 5001, ctimanager: sub3, place: South}
  - {name: pg2b, side: B, host: 24, pair: 5001, ctimanager: sub4, place: South}
  - {name: pg3a, side: A, host: 25, pair: 5002, ctimanager: sub1, place: North}
  - {name: pg3b, side: B, host: 26, pair: 5002, ctimanager: sub2, place: North}
controllers:
  - {name: icma, side: A, host: 31, place: North}
  - {name: icmb, side: B, host: 32, place: South}
fleets:
  - {name: office, host: 41}
groups:
  - {name: first, members: [sub1, sub2]}
  - {name: second, members: [sub3, sub4]}
phones:
  - {first: 3000, count: 18, group: first, fleet: office}
  - {first: 4000, count: 18, group: second, fleet: office}
gateways:
  - {name: pri1, channels: 30, group: first, fleet: office}
  - {name: pri2, channels: 30, group: second, fleet: office}
skills:
  - {name: sales, number: 1}
dialled:
  - {number: "7000", group: first, skill: sales, pair: 5000}
  - {number: "7001", group: second, skill: sales, pair: 5001}
agents:
  - {first: 500, count: 18, phone: 3000, skill: sales, pair: 5000}
  - {first: 600, count: 18, phone: 4000, skill: sales, pair: 5001}
traffic: {agent_calls_per_second: 0.3, talk: 45s}
