rehome_library(terminal
    SOURCES
        advice.c
        columns.c
        frame.c
        option_hint.c
        options.c
        outcome.c
        output.c
        processors.c
        question.c
        screen.c
        spreadsheet.c
        synonym.c
        table.c
        tick.c
        wrap.c
    USES base
    PACKAGES jansson smartcols)

rehome_test(advice USES terminal)
rehome_test(frame USES terminal)
rehome_test(outcome USES terminal)
rehome_test(processors USES terminal)
rehome_test(spreadsheet USES terminal)
rehome_test(wrap USES terminal)
