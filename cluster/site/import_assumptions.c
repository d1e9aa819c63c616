#include "cluster/site/import_assumptions.h"

#include "cluster/site/assumption_notes.h"
#include "cluster/site/import_where.h"
#include "node/base/guess.h"
#include "node/base/memory.h"
#include "node/base/plural.h"

#include <stdarg.h>

/* The arguments for "%u %s": "1 phone has", "2 phones have". */
#define COUNTED(n, one, many) (n), plural_of(n, one, many)

__attribute__((format(printf, 3, 4))) static void assume(FILE *f, bool applies, const char *format,
                                                         ...)
{
    if (!applies) {
        return;
    }

    char *sentence = NULL;
    va_list args;
    va_start(args, format);
    memory_need(vasprintf(&sentence, format, args) >= 0);
    va_end(args);

    assumption_notes_write(f, sentence);
    free(sentence);
}

static bool has_table(const struct import_plan *p, enum export_kind kind)
{
    return p->answers->export->tables[kind].present;
}

static bool stands_in(const struct import_devices *list, const char *place)
{
    for (uint32_t i = 0; i < list->n; i++) {
        if (strcmp(list->at[i].place, place) == 0) {
            return true;
        }
    }
    return false;
}

/* A place that is spelled otherwise than in the export would pass for a data centre. */
static void assume_places(FILE *f, const struct import_plan *p)
{
    for (uint32_t i = 0; i < p->place_names.taken.n; i++) {
        const char *place = p->place_names.taken.names[i];
        assume(f, !stands_in(&p->phones, place) && !stands_in(&p->gateways, place),
               "%s has only servers: no phone or gateway has a place of that name.", place);
    }
}

static void assume_nodes(FILE *f, const struct import_plan *p)
{
    assume(f, p->answers->assumed[IMPORT_PUBLISHER], "%s" ASSUMPTION_NOTES_ROLE,
           p->site.procs[0].name);
    assume(f, p->pairs_n == 0, "A server runs CallManager only if a group names it.");
    assume(f, p->pairs_n > 0,
           "A server runs CallManager and CTI Manager if a group or a PG side names it, and "
           "otherwise neither.");
    assume(f, p->tally.other_servers > 0,
           "%u %s left out for lack of a CallManager, as IM and Presence has none.",
           COUNTED(p->tally.other_servers, "server is", "servers are"));
    assume(f, guess_has(p->site.guessed, GUESS_PLACES),
           ASSUMPTION_NOTES_PLACES " Write its place, or import again with --places.");
    assume_places(f, p);
    assume(f, true, "A server without a `capacity` can carry any number of phones.");
}

static void assume_no_pg(FILE *f, const struct import_plan *p)
{
    assume(f, p->answers->assumed[IMPORT_PG_USERS] && !p->tally.express,
           "The site has no contact centre, because %s. If it has one, import again with "
           "--pg-user.",
           has_table(p, EXPORT_USERS) ? "no application user looks like that of a PG"
                                      : "the export lacks appuser.csv");
}

static void assume_pair(FILE *f, const struct import_plan *p, const struct import_pair *pair)
{
    assume(f, p->answers->assumed[IMPORT_CTIMANAGERS],
           "%s uses the CTI Manager of %s, and %s that of %s. " ASSUMPTION_NOTES_CTIMANAGER
           " stop the contact centre. Peripheral Gateway Setup has it in the field Service "
           "of the PIM, on each side.",
           pair->sides[0], pair->ctimanagers[0], pair->sides[1], pair->ctimanagers[1]);
    assume(f, pair->made_up_point,
           "Callers reach the agents of %s and %s through one made-up route point, because the "
           "export has none for their user.",
           pair->sides[0], pair->sides[1]);
    assume(f, pair->overlong_user,
           "The user of %s controls only the devices that have a heading in appuser.csv, although "
           "its row has more cells.",
           pair->sides[0]);

    const char *fate =
        plural_of(pair->unknown_devices, "device is left out", "devices are left out");
    if (pair->unknown_are_profiles) {
        fate = plural_of(pair->unknown_devices, "device counts as a device profile",
                         "devices count as device profiles");
    }
    assume(f, pair->unknown_devices > 0,
           "%u %s: the user of %s controls %s, but the export has no such phone, device "
           "profile or route point.",
           pair->unknown_devices, fate, pair->sides[0],
           plural_of(pair->unknown_devices, "it", "them"));
}

