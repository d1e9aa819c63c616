rehome_library(shell
    SOURCES
        shell.c
        subprocess.c
    USES base)

rehome_test(shell USES shell)
