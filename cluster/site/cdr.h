/* cdr: finds the busy hour in Unified CM's call detail records (docs/reference/import.md).
 *
 * It keeps identifiers and times, and never a telephone number. */
#ifndef CLUSTER_SITE_CDR_H
#define CLUSTER_SITE_CDR_H

#include <stdint.h>

#define CDR_SENTENCE_LEN 768
#define CDR_RECORDS_MAX  50000000
#define CDR_STUCK_HOURS  2u /* a longer call was never cleared, or has a wrong time */

/* The devices of a record, and the number that answered. Only `to` is never empty. */
struct cdr_parties {
    const char *from, *to, *number;
};

struct cdr_site {
    /* Whether an agent answered. It is asked for each answered record, so it must be fast. NULL:
     * no agent did. */
    bool (*is_agent)(void *context, const struct cdr_parties *parties);
    void *context;
};

struct cdr_result {
    /* All that was read. */
    uint64_t files;
    uint64_t other_files; /* in a folder or an archive, and not CDR files */
    uint64_t records;     /* without those that are skipped or repeated */
    uint64_t skipped;     /* records that are not of a call, or have no time */
    uint64_t duplicates;  /* records that were read before */
    uint64_t recordings;  /* streams to a recorder, which have call identifiers of their own */
    uint64_t stuck;
    uint64_t calls; /* without those two kinds */
    uint64_t answered;

    /* The clock hour in which most answered calls began; the earliest of equals. */
    uint32_t hour_unix_s;
    uint32_t covered_s; /* around it, between the ends of calls: a record is written then */
    uint32_t agent_calls;
    uint32_t other_calls;
    uint32_t agent_calls_mps; /* thousandths of a call per second; not 0 if there was a call */
    uint32_t other_calls_mps;

    /* Means over that hour's answered calls. A topology has one talk time for both kinds. */
    uint32_t talk_ms;
    uint32_t ring_ms;
    uint32_t agent_talk_ms; /* of the calls to agents alone */
};

/* Read the records at `path`: a file, a folder or an archive (bundle.h). Returns an exit code, and
 * has printed the error: OUTCOME_DATA for bad records or no answered call, OUTCOME_IO for a file
 * that cannot be read. */
int cdr_busy_hour(const char *path, const struct cdr_site *site, struct cdr_result *ret);

/* Say which hour was chosen, and from what: one line of sentences, with a full stop. */
void cdr_sentence(const struct cdr_result *result, char ret[CDR_SENTENCE_LEN]);

#endif
