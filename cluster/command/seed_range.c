#include "cluster/command/seed_range.h"

#include "cluster/chaos/runner/pool.h"
#include "cluster/chaos/verdict/junit.h"
#include "cluster/lab/host/process/build_id.h"
#include "cluster/terminal/advice.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/table.h"
#include "cluster/terminal/tick.h"

#include <inttypes.h>

int seed_range_open(struct seed_range *r)
{
    const struct seed_log *log = &r->log;
    TRY(seed_log_open(&r->log));

    if (log->from[0] != NULL && !r->quiet) {
        outcome_progress("the folders have %" PRIu64 " of %" PRIu64 " seeds",
                         log->n - log->missing_n, log->n);
    }
    tick_catch_interrupts();
    return OUTCOME_DONE;
}

int seed_range_cut_short(void)
{
    return tick_interrupted() ? OUTCOME_INTERRUPTED : pool_error();
}

double seed_range_wall_s(const struct seed_range *r)
{
    return (double)(tick_now_us() - r->began_us) / 1e6;
}

static void tell_of_rest(const struct seed_log *log, uint64_t done)
{
    char from[ADVICE_MAX] = "--from";
    fflush(stdout);
    if (log->report != NULL && advice_add(from, sizeof from, log->report)) {
        outcome_progress("%" PRIu64 " of %" PRIu64
                         " seeds are done; with %s, the same command goes on with the rest",
                         done, log->n, from);
    } else {
        outcome_progress("%" PRIu64 " of %" PRIu64 " seeds are done", done, log->n);
    }
}

int seed_range_end(const struct seed_range *r, uint64_t done, json_t *sum, int code)
{
    json_object_set_new(sum, "done", json_integer((json_int_t)done));
    if (r->json) {
        json_object_set_new(sum, "build", json_string(build_id_text()));
        table_json(json_incref(sum));
    }

    const int written = junit_write_range(r->junit, r->name, sum, code);
    json_decref(sum);
    if (done < r->log.n) {
        tell_of_rest(&r->log, done);
    }

    TRY(written);
    return code == OUTCOME_DONE && done < r->log.n ? OUTCOME_TIMEOUT : code;
}

int seed_range_close(struct seed_range *r, int code)
{
    json_decref(r->log.options);
    TRY(seed_log_close(&r->log));
    return code;
}
