# The main function of every unit test.
add_library(unit_main OBJECT unit.c)
rehome_compile(unit_main)
rehome_link(unit_main PACKAGES cmocka)

rehome_fixture(export_text SOURCES support/export_text.c USES site)
rehome_fixture(fake_world SOURCES support/fake_world.c USES proto)
rehome_fixture(good_files SOURCES support/good_files.c USES good_run recording)
rehome_fixture(good_run SOURCES support/good_run.c USES check PACKAGES cmocka)
rehome_fixture(manual SOURCES support/manual.c USES base PACKAGES cmocka)
rehome_fixture(raft_cluster SOURCES support/raft_cluster.c USES runtime_raft runtime PACKAGES cmocka)
rehome_fixture(sim_cluster SOURCES support/sim_cluster.c USES sim PACKAGES cmocka)

rehome_fixture(pg_world SOURCES role/pg_world.c USES pg)
rehome_fixture(sip_call_fixture SOURCES edge/sip_call_fixture.c USES callmanager sip PACKAGES cmocka)
rehome_fixture(good_judged
    SOURCES check/good_icm.c check/good_judged.c check/good_switch.c check/spoil.c
    USES good_run scenario)
rehome_fixture(damage
    SOURCES
        control/cut_run.c
        control/damage.c
        control/damage_agents.c
        control/damage_control.c
        control/damage_homes.c
        control/damage_outcomes.c
        control/damage_records.c
        control/damage_registry.c
        control/drawn_run.c
    USES random)
