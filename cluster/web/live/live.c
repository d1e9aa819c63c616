#include "cluster/web/live/live.h"

#include "cluster/judge/store/trimmed.h"
#include "cluster/web/live/api_sim.h"
#include "cluster/web/live/budget_watch.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/runtime/os/loop.h"

#include <stdio.h>
#include <stdlib.h>

#define WATCHED_MS 40
#define IDLE_MS    250
#define REPEAT_MS  500 /* a paused simulation repeats its frame, or pages would give it up */

struct live {
    struct live_config config;
    struct api api;
    struct http *http;
    struct playback playback;
    uv_timer_t timer;
    uint64_t followed_ms, repeated_ms;
    unsigned streams;
    int64_t trims;              /* the last trim that the playback knows of */
    int64_t cut_us;             /* where that ended; 0: not in this life */
    bool began_amid_trim;       /* the file may have lacked rows, with none carried for them yet */
    struct budget_watch *watch; /* NULL: the recorder has it */
};

/* For a cluster on other machines the page lags behind the clock, so that it applies the events of
 * all machines in their true order. */
static int64_t present_us(const struct live *l)
{
    if (l->config.fetched_until_us == NULL) {
        return loop_now().us;
    }

    /* The time must always advance, because a stream sends a frame only when it does. */
    const int64_t fetched_us = l->config.fetched_until_us(l->streams > 0);
    return max(fetched_us, l->playback.end_us + 1);
}

static void keep_last_row(struct runfile *file, int64_t began_us, int64_t id)
{
    char text[RUNFILE_META_LEN];
    snprintf(text, sizeof text, "%lld %lld", (long long)began_us, (long long)id);
    err_ignore(runfile_meta_set(file, RUNFILE_META_LIFE, text), "then no row can be added, either");
}

/* The id of the last event from before the cluster's start at `began_us`, stored on first use.
 * Timestamps cannot separate the starts, because the monotonic clock restarts at each boot. */
static int64_t last_row_before(struct runfile *file, int64_t began_us)
{
    char text[RUNFILE_META_LEN], *rest = NULL;
    if (strtoll(runfile_meta(file, RUNFILE_META_LIFE, text), &rest, 10) == began_us) {
        return strtoll(rest, NULL, 10);
    }

    const int64_t id = playback_query(file, "SELECT max(id) FROM event", 0);
    keep_last_row(file, began_us, id);
    return id;
}

static void find_cut(struct live *l)
{
    struct trimmed *t = NULL;
    err_ignore(trimmed_of_run(l->config.file, l->config.settings.began_us, &t),
               "the page then begins with the start of the cluster");

    err_ignore(trimmed_followed(l->config.file, &l->trims), "follow_trims asks again");
    l->cut_us = t != NULL ? t->cut_us : 0;
    trimmed_free(&t);
}

/* After a cut in this life, no row is of an earlier one, and the carried events have ids up to
 * 0. */
static void begin_playback(struct live *l)
{
    const int64_t began_us = l->config.settings.began_us;
    const int64_t after_id = l->cut_us != 0 ? INT64_MIN : last_row_before(l->config.file, began_us);

    playback_init(&l->playback, &(struct playback_config){l->config.file, l->config.topology,
                                                          began_us, after_id, PLAYBACK_MEMORY, 0});
    l->playback.end_us = present_us(l);
}

/* The head goes on undisturbed by a trim, unless its rows were deleted or got new ids. */
static void follow_trims(struct live *l)
{
    const int64_t known = l->trims;
    int64_t followed = 0, read_anew = 0;
    if (trimmed_followed(l->config.file, &followed) == ERR_OK && followed != known &&
        trimmed_read_anew(l->config.file, &read_anew) == ERR_OK) {
        find_cut(l);

        const bool anew = read_anew > known;
        if (anew) {
            keep_last_row(l->config.file, l->config.settings.began_us, 0);
        }
        if (anew || l->began_amid_trim || l->playback.head.at_us < l->cut_us) {
            l->began_amid_trim = false;
            playback_deinit(&l->playback);
            begin_playback(l);
        }
    }

    playback_forget(&l->playback, l->cut_us);
}

