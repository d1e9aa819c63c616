/* endpoint: an IPv4 address with a port, as foreign protocols and media use them. */
#ifndef NODE_BASE_ENDPOINT_H
#define NODE_BASE_ENDPOINT_H

#include <stdint.h>

#define ENDPOINT_TEXT_LEN sizeof "255.255.255.255:65535"

/* Both are in host byte order. An `ip` of 0 is no endpoint. */
struct endpoint {
    uint32_t ip;
    uint16_t port;
};

static inline bool endpoint_eq(struct endpoint a, struct endpoint b)
{
    return a.ip == b.ip && a.port == b.port;
}

/* An endpoint as one number, for the value of an event. */
static inline int64_t endpoint_pack(struct endpoint e)
{
    return (int64_t)e.ip << 16 | e.port;
}

static inline struct endpoint endpoint_unpack(int64_t packed)
{
    return (struct endpoint){(uint32_t)((uint64_t)packed >> 16), (uint16_t)packed};
}

/* The endpoint in two fields of a message; none unless both are valid. */
static inline struct endpoint endpoint_of(uint32_t ip, uint32_t port)
{
    const bool valid = ip != 0 && port != 0 && port <= UINT16_MAX;
    return valid ? (struct endpoint){ip, (uint16_t)port} : (struct endpoint){0};
}

/* Read "10.1.2.3:5060", or "10.1.2.3", which gets `usual_port`. Returns false for other text. */
bool endpoint_read(const char *text, uint16_t usual_port, struct endpoint *ret);
/* "10.1.2.3:5060"; without the port if that is 0. Returns `ret`. */
const char *endpoint_text(struct endpoint e, char ret[ENDPOINT_TEXT_LEN]);

#endif
