#include "node/edge/ged188/ged188.h"

#include "node/base/err.h"
#include "node/base/minmax.h"

#include <string.h>

/* In a message, a floating field is its tag and its length in two bytes each, its bytes, and a
 * NUL. */
#define ITEM_HEAD 4

static_assert(GED188_FLOATING_MAX + 256 <= GED188_MESSAGE_MAX,
              "whatever a message holds can be sent");

static uint32_t get(const uint8_t *from, size_t bytes)
{
    uint32_t value = 0;
    for (size_t i = 0; i < bytes; i++) {
        value = value << 8 | from[i];
    }
    return value;
}

static uint8_t *put(uint8_t *to, size_t bytes, uint32_t value)
{
    for (size_t i = 0; i < bytes; i++) {
        to[i] = (uint8_t)(value >> 8 * (bytes - 1 - i));
    }
    return to + bytes;
}

static uint32_t field_get(const struct ged188_message *m, const struct ged188_field_row *field)
{
    uint32_t value = 0;
    memcpy(&value, (const char *)m + field->offset, sizeof value);
    return value;
}

static void field_set(struct ged188_message *m, const struct ged188_field_row *field,
                      uint32_t value)
{
    memcpy((char *)m + field->offset, &value, sizeof value);
}

/* The bytes of a floating field's tag, and of its length. */
static size_t width_in(uint32_t version)
{
    return version >= GED188_VERSION_WIDE ? 2 : 1;
}

/* Building and reading a message */

static void clear(struct ged188_message *m, uint32_t type)
{
    memset(m, 0, offsetof(struct ged188_message, floating));
    m->type = type;
}

void ged188_init(struct ged188_message *m, enum ged188_type type)
{
    const struct ged188_layout *layout = ged188_layout_of(type);
    ASSERT(layout != NULL);

    clear(m, type);
    for (const uint16_t *f = layout->fixed; *f != 0; f++) {
        field_set(m, ged188_layout_field(*f), ged188_layout_field(*f)->initial);
    }
}

/* Returns false if there is no room. */
static bool append(struct ged188_message *m, uint32_t tag, const void *bytes, size_t length)
{
    if (m->floating_length + ITEM_HEAD + length + 1 > GED188_FLOATING_MAX) {
        return false;
    }

    uint8_t *to = put(m->floating + m->floating_length, 2, tag);
    to = put(to, 2, (uint32_t)length);
    if (length > 0) {
        memcpy(to, bytes, length);
    }
    to[length] = '\0';

    m->floating_length += (uint32_t)(ITEM_HEAD + length + 1);
    return true;
}

static void add(struct ged188_message *m, enum ged188_tag tag, enum ged188_kind kind,
                const void *bytes, size_t length)
{
    ASSERT(ged188_layout_takes(ged188_layout_of(m->type), tag));
    ASSERT(ged188_layout_tag(tag)->kind == kind);

    const size_t room = ged188_layout_tag(tag)->bytes - (kind == GED188_KIND_TEXT ? 1u : 0u);
    const bool fits = append(m, tag, bytes, min(length, room));
    ASSERT(fits);
}

void ged188_add_text(struct ged188_message *m, enum ged188_tag tag, const char *text)
{
    add(m, tag, GED188_KIND_TEXT, text, strlen(text));
}

void ged188_add_number(struct ged188_message *m, enum ged188_tag tag, uint32_t number)
{
    uint8_t bytes[sizeof number];
    const size_t length = min((size_t)ged188_layout_tag(tag)->bytes, sizeof bytes);

    put(bytes, length, number);
    add(m, tag, GED188_KIND_NUMBER, bytes, length);
}

void ged188_add_bytes(struct ged188_message *m, enum ged188_tag tag, const void *bytes,
                      size_t length)
{
    add(m, tag, GED188_KIND_BYTES, bytes, length);
}

