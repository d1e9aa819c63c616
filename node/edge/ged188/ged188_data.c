#include "node/edge/ged188/ged188_data.h"

#include "node/base/checksum.h"
#include "proto/codec.h"

#include <stdio.h>
#include <string.h>

/* In the OPC, a variable's name is its tag in two digits and its index in three, and then the name
 * of a named one. */
#define PREFIX    5
#define NAME_MOST 32 /* Cisco's limit */

/* A variable as a floating field. */
struct field {
    enum ged188_tag tag;
    unsigned index;
    size_t length;
    char bytes[1 + sizeof(struct call_variable)];
};

static bool is_named(enum ged188_tag tag)
{
    return tag == GED188_TAG_NAMED_VARIABLE || tag == GED188_TAG_NAMED_ARRAY;
}

static bool is_variable(enum ged188_tag tag)
{
    return (tag >= GED188_TAG_CALL_VARIABLE_1 && tag <= GED188_TAG_CALL_VARIABLE_10) ||
           tag == GED188_TAG_WRAPUP_DATA || is_named(tag);
}

static uint32_t hash_of(enum ged188_tag tag, const char *bytes, size_t length)
{
    return (uint32_t)checksum_bytes(checksum_number(CHECKSUM_BEGIN, tag), bytes, length);
}

/* A named field is an index if it is an array's, and then two texts with their NULs. */
static enum ged188_status variable_of(struct ged188_item item, struct call_variable *ret)
{
    const char *name = "", *value = item.bytes;
    unsigned char index = 0;

    if (is_named(item.tag)) {
        const char *end = item.bytes + item.length;
        name = item.bytes;
        if (item.tag == GED188_TAG_NAMED_ARRAY && item.length > 0) {
            index = (unsigned char)*name++;
        }

        value = name + strlen(name) + 1;
        if (name[0] == '\0' || value >= end || value + strlen(value) + 1 != end) {
            return GED188_E_INVALID_FIELD_LENGTH;
        }
    }

    if (strlen(name) > NAME_MOST || strlen(value) >= sizeof ret->value) {
        return GED188_E_INVALID_FIELD_LENGTH;
    }
    if (!codec_text_is_clean(name) || !codec_text_is_clean(value)) {
        return GED188_E_BAD_MESSAGE_FORMAT;
    }

    snprintf(ret->name, sizeof ret->name, "%02u%03u%.32s", (unsigned)item.tag % 100, index, name);
    snprintf(ret->value, sizeof ret->value, "%s", value);
    return GED188_E_NO_ERROR;
}

/* Returns false for a name that variable_of did not make. */
static bool field_of(const struct call_variable *v, struct field *ret)
{
    if (strspn(v->name, "0123456789") < PREFIX) {
        return false;
    }

    unsigned prefix = 0;
    for (size_t i = 0; i < PREFIX; i++) {
        prefix = prefix * 10 + (unsigned)(v->name[i] - '0');
    }
    *ret = (struct field){.tag = (enum ged188_tag)(prefix / 1000), .index = prefix % 1000};

    if (ret->tag == GED188_TAG_NAMED_ARRAY) {
        ret->bytes[ret->length++] = (char)ret->index;
    }
    if (is_named(ret->tag)) {
        const size_t name = strlen(v->name + PREFIX) + 1;
        memcpy(ret->bytes + ret->length, v->name + PREFIX, name);
        ret->length += name;
    }

    const size_t value = strlen(v->value) + (is_named(ret->tag) ? 1 : 0);
    memcpy(ret->bytes + ret->length, v->value, value);
    ret->length += value;
    return is_variable(ret->tag);
}

enum ged188_status ged188_data_read(const struct ged188_message *request, struct call_data *ret)
{
    struct ged188_item item;
    struct call_variable v;
    ret->text[0] = '\0';

    for (uint32_t at = 0; ged188_next(request, &at, &item);) {
        if (!is_variable(item.tag)) {
            continue;
        }

        const enum ged188_status status = variable_of(item, &v);
        if (status != GED188_E_NO_ERROR) {
            return status;
        }
        if (!call_data_set(ret, &v)) {
            return GED188_E_TOO_MUCH_DATA;
        }
    }
    return GED188_E_NO_ERROR;
}

