foreach(file impact_prose.html impact_summary.css impact_cards.css impact_media.css)
    string(MAKE_C_IDENTIFIER ${file} symbol)
    rehome_embed(source ${symbol} ${file})
    list(APPEND embedded ${source})
endforeach()

rehome_library(impact
    SOURCES
        assumptions.c
        baseline.c
        branches.c
        call_outcomes.c
        card.c
        confirm.c
        description.c
        guess_doubt.c
        loss_cost.c
        design_findings.c
        flaws.c
        loss_groups.c
        headline.c
        impact_files.c
        impact_json.c
        impact_page.c
        impact_text.c
        links.c
        loss.c
        loss_entries.c
        loss_links.c
        model.c
        pauses.c
        phrase.c
        play.c
        progress.c
        questions.c
        redesign.c
        rounds.c
        summary_sheet.c
        short_names.c
        study.c
        symmetry.c
        wiring_svg.c
        ${embedded}
    USES runner query)
target_compile_definitions(rehome_impact PRIVATE REHOME_VERSION="${PROJECT_VERSION}")

rehome_test(branches USES impact)
rehome_test(links USES impact)
