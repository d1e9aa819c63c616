rehome_library(finesse FLOOR 3
    SOURCES finesse.c
    USES base proto)

rehome_test(finesse USES base proto finesse SOURCES ${PROJECT_SOURCE_DIR}/tests/unit/support/fake_world.c)
