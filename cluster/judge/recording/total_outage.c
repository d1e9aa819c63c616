#include "cluster/judge/recording/total_outage.h"

#include "cluster/judge/check/history/outages.h"
#include "cluster/judge/check/history/tolerance.h"
#include "cluster/judge/check/ledger/expect.h"
#include "cluster/judge/figures/site_faults.h"
#include "node/base/minmax.h"

#include <string.h>

int64_t total_outage_unhealed_since(const struct effects *all)
{
    int64_t since_us = SITE_NEVER;
    for (const struct effect *e = all->at; e < all->at + all->n; e++) {
        if (e->fault.until_us == SITE_NEVER && site_faults_harms(&e->fault) != 0) {
            since_us = min(since_us, e->fault.from_us);
        }
    }
    return since_us;
}

static bool is_nobody_served(const struct run_figures *f)
{
    const struct run_sample last = run_figures_at(f, f->end_us);
    for (int v = 1; v <= NODES_MAX; v++) {
        if (last.served[v] > 0) {
            return false;
        }
    }
    return true;
}

const char *total_outage_clause(const struct judged *j)
{
    const struct effects *all = &j->figures.effects;
    if (all->ordered_n == 0 || total_outage_unhealed_since(all) == SITE_NEVER) {
        return NULL;
    }

    /* LIVE-2 fails if the design does not account for the outage. */
    for (const struct check_result *r = j->results; r < j->results + j->results_n; r++) {
        if (strcmp(r->id, "LIVE-2") == 0 && r->verdict == VERDICT_FAIL) {
            return NULL;
        }
    }

    if (is_nobody_served(&j->figures)) {
        return "no server served a phone";
    }
    return all->by[EFFECTS_FAULT].callers.stranded > 0 ? "no caller could reach an agent" : NULL;
}

/* A violation that came earlier, or that is about one process, is a reason of its own. */
static bool is_about_the_end(const struct judged *j, const struct check_result *r)
{
    if (r->verdict == VERDICT_FAIL) {
        return r->example.at_us >= j->figures.end_us && !proc_id_some(r->example.proc);
    }
    return r->verdict == VERDICT_INCONCLUSIVE && !r->blind;
}

/* Whether the ledger misses only records that wait in an outbox for a controller. */
static bool are_records_held_up(const struct judged *j)
{
    const int64_t since_us = total_outage_unhealed_since(&j->figures.effects) -
                             expect_wrapup_max_us(&j->run.history) - TOLERANCE_RECORD_DELIVERY_US;

    for (const struct ledger_list_entry *e = j->wrong.at; e < j->wrong.at + j->wrong.n; e++) {
        if (!e->has_leg || e->leg.end_us < since_us) {
            return false;
        }
    }

    const uint64_t lost = j->ledger.by_class[LEDGER_LOST];
    return lost > 0 && lost == j->wrong.all_n && lost <= j->ledger.awaited &&
           outages_wiped(&j->run.history) == 0;
}

bool total_outage_explains(const struct judged *j, const struct check_result *r)
{
    if (!r->decides || total_outage_clause(j) == NULL) {
        return false;
    }

    if (strcmp(r->id, "TCD-1") == 0) {
        return r->verdict == VERDICT_FAIL && are_records_held_up(j);
    }
    if (strcmp(r->id, "HOME-1") == 0) {
        return is_about_the_end(j, r) && is_nobody_served(&j->figures);
    }
    return strcmp(r->id, "LIVE-1") == 0 && is_about_the_end(j, r);
}

/* LIVE-1 is the last of them, and the one that is about a recovery. */
const struct check_result *total_outage_teller(const struct judged *j)
{
    const struct check_result *last = NULL;
    for (const struct check_result *r = j->results; r < j->results + j->results_n; r++) {
        if (total_outage_explains(j, r)) {
            last = r;
        }
    }
    return last;
}
