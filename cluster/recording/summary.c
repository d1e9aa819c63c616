#include "cluster/recording/summary.h"

#include "cluster/figures/fault_words.h"
#include "cluster/recording/page_time.h"
#include "node/base/plural.h"

#include <stdarg.h>
#include <stdio.h>

struct summary {
    const struct effects *effects;
    char *text;
    size_t n;
    bool cause_named; /* one fault is behind every outage, and the first sentence names it */
};

__attribute__((format(printf, 2, 3))) static void add(struct summary *s, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    const int more = vsnprintf(s->text + s->n, SUMMARY_LEN - s->n, format, args);
    va_end(args);

    s->n = min(s->n + (size_t)max(more, 0), (size_t)SUMMARY_LEN - 1);
}

static void add_clause(struct summary *s, const struct effect *e)
{
    char clause[FAULT_WORDS_LEN];
    add(s, "%s", fault_words_clause(s->effects->state.topology, &e->fault, clause));
}

/* -- The faults. -- */

/* The fault behind the longest outage of every kind; NULL if they differ, or there was none. */
static const struct effect *common_cause(const struct effects *all)
{
    const struct effects_outages *kinds[] = {&all->devices, &all->agents, &all->callers};
    const struct effects_outages *first = NULL;

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (kinds[i]->longest_us == 0) {
            continue;
        }
        if (first == NULL) {
            first = kinds[i];
        } else if (kinds[i]->cause != first->cause) {
            return NULL;
        }
    }
    return first != NULL ? effects_numbered(all, first->cause) : NULL;
}

static void add_only_fault(struct summary *s)
{
    const size_t start = s->n;
    add_clause(s, &s->effects->at[0]);

    /* The name of a process keeps its spelling. */
    if (strncmp(s->text + start, "the ", strlen("the ")) == 0) {
        s->text[start] = 'T';
    }
    s->cause_named = common_cause(s->effects) != NULL;
}

static void add_fault_count(struct summary *s, const struct judged *j)
{
    const struct effects *all = s->effects;
    const uint32_t unordered = all->n - all->ordered_n;

    uint64_t kinds = 0;
    for (uint32_t i = 0; i < all->ordered_n; i++) {
        kinds |= UINT64_C(1) << all->at[i].fault.kind;
    }

    if (all->ordered_n > 0) {
        add(s, "%u %s of %u %s%s", all->ordered_n, plural_of(all->ordered_n, "fault", "faults"),
            members_count(kinds), plural_of(members_count(kinds), "kind", "kinds"),
            unordered > 0 ? ", and " : "");
    }
    if (unordered > 0) {
        add(s, "%u %s that nobody ordered", unordered, plural_of(unordered, "failure", "failures"));
    }
    if (j->left_out > 0) {
        add(s, "; %zu more found no target", j->left_out);
    }
}

static void add_faults(struct summary *s, const struct judged *j)
{
    if (s->effects->n == 1 && j->left_out == 0) {
        add_only_fault(s);
        add(s, ". ");
        return;
    }

    add_fault_count(s, j);
    add(s, ". ");

    const struct effect *worst = common_cause(s->effects);
    if (worst != NULL) {
        add(s, "The worst: ");
        add_clause(s, worst);
        add(s, ". ");
        s->cause_named = true;
    }
}

static void add_cause(struct summary *s, const struct effects_outages *outages)
{
    if (s->cause_named || outages->longest_us == 0) {
        return;
    }

    const struct effect *cause = effects_numbered(s->effects, outages->cause);
    if (cause == NULL) {
        add(s, " (no fault explains it)");
        return;
    }

    add(s, " (");
    add_clause(s, cause);
    add(s, ")");
}

/* -- The outages. -- */

/* Up to the end of the clause; the caller ends the sentence. */
static void add_outages(struct summary *s, const struct effects_outages *outages, const char *who)
{
    char time[PAGE_TIME_LEN];
    add(s, "%u %s %s out of service", outages->hit, who, plural_of(outages->hit, "was", "were"));

    if (outages->longest_us > 0) {
        add(s, " for %s%s", outages->hit > 1 ? "up to " : "", page_time(outages->longest_us, time));
    } else if (outages->stranded == 0) {
        add(s, " only during a call");
    }
    add_cause(s, outages);
}

static void end_outages(struct summary *s, const struct effects_outages *outages)
{
    if (outages->stranded > 0) {
        add(s, "; %u %s still out at the end", outages->stranded,
            plural_of(outages->stranded, "was", "were"));
    }
    add(s, ". ");
}

