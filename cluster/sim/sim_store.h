/* sim_store: the content of a simulated disk: term, vote, one log, one snapshot; each item and
 * the snapshot with a checksum. For sim_disk, which decides when data arrives here and how much of
 * it is synced. */
#ifndef CLUSTER_SIM_SIM_STORE_H
#define CLUSTER_SIM_SIM_STORE_H

#include "cluster/sim/sim_bytes.h"

struct raft_configuration;
struct raft_entry;
struct raft_snapshot;

/* An entry of the log. */
struct sim_entry {
    uint64_t term, type;
    size_t len;
    uint8_t *bytes;
    uint64_t sum;
};

/* A snapshot. */
struct sim_image {
    uint64_t index, term, configuration_index;
    struct sim_bytes configuration;
    size_t len;
    uint8_t *bytes;
    uint64_t sum;
};

/* An empty store is all zero, except that `first` is 1. */
struct sim_store {
    uint64_t term, vote;
    /* items[i] has the index first + i. The items up to `synced` survive a crash. */
    struct sim_entry *items;
    size_t items_n, items_room;
    uint64_t first, synced;
    uint64_t log_bytes;
    struct sim_image *image; /* NULL: none */
};

/* These copy their input. Pass the item to sim_store_add or free its bytes; pass the image to
 * sim_store_put or sim_store_image_free. */
struct sim_entry sim_store_item(const struct raft_entry *entry, uint64_t index);
struct sim_image *sim_store_image(const struct raft_snapshot *snapshot);
void sim_store_image_free(struct sim_image *image);
/* The bytes that one entry takes, and that the whole store takes. */
uint64_t sim_store_item_bytes(const struct sim_entry *item);
uint64_t sim_store_bytes(const struct sim_store *s);

/* Index of the last item; first - 1: there is none. */
uint64_t sim_store_last(const struct sim_store *s);
void sim_store_add(struct sim_store *s, struct sim_entry item);
/* Drop the item at `index` and what follows. */
void sim_store_cut(struct sim_store *s, uint64_t index);
/* Make the image the snapshot, unless there is a newer one. With trailing 0 the log starts afresh
 * after it. Otherwise the log keeps `trailing` items before it, and all items from `rewritten`
 * on, where a cut is still to come (UINT64_MAX: none). */
void sim_store_put(struct sim_store *s, struct sim_image *image, unsigned trailing,
                   uint64_t rewritten);

/* Check the store at load: fail with RAFT_CORRUPT if synced data is damaged, cut off a torn tail,
 * and drop a log that ends before the snapshot. What remains counts as synced. */
int sim_store_check(struct sim_store *s);
/* All items as libraft entries in one batch; NULL if the log is empty. */
struct raft_entry *sim_store_entries(const struct sim_store *s);
/* A copy of the snapshot, from libraft's allocator. Errors: RAFT_NOTFOUND, RAFT_CORRUPT. */
int sim_store_snapshot(const struct sim_store *s, struct raft_snapshot **ret);

/* Flip bit `bit` of item number `which` among the synced items and the snapshot; false if there
 * is nothing to damage. */
bool sim_store_damage(struct sim_store *s, uint64_t which, uint64_t bit);
uint64_t sim_store_digest(const struct sim_store *s);
void sim_store_deinit(struct sim_store *s);

#endif
