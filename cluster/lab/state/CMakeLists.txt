rehome_library(state
    SOURCES
        backup.c
        state_copy.c
        stored_state.c
        stored_backup.c
        stored_changes.c
        stored_commit.c
        stored_copy.c
        stored_edit.c
        stored_logs.c
        stored_raft.c
        stored_records.c
        stored_undo.c
    USES host registry)

rehome_test(backup USES state)
