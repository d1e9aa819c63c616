/* bench_cdr PATH [AGENTS]: reads the call records that tests/data/exports/cdrs.py wrote. It prints
 * the busy hour as that script does, so the two lines must be equal, and the time and memory on
 * stderr. */
#include "cluster/site/cdr.h"
#include "cluster/terminal/outcome.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>

static bool is_agent(void *context, const struct cdr_parties *parties)
{
    const unsigned long *agents = context;
    return strncmp(parties->to, "SEP", 3) == 0 && strtoul(parties->to + 3, NULL, 16) <= *agents;
}

static double seconds(clockid_t clock)
{
    struct timespec now;
    clock_gettime(clock, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

int main(int argc, char **argv)
{
    if (argc < 2) {
        return outcome_error(OUTCOME_USAGE, NULL, "bench_cdr takes PATH [AGENTS]");
    }

    unsigned long agents = argc > 2 ? strtoul(argv[2], NULL, 10) : 2000;
    struct cdr_result r;
    const double begin = seconds(CLOCK_MONOTONIC);
    TRY(cdr_busy_hour(argv[1], &(struct cdr_site){is_agent, &agents}, &r));

    struct rusage usage;
    getrusage(RUSAGE_SELF, &usage);
    fprintf(stderr, "%.1f s, of which %.1f s on a core; %ld MB\n", seconds(CLOCK_MONOTONIC) - begin,
            seconds(CLOCK_PROCESS_CPUTIME_ID), usage.ru_maxrss * 1024 / 1000000);

    printf("{\"files\": %" PRIu64 ", \"records\": %" PRIu64 ", \"calls\": %" PRIu64
           ", \"hour_unix_s\": %u, \"agent_calls\": %u, \"other_calls\": %u, \"talk_ms\": %u"
           ", \"ring_ms\": %u}\n",
           r.files, r.records, r.calls, r.hour_unix_s, r.agent_calls, r.other_calls, r.talk_ms,
           r.ring_ms);
    return OUTCOME_DONE;
}
