rehome_library(classroom
    SOURCES
        classroom.c
        classroom_review.c
        classroom_script.c
        course.c
    USES runner)
