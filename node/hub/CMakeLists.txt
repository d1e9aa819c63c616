rehome_library(hub FLOOR 2
    SOURCES
        hub.c
        mailbox.c
        turn.c
    USES base proto)

rehome_test(mailbox USES hub proto)
rehome_test(hub USES hub proto)
