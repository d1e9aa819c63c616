#include "cluster/web/live/api.h"

#include "cluster/judge/judgement/recording.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/web/live/api_sim.h"
#include "cluster/web/live/frame_json.h"
#include "cluster/web/live/metrics.h"
#include "cluster/web/live/raft_traffic.h"
#include "cluster/web/page/page_style.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/number.h"
#include "node/runtime/spine.h"

#include <stdlib.h>
#include <string.h>

#define BEARER       "Bearer "
#define PIECE_BYTES  65536    /* the size of one chunk of an event stream */
#define MESSAGES_US  60000000 /* the longest span that one request may ask for */
#define MESSAGES_MAX 5000
#define BEHIND_US    1000000
#define NO_CLUSTER   "this page has no running cluster; after `rehome up`, run `rehome open` again"

struct call {
    struct api *api;
    struct http_request *request;
    struct access_headers visitor;
    struct playback *playback;
    const char *path;
};

static bool admit(const struct call *c, enum access_need need)
{
    const struct access_answer answer = access_admit(c->api->settings, &c->visitor, need);
    if (answer.status != 0) {
        http_refuse(c->request, answer.status, answer.why);
    }
    return answer.status == 0;
}

/* Parse a number into `*value`, which stays unchanged if `text` is NULL. If the text is no number,
 * refuse the request and return false. */
static bool read_number(const struct call *c, const char *text, int64_t *value)
{
    if (text == NULL) {
        return true;
    }

    uint64_t read = 0;
    if (!number_read(text, INT64_MAX / 2, &read)) {
        http_refuse(c->request, 400, "times and numbers of events are whole numbers, not below 0");
        return false;
    }

    *value = (int64_t)read;
    return true;
}

/* -- Texts. -- */

static void write_page(FILE *f, const struct call *)
{
    fputs(api_page, f);
}

static void write_icon(FILE *f, const struct call *)
{
    fputs(api_icon, f);
}

static void write_script(FILE *f, const struct call *)
{
    fwrite(api_script, 1, api_script_size, f);
}

static void write_style(FILE *f, const struct call *)
{
    page_style_rules(f);
}

static void write_metrics(FILE *f, const struct call *c)
{
    metrics_write(f, &c->playback->head.dashboard->site, c->playback->head.at_us);
}

/* -- JSON. -- */

static const char *why_stale(const struct api *api)
{
    if (api->trouble != ERR_OK) {
        return err_text(api->trouble);
    }
    if (api->playback != NULL && api->playback->end_us - api->playback->head.at_us > BEHIND_US) {
        return "the recording is still being read";
    }
    return NULL;
}

static void answer_health(const struct call *c)
{
    const char *why = why_stale(c->api);
    if (why == NULL) {
        http_json(c->request, 200, json_pack("{s:s}", "status", "ok"));
    } else {
        http_json(c->request, 503, json_pack("{s:s}", "status", why));
    }
}

static void answer_session(const struct call *c)
{
    const struct settings *s = c->api->settings;
    const bool simulated = c->api->simulator != NULL;
    const char *cluster = NULL;
    const char *cannot_break = NO_CLUSTER;
    if (c->api->playback != NULL) {
        cluster = simulated ? c->api->simulator->topology->name : s->cluster;
        cannot_break = access_admit(s, &c->visitor, ACCESS_BREAK).why;
    }

    json_t *playing = simulated ? NULL : run_list_playing(&c->api->run_list, s->cluster);
    http_json(c->request, 200,
              json_pack("{s:o, s:b, s:b, s:b, s:o, s:s?, s:b, s:O?, s:O?}", "cluster",
                        json_text_of(cluster), "cuts", s->cuts || simulated, "power",
                        s->power || simulated, "machines", s->machines, "power_hints",
                        settings_power_hints(s), "cannot_break", cannot_break, "simulated",
                        simulated, "playing", json_object_get(playing, "words"), "playing_run",
                        json_object_get(playing, "run")));
    json_decref(playing);
}

