rehome_library(status
    SOURCES
        cluster_status.c
        replay.c
        replay_legs.c
        replay_registry.c
    USES base proto registry check figures)

rehome_test(cluster_status USES status config PACKAGES cyaml yaml)
rehome_test(replay USES status judgement good_run)
