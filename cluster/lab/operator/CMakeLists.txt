rehome_library(operator LAYER 10
    SOURCES
        call_traffic.c
        membership.c
        operator.c
        survey.c
        tail.c
    USES host)
