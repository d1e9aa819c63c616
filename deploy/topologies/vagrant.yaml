# The cluster of the Vagrantfile, in sizes for a laptop. A node more is a machine more; the others share two (docs/reference/machines.md).
# `host` is the last number of a process's two addresses.
name: vagrant
profile: lab

networks:
  visible: 192.168.56.0/24
  private: 192.168.57.0/24

nodes:
  - {name: pub, role: publisher, host: 11, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 12, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 13, services: [callmanager, ctimanager]}

# A PG side is wired to the CTI Manager of one node, and to no other.
peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}

controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}

# The recorder makes the lookups that the linearizability check REG-3 judges. It shares the last machine.
recorders:
  - {name: recorder, host: 51}

fleets:
  - {name: fleet, host: 41}

# Devices register with the first living member of their group.
groups:
  - {name: home, members: [sub1, sub2]}

phones:
  - {first: 1001, count: 500, group: home, fleet: fleet}
  - {first: 7101, count: 2, group: home, sip: {}} # for softphones on the host (docs/sip.md)

gateways:
  - {name: gw1, channels: 60, group: home, fleet: fleet}
  - {name: gw2, channels: 60, group: home, fleet: fleet}
  - {name: gw3, channels: 60, group: home, fleet: fleet}
  - {name: gw4, channels: 60, group: home, fleet: fleet}

skills:
  - {name: sales, number: 5101}
  - {name: service, number: 5102}
  - {name: billing, number: 5103}
  - {name: support, number: 5104}

# What callers dial: each is a CTI route point, answered by a skill group.
dialled:
  - {number: "80001", group: home, skill: sales, pair: 5000}
  - {number: "80002", group: home, skill: service, pair: 5000}
  - {number: "80003", group: home, skill: billing, pair: 5000}
  - {number: "80004", group: home, skill: support, pair: 5000}
  - {number: "80005", group: home, skill: sales, pair: 5000}
  - {number: "80006", group: home, skill: service, pair: 5000}
  - {number: "80007", group: home, skill: billing, pair: 5000}
  - {number: "80008", group: home, skill: support, pair: 5000}
  - {number: "80009", group: home, skill: sales, pair: 5000}
  - {number: "80010", group: home, skill: service, pair: 5000}

# An agent for each of these phones; with `spread` they take the skill groups in turn.
agents:
  - {first: 5001, count: 50, phone: 1001, skill: sales, spread: true, pair: 5000}

# A quarter of the calls of `default`, twice as long: what eight machines on two processors carry, even emulated ones.
traffic:
  seed: 7
  agent_calls_per_second: 0.75
  phone_calls_per_second: 1
  talk: 10s
  wrapup: 3s
  ring: 1s
  patience: 20s
  hold_percent: 50
  transfer_percent: 5
  conference_percent: 2
