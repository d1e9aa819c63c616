/* budget: how much disk the events, logs, call logs and run file of a cluster may take, and how
 * much they do (docs/reference/running.md). Call records and Raft's state do not count. */
#ifndef CLUSTER_JUDGE_STORE_BUDGET_H
#define CLUSTER_JUDGE_STORE_BUDGET_H

#include "node/base/id.h"

#include "node/base/topology.h"

#include <jansson.h>
#include <limits.h>

#define BUDGET_FILE     "budget.json"
#define BUDGET_MB       INT64_C(1000000)
#define BUDGET_DEFAULT  (2000 * BUDGET_MB)
#define BUDGET_MIN      (16 * BUDGET_MB)
#define BUDGET_MAX      (100000 * BUDGET_MB)
#define BUDGET_TEXT_LEN 24

/* The shares of the budget, in percent. What is above TRIM is room for the time that a trim
 * takes. */
#define BUDGET_LAST_CHANCE 92 /* a trim no longer waits for call records */
#define BUDGET_TRIM        80 /* a trim begins */
#define BUDGET_GOAL        70 /* what it aims for */
#define BUDGET_LOGS        4  /* what it leaves of all logs together */

/* As `rehome up` wrote it into the cluster's folder. */
struct budget {
    int64_t bytes;
    char command[PATH_MAX]; /* the program `rehome`, which trims */
    char workdir[PATH_MAX];
    char cluster[NAME_LEN];
    json_t *earlier; /* {"sub1/events.jsonl": its length when this life began} */
};

/* Blocks on disk, in bytes; a trimmed file is longer than that. */
struct budget_use {
    int64_t lines; /* the event files and call logs */
    int64_t total;
};

/* false: there is no such file, or it is damaged. Otherwise release `earlier`. */
bool budget_read(const char *cluster_dir, struct budget *ret);
/* The text of the file, which the caller frees. */
char *budget_text(const struct budget *b);
struct budget_use budget_measure(const char *cluster_dir, const struct topology *t);
int64_t budget_share(const struct budget *b, int percent);

/* Read "500MB" or "2GB"; the B may be left out. false: it is no such size, or out of bounds. */
bool budget_parse(const char *text, int64_t *ret_bytes);
/* "412 kB", "1.6 GB" */
const char *budget_size(int64_t bytes, char ret[BUDGET_TEXT_LEN]);

#endif
