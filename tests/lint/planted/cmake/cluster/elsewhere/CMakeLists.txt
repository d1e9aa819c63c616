rehome_library(elsewhere # PLANTED: elsewhere is in no layer
    SOURCES a.c)
