rehome_library(database LAYER 2
    SOURCES
        database.c
    USES base
    PACKAGES sqlite3)

rehome_test(database USES database)
