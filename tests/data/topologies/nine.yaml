# The topology `small` with the most nodes that a cluster can have, for the layout of the live page.
name: nine
profile: lab

nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}
  - {name: sub3, role: subscriber, host: 4, services: [callmanager]}
  - {name: sub4, role: subscriber, host: 5, services: [callmanager]}
  - {name: sub5, role: subscriber, host: 6, services: [callmanager]}
  - {name: sub6, role: subscriber, host: 7, services: [callmanager]}
  - {name: sub7, role: subscriber, host: 8, services: [callmanager]}
  - {name: sub8, role: subscriber, host: 9, services: [callmanager]}

# A PG side is wired to the CTI Manager of one node, and to no other.
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}

controllers:
  - {name: icma, side: A, host: 31}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

# Devices register with the first living member of their group.
groups:
  - {name: home, members: [sub1, sub2]}

phones:
  - {first: 1001, count: 60, group: home, fleet: fleet}

gateways:
  - {name: gw1, channels: 60, group: home, fleet: fleet}
  - {name: gw2, channels: 60, group: home, fleet: fleet}
  - {name: gw3, channels: 60, group: home, fleet: fleet}
  - {name: gw4, channels: 60, group: home, fleet: fleet}

skills:
  - {name: sales, number: 5101}
  - {name: service, number: 5102}

# What callers dial: each is a CTI route point, answered by a skill group.
dialled:
  - {number: "80001", group: home, skill: sales, pair: 5000}
  - {number: "80002", group: home, skill: service, pair: 5000}
  - {number: "80003", group: home, skill: sales, pair: 5000}
  - {number: "80004", group: home, skill: service, pair: 5000}

# An agent for each of these phones; with `spread` they take the skill groups in turn.
agents:
  - {first: 5001, count: 20, phone: 1001, skill: sales, spread: true, pair: 5000}

traffic:
  seed: 7
  agent_calls_per_second: 2
  phone_calls_per_second: 2
  talk: 5s
  wrapup: 3s
  ring: 1s
  patience: 20s
  hold_percent: 20
  transfer_percent: 5
  conference_percent: 2
