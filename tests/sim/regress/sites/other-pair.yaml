name: other-pair
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pg1a, side: A, host: 4, pair: 5000, ctimanager: sub2}
  - {name: pg1b, side: B, host: 5, pair: 5000, ctimanager: sub1}
  - {name: pg2a, side: A, host: 9, pair: 5001, ctimanager: sub1}
  - {name: pg2b, side: B, host: 10, pair: 5001, ctimanager: sub2}
controllers: [{name: icma, side: A, host: 6}]
fleets: [{name: fleet, host: 7}]
recorders: [{name: recorder, host: 8}]
groups: [{name: east, members: [pub, sub2]}, {name: west, members: [sub1, sub2]}]
phones: [{first: 2000, count: 30, group: west}]
gateways: [{name: gw1, channels: 60, group: east}]
skills: [{name: sales, number: 1}]
dialled: [{number: "80001", group: east, skill: sales, pair: 5000}]
agents: [{first: 5001, count: 30, phone: 2000, skill: sales, pair: 5001}]
traffic: {agent_calls_per_second: 5, talk: 1s, wrapup: 500ms, ring: 128ms, fickle_percent: 40}
