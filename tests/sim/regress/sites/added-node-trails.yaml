name: added-node-trails
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 4, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 5, pair: 5000, ctimanager: sub2}
controllers:
  - {name: icma, side: A, host: 6}
fleets:
  - {name: fleet, host: 9}
recorders:
  - {name: recorder, host: 10}
groups:
  - {name: east, members: [sub1, sub2]}
  - {name: west, members: [sub1, sub2]}
phones:
  - {first: 0800100, count: 2, group: east}
  - {first: 0800102, count: 7, group: west}
skills:
  - {name: skill1, number: 1}
dialled:
  - {number: 80001, group: east, skill: skill1, pair: 5000}
agents:
  - {first: 5001, count: 9, phone: 0800100, skill: skill1, spread: true, pair: 5000}
