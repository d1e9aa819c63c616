#include "cluster/chaos/scenario/scenario_checks.h"

#include "cluster/chaos/scenario/bundled_promises.h"
#include "cluster/judge/check/check.h"

#include <stdio.h>
#include <string.h>

#define BETWEEN ", "

bool scenario_checks_next(const char **at, char ret_id[CHECK_ID_LEN])
{
    const char *word = *at + strspn(*at, BETWEEN);
    size_t length = strcspn(word, BETWEEN);
    snprintf(ret_id, CHECK_ID_LEN, "%.*s", (int)length, word);
    *at = word + length;
    return length > 0;
}

/* Offer a check to the search for the nearest id; on the first exact match, keep its text. */
static void offer(struct nearest *near, const char *id, const char *text, const char **found)
{
    nearest_offer(near, id);
    if (*found == NULL && strcmp(near->word, id) == 0) {
        *found = text;
    }
}

/* Search the checks that judge this scenario's runs: the invariants and its own promises. */
static const char *find_own(const struct scenario *s, struct nearest *near)
{
    size_t n = 0;
    const char *found = NULL;
    const struct check *invariants = check_invariants(&n);
    for (size_t i = 0; i < n; i++) {
        offer(near, invariants[i].id, invariants[i].title, &found);
    }
    for (uint32_t i = 0; i < s->promises_count; i++) {
        offer(near, s->promises[i].id, s->promises[i].text, &found);
    }
    return found;
}

const char *scenario_checks_find(const struct scenario *s, const char *id, struct nearest *ret_near)
{
    const char *whose = NULL;
    const struct promise *p = NULL;
    struct nearest near = nearest_to(id);
    const char *found = find_own(s, &near);
    for (size_t i = 0; found == NULL && (p = bundled_promises_nth(i, &whose)) != NULL; i++) {
        offer(&near, p->id, p->text, &found);
    }

    if (ret_near != NULL) {
        *ret_near = near;
    }
    return found;
}

bool scenario_checks_judges(const struct scenario *s, const char *id)
{
    struct nearest near = nearest_to(id);
    return find_own(s, &near) != NULL;
}