bool ged188_next(const struct ged188_message *m, uint32_t *at, struct ged188_item *ret)
{
    if (*at >= m->floating_length) {
        return false;
    }

    const uint8_t *from = m->floating + *at;
    *ret = (struct ged188_item){.tag = (enum ged188_tag)get(from, 2),
                                .length = get(from + 2, 2),
                                .bytes = (const char *)from + ITEM_HEAD};
    if (ged188_layout_tag(ret->tag)->kind == GED188_KIND_NUMBER) {
        ret->number = get(from + ITEM_HEAD, ret->length);
    }

    *at += ITEM_HEAD + ret->length + 1;
    return true;
}

bool ged188_find(const struct ged188_message *m, enum ged188_tag tag, struct ged188_item *ret)
{
    for (uint32_t at = 0; ged188_next(m, &at, ret);) {
        if (ret->tag == tag) {
            return true;
        }
    }
    return false;
}

const char *ged188_text(const struct ged188_message *m, enum ged188_tag tag)
{
    struct ged188_item item;
    return ged188_find(m, tag, &item) ? item.bytes : NULL;
}

static uint32_t count(const struct ged188_message *m, uint32_t tag)
{
    uint32_t n = 0;
    struct ged188_item item;
    for (uint32_t at = 0; ged188_next(m, &at, &item);) {
        n += item.tag == tag;
    }
    return n;
}

static bool has_required(const struct ged188_message *m, const struct ged188_layout *layout)
{
    for (const uint16_t *t = layout->floating; *t != 0; t++) {
        if ((*t & GED188_REQUIRED) != 0 && count(m, *t & ~GED188_REQUIRED) == 0) {
            return false;
        }
    }
    return true;
}

/* Encoding */

static uint8_t *put_fixed(uint8_t *to, const struct ged188_message *m,
                          const struct ged188_layout *layout, uint32_t version)
{
    for (const uint16_t *f = layout->fixed; *f != 0; f++) {
        const struct ged188_field_row *field = ged188_layout_field(*f);
        if (field->since > version) {
            continue;
        }

        const bool counts = field->counts != GED188_TAG_NONE;
        to = put(to, field->bytes, counts ? count(m, field->counts) : field_get(m, field));
    }
    return to;
}

static uint8_t *put_floating(uint8_t *to, const struct ged188_message *m, uint32_t version)
{
    struct ged188_item item;
    for (uint32_t at = 0; ged188_next(m, &at, &item);) {
        const struct ged188_tag_row *row = ged188_layout_tag(item.tag);
        if (row->since > version) {
            continue;
        }

        const uint32_t length = item.length + (row->kind == GED188_KIND_TEXT ? 1 : 0);
        to = put(to, width_in(version), item.tag);
        to = put(to, width_in(version), length);
        memcpy(to, item.bytes, length);
        to += length;
    }
    return to;
}

size_t ged188_encode(const struct ged188_message *m, uint32_t version,
                     uint8_t ret[GED188_MESSAGE_MAX])
{
    const struct ged188_layout *layout = ged188_layout_of(m->type);
    ASSERT(layout != NULL);
    ASSERT_SLOW(has_required(m, layout));

    /* A refusal goes out before a version is agreed. */
    version = max(version, (uint32_t)GED188_VERSION_MIN);
    if (layout->since > version) {
        return 0;
    }

    uint8_t *end = put_fixed(ret + GED188_HEADER_LEN, m, layout, version);
    end = put_floating(end, m, version);

    const size_t length = (size_t)(end - ret);
    put(put(ret, 4, (uint32_t)(length - GED188_HEADER_LEN)), 4, m->type);
    return length;
}

/* Decoding */

/* Returns NULL if fewer bytes are left. */
static const uint8_t *take(struct ged188_span *from, size_t length)
{
    if (from->length < length) {
        return NULL;
    }

    const uint8_t *taken = from->bytes;
    from->bytes += length;
    from->length -= length;
    return taken;
}

static enum ged188_status take_fixed(struct ged188_span *from, const struct ged188_layout *layout,
                                     uint32_t version, struct ged188_message *m)
{
    for (const uint16_t *f = layout->fixed; *f != 0; f++) {
        const struct ged188_field_row *field = ged188_layout_field(*f);
        if (field->since > version) {
            field_set(m, field, field->initial);
            continue;
        }

        const uint8_t *bytes = take(from, field->bytes);
        if (bytes == NULL) {
            return GED188_E_BAD_MESSAGE_FORMAT;
        }
        field_set(m, field, get(bytes, field->bytes));
    }
    return GED188_E_NO_ERROR;
}

