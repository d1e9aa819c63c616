rehome_library(elsewhere LAYER 2 # PLANTED: elsewhere is in no layer
    SOURCES a.c)
