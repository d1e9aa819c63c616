rehome_library(agent LAYER 3
    SOURCES
        agent.c
        cti_client.c
    USES base proto)

rehome_test(agent USES base proto agent fake_world)
