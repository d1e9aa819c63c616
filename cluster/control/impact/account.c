#include "cluster/control/impact/account.h"

#include "cluster/control/terminal/memory.h"
#include "node/base/members.h"

/* Each topic writes its sentences, a blank after each. */
struct telling {
    FILE *f;
    const struct study *study;
    const struct topology *site;
    const struct study_row *row;
    const struct loss *loss;
    const int64_t *of;
    uint32_t timers;
    char names[DESIGN_NAMES_LEN];
};

#define TIME(t, figure)        (phrase_time((t)->of[FIGURE_##figure]).text)
#define COUNT(t, figure, noun) (phrase_count((t)->of[FIGURE_##figure], noun).text)
#define NUMBER(t, figure)      (phrase_number((t)->of[FIGURE_##figure]).text)

static void rests_on(struct telling *t, bool does, enum assumptions_timer timer)
{
    t->timers |= (uint32_t)does << timer;
}

static const char *names(struct telling *t, uint64_t set, const char *last_word)
{
    return design_names(t->site, set, last_word, t->names);
}

static bool takes_silently(const struct telling *t, enum proc_kind kind)
{
    return t->loss->silent && (t->loss->procs & design_kind(t->site, kind)) != 0;
}

static int64_t recovered(const struct telling *t, enum site_kind kind)
{
    return t->of[figures_like(FIGURE_PHONES_HIT, kind)] -
           t->of[figures_like(FIGURE_PHONES_STRANDED, kind)];
}

/* " (98 s to 104 s in different runs)", if the seeds differ. */
static struct phrase spread(const struct telling *t, enum figure figure)
{
    const struct phrase range = phrase_range(t->row, figure);
    return strstr(range.text, " to ") != NULL ? phrase_of(" (%s in different runs)", range.text)
                                              : (struct phrase){""};
}

/* Those of a kind that come back by themselves. */
static void tell_pause(struct telling *t, enum site_kind kind, const char *noun, const char *verb)
{
    const enum figure max = figures_like(FIGURE_PHONES_MAX, kind);
    const int64_t median = t->of[figures_like(FIGURE_PHONES_P50, kind)];
    const struct phrase longest = phrase_time(t->of[max]);
    fprintf(t->f, "%s cannot %s for up to %s%s", phrase_count(recovered(t, kind), noun).text, verb,
            longest.text, spread(t, max).text);

    if (median == 0 && t->of[max] > 0) {
        fputs("; at least half of them lose no time", t->f);
    } else if (strcmp(phrase_time(median).text, longest.text) != 0) {
        fprintf(t->f, "; half of them are back within %s", phrase_time(median).text);
    }
    fputs(". ", t->f);
}

static void tell_stranded(struct telling *t)
{
    int64_t phones = t->of[FIGURE_PHONES_STRANDED];
    int64_t gateways = t->of[FIGURE_GATEWAYS_STRANDED];
    if (t->loss->kind == LOSS_PLACE && t->loss->phones + t->loss->gateways > 0) {
        fprintf(t->f, "The place takes %s with it. ",
                phrase_devices(t->loss->phones, t->loss->gateways).text);
        phones -= t->loss->phones;
        gateways -= t->loss->gateways;
    }

    if (phones + gateways > 0) {
        fprintf(t->f, "%s %s no CallManager until the repair. ",
                phrase_devices(phones, gateways).text, phones + gateways == 1 ? "has" : "have");
    }
}

static void tell_arrivals(struct telling *t, struct proc_id node)
{
    const struct figures *run = t->row->typical;
    const struct topology_proc *p = topology_proc_of(t->site, node);
    const char *before = members_count(run->groups[node.v]) > 1 ? "groups " : "group ";
    fprintf(t->f, "%s takes %s of ", p->name, phrase_count(run->arrived[node.v], "phone").text);
    for (uint32_t g = 0; g < t->site->groups_n; g++) {
        if ((run->groups[node.v] >> g & 1) != 0) {
            fprintf(t->f, "%s'%s'", before, t->site->groups[g].name);
            before = " and ";
        }
    }
    if (p->capacity > 0 && run->carried[node.v] > p->capacity) {
        fprintf(t->f, ", and is then %s over its capacity",
                phrase_number(run->carried[node.v] - p->capacity).text);
    }
    fputs(". ", t->f);
}

