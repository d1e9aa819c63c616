#include "cluster/web/live/replay_file.h"

#include "cluster/web/live/api.h"
#include "cluster/web/live/frame_json.h"
#include "cluster/web/live/json_patch.h"
#include "cluster/web/live/raft_traffic.h"
#include "cluster/web/page/page_style.h"
#include "node/base/memory.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#define PART_FRAMES   400
#define MESSAGES_US   5000000 /* the span of one part of messages */
#define CALM_GRAIN_US 100000  /* between frames that differ only in calls */
#define MOVE_GRAIN_US 4000    /* between frames while phones move */
#define SLICE_US      5000    /* of the time bar */
#define ZOOM          8       /* from one part of the replication's slices to the next */
#define FINEST_US     4000    /* such slices suit the narrowest time bar, of one second */

static const char head[] =
    "<!doctype html>\n<html lang=en>\n<meta charset=utf-8>\n"
    "<meta http-equiv=Content-Security-Policy content=\"default-src 'none'; script-src "
    "'unsafe-inline'; style-src 'unsafe-inline'; img-src data:\">\n"
    "<meta name=viewport content='width=device-width,initial-scale=1'>\n<title>rehome</title>\n";

/* -- Parts. -- */

static void write_base64(FILE *out, const void *bytes, size_t length)
{
    const size_t size = sodium_base64_encoded_len(length, sodium_base64_VARIANT_ORIGINAL);
    char *text = memory_bytes(size);
    fputs(sodium_bin2base64(text, size, bytes, length, sodium_base64_VARIANT_ORIGINAL), out);
    free(text);
}

/* Takes the value. As base64, no text of the run can end the element. */
static void write_part(FILE *out, const char *run, const char *name, size_t nth, json_t *value)
{
    char *text = json_dumps(value, JSON_COMPACT);
    memory_need(text != NULL);
    json_decref(value);

    uLongf length = compressBound(strlen(text));
    Bytef *packed = memory_bytes(length);
    memory_need(compress2(packed, &length, (const Bytef *)text, strlen(text), Z_BEST_COMPRESSION) ==
                Z_OK);

    fprintf(out, "<script type=text/plain id=%s-%zu%s%s>", name, nth, run[0] != '\0' ? "/" : "",
            run);
    write_base64(out, packed, length);
    fputs("</script>\n", out);

    free(packed);
    free(text);
}

/* -- Frames. -- */

struct frames {
    FILE *out;
    const char *run;
    const struct playback *playback;
    struct playback_cursor cursor;
    json_t *part;     /* pairs of a time and a patch; the first patch is a whole frame */
    json_t *previous; /* the last frame of that part */
    json_t *begins;   /* the time at which each part begins */
    json_t *stops[DASHBOARD_STOPS];
    int64_t framed_us;
    bool timer_set; /* an election timer was set at the cursor's moment */
};

static void end_part(struct frames *f)
{
    write_part(f->out, f->run, "frames", json_array_size(f->begins) - 1, f->part);
    json_decref(f->previous);
    f->part = NULL;
    f->previous = NULL;
}

static void add_frame(struct frames *f)
{
    /* These change all the time; the page fills them in. */
    static const char *const clocks[] = {"at_us", "wall_us", "events"};
    json_t *frame = frame_json_moment(f->playback, &f->cursor);
    for (size_t i = 0; i < sizeof clocks / sizeof clocks[0]; i++) {
        json_object_del(frame, clocks[i]);
    }

    if (json_array_size(f->part) == PART_FRAMES) {
        end_part(f);
    }
    if (f->part == NULL) {
        f->part = json_array();
        json_array_append_new(f->begins, json_integer(f->cursor.at_us));
    }

    json_t *patch = json_patch_between(f->previous, frame);
    if (patch != NULL) {
        json_array_append_new(f->part, json_pack("[I, o]", (json_int_t)f->cursor.at_us, patch));
    }
    json_decref(f->previous);
    f->previous = frame;
    f->framed_us = f->cursor.at_us;
}

/* The cursor's moment is complete, and lasts until `next_us`. Keep its frame if the user can step
 * to it, or if it would otherwise be missing for longer than the grain. */
static void end_moment(struct frames *f, int64_t next_us)
{
    const struct dashboard *d = f->cursor.dashboard;
    const int64_t at_us = f->cursor.at_us;
    for (enum dashboard_stop stop = 0; stop < DASHBOARD_STOPS; stop++) {
        if (d->stop_us[stop] == at_us) {
            json_array_append_new(f->stops[stop], json_integer(at_us));
        }
    }

    const int64_t grain_us = d->site.moved_us > f->framed_us ? MOVE_GRAIN_US : CALM_GRAIN_US;
    if (f->timer_set || d->stop_us[DASHBOARD_EVENT] == at_us ||
        d->stop_us[DASHBOARD_ELECTION] == at_us || next_us - f->framed_us > grain_us) {
        add_frame(f);
    }
    f->timer_set = false;
}

