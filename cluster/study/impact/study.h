/* study: all losses of one site, with the figures of their seeds. rounds.h plays them. */
#ifndef CLUSTER_STUDY_IMPACT_STUDY_H
#define CLUSTER_STUDY_IMPACT_STUDY_H

#include "cluster/study/impact/guess_doubt.h"
#include "cluster/study/impact/symmetry.h"

#define STUDY_SEEDS_LEAST 3
#define STUDY_SEEDS_MOST  9 /* unless more are asked for */

/* X(NAME, word in JSON, text in reports), the mildest first. */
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
    struct loss_cost *runs;          /* of the seeds 1 to n */
    uint32_t seeds;                  /* 0: it has not been played */
    enum study_effect effect;        /* the worst of any seed */
    uint32_t seeds_worst;            /* the seeds with that effect; the next two use only those */
    const struct loss_cost *typical; /* the run with the median routing gap */
    int64_t median[FIGURE_COUNT];
    int64_t min[FIGURE_COUNT], max[FIGURE_COUNT]; /* of all seeds */
    struct loss_channels channels; /* none are lacking while they or the traffic are guessed */
    bool no_gateway;               /* the site has gateways, and all stay out */
    struct guess_doubt doubt;
    bool calls_guessed; /* its counts of calls are not those of the site */
};

struct study {
    struct topology site;
    enum loss_how how;
    bool traffic_assumed;     /* the file has no customer calls, so a rate was assumed */
    uint32_t places_left_out; /* places of devices whose loss is not simulated (branches.h) */
    struct study_row *rows;
    uint32_t rows_n;
    struct symmetry *symmetries; /* by row */
};

#define STUDY_EACH(row, s) \
    for (const struct study_row *row = (s)->rows; (row) < (s)->rows + (s)->rows_n; (row)++)

/* The options of a study, and its progress callback. */
struct study_work {
    uint32_t jobs;
    uint32_t seeds;               /* for each single loss; 0: until study_is_stable */
    const struct study_row *only; /* NULL: all */
    void *context;
    /* Called with a NULL `what` to clear the display before an error is printed. */
    void (*progress)(void *context, const char *what, uint32_t done, uint32_t of);
    /* Called with the first result of each single loss of the site. */
    void (*played)(void *context, const struct study_row *row);
};

struct study *study_new(const struct topology *site, enum loss_how how);
void study_free(struct study **study);

void study_add_run(const struct study *s, struct study_row *row, const struct loss_cost *run);
/* The number of runs that include the repair. A first look has none, and is replaced by the first
 * complete run. */
uint32_t study_whole_runs(const struct study_row *row);

bool study_calls_are_guessed(const struct study *s);
/* NULL: the site has no such loss. */
const struct study_row *study_find(const struct study *s, const char *id);
/* The equal loss whose runs this one took over; NULL: it was played itself. */
const struct study_row *study_original(const struct study *s, const struct study_row *row);
/* The loss of just these one or two servers; NULL: it has not been played. */
const struct study_row *study_of(const struct study *s, uint64_t servers);
/* Whether it is a single loss that has been played. */
bool study_is_single(const struct study_row *row);
/* Whether it is a single loss with a row of its own in the tables: not a link's second name. */
bool study_is_listed(const struct study_row *row);
/* Whether the loss leaves more down than the devices that it takes itself. */
bool study_spreads(const struct study_row *row);
/* Whether it is listed, and depends on no guess. */
bool study_is_fact(const struct study_row *row);
/* The loss of the place that is known to have all nodes; NULL: there is none. */
const struct study_row *study_only_centre(const struct study *s);
/* The row that is listed for this loss: itself, or the other end of its link. */
const struct study_row *study_listed(const struct study *s, const struct study_row *row);
/* Whether all seeds have the same effect, and their longest outages of routing, phones and agents
 * differ by at most a second or a fifth. */
bool study_is_stable(const struct study_row *row);
/* The largest difference between seeds in the longest outage of routing, phones or agents. */
int64_t study_spread_ms(const struct study_row *row);
/* How much stays out of service, to compare losses by; 0: nothing. */
int64_t study_harm(const struct study_row *row);
/* The part of that which depends on no guess. */
int64_t study_known_harm(const struct study_row *row);
/* For how long new calls fail: all of them, or with `part` only some. */
struct study_routing {
    bool part;
    int64_t ms; /* 0: none fail; LOSS_COST_NEVER: until the repair */
};
struct study_routing study_routing_of(const struct study_row *row);
/* The longest interruption of routing, or of a user who comes back; 0: none is felt. */
int64_t study_longest_ms(const struct study_row *row);
/* The phones that registered with another node. */
uint32_t study_moved(const struct loss_cost *run);
/* The servers whose loss together with this one is worse than either alone: it raises a count, or
 * makes a time endless. */
uint64_t study_further(const struct study *s, const struct study_row *row, enum figure figure);
/* Calls `each` with the same single loss of both sites, unless it affects neither. A row is NULL if
 * its site has no such loss. */
typedef void study_both(void *context, const struct study_row *one, const struct study_row *other);
void study_compare(const struct study *s, const struct study *other, study_both *each,
                   void *context);
const char *study_effect_word(enum study_effect effect);
const char *study_effect_text(enum study_effect effect);

#endif
