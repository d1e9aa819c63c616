#include "cluster/study/impact/description.h"

#include "cluster/study/impact/loss_entries.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/ingress.h"
#include "node/base/members.h"

/* The state while one topic is written. Every sentence ends with a space; the last space is removed
 * afterwards. */
struct writer {
    FILE *f;
    const struct study *study;
    const struct topology *site;
    const struct study_row *row;
    const struct loss *loss;
    const int64_t *of; /* the median of each figure */
    uint32_t timers;   /* a bit for each timer that the text depends on */
    char names[DESIGN_NAMES_LEN];
};

#define TIME(w, figure)        (phrase_time((w)->of[FIGURE_##figure]).text)
#define COUNT(w, figure, noun) (phrase_count((w)->of[FIGURE_##figure], noun).text)
#define NUMBER(w, figure)      (phrase_number((w)->of[FIGURE_##figure]).text)

static void cite_if(struct writer *w, bool applies, enum assumptions_timer timer)
{
    if (applies) {
        w->timers |= 1u << timer;
    }
}

/* Cites the timers by which devices notice a silent CallManager. */
static void cite_silence(struct writer *w, bool applies, bool of_phones)
{
    const struct topology *t = w->site;
    const bool field = t->timers.tcp_retries.us > 0;
    const uint32_t sip = field && of_phones ? t->sip_timed_n : 0;
    applies = applies && w->loss->silent;

    cite_if(w, applies && (sip == 0 || sip < t->phones_n), ASSUMPTIONS_KEEPALIVE);
    cite_if(w, applies && sip > 0, ASSUMPTIONS_SIP);
    cite_if(w, applies && field && !w->loss->hangs, ASSUMPTIONS_TCP_RETRIES);
}

static const char *names(struct writer *w, uint64_t set, const char *last_word)
{
    return design_names(w->site, set, last_word, w->names);
}

static bool takes_silently(const struct writer *w, enum proc_kind kind)
{
    const struct loss *l = w->loss;
    uint64_t procs = l->procs;
    if (l->kind == LOSS_LINK) {
        procs = kind == PROC_ICM ? l->unpaired : l->parted;
    }
    return l->silent && (procs & design_kind(w->site, kind)) != 0;
}

static int64_t recovered(const struct writer *w, enum site_kind kind)
{
    return w->of[loss_cost_like(FIGURE_PHONES_HIT, kind)] -
           w->of[loss_cost_like(FIGURE_PHONES_STRANDED, kind)];
}

static bool is_felt(const struct writer *w, enum figure time)
{
    return loss_cost_felt(w->of[time]) > 0;
}

/* Whether a time is worth a sentence beside the routing gap. */
static bool outlasts(const struct writer *w, enum figure time, int64_t gap)
{
    return is_felt(w, time) && w->of[time] > gap + gap / 10;
}

/* " (98 s to 104 s in different runs)", if the seeds differ. */
static struct phrase spread(const struct writer *w, enum figure figure)
{
    if (loss_cost_felt(w->row->min[figure]) == 0) {
        return phrase_of(" (no time at all in some runs)");
    }

    if (!phrase_varies(w->row, figure)) {
        return (struct phrase){""};
    }
    return phrase_of(" (%s in different runs)", phrase_range(w->row, figure).text);
}

/* Describes the outage of the phones or agents that recover without a repair. */
static void write_pause(struct writer *w, enum site_kind kind, const char *noun, const char *verb)
{
    const enum figure max = loss_cost_like(FIGURE_PHONES_MAX, kind);
    const int64_t median = w->of[loss_cost_like(FIGURE_PHONES_P50, kind)];
    const struct phrase longest = phrase_time(w->of[max]);
    fprintf(w->f, "%s cannot %s for up to %s%s", phrase_count(recovered(w, kind), noun).text, verb,
            longest.text, spread(w, max).text);

    if (loss_cost_felt(median) == 0) {
        fputs("; at least half of them lose no time", w->f);
    } else if (strcmp(phrase_time(median).text, longest.text) != 0) {
        fprintf(w->f, "; half of them are back within %s", phrase_time(median).text);
    }
    fputs(". ", w->f);
}

