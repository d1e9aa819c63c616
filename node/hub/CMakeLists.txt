rehome_library(hub PURE
    SOURCES
        hub.c
        mailbox.c
        turn.c
    USES base proto)

rehome_test(mailbox USES hub proto)
rehome_test(hub USES hub proto)
