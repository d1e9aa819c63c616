#include "node/runtime/raft/raft_watch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Prefixes of the relevant lines in the trace of libraft 0.22.1. The reason, if any, follows the
 * prefix. */
#define WRITE_FAILED  "retry failed write ("
#define RENAME_FAILED "truncate segment "
#define CUT_BEGINS    "uv truncate work cb"
#define CUT_DONE      "uv truncate work cb ok"
#define CUT_ENDS      "uv truncate after work cb"

static bool begins(const char *text, const char *with)
{
    return strncmp(text, with, strlen(with)) == 0;
}

static void record_failure(struct raft_watch *w, const char *what, const char *reason)
{
    if (w->failure[0] == '\0') {
        snprintf(w->failure, sizeof w->failure, "%s%s", what, reason);
    }
}

/* The reason is either "write failed: -28)", with an errno, or plain text. */
static void record_write_failure(struct raft_watch *w, const char *reason)
{
    static const char numbered[] = "write failed: -";
    char text[RAFT_WATCH_TEXT_LEN];
    snprintf(text, sizeof text, "%.*s", (int)strcspn(reason, ")"), reason);

    if (begins(text, numbered)) {
        record_failure(w, "", strerror(atoi(text + strlen(numbered))));
    } else {
        record_failure(w, "", text);
    }
}

static void on_trace(struct raft_tracer *tracer, int type, const void *data)
{
    struct raft_watch *w = tracer->impl;
    const struct raft_tracer_info *info = data;
    if (type != RAFT_TRACER_DIAGNOSTIC) {
        return;
    }

    const char *text = info->diagnostic.message;
    uv_mutex_lock(&w->lock);
    if (begins(text, WRITE_FAILED)) {
        record_write_failure(w, text + strlen(WRITE_FAILED));
    } else if (begins(text, RENAME_FAILED)) {
        record_failure(w, "a part of it cannot be closed: ", text + strlen(RENAME_FAILED));
    } else if (strcmp(text, CUT_BEGINS) == 0) {
        w->cutting = true;
    } else if (strcmp(text, CUT_DONE) == 0) {
        w->cutting = false;
    } else if (begins(text, CUT_ENDS) && w->cutting) {
        record_failure(w, "", "obsolete entries are still there");
    }
    uv_mutex_unlock(&w->lock);

    /* libraft traces this line on the thread of the loop. */
    if (begins(text, WRITE_FAILED)) {
        w->write_failed(w->context);
    }
}

bool raft_watch_init(struct raft_watch *w, void (*write_failed)(void *context), void *context)
{
    *w = (struct raft_watch){.write_failed = write_failed, .context = context};
    w->tracer = (struct raft_tracer){.impl = w, .version = 2, .emit = on_trace};
    return uv_mutex_init(&w->lock) == 0;
}

void raft_watch_deinit(struct raft_watch *w)
{
    uv_mutex_destroy(&w->lock);
}

void raft_watch_asked(struct raft_watch_kind *kind)
{
    kind->waiting++;
}

void raft_watch_answered(struct raft_watch_kind *kind)
{
    kind->waiting--;
    kind->turns = 0;
}

/* Count one more turn. Returns true, and restarts the count, when requests have been waiting for
 * `ms` without any answer. */
static bool timed_out(struct raft_watch_kind *kind, unsigned ms)
{
    if (kind->waiting > 0) {
        kind->turns++;
    } else {
        kind->turns = 0;
    }

    if (kind->turns < ms / RAFT_WATCH_TURN_MS) {
        return false;
    }
    kind->turns = 0;
    return true;
}

enum raft_watch_status raft_watch_turn(struct raft_watch *w, char ret_text[RAFT_WATCH_TEXT_LEN])
{
    uv_mutex_lock(&w->lock);
    snprintf(ret_text, RAFT_WATCH_TEXT_LEN, "%s", w->failure);
    uv_mutex_unlock(&w->lock);
    if (ret_text[0] != '\0') {
        return RAFT_WATCH_FAILED;
    }

    bool slow = timed_out(&w->snapshots, RAFT_WATCH_SLOW_MS);
    if (timed_out(&w->appends, RAFT_WATCH_LOST_MS)) {
        return RAFT_WATCH_LOST;
    }
    return slow ? RAFT_WATCH_SLOW : RAFT_WATCH_OK;
}
