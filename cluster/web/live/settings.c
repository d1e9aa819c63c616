#include "cluster/web/live/settings.h"

#include "cluster/judge/text/json_text.h"

#include <string.h>

#define BLANKS         " \t"
#define READ_TEXT(key) json_text_bytes(json_object_get(root, #key), ret->key, sizeof ret->key)

bool settings_read(const char *path, struct settings *ret)
{
    json_t *root = json_load_file(path, 0, NULL);
    *ret = (struct settings){.port = (int)json_integer_value(json_object_get(root, "port")),
                             .any_port = json_is_true(json_object_get(root, "any_port")),
                             .read_only = !json_is_false(json_object_get(root, "read_only")),
                             .cuts = json_is_true(json_object_get(root, "cuts")),
                             .power = json_is_true(json_object_get(root, "power")),
                             .machines = json_is_true(json_object_get(root, "machines")),
                             .began_us = json_integer_value(json_object_get(root, "began_us"))};

    READ_TEXT(address);
    READ_TEXT(published);
    READ_TEXT(power_hints);
    READ_TEXT(token);
    READ_TEXT(workdir);
    READ_TEXT(command);
    READ_TEXT(cluster);

    json_decref(root);
    return strlen(ret->token) == SETTINGS_TOKEN_LEN - 1;
}

char *settings_text(const struct settings *s)
{
    json_t *root = json_pack(
        "{s:s, s:i, s:b, s:s, s:b, s:b, s:o, s:o, s:o, s:I}", "address", s->address, "port",
        s->port, "any_port", s->any_port, "token", s->token, "read_only", s->read_only, "cuts",
        s->cuts, "workdir", json_text_of(s->workdir), "command", json_text_of(s->command),
        "cluster", json_text_of(s->cluster), "began_us", (json_int_t)s->began_us);
    json_object_update_new(root,
                           json_pack("{s:o, s:b, s:b, s:o}", "published",
                                     json_text_of(s->published), "power", s->power, "machines",
                                     s->machines, "power_hints", json_text_of(s->power_hints)));

    char *text = json_dumps(root, JSON_INDENT(1));
    ASSERT(text != NULL);
    json_decref(root);
    return text;
}

bool settings_is_loopback(const struct settings *s)
{
    return strncmp(s->address, "127.", 4) == 0;
}

json_t *settings_power_hints(const struct settings *s)
{
    char text[SETTINGS_HINTS_LEN];
    char *rest = NULL;
    json_t *hints = json_object();
    memcpy(text, s->power_hints, sizeof text);

    for (char *line = strtok_r(text, "\r\n", &rest); line != NULL;
         line = strtok_r(NULL, "\r\n", &rest)) {
        char *name = line + strspn(line, BLANKS);
        char *end = name + strcspn(name, BLANKS);
        const char *command = end + strspn(end, BLANKS);
        if (name[0] != '\0' && name[0] != '#') {
            json_object_setn_new_nocheck(hints, name, (size_t)(end - name), json_text_of(command));
        }
    }
    return hints;
}