static void tell_phones(struct telling *t)
{
    PROC_SET_EACH (id, design_kind(t->site, PROC_NODE)) {
        if (t->row->typical->arrived[id.v] > 0) {
            tell_arrivals(t, id);
        }
    }
    if (recovered(t, SITE_PHONES) > 0) {
        tell_pause(t, SITE_PHONES, "phone", "call");
    }
    tell_stranded(t);
    rests_on(t, recovered(t, SITE_PHONES) > 0 && t->loss->silent, ASSUMPTIONS_KEEPALIVE);
    rests_on(t, recovered(t, SITE_PHONES) > 0, ASSUMPTIONS_REGISTRATIONS);
}

static void tell_calls(struct telling *t)
{
    const int64_t harmed = t->of[FIGURE_CALLS_PRESERVED] + t->of[FIGURE_CALLS_DROPPED];
    if (harmed > 0) {
        fprintf(t->f,
                "Undisturbed: %s. Voice only, without hold, transfer or conference: %s. Dropped%s: "
                "%s. ",
                NUMBER(t, CALLS_GO_ON), NUMBER(t, CALLS_PRESERVED),
                t->loss->phones + t->loss->gateways > 0 ? "" : " while ringing or queued",
                NUMBER(t, CALLS_DROPPED));
    } else if (t->row->effect != STUDY_NONE && t->of[FIGURE_CALLS_GO_ON] > 0) {
        fprintf(t->f, "All go on (%s). ", NUMBER(t, CALLS_GO_ON));
    }
}

static void tell_numbers(struct telling *t, int64_t gap)
{
    const uint32_t all = t->site->dialled_n;
    if (t->of[FIGURE_NUMBERS_STRANDED] > 0) {
        fprintf(t->f, "Calls to %s reach no agent until the repair. ",
                phrase_share(t->of[FIGURE_NUMBERS_STRANDED], all, "dialled number").text);
    } else if (t->of[FIGURE_NUMBERS_MAX] > gap + gap / 10) {
        fprintf(t->f, "Calls to %s reach no agent for up to %s. ",
                phrase_share(t->of[FIGURE_NUMBERS_HIT], all, "dialled number").text,
                TIME(t, NUMBERS_MAX));
    }
}

static void tell_gateways(struct telling *t, int64_t gap)
{
    const uint32_t all = t->site->gateways_n;
    if (t->of[FIGURE_GATEWAYS_STRANDED] > 0) {
        fprintf(t->f, "Calls through %s fail until the repair. ",
                phrase_share(t->of[FIGURE_GATEWAYS_STRANDED], all, "gateway").text);
    }
    if (t->of[FIGURE_GATEWAYS_MAX] > gap + gap / 10) {
        fprintf(t->f, "Calls through %s fail for up to %s. ",
                phrase_share(recovered(t, SITE_GATEWAYS), all, "gateway").text,
                TIME(t, GATEWAYS_MAX));
        rests_on(t, t->loss->silent, ASSUMPTIONS_KEEPALIVE);
    }
}

