/* design: questions about a site that its file alone answers. Each uint64_t is a proc_set. */
#ifndef NODE_BASE_DESIGN_H
#define NODE_BASE_DESIGN_H

#include "node/base/proc_set.h"

#define DESIGN_NAMES_LEN (PROCS_MAX * (NAME_LEN + 2) + 8)

/* The processes of a kind that take part: no spare. */
uint64_t design_kind(const struct topology *t, enum proc_kind kind);
/* All nodes, with the spares: in a running cluster, any of them may have become a member. */
uint64_t design_nodes(const struct topology *t);
/* Nodes, PG sides, controller sides, desktop servers and administration servers. */
uint64_t design_servers(const struct topology *t);
/* The sides of the PG pair with that PeripheralID. */
uint64_t design_pair(const struct topology *t, uint32_t pair);
/* The desktop servers of that PG pair. Without any, desktops connect to its sides. */
uint64_t design_desktop_servers(const struct topology *t, uint32_t pair);
/* The sides of the PG pair, or of the controller, that `side` belongs to. */
uint64_t design_sides(const struct topology *t, struct proc_id side);
/* All processes in the place of `id`; none if the file does not name it. */
uint64_t design_place(const struct topology *t, struct proc_id id);
/* A server of `some` that shares its place with one of `others`; none if they share no place. */
struct proc_id design_together(const struct topology *t, uint64_t some, uint64_t others);
/* The members of a group that take part. */
uint64_t design_members(const struct topology *t, uint32_t group);
/* The first member of a group that takes part. */
struct proc_id design_home(const struct topology *t, uint32_t group);
/* The nodes that a group or a PG side names. */
uint64_t design_used(const struct topology *t);
uint32_t design_phones(const struct topology *t, uint32_t group);
/* Whether customers can call agents at all. */
bool design_routes(const struct topology *t);
/* The load in Erlangs, rounded up: how many are busy on average, if each agent call holds one for
 * `held_us`. */
uint64_t design_busy_with(const struct topology *t, int64_t held_us);
/* Give `twin` a name that begins with `name`, and a host, that no process of the site has. */
void design_make_unique(const struct topology *t, struct topology_proc *twin, const char *name);
/* "sub1, sub2 and pga"; `last_word` is " and " or " or ". */
const char *design_names(const struct topology *t, uint64_t set, const char *last_word,
                         char ret[DESIGN_NAMES_LEN]);

#endif
