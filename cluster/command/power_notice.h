/* power_notice: what `kill` says before it cuts the power of a machine. The command, or the
 * terminal that it was typed on, may go with that machine, and could say nothing afterwards. */
#ifndef CLUSTER_COMMAND_POWER_NOTICE_H
#define CLUSTER_COMMAND_POWER_NOTICE_H

#include "cluster/lab/breaking/faults.h"

/* For each power cut among the faults, print what else its machine takes with it, and the command
 * of --power-hints that switches it on. */
void power_notice_print(const struct cluster *c, const struct fault *faults, uint32_t n);
/* Whether that names such a command for all the faults, so that `rehome start` is no way back. */
bool power_notice_has_undo(const struct cluster *c, const struct fault *faults, uint32_t n);
/* As faults_undo, but for a power cut the command of --power-hints, if there is one. */
void power_notice_undo(const struct cluster *c, const struct fault *f, char ret[FAULTS_TEXT_LEN]);

#endif
