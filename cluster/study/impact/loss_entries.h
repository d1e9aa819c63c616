/* loss_entries: the losses of gateways and CVP servers (node/base/ingress.h). */
#ifndef CLUSTER_STUDY_IMPACT_LOSS_ENTRIES_H
#define CLUSTER_STUDY_IMPACT_LOSS_ENTRIES_H

#include "cluster/study/impact/loss.h"

#define LOSS_ENTRIES_MAX 8 /* of each kind, because each costs a simulation */

/* Add a loss for each entry, the largest first. Of entries that are alike only the first gets one:
 * gateways with the same group, channels and kind, and CVP servers that carry as many channels and
 * close as many gateways. */
void loss_entries_add(struct loss_list *all, const struct topology *t);
/* Give such a loss its id and title. */
void loss_entries_name(struct loss *loss);
/* If `id` names any entry of the same kind, make the loss that of this entry, and return true. */
bool loss_entries_rename(struct loss *loss, const struct topology *t, const char *id);
bool loss_entries_is(const struct loss *loss);
/* Whether the loss is that of this gateway. */
bool loss_entries_takes(const struct loss *loss, const struct topology *t, struct device_id device);
/* Whether both lose a gateway, or both a CVP server, and the two are alike in `t`. */
bool loss_entries_alike(const struct loss *a, const struct loss *b, const struct topology *t);

#endif
