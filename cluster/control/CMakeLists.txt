# room(NAME a.c …): ${NAME} is the sources of that folder.
function(room name)
    list(TRANSFORM ARGN PREPEND ${name}/ OUTPUT_VARIABLE sources)
    set(${name} ${sources} PARENT_SCOPE)
endfunction()

room(terminal advice.c columns.c frame.c options.c outcome.c output.c question.c screen.c spreadsheet.c table.c tick.c wrap.c)
room(host address.c backend.c backend_local.c backend_netns.c backend_ssh.c build_id.c clocks.c delivered.c deploy.c descendants.c
    disk_budget.c drift.c fetch.c fetchers.c loopback.c machines.c out_file.c owner.c page_server.c proc.c proc_local.c proc_remote.c
    run_folder.c script.c sip_address.c slowdown.c ssh_path.c state_copy.c unfinished.c user_output.c user_program.c workdir.c)
room(site assumed.c bundle.c cdr.c cdr_calls.c device_rows.c export_gateways.c export_link.c export_purpose.c export_tables.c gunzip.c
    import_again.c import_agents.c import_answers.c import_assumptions.c import_calls.c import_devices.c import_files.c
    import_gateways.c import_names.c import_plan.c import_record.c import_text.c import_users.c import_where.c merge.c name_index.c
    site_export.c site_file.c site_model.c topology_new.c topology_notes.c topology_text.c yaml_edit.c)
room(softphone baresip.c sip_account.c)
rehome_embed(embedded baresip_start softphone/baresip_start)
list(APPEND softphone ${embedded})
room(operator call_traffic.c membership.c operator.c survey.c tail.c)
room(state backup.c kept.c kept_backup.c kept_changes.c kept_commit.c kept_edit.c kept_logs.c kept_raft.c kept_records.c kept_undo.c)
room(breaking break.c cut_parts.c degrade.c ended.c fault_log.c faults.c injection.c narrate.c target.c)
room(query browse.c event_text.c look.c look_outage.c raft_log.c raft_show.c raft_trace.c recorded_run.c run_time.c story.c
    story_words.c watch_screen.c)
room(running cluster_down.c cluster_run.c rebuild.c startup.c stopping.c)
room(scenario promised.c scenario.c scenario_checks.c scenario_entries.c scenario_file.c scenario_fit.c scenario_needs.c
    scenario_show.c scenario_site.c scenario_steps.c)
room(verdict judge.c judge_print.c junit.c overview.c sim_run.c trim.c trim_reader.c)
room(runner companions.c fault_aim.c fault_lines.c nemesis.c policies.c pool.c scenario_break.c scenario_lesson.c
    scenario_live.c scenario_order.c scenario_phases.c scenario_run.c scenario_sim.c scenario_step.c
    scenario_virtual.c scenario_write.c)
room(chaos campaign.c campaign_sum.c chaos_draw.c scenario_shrink.c sim_seed.c sim_verdict.c)
room(classroom classroom.c classroom_script.c course.c)
room(bench bench.c bench_clients.c bench_load.c bench_machine.c bench_site.c)
room(impact assumptions.c branches.c card.c confirm.c call_outcomes.c description.c figures.c findings.c fold.c
    impact_files.c impact_json.c impact_page.c impact_text.c loss.c model.c phrase.c play.c progress.c redesign.c
    links.c loss_entries.c loss_links.c sheet.c study.c symmetry.c wiring_svg.c baseline.c doubt.c flaws.c
    headline.c pauses.c questions.c rounds.c short_names.c)
foreach(file impact_prose.html impact_summary.css impact_cards.css impact_media.css)
    string(MAKE_C_IDENTIFIER ${file} symbol)
    rehome_embed(embedded ${symbol} impact/${file})
    list(APPEND impact ${embedded})
endforeach()
room(command aftermath.c call_log.c call_records.c command_bench.c command_chaos.c command_check.c command_degrade.c command_drive.c command_events.c
    command_explain.c command_faults.c command_impact.c command_kill.c command_look.c command_open.c
    command_partition.c command_pcap.c command_raft.c command_runs.c pg_switch.c raft_rescue.c
    command_scenario.c command_sim.c command_status.c command_tcd.c command_topology.c command_traffic.c command_up.c
    command_wait.c command_watch.c condition.c degrading.c explain.c main.c run_replay.c status_json.c topology_import.c
    course_file.c own_programs.c phone_account.c verdicts.c)

