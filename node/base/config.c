#include "node/base/config.h"

#include <string.h>

static const char *fallback_complaint(const char *value)
{
    for (enum fallback f = 0; f < FALLBACK_COUNT; f++) {
        if (strcmp(value, fallback_text(f)) == 0) {
            return NULL;
        }
    }

    if (value[0] == '\0') {
        return NULL;
    }
    return "fallback is graceful, auto or manual; an empty value restores the topology's setting";
}

static const char *recovery_complaint(const struct topology *t, const char *number,
                                      const char *value)
{
    struct device_info info;
    if (!topology_device_place(t, topology_number(t, number), &info) ||
        info.kind != DEVICE_KIND_ROUTE_POINT) {
        return "only a dialled number has a recovery number";
    }

    if (value[0] != '\0' && !device_id_some(topology_number(t, value))) {
        return "no device has the number that calls are to go to";
    }
    return NULL;
}

/* The rest of `key` after `prefix`; NULL if it has another prefix, or if nothing follows. */
static const char *after_prefix(const char *key, const char *prefix)
{
    size_t n = strlen(prefix);
    return strncmp(key, prefix, n) == 0 && key[n] != '\0' ? key + n : NULL;
}

const char *config_problem(const struct topology *t, const char *text)
{
    char key[CONFIG_KEY_LEN] = "";
    size_t length = strcspn(text, "=");
    if (text[length] == '\0' || length >= sizeof key) {
        return "it is not NAME=VALUE, or the name is too long";
    }

    memcpy(key, text, length);
    const char *value = text + length + 1;

    const char *number = after_prefix(key, "recovery.");
    if (number != NULL) {
        return recovery_complaint(t, number, value);
    }
    if (strcmp(key, "fallback") == 0) {
        return fallback_complaint(value);
    }
    if (strcmp(key, "control") == 0 || strcmp(key, "login") == 0) {
        return "this policy is chosen in the topology file, before the cluster starts";
    }
    if (after_prefix(key, "note.") != NULL) {
        return NULL;
    }
    return "nothing in the cluster reads configuration of that name";
}

const char *config_fallback(const struct event *e)
{
    static const char prefix[] = "fallback=";
    const bool sets = e->kind == EVENT_CONFIG_WRITTEN || e->kind == EVENT_CONFIG_LOADED;
    return sets && strncmp(e->text, prefix, strlen(prefix)) == 0 ? e->text + strlen(prefix) : NULL;
}

enum fallback config_policy(const struct topology *t, const char *value_or_null)
{
    for (enum fallback f = 0; value_or_null != NULL && f < FALLBACK_COUNT; f++) {
        if (strcmp(value_or_null, fallback_text(f)) == 0) {
            return f;
        }
    }
    return t->policies.fallback;
}
