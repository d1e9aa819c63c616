#include "cluster/study/impact/questions.h"

#include "cluster/study/impact/phrase.h"
#include "cluster/terminal/text.h"
#include "node/base/plural.h"

#define NAMED_MAX 4 /* servers in one question */

#define ASK(q, ...)       text_add((q)->ask, sizeof(q)->ask, __VA_ARGS__)
#define MEANWHILE(q, ...) text_add((q)->meanwhile, sizeof(q)->meanwhile, __VA_ARGS__)

/* "2 PG sides and 2 controller sides", because the names of guessed servers mean nothing to the
 * reader. Empty unless the servers are guessed, and are all PG sides or all sides of both kinds. */
static struct phrase guessed_sides(const struct topology *t, uint64_t servers)
{
    const uint64_t pgs = design_kind(t, PROC_PG);
    const uint64_t controllers = design_kind(t, PROC_ICM);
    const bool whole = pgs != 0 && (servers == pgs || servers == (pgs | controllers));
    if (!whole || (servers & ~guess_doubt_servers(t, GUESS_SERVER)) != 0) {
        return phrase_of("%s", "");
    }

    const struct phrase sides = phrase_count(members_count(pgs), "PG side");
    if (servers == pgs) {
        return sides;
    }
    return phrase_of("%s and %s", sides.text,
                     phrase_count(members_count(controllers), "controller side").text);
}

static struct phrase names_of(const struct topology *t, uint64_t servers)
{
    const struct phrase sides = guessed_sides(t, servers);
    if (sides.text[0] != '\0') {
        return phrase_of("the %s", sides.text);
    }

    const uint32_t n = members_count(servers);
    if (n > NAMED_MAX && servers == design_servers(t)) {
        return phrase_of("the servers");
    }
    if (n > NAMED_MAX) {
        return phrase_of("%s and %u other servers", topology_name(t, proc_set_first(servers)),
                         n - 1);
    }

    char names[DESIGN_NAMES_LEN];
    return phrase_of("%s", design_names(t, servers, " and ", names));
}

/* Adds the worst result that holds under `condition`, or `otherwise` if nothing stays down. */
static void add_stake(struct question *q, const char *condition, const char *otherwise)
{
    if (q->row == NULL) {
        MEANWHILE(q, "%s", otherwise);
    } else {
        MEANWHILE(q, "If %s, the loss of %s %s.", condition, q->row->loss.title,
                  phrase_open_harm(q->row).text);
    }
}

static void ask_place(struct question *q, const struct study *s)
{
    const struct topology *t = &s->site;
    const uint64_t servers = guess_doubt_servers(t, GUESS_PLACE);
    const uint32_t n = members_count(servers);
    ASK(q, "Where %s %s stand?", plural_of(n, "does", "do"), names_of(t, servers).text);

    struct phrase condition = phrase_of("the picture is right");
    if (q->row != NULL && q->row->loss.procs != 0) {
        const uint64_t there = q->row->loss.procs;
        const char *place = topology_proc_of(t, proc_set_first(there))->place;
        if ((servers & there) == 0) {
            condition = phrase_of("%s in %s", plural_of(n, "it is not", "none is"), place);
        } else if ((servers & ~there) == 0) {
            condition = phrase_of("%s in %s", plural_of(n, "it is", "all are"), place);
        }
    }
    add_stake(q, condition.text, "Servers that share a building can be lost together.");
}

static void ask_ctimanager(struct question *q, const struct study *s)
{
    const uint64_t sides = guess_doubt_servers(&s->site, GUESS_CTIMANAGER);
    ASK(q, "Which CTI Manager %s %s use?", plural_of(members_count(sides), "does", "do"),
        names_of(&s->site, sides).text);
    add_stake(q, "the guess is right",
              "If both sides of a PG use the same one, its loss stops that PG.");
}

static void ask_gateways(struct question *q, const struct study *s)
{
    const struct topology *t = &s->site;
    ASK(q, "Which gateways and trunks bring callers?");
    if (t->gateways_n == 1) {
        add_stake(q, phrase_of("only %s does", t->gateways[0].name).text, "The file has only one.");
    } else {
        const struct phrase otherwise = phrase_of(
            "The study assumes %u. If only one does, its loss stops all calls from outside.",
            t->gateways_n);
        add_stake(q, t->gateways_n == 2 ? "both do" : "all do", otherwise.text);
    }
}

static void ask_links(struct question *q, const struct study *s)
{
    ASK(q, "Which WAN links join the places?");
    add_stake(q, s->site.links_n > 0 ? "the guess is right" : "a link has no backup",
              "Phones behind a single link lose their servers with it.");
}

