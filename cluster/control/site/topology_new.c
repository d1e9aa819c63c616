#include "cluster/control/site/topology_new.h"

#include "cluster/control/site/topology_text.h"
#include "node/base/minmax.h"
#include "node/base/name.h"
#include "node/base/number.h"

#include <stdlib.h>
#include <string.h>

#define FIRST_PHONE    1001
#define FIRST_AGENT    5001
#define GATEWAYS       4
#define DIALLED        8
#define CHANNELS_LEAST 60
#define CHANNELS_MOST  1000

/* Call rates, in thousandths of a call per second. Calls are short, so that a minute shows many: an
 * agent has one every 12 s. */
#define CALLS_PER_AGENT_M 80
#define CALLS_PER_PHONE_M 12
#define CALLS_MAX_M       180000 /* for each rate: one fleet carries the media of 2,048 calls */

static const char *const skills[] = {"sales", "service", "billing", "support"};
#define SKILLS (sizeof skills / sizeof skills[0])

static uint32_t subscribers(const struct site_answers *s)
{
    return s->servers_n - 1;
}

/* The other processes of the file; a server cannot have their names. */
static const char *const others[] = {"pga", "pgb", "icma", "icmb", "fleet", "recorder", "witness"};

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

static void write_servers(const struct site_answers *s, FILE *f)
{
    fputs("nodes:\n", f);
    for (uint32_t i = 0; i < s->servers_n; i++) {
        const uint32_t host = i < 20 ? i + 1 : i + 3; /* the PG sides have 21 and 22 */
        fprintf(f, "  - {name: %s, role: %s, host: %u, services: [callmanager, ctimanager]}\n",
                s->servers[i], i == 0 ? "publisher" : "subscriber", host);
    }

    if (s->servers_n == 2) {
        fputs("  # No server of the site: the registry needs a majority when one of the two dies, "
              "and\n"
              "  # Unified CM needs none.\n"
              "  - {name: witness, role: subscriber, host: 3, services: [ctimanager]}\n",
              f);
    }

    fprintf(f,
            "\n# A PG side is wired to the CTI Manager of one server, and to no other.\n"
            "peripheral_gateways:\n"
            "  - {name: pga, side: A, host: 21, pair: 5000, ctimanager: %s}\n"
            "  - {name: pgb, side: B, host: 22, pair: 5000, ctimanager: %s}\n",
            s->servers[s->ctimanagers[0]], s->servers[s->ctimanagers[1]]);

    fputs(
        "\n# The central controller with the call records.\n"
        "controllers:\n"
        "  - {name: icma, side: A, host: 31}\n"
        "  - {name: icmb, side: B, host: 32}\n"
        "\n# Phones, gateways and agents live in a fleet; the recorder writes down what happens.\n"
        "fleets:\n  - {name: fleet, host: 41}\n"
        "recorders:\n  - {name: recorder, host: 51}\n",
        f);
}

static void write_groups(const struct site_answers *s, FILE *f)
{
    fputs("\n# Devices register with the first living member of their group.\ngroups:\n", f);
    for (uint32_t i = 0; i < homes(s); i++) {
        fprintf(f, "  - {name: %s, members: [%s", home_name(s, i), home_name(s, i));
        for (uint32_t k = 1; k < GROUP_MEMBERS_MAX && k < subscribers(s); k++) {
            fprintf(f, ", %s", s->servers[1 + (i + k) % subscribers(s)]);
        }
        if (subscribers(s) == 1) {
            fprintf(f, ", %s", s->servers[0]);
        }
        fputs("]}\n", f);
    }
}

static void write_devices(const struct site_answers *s, FILE *f)
{
    const uint32_t channels =
        min(max(s->agents / GATEWAYS, (uint32_t)CHANNELS_LEAST), (uint32_t)CHANNELS_MOST);

    uint32_t first = FIRST_PHONE;
    fputs("\nphones:\n", f);
    for (uint32_t i = 0; i < homes(s) && share(s, s->phones, i) > 0; i++) {
        fprintf(f, "  - {first: %u, count: %u, group: %s, fleet: fleet}\n", first,
                share(s, s->phones, i), home_name(s, i));
        first += share(s, s->phones, i);
    }

    fputs("\ngateways:\n", f);
    for (uint32_t i = 0; i < GATEWAYS; i++) {
        fprintf(f, "  - {name: gw%u, channels: %u, group: %s, fleet: fleet}\n", i + 1, channels,
                home_name(s, i % homes(s)));
    }
}

static void write_agents(const struct site_answers *s, FILE *f)
{
    uint32_t first = FIRST_AGENT;
    uint32_t phone = FIRST_PHONE;

    fputs("\nskills:\n", f);
    for (uint32_t i = 0; i < SKILLS; i++) {
        fprintf(f, "  - {name: %s, number: %u}\n", skills[i], 5101 + i);
    }

    fputs("\n# What callers dial: each is a CTI route point, answered by a skill group.\n"
          "dialled:\n",
          f);
    for (uint32_t i = 0; i < DIALLED; i++) {
        fprintf(f, "  - {number: \"%u\", group: %s, skill: %s, pair: 5000}\n", 80001 + i,
                home_name(s, i % homes(s)), skills[i % SKILLS]);
    }

    fputs(
        "\n# An agent for each of these phones; with `spread` they take the skill groups in turn.\n"
        "agents:\n",
        f);
    for (uint32_t i = 0; i < homes(s) && share(s, s->agents, i) > 0; i++) {
        fprintf(f, "  - {first: %u, count: %u, phone: %u, skill: %s, spread: true, pair: 5000}\n",
                first, share(s, s->agents, i), phone, skills[0]);
        first += share(s, s->agents, i);
        phone += share(s, s->phones, i);
    }
}

static void write_rate(const char *key, uint32_t thousandths, FILE *f)
{
    thousandths = min(thousandths, (uint32_t)CALLS_MAX_M);
    fprintf(f, "  %s: %u.%03u\n", key, thousandths / 1000, thousandths % 1000);
}

void site_write(const struct site_answers *s, FILE *f)
{
    fprintf(f,
            "# Every key of this file: docs/reference/topology.md\n"
            "name: %s\nprofile: lab # how quickly a loss is noticed; srnd: as at a real site\n\n",
            topology_text_quote(s->name).text);

    write_servers(s, f);
    write_groups(s, f);
    write_devices(s, f);
    write_agents(s, f);

    fputs("\n# Calls are short, so that a minute shows many.\ntraffic:\n  seed: 7\n", f);
    write_rate("agent_calls_per_second", s->agents * CALLS_PER_AGENT_M, f);
    write_rate("phone_calls_per_second", s->phones * CALLS_PER_PHONE_M, f);
    fputs("  talk: 5s\n  wrapup: 3s\n  ring: 1s\n  patience: 20s\n"
          "  hold_percent: 20\n  transfer_percent: 5\n  conference_percent: 2\n",
          f);
}
