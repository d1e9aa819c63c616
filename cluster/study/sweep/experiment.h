/* experiment: the field `sweep` of a scenario file, which says what to vary, what to measure, and
 * what others have published (docs/reference/sweep.md). */
#ifndef CLUSTER_STUDY_SWEEP_EXPERIMENT_H
#define CLUSTER_STUDY_SWEEP_EXPERIMENT_H

#include "cluster/study/sweep/measure.h"
#include "node/config/yaml_file.h"

#define EXPERIMENT_PARTS_MAX 8
#define EXPERIMENT_AXES_MAX  2
#define EXPERIMENT_LIST_MAX  32
#define EXPERIMENT_WORD_LEN  64
#define EXPERIMENT_LINE_LEN  400
#define EXPERIMENT_TEXT_LEN  2000

enum experiment_formula {
    EXPERIMENT_NO_FORMULA,
    EXPERIMENT_ELECTION,
    EXPERIMENT_ROUND_TRIP,
    EXPERIMENT_READ,
    EXPERIMENT_LOAD,
    EXPERIMENT_CATCH_UP
};

struct experiment_list {
    char (*at)[EXPERIMENT_LINE_LEN];
    uint32_t at_count;
};

/* A published value of the experiment's first figure. */
struct experiment_published {
    char at[EXPERIMENT_WORD_LEN]; /* a value of the varied setting */
    enum measure_stat stat;
    char value[EXPERIMENT_WORD_LEN];
    bool or_more;
};

struct experiment_part {
    char title[EXPERIMENT_WORD_LEN];
    char text[EXPERIMENT_TEXT_LEN];
    struct experiment_list set, vary;
    struct experiment_list along;  /* settings that change in step with the first of `vary` */
    struct experiment_list labels; /* names for the values of that one */
    struct experiment_list fails;  /* the ids of the checks that it breaks on purpose */
    char source[EXPERIMENT_LINE_LEN];
    struct experiment_published *published;
    uint32_t published_count;
};

struct experiment {
    uint32_t trials;
    enum experiment_formula formula;
    struct experiment_list figures, set;
    struct experiment_part *parts;
    uint32_t parts_count;
};

/* A file without the field gives an experiment that is all zero. Complaints go where the file's do.
 * Free the result with experiment_free, which accepts NULL. */
MUST_CHECK enum err experiment_read(struct yaml_file *f, struct experiment **ret);
void experiment_free(struct experiment **e);
/* In thousandths, as a measure is; MEASURE_NONE if the text is no number. */
int64_t experiment_value(const struct experiment_published *p);

#endif