static void add_devices(struct summary *s)
{
    const struct effects *all = s->effects;
    if (all->devices.hit == 0) {
        add(s, "No phone was out of service. ");
        return;
    }

    const char *who = plural_of(all->devices.hit, "phone", "phones");
    if (all->gateways_hit == all->devices.hit) {
        who = plural_of(all->devices.hit, "gateway", "gateways");
    } else if (all->gateways_hit > 0) {
        who = "phones and gateways";
    }
    add_outages(s, &all->devices, who);

    if (all->kept_calls > 0) {
        add(s, "; %u kept %s call", all->kept_calls, plural_of(all->kept_calls, "its", "their"));
    }
    end_outages(s, &all->devices);
}

static void add_agents(struct summary *s)
{
    const struct effects *all = s->effects;
    if (all->agents.hit == 0) {
        add(s, "No agent was out of service. ");
        return;
    }

    add_outages(s, &all->agents, plural_of(all->agents.hit, "agent", "agents"));
    if (all->logouts.hit > 0) {
        add(s, "; %u %s logged out", all->logouts.hit, plural_of(all->logouts.hit, "was", "were"));
    } else {
        add(s, "; none was logged out");
    }
    end_outages(s, &all->agents);
}

static void add_pauses(struct summary *s)
{
    const struct effects_outages *pauses = &s->effects->callers;
    char time[PAGE_TIME_LEN];

    add(s, "For %s no caller reached an agent", page_time(pauses->longest_us, time));
    add_cause(s, pauses);

    if (pauses->hit > 1) {
        add(s, "; %u such pauses took %s in all", pauses->hit, page_time(pauses->total_us, time));
    }
    add(s, pauses->stranded > 0 ? "; none could at the end. " : ". ");
}

static void add_callers(struct summary *s)
{
    const struct effects *all = s->effects;
    if (all->callers.hit > 0) {
        add_pauses(s);
    } else if (all->reached > 0) {
        add(s, "Callers kept reaching agents. ");
    } else {
        add(s, "No call was routed to an agent after the first fault. ");
    }

    /* Callers of the other numbers got through, so the pauses do not show this. */
    if (all->numbers.longest_us > all->callers.longest_us + ROUTING_PAUSE_SETUP_US) {
        s->cause_named = s->cause_named && all->numbers.cause == common_cause(all)->fault.number;
        add_outages(s, &all->numbers,
                    plural_of(all->numbers.hit, "dialled number", "dialled numbers"));
        end_outages(s, &all->numbers);
    }
}

static void add_records(struct summary *s, const struct ledger *l)
{
    const uint64_t wrong =
        l->by_class[LEDGER_LOST] + l->by_class[LEDGER_DUPLICATE] + l->by_class[LEDGER_UNEXPLAINED];
    const uint64_t unseen = l->by_class[LEDGER_UNSEEN];
    if (!l->conclusive || l->calls + wrong == 0) {
        return;
    }

    if (wrong > 0) {
        add(s, "%llu call %s missing, duplicated or wrong.", (unsigned long long)wrong,
            plural_of(wrong, "record is", "records are"));
    } else if (unseen > 0) {
        add(s,
            "%llu %s that no surviving PG side saw %s no record; no other call record is missing "
            "or duplicated.",
            (unsigned long long)unseen, plural_of(unseen, "leg", "legs"),
            plural_of(unseen, "has", "have"));
    } else {
        add(s, "No call record is missing or duplicated.");
    }
}

const char *summary_of(const struct judged *j, char ret[SUMMARY_LEN])
{
    const struct history *h = &j->run.history;
    struct summary s = {.effects = &j->figures.effects, .text = ret};
    ret[0] = '\0';

    if (h->gaps > 0 || h->lines_gone > 0) {
        add(&s, "The recording is incomplete, so this run cannot rule out a violation. ");
    }

    if (j->run.trimmed != NULL) {
        char began[TRIMMED_STAMP_LEN], cut[TRIMMED_STAMP_LEN];
        add(&s,
            "The verdict covers the run since %s. The detail before %s was judged and then "
            "trimmed, so the figures begin there. ",
            trimmed_stamp(j->run.trimmed->began_wall_us, began),
            trimmed_stamp(j->run.trimmed->cut_wall_us, cut));
    }

    if (s.effects->n == 0) {
        add(&s, j->run.trimmed != NULL ? "No fault began since. " : "Nothing was broken. ");
    } else {
        add_faults(&s, j);
        add_devices(&s);
        if (topology_agents_total(h->topology) > 0) {
            add_agents(&s);
        }
        if (design_routes(h->topology)) {
            add_callers(&s);
        }
    }
    add_records(&s, &j->ledger);

    while (s.n > 0 && ret[s.n - 1] == ' ') {
        ret[--s.n] = '\0';
    }
    return ret;
}