/* The guide lets OPEN_REQ carry a UniqueInstanceID, but omits its tag. These are the two numbers
 * that its table skips among the tags of that time. */
static bool is_unpublished(uint32_t type, uint32_t tag)
{
    return type == GED188_OPEN_REQ && (tag == 301 || tag == 308);
}

static enum ged188_status keep_item(struct ged188_message *m, uint32_t tag, const uint8_t *bytes,
                                    size_t length)
{
    const struct ged188_tag_row *row = ged188_layout_tag(tag);
    if (length > row->bytes || (row->kind == GED188_KIND_NUMBER && length != row->bytes)) {
        return GED188_E_INVALID_FIELD_LENGTH;
    }

    /* A text that lacks its NUL is taken if the NUL would have fitted. */
    if (row->kind == GED188_KIND_TEXT) {
        const uint8_t *nul = memchr(bytes, '\0', length);
        if (nul != NULL) {
            length = (size_t)(nul - bytes);
        }
        if (length == row->bytes) {
            return GED188_E_INVALID_FIELD_LENGTH;
        }
    }

    return append(m, tag, bytes, length) ? GED188_E_NO_ERROR : GED188_E_TOO_MUCH_DATA;
}

static enum ged188_status take_item(struct ged188_span *from, const struct ged188_layout *layout,
                                    uint32_t version, struct ged188_message *m)
{
    const size_t width = width_in(version);
    const uint8_t *head = take(from, 2 * width);
    if (head == NULL) {
        return GED188_E_BAD_MESSAGE_FORMAT;
    }

    const uint32_t tag = get(head, width), length = get(head + width, width);
    const uint8_t *bytes = take(from, length);
    if (bytes == NULL) {
        return GED188_E_BAD_MESSAGE_FORMAT;
    }

    if (is_unpublished(m->type, tag)) {
        return GED188_E_NO_ERROR;
    }
    if (tag == GED188_TAG_NONE || tag > GED188_TAG_MAX) {
        return GED188_E_INVALID_FIELD_TAG;
    }
    if (!ged188_layout_takes(layout, tag)) {
        return GED188_E_INVALID_TAG_FOR_MSG_TYPE;
    }
    if (ged188_layout_tag(tag)->since > version) {
        return GED188_E_INVALID_TAG_FOR_VERSION;
    }
    return keep_item(m, tag, bytes, length);
}

static enum ged188_status miscounted(enum ged188_tag tag)
{
    switch ((int)tag) {
    case GED188_TAG_NAMED_VARIABLE:
        return GED188_E_INVALID_NUM_NAMED_VARIABLES;
    case GED188_TAG_NAMED_ARRAY:
        return GED188_E_INVALID_NUM_NAMED_ARRAYS;
    case GED188_TAG_PARTY_CALL_ID:
        return GED188_E_INVALID_NUM_PARTIES;
    case GED188_TAG_SKILL_GROUP_NUMBER:
        return GED188_E_INVALID_NUM_SKILL_GROUPS;
    default:
        return GED188_E_BAD_MESSAGE_FORMAT;
    }
}

static size_t named_bytes(const struct ged188_message *m)
{
    size_t bytes = 0;
    struct ged188_item item;
    for (uint32_t at = 0; ged188_next(m, &at, &item);) {
        if (item.tag == GED188_TAG_NAMED_VARIABLE || item.tag == GED188_TAG_NAMED_ARRAY) {
            bytes += item.length;
        }
    }
    return bytes;
}

static enum ged188_status check_whole(const struct ged188_message *m,
                                      const struct ged188_layout *layout)
{
    if (!has_required(m, layout)) {
        return GED188_E_REQUIRED_DATA_MISSING;
    }

    for (const uint16_t *f = layout->fixed; *f != 0; f++) {
        const struct ged188_field_row *field = ged188_layout_field(*f);
        if (field->counts != GED188_TAG_NONE && field_get(m, field) != count(m, field->counts)) {
            return miscounted(field->counts);
        }
    }

    return named_bytes(m) > GED188_NAMED_BYTES_MAX ? GED188_E_TOO_MUCH_DATA : GED188_E_NO_ERROR;
}

