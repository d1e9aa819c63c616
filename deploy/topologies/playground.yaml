# For free play (`rehome open --sim`): the three servers of the course, and three phones that make no calls.
name: playground
profile: lab

nodes:
  - {name: S1, role: publisher, host: 1, services: [callmanager]}
  - {name: S2, role: subscriber, host: 2, services: [callmanager]}
  - {name: S3, role: subscriber, host: 3, services: [callmanager]}

# Elections are those of the paper: they begin when a timer expires, and have no pre-vote.
raft: {pre_vote: false, fast_failover: false, snapshot_every: 10000, snapshot_keeps: 2}

fleets:
  - {name: fleet, host: 41}

recorders:
  - {name: recorder, host: 51}

groups:
  - {name: home, members: [S3, S2, S1]}

phones:
  - {first: 1001, count: 3, group: home, fleet: fleet}
