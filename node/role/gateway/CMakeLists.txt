rehome_library(gateway PURE
    SOURCES
        channels.c
        gateway.c
        trunk.c
    USES base proto station)

rehome_test(gateway USES base proto station gateway fake_world)
rehome_test(trunk USES base proto station gateway fake_world)
