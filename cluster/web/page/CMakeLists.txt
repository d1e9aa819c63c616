# Generate glossary.c from the lists of terms, whose table rows are "| word, word | meaning |".
foreach(page docs/glossary.md docs/reference/terms.md docs/development/words.md)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${page})
    file(STRINGS ${PROJECT_SOURCE_DIR}/${page} page_rows ENCODING UTF-8 REGEX "^\\| [^-].* \\| .* \\|$")
    list(APPEND rows "${page_rows}")
endforeach()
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
file(CONFIGURE OUTPUT ${glossary_source} @ONLY CONTENT "#include \"cluster/web/page/glossary.h\"
#include <stddef.h>
const struct glossary_row glossary_rows[] = {
${glossary_rows}    {NULL, NULL}};
")

rehome_embed(style_source page_style_css page_style.css)
rehome_embed(lanes_source lanes_css lanes.css)
rehome_embed(fragments_source page_fragments_html page_fragments.html)

rehome_library(page
    SOURCES
        comparison.c
        bands.c
        chart.c
        lanes.c
        legend.c
        page.c
        page_style.c
        plot.c
        recording_judge.c
        report.c
        report_anatomy.c
        report_ending.c report_faults.c report_sip.c
        report_clients.c
        report_programs.c
        report_replication.c
        report_requests.c
        report_tiles.c
        wiring.c
        ${fragments_source}
        ${glossary_source}
        ${lanes_source}
        ${style_source}
    USES base proto check figures text store judgement
    PACKAGES jansson)
target_link_libraries(rehome_page PUBLIC m)

rehome_test(report USES good_report)
rehome_test(report_here USES good_report)
rehome_test(report_reasons USES good_report)

set_source_files_properties(recording_judge.c PROPERTIES COMPILE_DEFINITIONS REHOME_VERSION="${PROJECT_VERSION}")
