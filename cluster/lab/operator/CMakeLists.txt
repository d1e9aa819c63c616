rehome_library(operator
    SOURCES
        call_traffic.c
        membership.c
        operator.c
        status_poll.c
        tail.c
    USES host)

rehome_test(call_traffic USES operator breaking)
rehome_test(operator USES operator breaking)
rehome_test(status_poll USES operator breaking)
rehome_test(tail USES operator)
