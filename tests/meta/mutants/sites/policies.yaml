# The other value of each policy, and too few agents, who are slow to answer.
name: policies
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
phones: [{first: 1001, count: 6, group: one}, {first: 1007, count: 14, group: two}]
gateways: [{name: gw1, channels: 10, group: one}, {name: gw2, channels: 10, group: two}]
dialled:
  - {number: "80001", group: one, skill: sales, pair: 5000}
  - {number: "80002", group: two, skill: service, pair: 5000}
agents: [{first: 5001, count: 12, phone: 1001, skill: sales, spread: true, pair: 5000}]
traffic: {seed: 1, agent_calls_per_second: 3, phone_calls_per_second: 1, talk: 4s, wrapup: 1s, ring: 3s, patience: 5s,
          hold_percent: 70, transfer_percent: 10, conference_percent: 10}
policies: {fallback: auto, control: until_clear, login: retry, cut_row: partial, pg_counts_once: true}
