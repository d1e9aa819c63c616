#include "node/config/topology_scale.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/number.h"

#include <stdlib.h>
#include <string.h>

#define RATE_LEN 32

/* Distribute `total` over `n` counts, in the proportions that they have. The remainder goes to the
 * first counts. */
static void share(uint32_t total, uint32_t n, uint32_t *counts)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < n; i++) {
        sum += counts[i];
    }

    uint32_t given = 0;
    for (uint32_t i = 0; i < n; i++) {
        counts[i] = sum == 0 ? 0 : (uint32_t)((uint64_t)total * counts[i] / sum);
        given += counts[i];
    }

    for (uint32_t i = 0; n > 0 && given < total; i++) {
        counts[i % n]++;
        given++;
    }
}

/* The range that has this number, and the number's position in it; NULL if there is none. */
static const struct raw_phones *range_of(const struct raw_topology *raw, const char *number,
                                         uint32_t *ret_nth)
{
    for (uint32_t i = 0; i < raw->phones_count; i++) {
        if (number_steps(raw->phones[i].first, number, ret_nth) &&
            *ret_nth < raw->phones[i].count) {
            return &raw->phones[i];
        }
    }
    return NULL;
}

/* A number that gets too long stays, and is reported when the ranges are expanded. */
static void count_on(char number[NUMBER_LEN], uint32_t steps)
{
    char later[NUMBER_LEN];
    if (number_count_on(number, steps, later, sizeof later)) {
        memcpy(number, later, sizeof later);
    }
}

/* By how much each range moves up, if they have the sizes `counts`: a range that grows pushes the
 * next one. SIP phones keep their numbers. */
static void find_shifts(const struct raw_topology *raw, const uint32_t *counts, uint32_t *ret)
{
    char next[NUMBER_LEN] = "";
    for (uint32_t i = 0; i < raw->phones_count; i++) {
        if (raw->phones[i].sip != NULL) {
            continue;
        }
        if (next[0] == '\0' || !number_steps(raw->phones[i].first, next, &ret[i])) {
            ret[i] = 0;
        }
        memcpy(next, raw->phones[i].first, sizeof next);
        count_on(next, ret[i]);
        count_on(next, counts[i]);
    }
}

/* The new size of each range. SIP phones are real, so they stay, and the others share the rest. */
static void share_phones(const struct raw_topology *raw, uint32_t total, uint32_t *ret)
{
    uint32_t n = 0;
    uint32_t *simulated = memory_new(raw->phones_count, sizeof *simulated);
    for (uint32_t i = 0; i < raw->phones_count; i++) {
        if (raw->phones[i].sip == NULL) {
            simulated[n++] = raw->phones[i].count;
        } else {
            total -= raw->phones[i].count;
        }
    }
    share(total, n, simulated);

    n = 0;
    for (uint32_t i = 0; i < raw->phones_count; i++) {
        ret[i] = raw->phones[i].sip == NULL ? simulated[n++] : raw->phones[i].count;
    }
    free(simulated);
}

static enum err scale_phones(struct raw_topology *raw, uint32_t total, FILE *complaints)
{
    const uint32_t n = raw->phones_count;
    uint32_t ranges = 0;
    uint32_t real = 0;
    for (uint32_t i = 0; i < n; i++) {
        if (raw->phones[i].sip == NULL) {
            ranges++;
        } else {
            real += raw->phones[i].count;
        }
    }

    if (ranges == 0) {
        fprintf(complaints, "--phones %u: the topology has no simulated phones to begin with\n",
                total);
        return ERR_INVALID;
    }
    if (total < ranges + real || total > PHONES_MAX) {
        fprintf(complaints, "--phones %u: there can be %u to %d\n", total, ranges + real,
                PHONES_MAX);
        return ERR_INVALID;
    }

    uint32_t *counts = memory_new(n, sizeof *counts);
    uint32_t *shifts = memory_new(n, sizeof *shifts);
    share_phones(raw, total, counts);
    find_shifts(raw, counts, shifts);

    /* The agents move first, while the ranges still have their old numbers. */
    for (uint32_t i = 0; i < raw->agents_count; i++) {
        uint32_t nth = 0;
        const struct raw_phones *range = range_of(raw, raw->agents[i].phone, &nth);
        if (range != NULL) {
            count_on(raw->agents[i].phone, shifts[range - raw->phones]);
        }
    }

    for (uint32_t i = 0; i < n; i++) {
        count_on(raw->phones[i].first, shifts[i]);
        raw->phones[i].count = counts[i];
    }
    free(counts);
    free(shifts);
    return ERR_OK;
}

/* How many phones the range that contains `number` has from that number on; 0 if there is none. */
static uint32_t phones_from(const struct raw_topology *raw, const char *number)
{
    uint32_t nth = 0;
    const struct raw_phones *range = range_of(raw, number, &nth);
    return range != NULL ? range->count - nth : 0;
}

