/* unexpected_exits: processes that ended without `rehome` breaking or stopping them, for example
 * through somebody else's `kill -9`, the kernel's out-of-memory killer, a crash, or a disk that
 * failed; and those that a `down` has stopped before it failed itself. */
#ifndef CLUSTER_LAB_BREAKING_UNEXPECTED_EXITS_H
#define CLUSTER_LAB_BREAKING_UNEXPECTED_EXITS_H

#include "cluster/lab/breaking/faults.h"

/* Record that `down` has told this process to end. */
void unexpected_exits_expect(const struct cluster *c, const char *name);

/* The processes that have ended although no listed fault explains it. Each element has `target` and
 * `how`: "was killed, or crashed", "was told to end" or "ended by itself: " and the reason.
 * `by_itself` is true for the last. `by_down` is true, with other words, if `down` stopped it. */
json_t *unexpected_exits_json(const struct cluster *c, const struct faults *faults);
/* One such process as a sentence, and the command that brings it back. */
void unexpected_exits_text(const json_t *one, char ret[FAULTS_TEXT_LEN],
                           char ret_undo[FAULTS_TEXT_LEN]);

/* The processes on this machine whose disk has lost its FUSE server. Each element has `target`, and
 * `undo`: the commands that give it a new disk server. */
json_t *unexpected_exits_disks_json(const struct cluster *c);

#endif
