# Callers come in through two trunks and CVP, and reach the agents of two PG pairs (docs/reference/places.md).
name: cvp
profile: lab

nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}

# The pair 5002 has no agents. It only asks the router, as the VRU PG does.
peripheral_gateways:
  - {name: pg1a, side: A, host: 21, pair: 5000, ctimanager: sub1}
  - {name: pg1b, side: B, host: 22, pair: 5000, ctimanager: sub2}
  - {name: pg2a, side: A, host: 23, pair: 5001, ctimanager: sub2}
  - {name: pg2b, side: B, host: 24, pair: 5001, ctimanager: sub1}
  - {name: vrua, side: A, host: 25, pair: 5002, ctimanager: sub1}
  - {name: vrub, side: B, host: 26, pair: 5002, ctimanager: sub2}

controllers:
  - {name: icma, side: A, host: 31}
  - {name: icmb, side: B, host: 32}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: one, members: [sub1, sub2]}
  - {name: two, members: [sub2, sub1]}

phones:
  - {first: 1001, count: 15, group: one, fleet: fleet}
  - {first: 2001, count: 15, group: two, fleet: fleet}

gateways:
  - {name: cube1, channels: 30, group: one, cvp: [cvp1, cvp2]}
  - {name: cube2, channels: 30, group: two, cvp: [cvp1, cvp2]}

skills:
  - {name: sales, number: 5101}

dialled:
  - {number: "80001", group: one, skill: sales, pair: 5002}

agents:
  - {first: 5001, count: 10, phone: 1001, skill: sales, pair: 5000}
  - {first: 6001, count: 10, phone: 2001, skill: sales, pair: 5001}

traffic:
  seed: 7
  agent_calls_per_second: 2
  phone_calls_per_second: 0.5
  talk: 5s
  wrapup: 3s
  ring: 1s
  patience: 20s
  hold_percent: 20
  transfer_percent: 5
  conference_percent: 2
