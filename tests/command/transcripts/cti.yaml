# The site of cti.py. One node reports all legs, so their order is fixed. Nobody calls or answers unasked.
name: cti
profile: srnd
nodes: [{name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}]
peripheral_gateways: [{name: pga, side: A, host: 21, pair: 5000, ctimanager: pub}]
controllers: [{name: icma, side: A, host: 31}]
fleets: [{name: fleet, host: 41}]
recorders: [{name: recorder, host: 51}]
groups: [{name: home, members: [pub]}]
phones:
  - {first: 1001, count: 2, group: home}
  - {first: 2001, count: 1, group: home}
skills: [{name: sales, number: 7}]
dialled: [{number: "800", group: home, skill: sales, pair: 5000}]
agents: [{first: 51, count: 2, phone: 1001, skill: sales, pair: 5000}]
cti_server: {drives: [{first: 51, count: 2}]}
traffic: {agent_calls_per_second: 0, phone_calls_per_second: 0, ring: 10m, talk: 10m, patience: 10m}
