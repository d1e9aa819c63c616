# Generate glossary.c from docs/glossary.md, whose table rows are "| word, word | meaning |".
set(glossary ${PROJECT_SOURCE_DIR}/docs/glossary.md)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${glossary})
file(STRINGS ${glossary} rows ENCODING UTF-8 REGEX "^\\| [^-].* \\| .* \\|$")
foreach(row IN LISTS rows)
    string(REGEX REPLACE "^\\| (.*) \\| .* \\|$" "\\1" words "${row}")
    string(REGEX REPLACE "^\\| .* \\| (.*) \\|$" "\\1" meaning "${row}")
    string(REGEX REPLACE "[*`]" "" meaning "${meaning}")
    string(REPLACE "\"" "\\\"" meaning "${meaning}")
    string(REPLACE ", " ";" words "${words}")
    foreach(word IN LISTS words)
        if(NOT word STREQUAL "word")
            string(APPEND glossary_rows "    {\"${word}\", \"${meaning}\"},\n")
        endif()
    endforeach()
endforeach()
set(glossary_source ${CMAKE_CURRENT_BINARY_DIR}/glossary.c)
file(CONFIGURE OUTPUT ${glossary_source} @ONLY CONTENT "#include \"cluster/recording/glossary.h\"
#include <stddef.h>
const struct glossary_row glossary_rows[] = {
${glossary_rows}    {NULL, NULL}};
")

rehome_embed(style_source page_style_css page_style.css)
rehome_embed(fragments_source page_fragments_html page_fragments.html)

rehome_library(recording FLOOR 5
    SOURCES
        against.c
        bands.c
        chart.c
        jepsen.c
        json_text.c
        judged.c
        save.c
        line.c
        outside.c
        lives.c
        load.c
        page.c
        page_style.c
        plot.c
        promises.c
        recording.c
        replay.c
        replay_legs.c
        run_figures.c
        replay_registry.c
        report.c
        report_faults.c
        run_clock.c
        runfile.c
        scene.c
        summary.c
        wiring.c
        ${fragments_source}
        ${glossary_source}
        ${style_source}
    USES base proto database check figures
    PACKAGES sqlite3 jansson)

set(good_run ${PROJECT_SOURCE_DIR}/tests/unit/good_run.c ${PROJECT_SOURCE_DIR}/tests/unit/good_files.c)
rehome_test(line USES recording SOURCES ${good_run})
rehome_test(runfile USES recording SOURCES ${good_run})
rehome_test(outside USES recording SOURCES ${good_run})
rehome_test(lives USES recording SOURCES ${good_run})
rehome_test(report USES recording SOURCES ${good_run})
rehome_test(replay USES recording SOURCES ${PROJECT_SOURCE_DIR}/tests/unit/good_run.c)
rehome_test(scene USES recording config PACKAGES cyaml yaml)