static enum ged188_status take_body(struct ged188_span body, const struct ged188_layout *layout,
                                    uint32_t version, struct ged188_message *m)
{
    enum ged188_status status = take_fixed(&body, layout, version, m);

    /* The version comes before all else: another one may have another layout. */
    if (m->type == GED188_OPEN_REQ && (status == GED188_E_NO_ERROR || m->version_number != 0)) {
        version = m->version_number;
        if (version < GED188_VERSION_MIN || version > GED188_VERSION_MAX) {
            return GED188_E_INVALID_VERSION;
        }
    }

    while (status == GED188_E_NO_ERROR && body.length > 0) {
        status = take_item(&body, layout, version, m);
    }
    return status == GED188_E_NO_ERROR ? check_whole(m, layout) : status;
}

enum ged188_status ged188_decode(const uint8_t *bytes, size_t length, uint32_t version,
                                 struct ged188_message *ret)
{
    clear(ret, length >= GED188_HEADER_LEN ? get(bytes + 4, 4) : 0);
    if (length < GED188_HEADER_LEN || length > GED188_MESSAGE_MAX ||
        get(bytes, 4) != length - GED188_HEADER_LEN) {
        return GED188_E_INVALID_MESSAGE_LENGTH;
    }

    const struct ged188_span body = {bytes + GED188_HEADER_LEN, length - GED188_HEADER_LEN};
    const struct ged188_layout *layout = ged188_layout_of(ret->type);
    version = max(version, (uint32_t)GED188_VERSION_MIN);
    if (layout != NULL && layout->since <= version) {
        return take_body(body, layout, version, ret);
    }

    /* Nearly every request begins with its InvokeID. */
    ret->invoke_id = body.length >= 4 ? get(body.bytes, 4) : 0;
    const bool ciscos = layout == NULL && ret->type >= 1 && ret->type <= GED188_TYPE_MAX;
    return ciscos ? GED188_E_FUNCTION_NOT_AVAILABLE : GED188_E_INVALID_MSG_TYPE_FOR_VERSION;
}

/* Framing */

/* How many bytes make up the message that begins with these, as far as they tell. */
static size_t length_of(const uint8_t *bytes, size_t known)
{
    if (known < GED188_HEADER_LEN || get(bytes, 4) > GED188_MESSAGE_MAX - GED188_HEADER_LEN) {
        return GED188_HEADER_LEN;
    }
    return GED188_HEADER_LEN + get(bytes, 4);
}

bool ged188_read(struct ged188_reader *reader, struct ged188_span *input, struct ged188_span *ret)
{
    if (reader->held == 0 && length_of(input->bytes, input->length) <= input->length) {
        ret->length = length_of(input->bytes, input->length);
        ret->bytes = take(input, ret->length);
        return true;
    }

    while (input->length > 0) {
        const size_t lacking = length_of(reader->bytes, reader->held) - reader->held;
        const size_t part = min(lacking, input->length);
        memcpy(reader->bytes + reader->held, take(input, part), part);
        reader->held += (uint32_t)part;

        if (reader->held == length_of(reader->bytes, reader->held)) {
            *ret = (struct ged188_span){reader->bytes, reader->held};
            reader->held = 0;
            return true;
        }
    }
    return false;
}

/* Words */

uint32_t ged188_agent_mask(uint32_t state)
{
    /* UNKNOWN has no bit, and HOLD takes its place. */
    if (state == GED188_AGENT_HOLD) {
        return 1u << GED188_AGENT_UNKNOWN;
    }
    return state < GED188_AGENT_UNKNOWN ? 1u << state : 0;
}

const char *ged188_status_name(uint32_t status)
{
    switch (status) {
#define X(name, number) \
    case number:        \
        return #name;
        GED188_STATUS_MAP(X)
#undef X
    default:
        return NULL;
    }
}
