#include "cluster/recording/summary.h"

#include "cluster/check/phones_out.h"
#include "cluster/recording/page.h"
#include "node/base/plural.h"

#include <stdarg.h>
#include <stdio.h>

struct summary {
    char *text;
    size_t n;
};

__attribute__((format(printf, 2, 3))) static void say(struct summary *s, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    int more = vsnprintf(s->text + s->n, SUMMARY_LEN - s->n, format, args);
    va_end(args);
    s->n += more > 0 ? (size_t)more : 0;
    s->n = s->n < SUMMARY_LEN ? s->n : SUMMARY_LEN - 1;
}

/* Every fault that was made, once, however many processes it touched. */
static void say_faults(struct summary *s, const struct judged *j)
{
    const struct history *h = &j->run.history;
    const struct history_outage *first = history_fault(h);
    uint32_t n = 0;
    for (uint32_t i = 0; i < h->outages_n; i++) {
        const struct history_outage *o = &h->outages[i];
        n += o->injected && o->from >= first->from && (i == 0 || h->outages[i - 1].from != o->from);
    }
    const struct fault_row *row = fault_row(first->fault);
    const char *name = topology_name(h->topology, first->proc);
    if (n > 1) {
        say(s, "%u faults, the first: ", n);
    }
    if (row->meets == FAULT_MEETS_PARTS) {
        say(s, n > 1 ? "a network was cut. " : "A network was cut. ");
    } else if (row->meets == FAULT_MEETS_NETWORK) {
        say(s, n > 1 ? "a network was slowed. " : "A network was slowed. ");
    } else if (row->meets == FAULT_MEETS_PROCESS) {
        say(s, "%s was %s. ", name, row->done);
    } else if (row->meets == FAULT_MEETS_SERVICE) {
        say(s, "%s %s of %s was %s. ", n > 1 ? "the" : "The",
            first->service == SERVICE_CTIMANAGER ? "CTI Manager" : "CallManager", name, row->done);
    } else {
        say(s, "%s: %s. ", name, first->what);
    }
}

static void say_chaos(struct summary *s, const struct judged *j)
{
    uint32_t seen = 0, kinds = 0;
    for (uint32_t i = 0; i < j->effects.n; i++) {
        kinds += (seen >> j->effects.at[i].kind & 1) == 0;
        seen |= 1u << j->effects.at[i].kind;
    }
    say(s, "%u %s of %u %s", j->effects.n, plural_of(j->effects.n, "fault", "faults"), kinds,
        plural_of(kinds, "kind", "kinds"));
    if (j->left_out > 0) {
        say(s, "; %zu more found no target", j->left_out);
    }
    say(s, ". ");
}

static void say_phones(struct summary *s, const struct history *h)
{
    char time[PAGE_TIME_LEN];
    const struct phones_out out = phones_out_find(h);
    if (out.lost == 0) {
        say(s, "No phone lost its server. ");
        return;
    }
    say(s, "%u %s server, and had none for %s at most", out.lost,
        plural_of(out.lost, "phone lost its", "phones and gateways lost their"),
        page_time(out.longest, time));
    if (out.talked > 0) {
        say(s, "; %u talked on, and followed after the call", out.talked);
    }
    say(s, ". ");
    if (out.never > 0) {
        say(s, "%u still had none at the end. ", out.never);
    }
}

static void say_agents(struct summary *s, const struct judged *j)
{
    char time[PAGE_TIME_LEN];
    const struct agents_out *out = &j->agents_out;
    if (out->agents > 0) {
        say(s, "%u %s logged out, for %s at most. ", out->agents,
            plural_of(out->agents, "agent was", "agents were"), page_time(out->longest, time));
    } else if (topology_agents_total(j->run.history.topology) > 0) {
        say(s, "No agent was logged out. ");
    }
}

/* So much longer than usual is an outage, and no queue. */
#define OUT_US INT64_C(100000)

static void say_callers(struct summary *s, const struct judged *j)
{
    char time[PAGE_TIME_LEN];
    const struct callers_out *out = &j->callers_out;
    if (topology_agents_total(j->run.history.topology) == 0) {
        return;
    }
    if (out->longest > out->usual + OUT_US) {
        say(s, "For %s no caller reached an agent. ", page_time(out->longest, time));
    } else {
        say(s, "Callers reached agents all the time. ");
    }
}

static void say_records(struct summary *s, const struct ledger *l)
{
    uint64_t wrong =
        l->by_class[LEDGER_LOST] + l->by_class[LEDGER_DUPLICATE] + l->by_class[LEDGER_UNEXPLAINED];
    if (l->conclusive && l->calls > 0 && wrong == 0) {
        say(s, "No call record is missing or duplicated.");
    } else if (l->conclusive && wrong > 0) {
        say(s, "%llu call %s missing, duplicated or wrong.", (unsigned long long)wrong,
            plural_of(wrong, "record is", "records are"));
    }
}

const char *summary_of(const struct judged *j, char ret[SUMMARY_LEN])
{
    struct summary s = {.text = ret};
    ret[0] = '\0';
    if (j->run.history.gaps > 0 || j->run.history.lines_gone > 0) {
        say(&s, "The recording is incomplete, so this run cannot rule out a violation. ");
    }
    if (j->timings.fault_at == TIMINGS_NONE) {
        say(&s, "Nothing was broken. ");
    } else {
        (j->chaos ? say_chaos : say_faults)(&s, j);
        say_phones(&s, &j->run.history);
        say_agents(&s, j);
        say_callers(&s, j);
    }
    say_records(&s, &j->ledger);
    while (s.n > 0 && ret[s.n - 1] == ' ') {
        ret[--s.n] = '\0';
    }
    return ret;
}
