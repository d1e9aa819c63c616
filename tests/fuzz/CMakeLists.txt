# Fuzz targets. Without libFuzzer (preset `fuzz`) each runs over its corpus and some drawn inputs, as a test.

set(hostile ${PROJECT_SOURCE_DIR}/tests/fuzz/draw.c ${PROJECT_SOURCE_DIR}/tests/fuzz/hostile.c)

rehome_fuzz(icm USES process_icm SOURCES ${hostile} SEEDS 200)
rehome_fuzz(icm_pair USES process_icm SOURCES ${hostile} SEEDS 200)
rehome_fuzz(pg USES process_pg SOURCES ${hostile} SEEDS 200)
rehome_fuzz(fleet USES fleet SOURCES ${hostile} SEEDS 200)
rehome_fuzz(node USES node SOURCES ${hostile} ${PROJECT_SOURCE_DIR}/tests/fuzz/memory_io.c PACKAGES raft SEEDS 100)

# Bytes and texts from outside.
rehome_fuzz(codec USES proto SEEDS 20000)
set(ged188 ${PROJECT_SOURCE_DIR}/tests/fuzz/draw_ged188.c)
rehome_fuzz(ged188 USES ged188 SOURCES ${ged188} SEEDS 20000)
rehome_fuzz(ged188_server USES ged188 config PACKAGES cyaml yaml SOURCES ${ged188} SEEDS 2000)
rehome_fuzz(hub USES hub SOURCES ${hostile} SEEDS 300)
rehome_fuzz(line USES recording SOURCES ${hostile} PACKAGES jansson SEEDS 5000)
rehome_fuzz(request USES live SEEDS 500)
rehome_fuzz(sip USES sip SEEDS 500)
rehome_fuzz(snapshot USES registry SOURCES ${hostile} SEEDS 5000)
rehome_fuzz(topology USES config PACKAGES cyaml yaml SEEDS 500
    CORPUS tests/unit/config/topology/bad deploy/topologies)
rehome_fuzz(scenario USES check fault config PACKAGES cyaml yaml SEEDS 1000 CORPUS deploy/scenarios tests/regress/cases
    SOURCES ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_file.c
    ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_entries.c
    ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_steps.c
    ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_site.c
    ${PROJECT_SOURCE_DIR}/cluster/control/scenario/scenario_needs.c)
rehome_fuzz(backup USES base proto PACKAGES jansson SEEDS 2000 SOURCES ${PROJECT_SOURCE_DIR}/cluster/control/state/backup.c)
rehome_fuzz(sdp USES sip SEEDS 5000)
rehome_fuzz(csv_table USES config SEEDS 5000)
set(cdr site/bundle.c site/gunzip.c site/cdr.c site/cdr_calls.c terminal/advice.c terminal/outcome.c terminal/wrap.c)
list(TRANSFORM cdr PREPEND ${PROJECT_SOURCE_DIR}/cluster/control/)
rehome_fuzz(cdr USES config PACKAGES archive z SOURCES ${cdr} SEEDS 2000)

set(merge device_rows.c merge.c name_index.c topology_text.c yaml_edit.c)
list(TRANSFORM merge PREPEND ${PROJECT_SOURCE_DIR}/cluster/control/site/)
rehome_fuzz(merge USES config PACKAGES jansson yaml SOURCES ${merge} SEEDS 2000)

set(import terminal/advice.c terminal/outcome.c terminal/wrap.c site/assumed.c site/bundle.c site/device_rows.c site/export_gateways.c
    site/export_link.c site/export_purpose.c site/export_tables.c site/gunzip.c site/import_agents.c site/import_answers.c
    site/import_assumptions.c site/import_devices.c site/import_gateways.c site/import_names.c site/import_plan.c site/import_text.c
    site/import_users.c site/import_where.c site/name_index.c site/site_export.c site/site_file.c site/site_model.c
    site/topology_text.c)
list(TRANSFORM import PREPEND ${PROJECT_SOURCE_DIR}/cluster/control/)
rehome_fuzz(export USES config PACKAGES archive z jansson SEEDS 1000
    SOURCES ${import} ${PROJECT_SOURCE_DIR}/tests/unit/support/export_text.c)
