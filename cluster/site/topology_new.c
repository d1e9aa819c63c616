#include "cluster/site/topology_new.h"

#include "cluster/site/site_file.h"
#include "cluster/site/site_model.h"
#include "node/base/directory.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/name.h"
#include "node/base/number.h"

#include <stdlib.h>
#include <string.h>

#define FIRST_PHONE   1001
#define FIRST_AGENT   5001
#define GATEWAYS      4
#define DIALLED       8
#define FIRST_DIALLED 80001

static const char *const skills[] = {"sales", "service", "billing", "support"};
#define SKILLS (sizeof skills / sizeof skills[0])

static uint32_t subscribers(const struct site_answers *s)
{
    return s->servers_n - 1;
}

/* The other processes of the file; a server cannot have their names. */
static const char *const others[] = {"pga", "pgb", "icma", "icmb", "fleet", "recorder"};

static bool is_other(const char *name)
{
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        if (name_is_same_host(others[i], name)) {
            return true;
        }
    }
    return false;
}

/* -- Answers -- */

static bool take_name(struct site_answers *s, const char *answer, char *why)
{
    const char *wrong = name_folder_problem(answer);
    if (wrong != NULL) {
        snprintf(why, SITE_WHY_LEN, "the name %s", wrong);
        return false;
    }
    snprintf(s->name, sizeof s->name, "%s", answer);
    return true;
}

static bool server_named(const struct site_answers *s, const char *name, uint32_t *ret)
{
    for (uint32_t i = 0; i < s->servers_n; i++) {
        if (name_is_same_host(s->servers[i], name)) {
            *ret = i;
            return true;
        }
    }
    return false;
}

#define WORD_LEN (NAME_LEN + 1) /* one more, so that truncation cannot make a long name valid */

/* Take the next word from a list separated by commas or blanks; false at the end. */
static bool next_word(const char **list, char ret[WORD_LEN])
{
    const char *begin = *list + strspn(*list, ", \t");
    size_t n = strcspn(begin, ", \t");
    snprintf(ret, WORD_LEN, "%.*s", (int)n, begin);
    *list = begin + n;
    return n > 0;
}

static bool take_servers(struct site_answers *s, const char *answer, char *why)
{
    char name[WORD_LEN];
    uint32_t same = 0;
    s->servers_n = 0;

    while (next_word(&answer, name)) {
        if (s->servers_n == NODES_MAX) {
            snprintf(why, SITE_WHY_LEN, "a cluster has at most %d servers here", NODES_MAX);
            return false;
        }
        if (!name_is_host(name) || strlen(name) >= NAME_LEN || name_is_reserved(name)) {
            snprintf(why, SITE_WHY_LEN,
                     "'%s' cannot be the name of a server: " NAME_HOST_RULE "; at most %d bytes",
                     name, NAME_LEN - 1);
            return false;
        }
        if (is_other(name)) {
            snprintf(why, SITE_WHY_LEN, "'%s' will be another process of the cluster", name);
            return false;
        }
        if (server_named(s, name, &same)) {
            snprintf(why, SITE_WHY_LEN, "'%s' is there twice", name);
            return false;
        }

        memcpy(s->servers[s->servers_n++], name, NAME_LEN);
    }

    snprintf(why, SITE_WHY_LEN, "a cluster needs at least a publisher");
    return s->servers_n > 0;
}

static bool take_count(uint32_t *ret, const char *answer, uint32_t low, uint32_t high, char *why)
{
    uint64_t n = 0;
    if (!number_read(answer, high, &n) || n < low) {
        snprintf(why, SITE_WHY_LEN, "'%.40s' is not a number from %u to %u", answer, low, high);
        return false;
    }
    *ret = (uint32_t)n;
    return true;
}

static bool take_ctimanagers(struct site_answers *s, const char *answer, char *why)
{
    char name[WORD_LEN];
    uint32_t n = 0;
    for (; next_word(&answer, name); n++) {
        if (n == 2) {
            snprintf(why, SITE_WHY_LEN, "a PG has two sides, '%s' would be a third", name);
            return false;
        }
        if (!server_named(s, name, &s->ctimanagers[n])) {
            snprintf(why, SITE_WHY_LEN, "no server is named '%s'", name);
            return false;
        }
    }

    snprintf(why, SITE_WHY_LEN, "a PG has two sides; both may use the same server");
    return n == 2;
}

bool site_answer(struct site_answers *s, enum site_question q, const char *answer,
                 char why[SITE_WHY_LEN])
{
    switch (q) {
    case SITE_NAME:
        return take_name(s, answer, why);
    case SITE_SERVERS:
        return take_servers(s, answer, why);
    case SITE_PHONES:
        return take_count(&s->phones, answer, 1, PHONES_MAX, why);
    case SITE_AGENTS:
        return take_count(&s->agents, answer, 1, min(s->phones, (uint32_t)AGENTS_MAX), why);
    case SITE_CTIMANAGERS:
        return take_ctimanagers(s, answer, why);
    case SITE_QUESTIONS:
        break;
    }
    UNREACHABLE("not a question");
}

