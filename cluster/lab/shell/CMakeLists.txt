rehome_library(shell LAYER 5
    SOURCES
        shell.c
        subprocess.c
    USES base)

rehome_test(shell USES shell)