static void ask_server(struct question *q, const struct study *s)
{
    const uint64_t servers = guess_doubt_servers(&s->site, GUESS_SERVER);
    const struct phrase sides = guessed_sides(&s->site, servers);
    ASK(q, "Does the site have %s?",
        sides.text[0] != '\0' ? sides.text : names_of(&s->site, servers).text);
    add_stake(q, "it has no others",
              "The model is of Contact Center Enterprise, and does not hold for Express.");
}

static void ask_agents(struct question *q, const struct study *)
{
    ASK(q, "At which phones do the agents work?");
    add_stake(q, "the guess is right", "That decides how many of them each loss affects.");
}

static void ask_traffic(struct question *q, const struct study *)
{
    ASK(q, "How many calls does the busy hour have?");
    MEANWHILE(q, "The calls here are made up, so the tables do not count them.");
}

static void ask_channels(struct question *q, const struct study *)
{
    ASK(q, "How many calls can each gateway carry?");
    MEANWHILE(q, "When one is lost, the rest may not be enough.");
}

static void ask_timers(struct question *q, const struct study *)
{
    ASK(q, "Do the phones use Cisco's default timers?");
    MEANWHILE(q, "Other timers change how long they are out.");
}

static void ask_role(struct question *q, const struct study *s)
{
    ASK(q, "Is %s the publisher?", topology_name(&s->site, topology_publisher(&s->site)));
    MEANWHILE(q, "Without the publisher, the configuration cannot be changed.");
}

/* The weightiest first. */
static const struct {
    enum guess guess;
    void (*ask)(struct question *q, const struct study *s);
    const char *answer;
} kinds[] = {
    {GUESS_PLACE, ask_place,
     "Give each server its `place`, and delete `place` from its list `guessed`. Or import again "
     "with --places."},
    {GUESS_CTIMANAGER, ask_ctimanager,
     "Correct the `ctimanager` of each PG side, and delete that word from its list `guessed`. Or "
     "import again with --ctimanagers."},
    {GUESS_GATEWAYS, ask_gateways,
     "Keep only those gateways, and delete `gateways` from the list `guessed`. Or import again "
     "with --callers or --cdr."},
    {GUESS_LINKS, ask_links, "Write the `links`, and delete that word from the list `guessed`."},
    {GUESS_SERVER, ask_server,
     "Correct these servers, and delete `server` from the list `guessed` of each."},
    {GUESS_AGENTS, ask_agents,
     "Correct the agents' phones, and delete `agents` from the list `guessed`."},
    {GUESS_TRAFFIC, ask_traffic,
     "Write the `traffic`, and delete that word if the list `guessed` has it. Or import with "
     "--cdr."},
    {GUESS_CHANNELS, ask_channels,
     "Correct the `channels` of each gateway, and delete that word from the list `guessed`."},
    {GUESS_TIMERS, ask_timers,
     "Write those that differ under `srnd_timers`, and delete `timers` from the list `guessed`."},
    {GUESS_ROLE, ask_role,
     "Correct the `role` of the nodes, and delete that word from their lists `guessed`."},
};

/* Whether the file has the guess, and something that it is about. */
static bool is_open(const struct study *s, enum guess guess)
{
    const struct topology *t = &s->site;
    const bool marked = guess_has(t->guessed, guess) || guess_doubt_servers(t, guess) != 0;
    switch ((int)guess) {
    case GUESS_TRAFFIC:
        return study_calls_are_guessed(s);
    case GUESS_LINKS:
        return marked && t->places_n > 0;
    case GUESS_GATEWAYS:
        return marked && t->gateways_n > 0;
    case GUESS_CHANNELS:
        return marked && design_routes(t);
    default:
        return marked;
    }
}

/* Phones that stay out anyway, or with their place, are no reason to ask. */
static bool is_at_stake(const struct study_row *row, enum guess guess)
{
    if (study_routing_of(row).ms == LOSS_COST_NEVER) {
        return true;
    }
    if (row->doubt.phones_known) {
        return guess == GUESS_AGENTS;
    }
    return row->loss.kind != LOSS_PLACE || row->effect == STUDY_OUTAGE;
}

static const struct study_row *worst_under(const struct study *s, enum guess guess)
{
    const struct study_row *worst = NULL;
    int64_t most = 0;
    STUDY_EACH (row, s) {
        const bool depends = row->doubt.open && row->doubt.guess == guess;
        const int64_t harm = study_harm(row) - study_known_harm(row);
        if (study_is_listed(row) && depends && is_at_stake(row, guess) && harm > most) {
            worst = row;
            most = harm;
        }
    }
    return worst;
}

void questions_find(const struct study *s, struct questions *ret)
{
    ret->n = 0;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        const enum guess guess = kinds[i].guess;
        if (is_open(s, guess)) {
            struct question *q = &ret->at[ret->n++];
            *q = (struct question){
                .guess = guess, .row = worst_under(s, guess), .answer = kinds[i].answer};
            kinds[i].ask(q, s);
        }
    }
}
