name: home-that-trails
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
  - {name: sub3, role: subscriber, host: 4, services: [callmanager, ctimanager]}
  - {name: sub4, role: subscriber, host: 5, services: [callmanager, ctimanager]}
  - {name: sub5, role: subscriber, host: 6, services: [callmanager, ctimanager]}
  - {name: sub6, role: subscriber, host: 7, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 8, pair: 5000, ctimanager: sub2}
  - {name: pgb, side: B, host: 9, pair: 5000, ctimanager: sub6}
controllers:
  - {name: icma, side: A, host: 10}
fleets:
  - {name: fleet, host: 12}
recorders:
  - {name: recorder, host: 13}
groups:
  - {name: east, members: [sub4, sub1]}
  - {name: west, members: [sub2, sub4, sub5]}
phones:
  - {first: "+442079460000", count: 17, group: east}
  - {first: "+442079460017", count: 1, group: west}
skills:
  - {name: skill1, number: 1}
dialled:
  - {number: 80001, group: east, skill: skill1, pair: 5000}
agents:
  - {first: 5001, count: 9, phone: "+442079460000", skill: skill1, spread: true, pair: 5000}
