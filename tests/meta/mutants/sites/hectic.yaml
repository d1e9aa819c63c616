# Short calls, most with a feature, so that faults meet transfers and conferences. The second PG has one side.
name: hectic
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
  - {name: pgc, side: A, host: 13, pair: 5001, ctimanager: pub}
phones: [{first: 1001, count: 16, group: one}, {first: 1017, count: 24, group: two}]
gateways: [{name: gw1, channels: 8, group: one}, {name: gw2, channels: 8, group: two}]
dialled:
  - {number: "80001", group: one, skill: sales, pair: 5000}
  - {number: "80002", group: two, skill: service, pair: 5001}
agents:
  - {first: 5001, count: 24, phone: 1001, skill: sales, spread: true, pair: 5000}
  - {first: 6001, count: 8, phone: 1025, skill: sales, spread: true, pair: 5001}
traffic: {seed: 1, agent_calls_per_second: 4, phone_calls_per_second: 1, talk: 2s, wrapup: 1s, ring: 500ms, patience: 3s,
          hold_percent: 20, transfer_percent: 40, conference_percent: 30}
