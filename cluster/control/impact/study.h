/* study: all losses of one site, each over as many seeds as its figures need. */
#ifndef CLUSTER_CONTROL_IMPACT_STUDY_H
#define CLUSTER_CONTROL_IMPACT_STUDY_H

#include "cluster/control/impact/figures.h"

#define STUDY_SEEDS_LEAST 3
#define STUDY_SEEDS_MOST  9 /* unless more are asked for */

/* X(NAME, word, for people), the mildest first. */
#define STUDY_EFFECT_MAP(X)                 \
    X(NONE, none, "no effect")              \
    X(RECOVERS, recovers, "recovers")       \
    X(PARTIAL, partial_outage, "part down") \
    X(OUTAGE, outage, "outage")

#define STUDY_ENUM(name, word, text) STUDY_##name,
enum study_effect { STUDY_EFFECT_MAP(STUDY_ENUM) STUDY_EFFECTS };
#undef STUDY_ENUM

struct study_row {
    struct loss loss;
    struct figures *runs;          /* of the seeds 1 to n */
    uint32_t seeds;                /* 0: it has not been played */
    enum study_effect effect;      /* the worst of any seed */
    uint32_t seeds_worst;          /* that had it; the next two are of those */
    const struct figures *typical; /* the run with the median routing gap */
    int64_t median[FIGURE_COUNT];
    int64_t min[FIGURE_COUNT], max[FIGURE_COUNT]; /* of all seeds */
};

struct study {
    struct topology site;
    bool crash;
    bool traffic_assumed; /* the file has no customers, so some were made up */
    struct study_row *rows;
    uint32_t rows_n;
};

#define STUDY_EACH(row, s) \
    for (const struct study_row *row = (s)->rows; (row) < (s)->rows + (s)->rows_n; (row)++)

/* How a study is computed, and who watches. */
struct study_work {
    uint32_t jobs;
    uint32_t seeds;               /* for each single loss; 0: until its figures stand */
    const struct study_row *only; /* NULL: all */
    void *context;
    /* `what` is NULL before something else is said. */
    void (*progress)(void *context, const char *what, uint32_t done, uint32_t of);
};

/* It lives as long as the command. */
struct study *study_new(const struct topology *site, bool crash);

/* These print every error except OUTCOME_INTERRUPTED, and keep partial results. */
MUST_CHECK int study_singles(struct study *s, const struct study_work *work);
/* One seed, and without the repair: of each two servers; of each single loss. */
MUST_CHECK int study_pairs(struct study *s, const struct study_work *work);
MUST_CHECK int study_first_look(struct study *s, const struct study_work *work);
MUST_CHECK int study_trial(struct study *s, const struct study_work *work);

/* NULL: the site has no such loss. */
const struct study_row *study_find(const struct study *s, const char *id);
/* The loss of just these one or two servers; NULL: it has not been played. */
const struct study_row *study_of(const struct study *s, uint64_t servers);
/* Whether it is a single loss that has been played. */
bool study_is_single(const struct study_row *row);
/* Whether it is a single loss with a row of its own in the tables: not a link's second name. */
bool study_is_listed(const struct study_row *row);
/* Whether it is listed, and its figures describe the site: not an island. */
bool study_is_known(const struct study_row *row);
/* Whether the loss leaves more down than the devices that it takes itself. */
bool study_spreads(const struct study_row *row);
/* The known loss that leaves the most down; NULL: none leaves anything down. */
const struct study_row *study_worst(const struct study *s);
/* The row that is listed for this loss: itself, or the other end of its link. */
const struct study_row *study_listed(const struct study *s, const struct study_row *row);
/* Whether its seeds agree in the effect, and within a fifth in the times that lead the table. */
bool study_stands(const struct study_row *row);
/* The widest spread of those times. */
int64_t study_spread_ms(const struct study_row *row);
/* How much stays out of service, to compare losses by; 0: nothing. */
int64_t study_harm(const struct study_row *row);
/* The servers whose loss together with this one is worse than either alone: it raises a count, or
 * makes a time endless. */
uint64_t study_further(const struct study *s, const struct study_row *row, enum figure figure);
/* The single losses of two sites side by side, without those that neither feels. One that a site
 * does not have is NULL. */
typedef void study_both(void *context, const struct study_row *one, const struct study_row *other);
void study_compare(const struct study *s, const struct study *other, study_both *each,
                   void *context);
const char *study_effect_word(enum study_effect effect);
const char *study_effect_text(enum study_effect effect);

#endif
