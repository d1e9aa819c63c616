#include "cluster/judge/judgement/words/summary.h"

#include "cluster/judge/check/history/expected_service.h"
#include "cluster/judge/figures/fault_words.h"
#include "cluster/judge/judgement/time_jumps.h"
#include "cluster/judge/judgement/words/summary_load.h"
#include "cluster/judge/text/json_text.h"
#include "cluster/judge/text/page_time.h"
#include "node/base/plural.h"
#include "node/base/proc_set.h"
#include "node/base/raft_only.h"
#include "node/base/wiped.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct summary {
    const struct effects *effects;
    const struct effects_account *cost; /* of the faults */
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
    const struct effects_account *cost = &all->by[EFFECTS_FAULT];
    const struct effects_outages *kinds[] = {&cost->devices, &cost->agents, &cost->callers};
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
    s->cause_named = true;
}

static void add_fault_count(struct summary *s, const struct judged *j)
{
    const struct effects *all = s->effects;
    const uint32_t unordered = all->faults_n - all->ordered_n;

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
        add(s, "; %zu more %s skipped", j->left_out, plural_of(j->left_out, "was", "were"));
    }
}

static void add_returned(struct summary *s, const struct history *h, uint64_t procs,
                         const char *one, const char *several)
{
    uint32_t left = members_count(procs);
    PROC_SET_EACH (id, procs) {
        add(s, "%s", topology_name(h->topology, id));
        if (--left > 0) {
            add(s, left > 1 ? ", " : " and ");
        }
    }
    if (procs != 0) {
        add(s, " came back with %s. ", plural_of(members_count(procs), one, several));
    }
}

static void add_wiped(struct summary *s, const struct history *h)
{
    uint64_t any = 0, whole = 0, old = 0;
    for (size_t i = history_from(h, h->rehearsed_us); i < h->events_n; i++) {
        any |= wiped_is_loss(&h->events[i]) ? proc_set_of(h->events[i].proc) : 0;
        whole |= wiped_is_start(&h->events[i]) ? proc_set_of(h->events[i].proc) : 0;
        old |= wiped_is_old_start(&h->events[i]) ? proc_set_of(h->events[i].proc) : 0;
    }

    add_returned(s, h, whole & ~old, "an empty disk", "empty disks");
    add_returned(s, h, old, "an old disk", "old disks");
    add_returned(s, h, any & ~whole, "an incomplete disk", "incomplete disks");
}

static void add_eras(struct summary *s, uint32_t eras)
{
    if (eras == 1) {
        add(s, "A recovery or restore replaced the registry, ");
    } else if (eras > 1) {
        add(s, "A recovery or restore replaced the registry %u times, ", eras);
    }
    if (eras > 0) {
        add(s, "and may have discarded acknowledged writes. ");
    }
}