static void write_stranded(struct writer *w)
{
    int64_t phones = w->of[FIGURE_PHONES_STRANDED];
    int64_t gateways = w->of[FIGURE_GATEWAYS_STRANDED];
    if (w->loss->kind == LOSS_PLACE && w->loss->phones + w->loss->gateways > 0) {
        fprintf(w->f, "The place takes %s with it. ",
                phrase_devices(w->loss->phones, w->loss->gateways).text);
        phones -= w->loss->phones;
        gateways -= w->loss->gateways;
    }

    if (phones + gateways > 0) {
        fprintf(w->f, "%s %s no CallManager until the repair. ",
                phrase_devices(phones, gateways).text, phones + gateways == 1 ? "has" : "have");
    }
}

static void write_arrivals(struct writer *w, struct proc_id node)
{
    const struct loss_cost *run = w->row->typical;
    const struct topology_proc *p = topology_proc_of(w->site, node);
    const char *before = group_set_count(&run->groups[node.v]) > 1 ? "groups " : "group ";
    fprintf(w->f, "%s takes %s of ", p->name, phrase_count(run->arrived[node.v], "phone").text);
    for (uint32_t g = 0; g < w->site->groups_n; g++) {
        if (group_set_has(&run->groups[node.v], g)) {
            fprintf(w->f, "%s'%s'", before, w->site->groups[g].name);
            before = " and ";
        }
    }

    if (p->capacity > 0 && run->carried[node.v] > p->capacity) {
        fprintf(w->f, ", and is then %s over its capacity",
                phrase_number(run->carried[node.v] - p->capacity).text);
    }
    fputs(". ", w->f);
}

static void write_srst(struct writer *w)
{
    if (w->of[FIGURE_PHONES_SRST] > 0) {
        fprintf(w->f,
                "In SRST: %s, up to %s after the last attempt at a node. A phone there can call "
                "its own branch and the public network, but not the rest of the site, and cannot "
                "serve an agent. ",
                COUNT(w, PHONES_SRST, "phone"),
                phrase_time(duration_to_ms(w->row->typical->srst.delay)).text);
        cite_if(w, true, ASSUMPTIONS_SRST_DELAY);
    }
}

static void write_phones(struct writer *w)
{
    PROC_SET_EACH (id, design_kind(w->site, PROC_NODE)) {
        if (w->row->typical->arrived[id.v] > 0) {
            write_arrivals(w, id);
        }
    }

    if (is_felt(w, FIGURE_PHONES_MAX)) {
        write_pause(w, SITE_PHONES, "phone", "call");
    }
    write_stranded(w);
    write_srst(w);

    cite_silence(w, is_felt(w, FIGURE_PHONES_MAX), true);
    cite_if(w, is_felt(w, FIGURE_PHONES_MAX), ASSUMPTIONS_REGISTRATIONS);
}

static void write_calls(struct writer *w)
{
    const int64_t kept = w->of[FIGURE_CALLS_KEPT];
    const int64_t harmed = w->of[FIGURE_CALLS_PRESERVED] + w->of[FIGURE_CALLS_DROPPED] + kept;
    const bool cuts_voice = w->loss->phones + w->loss->gateways > 0 ||
                            w->loss->kind == LOSS_GATEWAY ||
                            (w->loss->kind == LOSS_LINK && w->loss->parted != 0);
    if (harmed > 0) {
        fprintf(w->f,
                "Undisturbed: %s. Voice only, without hold, transfer or conference: %s. Dropped%s: "
                "%s. ",
                NUMBER(w, CALLS_GO_ON), NUMBER(w, CALLS_PRESERVED),
                cuts_voice ? "" : " while ringing or queued", NUMBER(w, CALLS_DROPPED));
    } else if (w->row->effect != STUDY_NONE && w->of[FIGURE_CALLS_GO_ON] > 0) {
        fprintf(w->f, "All go on (%s). ", NUMBER(w, CALLS_GO_ON));
    }

    if (kept > 0 && w->loss->kind == LOSS_CVP) {
        fprintf(w->f, "Survivability in the gateway hands %s to another CVP server. ",
                COUNT(w, CALLS_KEPT, "waiting caller"));
    } else if (kept > 0) {
        fprintf(w->f, "CVP keeps %s, and offers the call again. ",
                COUNT(w, CALLS_KEPT, "waiting caller"));
    }
}

