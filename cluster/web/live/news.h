/* news: the last important events of a cluster in words, for the live page and `rehome watch`. An
 * event that affects many at once is one item: "907 phones moved to sub2". */
#ifndef CLUSTER_WEB_LIVE_NEWS_H
#define CLUSTER_WEB_LIVE_NEWS_H

#include "cluster/judge/figures/site_state.h"

#define NEWS_MAX      48  /* the oldest is dropped */
#define NEWS_TEXT_LEN 320 /* a longer text ends in "..." */

enum news_tone { NEWS_PLAIN, NEWS_FAULT, NEWS_BAD, NEWS_GOOD };

struct news_item {
    int64_t at_us, last_us, wall_us;
    enum news_tone tone;
    uint64_t key;     /* identifies the wave (a burst of like events); 0: a single event */
    uint64_t count;   /* of devices or agents */
    uint64_t mark;    /* its bit in `counted`; 0: it counts nothing */
    uint64_t started; /* the processes of a wave of starts */
    char text[NEWS_TEXT_LEN];
};

/* All zero at first. News about devices also need `counted`, which the owner provides. */
struct news {
    struct news_item items[NEWS_MAX]; /* the oldest first */
    uint32_t n;
    uint64_t added;    /* items so far, including the dropped ones */
    uint64_t *counted; /* by device.v: the marks of the items that have counted it */
    uint32_t devices_n;
};

/* Take any event of a process; it may be slightly out of time order. */
void news_take(struct news *all, const struct topology *t, const struct event *e);
/* Add an item with the caller's text. */
__attribute__((format(printf, 4, 5))) void news_add(struct news *all, const struct event *e,
                                                    enum news_tone tone, const char *format, ...);
/* Add a fault or a heal; `site` must have just taken the same event. */
void news_fault(struct news *all, const struct site_state *site, const struct event *e);
/* Count a login. The caller detects it, because the event alone does not show the previous
 * state. */
void news_login(struct news *all, const struct event *e);

#endif
