/* browse: the lists of `rehome watch`, and the keys that move among them: a letter for a view, /
 * for a filter, Enter to go into a line, Esc to go back. */
#ifndef CLUSTER_LAB_QUERY_BROWSE_H
#define CLUSTER_LAB_QUERY_BROWSE_H

#include "cluster/lab/query/cluster_view.h"
#include "cluster/lab/query/story.h"
#include "cluster/terminal/frame.h"
#include "cluster/web/live/dashboard.h"

enum browse_view {
    BROWSE_OVERVIEW,
    BROWSE_EVENTS,
    BROWSE_RAFT,
    BROWSE_PROCESSES,
    BROWSE_CALLS,
    BROWSE_HELP,
    BROWSE_PROCESS,
    BROWSE_CALL,
    BROWSE_VIEWS
};

struct browse_line {
    enum frame_style style;
    uint64_t subject; /* the process or call that Enter goes into */
    char text[STORY_TEXT_LEN + 16];
};

/* All zero at first, except for the first two fields. */
struct browse {
    struct view *s;
    const struct dashboard *dashboard;
    enum browse_view view;
    uint64_t subject;
    struct story *story; /* of the call that BROWSE_CALL shows */
    char filter[NAME_LEN];
    bool typing;
    size_t cursor; /* from the top; in lists of events, from the bottom */
    struct browse_line *lines;
    size_t lines_n, lines_cap;
};

/* Handle a key; false if the lists have no use for it. */
bool browse_key(struct browse *b, int key);
/* Fill the rest of the frame. `more` is added to the key hints in the last line. */
void browse_draw(struct browse *b, struct frame *f, const char *more);

#endif