rehome_program(rehome
    SOURCES ${terminal} ${host} ${site} ${softphone} ${operator} ${state} ${breaking} ${query} ${running} ${scenario}
        ${verdict} ${runner} ${chaos} ${classroom} ${bench} ${impact} ${command}
    USES base proto runtime_raft runtime config check figures recording page live sim fault shell
    PACKAGES archive z cyaml yaml jansson smartcols sqlite3 uv)

# The command once more, with probe calls in every simulation (tests/truth). Only its test builds it.
# The sources of an image or a package have no tests.
if(EXISTS ${PROJECT_SOURCE_DIR}/tests/truth)
    add_executable(rehome-probed EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/truth/probe_calls.c)
    rehome_compile(rehome-probed 8)
    target_link_libraries(rehome-probed PRIVATE $<TARGET_OBJECTS:rehome_program_rehome>
        $<TARGET_PROPERTY:rehome_program_rehome,LINK_LIBRARIES>)
    add_dependencies(rehome-probed rehome_program_rehome)
    foreach(function new run reach inject heal history)
        target_link_options(rehome-probed PRIVATE LINKER:--wrap=sim_world_${function})
    endforeach()

    # The simulation's SIP phones on real sockets, for tests/chaos/sip and tests/soak/run.
    add_executable(sip-phones EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/chaos/sip_phones.c)
    rehome_compile(sip-phones 8)
    rehome_link(sip-phones 8 USES base proto config runtime sim PACKAGES uv)

    # A week in virtual time, for tests/soak/week. It links the command's objects, except its subcommands.
    set(soak ${PROJECT_SOURCE_DIR}/tests/soak)
    add_executable(week EXCLUDE_FROM_ALL ${soak}/week.c ${soak}/week_gauges.c ${soak}/week_limits.c)
    rehome_compile(week 8)
    target_link_libraries(week PRIVATE "$<FILTER:$<TARGET_OBJECTS:rehome_program_rehome>,EXCLUDE,/command/>"
        $<TARGET_PROPERTY:rehome_program_rehome,LINK_LIBRARIES>)
    add_dependencies(week rehome_program_rehome)
endif()

rehome_test(backup USES base proto PACKAGES jansson SOURCES state/backup.c)
rehome_test(loopback USES base proto SOURCES host/loopback.c)
rehome_test(explain USES fault page recording runtime config PACKAGES sqlite3 cyaml yaml
    SOURCES command/explain.c terminal/columns.c scenario/promised.c host/delivered.c scenario/scenario_entries.c scenario/scenario_file.c scenario/scenario_needs.c
    scenario/scenario_site.c scenario/scenario_steps.c)
rehome_test(run_time USES recording SOURCES query/run_time.c)
rehome_test(manual USES check fault config PACKAGES cyaml yaml
    SOURCES scenario/scenario_entries.c scenario/scenario_file.c scenario/scenario_needs.c scenario/scenario_site.c
    scenario/scenario_steps.c ${PROJECT_SOURCE_DIR}/tests/unit/support/manual.c)
rehome_test(topology_new TIMEOUT 300 USES config SOURCES site/site_file.c site/site_model.c site/topology_new.c site/topology_text.c)
rehome_test(branches USES base SOURCES impact/branches.c impact/links.c)
rehome_test(links USES config SOURCES impact/branches.c impact/links.c impact/loss.c impact/loss_entries.c
    impact/loss_links.c)
