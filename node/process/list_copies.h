/* list_copies: a node's copies of the tables that clients are reading in pages.
 *
 * The registry changes between two pages. So a client that wants a whole table gets its later pages
 * from a copy that was made with the first one. */
#ifndef NODE_PROCESS_LIST_COPIES_H
#define NODE_PROCESS_LIST_COPIES_H

#include "node/registry/registry.h"

#define LIST_COPIES_MAX     4
#define LIST_COPIES_IDLE_MS 2000 /* a copy that nobody has read for so long may be replaced */

struct list_copy {
    uint64_t id;
    enum op_list what;
    uint64_t index;       /* at which the rows were copied */
    struct instant until; /* it is not replaced before */
    uint32_t n;
    union {
        struct msg_op_device devices[DEVICES_MAX]; /* device_id v is devices[v - 1] */
        struct msg_op_text texts[REGISTRY_FORWARDS_MAX];
    };
};

/* Zeroed storage has no copies. */
struct list_copies {
    uint32_t made;
    struct list_copy at[LIST_COPIES_MAX];
};

/* An empty copy, which the caller fills. NULL: all are being read. `life` keeps its id apart from
 * those of the node's earlier starts. */
struct list_copy *list_copies_begin(struct list_copies *all, struct instant now,
                                    struct incarnation life, enum op_list what, uint64_t index);
/* Fill in the page that the question asks for. false: there is no such copy, and `*ret_page` is
 * unchanged. */
bool list_copies_page(struct list_copies *all, struct instant now, const struct msg_op_list *asked,
                      struct msg *ret_page);

#endif