static void answer_site(const struct call *c)
{
    http_json(c->request, 200, frame_json_run(c->playback));
}

json_t *api_frame(const struct api *api, const struct playback *t, const struct playback_cursor *at)
{
    json_t *frame = frame_json_moment(t, at);
    if (t != api->playback) {
        return frame;
    }

    if (why_stale(api) != NULL) {
        json_object_set_new(frame, "stale", json_string(why_stale(api)));
    }
    if (api->simulator != NULL) {
        json_object_update_new(frame, json_pack("{s:I, s:I}", "revision", (json_int_t)api->revision,
                                                "starts", (json_int_t)api->starts));
    }
    return frame;
}

static void answer_frame(const struct call *c)
{
    const struct playback_cursor *cursor = NULL;
    int64_t at_us = INT64_MAX;
    if (!read_number(c, http_query(c->request, "at_us"), &at_us)) {
        return;
    }

    const enum err err = playback_seek(c->playback, at_us, &cursor);
    if (err == ERR_OK) {
        http_json(c->request, 200, api_frame(c->api, c->playback, cursor));
    } else {
        http_refuse(c->request, 500, err_text(err));
    }
}

static void answer_replication(const struct call *c)
{
    const struct playback *p = c->playback;
    int64_t from_us = playback_begin_us(p), until_us = p->end_us;
    if (read_number(c, http_query(c->request, "from_us"), &from_us) &&
        read_number(c, http_query(c->request, "until_us"), &until_us)) {
        http_json(c->request, 200,
                  timeline_replication(p->timeline, p->config.topology, from_us, until_us,
                                       TIMELINE_SLICES));
    }
}

static void answer_timeline(const struct call *c)
{
    const struct playback *p = c->playback;
    int64_t from_us = playback_begin_us(p), until_us = p->end_us;
    if (read_number(c, http_query(c->request, "from_us"), &from_us) &&
        read_number(c, http_query(c->request, "until_us"), &until_us)) {
        http_json(c->request, 200,
                  timeline_json(p->timeline, p->config.topology, p->config.shown_us, from_us,
                                until_us, TIMELINE_SLICES));
    }
}

static void answer_messages(const struct call *c)
{
    int64_t from_us = -1, until_us = -1;
    if (!read_number(c, http_query(c->request, "from_us"), &from_us) ||
        !read_number(c, http_query(c->request, "until_us"), &until_us)) {
        return;
    }
    if (from_us < 0 || until_us < from_us || until_us - from_us > MESSAGES_US) {
        http_refuse(c->request, 400, "give from_us and until_us, at most a minute apart");
        return;
    }

    json_t *messages = NULL;
    const enum err err = raft_traffic_json(c->playback, from_us, until_us, MESSAGES_MAX, &messages);
    if (err == ERR_OK) {
        http_json(c->request, 200, json_pack("{s:O}", "messages", messages));
    } else {
        http_refuse(c->request, 500, err_text(err));
    }
    json_decref(messages);
}

static enum err previous_stop(struct playback *t, int64_t before_us, enum dashboard_stop stop,
                              int64_t *ret_at_us)
{
    const struct playback_cursor *cursor = NULL;
    TRY(playback_seek(t, before_us - 1, &cursor));

    *ret_at_us =
        cursor->dashboard->stop_us[stop] < before_us ? cursor->dashboard->stop_us[stop] : 0;
    return ERR_OK;
}

