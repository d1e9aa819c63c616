rehome_library(query LAYER 12
    SOURCES
        browse.c
        event_text.c
        look.c
        look_outage.c
        raft_log.c
        raft_show.c
        raft_trace.c
        recorded_run.c
        run_time.c
        story.c
        story_words.c
        watch_screen.c
    USES breaking)
