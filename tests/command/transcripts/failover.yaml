# The site of failover.py. sub1 serves all devices, and is the CTI Manager of pga.
name: failover
profile: lab
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}
controllers: [{name: icma, side: A, host: 31}]
fleets: [{name: fleet, host: 41}]
recorders: [{name: recorder, host: 51}]
groups: [{name: home, members: [sub1, sub2]}]
phones: [{first: 1001, count: 2, group: home}]
gateways: [{name: gw, channels: 1, group: home}]
skills: [{name: sales, number: 7}]
dialled: [{number: "800", group: home, skill: sales, pair: 5000}]
agents: [{first: 51, count: 1, phone: 1001, skill: sales, pair: 5000}]
traffic: {agent_calls_per_second: 5, phone_calls_per_second: 0, ring: 200ms, talk: 24s, wrapup: 1s, hold_percent: 0, transfer_percent: 0, conference_percent: 0}
