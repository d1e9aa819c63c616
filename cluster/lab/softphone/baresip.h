/* baresip: a folder with which the softphone baresip uses a SIP account.
 *
 *     accounts, config    baresip's own files
 *     dnsmasq.conf        the account's DNS records; baresip reads no hosts file
 *     start               runs dnsmasq for as long as baresip runs; needs no privileges
 *
 * The folder names no path of this machine, so it can be copied to another. */
#ifndef CLUSTER_LAB_SOFTPHONE_BARESIP_H
#define CLUSTER_LAB_SOFTPHONE_BARESIP_H

#include "cluster/lab/softphone/sip_account.h"

/* Write the files to `folder`, which is created if necessary; "-" prints a tar archive of a folder
 * that is named after the phone's number. Files that rehome did not write are never replaced.
 *
 * tone_hz   0: the phone uses the sound card. Otherwise it sends this tone, answers by itself, and
 *           records what it hears.
 * Prints any error and returns its exit code. */
MUST_CHECK int baresip_write(const struct sip_account *a, uint32_t tone_hz, const char *folder);

#endif
