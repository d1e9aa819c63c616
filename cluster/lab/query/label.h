/* label: the short texts and defaults that tables, screens and JSON output share. */
#ifndef CLUSTER_LAB_QUERY_LABEL_H
#define CLUSTER_LAB_QUERY_LABEL_H

#include "node/base/topology.h"

#include <stddef.h>

/* `text`, or `otherwise` if it is NULL. */
static inline const char *label_or(const char *text, const char *otherwise)
{
    return text != NULL ? text : otherwise;
}

/* `text`, or `otherwise` if it is NULL or empty. */
static inline const char *label_filled_or(const char *text, const char *otherwise)
{
    return text != NULL && text[0] != '\0' ? text : otherwise;
}

/* The name of a process, or `otherwise` if `id` is none. */
static inline const char *label_proc_or(const struct topology *t, struct proc_id id,
                                        const char *otherwise)
{
    return proc_id_some(id) ? topology_name(t, id) : otherwise;
}

/* A phone's number; the name of a device that has no number. */
static inline const char *label_device(const struct device_info *device)
{
    return label_filled_or(device->number, device->name);
}

static inline const char *label_side(const struct topology_proc *p)
{
    return p->side == SIDE_A ? "A" : "B";
}

static inline const char *label_role(const struct topology_proc *node)
{
    return node->publisher ? "publisher" : "subscriber";
}

static inline const char *label_active(bool active)
{
    return active ? "active" : "standby";
}

static inline const char *label_up(bool up)
{
    return up ? "up" : "down";
}

static inline const char *label_yes(bool yes)
{
    return yes ? "yes" : "no";
}

#endif
