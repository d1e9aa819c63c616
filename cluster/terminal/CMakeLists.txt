rehome_library(terminal LAYER 8
    SOURCES
        advice.c
        columns.c
        frame.c
        options.c
        outcome.c
        output.c
        question.c
        screen.c
        spreadsheet.c
        table.c
        tick.c
        wrap.c
    USES base
    PACKAGES jansson smartcols)
