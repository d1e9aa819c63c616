# Two equal cells, each with two subscribers and a PG pair. The second is written in another order.
name: twin-cells
nodes:
  - {name: pub, role: publisher, host: 1, services: []}
  - {name: sub1a, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub1b, role: subscriber, host: 3, services: [callmanager, ctimanager]}
  - {name: sub2b, role: subscriber, host: 4, services: [callmanager, ctimanager]}
  - {name: sub2a, role: subscriber, host: 5, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pg1a, side: A, host: 21, pair: 5000, ctimanager: sub1a}
  - {name: pg1b, side: B, host: 22, pair: 5000, ctimanager: sub1b}
  - {name: pg2a, side: A, host: 23, pair: 5001, ctimanager: sub2a}
  - {name: pg2b, side: B, host: 24, pair: 5001, ctimanager: sub2b}
controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}
fleets:
  - {name: floor, host: 41}
groups:
  - {name: one, members: [sub1a, sub1b]}
  - {name: two, members: [sub2a, sub2b]}
phones:
  - {first: 1001, count: 12, group: one, fleet: floor}
  - {first: 2001, count: 12, group: two, fleet: floor}
gateways:
  - {name: gw1, channels: 10, group: one, fleet: floor}
  - {name: gw2, channels: 10, group: two, fleet: floor}
skills:
  - {name: sales, number: 1}
  - {name: repairs, number: 2}
dialled:
  - {number: "8001", group: one, skill: sales, pair: 5000}
  - {number: "8002", group: two, skill: sales, pair: 5001}
agents:
  - {first: 101, count: 8, phone: 1001, skill: sales, pair: 5000}
  - {first: 201, count: 8, phone: 2001, skill: sales, pair: 5001}
traffic: {agent_calls_per_second: 2, talk: 2s}
