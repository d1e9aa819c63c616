# web/make builds live.js from web/. It is committed, so that the rest builds without Node.
rehome_embed(script_source api_script live.js)
rehome_embed(page_source api_page index.html)
rehome_embed(icon_source api_icon icon.svg)

rehome_library(live FLOOR 7
    SOURCES api.c dashboard.c timeline.c frame_json.c access.c http.c jobs.c live.c metrics.c news.c raft_words.c settings.c run_list.c playback.c
        ${script_source} ${page_source} ${icon_source}
    USES base check database figures page recording runtime config
    PACKAGES jansson microhttpd sqlite3 uv)

rehome_test(dashboard USES live)
rehome_test(playback USES live)