/* Apply the changes. Returns whether a call, and one message, have room for the result. */
static bool merge(struct call_data *all, const struct call_data *changes)
{
    struct call_variable v;
    for (size_t at = 0; call_data_next(changes, &at, &v);) {
        if (!call_data_set(all, &v)) {
            return false;
        }
    }

    struct field f;
    size_t named = 0;
    for (size_t at = 0; call_data_next(all, &at, &v);) {
        named += field_of(&v, &f) && is_named(f.tag) ? f.length : 0;
    }
    return named <= GED188_NAMED_BYTES_MAX;
}

enum ged188_status ged188_data_inherit(const struct ged188_server *s, struct call_id call,
                                       struct call_data *data)
{
    const struct call_data *old = s->pg.variables(s->pg.context, call);
    struct call_data all = {""};
    struct call_variable v;
    struct field f;
    for (size_t at = 0; old != NULL && call_data_next(old, &at, &v);) {
        if (field_of(&v, &f) && !call_data_set(&all, &v)) {
            return GED188_E_TOO_MUCH_DATA;
        }
    }

    if (!merge(&all, data)) {
        return GED188_E_TOO_MUCH_DATA;
    }
    *data = all;
    return GED188_E_NO_ERROR;
}

static void trace_set(const struct ged188_server *s, struct call_id call,
                      const struct call_variable *v)
{
    struct field f;
    const bool known = field_of(v, &f);
    ASSERT(known);

    struct event e = {
        .kind = EVENT_CALL_VARIABLE, .call = call, .epoch = hash_of(f.tag, f.bytes, f.length)};
    const char *kind = ged188_layout_tag(f.tag)->name;
    if (f.tag == GED188_TAG_NAMED_ARRAY) {
        snprintf(e.text, sizeof e.text, "%s %s[%u]", kind, v->name + PREFIX, f.index);
    } else {
        snprintf(e.text, sizeof e.text, "%s%s%s", kind, is_named(f.tag) ? " " : "",
                 v->name + PREFIX);
    }
    world_trace(s->world, &e);
}

enum ged188_status ged188_data_store(struct ged188_server *s, struct call_id call,
                                     const struct call_data *changes)
{
    const struct call_data *old = s->pg.variables(s->pg.context, call);
    struct call_data all = old != NULL ? *old : (struct call_data){""};
    if (!merge(&all, changes)) {
        return GED188_E_TOO_MUCH_DATA;
    }

    /* Whatever makes the PG refuse one of them makes it refuse the first. */
    struct call_variable v;
    for (size_t at = 0; call_data_next(changes, &at, &v);) {
        const enum reason reason = s->pg.set(s->pg.context, call, &v);
        if (reason != REASON_NONE) {
            return reason == REASON_FULL ? GED188_E_TOO_MUCH_DATA : GED188_E_UNSPECIFIED_FAILURE;
        }
        trace_set(s, call, &v);
    }
    return GED188_E_NO_ERROR;
}

void ged188_data_add(const struct ged188_server *s, struct call_id call, struct ged188_message *m)
{
    if (!ged188_layout_takes(ged188_layout_of(m->type), GED188_TAG_CALL_VARIABLE_1)) {
        return;
    }

    const struct call_data *data = s->pg.variables(s->pg.context, call);
    struct call_variable v;
    struct field f;
    for (size_t at = 0; data != NULL && call_data_next(data, &at, &v);) {
        if (!field_of(&v, &f) || !ged188_layout_takes(ged188_layout_of(m->type), f.tag)) {
            continue;
        }

        if (is_named(f.tag)) {
            ged188_add_bytes(m, f.tag, f.bytes, f.length);
        } else {
            ged188_add_text(m, f.tag, f.bytes);
        }
    }
}

uint32_t ged188_data_digest(const struct ged188_message *m)
{
    struct ged188_item item;
    uint32_t digest = 0;
    for (uint32_t at = 0; ged188_next(m, &at, &item);) {
        digest += is_variable(item.tag) ? hash_of(item.tag, item.bytes, item.length) : 0;
    }
    return digest;
}
