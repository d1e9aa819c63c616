#include "cluster/judge/check/ledger/unlogged_legs.h"

#include "cluster/judge/check/history/revision.h"
#include "cluster/judge/check/ledger/missed_legs.h"

/* Whether the entry has the usual records of a leg that the PG saw from `begin_us` to `end_us`. */
static bool has_usual_records(const struct history *h, const struct ledger_entry *entry,
                              int64_t begin_us, int64_t end_us)
{
    const struct history_span span = history_windows(h, entry->pair, begin_us, end_us);
    uint32_t switches = 0;
    bool saw_the_end = !entry->none_due;

    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        switches += h->windows[i].from > begin_us;
        saw_the_end = saw_the_end && h->windows[i].until < end_us;
    }
    return entry->partials_n == switches && entry->rows_n == switches + saw_the_end;
}

bool unlogged_legs_is_doubtful(const struct history *h, const struct ledger_entry *entry)
{
    const struct history_leg *leg = &h->legs[entry->leg];
    if (!revision_was_lacking(h, REVISION_1_1) || missed_legs_would_show(h, leg, entry->pair)) {
        return false;
    }

    /* A caller has left the route point by the time an agent answers. */
    const bool answered = entry->at_route_point && leg->answer_us != 0;
    const int64_t end_us = answered ? leg->answer_us : leg->end_us;

    /* A leg that has lost its CallManager is cut once, and no side sees it again. */
    const bool lost_node = leg->preserved || leg->reason == REASON_DROPPED_IN_SETUP;
    if (lost_node && !answered && entry->rows_n == 1 && entry->partials_n == 1) {
        return false;
    }

    /* The news of the begin or the end may have crossed a switch. */
    const int64_t slack_us = expect_slack_us(h);
    for (int64_t begin = leg->begin_us - slack_us; begin <= leg->begin_us + slack_us;
         begin += slack_us) {
        for (int64_t end = end_us - slack_us; end <= end_us + slack_us; end += slack_us) {
            if (begin < end && has_usual_records(h, entry, begin, end)) {
                return false;
            }
        }
    }
    return true;
}