static void write_carrier(struct writer *w)
{
    const struct loss_channels channels = w->row->channels;
    const struct topology *t = w->site;
    fprintf(w->f, "%s sends new calls to %s",
            guess_has(t->guessed, GUESS_GATEWAYS) ? "If every gateway leads to the carrier, it"
                                                  : "The carrier",
            phrase_count(channels.gateways, "other gateway").text);
    if (guess_has(t->guessed, GUESS_CHANNELS)) {
        fputs(". ", w->f);
        return;
    }
    fprintf(w->f, ", with %s. ", phrase_count(channels.left, "channel").text);

    if (channels.lacking > 0) {
        fprintf(w->f, "The traffic needs %s, so not all callers get through. ",
                phrase_number(channels.left + channels.lacking).text);
    }
}

/* Where the callers go without a gateway or CVP server, if any way is left. */
static void write_entry(struct writer *w)
{
    const uint32_t closed = ingress_closed_by(w->site, w->loss->entry);
    if (closed == 0) {
        fputs("New calls go to the other CVP servers. ", w->f);
        return;
    }
    write_carrier(w);
}

static void write_numbers(struct writer *w, int64_t gap)
{
    const uint32_t all = w->site->dialled_n;
    if (w->of[FIGURE_NUMBERS_STRANDED] > 0) {
        fprintf(w->f, "Calls to %s reach no agent until the repair. ",
                phrase_share(w->of[FIGURE_NUMBERS_STRANDED], all, "dialled number").text);
    } else if (outlasts(w, FIGURE_NUMBERS_MAX, gap)) {
        fprintf(w->f, "Calls to %s reach no agent for up to %s. ",
                phrase_share(w->of[FIGURE_NUMBERS_HIT], all, "dialled number").text,
                TIME(w, NUMBERS_MAX));
    }
}

static void write_gateways(struct writer *w, int64_t gap)
{
    const uint32_t all = w->site->gateways_n;
    const int64_t failing = w->of[FIGURE_GATEWAYS_STRANDED] - w->loss->rerouted;
    if (w->loss->rerouted > 0) {
        write_carrier(w);
    }
    if (failing > 0) {
        fprintf(w->f, "Calls through %s fail until the repair. ",
                phrase_share(failing, all, "gateway").text);
    }
    if (w->of[FIGURE_GATEWAYS_UNROUTED] > 0) {
        fprintf(w->f, "Calls through %s reach no agent until the repair. ",
                phrase_share(w->of[FIGURE_GATEWAYS_UNROUTED], all, "gateway").text);
    } else if (outlasts(w, FIGURE_UNROUTED_TIME, gap)) {
        fprintf(w->f, "Calls through some gateways reach no agent for %s. ",
                TIME(w, UNROUTED_TIME));
    }
    if (outlasts(w, FIGURE_GATEWAYS_MAX, gap)) {
        fprintf(w->f, "Calls through %s fail for up to %s. ",
                phrase_share(recovered(w, SITE_GATEWAYS), all, "gateway").text,
                TIME(w, GATEWAYS_MAX));
        cite_silence(w, true, false);
    }
}

static void write_gap(struct writer *w, int64_t gap)
{
    const int64_t mps = w->site->traffic.agent_calls_mps; /* calls in 1,000 s */
    if (gap == LOSS_COST_NEVER) {
        fputs("No new call reaches an agent. ", w->f);
        if (!w->row->calls_guessed) {
            fprintf(w->f, "That costs about %s an hour. ", phrase_count(mps * 18 / 5, "call").text);
        }
        return;
    }

    fprintf(w->f, "No new call reaches an agent for %s%s. ", TIME(w, ROUTING_GAP),
            spread(w, FIGURE_ROUTING_GAP).text);
    const int64_t calls = (gap * mps + 500000) / 1000000;
    if (calls > 0 && !w->row->calls_guessed) {
        fprintf(w->f, "That affects about %s. ", phrase_count(calls, "call").text);
    }
}

