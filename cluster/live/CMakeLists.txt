# live.js is built from web/ by web/make, and kept in the tree, so that nobody needs Node to build the rest.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS live.js)
file(READ live.js script HEX)
string(REGEX REPLACE "(..)" "0x\\1," script "${script}")
set(script_source ${CMAKE_CURRENT_BINARY_DIR}/api_script.c)
file(CONFIGURE OUTPUT ${script_source} @ONLY CONTENT "#include \"cluster/live/api.h\"
const unsigned char api_script[] = {${script}};
const size_t api_script_size = sizeof api_script;
")

rehome_library(live FLOOR 6
    SOURCES api.c dashboard.c timeline.c frame_json.c access.c http.c jobs.c live.c metrics.c news.c raft_words.c settings.c run_list.c playback.c
        ${script_source}
    USES base check database figures recording runtime runtime_topology
    PACKAGES jansson microhttpd sqlite3 uv)

rehome_test(dashboard USES live)
rehome_test(playback USES live)
