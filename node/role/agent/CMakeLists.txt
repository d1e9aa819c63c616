rehome_library(agent FLOOR 3
    SOURCES
        agent.c
        cti_client.c
    USES base proto)

rehome_test(agent USES base proto agent SOURCES ${PROJECT_SOURCE_DIR}/tests/unit/support/fake_world.c)
