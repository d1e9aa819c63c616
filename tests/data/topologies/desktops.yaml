# A small site with every kind of server.
name: desktops
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}
controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}
desktop_servers:
  - {name: fina, host: 61, pair: 5000}
  - {name: finb, host: 62, pair: 5000}
admin_servers: [{name: aw, host: 63}]
fleets: [{name: fleet, host: 41}]
groups: [{name: home, members: [sub1, sub2]}]
phones: [{first: 1001, count: 30, group: home}]
gateways: [{name: gw1, channels: 30, group: home}]
skills: [{name: sales, number: 1}]
dialled: [{number: "80001", group: home, skill: sales, pair: 5000}]
agents: [{first: 5001, count: 10, phone: 1001, skill: sales, pair: 5000}]
traffic: {agent_calls_per_second: 1, phone_calls_per_second: 1, talk: 4s, wrapup: 2s}