static void answer_stop(const struct call *c)
{
    const enum dashboard_stop stop = dashboard_stop_named(http_query(c->request, "kind"));
    int64_t after_us = -1, before_us = -1, at_us = 0;
    if (!read_number(c, http_query(c->request, "after_us"), &after_us) ||
        !read_number(c, http_query(c->request, "before_us"), &before_us)) {
        return;
    }
    if (stop == DASHBOARD_STOPS || (after_us < 0) == (before_us < 0)) {
        http_refuse(c->request, 400,
                    "give a kind (message, event or election), and after_us or before_us");
        return;
    }

    const enum err err = after_us >= 0 ? playback_next(c->playback, after_us, stop, &at_us)
                                       : previous_stop(c->playback, before_us, stop, &at_us);
    if (err != ERR_OK) {
        http_refuse(c->request, 500, err_text(err));
    } else {
        http_json(c->request, 200,
                  json_pack("{s:o}", "at_us", at_us != 0 ? json_integer(at_us) : json_null()));
    }
}

static void answer_sim(const struct call *c)
{
    api_sim_answer(c->api, c->request, c->path);
}

static void answer_runs(const struct call *c)
{
    http_json(c->request, 200, run_list_list(&c->api->run_list));
}

static void answer_verdict(const struct call *c)
{
    const char *run = http_query(c->request, "run");
    json_t *verdict = run != NULL ? run_list_verdict(&c->api->run_list, run) : NULL;
    if (json_is_object(verdict)) {
        http_json(c->request, 200, json_incref(verdict));
    } else {
        http_refuse(c->request, 404, "this run has no verdict; `rehome report RUN` judges it");
    }
    json_decref(verdict);
}

static void answer_report(const struct call *c)
{
    char path[PATH_MAX];
    const char *run = http_query(c->request, "run");
    if (run == NULL || !run_list_path(&c->api->run_list, run, RECORDING_REPORT, path) ||
        !http_report(c->request, path)) {
        http_refuse(c->request, 404, "this run has no report; `rehome report RUN` writes one");
    }
}

/* The commands know the run that `rehome open FOLDER` shows only by its folder. */
static void name_given_run(const struct run_list *runs, json_t *words)
{
    for (size_t i = 1; runs->given != NULL && i < json_array_size(words); i++) {
        if (strcmp(json_string_value(json_array_get(words, i - 1)), "--run") == 0 &&
            strcmp(json_string_value(json_array_get(words, i)), RUN_LIST_GIVEN) == 0) {
            json_array_set_new(words, i, json_string_nocheck(runs->given));
        }
    }
}

static void refuse_command(const struct call *c, const json_t *words)
{
    char forms[ACCESS_FORMS_LEN], text[2 * ACCESS_FORMS_LEN];
    access_forms(words, forms);
    snprintf(text, sizeof text, "this is not a command that the page may run; %s%s",
             forms[0] != '\0' ? "send " : "docs/reference/live.md lists them", forms);
    http_refuse(c->request, 400, text);
}

static void answer_command(const struct call *c)
{
    json_t *words = json_loads(http_body(c->request), 0, NULL);
    const struct access_command *command = access_command(words);
    if (command == NULL) {
        refuse_command(c, words);
    } else if (command->of_cluster && (c->api->playback == NULL || c->api->simulator != NULL)) {
        http_refuse(c->request, 404, NO_CLUSTER);
    } else if (admit(c, command->need)) {
        name_given_run(&c->api->run_list, words);
        jobs_run(&c->api->jobs, c->request, command, words);
    }
    json_decref(words);
}

/* -- Streams. -- */

static bool next_frame(void *context, int64_t *position, FILE *out)
{
    const struct api *api = context;
    const int64_t latest = api->simulator != NULL ? api->revision : api->playback->end_us;
    if (*position != latest) {
        json_t *frame = api_frame(api, api->playback, &api->playback->head);
        *position = latest;
        fputs("retry: 500\ndata: ", out);
        json_dumpf(frame, out, JSON_COMPACT);
        fputs("\n\n", out);
        json_decref(frame);
    }
    return true;
}

struct piece {
    const struct topology *topology;
    int64_t id;
    FILE *out;
};

