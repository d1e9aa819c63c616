rehome_library(fault
    SOURCES
        cut.c
        delay_line.c
        fault_params.c
        network.c
        network_list.c
        unsynced.c
        userns.c
    USES base shell)

rehome_test(cut USES fault)
rehome_test(network USES fault)
rehome_test(fault_params USES fault)
rehome_test(delay_line USES fault)
rehome_test(unsynced USES fault)
