rehome_library(operator FLOOR 10
    SOURCES
        call_traffic.c
        membership.c
        operator.c
        survey.c
        tail.c
    USES host)