static void write_customers(struct writer *w)
{
    const int64_t gap = loss_cost_felt(w->of[FIGURE_ROUTING_GAP]);
    if (gap > 0) {
        write_gap(w, gap);
    }
    if (gap == LOSS_COST_NEVER) {
        return;
    }

    if (loss_entries_is(w->loss)) {
        write_entry(w);
    }
    write_numbers(w, gap);
    write_gateways(w, gap);

    const bool by_controller =
        gap > 0 && takes_silently(w, PROC_ICM) && w->row->typical->took_over == 0;
    cite_if(w, by_controller && (!loss_is_cut(w->loss) || w->loss->unpaired != 0),
            ASSUMPTIONS_PRIVATE);
    cite_if(w, by_controller && (!loss_is_cut(w->loss) || w->loss->parted != 0),
            ASSUMPTIONS_VISIBLE);
}

static void write_handover(struct writer *w)
{
    const uint64_t to = w->row->typical->took_over;
    if (to == 0) {
        fputs("The switch does not take place, because the other side cannot take over or is "
              "active already. ",
              w->f);
        return;
    }

    fprintf(w->f, "Control passes to %s, which takes its monitors beforehand. ",
            names(w, to, " and "));
    if (is_felt(w, FIGURE_CONTROL_GAP)) {
        fprintf(w->f, "No side is active for %s. ", TIME(w, CONTROL_GAP));
    }
}

static void write_control(struct writer *w)
{
    const struct loss_cost *run = w->row->typical;
    if (w->of[FIGURE_CONTROL_GAP] == LOSS_COST_NEVER) {
        fputs("A Peripheral Gateway is left without an active side. ", w->f);
    } else if (w->loss->kind == LOSS_PLANNED) {
        write_handover(w);
    } else if (run->took_over != 0) {
        fprintf(w->f, "Control passes to %s", names(w, run->took_over, " and "));
        if (is_felt(w, FIGURE_CONTROL_GAP)) {
            fprintf(w->f, " after %s", TIME(w, CONTROL_GAP));
        }
        fputs(". ", w->f);
        cite_if(w, takes_silently(w, PROC_NODE) && !takes_silently(w, PROC_PG), ASSUMPTIONS_JTAPI);
        cite_if(w, takes_silently(w, PROC_PG), ASSUMPTIONS_VISIBLE);
        cite_if(w, true, ASSUMPTIONS_POINT_MONITORS);
        cite_if(w, true, ASSUMPTIONS_PHONE_MONITORS);
    }

    if (run->split_brain) {
        fputs("Split brain: each controller side goes on alone with the PG sides that it reaches. "
              "The repair can cost another PG switch, and records. ",
              w->f);
    }
    const uint64_t unpaired = w->loss->unpaired & design_kind(w->site, PROC_PG);
    if (w->loss->kind == LOSS_LINK && w->loss->parted == 0 && (unpaired & ~run->control) != 0) {
        fprintf(w->f,
                "Without the private link, %s %s by with no copy of the active side's state. ",
                names(w, unpaired & ~run->control, " and "),
                members_count(unpaired & ~run->control) == 1 ? "stands" : "stand");
    }
    if (run->disabled != 0) {
        fprintf(w->f, "The controller disables %s. ", names(w, run->disabled, " and "));
    }
}

