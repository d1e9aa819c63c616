/* redesign: the small changes to a site that make up a remedy. Each change records the lines of the
 * file that it affects, and a sentence that describes it. */
#ifndef CLUSTER_STUDY_IMPACT_REDESIGN_H
#define CLUSTER_STUDY_IMPACT_REDESIGN_H

#include "node/base/design.h"
#include "node/base/group_set.h"

#define REDESIGN_TEXT_LEN     (16 * NAME_LEN) /* four sentences with three names each */
#define REDESIGN_ENLARGED_MAX 4

struct redesign {
    struct topology *site;
    char text[REDESIGN_TEXT_LEN]; /* "Wire pgb to sub1."; empty: a limit prevented the change */
    uint64_t procs;               /* the new or changed processes */
    struct group_set groups;      /* the changed groups */
    const struct topology_gateway *gateway; /* the new or changed gateway; NULL: none */
    uint32_t first_link, links_n;           /* the new links */
    uint32_t enlarged[REDESIGN_ENLARGED_MAX], enlarged_n; /* the gateways with more channels */
    bool login;
    bool has_guess; /* `text` ends with changes that rest on a guess */
};

/* Give a lone PG side or controller side its partner. */
void redesign_partner(struct redesign *r, struct proc_id side);
/* Give a group a backup, if possible in another place. With `apart`, move it there if need be,
 * and link the group's branches to that place. */
void redesign_backup(struct redesign *r, uint32_t group, bool apart);
/* Put a server into another place. */
void redesign_move(struct redesign *r, struct proc_id server);
/* Choose CTI Managers for a PG pair so that no loss of one node or place disables both sides. */
void redesign_wiring(struct redesign *r, uint64_t sides);
/* Give a site whose gateways all stand in one place a gateway in another. */
void redesign_gateway(struct redesign *r);
/* Give a site with one gateway, or with one CVP server behind all gateways, a second one. */
void redesign_second_gateway(struct redesign *r);
void redesign_second_cvp(struct redesign *r);
/* Enlarge gateways until every single loss leaves enough channels for the traffic. */
void redesign_channels(struct redesign *r);
/* Add a link beside r->site->links[link]. */
void redesign_second_link(struct redesign *r, uint32_t link);
/* Change the members of groups so that no single loss brings the node more phones than its
 * capacity. No other node gets too many, and no group becomes easier to lose. If that is not
 * possible, nothing changes. */
void redesign_relieve(struct redesign *r, struct proc_id node);
void redesign_login(struct redesign *r);
void redesign_capacity(struct redesign *r, struct proc_id node, uint32_t phones);
/* The changed lines of the site's file, as YAML; the caller frees them. */
char *redesign_lines(const struct redesign *r);

#endif