static void add_faults(struct summary *s, const struct judged *j)
{
    if (s->effects->faults_n == 1 && j->left_out == 0) {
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

    add(s, " (");
    add_clause(s, effects_numbered(s->effects, outages->cause));
    add(s, ")");
}

/* -- The outages. -- */

/* Up to the end of the clause; the caller ends the sentence. */
static void add_outages(struct summary *s, const struct effects_outages *outages, const char *who)
{
    char time[PAGE_TIME_LEN];
    add(s, "%u %s %s out of service", outages->hit, who, plural_of(outages->hit, "was", "were"));

    if (outages->cause != 0) {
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

/* The end of a sentence which says that the faults had no such cost. */
static void end_denial(struct summary *s, const struct effects_outages *any)
{
    add(s, any->hit > 0 ? " because of a fault. " : ". ");
}

static void add_devices(struct summary *s)
{
    const struct effects_account *cost = s->cost;
    if (cost->devices.hit == 0) {
        add(s, "No phone was out of service");
        end_denial(s, &s->effects->by[EFFECTS_ANY].devices);
        return;
    }

    const char *who = plural_of(cost->devices.hit, "phone", "phones");
    if (cost->gateways_hit == cost->devices.hit) {
        who = plural_of(cost->devices.hit, "gateway", "gateways");
    } else if (cost->gateways_hit > 0) {
        who = "phones and gateways";
    }
    add_outages(s, &cost->devices, who);

    const uint32_t kept = s->effects->kept_calls;
    if (kept > 0) {
        add(s, "; %u kept %s call", kept, plural_of(kept, "its", "their"));
    }
    end_outages(s, &cost->devices);
}

static void add_agents(struct summary *s)
{
    const struct effects_account *cost = s->cost;
    if (cost->agents.hit == 0) {
        add(s, "No agent was out of service");
        end_denial(s, &s->effects->by[EFFECTS_ANY].agents);
        return;
    }

    add_outages(s, &cost->agents, plural_of(cost->agents.hit, "agent", "agents"));
    if (cost->logouts.hit > 0) {
        add(s, "; %u %s logged out", cost->logouts.hit,
            plural_of(cost->logouts.hit, "was", "were"));
    } else {
        add(s, "; none was logged out");
    }
    end_outages(s, &cost->agents);
}

static void add_pauses(struct summary *s)
{
    const struct effects_outages *pauses = &s->cost->callers;
    char time[PAGE_TIME_LEN];

    add(s, "For %s no caller reached an agent", page_time(pauses->longest_us, time));
    add_cause(s, pauses);

    if (pauses->hit > 1) {
        add(s, "; %u such pauses took %s in all", pauses->hit, page_time(pauses->total_us, time));
    }
    add(s, pauses->stranded > 0 ? "; none could at the end. " : ". ");
}

bool summary_names_numbers(const struct effects *all)
{
    const struct effects_account *cost = &all->by[EFFECTS_FAULT];
    return cost->numbers.longest_us > cost->callers.longest_us + ROUTING_PAUSE_SETUP_US;
}

static void add_callers(struct summary *s, uint64_t disconnected)
{
    const struct effects *all = s->effects;
    const struct effects_account *cost = s->cost;
    if (cost->callers.hit > 0) {
        add_pauses(s);
    } else if (all->reached == 0) {
        add(s, "No call was routed to an agent after the first fault. ");
    } else if (all->by[EFFECTS_ANY].callers.hit > 0) {
        add(s, "No fault kept callers from the agents. ");
    } else {
        add(s, "Callers kept reaching agents. ");
    }

    if (disconnected > 0) {
        add(s, "%llu %s disconnected. ", (unsigned long long)disconnected,
            plural_of(disconnected, "caller was", "callers were"));
    }
    if (summary_names_numbers(all)) {
        if (all->faults_n > 1 && effects_numbered(all, cost->numbers.cause) != common_cause(all)) {
            s->cause_named = false;
        }
        add_outages(s, &cost->numbers,
                    plural_of(cost->numbers.hit, "dialled number", "dialled numbers"));
        end_outages(s, &cost->numbers);
    }
}

/* LIVE-2 has excused each lasting outage that the design accepts. */
static void add_by_design(struct summary *s, const struct judged *j)
{
    bool any = false;

    for (const struct check_result *r = j->results; r < j->results + j->results_n; r++) {
        for (uint32_t i = 0; r->same_as[0] == '\0' && i < r->cases.reasons_n; i++) {
            const enum expected_service_obstacle obstacle =
                expected_service_named(r->cases.excused[i].why);
            if (obstacle != EXPECTED_SERVICE_CLEAR) {
                add(s, "%s%s",
                    any ? "; " : "An outage lasted by design: ", expected_service_clause(obstacle));
                any = true;
            }
        }
    }

    if (any) {
        add(s, " (docs/reference/outages.md). ");
    }
}

/* -- What the faults did not cause. -- */

static void add_homing(struct summary *s)
{
    const struct effects_outages *agents = &s->effects->by[EFFECTS_HOMING].agents;
    char time[PAGE_TIME_LEN];
    if (agents->hit == 0) {
        return;
    }

    add(s, "Phones that returned to their own server logged %u %s out", agents->hit,
        plural_of(agents->hit, "agent", "agents"));

    /* A stall of the machine may have covered the whole time. */
    if (agents->longest_us > 0) {
        add(s, " for %s%s", agents->hit > 1 ? "up to " : "", page_time(agents->longest_us, time));
    }
    end_outages(s, agents);
}

/* List the outages of `other` that were longer than the cost of the faults, or never ended. Returns
 * whether there was one; the caller then ends the sentence. */
static bool add_longer(struct summary *s, const char *lead, const struct effects_account *other)
{
    const struct {
        const char *what;
        const struct effects_outages *other, *cost;
    } kinds[] = {{"a phone or gateway was out", &other->devices, &s->cost->devices},
                 {"an agent was out", &other->agents, &s->cost->agents},
                 {"no caller reached an agent", &other->callers, &s->cost->callers}};
    bool any = false;

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        const struct effects_outages *outages = kinds[i].other;
        char time[PAGE_TIME_LEN];
        if (outages->longest_us > kinds[i].cost->longest_us || outages->stranded > 0) {
            add(s, "%s%s for %s%s", any ? ", and " : lead, kinds[i].what,
                page_time(outages->longest_us, time),
                outages->stranded > 0 ? " and at the end" : "");
            any = true;
        }
    }
    return any;
}

/* A busy machine has many short stalls, so they are named only if they touched an outage. */
static void add_stalls(struct summary *s, const struct stalls_sum *stalls)
{
    char time[PAGE_TIME_LEN];
    if (!s->effects->stalled || stalls->n == 0) {
        return;
    }

    add(s, "Not counted: the machine stalled ");
    if (stalls->n > 1) {
        add(s, "%u times, for up to %s", stalls->n, page_time(stalls->longest_us, time));
    } else {
        add(s, "for %s", page_time(stalls->longest_us, time));
    }
    (void)add_longer(s, ", so that ", &s->effects->by[EFFECTS_STALL]);
    add(s, ". ");
}

/* -- Reads. -- */

/* The workload also reads to check its writes. That alone is not what a run is about. */
const char *summary_reads(const struct client_figures *c, char ret[SUMMARY_READS_LEN])
{
    const uint64_t unanswered = c->asked_reads - min(c->answered_reads, c->asked_reads);
    ret[0] = '\0';
    if (c->reads.n == 0 && !c->has_own_reads) {
        return ret;
    }

    const int n = snprintf(ret, SUMMARY_READS_LEN, "%llu of %llu stale, %llu refused",
                           (unsigned long long)c->stale_reads, (unsigned long long)c->asked_reads,
                           (unsigned long long)c->refused_reads);
    if (unanswered > 0) {
        snprintf(ret + n, SUMMARY_READS_LEN - (size_t)n, ", %llu unanswered",
                 (unsigned long long)unanswered);
    }
    return ret;
}

static void add_reads(struct summary *s, const struct client_figures *c)
{
    char reads[SUMMARY_READS_LEN];
    if (summary_reads(c, reads)[0] != '\0') {
        add(s, "Reads: %s. ", reads);
    }
}

static void add_load(struct summary *s, const struct run_figures *f)
{
    json_t *text = summary_load(f);
    add(s, "%s", json_string_value(text));
    json_decref(text);
}

/* -- The whole. -- */

/* The records that are absent for a good reason, and then the rest. */
static void add_sound_records(struct summary *s, const struct ledger *l)
{
    const uint64_t unseen = l->by_class[LEDGER_UNSEEN];

    if (unseen > 0) {
        add(s, "%llu %s that no surviving PG side saw %s no record; ", (unsigned long long)unseen,
            plural_of(unseen, "leg", "legs"), plural_of(unseen, "has", "have"));
    }
    if (l->waiting > 0) {
        add(s, "%llu %s waiting in an outbox at the end; ", (unsigned long long)l->waiting,
            plural_of(l->waiting, "record was", "records were"));
    }
    if (l->calls + l->waiting > 0) {
        add(s, "%s call record is missing or duplicated.",
            unseen + l->waiting > 0 ? "no other" : "No");
    }
}

struct summary_records summary_records_of(const struct judged *j)
{
    const struct check_result *flaw = judged_records_flaw(j);
    const struct ledger *l = &j->ledger;
    const uint64_t *n = l->by_class;

    return (struct summary_records){
        .wrong = l->conclusive ? n[LEDGER_LOST] + n[LEDGER_DUPLICATE] + n[LEDGER_UNEXPLAINED] : 0,
        .failed = flaw != NULL && flaw->verdict == VERDICT_FAIL ? flaw->id : NULL,
        .sound = flaw == NULL && l->conclusive,
    };
}

static void add_record_count(struct summary *s, uint64_t n, const char *what)
{
    if (n > 0) {
        add(s, "%llu call %s %s. ", (unsigned long long)n,
            plural_of(n, "record was", "records were"), what);
    }
}

static void add_records(struct summary *s, const struct judged *j)
{
    const struct summary_records r = summary_records_of(j);
    if (r.wrong > 0 || r.sound) {
        add_record_count(s, j->ledger.by_class[LEDGER_TRUNCATED], "cut short");
        add_record_count(s, j->ledger.by_class[LEDGER_SPLIT], "split");
    }

    if (r.wrong > 0) {
        add(s, "%llu call %s missing, duplicated or wrong.", (unsigned long long)r.wrong,
            plural_of(r.wrong, "record is", "records are"));
    } else if (r.failed != NULL) {
        add(s, "Some call records are missing, duplicated or wrong (%s).", r.failed);
    } else if (r.sound) {
        add_sound_records(s, &j->ledger);
    }
}

/* What the recording lacks, and how the run differs from its file. */
static void add_caveats(struct summary *s, const struct judged *j)
{
    const struct history *h = &j->run.history;
    if (h->gaps > 0 || h->lines_gone > 0) {
        add(s, "The recording is incomplete, so this run cannot rule out a violation. ");
    }

    if (j->run.trimmed != NULL) {
        char began[TRIMMED_STAMP_LEN], cut[TRIMMED_STAMP_LEN];
        add(s,
            "The verdict covers the run since %s. The detail before %s was judged and then "
            "trimmed, so the figures begin there. ",
            trimmed_stamp(j->run.trimmed->began_wall_us, began),
            trimmed_stamp(j->run.trimmed->cut_wall_us, cut));
    }

    if (json_text_at(j->steps, "put_off")[0] != '\0') {
        add(s, "%s ", json_text_at(j->steps, "put_off"));
    }
}

static const char *summarise(const struct judged *j, bool with_costs, char ret[SUMMARY_LEN])
{
    const struct history *h = &j->run.history;
    struct summary s = {
        .effects = &j->figures.effects, .cost = &j->figures.effects.by[EFFECTS_FAULT], .text = ret};
    ret[0] = '\0';

    /* What its faults cost the phones is not the subject of a lesson. */
    const json_t *claim = json_object_get(j->steps, "claim");
    if (json_is_true(json_object_get(claim, "holds"))) {
        add(&s, "%s", json_text_at(claim, "text"));
        return ret;
    }

    add_caveats(&s, j);

    char jump[TIME_JUMPS_TEXT_LEN];
    if (time_jumps_text(h->topology, &j->run.clocks, jump)[0] != '\0') {
        add(&s, "%s, so the figures may be wrong. ", jump);
    }

    const uint32_t tampered = j->figures.tampered;
    if (tampered > 0) {
        add(&s, "%u Raft %s dropped, delayed or duplicated. ", tampered,
            plural_of(tampered, "message was", "messages were"));
    } else if (s.effects->faults_n == 0 && jump[0] == '\0') {
        add(&s, j->run.trimmed != NULL ? "No fault began since. " : "No fault was made. ");
    }

    if (s.effects->faults_n > 0) {
        add_faults(&s, j);
        add_wiped(&s, h);
    }
    add_eras(&s, j->figures.eras);
    add_load(&s, &j->figures);
    if (with_costs) {
        add_reads(&s, &j->figures.client);
    }
    if (s.effects->faults_n > 0 && with_costs && !raft_only(h->topology)) {
        add_devices(&s);
        if (topology_agents_total(h->topology) > 0) {
            add_agents(&s);
        }
        if (design_routes(h->topology)) {
            add_callers(&s, j->figures.disconnected);
        }
        add_homing(&s);
    }
    if (unhealed_outage_teller(&j->outage, j->results, j->results_n) == NULL) {
        add_by_design(&s, j);
    }

    const char *lead = jump[0] != '\0' ? "Perhaps through that jump, " : "No fault explains that ";
    if (add_longer(&s, lead, &s.effects->by[EFFECTS_UNEXPLAINED])) {
        add(&s, ". ");
    }
    if (with_costs) {
        add_stalls(&s, &j->figures.stalls);
        add_records(&s, j);
    }

    while (s.n > 0 && ret[s.n - 1] == ' ') {
        ret[--s.n] = '\0';
    }
    return ret;
}

const char *summary_of(const struct judged *j, char ret[SUMMARY_LEN])
{
    return summarise(j, true, ret);
}

const char *summary_brief(const struct judged *j, char ret[SUMMARY_LEN])
{
    return summarise(j, false, ret);
}
