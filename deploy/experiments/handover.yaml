# A server is restarted. If it leads, it can first hand the lead to another, as `rehome raft transfer` does.
name: handover
title: What does a handover before a restart save?
topology: lesson-three
link_latency: 5ms
exact: true
writes: 50

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: S2, within: 5s, text: S2 leads}
  - {step: look_on, within: 200ms, by: 300ms, text: a random time passes}
when:
  - {step: lead, target: S1, within: 5s, text: "S2 hands over to S1, or keeps the lead"}
  - {step: look_on, within: 200ms, text: a moment passes}
  - {step: break, target: S2, how: crash, text: S2 is killed}
then:
  - {step: quorum, within: 30s, text: the other two serve}
  - {step: look_on, within: 500ms, text: the writes go on}
finally:
  - {step: heal, within: 10s, text: S2 starts again}
  - {step: healthy, within: 30s, text: the cluster is healthy}

sweep:
  figures: [write_max_ms]
  trials: 30
  parts:
    - vary: ["when.1.target=S2,S1", "raft.fast_failover=false,true"]
      labels: [no handover, handover]
      text: >-
        A handover saves the election timeout. With fast_failover the followers see the killed leader's connections
        close, and elect at once, so it saves little. The client sends a write that was lost with S2 to another node.
