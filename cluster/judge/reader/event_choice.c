#include "cluster/judge/reader/event_choice.h"

#include <string.h>

static bool has_kind(const struct event_choice *c, enum event_kind kind)
{
    for (const enum event_kind *k = c->kinds; *k != EVENT_NONE; k++) {
        if (*k == kind) {
            return true;
        }
    }
    return false;
}

bool event_choice_has(const struct event_choice *c, const struct event *e)
{
    if ((c->kinds == NULL || has_kind(c, e->kind)) &&
        (!proc_id_some(c->proc) || proc_id_eq(e->proc, c->proc)) &&
        (!device_id_some(c->device) || device_id_eq(e->device, c->device))) {
        return true;
    }

    for (size_t i = 0; i < c->calls_n; i++) {
        if (call_id_eq(e->call, c->calls[i])) {
            return true;
        }
    }
    return false;
}

static bool names_kind(const struct event_choice *c, const char *line)
{
    for (const enum event_kind *k = c->kinds; *k != EVENT_NONE; k++) {
        if (strstr(line, event_word(*k)) != NULL) {
            return true;
        }
    }
    return false;
}

/* Older lines give a phone's serial number without the zeros before it. */
static bool names_device(const struct topology *t, struct device_id device, const char *line)
{
    const char *name = topology_device_name(t, device);
    if (strncmp(name, "SEP", strlen("SEP")) == 0) {
        name += strlen("SEP");
        name += strspn(name, "0");
    }
    return strstr(line, name) != NULL;
}

bool event_choice_may_have(const struct event_choice *c, const struct topology *t, const char *line)
{
    if (strchr(line, '\\') != NULL) {
        return true; /* a name may be escaped */
    }
    if ((c->kinds == NULL || names_kind(c, line)) &&
        (!proc_id_some(c->proc) || strstr(line, topology_name(t, c->proc)) != NULL) &&
        (!device_id_some(c->device) || names_device(t, c->device, line))) {
        return true;
    }

    for (size_t i = 0; i < c->calls_n; i++) {
        char text[CALL_ID_DIGITS + 1];
        if (strstr(line, call_id_text(c->calls[i], text)) != NULL) {
            return true;
        }
    }
    return false;
}

bool event_choice_is_all(const struct event_choice *c)
{
    return c->kinds == NULL && !proc_id_some(c->proc) && !device_id_some(c->device);
}
