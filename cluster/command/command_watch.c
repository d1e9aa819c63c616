/* watch: the terminal view of a running cluster or of a recorded run. */
#include "cluster/command/command.h"
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/query/browse.h"
#include "cluster/lab/query/following.h"
#include "cluster/lab/query/recorded_run.h"
#include "cluster/lab/query/run_player.h"
#include "cluster/lab/query/watch_screen.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/screen.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/stamp.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LIVE_MS   400
#define ANSWER_MS 300
#define REPLAY_MS 100
#define STEP_US   1000000
#define WHY_LEN   256
#define SPEED_MAX 1000 /* times real time */

static const char *speed;
static uint32_t speed_m = 1000; /* thousandths */

struct watching {
    struct view *s;
    struct watch_screen picture;
    struct dashboard *dashboard;
    struct browse browse;
    struct frame frame;
};

/* Wait for a key. A key that the lists handle is returned as SCREEN_KEY_NONE. */
static int next_key(struct watching *w, uint32_t wait_ms)
{
    const int key = screen_key(wait_ms);
    if (browse_key(&w->browse, key)) {
        return SCREEN_KEY_NONE;
    }
    return key == 'q' || key == 'Q' ? SCREEN_KEY_GONE : key;
}

static void show(struct watching *w, const char *keys)
{
    struct watch_screen *p = &w->picture;
    p->cluster_status = w->s->cluster_status;
    cluster_view_homes(w->s, &p->homes);
    faults_free(&p->faults);
    cluster_view_faults(w->s, &p->faults);
    p->healthy = cluster_status_healthy(&p->cluster_status, p->topology, &p->homes, p->why);

    screen_frame(&w->frame);
    watch_screen_draw(p, &w->frame, w->browse.view == BROWSE_OVERVIEW);
    browse_draw(&w->browse, &w->frame, keys);
    frame_end(&w->frame);
    screen_show(&w->frame);
}

static void each_event(void *context, const struct event *e, const char *)
{
    struct watching *w = context;

    /* Skip events from before the last `up`. Those from other machines are all taken, because
     * their clocks cannot be compared with ours. */
    const int64_t since_us = e->at.us - w->s->cluster.began_us;
    if (backend_of(&w->s->cluster)->away || (since_us >= 0 && e->at.us <= tick_now_us())) {
        dashboard_take(w->dashboard, e);
    }
}

static void survey(struct watching *w)
{
    char stamp[STAMP_LEN];
    break_catch_up(&w->s->cluster);
    status_poll_run(w->s->client, &w->s->cluster, ANSWER_MS, &w->s->cluster_status);
    snprintf(w->picture.title, sizeof w->picture.title, "%.8s",
             stamp_text(w->s->cluster_status.wall_us, STAMP_MS, stamp) + sizeof "2026-11-23");
}

/* Returns false if the cluster was taken down or replaced; `ret_why` then says which. The error
 * would vanish with the screen if it were printed here. */
static bool goes_on(const struct following *following, char ret_why[WHY_LEN])
{
    outcome_capture(ret_why, WHY_LEN);
    const int code = following_check_life(following);
    outcome_capture(NULL, 0);
    return code == OUTCOME_DONE;
}

static void live(struct watching *w, char ret_why[WHY_LEN])
{
    struct following following;
    following_init(&following, &w->s->cluster);

    /* The first read takes all events since `up`, which can last seconds. The overview needs none
     * of them, so it is drawn before. */
    struct tail *tail = tail_new(&w->s->cluster, 0);
    survey(w);
    show(w, "reading the earlier events ...");
    tail_read(tail, each_event, w);

    while (!tick_interrupted() && goes_on(&following, ret_why)) {
        survey(w);
        tail_read(tail, each_event, w);
        show(w, "e events  r Raft  p processes  c calls  Esc back");
        if (next_key(w, LIVE_MS) == SCREEN_KEY_GONE) {
            break;
        }
    }
    tail_free(&tail);
    following_deinit(&following);
}

static const char *replay_note(bool paused, bool at_end)
{
    if (paused) {
        return "  paused";
    }
    return at_end ? "  end" : "";
}

static enum err play_recording(struct watching *w, struct run_player *player, int64_t at)
{
    struct view *s = w->s;
    const struct recorded_run *p = s->past;
    int64_t last = tick_now_us();
    bool paused = false;

