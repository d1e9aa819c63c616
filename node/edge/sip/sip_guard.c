#include "node/edge/sip/sip_guard.h"

#include "node/base/minmax.h"
#include "node/base/rand.h"

#include <string.h>

#define SECOND_US   1000000LL
#define PEER_US     (SECOND_US / SIP_GUARD_PEER_PER_S)
#define ADDRESS_US  (SECOND_US / SIP_GUARD_ADDRESS_PER_S)
#define LOGIN_US    (SECOND_US * SIP_GUARD_LOGIN_PAUSE_S)
#define ALIKE_US    (SECOND_US * SIP_GUARD_ALIKE_PAUSE_S)
#define TRACE_US    (SECOND_US / SIP_GUARD_TRACES_PER_S)
#define LOGIN_UNITS 2 /* the challenged request, and the one with credentials */

static uint64_t hash_of(const struct sip_guard *g, uint32_t ip, uint32_t detail)
{
    return rand_next(&(struct rand_state){g->seed ^ ((uint64_t)ip << 32 | detail)});
}

static size_t account_of(const struct sip_guard *g, uint32_t ip, uint32_t detail)
{
    return hash_of(g, ip, detail) % SIP_GUARD_ACCOUNTS;
}

static bool has_credit(struct instant account, struct instant now, int64_t unit_us, int64_t burst)
{
    return instant_since(account, now).us <= unit_us * (burst - 1);
}

static void charge(struct instant *account, struct instant now, int64_t us)
{
    account->us = max(account->us, now.us) + us;
}

static uint32_t mark_of(uint64_t hash)
{
    return (uint32_t)(hash >> 32) | 1; /* 0 is a free way */
}

static bool is_known(const struct sip_guard *g, struct endpoint peer)
{
    const uint64_t hash = hash_of(g, peer.ip, peer.port);
    for (size_t way = 0; way < SIP_GUARD_WAYS; way++) {
        if (g->known[hash % SIP_GUARD_SETS][way] == mark_of(hash)) {
            return true;
        }
    }
    return false;
}

bool sip_guard_admit(struct sip_guard *g, struct instant now, struct endpoint peer, size_t length)
{
    const size_t own = account_of(g, peer.ip, peer.port);
    if (is_known(g, peer)) {
        return has_credit(g->friends[own], now, PEER_US, SIP_GUARD_PEER_BURST);
    }

    struct instant *address = &g->addresses[account_of(g, peer.ip, 0)];
    if (!has_credit(g->strangers[own], now, PEER_US, SIP_GUARD_PEER_BURST) ||
        !has_credit(*address, now, ADDRESS_US, SIP_GUARD_ADDRESS_BURST)) {
        return false;
    }

    const int64_t units = 1 + (int64_t)(length / SIP_GUARD_UNIT_BYTES);
    charge(&g->strangers[own], now, units * PEER_US);
    charge(address, now, units * ADDRESS_US);
    return true;
}

void sip_guard_blame(struct sip_guard *g, struct instant now, struct endpoint peer)
{
    if (is_known(g, peer)) {
        charge(&g->friends[account_of(g, peer.ip, peer.port)], now, PEER_US);
    }
}

void sip_guard_trust(struct sip_guard *g, struct endpoint peer)
{
    if (is_known(g, peer)) {
        return;
    }

    const uint64_t hash = hash_of(g, peer.ip, peer.port);
    uint32_t *set = g->known[hash % SIP_GUARD_SETS];
    memmove(set + 1, set, (SIP_GUARD_WAYS - 1) * sizeof *set);
    set[0] = mark_of(hash);

    /* Refund the login, so that any number of real phones can share an address. */
    g->addresses[account_of(g, peer.ip, 0)].us -= LOGIN_UNITS * ADDRESS_US;
}

/* Failed logins are charged to two accounts, and either suffices for credit. With one, a phone with
 * a wrong secret would lock out whichever good phone shares it. */
bool sip_guard_may_login(const struct sip_guard *g, struct instant now, uint32_t ip,
                         struct device_id phone)
{
    return has_credit(g->logins[account_of(g, ip, phone.v)], now, LOGIN_US, SIP_GUARD_LOGINS) ||
           has_credit(g->logins[account_of(g, ip, ~phone.v)], now, LOGIN_US, SIP_GUARD_LOGINS);
}

void sip_guard_login_failed(struct sip_guard *g, struct instant now, uint32_t ip,
                            struct device_id phone)
{
    const size_t first = account_of(g, ip, phone.v), second = account_of(g, ip, ~phone.v);
    charge(&g->logins[first], now, LOGIN_US);
    if (second != first) {
        charge(&g->logins[second], now, LOGIN_US);
    }
}

bool sip_guard_may_trace(struct sip_guard *g, struct instant now, uint32_t ip, uint32_t what)
{
    struct instant *alike = &g->alike[account_of(g, ip, what)];
    if (!has_credit(*alike, now, ALIKE_US, SIP_GUARD_ALIKE_BURST) ||
        !has_credit(g->traces, now, TRACE_US, SIP_GUARD_TRACES_BURST)) {
        return false;
    }

    charge(alike, now, ALIKE_US);
    charge(&g->traces, now, TRACE_US);
    return true;
}