static void tell_customers(struct telling *t)
{
    const int64_t gap = t->of[FIGURE_ROUTING_GAP], mps = t->site->traffic.agent_calls_mps;
    if (gap == FIGURES_NEVER) {
        fprintf(t->f, "No new call reaches an agent. That costs about %s an hour. ",
                phrase_count(mps * 18 / 5, "call").text);
        return;
    }
    if (gap > 0) {
        fprintf(t->f, "No new call reaches an agent for %s%s. That affects about %s. ",
                TIME(t, ROUTING_GAP), spread(t, FIGURE_ROUTING_GAP).text,
                phrase_count((gap * mps + 999999) / 1000000, "call").text);
    }
    tell_numbers(t, gap);
    tell_gateways(t, gap);

    const bool by_controller =
        gap > 0 && takes_silently(t, PROC_ICM) && t->row->typical->took_over == 0;
    rests_on(t, by_controller && t->loss->kind != LOSS_NETWORK, ASSUMPTIONS_PRIVATE);
    rests_on(t, by_controller && t->loss->kind != LOSS_PRIVATE, ASSUMPTIONS_VISIBLE);
}

static void tell_control(struct telling *t)
{
    const struct figures *run = t->row->typical;
    if (t->of[FIGURE_CONTROL_GAP] == FIGURES_NEVER) {
        fputs("A Peripheral Gateway is left without an active side. ", t->f);
    } else if (run->took_over != 0) {
        fprintf(t->f, "Control passes to %s after %s. ", names(t, run->took_over, " and "),
                TIME(t, CONTROL_GAP));
        rests_on(t, takes_silently(t, PROC_NODE) && !takes_silently(t, PROC_PG), ASSUMPTIONS_JTAPI);
        rests_on(t, takes_silently(t, PROC_PG), ASSUMPTIONS_VISIBLE);
        rests_on(t, true, ASSUMPTIONS_POINT_MONITORS);
        rests_on(t, true, ASSUMPTIONS_PHONE_MONITORS);
    }
    if (run->split_brain) {
        fputs("Split brain: each controller side goes on alone with the PG sides that it reaches. "
              "The repair can cost another PG switch, and records. ",
              t->f);
    }
    if (run->disabled != 0) {
        fprintf(t->f, "The controller disables %s. ", names(t, run->disabled, " and "));
    }
}

static void tell_agents(struct telling *t)
{
    if (recovered(t, SITE_AGENTS) > 0) {
        const bool desktops = takes_silently(t, PROC_PG) && t->row->typical->took_over != 0;
        tell_pause(t, SITE_AGENTS, "agent", "work");
        const bool routes = t->of[FIGURE_ROUTING_GAP] != FIGURES_NEVER;
        if (desktops && routes && t->of[FIGURE_AGENTS_MAX] > 2 * t->of[FIGURE_CONTROL_GAP]) {
            fputs("Their desktops notice the loss last. Ready agents still take one call by phone; "
                  "then callers queue. ",
                  t->f);
        }
        rests_on(t, desktops, ASSUMPTIONS_DESKTOP);
    }
    if (t->of[FIGURE_AGENTS_STRANDED] > 0) {
        fprintf(t->f, "%s cannot work until %s. ", COUNT(t, AGENTS_STRANDED, "agent"),
                t->of[FIGURE_LEFT_AGENTS] > 0 ? "they log in again" : "the repair");
    }
    if (t->of[FIGURE_LOGGED_OUT] > 0) {
        fprintf(t->f, "The PG logs out %s. ", COUNT(t, LOGGED_OUT, "agent"));
    } else if (recovered(t, SITE_AGENTS) > 0) {
        fputs("No agent is logged out. ", t->f);
    }
}

static const char *gets(const struct telling *t, enum figure figure)
{
    return t->of[figure] == 1 ? "gets" : "get";
}