static void on_timer(uv_timer_t *timer)
{
    struct live *l = timer->data;
    struct playback *playback = l->api.playback;
    const bool due = uv_now(timer->loop) - l->followed_ms >= WATCHED_MS;
    bool more = run_list_read(&l->api.run_list);

    if (l->api.simulator != NULL && uv_now(timer->loop) - l->repeated_ms >= REPEAT_MS) {
        l->repeated_ms = uv_now(timer->loop);
        l->api.revision++;
    }

    if (playback != NULL && l->api.simulator == NULL) {
        int64_t end_us = playback->end_us;
        enum err followed = l->api.trouble;
        if (due) {
            end_us = present_us(l);
            followed = trimmed_follow(l->config.file, l->config.topology, l->config.folder);
        }
        follow_trims(l);

        const enum err read = playback_read(playback, end_us);
        l->api.trouble = followed != ERR_OK ? followed : read;
        more = more || (read == ERR_OK && playback->head.at_us < end_us);
    }

    if (due) {
        l->followed_ms = uv_now(timer->loop);
        l->streams = http_wake(l->http);
    }

    const uint64_t pause_ms = l->streams > 0 ? WATCHED_MS : IDLE_MS;
    uv_timer_start(timer, on_timer, more ? 1 : pause_ms, 0);
}

enum err live_begin_life(const char *path, const struct topology *topology, const char *folder,
                         int64_t began_us)
{
    struct runfile *file = NULL;
    TRY(runfile_open(path, topology, &file));

    enum err err = trimmed_follow(file, topology, folder);
    (void)last_row_before(file, began_us);
    runfile_free(&file);
    return err;
}

struct live *live_new(const struct live_config *config)
{
    struct live *l = memory_new(1, sizeof *l);
    const struct settings *s = &l->config.settings;
    l->config = *config;
    l->api = (struct api){.settings = s,
                          .run_list = {.workdir = s->workdir, .given = config->run_folder},
                          .jobs = {.loop = config->loop, .settings = s}};

    char life[24];
    snprintf(life, sizeof life, "%lld", (long long)s->began_us);
    if (setenv("REHOME_HOME", s->workdir, 1) == 0 && setenv(SETTINGS_LIFE, life, 1) == 0) {
        l->http = http_new(config->loop, config->socket, api_answer, &l->api);
    }
    if (l->http == NULL) {
        free(l);
        return NULL;
    }

    if (config->simulator != NULL) {
        l->api.simulator = config->simulator;
        l->api.playback = &l->playback;
        api_sim_begin(&l->api);
    } else if (config->file != NULL) {
        l->began_amid_trim = trimmed_is_ahead(config->file, config->folder);
        find_cut(l);
        begin_playback(l);
        l->api.playback = &l->playback;
    }

    if (config->fetched_until_us != NULL) {
        char folder[2 * SETTINGS_PATH_LEN];
        snprintf(folder, sizeof folder, "%s/..", config->folder);
        l->watch = budget_watch_new(config->loop, folder, config->topology);
    }

    uv_timer_init(config->loop, &l->timer);
    l->timer.data = l;
    uv_timer_start(&l->timer, on_timer, 0, 0);
    return l;
}

static void on_closed(uv_handle_t *handle)
{
    free(handle->data);
}

void live_free(struct live **live)
{
    struct live *l = *live;
    if (l == NULL) {
        return;
    }

    budget_watch_free(&l->watch);
    jobs_end(&l->api.jobs);
    http_free(&l->http);
    run_list_deinit(&l->api.run_list);
    if (l->api.playback != NULL) {
        playback_deinit(&l->playback);
    }
    uv_close((uv_handle_t *)&l->timer, on_closed);
    *live = NULL;
}
