rehome_library(program
    SOURCES
        descendants.c
        user_output.c
        user_program.c
    USES text store terminal fault host)

rehome_test(user_output USES program)
