rehome_library(fault FLOOR 5
    SOURCES
        cut.c
        delay_line.c
        dose.c
        network.c
        network_list.c
        shell.c
        subprocess.c
        unsynced.c
    USES base)

rehome_test(cut USES fault)
rehome_test(network USES fault)
rehome_test(shell USES fault)
rehome_test(dose USES fault)
rehome_test(delay_line USES fault)
rehome_test(unsynced USES fault)
