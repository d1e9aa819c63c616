/* The part of break.h that breaks nothing: which faults are possible, and how each is described. */
#include "cluster/lab/breaking/break.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/backend/privileges.h"
#include "cluster/lab/host/backend/script.h"
#include "node/base/ingress.h"

#include <stdio.h>
#include <unistd.h>

int break_possible(const struct cluster *c, enum service service, enum fault_kind how)
{
    if (service != SERVICE_NONE && fault_of_service(how) == FAULT_NONE) {
        return outcome_error(OUTCOME_USAGE, "leave --service out",
                             "--how %s breaks a whole process, not a single service",
                             fault_word(how));
    }

    const enum fault_place place = fault_row(how)->place;
    char problem[FAULTS_TEXT_LEN];
    if (place == FAULT_PLACE_DISKS && !c->disks) {
        snprintf(problem, sizeof problem,
                 "%s needs a disk of its own, and this cluster was started without --disks",
                 fault_word(how));
        return privileges_advise_restart(c, PRIVILEGES_DISKS, OUTCOME_CONFIG, problem);
    }
    if (place == FAULT_PLACE_ROOT && !backend_of(c)->away && geteuid() != 0) {
        snprintf(problem, sizeof problem, "%s needs a control group", fault_word(how));
        return privileges_advise_restart(c, PRIVILEGES_CGROUPS, OUTCOME_PRIVILEGES, problem);
    }

    if (place == FAULT_PLACE_CUTS) {
        char what[NAME_LEN];
        snprintf(what, sizeof what, "%s%s", fault_has_parts(how) ? "" : "--how ", fault_word(how));
        TRY(backend_cuts(c, how, what));
    }
    if (how == FAULT_POWER && backend_of(c)->can_power != NULL) {
        return backend_of(c)->can_power(c);
    }
    return OUTCOME_DONE;
}

const char *break_lacks(const struct topology_proc *p, enum service service, enum fault_kind how)
{
    if (service == SERVICE_CALLMANAGER && !p->callmanager) {
        return "runs no callmanager";
    }
    if (service == SERVICE_CTIMANAGER && !p->ctimanager) {
        return "runs no ctimanager";
    }
    if (fault_needs_node(how) && p->kind != PROC_NODE) {
        return "is not a node, and has no Raft log";
    }
    if (fault_row(how)->target == FAULT_TARGET_DISK && !script_has_disk(p)) {
        return "keeps nothing on a disk";
    }
    return NULL;
}

struct fault break_process(const struct cluster *c, struct proc_id target, enum service service,
                           enum fault_kind how)
{
    struct fault f = {.kind = service != SERVICE_NONE ? fault_of_service(how) : how,
                      .service = service};
    snprintf(f.target, sizeof f.target, "%s", topology_name(&c->topology, target));
    return f;
}

struct fault break_entry(const struct cluster *c, const char *name)
{
    const struct topology_gateway *g = ingress_find(&c->topology, name);
    ASSERT(g != NULL);

    struct fault f = break_process(c, g->fleet, SERVICE_NONE, FAULT_ENTRY);
    snprintf(f.entry, sizeof f.entry, "%s", name);
    return f;
}

struct fault break_network(const struct cut *cut)
{
    return (struct fault){.kind = cut_kind(cut), .cut = *cut};
}
