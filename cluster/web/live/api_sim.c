#include "cluster/web/live/api_sim.h"

#include "cluster/judge/text/json_text.h"
#include "node/base/minmax.h"
#include "node/base/number.h"

#include <stdio.h>
#include <string.h>

/* Read all that the simulator has written. */
static void catch_up(struct api *api)
{
    const int64_t now_us = api->simulator->now_us;
    do {
        api->trouble = playback_read(api->playback, now_us);
    } while (api->trouble == ERR_OK && api->playback->head.at_us < now_us);
    api->revision++;
}

void api_sim_begin(struct api *api)
{
    playback_init(api->playback, &(struct playback_config){.file = api->simulator->file,
                                                           .topology = api->simulator->topology,
                                                           .memory = PLAYBACK_MEMORY});
    api->starts++;
    catch_up(api);
}

static bool refuse(struct simulator *s, const char *why)
{
    snprintf(s->why, sizeof s->why, "%s", why);
    return false;
}

/* -1 if the key is missing, or is no time. */
static int64_t time_of(const json_t *body, const char *key)
{
    const json_t *value = json_object_get(body, key);
    return json_is_integer(value) ? json_integer_value(value) : -1;
}

struct search {
    struct dashboard *dashboard;
    enum dashboard_stop stop;
    int64_t after_us;
};

static bool is_stop(void *context, const struct event *e)
{
    const struct search *s = context;
    dashboard_take(s->dashboard, e);
    return s->dashboard->stop_us[s->stop] > s->after_us;
}

/* The search reads the events with a dashboard of its own, so that the simulation stops exactly
 * there. If it ran further, the user's next action would have to replay it from its start. */
static bool run_to_stop(struct api *api, enum dashboard_stop stop, json_t *answer)
{
    struct simulator *s = api->simulator;
    struct search search = {dashboard_new(s->topology), stop, s->now_us};
    dashboard_copy(search.dashboard, api->playback->head.dashboard);

    const bool ran = s->run(s, s->now_us + API_SIM_SEARCH_US, is_stop, &search);
    json_object_set_new(answer, "found",
                        json_boolean(search.dashboard->stop_us[stop] > search.after_us));

    dashboard_free(&search.dashboard);
    return ran;
}

static bool run(struct api *api, const json_t *body, json_t *answer)
{
    struct simulator *s = api->simulator;
    const enum dashboard_stop stop =
        dashboard_stop_named(json_string_value(json_object_get(body, "to")));

    if (stop != DASHBOARD_STOPS) {
        return run_to_stop(api, stop, answer);
    }
    if (time_of(body, "until_us") < 0) {
        return refuse(s, "give until_us, or `to`: message, event or election");
    }
    return s->run(s, time_of(body, "until_us"), NULL, NULL);
}

static bool act(struct api *api, const json_t *body)
{
    struct simulator *s = api->simulator;
    const int64_t after_us = time_of(body, "after_us");
    const json_t *step = json_object_get(body, "action");
    if (after_us < 0 || after_us > s->now_us || !json_is_object(step)) {
        return refuse(s,
                      "give an action, and as after_us a moment that the simulation has reached");
    }

    if (!s->act(s, after_us, step)) {
        return false;
    }
    return playback_rewind(api->playback, after_us) == ERR_OK ||
           refuse(s, "the events cannot be read");
}

static bool open_lesson(struct api *api, const json_t *body)
{
    if (!api->simulator->open(api->simulator, json_text_at(body, "lesson"),
                              json_text_at(body, "bug"))) {
        return false;
    }

    playback_deinit(api->playback);
    api_sim_begin(api);
    return true;
}

static bool save(struct api *api, json_t *answer)
{
    json_t *saved = api->simulator->save(api->simulator);
    return saved != NULL && json_object_update_new(answer, saved) == 0;
}

static bool obey(struct api *api, const char *order, const json_t *body, json_t *answer)
{
    if (strcmp(order, "run") == 0) {
        return run(api, body, answer);
    }
    if (strcmp(order, "act") == 0) {
        return act(api, body);
    }
    if (strcmp(order, "open") == 0) {
        return open_lesson(api, body);
    }
    return save(api, answer);
}

static void answer_review(struct simulator *s, struct http_request *r)
{
    const char *text = http_query(r, "at_us");
    uint64_t at_us = (uint64_t)s->now_us;
    if (text != NULL && !number_read(text, INT64_MAX, &at_us)) {
        http_refuse(r, 400, "at_us is a whole number, not below 0");
        return;
    }

    json_t *review = s->review(s, min((int64_t)at_us, s->now_us));
    if (review != NULL) {
        http_json(r, 200, review);
    } else {
        http_refuse(r, 400, s->why);
    }
}

void api_sim_answer(struct api *api, struct http_request *r, const char *path)
{
    const char *order = strrchr(path, '/') + 1;
    if (api->simulator == NULL) {
        http_refuse(r, 404, "this page has no simulation; `rehome open --sim` serves one");
        return;
    }
    if (strcmp(order, "sim") == 0) {
        http_json(r, 200, api->simulator->describe(api->simulator));
        return;
    }
    if (strcmp(order, "review") == 0) {
        answer_review(api->simulator, r);
        return;
    }

    json_t *body = json_loads(http_body(r), 0, NULL);
    json_t *answer = json_object();
    if (obey(api, order, body, answer)) {
        catch_up(api);
        json_object_set_new(answer, "frame", api_frame(api, api->playback, &api->playback->head));
        http_json(r, 200, json_incref(answer));
    } else {
        http_refuse(r, 400, api->simulator->why);
    }

    json_decref(answer);
    json_decref(body);
}
