#include "cluster/lab/query/browse.h"

#include "cluster/lab/query/label.h"
#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/screen.h"
#include "cluster/terminal/text.h"
#include "cluster/terminal/tick.h"
#include "node/base/minmax.h"
#include "node/base/stamp.h"

#include <ctype.h>

#define TIME_AT 11 /* the offset of the time of day in a time stamp */

/* -- The lines of each view. -- */

__attribute__((format(printf, 4, 5))) static void add(struct browse *b, enum frame_style style,
                                                      uint64_t subject, const char *format, ...)
{
    b->lines = memory_grow(b->lines, b->lines_n, &b->lines_cap, sizeof *b->lines);
    struct browse_line *line = &b->lines[b->lines_n];

    va_list args;
    line->style = style;
    line->subject = subject;
    va_start(args, format);
    vsnprintf(line->text, sizeof line->text, format, args);
    va_end(args);

    if (strcasestr(line->text, b->filter) != NULL) {
        b->lines_n++;
    }
}

static bool in_name(char c)
{
    return isalnum((unsigned char)c) || c == '-' || c == '_';
}

static bool mentions(const char *text, const char *name)
{
    for (const char *at = strstr(text, name); at != NULL; at = strstr(at + 1, name)) {
        if ((at == text || !in_name(at[-1])) && !in_name(at[strlen(name)])) {
            return true;
        }
    }
    return false;
}

static enum frame_style style_of(const struct news_item *item)
{
    if (item->tone == NEWS_FAULT) {
        return FRAME_BAD;
    }
    return item->tone == NEWS_PLAIN ? FRAME_DIM : FRAME_PLAIN;
}

static void add_news(struct browse *b, const struct news *all, const char *name_or_null)
{
    char stamp[STAMP_LEN];
    for (const struct news_item *n = all->items; n < all->items + all->n; n++) {
        if (name_or_null == NULL || mentions(n->text, name_or_null)) {
            add(b, style_of(n), 0, "%.12s %s", stamp_text(n->wall_us, STAMP_MS, stamp) + TIME_AT,
                n->text);
        }
    }
}

static void list_events(struct browse *b)
{
    add_news(b, &b->dashboard->news, NULL);
}

static void list_raft(struct browse *b)
{
    add_news(b, &b->dashboard->raft_news, NULL);
}

static void list_process(struct browse *b)
{
    add_news(b, &b->dashboard->news,
             topology_name(b->dashboard->site.topology, (struct proc_id){(uint16_t)b->subject}));
}

static void list_processes(struct browse *b)
{
    char stamp[STAMP_LEN];
    for (struct proc_id id = {1}; id.v <= b->dashboard->site.topology->procs_n; id.v++) {
        const struct site_proc *p = &b->dashboard->site.procs[id.v];
        const char *why = site_procs_why(&b->dashboard->site, id);
        add(b, p->status < SITE_SPARE ? FRAME_BAD : FRAME_PLAIN, id.v, "%-12s %-11s since %.8s%s%s",
            topology_name(b->dashboard->site.topology, id), site_procs_word(p->status),
            p->status == SITE_ABSENT
                ? "ever"
                : stamp_text(p->since_us + b->dashboard->site.wall_offset_us, STAMP_MS, stamp) +
                      TIME_AT,
            why[0] != '\0' ? ": " : "", why);
    }
}

static void list_calls(struct browse *b)
{
    uint32_t n = 0;
    struct msg_op_call *legs = cluster_view_calls(b->s, &n);
    for (uint32_t i = 0; i < n; i++) {
        const struct device_info device =
            cluster_view_device(b->dashboard->site.topology, legs[i].device, "-");
        add(b, legs[i].preserved ? FRAME_BAD : FRAME_PLAIN, legs[i].call.v,
            "%-8s %s calls %s: %s, %lld s%s", label_device(&device), legs[i].from, legs[i].to,
            leg_text((enum leg)legs[i].state), (long long)legs[i].for_us / 1000000,
            legs[i].preserved ? ", preserved" : "");
    }
    free(legs);
}

static void add_sentence(void *context, const struct event *e, const char *sentence)
{
    char stamp[STAMP_LEN];
    add(context, FRAME_PLAIN, 0, "%12.12s %s",
        e != NULL ? stamp_text(e->wall_us, STAMP_MS, stamp) + TIME_AT : "", sentence);
}

static void list_call(struct browse *b)
{
    story_sentences(b->story, add_sentence, b);
}

static void list_help(struct browse *b);

static const struct {
    char letter;
    bool newest_last;
    enum browse_view in, back; /* the views that Enter and Esc lead to */
    const char *title;
    void (*list)(struct browse *b);
} views[BROWSE_VIEWS] = {
    [BROWSE_OVERVIEW] = {'o', true, BROWSE_PROCESSES, BROWSE_OVERVIEW, "Overview", list_events},
    [BROWSE_EVENTS] = {'e', true, BROWSE_EVENTS, BROWSE_OVERVIEW, "The last important events",
                       list_events},
    [BROWSE_RAFT] = {'r', true, BROWSE_RAFT, BROWSE_OVERVIEW, "Raft: the last votes and catch-ups",
                     list_raft},
    [BROWSE_PROCESSES] = {'p', false, BROWSE_PROCESS, BROWSE_OVERVIEW,
                          "Processes: what each is, since when, and why", list_processes},
    [BROWSE_CALLS] = {'c', false, BROWSE_CALL, BROWSE_OVERVIEW,
                      "Calls: each phone and gateway in one", list_calls},
    [BROWSE_HELP] = {'?', false, BROWSE_HELP, BROWSE_OVERVIEW, "Keys", list_help},
    [BROWSE_PROCESS] = {0, true, BROWSE_PROCESS, BROWSE_PROCESSES,
                        "The last events of this process", list_process},
    [BROWSE_CALL] = {0, true, BROWSE_CALL, BROWSE_CALLS, "This call, until you pressed Enter",
                     list_call}};

