# A site with a CTI Server and all kinds of rehome's own clients. tests/command/own_clients.bats edits the lines marked `# agents`.
name: cti-chaos
profile: lab

nodes:
  - {name: pub, role: publisher, host: 1, services: [callmanager, ctimanager]}
  - {name: sub1, role: subscriber, host: 2, services: [callmanager, ctimanager]}
  - {name: sub2, role: subscriber, host: 3, services: [callmanager, ctimanager]}

peripheral_gateways:
  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: sub1}
  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: sub2}

controllers: [{name: icma, side: A, host: 31}]
fleets: [{name: fleet, host: 41}]
recorders: [{name: recorder, host: 51}]

groups: [{name: home, members: [sub1, sub2, pub]}]
phones: [{first: 1001, count: 60, group: home, fleet: fleet}]
gateways: [{name: gw1, channels: 60, group: home, fleet: fleet}]

skills: [{name: sales, number: 5101}]
dialled: [{number: "80001", group: home, skill: sales, pair: 5000}]
agents:
  - {first: 5001, count: 30, phone: 1001, skill: sales, pair: 5000} # agents

cti_server:
  password: s3cret
  drives:
    - {first: 5001, count: 15} # agents
  own_clients: {all_events: 2, desktops: true, misbehaving: true}

traffic:
  seed: 7
  agent_calls_per_second: 2
  phone_calls_per_second: 2
  talk: 5s
  wrapup: 3s
  ring: 1s
  patience: 20s
  hold_percent: 20
  transfer_percent: 10
  conference_percent: 5
