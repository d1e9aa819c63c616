/* sip_pcap: writes SIP messages as a capture in the format of libpcap.
 *
 * The nodes keep messages, not packets, so each message becomes one packet with made-up IP and UDP
 * or TCP headers. Addresses, ports and times are real. */
#ifndef CLUSTER_JUDGE_EXPORT_SIP_PCAP_H
#define CLUSTER_JUDGE_EXPORT_SIP_PCAP_H

#include "cluster/judge/store/sip_capture.h"

#include <stdio.h>

/* The caller checks `out` for errors. */
void sip_pcap_write(FILE *out, const struct sip_capture *capture);

#endif
