rehome_library(finesse LAYER 3
    SOURCES finesse.c
    USES base proto)

rehome_test(finesse USES base proto finesse fake_world)