/* Says what delays the agents, beyond their phones and the PG. */
static void write_desktops(struct writer *w)
{
    const struct topology *t = w->site;
    const bool switched = w->row->typical->took_over != 0 && w->loss->kind != LOSS_PLANNED;
    const uint64_t servers = design_kind(t, PROC_DESKTOP);
    const uint64_t lost = loss_takes(w->loss, SERVICE_NONE) & servers;

    uint64_t loading = 0;
    uint64_t partners = 0;
    PROC_SET_EACH (id, servers & ~lost) {
        const uint64_t sides = design_pair(t, topology_proc_of(t, id)->pair);
        if (switched && (sides & w->row->typical->took_over) != 0) {
            loading |= proc_set_of(id);
        }
        if ((design_sides(t, id) & lost) != 0) {
            partners |= proc_set_of(id);
        }
    }

    if (loading != 0) {
        fputs("Desktop servers must first load the state of the new PG side. ", w->f);
    }
    if (partners != 0 && w->loss->kind == LOSS_SERVER) {
        fprintf(w->f, "They sign in at %s by themselves. ", names(w, partners, " and "));
    }

    cite_if(w, (switched && takes_silently(w, PROC_PG)) || takes_silently(w, PROC_DESKTOP),
            ASSUMPTIONS_DESKTOP);
    cite_if(w, loading != 0, ASSUMPTIONS_DESKTOP_RECOVERY);
    cite_if(w, (loading | partners) != 0, ASSUMPTIONS_SIGN_INS);
}

static void write_logouts(struct writer *w)
{
    const int64_t *of = w->row->typical->of; /* one run, so that the two counts add up */
    const int64_t brief = of[FIGURE_LOGGED_OUT_BRIEFLY];
    const int64_t real = of[FIGURE_LOGGED_OUT] - brief;

    if (real > 0) {
        fprintf(w->f, "The PG logs out %s. ", phrase_count(real, "agent").text);
        cite_if(w, w->site->policies.login == LOGIN_RETRY, ASSUMPTIONS_LOGIN_RETRY);
    }
    if (brief > 0) {
        fprintf(w->f, "The reports show a momentary logout of %s, whose state is kept. ",
                phrase_count(brief, real > 0 ? "other agent" : "agent").text);
    }
    if (real + brief == 0 && recovered(w, SITE_AGENTS) > 0) {
        fputs("No agent is logged out. ", w->f);
    }
}

static void write_agents(struct writer *w)
{
    if (is_felt(w, FIGURE_AGENTS_MAX)) {
        write_pause(w, SITE_AGENTS, "agent", "work");
        write_desktops(w);
    }

    if (w->of[FIGURE_AGENTS_STRANDED] > 0) {
        fprintf(w->f, "%s cannot work until %s. ", COUNT(w, AGENTS_STRANDED, "agent"),
                w->of[FIGURE_LEFT_AGENTS] > 0 ? "they log in again" : "the repair");
    }

    const uint64_t admins = design_kind(w->site, PROC_ADMIN);
    if (admins != 0 && (admins & ~loss_takes(w->loss, SERVICE_NONE)) == 0 &&
        !loss_is_cut(w->loss)) {
        fputs("Without an administration server, no agent can sign in at a desktop server. ", w->f);
    }
    write_logouts(w);
}

static const char *get_form(const struct writer *w, enum figure figure)
{
    return w->of[figure] == 1 ? "gets" : "get";
}

static void write_records(struct writer *w)
{
    if (w->of[FIGURE_RECORDS_CUT] > 0) {
        fprintf(w->f, "%s %s a record that is cut short. ", COUNT(w, RECORDS_CUT, "call leg"),
                get_form(w, FIGURE_RECORDS_CUT));
    }
    if (w->of[FIGURE_RECORDS_DOUBLED] > 0) {
        fprintf(w->f, "%s %s more than one record, because each PG side writes the part it saw. ",
                COUNT(w, RECORDS_DOUBLED, "call leg"), get_form(w, FIGURE_RECORDS_DOUBLED));
    }
    if (w->of[FIGURE_RECORDS_MISSING] > 0) {
        fprintf(w->f, "%s %s no record", COUNT(w, RECORDS_MISSING, "call leg"),
                get_form(w, FIGURE_RECORDS_MISSING));
        if (w->row->effect >= STUDY_PARTIAL) {
            fprintf(w->f, ", with a repair after %s",
                    phrase_time(w->row->typical->lost.length_us / 1000).text);
        }
        fputs(". ", w->f);
    }
}