static void tell_records(struct telling *t)
{
    if (t->of[FIGURE_RECORDS_CUT] > 0) {
        fprintf(t->f, "%s %s a record that is cut short. ", COUNT(t, RECORDS_CUT, "call leg"),
                gets(t, FIGURE_RECORDS_CUT));
    }
    if (t->of[FIGURE_RECORDS_DOUBLED] > 0) {
        fprintf(t->f, "%s %s more than one record, because each PG side writes the part it saw. ",
                COUNT(t, RECORDS_DOUBLED, "call leg"), gets(t, FIGURE_RECORDS_DOUBLED));
    }
    if (t->of[FIGURE_RECORDS_MISSING] > 0) {
        fprintf(t->f, "%s %s no record", COUNT(t, RECORDS_MISSING, "call leg"),
                gets(t, FIGURE_RECORDS_MISSING));
        if (t->row->effect >= STUDY_PARTIAL) {
            fprintf(t->f, ", with a repair after %s",
                    phrase_time(t->row->typical->lost.length_us / 1000).text);
        }
        fputs(". ", t->f);
    }
}

static void tell_refused(struct telling *t)
{
    if (proc_set_has(loss_takes(t->loss, SERVICE_NONE), topology_publisher(t->site))) {
        fputs("Changes to the configuration, which need the publisher. ", t->f);
    }
    if (t->of[FIGURE_PHONES_HIT] > 0) {
        fputs("Calls from and to a phone without a CallManager. ", t->f);
    }
    if (t->of[FIGURE_CONTROL_GAP] > 0) {
        fputs("Logins and call control from desktops without an active PG side. ", t->f);
    }
}

static bool ends(const struct telling *t, enum figure figure)
{
    return t->of[figure] > 0 && t->of[figure] != FIGURES_NEVER;
}

static void tell_repair(struct telling *t)
{
    const bool was_down = t->row->effect >= STUDY_PARTIAL;
    if (was_down && ends(t, FIGURE_BACK_WORKS)) {
        fprintf(t->f, "Everything works again after %s. ", TIME(t, BACK_WORKS));
        const bool blind = t->of[FIGURE_CONTROL_GAP] == FIGURES_NEVER;
        rests_on(t, t->of[FIGURE_PHONES_STRANDED] > 0, ASSUMPTIONS_REGISTRATIONS);
        rests_on(t, blind && (t->loss->procs & design_kind(t->site, PROC_NODE)) != 0,
                 ASSUMPTIONS_HOLD_DOWN);
        rests_on(t, blind, ASSUMPTIONS_PHONE_MONITORS);
    }
    if (recovered(t, SITE_PHONES) + recovered(t, SITE_GATEWAYS) > 0 && ends(t, FIGURE_BACK_HOME)) {
        fprintf(t->f, "Devices fall back when idle; all are home after %s%s. ", TIME(t, BACK_HOME),
                spread(t, FIGURE_BACK_HOME).text);
        rests_on(t, true, ASSUMPTIONS_FALLBACK);
    }
    if (t->of[FIGURE_BACK_LOGGED_OUT] > 0) {
        fprintf(t->f, "The PG logs out %s", COUNT(t, BACK_LOGGED_OUT, "agent"));
        fprintf(t->f, "%s. ",
                was_down || !ends(t, FIGURE_BACK_AGENTS_MAX)
                    ? ""
                    : phrase_of(", for up to %s", TIME(t, BACK_AGENTS_MAX)).text);
    }
    if (!was_down && ends(t, FIGURE_BACK_ROUTING_GAP)) {
        fprintf(t->f, "Routing pauses for %s. ", TIME(t, BACK_ROUTING_GAP));
    }
}

static void tell_left(struct telling *t)
{
    if (t->row->typical->stays_active != 0) {
        fprintf(t->f, "Control stays with %s: a PG does not fail back. ",
                names(t, t->row->typical->stays_active, " and "));
    }
    if (t->of[FIGURE_LEFT_AWAY] > 0) {
        fprintf(t->f, "%s must be sent home by hand. ", COUNT(t, LEFT_AWAY, "device"));
    }
    if (t->of[FIGURE_LEFT_AGENTS] > 0) {
        fprintf(t->f, "%s must log in by hand. ", COUNT(t, LEFT_AGENTS, "agent"));
    } else if (t->of[FIGURE_BACK_ROUTING_GAP] == FIGURES_NEVER) {
        fputs("Routing does not resume after the repair. ", t->f);
    }
}

