# Fuzz targets. Without libFuzzer (preset `fuzz`) each runs over its corpus and some drawn inputs, as a test.

rehome_fixture(fuzz_replay SOURCES replay.c USES base)
rehome_fixture(fuzz_draw SOURCES draw.c hostile.c USES proto)
rehome_fixture(fuzz_draw_ged188 SOURCES draw_ged188.c USES ged188)

rehome_fuzz(icm USES process_icm fuzz_draw SEEDS 200)
rehome_fuzz(icm_pair USES process_icm fuzz_draw SEEDS 200)
rehome_fuzz(pg USES process_pg fuzz_draw SEEDS 200)
rehome_fuzz(fleet USES fleet fuzz_draw SEEDS 200)
rehome_fuzz(node USES node fuzz_draw SOURCES memory_io.c PACKAGES raft SEEDS 100)

# Bytes and texts from outside.
rehome_fuzz(codec USES proto SEEDS 20000)
rehome_fuzz(ged188 USES ged188 fuzz_draw_ged188 SEEDS 20000)
rehome_fuzz(ged188_server USES ged188 config fuzz_draw_ged188 SEEDS 2000)
rehome_fuzz(hub USES hub fuzz_draw SEEDS 300)
rehome_fuzz(line USES store fuzz_draw PACKAGES jansson SEEDS 5000)
rehome_fuzz(request USES live SEEDS 500)
rehome_fuzz(sip USES sip SEEDS 500)
rehome_fuzz(snapshot USES registry fuzz_draw SEEDS 5000)
rehome_fuzz(topology USES config PACKAGES cyaml yaml SEEDS 500
    CORPUS tests/unit/node/config/topology/bad deploy/topologies)
rehome_fuzz(scenario USES scenario SEEDS 1000 CORPUS deploy/scenarios tests/sim/regress/cases)
rehome_fuzz(backup USES state SEEDS 2000)
rehome_fuzz(sdp USES sip SEEDS 5000)
rehome_fuzz(csv_table USES config SEEDS 5000)
rehome_fuzz(cdr USES site SEEDS 2000)
rehome_fuzz(merge USES site SEEDS 2000)
rehome_fuzz(export USES site export_text SEEDS 1000)