static void list_help(struct browse *b)
{
    static const char *const keys[][2] = {{"up, down", "Choose a line, or scroll"},
                                          {"Enter", "Go into the process or call"},
                                          {"/", "Show only the lines that contain what you type"},
                                          {"Esc", "Clear the filter, or go back"},
                                          {"space", "In a recorded run: pause or go on"},
                                          {"left, right", "In a recorded run: a second back or on"},
                                          {"f", "In a recorded run: go to the fault"},
                                          {"q", "Quit"}};

    for (int v = 0; v < BROWSE_HELP; v++) {
        add(b, FRAME_PLAIN, 0, "%-12c %s", views[v].letter, views[v].title);
    }
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        add(b, FRAME_PLAIN, 0, "%-12s %s", keys[i][0], keys[i][1]);
    }
}

/* Clamp the cursor, and return the first line to show in `room` rows. */
static size_t scroll_to_cursor(struct browse *b, size_t room)
{
    const bool upwards = views[b->view].newest_last;
    const size_t hidden = b->lines_n > room ? b->lines_n - room : 0;
    const size_t furthest = upwards || b->lines_n == 0 ? hidden : b->lines_n - 1;
    b->cursor = min(b->cursor, furthest);

    if (upwards) {
        return hidden - b->cursor;
    }
    return b->cursor >= room ? b->cursor - room + 1 : 0;
}

void browse_draw(struct browse *b, struct frame *f, const char *more)
{
    const bool upwards = views[b->view].newest_last;
    b->lines_n = 0;
    views[b->view].list(b);

    if (b->view != BROWSE_OVERVIEW) {
        frame_put(f, FRAME_BOLD, "%s", views[b->view].title);
        frame_put(f, FRAME_DIM, "  (%zu)", b->lines_n);
        frame_line_end(f);
    }

    const size_t room = frame_left(f) > 1 ? frame_left(f) - 1 : 0;
    const size_t first = scroll_to_cursor(b, room);
    for (size_t i = first; i < first + room; i++) {
        if (i < b->lines_n) {
            const char *marker = i == b->cursor ? "> " : "  ";
            frame_put(f, b->lines[i].style, "%s%s", upwards ? "" : marker, b->lines[i].text);
        }
        frame_line_end(f);
    }

    if (b->typing || b->filter[0] != '\0') {
        frame_put(f, FRAME_BOLD, "/%s%s", b->filter, b->typing ? "_" : "");
        frame_put(f, FRAME_DIM, "   %sEsc clears it", b->typing ? "Enter keeps the filter   " : "");
    } else {
        frame_put(f, FRAME_DIM, "q quits  ? keys  / filter  %s", more);
    }
    frame_line_end(f);
}

/* -- Keys. -- */

static void go(struct browse *b, enum browse_view view)
{
    b->view = view;
    b->cursor = 0;
    b->filter[0] = '\0';
}

static void go_in(struct browse *b)
{
    const enum browse_view in = views[b->view].in;
    if (in == b->view) {
        return;
    }

    b->subject = b->cursor < b->lines_n ? b->lines[b->cursor].subject : 0;
    if (b->subject == 0 && in != BROWSE_PROCESSES) {
        return;
    }

    if (in == BROWSE_CALL) {
        story_free(&b->story);
        cluster_view_stories(b->s, &(struct call_id){b->subject}, 1, &b->story);
    }
    go(b, in);
}

static void type(struct browse *b, int key)
{
    b->typing = key != SCREEN_KEY_ENTER;
    if (key == SCREEN_KEY_ERASE && b->filter[0] != '\0') {
        b->filter[strlen(b->filter) - 1] = '\0';
    } else if (key >= ' ' && key < SCREEN_KEY_ERASE) {
        text_add(b->filter, sizeof b->filter, "%c", key);
    }
}

/* In a list with the newest line last, the cursor counts from the bottom. */
static void move_cursor(struct browse *b, int key)
{
    if ((key == SCREEN_KEY_UP) == views[b->view].newest_last) {
        b->cursor++;
    } else if (b->cursor > 0) {
        b->cursor--;
    }
}

bool browse_key(struct browse *b, int key)
{
    enum browse_view view = 0;
    while (view < BROWSE_VIEWS && views[view].letter != key) {
        view++;
    }

    if (key == SCREEN_KEY_NONE || key == SCREEN_KEY_GONE) {
        return false;
    }

    if (key == SCREEN_KEY_ESCAPE) {
        go(b, b->typing || b->filter[0] != '\0' ? b->view : views[b->view].back);
        b->typing = false;
    } else if (b->typing) {
        type(b, key);
    } else if (key == SCREEN_KEY_UP || key == SCREEN_KEY_DOWN) {
        move_cursor(b, key);
    } else if (key == SCREEN_KEY_ENTER) {
        go_in(b);
    } else if (view < BROWSE_VIEWS) {
        go(b, view);
    } else {
        b->typing = key == '/';
        return b->typing;
    }
    return true;
}
