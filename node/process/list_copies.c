#include "node/process/list_copies.h"

#include "node/base/minmax.h"

#include <string.h>

static_assert(REGISTRY_CONFIG_MAX <= REGISTRY_FORWARDS_MAX, "a copy has room for either table");

struct list_copy *list_copies_begin(struct list_copies *all, struct instant now,
                                    struct incarnation life, enum op_list what, uint64_t index)
{
    for (struct list_copy *c = all->at; c < all->at + LIST_COPIES_MAX; c++) {
        if (c->id == 0 || instant_reached(now, c->until)) {
            c->id = life.v << 32 | ++all->made;
            c->what = what;
            c->index = index;
            c->until = instant_add(now, duration_ms(LIST_COPIES_IDLE_MS));
            c->n = 0;
            return c;
        }
    }
    return NULL;
}

static bool fill_devices(const struct list_copy *c, const struct msg_op_list *asked,
                         struct msg_op_devices *page)
{
    const uint32_t first = min(asked->after, c->n);
    page->id = asked->id;
    page->index = c->index;
    page->copy = c->id;
    page->reason = REASON_NONE;
    page->rows_n = min(c->n - first, (uint32_t)MAX_op_device);
    page->last = first + page->rows_n == c->n;

    memcpy(page->rows, c->devices + first, page->rows_n * sizeof page->rows[0]);
    return page->last;
}

static bool fill_texts(const struct list_copy *c, const struct msg_op_list *asked,
                       struct msg_op_texts *page)
{
    uint32_t first = 0;
    while (first < c->n && strcmp(c->texts[first].key, asked->after_key) <= 0) {
        first++;
    }

    page->id = asked->id;
    page->index = c->index;
    page->copy = c->id;
    page->reason = REASON_NONE;
    page->rows_n = min(c->n - first, (uint32_t)MAX_op_text);
    page->last = first + page->rows_n == c->n;

    memcpy(page->rows, c->texts + first, page->rows_n * sizeof page->rows[0]);
    return page->last;
}

bool list_copies_page(struct list_copies *all, struct instant now, const struct msg_op_list *asked,
                      struct msg *ret_page)
{
    for (struct list_copy *c = all->at; c < all->at + LIST_COPIES_MAX; c++) {
        if (c->id == 0 || c->id != asked->copy || c->what != asked->what) {
            continue;
        }

        const bool devices = c->what == OP_LIST_DEVICES;
        ret_page->kind = devices ? MSG_OP_DEVICES : MSG_OP_TEXTS;
        ret_page->correlation = 0;
        const bool last = devices ? fill_devices(c, asked, &ret_page->op_devices)
                                  : fill_texts(c, asked, &ret_page->op_texts);

        c->until = last ? now : instant_add(now, duration_ms(LIST_COPIES_IDLE_MS));
        return true;
    }
    return false;
}
