#include "node/role/pg/standby_rows.h"

#include "node/base/err.h"

void standby_rows_keep(struct standby_rows *l, struct instant now, const struct msg_record_tcd *tcd)
{
    ASSERT(l->n < STANDBY_ROWS_ROWS);
    l->rows[(l->first + l->n) % STANDBY_ROWS_ROWS] =
        (struct standby_rows_row){.at = now, .tcd = *tcd};
    l->n++;
}

void standby_rows_expire(struct standby_rows *l, struct instant now)
{
    while (l->n > l->unstored && instant_since(now, l->rows[l->first].at).us > STANDBY_ROWS_US) {
        l->first = (l->first + 1) % STANDBY_ROWS_ROWS;
        l->n--;
    }
    l->unstored = 0;
}

bool standby_rows_take(struct standby_rows *l, struct msg_record_tcd *ret_tcd)
{
    if (l->n == 0) {
        return false;
    }

    *ret_tcd = l->rows[l->first].tcd;
    l->first = (l->first + 1) % STANDBY_ROWS_ROWS;
    l->n--;
    return true;
}

void standby_rows_clear(struct standby_rows *l)
{
    l->first = l->n = l->unstored = 0;
}
