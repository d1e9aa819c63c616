/* cut: deliberate network cuts between processes, and the nftables rules that implement them.
 *
 * All active cuts form one rule set, which nft loads atomically: a cut that is left out is healed,
 * and a cut that remains is never interrupted. Each cut counts the packets that it drops or
 * rejects, in a counter named after its id.
 *
 * With a switch between the processes, drops are rules at the ingress of its ports, which catch ARP
 * as well. They use the family netdev, because WSL2's kernel lacks the family bridge. Without a
 * switch, each receiver drops by address, so that the sender notices nothing. Rejects are rules at
 * each sender, because only there can the sender get an error at once. Rules at a process match its
 * own address and live in its own table, as several processes may share a machine. */
#ifndef CLUSTER_LAB_FAULT_CUT_H
#define CLUSTER_LAB_FAULT_CUT_H

#include "node/base/fault.h"
#include "node/base/topology.h"

#include <stdint.h>
#include <stdio.h>

#define CUT_PORT_LEN 16       /* the kernel's limit for the name of an interface */
#define CUT_TABLE    "rehome" /* the switch's nftables table; for a process's, see cut_table */

enum cut_net { CUT_VISIBLE, CUT_PRIVATE, CUT_NETS };

/* The addresses of the processes. */
struct cut_networks {
    const struct topology *topology;
    const char *blocks[CUT_NETS]; /* the first three octets; the fourth is the host number */
};

struct cut {
    uint32_t id;       /* unique; its counters are kept under it and outlive the cut */
    uint64_t from, to; /* the two sides, as disjoint sets of bits 1 << proc.v */
    enum cut_net net;
    bool one_way; /* only what `from` sends is lost */
    bool reject;  /* senders get a TCP reset or an ICMP error instead of silence */
};

/* "visible", "private": also the name of the bridge and of a process's interface. */
const char *cut_net_word(enum cut_net net);
/* The first three octets of the network's addresses, for a cluster in its own namespaces. */
const char *cut_net_block(enum cut_net net);
/* The port of the switch that a process's interface is plugged into: "visible12". */
void cut_port(enum cut_net net, uint32_t host, char ret[CUT_PORT_LEN]);

/* The kind of fault. A cut of the private network is FAULT_PRIVATE, whether one-way or not. */
enum fault_kind cut_kind(const struct cut *cut);
/* The table with the rules of one process: "rehome12". */
void cut_table(uint32_t host, char ret[CUT_PORT_LEN]);
/* The two sides by name: "sub1 / pub,sub2". */
void cut_text(const struct cut *cut, const struct topology *t, char *ret, size_t size);

/* Whether the cut separates any processes. On the private network only the two sides of a PG, or of
 * the central controller, talk to each other. */
bool cut_separates(const struct cut *cut, const struct topology *t);

/* Write the `nft -f` input that creates the switch's empty chain. Load it once, after the ports
 * exist. */
void cut_switch(FILE *out, const struct topology *t);
/* Write the rules for all packets that the switch must drop. */
void cut_drops(FILE *out, const struct cut *cuts, uint32_t n, const struct cut_networks *networks);
/* The rules that refuse one process's outgoing packets. */
void cut_refusals(FILE *out, const struct cut *cuts, uint32_t n,
                  const struct cut_networks *networks, struct proc_id sender);
/* The rules that drop a process's incoming packets when there is no switch. */
void cut_losses(FILE *out, const struct cut *cuts, uint32_t n, const struct cut_networks *networks,
                struct proc_id receiver);
/* The packet count in the output of `nft list counter`: "… packets 12 bytes 624 …". */
uint64_t cut_counted(const char *listing);

#endif
