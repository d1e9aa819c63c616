# Two of three nodes are lost. The cluster is rebuilt from the third, which had missed a committed entry.
name: worst-day
lesson: 10
title: The worst day
topology: classroom

given:
  - {step: healthy, within: 30s, text: the cluster is healthy}
  - {step: lead, target: pub, within: 5s, text: pub leads}
  - {step: look_on, within: 300ms, text: all logs are equal}

when:
  - step: say
    text: >-
      Raft keeps its promises while a majority keeps its disks. To see what is left without one, we first let sub2 miss
      an entry.
  - {step: break, target: sub2, how: crash}
  - {step: write, target: pub}
  - {step: look_on, within: 200ms, text: time passes}
  - {step: break, target: pub, how: power}
  - {step: break, target: sub1, how: power}
  - {step: heal, target: sub2}
  - {step: look_on, within: 600ms, text: time passes}

  - step: say
    text: >-
      pub and sub1 committed that entry, and now both are gone. sub2 is back and asks for votes, but it will never get
      a second one, so it serves no phone.
  - {step: look_on, within: 400ms, text: time passes}

  - step: ask
    text: >-
      sub2 cannot tell a dead majority from one that is cut off and still at work, so only a person can decide. We now
      recover the cluster from sub2; what becomes of the committed entry that sub2 missed?
    choices: It is kept, because it was committed | It is lost
    answer: It is lost
  - {step: recover, target: sub2}
  - {step: until, within: 2s, text: "sub2 takes requests"}
  - {step: rehomed, within: 5s, text: the phones register again}
  - {step: look_on, within: 100ms, text: time passes}

  - step: say
    text: >-
      sub2 is the only voter, and serves the phones again. Its log begins anew at entry 2000000 of term 2000, and the
      epochs of the phones have leapt too, so no number that the lost entries used can return with another meaning.
  - {step: heal, target: pub}
  - {step: heal, target: sub1}
  - {step: until, within: 2s, text: "sub1 follows sub2"}
  - {step: look_on, within: 300ms, text: time passes}

  - step: say
    text: >-
      pub and sub1 were not gone after all. Together they are a majority of the old cluster, but each has given up its
      old log, with the lost entry, and follows sub2 as a standby without a vote.
  - {step: promote, target: pub}
  - {step: until, within: 2s, text: "voters pub,sub2"}
  - {step: look_on, within: 200ms, text: time passes}
  - {step: promote, target: sub1}
  - {step: until, within: 2s, text: "voters pub,sub1,sub2"}
  - {step: look_on, within: 300ms, text: time passes}

  - step: say
    text: >-
      We have promoted both, so the cluster survives a failure again. The recovery has traded a committed entry for
      service, and that is why it is refused while a majority answers.
