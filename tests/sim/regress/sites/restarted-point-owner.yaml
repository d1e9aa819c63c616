name: restarted-point-owner
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
  - {name: sub3, role: subscriber, host: 4, services: [callmanager, ctimanager]}
  - {name: sub4, role: subscriber, host: 5, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 6, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 7, pair: 5000, ctimanager: sub3}
controllers:
  - {name: icma, side: A, host: 8}
  - {name: icmb, side: B, host: 9}
fleets:
  - {name: fleet, host: 11}
recorders:
  - {name: recorder, host: 12}
groups:
  - {name: east, members: [pub, sub2, sub4]}
  - {name: west, members: [sub4, sub1, sub2]}
phones:
  - {first: 1001, count: 2, group: east}
  - {first: 1003, count: 28, group: west}
gateways:
  - {name: gw1, channels: 120, group: west}
  - {name: gw2, channels: 59, group: west}
skills:
  - {name: skill1, number: 1}
dialled:
  - {number: 80001, group: east, skill: skill1, pair: 5000}
agents:
  - {first: 5001, count: 30, phone: 1001, skill: skill1, spread: true, pair: 5000}
traffic: {agent_calls_per_second: 3, talk: 2s, fickle_percent: 81}
raft: {election_timeout: 473ms}
