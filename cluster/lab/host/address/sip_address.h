/* sip_address: where the SIP phones of a cluster reach its nodes. */
#ifndef CLUSTER_LAB_HOST_ADDRESS_SIP_ADDRESS_H
#define CLUSTER_LAB_HOST_ADDRESS_SIP_ADDRESS_H

#include "cluster/lab/host/workdir/workdir.h"

/* Where a node listens for SIP, by UDP and TCP. */
struct endpoint sip_address_of(const struct cluster *c, struct proc_id node);

/* Check the value of --lan against the cluster's backend and topology and against this machine,
 * and set c->lan. Prints any error and returns its exit code, as does the next function. */
MUST_CHECK int sip_address_choose_lan(struct cluster *c, const char *address);
/* Check that the ports at c->lan are free, if it is set. */
MUST_CHECK int sip_address_check_ports(const struct cluster *c);
/* Warn on stderr if the cluster is open to a LAN. */
void sip_address_warn(const struct cluster *c);

#endif
