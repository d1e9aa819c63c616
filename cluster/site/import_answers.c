#include "cluster/site/import_answers.h"

#include "cluster/site/import_agents.h"
#include "cluster/site/import_users.h"
#include "cluster/site/import_where.h"
#include "cluster/terminal/text.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <strings.h>

#define WORD_LEN   256
#define WORDS_MAX  (2 * IMPORT_PAIRS_MAX)
#define LISTED_MAX 24 /* names in a message */

struct words {
    char at[WORDS_MAX][WORD_LEN];
    uint32_t n; /* WORDS_MAX + 1: there are more */
};

/* Split at any of the separators, and drop the blanks around each word. */
static void split(const char *list, const char *separators, struct words *ret)
{
    ret->n = 0;
    for (list += strspn(list, ", \t"); *list != '\0'; list += strspn(list, ", \t")) {
        if (ret->n++ == WORDS_MAX) {
            return;
        }

        size_t length = strcspn(list, separators);
        while (list[length - 1] == ' ' || list[length - 1] == '\t') {
            length--;
        }
        snprintf(ret->at[ret->n - 1], WORD_LEN, "%.*s", (int)min(length, (size_t)WORD_LEN), list);
        list += length;
    }
}

void import_answers_list(char list[IMPORT_TEXT_LEN], uint32_t *listed, const char *name)
{
    if (*listed < LISTED_MAX) {
        text_add(list, IMPORT_TEXT_LEN, "%s%s", *listed > 0 ? ", " : "", name);
    } else if (*listed == LISTED_MAX) {
        text_add(list, IMPORT_TEXT_LEN, " and more");
    }
    ++*listed;
}

/* -- Servers -- */

static uint32_t server_of(const struct site_export *e, uint32_t manager)
{
    return e->tables[EXPORT_MANAGERS].rows[manager].server.row;
}

static bool has_manager(const struct site_export *e, uint32_t server)
{
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_MANAGERS); i++) {
        if (server_of(e, i) == server) {
            return true;
        }
    }
    return false;
}

static void list_servers(const struct site_export *e, char list[IMPORT_TEXT_LEN])
{
    uint32_t listed = 0;
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_MANAGERS); i++) {
        import_answers_list(list, &listed, site_export_name(e, EXPORT_SERVERS, server_of(e, i)));
    }
}

bool import_answers_server(const struct site_export *e, const char *name, uint32_t *ret,
                           char *ret_why)
{
    const uint32_t manager = name_index_find(&e->tables[EXPORT_MANAGERS].index, name);
    uint32_t server = name_index_find(&e->tables[EXPORT_SERVERS].index, name);
    if (server == EXPORT_NONE) {
        server = manager != EXPORT_NONE ? server_of(e, manager)
                                        : site_export_find_host(e, EXPORT_SERVERS, name);
    }

    if (server == EXPORT_NONE) {
        snprintf(ret_why, IMPORT_TEXT_LEN, "'%.255s' is not one of the servers: ", name);
        list_servers(e, ret_why);
        return false;
    }
    *ret = server;
    return true;
}

/* A name with "pub" is the best sign, then the description, then being the first. */
static void assume_publisher(struct import_answers *a)
{
    const struct site_export *e = a->export;
    int best = -1;
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_MANAGERS); i++) {
        const uint32_t server = server_of(e, i);
        const char *name = site_export_name(e, EXPORT_SERVERS, server);
        const char *pub = strcasestr(name, "pub");

        int signs = e->tables[EXPORT_SERVERS].rows[server].says_publisher ? 1 : 0;
        if ((pub != NULL && pub < name + strcspn(name, ".")) ||
            strcasestr(site_export_name(e, EXPORT_MANAGERS, i), "pub") != NULL) {
            signs += 2;
        }
        if (signs > best) {
            best = signs;
            a->publisher = server;
        }
    }
}

/* -- The users of the PGs -- */

static bool assume_users(struct import_answers *a, char *ret_why)
{
    snprintf(ret_why, IMPORT_TEXT_LEN, "several application users could be those of PGs: ");
    uint32_t found = 0;
    for (enum import_likeness least = IMPORT_NAMED_PG; least > IMPORT_ONLY_PHONES && found == 0;
         least--) {
        found = import_users_list(a->export, least, ret_why, &a->pairs[0].user);
    }

    a->pairs_n = found == 1 ? 1 : 0;
    return found <= 1;
}

/* A later user's own phones may be the seats that an earlier one had. */
static uint32_t first_pair_without_phones(const struct import_answers *a)
{
    uint8_t *pairs = import_agents_phones(a);
    uint32_t pair = 0;
    while (pair < a->pairs_n &&
           memchr(pairs, (int)pair + 1, site_export_count(a->export, EXPORT_PHONES)) != NULL) {
        pair++;
    }

    free(pairs);
    return pair;
}