    while (!tick_interrupted()) {
        const int64_t shown = at;
        TRY(run_player_seek(player, at, &s->cluster_status));

        char moment[WORKDIR_PATH_MAX];
        cluster_view_moment(s, moment, sizeof moment);
        snprintf(w->picture.title, sizeof w->picture.title, "%.120s%s", moment,
                 replay_note(paused, at == p->end_us));
        snprintf(moment, sizeof moment, "space %s  left, right  f fault  speed %.3g",
                 paused ? "goes on" : "pauses", (double)speed_m / 1000);
        show(w, moment);

        const int key = next_key(w, REPLAY_MS);
        int64_t now = tick_now_us();
        if (!paused) {
            at += (now - last) * speed_m / 1000;
        }
        last = now;
        if (key == SCREEN_KEY_GONE) {
            break;
        }

        if (key == ' ') {
            paused = !paused;
        } else if (key == SCREEN_KEY_LEFT) {
            at = shown - STEP_US;
        } else if (key == SCREEN_KEY_RIGHT) {
            at += STEP_US;
        } else if ((key == 'f' || key == 'F') && p->fault != NULL) {
            at = p->fault->from;
        }
        if (at < p->begin_us) {
            at = p->begin_us;
        } else {
            at = min(at, p->end_us);
        }
    }
    return ERR_OK;
}

static int open_screen(void)
{
    tick_catch_interrupts();
    if (!screen_open()) {
        return outcome_error(OUTCOME_IO, NULL, "the terminal cannot be drawn on");
    }
    return OUTCOME_DONE;
}

static int watch_recording(struct watching *w, struct run_player *player, int64_t at_us)
{
    /* A late moment can take seconds. Its time must not count as played, and ^C must end it. */
    enum err err = run_player_seek(player, at_us, &w->s->cluster_status);
    if (err == ERR_OK) {
        TRY(open_screen());
        err = play_recording(w, player, at_us);
        screen_close();
    }
    return recorded_run_outcome(w->s->past, err);
}

static bool plays_run;

static bool files_suffice(void)
{
    return plays_run;
}

static void read_speed(const struct options *o)
{
    plays_run = o->run != NULL;
    if (speed != NULL) {
        speed_m = options_rate("--speed", speed);
    }

    if (speed_m == 0 || speed_m > SPEED_MAX * 1000) {
        exit(
            outcome_error(OUTCOME_USAGE, NULL, "--speed is more than 0 and at most %d", SPEED_MAX));
    }
    if (speed != NULL && o->run == NULL) {
        exit(outcome_error(OUTCOME_USAGE, "rehome watch --run latest --speed 2",
                           "only a recorded run has a speed"));
    }
    if (!screen_possible()) {
        exit(outcome_error(OUTCOME_USAGE, "rehome status --json      rehome events --follow",
                           "watch needs a terminal"));
    }
}

const struct options_spec command_watch_spec = {
    .examples = "rehome watch\nrehome watch --run latest --at fault-1s --speed 0.2",
    .lacks = OPTIONS_JSON | OPTIONS_NO_WAIT,
    .doc = "Shows the cluster live, or replays a recorded run from its start (or --at T). It needs "
           "a terminal. ? lists the keys, and q quits.",
    .rows = {OPTIONS_RUN,
             {"speed", 0, "X", "of a recorded run: 2 is twice as fast (default: 1)", NULL, &speed}},
    .check = read_speed,
    .files_suffice = files_suffice};

int command_watch(const struct options *o, struct view *s)
{
    static struct watching w;
    w.browse.s = w.s = s;
    w.picture.topology = &s->cluster.topology;
    w.picture.name = s->cluster.name;

    const struct recorded_run *p = s->past;
    w.browse.dashboard = w.dashboard = dashboard_new(p != NULL ? &p->topology : w.picture.topology);
    if (p != NULL) {
        struct run_player *player = run_player_new(p->sketch, p->replay, w.dashboard);
        const int code =
            watch_recording(&w, player, o->at != NULL ? s->cluster_status.at_us : p->begin_us);
        run_player_free(&player);
        return code;
    }

    char why[WHY_LEN] = "";
    TRY(open_screen());
    live(&w, why);
    screen_close();
    if (why[0] != '\0') {
        return outcome_error(OUTCOME_UNREACHABLE, "rehome watch", "%s", why);
    }
    return OUTCOME_DONE;
}
