rehome_library(finesse PURE
    SOURCES finesse.c
    USES base proto)

rehome_test(finesse USES base proto finesse fake_world)
