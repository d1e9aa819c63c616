rehome_library(query
    SOURCES
        browse.c
        event_text.c
        cluster_view.c
        cluster_view_events.c
        cluster_view_outage.c
        cluster_view_stories.c
        following.c
        raft_log.c
        raft_show.c
        raft_trace.c
        recorded_log.c recorded_run.c
        run_player.c
        run_time.c
        story.c
        story_words.c
        watch_screen.c
    USES breaking)

rehome_test(event_text USES query)
rehome_test(run_player USES query good_files)
rehome_test(run_time USES query)
rehome_test(story USES query)
