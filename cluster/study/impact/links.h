/* links: which processes lose contact when a connection between places is cut
 * (docs/reference/places.md).
 *
 * Traffic takes the way with the fewest links, and only data centres (places with servers) forward
 * it. Another way of the same length is a backup; a longer one is not. A place that no link names
 * is connected to every data centre, and so is a process without a place.
 *
 * A site may have hundreds of links, but a cut acts on processes, of which a cluster has few. So
 * links exist only in a study, which turns a lost one into ordinary cuts, and a fleet plays the
 * SRST routers of its phones. A network that reroutes looks worse than it is. */
#ifndef CLUSTER_STUDY_IMPACT_LINKS_H
#define CLUSTER_STUDY_IMPACT_LINKS_H

#include "cluster/lab/fault/cut.h"
#include "node/base/design.h"

#define LINKS_CUTS_MAX (PROCS_MAX + PG_SIDES_MAX / 2 + 1)

/* By network and proc.v: the processes that this one no longer reaches. Only the two sides of a
 * pair use the private network. */
struct links_apart {
    uint64_t from[CUT_NETS][PROCS_MAX + 1];
};

/* Add a cut between two sets of processes to `apart`. */
void links_separate(const struct topology *t, enum cut_net net, uint64_t some, uint64_t others,
                    struct links_apart *apart);
/* Add the loss of the link t->links[link] to `apart`. */
void links_lose(const struct topology *t, uint32_t link, struct links_apart *apart);
/* Add the loss of a data centre's links to `apart`: of all, or with `spares_branches` only of those
 * to other data centres. In the first case it adds only the pairs outside the place, whose way led
 * through it. A site without named links, and a place without servers, add nothing. */
void links_lose_centre(const struct topology *t, enum cut_net net, uint16_t place,
                       bool spares_branches, struct links_apart *apart);
/* The cuts that have the effect of `apart`. Returns their number. */
uint32_t links_cuts(const struct links_apart *apart, struct cut ret[LINKS_CUTS_MAX]);

/* The servers and fleets that stand in a place. */
uint64_t links_standing(const struct topology *t, uint16_t place);
/* Whether a place has servers. */
bool links_is_centre(const struct topology *t, uint16_t place);
/* The number of named links that end at a place. */
uint32_t links_at(const struct topology *t, uint16_t place);
/* The number of those that carry a network to a data centre. */
uint32_t links_to_centres(const struct topology *t, uint16_t place, enum cut_net net);
/* The first named link between two places; NULL: there is none. */
const struct topology_link *links_between(const struct topology *t, uint16_t one, uint16_t other);
/* A number that two branches share if they have links to the same data centres; 0: no links. */
uint64_t links_signature(const struct topology *t, uint16_t place);
/* The place whose links a process uses; 0: none. A fleet without a place uses those of its devices,
 * if all their places have the same signature. */
uint16_t links_place_of(const struct topology *t, struct proc_id id);

#endif
