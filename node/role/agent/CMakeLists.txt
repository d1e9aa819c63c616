rehome_library(agent PURE
    SOURCES
        agent.c
        cti_client.c
    USES base proto)

rehome_test(agent USES base proto agent fake_world)
