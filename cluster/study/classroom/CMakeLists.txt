rehome_library(classroom LAYER 16
    SOURCES
        classroom.c
        classroom_script.c
        course.c
    USES runner)
