rehome_library(serving
    SOURCES
        fetchers.c
        page_server.c
    USES live terminal host)