static void tell_further(struct telling *t)
{
    const uint64_t phones = study_further(t->study, t->row, FIGURE_PHONES_STRANDED);
    const uint64_t routing = study_further(t->study, t->row, FIGURE_ROUTING_GAP);
    const uint64_t numbers = study_further(t->study, t->row, FIGURE_NUMBERS_STRANDED) & ~routing;
    if (routing != 0) {
        fprintf(t->f, "Losing %s as well stops all routing. ", names(t, routing, " or "));
    }
    if (numbers != 0) {
        fprintf(t->f, "Some dialled numbers stop if %s fails too. ", names(t, numbers, " or "));
    }
    if (phones != 0) {
        fprintf(t->f, "Phones are left without a CallManager if %s fails too. ",
                names(t, phones, " or "));
    }
}

static void tell_island(struct telling *t)
{
    const char *place = topology_proc_of(t->site, proc_set_first(t->loss->procs))->place;
    fprintf(t->f,
            "In the model, nodes that are cut off refuse new calls. Unified CM goes on as an "
            "island instead: devices in %s stay with a CallManager of their group there. "
            "Outside %s, the cut is like the loss of that place",
            place, place);
    if (t->of[FIGURE_ROUTING_GAP] == FIGURES_NEVER) {
        fputs(", and no new call reaches an agent", t->f);
    }
    fputs(". ", t->f);
}

static void tell_caveat(struct telling *t)
{
    if (t->loss->kind == LOSS_WAN && !t->loss->island && t->loss->phones > 0) {
        fputs("The model has no SRST. With it, the phones that are cut off could make basic calls "
              "through a local gateway. ",
              t->f);
    }
    if (t->row->seeds_worst < t->row->seeds) {
        fprintf(t->f, "This happened with %u of %u seeds; the others were milder. ",
                t->row->seeds_worst, t->row->seeds);
    }
    if (t->row->typical->restless) {
        fputs("The site never settled; the figures describe it when the run was given up. ", t->f);
    }
}

struct topic {
    const char *name;
    void (*tell)(struct telling *t);
};

static void tell_topic(const struct study *s, const struct study_row *row, struct topic topic,
                       account_line *each, void *context)
{
    char *text = NULL;
    size_t length = 0;
    struct telling t = {.f = memory_text(&text, &length),
                        .study = s,
                        .site = &s->site,
                        .row = row,
                        .loss = &row->loss,
                        .of = row->median};
    topic.tell(&t);
    memory_end(t.f);

    if (length > 0) {
        text[length - 1] = '\0';
        each(context, topic.name, text, t.timers);
    }
    free(text);
}

static const struct topic island = {"Not modelled", tell_island};

void account_tell_model(const struct study *s, const struct study_row *row, account_line *each,
                        void *context)
{
    static const struct topic topics[] = {{"Customers", tell_customers},
                                          {"Phones", tell_phones},
                                          {"Calls in progress", tell_calls},
                                          {"PG and controller", tell_control},
                                          {"Agents", tell_agents},
                                          {"Call records", tell_records},
                                          {"Refused meanwhile", tell_refused},
                                          {"After the repair", tell_repair},
                                          {"Not restored", tell_left},
                                          {ACCOUNT_FURTHER, tell_further},
                                          {"Caveat", tell_caveat}};
    if (row->loss.island) {
        tell_topic(s, row, island, each, context);
    }
    for (size_t i = 0; i < sizeof topics / sizeof topics[0]; i++) {
        tell_topic(s, row, topics[i], each, context);
    }
}

void account_tell(const struct study *s, const struct study_row *row, account_line *each,
                  void *context)
{
    if (row->loss.island) {
        tell_topic(s, row, island, each, context);
    } else {
        account_tell_model(s, row, each, context);
    }
}
