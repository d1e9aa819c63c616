rehome_library(text
    SOURCES
        json_text.c
        page_time.c
    USES base
    PACKAGES jansson)
