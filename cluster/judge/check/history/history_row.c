#include "cluster/judge/check/history/history.h"

#include "node/base/checksum.h"
#include "node/base/memory.h"
#include "node/base/minmax.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static uint64_t sum_text(uint64_t sum, const char *word)
{
    return checksum_bytes(sum, word, strlen(word));
}

/* Zero is summed as an empty value, because the database stores it as NULL. */
static uint64_t sum_optional(uint64_t sum, uint64_t number)
{
    return number != 0 ? checksum_number(sum, (int64_t)number) : checksum_bytes(sum, "", 0);
}

uint64_t history_row_sum(const struct history_row *row)
{
    char call[20] = "";
    char agent[16] = "";
    if (call_id_some(row->call)) {
        snprintf(call, sizeof call, "%016" PRIx64, row->call.v);
    }
    if (agent_id_some(row->agent)) {
        snprintf(agent, sizeof agent, "%u", row->agent.v);
    }

    uint64_t sum = checksum_number(CHECKSUM_BEGIN, row->recovery_key);
    sum = checksum_number(sum, row->pair);
    sum = sum_optional(sum, row->day);
    sum = sum_optional(sum, row->router_key);
    sum = sum_optional(sum, row->call_type);
    sum = checksum_number(sum, row->disposition);
    sum = sum_text(sum, row->digits);
    sum = checksum_number(sum, row->duration_s);
    sum = checksum_number(sum, row->talk_s);
    sum = checksum_number(sum, row->work_s);
    sum = checksum_number(sum, tcd_key_call(row->key));
    sum = sum_text(sum, row->wrapup);
    sum = sum_text(sum, call);
    sum = sum_text(sum, agent);
    sum = sum_text(sum, row->instrument);
    sum = checksum_number(sum, tcd_key_leg(row->key));
    sum = checksum_number(sum, row->segment);
    sum = sum_text(sum, row->partial ? "Y" : "N");
    return sum_text(sum, row->fail_cause);
}

int history_row_by_key(const void *a, const void *b)
{
    const struct history_row *x = *(struct history_row *const *)a;
    const struct history_row *y = *(struct history_row *const *)b;

    if (x->pair != y->pair) {
        return compare(x->pair, y->pair);
    }
    if (x->key != y->key) {
        return compare(x->key, y->key);
    }
    if (x->recovery_key != y->recovery_key) {
        return compare(x->recovery_key, y->recovery_key);
    }
    return compare(x->logger.v, y->logger.v);
}

void history_row_mark_copies(struct history_row *rows, size_t n)
{
    struct history_row **order = memory_new(n + 1, sizeof *order);

    for (size_t i = 0; i < n; i++) {
        order[i] = &rows[i];
    }
    qsort(order, n, sizeof *order, history_row_by_key);

    for (size_t i = 1; i < n; i++) {
        const struct history_row *before = order[i - 1];
        order[i]->copy = before->pair == order[i]->pair && before->key == order[i]->key &&
                         before->logger.v != order[i]->logger.v;
    }

    free(order);
}