rehome_test(topology_places USES config SOURCES site/topology_text.c)
rehome_test(srst TIMEOUT 60 USES sim config figures)
rehome_test(topology_text USES sim config SOURCES site/topology_text.c)
rehome_test(event_text USES base SOURCES query/event_text.c terminal/wrap.c terminal/tick.c)
rehome_test(wrap USES base SOURCES terminal/wrap.c)
rehome_test(spreadsheet PACKAGES jansson SOURCES terminal/spreadsheet.c)
rehome_test(user_output USES base SOURCES host/user_output.c)
rehome_test(frame SOURCES terminal/frame.c)
rehome_test(pool USES base SOURCES runner/pool.c terminal/tick.c)
set(outcome terminal/advice.c terminal/wrap.c terminal/outcome.c)
rehome_test(outcome USES base SOURCES ${outcome})
rehome_test(bundle USES config PACKAGES archive z SOURCES ${outcome} site/bundle.c site/gunzip.c)
rehome_test(cdr USES config PACKAGES archive z SOURCES ${outcome} site/bundle.c site/gunzip.c site/cdr.c site/cdr_calls.c)
rehome_test(assumed USES base PACKAGES jansson SOURCES site/assumed.c)
rehome_bench(cdr USES config PACKAGES archive z SOURCES ${outcome} site/bundle.c site/gunzip.c site/cdr.c site/cdr_calls.c)
rehome_test(merge USES config PACKAGES jansson yaml
    SOURCES site/device_rows.c site/merge.c site/name_index.c site/topology_text.c site/yaml_edit.c)
rehome_test(import TIMEOUT 60 USES config recording runtime PACKAGES archive z jansson yaml
    SOURCES ${outcome} ${site} ${PROJECT_SOURCE_DIR}/tests/unit/support/export_text.c)
rehome_test(advice USES base SOURCES terminal/advice.c)
rehome_test(cut_parts USES base fault SOURCES ${outcome} breaking/cut_parts.c breaking/target.c terminal/tick.c)
rehome_test(ssh_path SOURCES host/ssh_path.c)
rehome_test(story USES base SOURCES query/story.c query/story_words.c)
rehome_test(target USES base SOURCES ${outcome} breaking/target.c terminal/tick.c)
set(on_host USES base proto runtime config recording live fault shell PACKAGES jansson SOURCES ${outcome} terminal/tick.c ${host})
rehome_test(proc ${on_host})
rehome_test(clocks ${on_host})
rehome_test(drift TIMEOUT 120 USES check runtime recording PACKAGES jansson SOURCES host/drift.c ${outcome} ${PROJECT_SOURCE_DIR}/tests/unit/support/good_run.c)
rehome_test(backend_ssh ${on_host})
if(BUILD_TESTING)
    target_link_options(test_backend_ssh PRIVATE -Wl,--wrap=tick_now_us)
endif()
rehome_test(tail ${on_host} operator/tail.c)
rehome_test(break TIMEOUT 60 ${on_host}
    breaking/break.c breaking/degrade.c breaking/injection.c breaking/faults.c operator/operator.c breaking/fault_log.c
    operator/membership.c operator/survey.c breaking/ended.c USES check)
rehome_test(call_traffic ${on_host} operator/call_traffic.c operator/operator.c operator/survey.c breaking/faults.c breaking/ended.c USES check)
set(on_scenario USES base proto runtime_raft runtime config check recording live sim fault PACKAGES archive z cyaml yaml jansson smartcols sqlite3 uv
    SOURCES ${terminal} ${host} ${site} ${operator} ${state} ${breaking} ${query} ${running} ${scenario} ${verdict} ${runner}
    ${chaos})
rehome_test(sim_seeds TIMEOUT 1200 ${on_scenario})
set(damage cut_run.c damage.c damage_agents.c damage_control.c damage_homes.c damage_records.c damage_registry.c drawn_run.c)
list(TRANSFORM damage PREPEND ${PROJECT_SOURCE_DIR}/tests/unit/control/)
rehome_test(damage TIMEOUT 1200 ${on_scenario} ${damage})
rehome_test(pieces TIMEOUT 1200 ${on_scenario} ${damage})
rehome_test(trim TIMEOUT 1200 ${on_scenario} ${damage})
rehome_test(trimmed USES base recording PACKAGES jansson sqlite3)
rehome_test(scenario_step ${on_scenario})
if(REHOME_PLANTS)
    rehome_test(plants TIMEOUT 1200 ${on_scenario})
endif()
rehome_test(condition USES recording SOURCES ${outcome} command/condition.c)
