name: site
nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: CUCM-SUB1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
fleets:
  - {name: fleet, host: *home}
groups:
  - {name: home, members: &home [CUCM-SUB1]}
