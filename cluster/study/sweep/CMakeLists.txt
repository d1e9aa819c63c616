rehome_embed(prose_source sweep_prose_html sweep_prose.html)
rehome_embed(style_source sweep_style_css sweep_style.css)

rehome_library(sweep
    SOURCES
        against.c
        against_page.c
        against_text.c
        experiment.c
        formula.c
        graph.c
        measure.c
        setting.c
        sweep.c
        sweep_charts.c
        sweep_data.c
        sweep_doubts.c
        sweep_folder.c
        sweep_frame.c
        sweep_kept.c
        sweep_labels.c
        sweep_page.c
        sweep_stored.c
        sweep_sum.c
        sweep_text.c
        sweep_trials.c
        variant.c
        ${prose_source}
        ${style_source}
    USES runner)
target_link_libraries(rehome_sweep PUBLIC m)
