rehome_library(station PURE
    SOURCES
        call_leg.c
        silence.c station.c
        station_env.c
    USES base proto)
