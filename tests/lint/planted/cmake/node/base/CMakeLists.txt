rehome_library(base LAYER 3 # PLANTED: base is in layer 0
    SOURCES a.c)
file(GLOB sources *.c) # PLANTED: name the sources, no GLOB
