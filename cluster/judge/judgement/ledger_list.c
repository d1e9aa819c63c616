#include "cluster/judge/judgement/ledger_list.h"

#include "node/base/memory.h"

static struct ledger_list_entry copy_of(const struct history *h, const struct ledger_entry *e)
{
    struct ledger_list_entry copy = {.found = e->found,
                                     .allowed = e->allowed,
                                     .has_leg = e->leg != UINT32_MAX,
                                     .at_route_point = e->at_route_point,
                                     .call = ledger_entry_call(h, e),
                                     .lost = e->lost != NULL ? e->lost->kind : EVENT_NONE,
                                     .rows = memory_new(e->rows_n + 1, sizeof copy.rows[0]),
                                     .rows_n = e->rows_n};
    (void)ledger_entry_number(h, e, copy.number);
    if (copy.has_leg) {
        copy.leg = h->legs[e->leg];
    }

    for (uint32_t i = 0; i < e->rows_n; i++) {
        const struct history_row *row = &h->rows[e->rows[i]];
        copy.rows[i] = (struct ledger_list_row){row->recovery_key, row->partial};
    }
    return copy;
}

static void insert(struct ledger_list *list, const struct load *piece, const struct ledger_entry *e)
{
    const int64_t place = e->leg != UINT32_MAX ? piece->leg_ids[e->leg] : INT64_MAX;
    size_t i = list->n++;
    for (; i > 0 && list->at[i - 1].place > place; i--) {
        list->at[i] = list->at[i - 1];
    }
    list->at[i] = copy_of(&piece->history, e);
    list->at[i].place = place;

    list->all_n++;
    if (list->n > LEDGER_LIST_MAX) {
        free(list->at[--list->n].rows);
    }
}

bool ledger_list_is_earlier(const struct history *h, const struct ledger_entry *e)
{
    const bool is_damaged = e->found == LEDGER_TRUNCATED || e->found == LEDGER_SPLIT;
    if (h->rehearsed_us == 0 || (e->found >= LEDGER_LOST && e->found != LEDGER_LEFT_OUT)) {
        return false;
    }

    /* A fault shows in the rows that it has cut short. */
    const bool by_cuts = is_damaged && e->partials_n > 0;
    if (!by_cuts && e->leg != UINT32_MAX) {
        return !h->legs[e->leg].open && h->legs[e->leg].end_us < h->rehearsed_us;
    }

    for (uint32_t i = 0; i < e->rows_n; i++) {
        const struct history_row *row = &h->rows[e->rows[i]];
        if (row->at_us >= h->rehearsed_us && (row->partial || !by_cuts)) {
            return false;
        }
    }
    return e->rows_n > 0 || (e->lost != NULL && e->lost->at.us < h->rehearsed_us);
}

void ledger_list_add(struct ledger_list *list, const struct load *piece,
                     const struct ledger *ledger, bool wrong)
{
    if (list->at == NULL) {
        list->at = memory_new(LEDGER_LIST_MAX + 1, sizeof list->at[0]);
    }

    for (size_t i = 0; i < ledger->entries_n; i++) {
        const enum ledger_class found = ledger->entries[i].found;
        if (found != LEDGER_OK && found != LEDGER_LEFT_OUT && (found >= LEDGER_LOST) == wrong &&
            !ledger_list_is_earlier(&piece->history, &ledger->entries[i])) {
            insert(list, piece, &ledger->entries[i]);
        }
    }
}

void ledger_list_free(struct ledger_list *list)
{
    for (size_t i = 0; i < list->n; i++) {
        free(list->at[i].rows);
    }
    free(list->at);
    *list = (struct ledger_list){0};
}
