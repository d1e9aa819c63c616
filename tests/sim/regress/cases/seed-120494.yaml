# A caller dialled a route point whose node had lost its power, and gave up before that was noticed; TCD-1 wanted a record.
name: seed-120494
number: 0
title: Random faults on a random site
backends: [netns, sim]
site: {profile: lab, nodes: 6, pg_pairs: 2, controllers: 1, fleets: 1, groups: 3, phones: 32, agents: 13, gateways: 4,
       agent_calls_per_second: 1.101, phone_calls_per_second: 0.099, snapshot_every: 99, reads: entry}
seed: 120494
lookups: 4
fickle_percent: 10
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 70.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 942.219ms, for: 5049.837ms, fault: stop, target: leader}
  - {at: 1331.375ms, for: 6254.777ms, fault: stop, target: "pg:ctimanager"}
  - {at: 2879.332ms, for: 2631.181ms, fault: power, target: "pg:active"}
  - {at: 6125.564ms, for: 6805.481ms, fault: disk_full, target: icma}
  - {at: 11962.304ms, for: 1503.162ms, fault: stop, target: leader}
  - {at: 12115.826ms, for: 3608.970ms, fault: power, target: leader}
  - {at: 13129.620ms, for: 6235.260ms, fault: stop, target: "phones:callmanager"}
  - {at: 14348.199ms, for: 4345.436ms, fault: stop, target: sub4}
  - {at: 17140.884ms, for: 7910.460ms, fault: stop, target: pga}
  - {at: 18820.212ms, for: 828.546ms, fault: power, target: "phones:callmanager"}
  - {at: 18954.757ms, for: 1500.230ms, fault: disk_full, target: pub}
  - {at: 20348.577ms, for: 4880.527ms, fault: stop, target: leader}
  - {at: 25622.291ms, for: 4377.709ms, fault: disk_full, target: publisher}
  - {at: 29573.480ms, for: 20426.520ms, fault: power, target: sub3}