static void write_refused(struct writer *w)
{
    if (proc_set_has(loss_takes(w->loss, SERVICE_NONE), topology_publisher(w->site))) {
        fputs("Changes to the configuration, which need the publisher. ", w->f);
    }
    if (is_felt(w, FIGURE_PHONES_MAX) || w->of[FIGURE_PHONES_STRANDED] > 0) {
        fputs("Calls from and to a phone without a CallManager. ", w->f);
    }
    if (is_felt(w, FIGURE_CONTROL_GAP)) {
        fputs("Logins and call control from desktops without an active PG side. ", w->f);
    }
}

/* Whether the time is felt, and finite. */
static bool is_finite(const struct writer *w, enum figure figure)
{
    return is_felt(w, figure) && w->of[figure] != LOSS_COST_NEVER;
}

static void write_repair(struct writer *w)
{
    const bool was_down = w->row->effect >= STUDY_PARTIAL;
    if (was_down && is_finite(w, FIGURE_BACK_WORKS)) {
        fprintf(w->f, "Everything works again after %s. ", TIME(w, BACK_WORKS));
        const bool no_active_side = w->of[FIGURE_CONTROL_GAP] == LOSS_COST_NEVER;
        cite_if(w, w->of[FIGURE_PHONES_STRANDED] > 0, ASSUMPTIONS_REGISTRATIONS);
        cite_if(w, no_active_side && (w->loss->procs & design_kind(w->site, PROC_NODE)) != 0,
                ASSUMPTIONS_HOLD_DOWN);
        cite_if(w, no_active_side, ASSUMPTIONS_PHONE_MONITORS);
    }

    if (w->of[FIGURE_PHONES_SRST] > 0) {
        fprintf(w->f, "A phone leaves SRST when it is idle and has watched a node for up to %s. ",
                phrase_time(duration_to_ms(w->row->typical->srst.monitor)).text);
        cite_if(w, true, ASSUMPTIONS_SRST_MONITOR);
    }

    if (recovered(w, SITE_PHONES) + recovered(w, SITE_GATEWAYS) > w->of[FIGURE_PHONES_SRST] &&
        is_finite(w, FIGURE_BACK_HOME)) {
        fprintf(w->f, "Devices fall back when idle; all are home after %s%s. ", TIME(w, BACK_HOME),
                spread(w, FIGURE_BACK_HOME).text);
        cite_if(w, true, ASSUMPTIONS_FALLBACK);
    }

    if (w->of[FIGURE_BACK_LOGGED_OUT] > 0) {
        fprintf(w->f, "The PG logs out %s", COUNT(w, BACK_LOGGED_OUT, "agent"));
        if (!was_down && is_finite(w, FIGURE_BACK_AGENTS_MAX)) {
            fprintf(w->f, ", for up to %s", TIME(w, BACK_AGENTS_MAX));
        }
        fputs(". ", w->f);
    }
    if (!was_down && is_finite(w, FIGURE_BACK_ROUTING_GAP)) {
        fprintf(w->f, "Routing pauses for %s. ", TIME(w, BACK_ROUTING_GAP));
    }
}

static void write_not_restored(struct writer *w)
{
    if (w->row->typical->stays_active != 0) {
        fprintf(w->f, "Control stays with %s: a PG does not fail back. ",
                names(w, w->row->typical->stays_active, " and "));
    }
    if (w->of[FIGURE_LEFT_AWAY] > 0) {
        fprintf(w->f, "%s must be sent home by hand. ", COUNT(w, LEFT_AWAY, "device"));
    }
    if (w->of[FIGURE_LEFT_AGENTS] > 0) {
        fprintf(w->f, "%s must log in by hand. ", COUNT(w, LEFT_AGENTS, "agent"));
    } else if (w->of[FIGURE_BACK_ROUTING_GAP] == LOSS_COST_NEVER) {
        fputs("Routing does not resume after the repair. ", w->f);
    }
}