static bool add_event(void *context, int64_t id, const struct event *e)
{
    struct piece *p = context;
    char line[SPINE_LINE_MAX];
    const size_t length = spine_format(p->topology, e, line);
    fprintf(p->out, "id: %lld\ndata: %.*s\n", (long long)id, (int)length, line);
    p->id = id;
    return ftell(p->out) < PIECE_BYTES;
}

static bool next_events(void *context, int64_t *position, FILE *out)
{
    const struct api *api = context;
    struct piece piece = {api->playback->config.topology, *position, out};
    const enum err err = playback_events(api->playback, *position, add_event, &piece);
    *position = piece.id;
    return err == ERR_OK;
}

static void answer_frames(const struct call *c)
{
    http_stream(c->request, next_frame, 0);
}

static void answer_events(const struct call *c)
{
    int64_t after = c->playback->head.id;
    if (!read_number(c, http_query(c->request, "after"), &after) ||
        !read_number(c, http_header(c->request, "Last-Event-ID"), &after)) {
        return;
    }

    if (after > playback_query(c->playback->config.file, "SELECT max(id) FROM event", 0)) {
        http_refuse(c->request, 410, "this recording has no such event; begin again with after=0");
    } else {
        http_stream(c->request, next_events, after);
    }
}

/* -- Routes. -- */

enum subject { OF_NOTHING, OF_CLUSTER, OF_CURRENT_CLUSTER, OF_CLUSTER_OR_RUN };

static const struct api_route {
    const char *method, *path;
    enum access_need need;
    enum subject subject;
    void (*answer)(const struct call *c);
    void (*write)(FILE *f, const struct call *c); /* writes the body if `answer` is NULL */
    const char *type;
} routes[] = {
    {"GET", "/", ACCESS_NOTHING, OF_NOTHING, NULL, write_page, "text/html; charset=utf-8"},
    {"GET", "/icon.svg", ACCESS_NOTHING, OF_NOTHING, NULL, write_icon, "image/svg+xml"},
    {"GET", "/live.js", ACCESS_NOTHING, OF_NOTHING, NULL, write_script, "text/javascript"},
    {"GET", "/style.css", ACCESS_NOTHING, OF_NOTHING, NULL, write_style, "text/css"},
    {"GET", "/healthz", ACCESS_NOTHING, OF_NOTHING, answer_health, NULL, NULL},
    {"GET", "/metrics", ACCESS_METRICS, OF_CURRENT_CLUSTER, NULL, write_metrics,
     "text/plain; version=0.0.4"},
    {"GET", "/api/v1/session", ACCESS_READ, OF_NOTHING, answer_session, NULL, NULL},
    {"GET", "/api/v1/site", ACCESS_READ, OF_CLUSTER_OR_RUN, answer_site, NULL, NULL},
    {"GET", "/api/v1/frame", ACCESS_READ, OF_CLUSTER_OR_RUN, answer_frame, NULL, NULL},
    {"GET", "/api/v1/course", ACCESS_READ, OF_CLUSTER_OR_RUN, answer_timeline, NULL, NULL},
    {"GET", "/api/v1/replication", ACCESS_READ, OF_CLUSTER_OR_RUN, answer_replication, NULL, NULL},
    {"GET", "/api/v1/messages", ACCESS_READ, OF_CLUSTER_OR_RUN, answer_messages, NULL, NULL},
    {"GET", "/api/v1/stop", ACCESS_READ, OF_CLUSTER_OR_RUN, answer_stop, NULL, NULL},
    {"GET", "/api/v1/sim", ACCESS_READ, OF_NOTHING, answer_sim, NULL, NULL},
    {"GET", "/api/v1/sim/review", ACCESS_READ, OF_NOTHING, answer_sim, NULL, NULL},
    {"POST", "/api/v1/sim/run", ACCESS_BREAK, OF_NOTHING, answer_sim, NULL, NULL},
    {"POST", "/api/v1/sim/act", ACCESS_BREAK, OF_NOTHING, answer_sim, NULL, NULL},
    {"POST", "/api/v1/sim/open", ACCESS_BREAK, OF_NOTHING, answer_sim, NULL, NULL},
    {"POST", "/api/v1/sim/save", ACCESS_BREAK, OF_NOTHING, answer_sim, NULL, NULL},
    {"GET", "/api/v1/frames", ACCESS_READ, OF_CLUSTER, answer_frames, NULL, NULL},
    {"GET", "/api/v1/events", ACCESS_READ, OF_CLUSTER, answer_events, NULL, NULL},
    {"GET", "/api/v1/runs", ACCESS_READ, OF_NOTHING, answer_runs, NULL, NULL},
    {"GET", "/api/v1/verdict", ACCESS_READ, OF_NOTHING, answer_verdict, NULL, NULL},
    {"GET", "/api/v1/report", ACCESS_READ, OF_NOTHING, answer_report, NULL, NULL},
    {"POST", "/api/v1/commands", ACCESS_READ, OF_NOTHING, answer_command, NULL, NULL},
};

