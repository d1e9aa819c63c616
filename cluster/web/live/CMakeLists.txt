# web/make builds live.js from web/. It is committed, so that the rest builds without Node.
rehome_embed(script_source api_script live.js)
rehome_embed(page_source api_page index.html)
rehome_embed(icon_source api_icon icon.svg)

rehome_library(live
    SOURCES access.c api.c api_sim.c budget_watch.c dashboard.c frame_json.c http.c jobs.c json_patch.c live.c metrics.c news.c playback.c
        raft_message.c raft_traffic.c raft_view.c raft_words.c replay_file.c run_list.c settings.c timeline.c
        ${script_source} ${page_source} ${icon_source}
    USES base proto check database figures page text status store reader pieces judgement runtime config
    PACKAGES jansson microhttpd sodium sqlite3 uv z)

rehome_test(dashboard USES live)
rehome_test(playback USES live SLOW .)