static void add_user_choices(const struct import_answers *a, char *ret_why)
{
    char choices[IMPORT_TEXT_LEN];
    import_answers_choices(a, IMPORT_PG_USERS, choices);
    if (choices[0] == '\0') {
        text_add(ret_why, IMPORT_TEXT_LEN, "; no user in the export controls a phone");
    } else {
        text_add(ret_why, IMPORT_TEXT_LEN, "; these control phones: %s", choices);
    }
}

static bool take_user(struct import_answers *a, const char *name, char *ret_why)
{
    const uint32_t user = name_index_find(&a->export->tables[EXPORT_USERS].index, name);
    if (user == EXPORT_NONE) {
        snprintf(ret_why, IMPORT_TEXT_LEN, "the export has no application user '%s'", name);
        add_user_choices(a, ret_why);
        return false;
    }

    a->pairs[a->pairs_n++].user = user;
    const uint32_t idle = first_pair_without_phones(a);
    if (idle < a->pairs_n) {
        snprintf(ret_why, IMPORT_TEXT_LEN, "'%s' controls no phone%s",
                 site_export_name(a->export, EXPORT_USERS, a->pairs[idle].user),
                 a->pairs_n > 1 ? " besides those of the other users" : "");
        add_user_choices(a, ret_why);
        return false;
    }
    return true;
}

static bool take_users(struct import_answers *a, const char *answer, char *ret_why)
{
    struct words names;
    split(answer, ",", &names); /* the name of a user may contain blanks */
    a->pairs_n = 0;

    if (names.n == 1 && strcasecmp(names.at[0], IMPORT_NO_PG) == 0) {
        return true;
    }
    if (names.n == 0 || names.n > IMPORT_PAIRS_MAX) {
        snprintf(ret_why, IMPORT_TEXT_LEN,
                 "name one user for each PG pair, at most %d, or '" IMPORT_NO_PG "'",
                 IMPORT_PAIRS_MAX);
        return false;
    }

    for (uint32_t i = 0; i < names.n; i++) {
        if (!take_user(a, names.at[i], ret_why)) {
            return false;
        }
    }
    return true;
}

/* -- CTI Managers -- */

static uint32_t busiest_group(const struct site_export *e, const uint8_t *pairs, uint32_t pair)
{
    uint32_t agents[GROUPS_MAX] = {0};
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_PHONES); i++) {
        agents[site_export_pool(e, EXPORT_PHONES, i)->group.row] += pairs[i] == pair + 1;
    }

    uint32_t busiest = 0;
    for (uint32_t i = 0; i < site_export_count(e, EXPORT_GROUPS); i++) {
        if (agents[i] > agents[busiest]) {
            busiest = i;
        }
    }
    return busiest;
}

/* Another server than `taken`, if there is one; a subscriber if possible. */
static uint32_t other_server(const struct import_answers *a, uint32_t taken)
{
    for (uint32_t i = 0; i < site_export_count(a->export, EXPORT_MANAGERS); i++) {
        const uint32_t server = server_of(a->export, i);
        if (server != taken && server != a->publisher) {
            return server;
        }
    }
    return has_manager(a->export, a->publisher) ? a->publisher : taken;
}

/* The sides use the first two servers of the group that has most of the pair's agents. */
static void assume_ctimanagers(struct import_answers *a)
{
    const struct site_export *e = a->export;
    uint8_t *pairs = import_agents_phones(a);

    for (uint32_t pair = 0; pair < a->pairs_n; pair++) {
        const struct export_reference *members =
            e->tables[EXPORT_GROUPS].rows[busiest_group(e, pairs, pair)].members;
        uint32_t *sides = a->pairs[pair].ctimanagers;

        sides[0] = server_of(e, members[0].row);
        if (members[1].row != EXPORT_NONE) {
            sides[1] = server_of(e, members[1].row);
        } else {
            sides[1] = other_server(a, sides[0]);
        }
    }
    free(pairs);
}