/* Select the playback that the request is about. If there is none, refuse the request and return
 * false. */
static bool find_subject(struct call *c, enum subject subject)
{
    const char *run = http_query(c->request, "run");
    c->playback = c->api->playback;
    enum err err = ERR_OK;
    if (run != NULL && subject == OF_CLUSTER_OR_RUN) {
        err = run_list_playback(&c->api->run_list, run, &c->playback);
    }

    if (err == ERR_UNKNOWN) {
        http_refuse(c->request, 404, "there is no such run");
    } else if (err != ERR_OK) {
        http_refuse(c->request, 500, "this run cannot be read; `rehome check RUN` says why");
    } else if (run != NULL && subject != OF_CLUSTER_OR_RUN) {
        http_refuse(c->request, 400,
                    "only the running cluster has this; for a run, use `rehome events --run`");
    } else if (c->playback == NULL) {
        http_refuse(c->request, 404, NO_CLUSTER);
    } else if (subject == OF_CURRENT_CLUSTER && why_stale(c->api) != NULL) {
        http_refuse(c->request, 503, why_stale(c->api));
    } else {
        return true;
    }
    return false;
}

static void answer_text(const struct call *c, const struct api_route *route)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = open_memstream(&text, &length);
    memory_need(f != NULL);

    route->write(f, c);
    fclose(f);

    http_answer(c->request, 200, route->type, text, length);
    free(text);
}

/* Links and EventSource cannot send a header, so a GET may have the token in its query. */
static const char *token_of(const struct http_request *r, const char *method)
{
    const char *header = http_header(r, "Authorization");
    if (header != NULL && strncmp(header, BEARER, strlen(BEARER)) == 0) {
        return header + strlen(BEARER);
    }
    if (strcmp(method, "GET") != 0) {
        return NULL;
    }
    return http_query(r, "token");
}

void api_answer(void *context, struct http_request *r, const char *method, const char *path)
{
    struct call c = {context,
                     r,
                     {http_header(r, "Host"), http_header(r, "Origin"),
                      http_header(r, "Sec-Fetch-Site"), token_of(r, method)},
                     NULL,
                     path};

    const struct api_route *route = routes;
    const struct api_route *end = routes + sizeof routes / sizeof routes[0];
    while (route < end && strcmp(route->path, path) != 0) {
        route++;
    }

    if (route == end) {
        http_refuse(r, 404, "there is no such address; docs/reference/live.md lists them");
    } else if (strcmp(strcmp(method, "HEAD") == 0 ? "GET" : method, route->method) != 0) {
        http_refuse(r, 405, "this address takes another method");
    } else if (!admit(&c, route->need) ||
               (route->subject != OF_NOTHING && !find_subject(&c, route->subject))) {
        return;
    } else if (route->answer != NULL) {
        route->answer(&c);
    } else {
        answer_text(&c, route);
    }
}
