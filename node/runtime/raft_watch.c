#include "node/runtime/raft_watch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The first words of the lines that count in the trace of libraft 0.22.1. What follows them is the
 * reason, if there is one. */
#define WRITE_FAILED  "retry failed write ("
#define RENAME_FAILED "truncate segment "
#define CUT_BEGINS    "uv truncate work cb"
#define CUT_DONE      "uv truncate work cb ok"
#define CUT_ENDS      "uv truncate after work cb"

static bool begins(const char *text, const char *with)
{
    return strncmp(text, with, strlen(with)) == 0;
}

static void note(struct raft_watch *w, const char *what, const char *reason)
{
    if (w->failure[0] == '\0') {
        snprintf(w->failure, sizeof w->failure, "%s%s", what, reason);
    }
}

/* "write failed: -28)" has the kernel's number; anything else is in words. */
static void note_write(struct raft_watch *w, const char *reason)
{
    static const char numbered[] = "write failed: -";
    char text[RAFT_WATCH_TEXT_LEN];
    snprintf(text, sizeof text, "%.*s", (int)strcspn(reason, ")"), reason);
    note(w, "", begins(text, numbered) ? strerror(atoi(text + strlen(numbered))) : text);
}

static void hear(struct raft_tracer *tracer, int type, const void *data)
{
    struct raft_watch *w = tracer->impl;
    const struct raft_tracer_info *info = data;
    if (type != RAFT_TRACER_DIAGNOSTIC) {
        return;
    }
    const char *text = info->diagnostic.message;
    uv_mutex_lock(&w->lock);
    if (begins(text, WRITE_FAILED)) {
        note_write(w, text + strlen(WRITE_FAILED));
    } else if (begins(text, RENAME_FAILED)) {
        note(w, "a part of it cannot be closed: ", text + strlen(RENAME_FAILED));
    } else if (strcmp(text, CUT_BEGINS) == 0) {
        w->cutting = true;
    } else if (strcmp(text, CUT_DONE) == 0) {
        w->cutting = false;
    } else if (begins(text, CUT_ENDS) && w->cutting) {
        note(w, "", "obsolete entries are still there");
    }
    uv_mutex_unlock(&w->lock);
}

bool raft_watch_init(struct raft_watch *w)
{
    memset(w, 0, sizeof *w);
    w->tracer = (struct raft_tracer){.impl = w, .version = 2, .emit = hear};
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

/* Whether nothing was answered for so long; then it begins anew. */
static bool waited(struct raft_watch_kind *kind, unsigned ms)
{
    kind->turns = kind->waiting > 0 ? kind->turns + 1 : 0;
    bool over = kind->turns >= ms / RAFT_WATCH_TURN_MS;
    kind->turns = over ? 0 : kind->turns;
    return over;
}

enum raft_watch_word raft_watch_turn(struct raft_watch *w, char ret_text[RAFT_WATCH_TEXT_LEN])
{
    uv_mutex_lock(&w->lock);
    snprintf(ret_text, RAFT_WATCH_TEXT_LEN, "%s", w->failure);
    uv_mutex_unlock(&w->lock);
    if (ret_text[0] != '\0') {
        return RAFT_WATCH_FAILED;
    }
    bool slow = waited(&w->snapshots, RAFT_WATCH_SLOW_MS);
    return waited(&w->appends, RAFT_WATCH_LOST_MS) ? RAFT_WATCH_LOST
           : slow                                  ? RAFT_WATCH_SLOW
                                                   : RAFT_WATCH_WELL;
}
