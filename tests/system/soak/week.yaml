# The site of tests/system/soak/week. Heartbeats take most of a simulation's time, and the profile `slow` has the fewest.
name: week
profile: slow

nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}

peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}

controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}

fleets: [{name: fleet, host: 41}]
recorders: [{name: recorder, host: 51}]

groups:
  - {name: home, members: [sub1, sub2, pub]}
  - {name: away, members: [sub2, sub1, pub]}

phones:
  - {first: 1001, count: 20, group: home, fleet: fleet}
  - {first: 1021, count: 10, group: away, fleet: fleet}
  - {first: 7001, count: 3, group: home, sip: {}}
  - {first: 7101, count: 3, group: away, sip: {}}

gateways: [{name: gw1, channels: 30, group: home, fleet: fleet}]

skills: [{name: sales, number: 5101}]
dialled: [{number: "80001", group: home, skill: sales, pair: 5000}]

agents:
  - {first: 5001, count: 10, phone: 1001, skill: sales, pair: 5000}
  - {first: 5101, count: 1, phone: 7001, skill: sales, pair: 5000}

cti_server:
  drives: [{first: 5001, count: 3}]
  own_clients: {all_events: 1, desktops: true}

traffic:
  agent_calls_per_second: 0.2
  phone_calls_per_second: 0.2
  talk: 20s
  wrapup: 3s
  ring: 1s
  patience: 20s
  hold_percent: 20
  transfer_percent: 10
  conference_percent: 5
