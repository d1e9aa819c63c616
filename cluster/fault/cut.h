/* cut: networks between processes that are cut on purpose, and the nftables rules that do it.
 *
 * All cuts that are active make one text, which nft takes as a whole or not at all: a cut left out
 * is healed, and a cut that remains is never interrupted. Whatever a cut drops or refuses is
 * counted under its number.
 *
 * Where there is a switch between the processes, drops are rules at the ingress of its ports; they
 * catch ARP as well. They are of the family netdev, because WSL2's kernel lacks the family bridge.
 * Where there is no switch, each receiver drops by address: the sender notices nothing. Refusals
 * are rules at each sender, because only there can the sender be answered. These are rules for the
 * process's own address, in a table of its own, as several processes may share a machine. */
#ifndef CLUSTER_FAULT_CUT_H
#define CLUSTER_FAULT_CUT_H

#include "node/base/fault.h"
#include "node/base/topology.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#define CUT_PORT_LEN 16 /* the kernel's limit for the name of an interface */
#define CUT_WORD_LEN 40
#define CUT_TABLE    "rehome" /* of the switch; a process has its own (cut_table) */

enum cut_net { CUT_VISIBLE, CUT_PRIVATE, CUT_NETS };

/* The addresses of the processes. */
struct cut_networks {
    const struct topology *topology;
    const char *blocks[CUT_NETS]; /* the first three numbers; the last one is the host's */
};

struct cut {
    uint32_t id;       /* unique; its counters are kept under it and outlive the cut */
    uint64_t from, to; /* the parts: 1 << proc.v; no process is in both */
    enum cut_net net;
    bool one_way; /* only what `from` sends is lost */
    bool reject;  /* senders are told at once */
};

/* "visible", "private": also the name of the bridge and of a process's interface. */
const char *cut_net_word(enum cut_net net);
/* The first three numbers of the network's addresses, if the cluster has it to itself. */
const char *cut_net_block(enum cut_net net);
/* The port of the switch that a process's interface is plugged into: "visible12". */
void cut_port(enum cut_net net, uint32_t host, char ret[CUT_PORT_LEN]);

/* The kind of fault. A cut of the private network is FAULT_PRIVATE, whether one-way or not. */
enum fault_kind cut_kind(const struct cut *cut);
/* The text of the cut's events: "partition one-way private". */
void cut_word(const struct cut *cut, char ret[CUT_WORD_LEN]);
/* The table with the rules of one process: "rehome12". */
void cut_table(uint32_t host, char ret[CUT_PORT_LEN]);
/* "sub1 / pub,sub2" */
void cut_text(const struct cut *cut, const struct topology *t, char *ret, size_t size);

/* Whether the cut separates any processes. On the private network only the two sides of a PG, or of
 * the central controller, talk to each other. */
bool cut_separates(const struct cut *cut, const struct topology *t);

/* The switch's empty chain, for `nft -f`. It is made once, after the ports. */
void cut_switch(FILE *out, const struct topology *t);
/* Everything that the switch has to drop. */
void cut_drops(FILE *out, const struct cut *cuts, uint32_t n, const struct cut_networks *networks);
/* The rules that refuse one process's outgoing packets. */
void cut_refusals(FILE *out, const struct cut *cuts, uint32_t n,
                  const struct cut_networks *networks, struct proc_id sender);
/* The rules that drop a process's incoming packets when there is no switch. */
void cut_losses(FILE *out, const struct cut *cuts, uint32_t n, const struct cut_networks *networks,
                struct proc_id receiver);
/* How many packets there were, from the output of `nft list counter`: "… packets 12 bytes 624
 * …". */
uint64_t cut_counted(const char *listing);

#endif
