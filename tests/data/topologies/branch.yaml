# Every key of this file: docs/reference/topology.md
name: "Branch"
profile: lab # how quickly a loss is noticed; srnd: as at a real site

nodes:
  - {name: hq, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: branch, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  # No server of the site: the registry needs a majority when one of the two dies, and
  # Unified CM needs none.
  - {name: witness, role: subscriber, host: 3, services: [ctimanager]}

# A PG side is wired to the CTI Manager of one server, and to no other.
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: branch}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: branch}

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
  - {name: branch, members: [branch, hq]}

phones:
  - {first: 1001, count: 40, group: branch, fleet: fleet}

gateways:
  - {name: gw1, channels: 60, group: branch, fleet: fleet}
  - {name: gw2, channels: 60, group: branch, fleet: fleet}
  - {name: gw3, channels: 60, group: branch, fleet: fleet}
  - {name: gw4, channels: 60, group: branch, fleet: fleet}

skills:
  - {name: sales, number: 5101}
  - {name: service, number: 5102}
  - {name: billing, number: 5103}
  - {name: support, number: 5104}

# What callers dial: each is a CTI route point, answered by a skill group.
dialled:
  - {number: "80001", group: branch, skill: sales, pair: 5000}
  - {number: "80002", group: branch, skill: service, pair: 5000}
  - {number: "80003", group: branch, skill: billing, pair: 5000}
  - {number: "80004", group: branch, skill: support, pair: 5000}
  - {number: "80005", group: branch, skill: sales, pair: 5000}
  - {number: "80006", group: branch, skill: service, pair: 5000}
  - {number: "80007", group: branch, skill: billing, pair: 5000}
  - {number: "80008", group: branch, skill: support, pair: 5000}

# An agent for each of these phones; with `spread` they take the skill groups in turn.
agents:
  - {first: 5001, count: 12, phone: 1001, skill: sales, spread: true, pair: 5000}

# Calls are short, so that a minute shows many.
traffic:
  seed: 7
  agent_calls_per_second: 0.960
  phone_calls_per_second: 0.480
  talk: 5s
  wrapup: 3s
  ring: 1s
  patience: 20s
  hold_percent: 20
  transfer_percent: 5
  conference_percent: 2
