#include "cluster/site/cdr_calls.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <string.h>

#define HOUR_S 3600u

/* Records are spread over buckets by their call, and each bucket is sorted alone. One sort of all
 * records would double the memory, because qsort makes a copy. */
#define BUCKET_BITS   10
#define BUCKETS       (1u << BUCKET_BITS)
#define CHUNK_RECORDS 128

/* A CallManager's call numbers wrap around, so a record that begins this long after the others of
 * its number have ended is of another call. */
#define SAME_CALL_GAP_S HOUR_S

struct chunk {
    struct chunk *next;
    size_t n;
    struct cdr_calls_record records[CHUNK_RECORDS];
};

struct cdr_calls {
    struct chunk *buckets[BUCKETS];
    uint32_t first_s; /* the earliest and the latest beginning of a record */
    uint32_t last_s;
};

struct hour {
    uint32_t calls; /* answered */
    uint32_t agent_calls;
    uint64_t ring_s;
    uint64_t talk_s;
    uint64_t agent_talk_s;
    uint32_t first_end_s, last_end_s; /* of all calls that began in it; 0: none did */
};

struct sums {
    struct hour *hours;
    uint32_t first_hour; /* since 1970 */
    struct cdr_result *result;
};

struct cdr_calls *cdr_calls_new(void)
{
    struct cdr_calls *calls = memory_new(1, sizeof *calls);
    calls->first_s = UINT32_MAX;
    return calls;
}

void cdr_calls_free(struct cdr_calls *calls)
{
    for (size_t i = 0; i < BUCKETS; i++) {
        while (calls->buckets[i] != NULL) {
            struct chunk *chunk = calls->buckets[i];
            calls->buckets[i] = chunk->next;
            free(chunk);
        }
    }
    free(calls);
}

static uint64_t key_of(const struct cdr_calls_record *record)
{
    return (uint64_t)record->manager << 32 | record->call;
}

void cdr_calls_add(struct cdr_calls *calls, const struct cdr_calls_record *record)
{
    /* Fibonacci hashing spreads numbers that count up, in steps of any size. */
    const uint64_t hash = key_of(record) * UINT64_C(0x9E3779B97F4A7C15);
    struct chunk **bucket = &calls->buckets[hash >> (64 - BUCKET_BITS)];

    if (*bucket == NULL || (*bucket)->n == CHUNK_RECORDS) {
        struct chunk *chunk = memory_bytes(sizeof *chunk);
        chunk->next = *bucket;
        chunk->n = 0;
        *bucket = chunk;
    }
    (*bucket)->records[(*bucket)->n++] = *record;

    calls->first_s = min(calls->first_s, record->begin_s);
    calls->last_s = max(calls->last_s, record->begin_s);
}

/* ---- Joining ---- */

/* By call and then by time. Two records are equal only if one is a copy of the other. */
static int by_call(const void *left, const void *right)
{
    const struct cdr_calls_record *a = left;
    const struct cdr_calls_record *b = right;

    if (key_of(a) != key_of(b)) {
        return compare(key_of(a), key_of(b));
    }
    if (a->begin_s != b->begin_s) {
        return compare(a->begin_s, b->begin_s);
    }
    if (a->answer_s != b->answer_s) {
        return compare(a->answer_s, b->answer_s);
    }
    if (a->end_s != b->end_s) {
        return compare(a->end_s, b->end_s);
    }
    return compare(a->mark, b->mark);
}

static bool continues(const struct cdr_calls_record *call, const struct cdr_calls_record *record)
{
    return key_of(call) == key_of(record) &&
           record->begin_s <= (uint64_t)call->end_s + SAME_CALL_GAP_S;
}

/* A call is one record that spans all of its own. */
static void extend(struct cdr_calls_record *call, const struct cdr_calls_record *record)
{
    if (record->answer_s != 0 && (call->answer_s == 0 || record->answer_s < call->answer_s)) {
        call->answer_s = record->answer_s;
    }
    call->end_s = max(call->end_s, record->end_s);
    call->to_agent = call->to_agent || record->to_agent;
    call->recording = call->recording || record->recording;
}

static void add_end(struct hour *hour, uint32_t end_s)
{
    if (end_s != 0 && (hour->first_end_s == 0 || end_s < hour->first_end_s)) {
        hour->first_end_s = end_s;
    }
    hour->last_end_s = max(hour->last_end_s, end_s);
}