static bool take_ctimanagers(struct import_answers *a, const char *answer, char *ret_why)
{
    struct words names;
    split(answer, ", \t", &names);
    if (a->pairs_n == 0) {
        snprintf(ret_why, IMPORT_TEXT_LEN, "there is no PG without --pg-user NAME");
        add_user_choices(a, ret_why);
        return false;
    }
    if (names.n != 2 && names.n != 2 * a->pairs_n) {
        snprintf(ret_why, IMPORT_TEXT_LEN, "name two servers, for side A and side B%s",
                 a->pairs_n > 1 ? ", or two for each PG pair" : "; they may be the same");
        return false;
    }

    for (uint32_t i = 0; i < 2 * a->pairs_n; i++) {
        const char *name = names.at[i % names.n];
        uint32_t *server = &a->pairs[i / 2].ctimanagers[i % 2];
        if (!import_answers_server(a->export, name, server, ret_why)) {
            return false;
        }
        if (!has_manager(a->export, *server)) {
            snprintf(ret_why, IMPORT_TEXT_LEN, "'%s' is not in callmanager.csv, which has: ", name);
            list_servers(a->export, ret_why);
            return false;
        }
    }
    return true;
}

/* -- Any question -- */

void import_answers_init(struct import_answers *a, const struct site_export *e)
{
    *a = (struct import_answers){.export = e, .places = json_object(), .callers = json_object()};
    for (enum import_question q = 0; q < IMPORT_QUESTIONS; q++) {
        a->assumed[q] = true;
    }
}

void import_answers_deinit(struct import_answers *a)
{
    json_decref(a->places);
    json_decref(a->callers);
    free(a->settled_callers);
    free(a->settled_seats);
}

bool import_answers_take(struct import_answers *a, enum import_question q, const char *answer,
                         char ret_why[IMPORT_TEXT_LEN])
{
    a->assumed[q] = false;
    switch (q) {
    case IMPORT_PUBLISHER:
        return import_answers_server(a->export, answer, &a->publisher, ret_why);
    case IMPORT_PG_USERS:
        return take_users(a, answer, ret_why);
    case IMPORT_CTIMANAGERS:
        return take_ctimanagers(a, answer, ret_why);
    case IMPORT_PLACES:
        return import_where_take_places(a, answer, ret_why);
    case IMPORT_CALLERS:
        return import_where_take_callers(a, answer, ret_why);
    case IMPORT_QUESTIONS:
        break;
    }
    UNREACHABLE("not a question");
}

bool import_answers_assume(struct import_answers *a, enum import_question q,
                           char ret_why[IMPORT_TEXT_LEN])
{
    a->assumed[q] = true;
    switch (q) {
    case IMPORT_PUBLISHER:
        assume_publisher(a);
        return true;
    case IMPORT_PG_USERS:
        return assume_users(a, ret_why);
    case IMPORT_CTIMANAGERS:
        assume_ctimanagers(a);
        return true;
    case IMPORT_PLACES:
    case IMPORT_CALLERS:
        return true;
    case IMPORT_QUESTIONS:
        break;
    }
    UNREACHABLE("not a question");
}

static void add_name(const struct import_answers *a, enum export_kind kind, uint32_t row,
                     char text[IMPORT_TEXT_LEN])
{
    text_add(text, IMPORT_TEXT_LEN, "%s%s", text[0] != '\0' ? "," : "",
             site_export_name(a->export, kind, row));
}

void import_answers_text(const struct import_answers *a, enum import_question q,
                         char ret[IMPORT_TEXT_LEN])
{
    ret[0] = '\0';
    if (q == IMPORT_PLACES || q == IMPORT_CALLERS) {
        if (q == IMPORT_PLACES || import_where_list_gateways(a, true, ret) == 0) {
            snprintf(ret, IMPORT_TEXT_LEN, "not known");
        }
        return;
    }
    if (q == IMPORT_PUBLISHER) {
        add_name(a, EXPORT_SERVERS, a->publisher, ret);
        return;
    }

    for (uint32_t pair = 0; pair < a->pairs_n; pair++) {
        if (q == IMPORT_PG_USERS) {
            add_name(a, EXPORT_USERS, a->pairs[pair].user, ret);
        } else {
            add_name(a, EXPORT_SERVERS, a->pairs[pair].ctimanagers[0], ret);
            add_name(a, EXPORT_SERVERS, a->pairs[pair].ctimanagers[1], ret);
        }
    }
    if (a->pairs_n == 0) {
        snprintf(ret, IMPORT_TEXT_LEN, IMPORT_NO_PG);
    }
}

void import_answers_choices(const struct import_answers *a, enum import_question q,
                            char ret[IMPORT_TEXT_LEN])
{
    uint32_t last = 0;
    ret[0] = '\0';
    if (q == IMPORT_PG_USERS) {
        (void)import_users_list(a->export, IMPORT_ONLY_PHONES, ret, &last);
    } else if (q == IMPORT_CALLERS) {
        for (uint32_t listed = 0; listed < site_export_count(a->export, EXPORT_TRUNKS);) {
            import_answers_list(ret, &listed, site_export_name(a->export, EXPORT_TRUNKS, listed));
        }
    } else {
        list_servers(a->export, ret);
    }
}