static void assume_pgs(FILE *f, const struct import_plan *p)
{
    assume(f, p->tally.express, "The contact centre is %s: " IMPORT_EXPRESS ".",
           p->pairs_n == 0 ? "left out" : "a stand-in");
    if (p->pairs_n == 0) {
        assume_no_pg(f, p);
        return;
    }

    assume(f, p->answers->assumed[IMPORT_PG_USERS], "The PG logs in as %s.",
           p->anonymous ? "the application user that looks most like a PG's" : p->pairs[0].user);
    for (uint32_t i = 0; i < p->pairs_n; i++) {
        assume_pair(f, p, &p->pairs[i]);
    }

    assume(f, true,
           "Each PG and the central controller have two sides. All agents are at work, %u in all, "
           "and those of a PG form one skill group.",
           p->agents_n);
    assume(f, p->tally.seats > 0,
           "%u %s" ASSUMPTION_NOTES_AGENTS "%s, as with Extension Mobility. "
           "Correct the columns agent, skill and pair of the devices.",
           COUNTED(p->tally.seats, "agent's phone is", "agents' phones are"),
           plural_of(p->tally.seats, "it", "them"));
}

static void assume_callers(FILE *f, const struct import_plan *p)
{
    const struct import_answers *a = p->answers;
    const char *source = "by your answer";
    if (a->assumed[IMPORT_CALLERS]) {
        source = "to judge by names, ports and route patterns";
    } else if (import_where_callers_guessed(a)) {
        source = "by the earlier import or by a guess";
    } else if (a->callers_recorded) {
        source = "to judge by the call records, in which a standby does not show";
    }

    char others[IMPORT_TEXT_LEN] = ": ";
    const uint32_t n = import_where_list_gateways(a, false, others);
    assume(f, n > 0, "%u %s no callers, %s, and %s left out%s. --callers changes that.",
           COUNTED(n, "trunk or gateway brings", "trunks or gateways bring"), source,
           plural_of(n, "is", "are"), p->anonymous ? "" : others);
    assume(f, import_where_callers_guessed(a) && p->gateways.n > 0 && !p->tally.made_up_gateway,
           ASSUMPTION_NOTES_GATEWAYS " To say which do, import again with --callers or --cdr.");
}

static void assume_gateways(FILE *f, const struct import_plan *p)
{
    assume(f, p->tally.made_up_gateway,
           "Callers come in through one made-up gateway with %u channels, because the export has "
           "none that seems to bring them.",
           p->channels);
    assume(f, !p->tally.made_up_gateway && p->gateways.n > 0,
           "Each trunk and gateway, %u in all, has %u channels. No CVP server stands behind it.",
           p->gateways.n, p->channels);
    assume_callers(f, p);
    assume(f, p->tally.narrowed_trunks > 0,
           "%u %s on all nodes, but on the three of a group here. If the servers stand in several "
           "places, so should those three; --places sees to that.",
           COUNTED(p->tally.narrowed_trunks, "trunk runs", "trunks run"));
    assume(f, p->answers->export->gateways_unread,
           "A part of gateway.csv is left out, because it has other headings or leads to no "
           "CallManager group. Add any missing gateway to the devices.");
}

static void assume_numbers(FILE *f, const struct import_plan *p)
{
    const struct import_tally *t = &p->tally;
    assume(f, t->overlong_rows > 0,
           "The export has more cells than headings for %u %s. Where the column XML may have moved "
           "the cells, only the name and the pool were read.",
           COUNTED(t->overlong_rows, "device", "devices"));
    assume(f, t->phone_numbers > 0,
           "%u %s a made-up number in place of one that is missing, shared or not valid in rehome.",
           COUNTED(t->phone_numbers, "phone has", "phones have"));
    assume(f, t->point_numbers > 0,
           "%u %s a made-up number in place of one that is missing, shared or not valid in rehome.",
           COUNTED(t->point_numbers, "route point has", "route points have"));
    assume(f, t->renamed > 0, "%u %s changed to be valid and distinct in rehome.",
           COUNTED(t->renamed, "name was", "names were"));
}

static void assume_devices(FILE *f, const struct import_plan *p)
{
    const struct import_tally *t = &p->tally;
    const uint32_t templates = p->answers->export->templates;
    const uint32_t ports = p->answers->export->ports.n;

    assume(f, true, "Every phone of the export is plugged in and registers, %u in all.",
           p->phones.n);
    assume(f, templates > 0, "%u %s in phone.csv %s left out.",
           COUNTED(templates, "template", "templates"), plural_of(templates, "is", "are"));
    assume(f, ports > 0, "%u %s left out.",
           COUNTED(ports, "CTI port or remote device is", "CTI ports or remote devices are"));
    assume(f, t->placeless > 0 && p->real_places.n > 0,
           "%u %s no place in the export, and so %s lost with none.",
           COUNTED(t->placeless, "device has", "devices have"),
           plural_of(t->placeless, "is", "are"));
    assume(f, t->other_points > 0, "%u %s left out for lack of a PG that controls %s.",
           COUNTED(t->other_points, "route point is", "route points are"),
           plural_of(t->other_points, "it", "them"));

    assume_gateways(f, p);
    assume_numbers(f, p);
}