static void count_call(struct sums *sums, const struct cdr_calls_record *call)
{
    if (call->recording) {
        sums->result->recordings++;
        return;
    }
    if (call->end_s - call->begin_s > CDR_STUCK_HOURS * HOUR_S) {
        sums->result->stuck++;
        return;
    }

    struct hour *hour = &sums->hours[call->begin_s / HOUR_S - sums->first_hour];
    add_end(hour, call->end_s);
    sums->result->calls++;
    if (call->answer_s == 0) {
        return;
    }
    sums->result->answered++;

    const uint32_t talk_s = call->end_s - call->answer_s;
    hour->calls++;
    hour->ring_s += call->answer_s - call->begin_s;
    hour->talk_s += talk_s;

    if (call->to_agent) {
        hour->agent_calls++;
        hour->agent_talk_s += talk_s;
    }
}

static void join(struct sums *sums, struct cdr_calls_record *records, size_t n)
{
    qsort(records, n, sizeof *records, by_call);

    struct cdr_calls_record call = records[0];
    sums->result->records++;

    for (size_t i = 1; i < n; i++) {
        if (by_call(&records[i - 1], &records[i]) == 0) {
            sums->result->duplicates++;
            continue;
        }

        sums->result->records++;
        if (continues(&call, &records[i])) {
            extend(&call, &records[i]);
        } else {
            count_call(sums, &call);
            call = records[i];
        }
    }
    count_call(sums, &call);
}

static void join_bucket(struct sums *sums, const struct chunk *bucket)
{
    size_t n = 0;
    for (const struct chunk *chunk = bucket; chunk != NULL; chunk = chunk->next) {
        n += chunk->n;
    }
    if (n == 0) {
        return;
    }

    struct cdr_calls_record *records = memory_bytes(n * sizeof *records);
    size_t at = 0;
    for (const struct chunk *chunk = bucket; chunk != NULL; chunk = chunk->next) {
        memcpy(records + at, chunk->records, chunk->n * sizeof *records);
        at += chunk->n;
    }

    join(sums, records, n);
    free(records);
}

/* ---- The busy hour ---- */

/* A single call in the hour must not round to no traffic at all. */
static uint32_t rate_mps(uint32_t calls)
{
    if (calls == 0) {
        return 0;
    }
    return (uint32_t)max((calls * UINT64_C(1000) + HOUR_S / 2) / HOUR_S, UINT64_C(1));
}

static uint32_t mean_ms(uint64_t sum_s, uint32_t calls)
{
    if (calls == 0) {
        return 0;
    }

    return (uint32_t)((sum_s * 1000 + calls / 2) / calls);
}

/* Only the hour and its neighbours count, because short samples of two days fill no hour. */
static uint32_t covered_s(const struct hour *hours, uint32_t hours_n, uint32_t busiest)
{
    struct hour around = {0};
    for (uint32_t i = max(busiest, 1u) - 1; i < min(busiest + 2, hours_n); i++) {
        add_end(&around, hours[i].first_end_s);
        add_end(&around, hours[i].last_end_s);
    }
    return around.last_end_s - around.first_end_s;
}

static void choose_hour(const struct sums *sums, uint32_t hours_n)
{
    uint32_t busiest = 0;
    for (uint32_t i = 1; i < hours_n; i++) {
        if (sums->hours[i].calls > sums->hours[busiest].calls) {
            busiest = i;
        }
    }

    const struct hour *hour = &sums->hours[busiest];
    struct cdr_result *result = sums->result;
    result->hour_unix_s = (sums->first_hour + busiest) * HOUR_S;
    result->covered_s = covered_s(sums->hours, hours_n, busiest);
    result->agent_calls = hour->agent_calls;
    result->other_calls = hour->calls - hour->agent_calls;
    result->agent_calls_mps = rate_mps(result->agent_calls);
    result->other_calls_mps = rate_mps(result->other_calls);
    result->talk_ms = mean_ms(hour->talk_s, hour->calls);
    result->ring_ms = mean_ms(hour->ring_s, hour->calls);
    result->agent_talk_ms = mean_ms(hour->agent_talk_s, hour->agent_calls);
}

void cdr_calls_sum(const struct cdr_calls *calls, struct cdr_result *ret)
{
    if (calls->first_s > calls->last_s) {
        return;
    }

    const uint32_t first_hour = calls->first_s / HOUR_S;
    const uint32_t hours_n = calls->last_s / HOUR_S - first_hour + 1;
    struct sums sums = {
        .hours = memory_new(hours_n, sizeof *sums.hours), .first_hour = first_hour, .result = ret};

    for (size_t i = 0; i < BUCKETS; i++) {
        join_bucket(&sums, calls->buckets[i]);
    }
    choose_hour(&sums, hours_n);
    free(sums.hours);
}
