# Seven servers: CTI Managers of their own, phones at three places, two PG pairs, one side of a controller.
name: Campus
profile: lab
nodes:
  - {name: pub-berlin, role: publisher, host: 1, services: [callmanager]}
  - {name: cm-berlin, role: subscriber, host: 2, services: [callmanager]}
  - {name: cm-bonn, role: subscriber, host: 3, services: [callmanager]}
  - {name: cm-ulm, role: subscriber, host: 4, services: [callmanager, ctimanager]}
  - {name: cti-1, role: subscriber, host: 5, services: [callmanager, ctimanager]}
  - {name: cti-2, role: subscriber, host: 6, services: [callmanager, ctimanager]}
  - {name: spare, role: subscriber, host: 7, services: [callmanager]}
peripheral_gateways:
  - {name: east-a, side: A, host: 21, pair: 5000, ctimanager: cti-1}
  - {name: east-b, side: B, host: 22, pair: 5000, ctimanager: cti-2}
  - {name: west-a, side: A, host: 23, pair: 5001, ctimanager: cti-2}
  - {name: west-b, side: B, host: 24, pair: 5001, ctimanager: cm-ulm}
controllers:
  - {name: router, side: A, host: 31}
fleets:
  - {name: city, host: 41}
  - {name: country, host: 42}
recorders:
  - {name: notes, host: 51}
groups:
  - {name: berlin, members: [cm-berlin, cm-bonn, spare]}
  - {name: bonn, members: [cm-bonn, spare]}
  - {name: ulm, members: [cm-ulm, cm-berlin, spare]}
phones:
  - {first: 3001, count: 60, group: berlin, fleet: city}
  - {first: 4001, count: 40, group: bonn, fleet: city}
  - {first: 6001, count: 30, group: ulm, fleet: country}
gateways:
  - {name: trunk-1, channels: 60, group: berlin, fleet: city}
  - {name: trunk-2, channels: 60, group: ulm, fleet: country}
skills:
  - {name: orders, number: 7001}
  - {name: claims, number: 7002}
dialled:
  - {number: "0800123", group: berlin, skill: orders, pair: 5000}
  - {number: "0800124", group: ulm, skill: claims, pair: 5001}
agents:
  - {first: 8001, count: 20, phone: 3001, skill: orders, pair: 5000}
  - {first: 8101, count: 10, phone: 6001, skill: claims, pair: 5001}
traffic:
  seed: 3
  agent_calls_per_second: 3
  phone_calls_per_second: 2
  talk: 5s
  wrapup: 3s
  ring: 1s
  patience: 20s
  hold_percent: 20
  transfer_percent: 5
  conference_percent: 2
