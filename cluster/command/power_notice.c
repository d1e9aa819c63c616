#include "cluster/command/power_notice.h"

#include "cluster/lab/host/address/address.h"
#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/machine/knock.h"
#include "node/base/design.h"
#include "node/base/proc_set.h"

/* The command for each process, by its name. The caller frees it. */
static json_t *hints_of(const struct cluster *c)
{
    struct settings page;
    if (!backend_of(c)->away || !address_of(c, &page)) {
        return json_object();
    }
    return settings_power_hints(&page);
}

/* Processes share a machine if one command switches them on. */
static bool has_phones(const struct topology *t, const json_t *hints, const char *name)
{
    PROC_SET_EACH (id, design_kind(t, PROC_FLEET)) {
        if (json_equal(json_object_get(hints, name),
                       json_object_get(hints, topology_name(t, id)))) {
            return true;
        }
    }
    return false;
}

static void warn(const struct cluster *c, const json_t *hints, const char *name)
{
    const bool phones = has_phones(&c->topology, hints, name);
    const bool here = knock_is_here(c, topology_proc_named(&c->topology, name));

    if (here) {
        outcome_progress("warning: %sthe live page and this command go with the machine of %s",
                         phones ? "the phones, " : "", name);
    } else if (phones) {
        outcome_progress("warning: the phones go with the machine of %s", name);
    }
}

void power_notice_print(const struct cluster *c, const struct fault *faults, uint32_t n)
{
    json_t *hints = hints_of(c);
    for (const struct fault *f = faults; f < faults + n && backend_of(c)->away; f++) {
        if (f->kind != FAULT_POWER) {
            continue;
        }

        warn(c, hints, f->target);
        const char *command = json_string_value(json_object_get(hints, f->target));
        if (command != NULL) {
            outcome_progress("to switch %s on again:  %s", f->target, command);
        }
    }
    json_decref(hints);
}

bool power_notice_has_undo(const struct cluster *c, const struct fault *faults, uint32_t n)
{
    json_t *hints = hints_of(c);
    bool all = true;
    for (const struct fault *f = faults; f < faults + n; f++) {
        all = all && f->kind == FAULT_POWER && json_object_get(hints, f->target) != NULL;
    }

    json_decref(hints);
    return all;
}

void power_notice_undo(const struct cluster *c, const struct fault *f, char ret[FAULTS_TEXT_LEN])
{
    json_t *hints = hints_of(c);
    const char *command = json_string_value(json_object_get(hints, f->target));
    if (f->kind == FAULT_POWER && command != NULL) {
        snprintf(ret, FAULTS_TEXT_LEN, "%s", command);
    } else {
        faults_undo(f, ret);
    }
    json_decref(hints);
}
