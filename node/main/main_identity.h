/* main_identity: keeps a daemon from using a stranger's folder, also if systemd starts it without
 * the command (node/runtime/identity.h). Functions that return an int log their errors, and return
 * an exit code. */
#ifndef NODE_MAIN_MAIN_IDENTITY_H
#define NODE_MAIN_MAIN_IDENTITY_H

#include "node/main/main_common.h"

/* Before the folder is used: find `options->identity`. Set the files of another cluster aside, and
 * refuse those of another process of this one. */
MUST_CHECK int main_identity_check(struct main_options *options);
/* Then stamp the folder. If neither it nor the host knows the cluster's id, as on hosts that are
 * set up by hand, make one from the operators' key: all hosts arrive at the same, and the stamp
 * keeps it when the keys change. */
MUST_CHECK int main_identity_stamp(struct main_options *options, const struct curve_keys *keys);
/* The peers have shown that the folder is not of their `cluster`. Set its files aside, and stamp
 * it anew. The process must have closed it, and must start again. */
MUST_CHECK int main_identity_join(struct main_options *options, uint64_t cluster);

#endif
