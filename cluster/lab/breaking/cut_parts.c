#include "cluster/lab/breaking/cut_parts.h"

#include "cluster/lab/breaking/target.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define WORD_LEN (2 * NAME_LEN)
#define BLANKS   " \t"

/* Read the next word of a comma-separated list, without the blanks around it; false at the end. */
static bool next_word(const char **at, const char *end, char ret[WORD_LEN])
{
    const char *p = *at;
    if (p >= end) {
        return false;
    }

    p += strspn(p, BLANKS);
    const char *comma = p;
    while (comma < end && *comma != ',') {
        comma++;
    }
    const char *last = comma;
    while (last > p && strchr(BLANKS, last[-1]) != NULL) {
        last--;
    }

    snprintf(ret, WORD_LEN, "%.*s", (int)(last - p), p);
    *at = comma < end ? comma + 1 : end;
    return true;
}

#define NO_PARTS    "'%s' needs two sides separated by /"
#define SHARED_PART "'%s' has a process on both sides"

static int no_parts(const char *text)
{
    return outcome_error(OUTCOME_USAGE, "rehome partition \"sub1 / pub,sub2\"", NO_PARTS, text);
}

/* The slash between the two parts; NULL unless there is exactly one. */
static const char *slash_of(const char *text)
{
    const char *slash = strchr(text, '/');
    return slash != NULL && strchr(slash + 1, '/') == NULL ? slash : NULL;
}

/* The processes from which a word takes those that are not in the other part; or none. */
static uint64_t rest_of(const char *word, const struct topology *t)
{
    if (strcmp(word, CUT_PARTS_REST) == 0) {
        return ((UINT64_C(1) << t->procs_n) - 1) << 1;
    }

    uint64_t nodes = 0;
    for (uint32_t i = 0; i < t->procs_n; i++) {
        nodes |= (uint64_t)(t->procs[i].kind == PROC_NODE) << (i + 1);
    }
    return strcmp(word, CUT_PARTS_NODES) == 0 ? nodes : 0;
}

static int read_part(const char *at, const char *end, const struct topology *t,
                     const struct cluster_status *cluster_status, uint64_t *ret, uint64_t *ret_rest)
{
    char word[WORD_LEN];
    *ret = 0;
    *ret_rest = 0;
    while (next_word(&at, end, word)) {
        struct proc_id id = {0};
        if (rest_of(word, t) != 0) {
            *ret_rest |= rest_of(word, t);
            continue;
        }

        TRY(target_find(word, t, cluster_status, &id));
        if (proc_id_some(id)) {
            *ret |= UINT64_C(1) << id.v;
        }
    }
    return OUTCOME_DONE;
}

__attribute__((format(printf, 2, 3))) static bool reject(struct cut_parts_wrong *w,
                                                         const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(w->why, sizeof w->why, format, args);
    va_end(args);
    return false;
}

/* Whether each word of a part is known. */
static bool check_words(const char *at, const char *end, const struct topology *t,
                        struct cut_parts_wrong *ret)
{
    char word[WORD_LEN];
    while (next_word(&at, end, word)) {
        struct nearest near = target_nearest(word, t);
        if (near.distance != 0 && rest_of(word, t) == 0) {
            ret->near = near.best;
            return reject(ret, "there is no process or role '%s'", word);
        }
    }
    return true;
}

static bool has_word(const char *at, const char *end, const char *wanted)
{
    char word[WORD_LEN];
    while (next_word(&at, end, word)) {
        if (strcmp(word, wanted) == 0) {
            return true;
        }
    }
    return false;
}

bool cut_parts_check(const char *text, const struct topology *t, struct cut_parts_wrong *ret)
{
    char word[WORD_LEN];
    const char *slash = slash_of(text);
    const char *end = text + strlen(text);
    *ret = (struct cut_parts_wrong){.near = NULL};
    if (slash == NULL || strspn(text, BLANKS) == (size_t)(slash - text) ||
        slash + 1 + strspn(slash + 1, BLANKS) == end) {
        return reject(ret, NO_PARTS, text);
    }

    if (!check_words(text, slash, t, ret) || !check_words(slash + 1, end, t, ret)) {
        return false;
    }

    for (const char *at = text; next_word(&at, slash, word);) {
        if (has_word(slash + 1, end, word)) {
            return reject(ret, SHARED_PART, text);
        }
    }
    return true;
}

int cut_parts_known(const char *text, const struct topology *t)
{
    struct cut_parts_wrong w;
    if (cut_parts_check(text, t, &w)) {
        return OUTCOME_DONE;
    }

    const char *example = "rehome partition \"sub1 / pub,sub2\"";
    if (w.near != NULL) {
        return outcome_error(OUTCOME_USAGE, example, "%s; the nearest name is '%s'", w.why, w.near);
    }
    return outcome_error(OUTCOME_USAGE, example, "%s", w.why);
}

int cut_parts_find(const char *text, const struct topology *t, const struct cluster_status *s,
                   uint64_t *ret_from, uint64_t *ret_to)
{
    const char *slash = slash_of(text);
    if (slash == NULL) {
        return no_parts(text);
    }

    uint64_t from, to, from_rest, to_rest;
    TRY(read_part(text, slash, t, s, &from, &from_rest));
    TRY(read_part(slash + 1, slash + strlen(slash), t, s, &to, &to_rest));
    if ((from & to) != 0 || (from_rest & to_rest) != 0) {
        return outcome_error(OUTCOME_USAGE, NULL, SHARED_PART, text);
    }

    from |= from_rest & ~to;
    to |= to_rest & ~from;
    if (from == 0 || to == 0) {
        return no_parts(text);
    }

    *ret_from = from;
    *ret_to = to;
    return OUTCOME_DONE;
}

int cut_parts_separate(const struct cut *cut, const char *words, const struct topology *t)
{
    if (!cut_separates(cut, t)) {
        return outcome_error(OUTCOME_CONFIG, NULL,
                             "on the private network, %s parts no pair of PG or controller sides",
                             words);
    }
    return OUTCOME_DONE;
}