static void write_further(struct writer *w)
{
    const uint64_t phones = study_further(w->study, w->row, FIGURE_PHONES_STRANDED);
    const uint64_t routing = study_further(w->study, w->row, FIGURE_ROUTING_GAP);
    const uint64_t numbers = study_further(w->study, w->row, FIGURE_NUMBERS_STRANDED) & ~routing;

    if (routing != 0) {
        fprintf(w->f, "Losing %s as well stops all routing. ", names(w, routing, " or "));
    }
    if (numbers != 0) {
        fprintf(w->f, "Some dialled numbers stop if %s fails too. ", names(w, numbers, " or "));
    }
    if (phones != 0) {
        fprintf(w->f, "Phones are left without a CallManager if %s fails too. ",
                names(w, phones, " or "));
    }
}

static void write_island(struct writer *w)
{
    if (w->loss->island) {
        fprintf(w->f,
                "Unified CM goes on as an island in %s: each side of the cut serves the devices "
                "that reach it, and takes those of the other side for unregistered. ",
                topology_proc_of(w->site, proc_set_first(w->loss->procs))->place);
    }
}

static void write_guessed(struct writer *w)
{
    const struct guess_doubt doubt = w->row->doubt;
    if (doubt.open) {
        fprintf(w->f, "%s depends on a guess%s: %s. ",
                doubt.phones_known ? "What happens to callers and agents" : "This result",
                doubt.guess < GUESS_PLACES ? " about a server" : "", guess_meaning(doubt.guess));
    }
    if (w->row->calls_guessed && w->row->effect != STUDY_NONE) {
        fputs("The counts of calls and records are of made-up traffic. ", w->f);
    }
}

static void write_caveat(struct writer *w)
{
    if (w->loss->alike > 0) {
        fprintf(w->f, "This loss also stands for %s like it. ",
                phrase_count(w->loss->alike,
                             w->loss->kind == LOSS_CVP ? "other CVP server" : "other gateway")
                    .text);
    }
    if (loss_is_cut(w->loss) && w->loss->phones > 0 && w->of[FIGURE_PHONES_STRANDED] > 0) {
        fputs("With SRST, phones that are cut off could make basic calls: `srst: true` under "
              "`branches` says that a place has it. ",
              w->f);
    }
    if (w->row->seeds_worst < w->row->seeds) {
        fprintf(w->f, "This happened with %u of %u seeds; the others were milder. ",
                w->row->seeds_worst, w->row->seeds);
    }
    if (w->row->typical->restless) {
        fputs("The site never settled; the figures describe it when the run was given up. ", w->f);
    }
}

struct topic {
    const char *name;
    void (*write)(struct writer *w);
};

static void write_topic(const struct study *s, const struct study_row *row, struct topic topic,
                        description_line *each, void *context)
{
    char *text = NULL;
    size_t length = 0;
    struct writer w = {.f = memory_text(&text, &length),
                       .study = s,
                       .site = &s->site,
                       .row = row,
                       .loss = &row->loss,
                       .of = row->median};
    topic.write(&w);
    memory_text_end(w.f);

    if (length > 0) {
        text[length - 1] = '\0';
        each(context, topic.name, text, w.timers);
    }
    free(text);
}

void description_write(const struct study *s, const struct study_row *row, description_line *each,
                       void *context)
{
    static const struct topic topics[] = {{"Guessed", write_guessed},
                                          {"Islands", write_island},
                                          {"Customers", write_customers},
                                          {"Phones", write_phones},
                                          {"Calls in progress", write_calls},
                                          {"PG and controller", write_control},
                                          {"Agents", write_agents},
                                          {"Call records", write_records},
                                          {"Refused meanwhile", write_refused},
                                          {"After the repair", write_repair},
                                          {"Not restored", write_not_restored},
                                          {DESCRIPTION_FURTHER, write_further},
                                          {"Caveat", write_caveat}};

    for (size_t i = 0; i < sizeof topics / sizeof topics[0]; i++) {
        write_topic(s, row, topics[i], each, context);
    }
}
