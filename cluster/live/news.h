/* news: the last important events of a cluster in words, for the live page and `rehome watch`. An
 * event that affects many at once is one item: "907 phones moved to sub2". */
#ifndef CLUSTER_LIVE_NEWS_H
#define CLUSTER_LIVE_NEWS_H

#include "cluster/figures/site_state.h"

#define NEWS_MAX      48  /* the oldest is dropped */
#define NEWS_TEXT_LEN 160 /* a longer text ends in "..." */

enum news_tone { NEWS_PLAIN, NEWS_FAULT, NEWS_BAD, NEWS_GOOD };

struct news_item {
    int64_t at_us, last_us, wall_us;
    enum news_tone tone;
    uint64_t key; /* of its wave; 0: it stands alone */
    uint64_t count;
    uint64_t started; /* the processes of a wave of starts */
    char text[NEWS_TEXT_LEN];
};

/* All zero at first. */
struct news {
    struct news_item items[NEWS_MAX]; /* the oldest first */
    uint32_t n;
};

/* Any event of a process, also one that is a little late. */
void news_take(struct news *all, const struct topology *t, const struct event *e);
/* An item in the caller's own words. */
__attribute__((format(printf, 4, 5))) void news_add(struct news *all, const struct event *e,
                                                    enum news_tone tone, const char *format, ...);
/* A fault or a heal, which the state has just taken. */
void news_fault(struct news *all, const struct site_state *site, const struct event *e);
/* Only the reducer knows that this change of an agent's state is a login. */
void news_login(struct news *all, const struct event *e);

#endif
