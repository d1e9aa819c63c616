#include "cluster/judge/recording/event_choice.h"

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

bool event_choice_is_all(const struct event_choice *c)
{
    return c->kinds == NULL && !proc_id_some(c->proc) && !device_id_some(c->device);
}