/* `counts` has the new size of each range. */
static enum err resize_agents(struct raw_topology *raw, uint32_t total, const uint32_t *counts,
                              FILE *complaints)
{
    uint64_t next = 0;
    for (uint32_t i = 0; i < raw->agents_count; i++) {
        struct raw_agents *a = &raw->agents[i];
        if (counts[i] > AGENTS_MAX || phones_from(raw, a->phone) < counts[i]) {
            fprintf(complaints,
                    "--agents %u: agents from %u would need %u phones from %s on, there are %u; "
                    "say --phones too\n",
                    total, a->first, counts[i], a->phone, phones_from(raw, a->phone));
            return ERR_INVALID;
        }

        if (a->first < next) {
            a->first = (uint32_t)next;
        }
        a->count = counts[i];
        next = (uint64_t)a->first + counts[i];
    }
    return ERR_OK;
}

static enum err scale_agents(struct raw_topology *raw, uint32_t total, FILE *complaints)
{
    if (raw->agents_count == 0) {
        fprintf(complaints, "--agents %u: the topology has no agents to begin with\n", total);
        return ERR_INVALID;
    }

    uint32_t *counts = memory_new(raw->agents_count, sizeof *counts);
    for (uint32_t i = 0; i < raw->agents_count; i++) {
        counts[i] = raw->agents[i].count;
    }
    share(total, raw->agents_count, counts);

    const enum err err = resize_agents(raw, total, counts, complaints);
    free(counts);
    return err;
}

/* After the phones were scaled down, drop the agents that no longer have a phone. */
static void shrink_agents(struct raw_topology *raw)
{
    for (uint32_t i = 0; i < raw->agents_count; i++) {
        uint32_t fit = phones_from(raw, raw->agents[i].phone);
        raw->agents[i].count = min(raw->agents[i].count, fit);
    }
}

static void scale_calls(struct raw_traffic *t, uint32_t total_m)
{
    uint32_t now[2] = {0, 0};
    if (!number_read_rate(t->agent_calls_per_second, &now[0]) ||
        !number_read_rate(t->phone_calls_per_second, &now[1]) || now[0] + now[1] == 0) {
        now[0] = 1;
    }

    share(total_m, 2, now);
    snprintf(t->agent_calls_per_second, RATE_LEN, "%u.%03u", now[0] / 1000, now[0] % 1000);
    snprintf(t->phone_calls_per_second, RATE_LEN, "%u.%03u", now[1] / 1000, now[1] % 1000);
}

static enum raw_profile profile_named(const char *name)
{
    if (strcmp(name, "srnd") == 0) {
        return RAW_SRND;
    }
    return strcmp(name, "slow") == 0 ? RAW_SLOW : RAW_LAB;
}

static void change_raft(struct raw_topology *raw, const struct topology_change *change)
{
    if (raw->raft == NULL && (change->snapshot_every != 0 || change->entries_in_flight != 0)) {
        raw->raft = memory_new(1, sizeof *raw->raft);
    }

    if (change->snapshot_every != 0) {
        raw->raft->snapshot_every = change->snapshot_every;
        raw->raft->snapshot_keeps = 0;
    }
    if (change->entries_in_flight != 0) {
        free(raw->raft->entries_in_flight);
        raw->raft->entries_in_flight = memory_new(1, sizeof *raw->raft->entries_in_flight);
        *raw->raft->entries_in_flight = change->entries_in_flight;
    }
}

enum err topology_scale_apply(struct raw_topology *raw, const struct topology_change *change,
                              FILE *complaints)
{
    if (change->name != NULL) {
        snprintf(raw->name, sizeof raw->name, "%s", change->name);
    }
    if (change->partition != NULL) {
        free(raw->policies.partition);
        raw->policies.partition = memory_new(1, sizeof *raw->policies.partition);
        *raw->policies.partition = *change->partition;
    }
    change_raft(raw, change);
    if (change->fickle_percent != NULL) {
        free(raw->traffic.fickle_percent);
        raw->traffic.fickle_percent = memory_new(1, sizeof *raw->traffic.fickle_percent);
        *raw->traffic.fickle_percent = *change->fickle_percent;
    }
    if (change->seed_set) {
        raw->traffic.seed = change->seed;
    }

    if (change->profile != NULL) {
        struct topology_timers timers;
        if (topology_profile(change->profile, &timers) != ERR_OK) {
            fprintf(complaints, "--profile '%s' is not one of lab, srnd, slow\n", change->profile);
            return ERR_INVALID;
        }
        raw->profile = profile_named(change->profile);
    }

    if (raw->devices != NULL && (change->phones_set || change->agents_set)) {
        fprintf(complaints, "--phones and --agents change ranges, and this topology has a table of "
                            "`devices`; edit that table instead\n");
        return ERR_INVALID;
    }

    for (uint32_t i = 0; i < raw->branches_count; i++) {
        if (raw->branches[i].phones != NULL && (change->phones_set || change->agents_set)) {
            fprintf(complaints, "--phones and --agents change ranges, and this topology has phones "
                                "in `branches`; edit the file instead\n");
            return ERR_INVALID;
        }
    }

    if (change->phones_set) {
        TRY(scale_phones(raw, change->phones, complaints));
        if (!change->agents_set) {
            shrink_agents(raw);
        }
    }
    if (change->agents_set) {
        TRY(scale_agents(raw, change->agents, complaints));
    }
    if (change->calls_set) {
        scale_calls(&raw->traffic, change->calls_per_second_m);
    }
    return ERR_OK;
}
