rehome_library(database PURE
    SOURCES
        database.c
    USES base
    PACKAGES sqlite3)

rehome_test(database USES database)
