/* story_parts: shared by the two files of a story: the collected data (story), and the words for it
 * (story_words). Private to these two files. */
#ifndef CLUSTER_LAB_QUERY_STORY_PARTS_H
#define CLUSTER_LAB_QUERY_STORY_PARTS_H

#include "cluster/judge/figures/node_deaths.h"
#include "cluster/lab/query/story.h"

#define STORY_UNNAMED_MAX 64

struct story_link_of_calls {
    struct call_id to, from;
};

struct story_row_text {
    int64_t recovery_key;
    bool printed;
    char text[STORY_TEXT_LEN];
};

/* What is known of a device at a point of the story. */
struct story_part {
    struct device_id device;
    bool followed; /* its agent's state changes are printed, until its record is written */
    bool lost;     /* it has no CallManager */
    uint32_t legs; /* that have begun, and not ended */
};

struct story {
    const struct topology *topology;
    struct call_id *calls;
    size_t calls_n, calls_cap;
    struct story_link_of_calls *links;
    size_t links_n, links_cap;
    struct event *events;
    size_t events_n, events_cap;
    struct story_row_text *rows;
    size_t rows_n, rows_cap;
    struct story_part *parts; /* by device; `device` is none if it has no part yet */
    uint32_t devices_n;
    size_t expected; /* the events of its calls that are announced, and not taken yet */
    bool announced;  /* story_expect was called */
    bool told;       /* no later event can get a sentence */
    struct node_deaths deaths;
    /* The latest messages of INVITEs that had no call id yet: a ring, and how many it has seen. */
    struct event unnamed[STORY_UNNAMED_MAX];
    size_t unnamed_n;
    char text[STORY_TEXT_LEN];
};

struct story_part *story_part_of(struct story *s, struct device_id device);
/* NULL: there is no such device. */
struct story_part *story_need_part(struct story *s, struct device_id device);

/* Write the sentence for an event to s->text; false if the event gets none. Call it for each event
 * in order. */
bool story_words(struct story *s, const struct event *e);

#endif
