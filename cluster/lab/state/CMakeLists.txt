rehome_library(state
    SOURCES
        backup.c
        kept.c
        kept_backup.c
        kept_changes.c
        kept_commit.c
        kept_edit.c
        kept_logs.c
        kept_raft.c
        kept_records.c
        kept_undo.c
    USES host registry)

rehome_test(backup USES state)
