/* sip_capture: the SIP messages that the nodes have kept (node/runtime/sip_log.h), from their files
 * or from a run file, where they are the table `sip`. */
#ifndef CLUSTER_JUDGE_STORE_SIP_CAPTURE_H
#define CLUSTER_JUDGE_STORE_SIP_CAPTURE_H

#include "cluster/judge/store/runfile.h"

struct sip_capture_message {
    int64_t wall_us; /* by the clock of its node */
    size_t nth;      /* as read */
    struct endpoint from, to;
    bool tcp;
    uint8_t *bytes;
    size_t length;
};

struct sip_capture {
    struct sip_capture_message *at; /* in the order of time */
    size_t n, cap;
    uint64_t skipped; /* messages that a node did not keep, and damaged lines */
};

/* Copy the nodes' files below a cluster's folder into the run file, replacing an earlier copy. */
MUST_CHECK enum err sip_capture_collect(struct runfile *runfile, const struct topology *topology,
                                        const char *cluster_dir);

/* Both fill `*ret`, which is to be released even after an error. A run has only the messages of the
 * node processes that appear in its history. */
MUST_CHECK enum err sip_capture_of_cluster(const struct topology *topology, const char *cluster_dir,
                                           struct sip_capture *ret);
MUST_CHECK enum err sip_capture_of_run(struct runfile *runfile, const struct history *history,
                                       struct sip_capture *ret);
void sip_capture_deinit(struct sip_capture *capture);

#endif
