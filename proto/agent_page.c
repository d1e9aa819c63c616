#include "proto/agent_page.h"

#include <string.h>

void agent_page_begin(struct msg_op_agents *page)
{
    page->rows_n = 0;
    page->last = true;
}

void agent_page_add(struct msg_op_agents *page, const struct msg_op_agent *row)
{
    uint32_t at = page->rows_n;
    while (at > 0 && page->rows[at - 1].agent.v > row->agent.v) {
        at--;
    }

    if (page->rows_n == MAX_op_agent) {
        page->last = false;
    } else {
        page->rows_n++;
    }
    if (at == MAX_op_agent) {
        return;
    }

    memmove(&page->rows[at + 1], &page->rows[at], (page->rows_n - 1 - at) * sizeof *row);
    page->rows[at] = *row;
}
