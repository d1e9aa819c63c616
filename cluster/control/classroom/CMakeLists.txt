rehome_library(classroom FLOOR 16
    SOURCES
        classroom.c
        classroom_script.c
        course.c
    USES runner)
