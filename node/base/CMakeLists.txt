if(REHOME_PLANTS)
    set(plant plant.c)
endif()

rehome_library(base PURE
    SOURCES
        call_data.c
        checksum.c
        alarm.c
        config.c
        design.c
        directory.c
        endpoint.c
        err.c
        event.c
        fault.c
        fault_event.c
        guess.c
        ingress.c
        session.c
        lookup.c
        members.c
        name.c
        nearest.c
        number.c
        raft_cause.c
        raft_timers.c
        roster.c
        stamp.c
        time.c
        timer_keys.c
        topology.c
        utf8.c
        vocabulary.c
        wall.c
        whole.c
        ${plant})

rehome_test(alarm USES base)
rehome_test(call_data USES base)
rehome_test(checksum USES base)
rehome_test(config USES base)
rehome_test(endpoint USES base)
rehome_test(err USES base)
rehome_test(event USES base)
rehome_test(fault USES base)
rehome_test(fault_event USES base)
rehome_test(lookup USES base)
rehome_test(minmax USES base)
rehome_test(name USES base)
rehome_test(nearest USES base)
rehome_test(number USES base)
rehome_test(rand USES base)
rehome_test(session USES base)
rehome_test(time USES base)
rehome_test(topology USES base)
rehome_test(utf8 USES base)
rehome_test(vocabulary USES base)
rehome_test(stamp USES base)
rehome_test(wall USES base)
rehome_test(whole USES base)
