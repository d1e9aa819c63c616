# The limits of the field: 40,000 phones and 5,000 agents.
name: limits
nodes:
- {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
- {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
- {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
fleets: [{name: fleet, host: 41}]
groups: [{name: home, members: [sub1, sub2]}]
phones: [{first: 1001, count: 40000, group: home, fleet: fleet}]
peripheral_gateways:
- {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}
- {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}
controllers: [{name: icma, side: A, host: 31}, {name: icmb, side: B, host: 32}]
skills: [{name: sales, number: 5101}]
dialled: [{number: '80001', group: home, skill: sales, pair: 5000}]
agents: [{first: 5001, count: 5000, phone: 1001, skill: sales, pair: 5000}]
gateways: [{name: gw1, channels: 500, group: home, fleet: fleet}]
traffic: {seed: 7, agent_calls_per_second: 20, phone_calls_per_second: 20, hold_percent: 20}
