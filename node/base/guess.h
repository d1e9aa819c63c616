/* guess: what a topology file marks as guessed, in its lists `guessed`. All else is a fact.
 *
 * An import writes the marks, the user deletes each one that is checked, and `rehome impact` bases
 * no finding on those that are left. A running cluster ignores them. */
#ifndef NODE_BASE_GUESS_H
#define NODE_BASE_GUESS_H

#include <stdint.h>

/* X(NAME, its word in a file, what is guessed) */
#define GUESS_SERVER_MAP(X)                                  \
    X(SERVER, "server", "that it exists")                    \
    X(PLACE, "place", "where it stands")                     \
    X(CTIMANAGER, "ctimanager", "which CTI Manager it uses") \
    X(ROLE, "role", "that it is the publisher")

/* With PLACES, every server without a `place` has GUESS_PLACE. */
#define GUESS_SITE_MAP(X)                                           \
    X(PLACES, "places", "where the servers without a place stand")  \
    X(LINKS, "links", "which WAN links join the places")            \
    X(GATEWAYS, "gateways", "which gateways bring callers")         \
    X(CHANNELS, "channels", "how many calls a gateway can carry")   \
    X(AGENTS, "agents", "at which phones the agents work")          \
    X(TRAFFIC, "traffic", "how many calls there are, and how long") \
    X(TIMERS, "timers", "the phones' timers that the file does not set")

#define GUESS_ENUM(name, ...) GUESS_##name,
enum guess { GUESS_SERVER_MAP(GUESS_ENUM) GUESS_SITE_MAP(GUESS_ENUM) GUESSES };
#undef GUESS_ENUM

/* A set of guesses has a bit for each. */
static inline uint32_t guess_bit(enum guess guess)
{
    return UINT32_C(1) << guess;
}

static inline bool guess_has(uint32_t set, enum guess guess)
{
    return (set & guess_bit(guess)) != 0;
}

const char *guess_word(enum guess guess);
const char *guess_meaning(enum guess guess);

#endif
