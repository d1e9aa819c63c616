/* loss_links: the losses of links between places, and those that stand for several branches. */
#ifndef CLUSTER_STUDY_IMPACT_LOSS_LINKS_H
#define CLUSTER_STUDY_IMPACT_LOSS_LINKS_H

#include "cluster/study/impact/loss.h"

/* Insert the losses of kind LOSS_LINK into the complete list of all others, mark the cables that
 * have two names, and count the twins of each loss. */
void loss_links_add(struct loss_list *all, const struct topology *t);
/* Add the effect of a loss of kind LOSS_LINK to `apart`. */
void loss_links_apart(const struct loss *loss, const struct topology *t, struct links_apart *apart);
/* For a place that is lost or cut off: add the processes elsewhere whose way led through it. */
void loss_links_beyond(const struct loss *loss, const struct topology *t,
                       struct links_apart *apart);
/* If `id` is the name of the equal loss at one of the twins, give `loss` that name and return
 * true. */
bool loss_links_rename(struct loss *loss, const struct topology *t, const char *id);
/* Give the loss of every link of the place `name` its id and title. */
void loss_links_name_wan(struct loss *loss, const struct topology *t, const char *name);

#endif
