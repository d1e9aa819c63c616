/* id: identifiers as one-field structs, so that the compiler rejects a mix-up.
 *
 * Zero is "none" everywhere. Processes and devices are numbered by the topology, from 1, in its
 * order, and every process of a cluster holds the same topology; so a small number means the same
 * thing everywhere. */
#ifndef NODE_BASE_ID_H
#define NODE_BASE_ID_H

#include <stdint.h>

#define NAME_LEN   64 /* the name of a process, device, group or place, with its NUL */
#define BLOCK_LEN  32 /* the first three numbers of an address, with its NUL */
#define NUMBER_LEN 24 /* a directory number with its NUL */

/* A process of the topology (1..PROCS_MAX), or an outside guest (an operator: PROCS_MAX < v). */
struct proc_id {
    uint16_t v;
};

struct device_id {
    uint32_t v;
};

/* A call's id: the owning node (8 bits), its CallManager's incarnation (16), a counter (40). */
struct call_id {
    uint64_t v;
};

struct agent_id {
    uint32_t v;
};

/* Incarnations count the starts of a process or of a service; a later one is greater. */
struct incarnation {
    uint64_t v;
};

#define ID_EQ(name)                                            \
    static inline bool name##_eq(struct name a, struct name b) \
    {                                                          \
        return a.v == b.v;                                     \
    }                                                          \
    static inline bool name##_some(struct name a)              \
    {                                                          \
        return a.v != 0;                                       \
    }
ID_EQ(proc_id)
ID_EQ(device_id)
ID_EQ(call_id)
ID_EQ(agent_id)
ID_EQ(incarnation)
#undef ID_EQ

#define CALL_ID_NODE_SHIFT 56

/* The node whose CallManager created the call and owns it. */
static inline struct proc_id call_id_owner(struct call_id id)
{
    return (struct proc_id){(uint16_t)(id.v >> CALL_ID_NODE_SHIFT)};
}

#define CALL_ID_DIGITS 16

/* Format a call id as files show it: in hexadecimal digits. */
static inline const char *call_id_text(struct call_id id, char ret_text[CALL_ID_DIGITS + 1])
{
    for (unsigned i = CALL_ID_DIGITS; i > 0; i--, id.v >>= 4) {
        ret_text[i - 1] = "0123456789abcdef"[id.v & 15u];
    }
    ret_text[CALL_ID_DIGITS] = '\0';
    return ret_text;
}

/* Whether an ICRCallKey, or 0, fits into the key of a record. */
static inline bool tcd_key_fits(uint64_t icr_call_key)
{
    return icr_call_key < UINT64_C(1) << 47;
}

/* Build the key of a call record, which is unique within its PG pair. The next two functions
 * extract the call and the leg from a key. */
static inline int64_t tcd_key(int64_t icr_call_key, int64_t leg, int64_t segment)
{
    return icr_call_key * 65536 + (leg & 255) * 256 + (segment & 255);
}

static inline int64_t tcd_key_call(int64_t key)
{
    return key >> 16;
}

static inline int64_t tcd_key_leg(int64_t key)
{
    return key >> 8 & 255;
}

/* Epochs of a PG pair grow by one. An epoch far beyond the known one is garbage, and accepting it
 * could use up the range of epochs. A process that knows no epoch yet (0) accepts any up to
 * EPOCH_MAX. */
#define EPOCH_AHEAD_MAX 1024
#define EPOCH_MAX       (1u << 30)

static inline bool epoch_plausible(uint32_t known, uint32_t received)
{
    return received <= EPOCH_MAX &&
           (known == 0 || received <= known || received - known <= EPOCH_AHEAD_MAX);
}

#endif
