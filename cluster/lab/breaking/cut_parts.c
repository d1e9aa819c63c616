#include "cluster/lab/breaking/cut_parts.h"

#include "node/base/proc_set.h"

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

/* Returns false at an unknown word, and leaves that in `word`. */
static bool read_part(const char *at, const char *end, const struct topology *t,
                      char word[WORD_LEN], struct cut_parts_side *ret)
{
    *ret = (struct cut_parts_side){0};
    while (next_word(&at, end, word)) {
        const struct target target = target_read(word, t);
        if (rest_of(word, t) != 0) {
            ret->rest |= rest_of(word, t);
        } else if (proc_id_some(target.proc)) {
            *(target.backup ? &ret->backups : &ret->procs) |= proc_set_of(target.proc);
        } else if (target.role != TARGET_ROLE_NONE) {
            *(target.backup ? &ret->role_backups : &ret->roles) |= 1u << target.role;
        } else {
            return false;
        }
    }
    return true;
}

static bool read_parts(const char *text, const struct topology *t, char word[WORD_LEN],
                       struct cut_parts *ret)
{
    const char *slash = slash_of(text);
    return slash != NULL && read_part(text, slash, t, word, &ret->from) &&
           read_part(slash + 1, slash + strlen(slash), t, word, &ret->to);
}

bool cut_parts_read(const char *text, const struct topology *t, struct cut_parts *ret)
{
    char word[WORD_LEN];
    return read_parts(text, t, word, ret);
}

static int add_target(struct target target, const struct topology *t,
                      const struct cluster_status *s, uint64_t *set)
{
    struct proc_id id = {0};
    TRY(target_resolve(target, t, s, &id));
    *set |= proc_set_of(id);
    return OUTCOME_DONE;
}

/* The processes of a part, without its `rest`. */
static int resolve_part(const struct cut_parts_side *part, const struct topology *t,
                        const struct cluster_status *s, uint64_t *ret)
{
    *ret = part->procs;
    PROC_SET_EACH (id, part->backups) {
        TRY(add_target((struct target){.proc = id, .backup = true}, t, s, ret));
    }

    for (enum target_role role = TARGET_ROLE_NONE + 1; role < TARGET_ROLES; role++) {
        if ((part->roles >> role & 1) != 0) {
            TRY(add_target((struct target){.role = role}, t, s, ret));
        }
        if ((part->role_backups >> role & 1) != 0) {
            TRY(add_target((struct target){.role = role, .backup = true}, t, s, ret));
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

bool cut_parts_has_word(const char *text, const char *word)
{
    const char *slash = slash_of(text);
    return slash != NULL &&
           (has_word(text, slash, word) || has_word(slash + 1, slash + strlen(slash), word));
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

int cut_parts_resolve(const struct cut_parts *parts, const char *text, const struct topology *t,
                      const struct cluster_status *s, uint64_t *ret_from, uint64_t *ret_to)
{
    uint64_t from = 0, to = 0;
    TRY(resolve_part(&parts->from, t, s, &from));
    TRY(resolve_part(&parts->to, t, s, &to));
    if ((from & to) != 0 || (parts->from.rest & parts->to.rest) != 0) {
        return outcome_error(OUTCOME_USAGE, NULL, SHARED_PART, text);
    }

    from |= parts->from.rest & ~to;
    to |= parts->to.rest & ~from;
    if (from == 0 || to == 0) {
        return no_parts(text);
    }

    *ret_from = from;
    *ret_to = to;
    return OUTCOME_DONE;
}

int cut_parts_find(const char *text, const struct topology *t, const struct cluster_status *s,
                   uint64_t *ret_from, uint64_t *ret_to)
{
    char word[WORD_LEN];
    struct cut_parts parts;
    if (slash_of(text) == NULL) {
        return no_parts(text);
    }
    if (!read_parts(text, t, word, &parts)) {
        return target_known(word, t);
    }
    return cut_parts_resolve(&parts, text, t, s, ret_from, ret_to);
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
