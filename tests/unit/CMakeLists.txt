# The main function of every unit test.
add_library(unit_main OBJECT unit.c)
rehome_compile(unit_main)
rehome_link(unit_main PACKAGES cmocka)

rehome_fixture(export_text SOURCES support/export_text.c USES site)
rehome_fixture(fake_world SOURCES support/fake_world.c USES proto)
rehome_fixture(good_files SOURCES support/good_files.c USES good_run store)
rehome_fixture(good_report SOURCES support/good_report.c USES good_files page)
rehome_fixture(good_run SOURCES support/good_run.c USES check PACKAGES cmocka)
rehome_fixture(manual SOURCES support/manual.c USES base PACKAGES cmocka)
rehome_fixture(raft_cluster SOURCES support/raft_cluster.c USES runtime_raft runtime PACKAGES cmocka)
rehome_fixture(sim_cluster SOURCES support/sim_cluster.c USES sim PACKAGES cmocka)

rehome_fixture(pg_world SOURCES node/role/pg/pg_world.c USES pg)
rehome_fixture(sip_call_fixture SOURCES node/edge/sip/sip_call_fixture.c USES callmanager sip PACKAGES cmocka)
rehome_fixture(good_judged
    SOURCES
        cluster/judge/check/good_icm.c
        cluster/judge/check/good_judged.c
        cluster/judge/check/good_switch.c
        cluster/judge/check/spoil.c
    USES good_run scenario)
rehome_fixture(damage
    SOURCES
        cluster/chaos/random/cut_run.c
        cluster/chaos/random/damage.c
        cluster/chaos/random/damage_agents.c
        cluster/chaos/random/damage_control.c
        cluster/chaos/random/damage_homes.c
        cluster/chaos/random/damage_outcomes.c
        cluster/chaos/random/damage_records.c
        cluster/chaos/random/damage_registry.c
        cluster/chaos/random/drawn_run.c
    USES random)
