# Enough phones to fill batches, messages of claims, pages of the log and a slice of a snapshot.
name: crowd
profile: lab
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
controllers: [{name: icma, side: A, host: 31}]
fleets: [{name: fleet, host: 41}]
groups: [{name: one, members: [sub1, sub2, pub]}]
skills: [{name: sales, number: 5101}]
peripheral_gateways:
  - {name: pga, side: A, host: 11, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 12, pair: 5000, ctimanager: sub2}
phones: [{first: 1001, count: 2100, group: one}]
gateways: [{name: gw1, channels: 10, group: one}]
dialled: [{number: "80001", group: one, skill: sales, pair: 5000}]
agents: [{first: 5001, count: 6, phone: 1001, skill: sales, pair: 5000}]
traffic: {seed: 1, agent_calls_per_second: 1, phone_calls_per_second: 1, talk: 3s, wrapup: 1s, ring: 500ms, patience: 4s}
policies: {partition: islands}
raft: {snapshot_every: 200}
