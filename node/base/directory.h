/* directory: builds the tables of a topology that have the size of the site: phones, gateways,
 * dialled numbers, skill groups, agents and places. topology.h has the look-ups in them.
 *
 * The caller checks the limits, and that names, numbers and agent ids are unique. Device ids run
 * through the phones, the gateways and the route points, so they are final once all are added. */
#ifndef NODE_BASE_DIRECTORY_H
#define NODE_BASE_DIRECTORY_H

#include "node/base/topology.h"

/* `where` has the group, the fleet and the place. A phone whose `name` is NULL has no name until
 * directory_name_phone. */
void directory_add_phone(struct topology *t, const char *name, const char *number,
                         struct topology_phone where);
void directory_name_phone(struct topology *t, struct device_id phone, const char *name);
/* Make a phone a real SIP phone, which is in no fleet. `user` may not point into `t`. */
void directory_make_sip(struct topology *t, struct device_id phone, const char *user);
/* The same, with the secret that its file gives. Only sip_secrets_make reads that, through
 * directory_secret; it is in no copy of the topology and in no text that is made from it. */
void directory_make_sip_with(struct topology *t, struct device_id phone, const char *user,
                             const char *secret);
const char *directory_secret(const struct topology *t, struct device_id phone);
/* `count` phones with consecutive numbers, each named after its id. */
void directory_add_phones(struct topology *t, const char *first, uint32_t count,
                          struct topology_phone where);
void directory_add_gateway(struct topology *t, struct topology_gateway gateway);
/* A route point without a name is named after its number. */
void directory_add_dialled(struct topology *t, struct topology_dialled dialled);
void directory_add_skill(struct topology *t, struct topology_skill skill);
void directory_add_agent(struct topology *t, struct topology_agent agent);
/* `count` agents with consecutive ids on consecutive phones. With `spread` they take the skill
 * groups in turn. */
void directory_add_agents(struct topology *t, struct topology_agent first, uint32_t count,
                          bool spread);
/* The number of the place with this name, whatever its case; it is added if it is new. */
uint16_t directory_place(struct topology *t, const char *name);
/* The same without adding it; 0: there is no such place. */
uint16_t directory_find_place(const struct topology *t, const char *name);
void directory_add_link(struct topology *t, struct topology_link link);

/* Search the indexes; id 0 if there is no such device. The case of a name does not matter. */
struct device_id directory_numbered(const struct topology *t, const char *number);
struct device_id directory_named(const struct topology *t, const char *name);
/* The row of an agent; NULL if there is none. */
const struct topology_agent *directory_agent(const struct topology *t, struct agent_id id);

/* Copy a topology, with tables of its own. */
void directory_copy(const struct topology *from, struct topology *ret);
/* Release the tables, which leaves them empty. */
void directory_deinit(struct topology *t);

/* The name that a phone has if the file gives none: SEP000000000001. */
void directory_serial_name(uint32_t serial, char ret[NAME_LEN]);
/* The same for a route point: RP80001. */
void directory_point_name(const char *number, char ret[NAME_LEN]);

/* How many phones, from `first` on, can be written as one range of at most `most`: they have the
 * same group, fleet and place, and consecutive numbers and names. */
uint32_t directory_phone_range(const struct topology *t, struct device_id first, uint32_t most);

#endif
