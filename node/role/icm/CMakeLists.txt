rehome_library(icm PURE
    SOURCES
        grants.c
        icm.c
        icm_state.c
        call_keys.c
        majority.c
        mds.c
        mds_order.c
        acks.c
        record_check.c
        recovery.c
        router.c
    USES base proto)

rehome_test(icm USES icm)
rehome_test(majority USES icm)
rehome_test(mds USES icm
    SOURCES ${PROJECT_SOURCE_DIR}/tests/unit/node/role/icm/icm_pair.c SLOW the_gap_of_a_returning)
rehome_test(mds_epochs USES icm
    SOURCES ${PROJECT_SOURCE_DIR}/tests/unit/node/role/icm/icm_pair.c)
rehome_test(mds_lost_disk USES icm
    SOURCES ${PROJECT_SOURCE_DIR}/tests/unit/node/role/icm/icm_pair.c)
rehome_test(router USES icm)
