# Every key of this file: docs/reference/topology.md
name: "Head office"
profile: lab # how quickly a loss is noticed; srnd: as at a real site

nodes:
  - {name: CUCM-PUB, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: CUCM-SUB1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: CUCM-SUB2, role: subscriber, host: 3, services: [callmanager, ctimanager]}

# A PG side is wired to the CTI Manager of one server, and to no other.
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: CUCM-SUB2}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: CUCM-SUB1}

# The central controller with the call records.
controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}

# Phones, gateways and agents live in a fleet; the recorder writes down what happens.
fleets:
  - {name: fleet, host: 41}
recorders:
  - {name: recorder, host: 51}

# Devices register with the first living member of their group.
groups:
  - {name: CUCM-SUB1, members: [CUCM-SUB1, CUCM-SUB2]}

phones:
  - {first: 1001, count: 90, group: CUCM-SUB1, fleet: fleet}

gateways:
  - {name: gw1, channels: 60, group: CUCM-SUB1, fleet: fleet}
  - {name: gw2, channels: 60, group: CUCM-SUB1, fleet: fleet}
  - {name: gw3, channels: 60, group: CUCM-SUB1, fleet: fleet}
  - {name: gw4, channels: 60, group: CUCM-SUB1, fleet: fleet}

skills:
  - {name: sales, number: 5101}
  - {name: service, number: 5102}
  - {name: billing, number: 5103}
  - {name: support, number: 5104}

# What callers dial: each is a CTI route point, answered by a skill group.
dialled:
  - {number: "80001", group: CUCM-SUB1, skill: sales, pair: 5000}
  - {number: "80002", group: CUCM-SUB1, skill: service, pair: 5000}
  - {number: "80003", group: CUCM-SUB1, skill: billing, pair: 5000}
  - {number: "80004", group: CUCM-SUB1, skill: support, pair: 5000}
  - {number: "80005", group: CUCM-SUB1, skill: sales, pair: 5000}
  - {number: "80006", group: CUCM-SUB1, skill: service, pair: 5000}
  - {number: "80007", group: CUCM-SUB1, skill: billing, pair: 5000}
  - {number: "80008", group: CUCM-SUB1, skill: support, pair: 5000}

# An agent for each of these phones; with `spread` they take the skill groups in turn.
agents:
  - {first: 5001, count: 30, phone: 1001, skill: sales, spread: true, pair: 5000}

# Calls are short, so that a minute shows many.
traffic:
  seed: 7
  agent_calls_per_second: 2.400
  phone_calls_per_second: 1.080
  talk: 5s
  wrapup: 3s
  ring: 1s
  patience: 20s
  hold_percent: 20
  transfer_percent: 5
  conference_percent: 2
