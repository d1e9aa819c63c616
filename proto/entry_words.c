#include "proto/entry_words.h"

#include <stdio.h>
#include <string.h>

#define DEVICES_LEN (ENTRY_WORDS_LEN / 2)

/* Stored runs have these words, and entry_words_read needs them. */
#define REGISTER_AT " register at "
#define CALLS_TO    "calls to "
#define GO_TO       " go to "
#define FORWARD_OF  "the forward of "
#define IS_DELETED  " is deleted"

bool entry_words_together(const struct msg_op_log_row *a, const struct msg_op_log_row *b)
{
    return a->index == b->index && a->of > 0 && a->command == b->command &&
           a->origin.v == b->origin.v && a->node.v == b->node.v && device_id_some(a->device) &&
           device_id_some(b->device);
}

/* "SEP000000000001, SEP000000000002 and 254 more" */
static void name_devices(const struct topology *t, const struct msg_op_log_row *rows,
                         uint32_t named, uint32_t n, char ret[DEVICES_LEN])
{
    ret[0] = '\0';
    for (uint32_t i = 0; i < named; i++) {
        struct device_info device;
        const size_t used = strlen(ret);
        const bool known = topology_device(t, rows[i].device, &device);
        snprintf(ret + used, DEVICES_LEN - used, "%s%s", i > 0 ? ", " : "",
                 known ? device.name : "?");
    }

    if (named < n) {
        const size_t used = strlen(ret);
        snprintf(ret + used, DEVICES_LEN - used, " and %u more", n - named);
    }
}

static void describe_forward(const struct msg_op_log_row *r, char ret[ENTRY_WORDS_LEN])
{
    if (r->text[0] == '\0') {
        snprintf(ret, ENTRY_WORDS_LEN, FORWARD_OF "%s" IS_DELETED, r->number);
    } else {
        snprintf(ret, ENTRY_WORDS_LEN, CALLS_TO "%s" GO_TO "%s", r->number, r->text);
    }
}

static void describe_setting(const struct msg_op_log_row *r, char ret[ENTRY_WORDS_LEN])
{
    const int name_length = (int)strcspn(r->text, "=");
    if (strcmp(r->text + name_length, "=") == 0) {
        snprintf(ret, ENTRY_WORDS_LEN, "configuration: %.*s" IS_DELETED, name_length, r->text);
    } else {
        snprintf(ret, ENTRY_WORDS_LEN, "configuration: %s", r->text);
    }
}

void entry_words_describe(const struct topology *t, const struct msg_op_log_row *rows,
                          uint32_t named, uint32_t n, char ret[ENTRY_WORDS_LEN])
{
    const struct msg_op_log_row *r = &rows[0];
    const char *node = topology_name(t, r->node);
    char devices[DEVICES_LEN];
    name_devices(t, rows, named, n, devices);

    switch ((enum command)r->command) {
    case COMMAND_REGISTER:
        snprintf(ret, ENTRY_WORDS_LEN, "%u" REGISTER_AT "%s: %s", n, node, devices);
        return;
    case COMMAND_RESTORE:
        snprintf(ret, ENTRY_WORDS_LEN, "%u kept by the island of %s: %s", n, node, devices);
        return;
    case COMMAND_UNREGISTER:
        snprintf(ret, ENTRY_WORDS_LEN, "%u leave: %s", n, devices);
        return;
    case COMMAND_RELEASE:
        snprintf(ret, ENTRY_WORDS_LEN, "%u given back: %s", n, devices);
        return;
    case COMMAND_IN_CALL:
        snprintf(ret, ENTRY_WORDS_LEN, "%u in a call that goes on: %s", n, devices);
        return;
    case COMMAND_ROUTE_POINT_OPEN:
        snprintf(ret, ENTRY_WORDS_LEN, "%u opened at %s: %s", n, node, devices);
        return;
    case COMMAND_SERVICE_UP:
    case COMMAND_SERVICE_DOWN:
        snprintf(ret, ENTRY_WORDS_LEN, "the %s of %s is %s",
                 service_meaning((enum service)r->service), node,
                 r->command == COMMAND_SERVICE_UP ? "up" : "down");
        return;
    case COMMAND_NODE_DOWN:
        snprintf(ret, ENTRY_WORDS_LEN, "%s is considered dead", node);
        return;
    case COMMAND_FORWARD:
        describe_forward(r, ret);
        return;
    case COMMAND_CONFIG:
        describe_setting(r, ret);
        return;
    case COMMAND_NONE:
    case COMMAND_COUNT:
        break;
    }
    snprintf(ret, ENTRY_WORDS_LEN, "%s", "");
}

/* If `text` begins with `label`, copy the word after that. */
static void read_field(const char *text, const char *label, char *ret, size_t size)
{
    if (strncmp(text, label, strlen(label)) == 0) {
        const char *word = text + strlen(label);
        snprintf(ret, size, "%.*s", (int)strcspn(word, ":,"), word);
    }
}

struct entry_words_fields entry_words_read(const char *words)
{
    struct entry_words_fields fields = {.node = ""};
    if (strncmp(words, CALLS_TO, strlen(CALLS_TO)) == 0) {
        const char *number = words + strlen(CALLS_TO);
        snprintf(fields.number, sizeof fields.number, "%.*s", (int)strcspn(number, " "), number);
        read_field(number + strcspn(number, " "), GO_TO, fields.forward, sizeof fields.forward);
    } else if (strncmp(words, FORWARD_OF, strlen(FORWARD_OF)) == 0) {
        const char *number = words + strlen(FORWARD_OF);
        snprintf(fields.number, sizeof fields.number, "%.*s", (int)strcspn(number, " "), number);
        snprintf(fields.forward, sizeof fields.forward, "off");
    } else {
        const char *after_count = words + strspn(words, "0123456789");
        read_field(after_count, REGISTER_AT, fields.node, sizeof fields.node);
    }
    return fields;
}
