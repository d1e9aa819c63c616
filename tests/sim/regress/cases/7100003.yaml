# A controller side went on recovering rows from a peer that had left the pair with a stuck disk (STATE-SIM).
name: seed-7100003
number: 0
title: Random faults on a random site
backends: [local, netns, sim]
site: {profile: lab, nodes: 5, pg_pairs: 2, controllers: 2, fleets: 1, groups: 2, phones: 32, agents: 9, gateways: 1,
       agent_calls_per_second: 0.135, phone_calls_per_second: 0.326, reads: entry}
seed: 7100003
lookups: 4
target: leader
triggers:
  - {name: crash, how: crash, text: for steps of your own that break}
given:
  - {step: look_on, within: 10.00s, text: the cluster has started}
when:
  - {step: faults, within: 50.00s, text: the faults came and went}
then:
  - {step: traffic_off, within: 5s, text: no new calls}
finally:
  - {step: look_on, within: 17.00s, text: the bounds for a recovery have passed}
exact: true
lose_quorum: true
faults:
  - {at: 117.855ms, for: 2649.409ms, fault: stop, target: "pg:standby"}
  - {at: 1541.738ms, for: 899.073ms, fault: disk_full, target: "phones:callmanager"}
  - {at: 5798.648ms, for: 4696.851ms, fault: stop, target: follower}
  - {at: 9847.730ms, for: 7708.292ms, fault: disk_error, target: "controller:B"}
  - {at: 11403.084ms, for: 7836.926ms, fault: crash, target: pgd}
  - {at: 12936.425ms, for: 4470.463ms, fault: disk_full, target: "pg:standby"}
  - {at: 13227.860ms, for: 2369.601ms, fault: crash, target: sub4}
  - {at: 14793.121ms, for: 351.736ms, fault: disk_full, target: publisher}
  - {at: 15715.918ms, for: 1633.277ms, fault: disk_error, target: "pg:active"}
  - {at: 22823.230ms, for: 7067.147ms, fault: disk_error, target: "controller:B"}
  - {at: 23273.590ms, for: 26726.410ms, fault: stop, target: pgc}
