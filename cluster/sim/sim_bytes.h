/* sim_bytes: a minimal serialization format, for data that only the simulator reads.
 *
 * Numbers are little-endian base 128 (7 bits a byte, the highest bit says that more follow), so
 * that equal values have equal bytes on every machine. A reader never leaves its bounds: once a
 * value does not fit, every read returns 0 and `bad` is set. */
#ifndef CLUSTER_SIM_SIM_BYTES_H
#define CLUSTER_SIM_SIM_BYTES_H

#include <stddef.h>
#include <stdint.h>

struct raft_configuration;

/* A growing buffer that owns its memory; all zero: empty. */
struct sim_bytes {
    uint8_t *base;
    size_t len, room;
};

void sim_bytes_put(struct sim_bytes *b, uint64_t v);
/* Append the bytes without their length. bytes may be NULL if len is 0. */
void sim_bytes_put_raw(struct sim_bytes *b, const void *bytes, size_t len);
/* Append a string as its length and its bytes, including the NUL. */
void sim_bytes_put_text(struct sim_bytes *b, const char *text);
void sim_bytes_put_configuration(struct sim_bytes *b, const struct raft_configuration *c);
void sim_bytes_free(struct sim_bytes *b);

struct sim_bytes_reader {
    const uint8_t *at, *end;
    bool bad;
};

uint64_t sim_bytes_get(struct sim_bytes_reader *r);
/* Read a number; one above `max` sets `bad`. */
uint64_t sim_bytes_get_max(struct sim_bytes_reader *r, uint64_t max);
/* A pointer to the next len bytes, in place; NULL if bad. */
const uint8_t *sim_bytes_get_raw(struct sim_bytes_reader *r, size_t len);
/* Copy a string with its NUL into `ret_text`, of `room` bytes; "" if `bad` is set. */
void sim_bytes_get_text(struct sim_bytes_reader *r, char *ret_text, size_t room);
/* The caller must close `ret_c`; it is empty if `bad` is set. */
void sim_bytes_get_configuration(struct sim_bytes_reader *r, struct raft_configuration *ret_c);

#endif
