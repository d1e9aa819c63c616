#include "cluster/judge/judgement/words/summary_load.h"

#include "cluster/judge/text/json_text.h"
#include "cluster/judge/text/page_time.h"
#include "node/base/plural.h"

/* A wait below 10 ms needs its fraction. */
static void add_wait(json_t *text, const char *before, int64_t us)
{
    char time[PAGE_TIME_LEN];
    if (us < 10000) {
        json_text_add(text, "%s%.1f ms", before, (double)us / 1000);
    } else {
        json_text_add(text, "%s%s", before, page_time(us, time));
    }
}

static void add_kind(json_t *text, const struct run_figures *f, bool reads)
{
    const struct throughput *all = reads ? &f->client.read_rate : &f->client.write_rate;
    const struct throughput_sample *rate = reads ? &f->read_rate : &f->write_rate;
    const struct waits_sum *waits = reads ? &f->read : &f->written;
    const char *kind = reads ? "read" : "write";
    if (!all->is_load) {
        return;
    }

    if (throughput_per_s(rate) >= 0 && waits->operations > 0) {
        json_text_add(text, "The load reached %.0f %ss a second%s", throughput_per_s(rate), kind,
                      f->effects.ordered_n > 0 ? " during the faults" : "");
        if (rate->entries > 0) {
            json_text_add(text, ", %.1f in an entry", throughput_per_entry(rate));
        }
        add_wait(text, "; they waited ", waits->p50);
        add_wait(text, " (median), p99 ", waits->p99);
        add_wait(text, ", at worst ", waits->max);
        json_text_add(text, ". ");
    }

    const uint64_t left = throughput_slice(all, INT64_MIN, INT64_MAX).given_up;
    if (left > 0) {
        json_text_add(text, "%llu %s%s still waiting at its end. ", (unsigned long long)left, kind,
                      plural_of(left, " was", "s were"));
    }
}

json_t *summary_load(const struct run_figures *f)
{
    json_t *text = json_string("");
    if (!f->client.write_rate.is_load && !f->client.read_rate.is_load) {
        return text;
    }

    add_kind(text, f, false);
    add_kind(text, f, true);
    if (throughput_is_generator_bound(&f->write_rate) ||
        throughput_is_generator_bound(&f->read_rate)) {
        json_text_add(text, "The generator itself was the limit, so the cluster may do more. ");
    }

    const int64_t us = catch_up_us(&f->catch_up);
    if (us > 0) {
        add_wait(text, "Catching up took ", us);
        json_text_add(text, ". ");
    }

    json_text_add(text, "The checks judged a sample of the load. ");
    return text;
}
