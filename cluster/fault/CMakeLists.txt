rehome_library(fault FLOOR 6
    SOURCES
        cut.c
        delay_line.c
        dose.c
        network.c
        network_list.c
        unsynced.c
    USES base shell)

rehome_test(cut USES fault)
rehome_test(network USES fault)
rehome_test(dose USES fault)
rehome_test(delay_line USES fault)
rehome_test(unsynced USES fault)
