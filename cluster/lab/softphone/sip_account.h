/* sip_account: the settings that a real SIP phone needs for a cluster, and their DNS records.
 *
 * The recommended account keeps two flows (RFC 5626). Each has a name whose SRV records list all
 * nodes of the phone's group, and the two lists begin with different nodes. So the backup can ring
 * the phone at once, and a phone that always dials over its first flow still finds a node. */
#ifndef CLUSTER_LAB_SOFTPHONE_SIP_ACCOUNT_H
#define CLUSTER_LAB_SOFTPHONE_SIP_ACCOUNT_H

#include "cluster/lab/host/workdir/workdir.h"

#include <jansson.h>
#include <stdio.h>

#define SIP_ACCOUNT_DOMAIN        "rehome.test" /* RFC 6761 keeps .test out of the public DNS */
#define SIP_ACCOUNT_FLOWS_MAX     2
#define SIP_ACCOUNT_NAME_LEN      (NAME_LEN + sizeof "second.." SIP_ACCOUNT_DOMAIN)
#define SIP_ACCOUNT_EXPIRES_S     60
#define SIP_ACCOUNT_RTP_TIMEOUT_S 5 /* ends a preserved call after the other party has hung up */

struct sip_account_server {
    const char *node;
    char host[SIP_ACCOUNT_NAME_LEN]; /* its name in the DNS */
    struct endpoint at;
};

/* The pointers are borrowed from the cluster's topology. */
struct sip_account {
    struct device_id device;
    const char *number, *user;
    char secret[SIP_SECRET_LEN];
    uint32_t quick_s; /* an expiry that suits the cluster's timers; at most the usual one */
    uint32_t servers_n, flows_n;
    struct sip_account_server servers[GROUP_MEMBERS_MAX]; /* in the order of preference */
    char flows[SIP_ACCOUNT_FLOWS_MAX][SIP_ACCOUNT_NAME_LEN];
};

/* The account of a SIP phone of the cluster. Prints any error and returns its exit code. */
MUST_CHECK int sip_account_read(const struct cluster *c, struct device_id phone,
                                struct sip_account *ret);

/* Print the settings for a person, with the DNS records as lines of a zone file. */
void sip_account_print(const struct sip_account *a, FILE *out);
/* Print the DNS records as options of dnsmasq. */
void sip_account_print_dnsmasq(const struct sip_account *a, FILE *out);
json_t *sip_account_json(const struct sip_account *a);

#endif
