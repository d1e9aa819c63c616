name: site
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: CUCM-SUB1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
fleets:
  - {name: fleet, host: 41}
groups:
  - {name: home, members: [CUCM-SUB1]}
gateways:
  - {name: SEP0C1167A0B1C2, channels: 60, group: home, fleet: fleet}
phones:
  - {first: 1001, count: 1, group: home, fleet: fleet, name: SEP0C1167A0B1C2}