static void assume_srst(FILE *f, const struct import_plan *p)
{
    assume(f, p->tally.srst_placeless > 0,
           "%u %s no SRST, although the export names it: a router belongs to a place.",
           COUNTED(p->tally.srst_placeless, "phone without a place has",
                   "phones without a place have"));
    assume(f, p->tally.srst_given > 0,
           "An SRST router serves all phones of its place, although %u %s no SRST reference.",
           COUNTED(p->tally.srst_given, "has", "have"));

    for (const struct import_srst *srst = p->srsts; srst < p->srsts + p->real_srsts.n; srst++) {
        fprintf(f, "# SRST reference %s%s%s: %u %s\n", srst->name,
                srst->address[0] != '\0' ? " at " : "", srst->address,
                COUNTED(srst->phones, "phone", "phones"));
    }
}

static void assume_timers(FILE *f, const struct import_plan *p)
{
    const struct import_tally *t = &p->tally;
    assume(f, p->answers->export->keepalive_s == EXPORT_NONE,
           "The keepalive of the phones is Cisco's default, because the export has no "
           "StationKeepaliveInterval.");
    assume(f, p->answers->export->standby_s == EXPORT_NONE,
           "The keepalive to a phone's backup is Cisco's default, because the export has no "
           "Station2ndKeepaliveInterval.");
    assume(f, t->sip_phones > 0 && p->timers_ms[TIMER_KEY_sip_keepalive] == SITE_FILE_UNSET,
           "%u %s Cisco's default keepalive of 120 s, because the export has no "
           "SIPStationKeepaliveInterval.",
           COUNTED(t->sip_phones, "SIP phone has", "SIP phones have"));
    assume(f, t->other_sip_timers > 0,
           "All SIP phones have the timers of the most common SIP profile, although %u %s others.",
           COUNTED(t->other_sip_timers, "has", "have"));
    assume(
        f, t->timer_cut,
        "A timer of the export is beyond rehome's limits, and has the nearest value within them.");

    assume(f, p->monitor_s == EXPORT_NONE,
           "The connection monitor duration is Cisco's default, because the export has no "
           "ConnectionMonitorDuration.");
    assume(f, t->monitor_cut,
           "The connection monitor duration is one day; the export has a longer one.");
    assume(f, t->other_monitors > 0,
           "A phone has the connection monitor duration of its router or of the site, although %u "
           "%s in a pool that sets its own.",
           COUNTED(t->other_monitors, "is", "are"));
}

static void assume_traffic(FILE *f, const struct import_plan *p)
{
    const struct import_traffic *calls = &p->answers->traffic;
    if (calls->sentence[0] == '\0') {
        assume(f, true,
               ASSUMPTION_NOTES_TRAFFIC " so counts of calls are not those of the site. "
                                        "Import with --cdr for its busy hour.");
        return;
    }

    assume(f, true, "%s", calls->sentence);
    assume(f, p->pairs_n > 0 && calls->agent_calls_mps == 0,
           "No call of that hour went to an agent's phone. Check that the records are of this "
           "cluster.");
    assume(f, p->pairs_n > 0,
           "Wrap-up and the callers' patience are made up, because call records do not show them.");
}

static void write_head(FILE *f, const struct import_plan *p)
{
    fputs(
        ASSUMPTION_NOTES_HEAD
        " what the export does not show:\n"
        "# correct the file, and delete the word. Until then, `rehome impact` bases no finding on "
        "it.\n"
        "# It also repeats the assumptions below; delete each one that you have checked.\n",
        f);
    if (!p->anonymous) {
        fputs("# Another import into this file keeps your answers and edits.\n", f);
    }
}

void import_assumptions_write(FILE *f, enum site_file_part part, const void *plan)
{
    static void (*const writers[])(FILE *, const struct import_plan *) = {
        [SITE_FILE_HEAD] = write_head,       [SITE_FILE_NODES] = assume_nodes,
        [SITE_FILE_CENTRE] = assume_pgs,     [SITE_FILE_DEVICES] = assume_devices,
        [SITE_FILE_BRANCHES] = assume_srst,  [SITE_FILE_TIMERS] = assume_timers,
        [SITE_FILE_TRAFFIC] = assume_traffic};
    writers[part](f, plan);
}
