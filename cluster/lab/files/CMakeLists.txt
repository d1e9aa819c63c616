rehome_library(files
    SOURCES
        bundled_files.c
        out_file.c
    USES runtime terminal)