void site_usual(const struct site_answers *s, enum site_question q, char ret[SITE_ANSWER_LEN])
{
    static const char *const anywhere[] = {
        [SITE_NAME] = "site", [SITE_SERVERS] = "pub,sub1,sub2", [SITE_PHONES] = "1000"};
    if (q == SITE_AGENTS) {
        snprintf(ret, SITE_ANSWER_LEN, "%u", (s->phones + 9) / 10);
    } else if (q == SITE_CTIMANAGERS) {
        snprintf(ret, SITE_ANSWER_LEN, "%s,%s", s->servers[subscribers(s) > 0 ? 1 : 0],
                 s->servers[subscribers(s) > 1 ? 2 : 0]);
    } else {
        ASSERT(q < sizeof anywhere / sizeof anywhere[0]);
        snprintf(ret, SITE_ANSWER_LEN, "%s", anywhere[q]);
    }
}

/* -- The file -- */

/* The number of servers that are the primary of some phones. Two subscribers are one primary and
 * its backup; with more, each is the primary for a share and the following ones are its backups. */
static uint32_t homes(const struct site_answers *s)
{
    return subscribers(s) > 2 ? subscribers(s) : 1;
}

static const char *home_name(const struct site_answers *s, uint32_t home)
{
    return s->servers[subscribers(s) > 0 ? 1 + home : 0];
}

/* The share of primary `i` in `n` devices. It never shrinks as `n` grows, so a primary never gets
 * more agents than phones. */
static uint32_t share(const struct site_answers *s, uint32_t n, uint32_t i)
{
    return n / homes(s) + (i < n % homes(s) ? 1 : 0);
}

static struct proc_id node_of(uint32_t server)
{
    return (struct proc_id){(uint16_t)(server + 1)};
}

static void add_processes(const struct site_answers *s, struct topology *t)
{
    for (uint32_t i = 0; i < s->servers_n; i++) {
        (void)site_model_add(t, PROC_NODE, s->servers[i]);
    }

    site_model_add(t, PROC_PG, "pga")->ctimanager_node = node_of(s->ctimanagers[0]);
    site_model_add(t, PROC_PG, "pgb")->ctimanager_node = node_of(s->ctimanagers[1]);
    (void)site_model_add(t, PROC_ICM, "icma");
    (void)site_model_add(t, PROC_ICM, "icmb");
    (void)site_model_add(t, PROC_FLEET, "fleet");
    (void)site_model_add(t, PROC_RECORDER, "recorder");
}

static void add_groups(const struct site_answers *s, struct topology *t)
{
    for (uint32_t i = 0; i < homes(s); i++) {
        struct topology_group *group = site_model_group(t, home_name(s, i));
        for (uint32_t k = 0; k < GROUP_MEMBERS_MAX && k < subscribers(s); k++) {
            group->members[group->members_n++] = node_of(1 + (i + k) % subscribers(s));
        }
        if (subscribers(s) < 2) {
            group->members[group->members_n++] = node_of(0);
        }
    }
}

static void add_people(const struct site_answers *s, struct topology *t)
{
    for (uint32_t i = 0; i < SKILLS; i++) {
        site_model_skill(t, skills[i]);
    }

    for (uint32_t i = 0; i < homes(s); i++) {
        const struct topology_phone where = {.group = (uint16_t)i,
                                             .fleet = topology_proc_named(t, "fleet")};
        const struct topology_agent agent = {.id = {FIRST_AGENT + t->agents_n},
                                             .phone = {t->phones_n + 1},
                                             .pair = SITE_MODEL_FIRST_PAIR};
        char first[NUMBER_LEN];
        snprintf(first, sizeof first, "%u", FIRST_PHONE + t->phones_n);

        directory_add_phones(t, first, share(s, s->phones, i), where);
        directory_add_agents(t, agent, share(s, s->agents, i), true);
    }
}

static void add_entries(const struct site_answers *s, struct topology *t)
{
    for (uint32_t i = 0; i < GATEWAYS; i++) {
        struct topology_gateway gateway = {.group = i % homes(s),
                                           .channels = site_model_channels(s->agents, GATEWAYS),
                                           .fleet = topology_proc_named(t, "fleet")};
        snprintf(gateway.name, sizeof gateway.name, "gw%u", i + 1);
        directory_add_gateway(t, gateway);
    }

    for (uint32_t i = 0; i < DIALLED; i++) {
        struct topology_dialled dialled = {
            .group = i % homes(s), .skill = i % SKILLS, .pair = SITE_MODEL_FIRST_PAIR};
        snprintf(dialled.number, sizeof dialled.number, "%u", FIRST_DIALLED + i);
        directory_add_dialled(t, dialled);
    }
}

void site_write(const struct site_answers *s, FILE *f)
{
    struct topology *t = memory_new(1, sizeof *t);
    memcpy(t->name, s->name, sizeof t->name);
    err_ignore(topology_profile("lab", &t->timers), "it is built in");
    t->traffic = site_model_traffic(s->phones, s->agents);

    add_processes(s, t);
    add_groups(s, t);
    add_people(s, t);
    add_entries(s, t);
    site_model_finish(t);

    site_file_write(f, &(struct site_file){.site = t});
    topology_deinit(t);
    free(t);
}
