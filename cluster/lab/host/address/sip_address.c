#include "cluster/lab/host/address/sip_address.h"

#include "proto/lan.h"

#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define SHOW_ADDRESSES "ip -4 -brief address"

struct endpoint sip_address_of(const struct cluster *c, struct proc_id node)
{
    char text[2 * WORKDIR_BLOCK_LEN];
    struct endpoint at = {0};
    if (endpoint_read(c->lan, 0, &at)) {
        return lan_endpoint(&c->topology, at.ip, node);
    }

    snprintf(text, sizeof text, "%s.%u", c->block, topology_proc_of(&c->topology, node)->host);
    (void)endpoint_read(text, SIP_PORT, &at);
    return at;
}

/* A successful bind would not tell: it also takes a broadcast or multicast address. */
static bool is_own(uint32_t ip)
{
    struct ifaddrs *all = NULL;
    bool own = false;
    if (getifaddrs(&all) != 0) {
        return false;
    }

    for (const struct ifaddrs *i = all; i != NULL && !own; i = i->ifa_next) {
        struct sockaddr_in a;
        if (i->ifa_addr != NULL && i->ifa_addr->sa_family == AF_INET) {
            memcpy(&a, i->ifa_addr, sizeof a);
            own = ntohl(a.sin_addr.s_addr) == ip;
        }
    }
    freeifaddrs(all);
    return own;
}

int sip_address_choose_lan(struct cluster *c, const char *address)
{
    struct endpoint at = {0};
    if (!endpoint_read(address, 0, &at) || at.port != 0 || at.ip == 0) {
        return outcome_error(
            OUTCOME_USAGE, SHOW_ADDRESSES,
            "--lan takes one IPv4 address of this machine, without a port; not '%s'", address);
    }
    if (strcmp(c->backend, "local") != 0) {
        return outcome_error(OUTCOME_USAGE, "leave out --lan or --backend",
                             "--lan is for the backend local; elsewhere each node has an address "
                             "of its own");
    }
    if (c->topology.sip_n == 0) {
        return outcome_error(OUTCOME_USAGE, "add --topology sip",
                             "--lan is for SIP phones and trunks, and '%s' has none", c->name);
    }
    if (!is_own(at.ip)) {
        return outcome_error(OUTCOME_USAGE, SHOW_ADDRESSES, "%s is no address of this machine",
                             address);
    }

    char text[ENDPOINT_TEXT_LEN];
    snprintf(c->lan, sizeof c->lan, "%.15s", endpoint_text(at, text));
    return OUTCOME_DONE;
}

static int check_port(struct endpoint at, int type)
{
    const struct sockaddr_in a = {
        .sin_family = AF_INET, .sin_port = htons(at.port), .sin_addr.s_addr = htonl(at.ip)};
    const int fd = socket(AF_INET, type | SOCK_CLOEXEC, 0);
    if (fd < 0) {
        return outcome_error(OUTCOME_IO, NULL, "cannot make a socket: %s", strerror(errno));
    }

    /* Connections in TIME_WAIT must not make a TCP port look taken. */
    const int on = type == SOCK_STREAM ? 1 : 0;
    (void)setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    const bool is_free = bind(fd, (const struct sockaddr *)&a, sizeof a) == 0;
    close(fd);
    if (is_free) {
        return OUTCOME_DONE;
    }

    char text[ENDPOINT_TEXT_LEN], next[64];
    snprintf(next, sizeof next, "ss -ltunp 'sport = :%u'  # shows its owner", (unsigned)at.port);
    return outcome_error(OUTCOME_EXISTS, next, "%s is in use", endpoint_text(at, text));
}

int sip_address_check_ports(const struct cluster *c)
{
    const struct topology *t = &c->topology;
    struct endpoint lan = {0};
    if (!endpoint_read(c->lan, 0, &lan)) {
        return OUTCOME_DONE;
    }

    for (struct proc_id id = {1}; id.v <= t->procs_n; id.v++) {
        const struct topology_proc *p = topology_proc_of(t, id);
        if (p->callmanager) {
            TRY(check_port(lan_endpoint(t, lan.ip, id), SOCK_STREAM));
        }
        if (p->callmanager || p->kind == PROC_FLEET) {
            TRY(check_port(lan_endpoint(t, lan.ip, id), SOCK_DGRAM));
        }
    }
    return OUTCOME_DONE;
}

void sip_address_warn(const struct cluster *c)
{
    if (c->lan[0] != '\0') {
        outcome_progress(
            "Other machines can reach SIP (from port %d) and RTP (from port %d) at %s. "
            "Neither is encrypted; use a network that you trust.",
            SIP_PORT, MEDIA_PORT, c->lan);
    }
}
