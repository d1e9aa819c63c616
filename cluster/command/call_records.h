/* call_records: call records, their ledger and the story of one call as JSON, for `rehome tcd` and
 * for a replay file. Functions that return an exit code print any error. */
#ifndef CLUSTER_COMMAND_CALL_RECORDS_H
#define CLUSTER_COMMAND_CALL_RECORDS_H

#include "cluster/lab/query/cluster_view.h"
#include "cluster/terminal/outcome.h"

#include <jansson.h>

struct call_records_range {
    int64_t until_wall_us;
    int64_t last; /* only so many of the newest rows; negative: all */
};

/* Add the rows of a logger's database, or of the recorded run up to its moment, to `rows`, and the
 * names of their columns to `columns`, which may be NULL. */
MUST_CHECK int call_records_of_logger(const char *path, struct call_records_range range,
                                      json_t *rows, json_t *columns);
MUST_CHECK int call_records_of_run(const struct view *s, struct call_records_range range,
                                   json_t *rows, json_t *columns);
/* This cuts a recorded run off at its moment, so call it last. */
MUST_CHECK int call_records_ledger(const struct view *s, json_t **ret_ledger);

/* A cell of a row: "-" or 0 if it is empty. */
const char *call_records_word(const json_t *row, const char *key);
int64_t call_records_number(const json_t *row, const char *key);
struct call_id call_records_call(const json_t *row);

/* The story of a call, with those of `rows` that belong to it; the others are removed. The caller
 * frees the story. */
struct story *call_records_story(const struct view *s, struct call_id call, json_t *rows);
/* The story's sentences, as a new array. */
json_t *call_records_story_json(const struct topology *t, struct story *story);
/* The sentences of the calls of all these rows, by CallReferenceID. */
json_t *call_records_stories_json(const struct view *s, json_t *rows);

#endif
