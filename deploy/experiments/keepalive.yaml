# A hung server closes no connection, so its phones notice only by their keepalives.
name: keepalive
title: How long do phones take to leave a server that hangs?
topology: classroom
exact: true
lookups: 1

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: look_on, within: 1s, by: 60s, text: a random time passes}
when:
  - {step: break, target: "phones:callmanager", how: hang, text: the server of the phones hangs}
then:
  - {step: rehomed, within: 30s, text: the phones are with their backup}
finally:
  - {step: look_on, within: 1s, text: the registry settles}

sweep:
  figures: [last_rehome_ms, first_rehome_ms]
  trials: 20
  set: [profile=srnd, traffic.phone_calls_per_second=0]
  parts:
    - vary: ["srnd_timers.phone_keepalive=5s,10s,20s,30s,60s"]
      source: Three keepalives of 30 s (Cisco's SRST 3.4 System Administrator Guide).
      published:
        - {at: 30s, stat: worst, value: 90000}
      text: >-
        A phone gives up at its third unanswered keepalive. The hang falls anywhere between two of them,
        so each phone leaves after two to three periods. Registering with the backup takes only milliseconds.
