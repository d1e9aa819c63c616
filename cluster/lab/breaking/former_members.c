#include "cluster/lab/breaking/former_members.h"

#include "cluster/lab/host/workdir/retry_note.h"
#include "cluster/lab/operator/membership.h"
#include "node/base/proc_set.h"

#include <stdio.h>
#include <string.h>

#define KIND_LEN (NAME_LEN + 16)

static const char *kind_of(const struct cluster *c, struct proc_id node, char ret[KIND_LEN])
{
    snprintf(ret, KIND_LEN, "member-%s", topology_name(&c->topology, node));
    return ret;
}

/* `ret` is empty if the node has no note. */
static int read_note(const struct cluster *c, struct proc_id node, char ret[NAME_LEN])
{
    char kind[KIND_LEN];
    return retry_note_read(c, kind_of(c, node, kind), 0, ret, NAME_LEN);
}

int former_members_note(const struct cluster *c, struct proc_id node, enum membership was)
{
    char kind[KIND_LEN], earlier[NAME_LEN];
    TRY(read_note(c, node, earlier));
    if (earlier[0] != '\0') {
        return OUTCOME_DONE;
    }
    return retry_note_write(c, kind_of(c, node, kind), 0, membership_text(was));
}

void former_members_forget(const struct cluster *c, uint64_t nodes)
{
    char kind[KIND_LEN];
    PROC_SET_EACH (node, nodes) {
        retry_note_remove(c, kind_of(c, node, kind));
    }
}

/* Restore the node if its note says `was`. */
static int restore_as(struct operator_client *o, const struct cluster *c, struct proc_id node,
                      enum membership was)
{
    char noted[NAME_LEN];
    TRY(read_note(c, node, noted));
    if (strcmp(noted, membership_text(was)) != 0) {
        return OUTCOME_DONE;
    }

    /* Only the leader can tell whether the change has taken effect, so it is asked in any case. */
    const enum membership found = membership_of(o, c, node);
    TRY(membership_return(o, c, node, was));
    if (membership_of(o, c, node) != was) {
        return OUTCOME_DONE; /* a standby, until there is room for its vote */
    }

    former_members_forget(c, proc_set_of(node));
    if (found != was) {
        outcome_progress("%s is a %s again", topology_name(&c->topology, node), noted);
    }
    return OUTCOME_DONE;
}

int former_members_restore(struct operator_client *o, const struct cluster *c, uint64_t nodes)
{
    /* Voters return first, because the others may not leave while the cluster needs them. One
     * that finds all votes taken gets its own at the end. */
    static const enum membership order[] = {MEMBERSHIP_VOTER, MEMBERSHIP_STANDBY, MEMBERSHIP_SPARE,
                                            MEMBERSHIP_VOTER};

    int code = OUTCOME_DONE;
    for (size_t i = 0; i < sizeof order / sizeof order[0]; i++) {
        PROC_SET_EACH (node, nodes) {
            const int one = restore_as(o, c, node, order[i]);
            if (one != OUTCOME_DONE) {
                code = one;
                nodes &= ~proc_set_of(node); /* a second try would only repeat the error */
            }
        }
    }
    return code;
}
