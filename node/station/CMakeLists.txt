rehome_library(station LAYER 2
    SOURCES
        call_leg.c
        silence.c station.c
        station_env.c
    USES base proto)
