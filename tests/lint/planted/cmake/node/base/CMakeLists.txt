rehome_library(base # PLANTED: base must be PURE
    SOURCES a.c
    USES hub) # PLANTED: base uses hub, which is not below node/base
file(GLOB sources *.c) # PLANTED: name the sources, no GLOB
