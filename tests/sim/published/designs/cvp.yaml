# Callers come in through two trunks and CVP. A pair without agents is the VRU PG. Each row adds its traffic.
name: cvp
nodes:
  - {name: pub, role: publisher, host: 1, services: []}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager]}
  - {name: sub3, role: subscriber, host: 4, services: [callmanager, ctimanager]}
  - {name: sub4, role: subscriber, host: 5, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub3}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub4}
  - {name: vrua, side: A, host: 23, pair: 5001, ctimanager: sub3}
  - {name: vrub, side: B, host: 24, pair: 5001, ctimanager: sub4}
controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}
fleets:
  - {name: office, host: 41}
groups:
  - {name: trunks, members: [sub1, sub2]}
  - {name: desks, members: [sub3, sub4]}
phones:
  - {first: 3000, count: 20, group: desks, fleet: office}
gateways:
  - {name: cube1, channels: 90, group: trunks, cvp: [cvp1, cvp2]}
  - {name: cube2, channels: 90, group: trunks, cvp: [cvp1, cvp2]}
skills:
  - {name: sales, number: 1}
dialled:
  - {number: "7000", group: desks, skill: sales, pair: 5001}
agents:
  - {first: 500, count: 20, phone: 3000, skill: sales, pair: 5000}