static bool take(void *context, int64_t, const struct event *e)
{
    struct frames *f = context;
    if (e->at.us > f->cursor.at_us) {
        end_moment(f, e->at.us);
        f->cursor.at_us = e->at.us;
    }

    dashboard_take(f->cursor.dashboard, e);
    f->timer_set = f->timer_set || e->kind == EVENT_RAFT_TIMER;
    return true;
}

/* Write the frames and the stops, and add the times of the parts to `index`. */
static enum err write_frames(FILE *out, const struct replay_file *r, json_t *index)
{
    const struct playback_cursor *first = NULL;
    TRY(playback_seek(r->playback, r->from_us, &first));

    struct frames f = {.out = out,
                       .run = r->name,
                       .playback = r->playback,
                       .cursor = {dashboard_new(r->playback->config.topology), r->from_us, 0, 0},
                       .begins = json_array()};
    json_t *stops = json_object();
    for (enum dashboard_stop stop = 0; stop < DASHBOARD_STOPS; stop++) {
        f.stops[stop] = json_array();
        json_object_set_new(stops, dashboard_stop_word(stop), f.stops[stop]);
    }

    dashboard_copy(f.cursor.dashboard, first->dashboard);
    add_frame(&f);
    const enum err err = playback_between(r->playback, r->from_us, r->until_us, take, &f);
    end_moment(&f, INT64_MAX);
    end_part(&f);
    write_part(out, r->name, "stops", 0, stops);

    json_object_set_new(index, "frames_us", f.begins);
    json_object_set_new(index, "wall_offset_us",
                        json_integer(f.cursor.dashboard->site.wall_offset_us));
    dashboard_free(&f.cursor.dashboard);
    return err;
}

/* A message that is on its way at the end of one part is in the next part, too. */
static enum err write_messages(FILE *out, const struct replay_file *r)
{
    size_t nth = 0;
    for (int64_t from_us = r->from_us; from_us <= r->until_us; from_us += MESSAGES_US) {
        json_t *messages = NULL;
        const enum err err =
            raft_traffic_json(r->playback, from_us, from_us + MESSAGES_US - 1, SIZE_MAX, &messages);
        write_part(out, r->name, "messages", nth++, messages);
        TRY(err);
    }
    return ERR_OK;
}

/* The server cuts its slices for the span of the time bar. A file cannot, so it has the whole
 * window several times, each in finer slices. Returns the width of the slices of each part. */
static json_t *write_replication(FILE *out, const struct replay_file *r)
{
    const struct playback *t = r->playback;
    json_t *steps_us = json_array();
    int64_t step_us = INT64_MAX;

    for (int64_t most = TIMELINE_SLICES; step_us > FINEST_US; most *= ZOOM) {
        json_t *part =
            timeline_replication(t->timeline, t->config.topology, r->from_us, r->until_us, most);
        step_us = json_integer_value(json_object_get(part, "step_us"));
        write_part(out, r->name, "replication", json_array_size(steps_us), part);
        json_array_append_new(steps_us, json_integer(step_us));
    }
    return steps_us;
}

enum err replay_file_add(FILE *out, const struct replay_file *r)
{
    const struct playback *t = r->playback;
    json_t *timeline =
        timeline_json(t->timeline, t->config.topology, t->config.shown_us, r->from_us, r->until_us,
                      (r->until_us - r->from_us) / SLICE_US + 1);
    json_t *index = json_pack("{s:I, s:I, s:i, s:o, s:o, s:O}", "from_us", (json_int_t)r->from_us,
                              "until_us", (json_int_t)r->until_us, "messages_us", MESSAGES_US,
                              "site", frame_json_run(t), "course", timeline, "verdict", r->verdict);
    json_object_set_new(index, "replication_us", write_replication(out, r));

    const enum err err = write_frames(out, r, index);
    write_part(out, r->name, "index", 0, index);
    TRY(err);

    write_part(out, r->name, "calls", 0, json_incref(r->calls));
    return write_messages(out, r);
}

void replay_file_begin(FILE *out)
{
    fputs(head, out);
    fputs("<link rel=icon href='data:image/svg+xml;base64,", out);
    write_base64(out, api_icon, strlen(api_icon));
    fputs("'>\n<style>\n", out);
    page_style_rules(out);
    fputs("</style>\n", out);
}

void replay_file_end(FILE *out, json_t *lessons_or_null)
{
    if (lessons_or_null != NULL) {
        write_part(out, "", "lessons", 0, json_incref(lessons_or_null));
    }

    fputs("<body><noscript>This replay needs JavaScript.</noscript>\n<script>", out);
    fwrite(api_script, 1, api_script_size, out);
    fputs("</script>\n", out);
}
