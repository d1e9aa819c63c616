/* The bytes in these tests are written out from the tables of Cisco's guide, not by the encoder. */
#include "node/edge/ged188/ged188.h"
#include "tests/unit/support/manual.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct bytes {
    uint8_t at[GED188_MESSAGE_MAX + 1];
    size_t length;
};

/* Pairs of hex digits; blanks set the fields apart. */
static struct bytes hex(const char *text)
{
    struct bytes b = {0};
    while (*text != '\0') {
        if (*text == ' ') {
            text++;
            continue;
        }

        const char pair[] = {text[0], text[1], '\0'};
        b.at[b.length++] = (uint8_t)strtoul(pair, NULL, 16);
        text += 2;
    }
    return b;
}

/* The message is written as these bytes, and they are read as a message that is written the
 * same. */
static void expect_bytes(const struct ged188_message *m, uint32_t version, const char *text)
{
    const struct bytes want = hex(text);
    uint8_t got[GED188_MESSAGE_MAX];
    assert_int_equal(ged188_encode(m, version, got), want.length);
    assert_memory_equal(got, want.at, want.length);

    struct ged188_message read;
    assert_int_equal(ged188_decode(want.at, want.length, version, &read), GED188_E_NO_ERROR);
    assert_int_equal(ged188_encode(&read, version, got), want.length);
    assert_memory_equal(got, want.at, want.length);
}

static enum ged188_status decode(const char *text, uint32_t version, struct ged188_message *ret)
{
    const struct bytes b = hex(text);
    return ged188_decode(b.at, b.length, version, ret);
}

/* From IdleTimeout to Reserved3. */
#define OPEN_REST \
    " 00000014 ffffffff 00000010 00000005 000003ff 00000000 00000000 00000000 00000000 "

TEST(test_ged188__an_open_req_is_read_in_the_version_that_it_names)
{
    static const char *const requests[] = {
        "00000034 00000003 00000007 00000013" OPEN_REST "01 02 6100  02 02 7077",
        "00000038 00000003 00000007 00000014" OPEN_REST "0001 0002 6100  0002 0002 7077"};

    for (uint32_t i = 0; i < 2; i++) {
        struct ged188_message m;
        assert_int_equal(decode(requests[i], 0, &m), GED188_E_NO_ERROR);
        assert_int_equal(m.version_number, 19 + i);
        assert_int_equal(m.idle_timeout, 20);
        assert_int_equal(m.services_requested, GED188_SERVICE_ALL_EVENTS);
        assert_int_equal(m.call_msg_mask, 5);
        assert_string_equal(ged188_text(&m, GED188_TAG_CLIENT_ID), "a");
        assert_string_equal(ged188_text(&m, GED188_TAG_CLIENT_PASSWORD), "pw");
        assert_null(ged188_text(&m, GED188_TAG_AGENT_ID));
    }
}

TEST(test_ged188__open_conf_grows_in_versions_19_and_24)
{
    struct ged188_message m;
    ged188_init(&m, GED188_OPEN_CONF);
    m.invoke_id = 7;
    m.services_granted = 5;
    m.monitor_id = 2;
    m.controller_time = 0x01020304;
    m.peripheral_online = 1;
    m.agent_state = GED188_AGENT_LOGOUT;
    m.session_type = GED188_SESSION_STANDBY;
    ged188_add_text(&m, GED188_TAG_AGENT_ID, "12");

#define FIXED " 00000004 00000007 00000005 00000002 00000000 01020304 0001 0011 0001 "
    expect_bytes(&m, 18, "0000001f" FIXED "05 03 313200");
    expect_bytes(&m, 19, "00000023" FIXED "ffffffff 05 03 313200");
    expect_bytes(&m, 23, "00000025" FIXED "ffffffff 0005 0003 313200");
    expect_bytes(&m, 24, "00000027" FIXED "ffffffff 0002 0005 0003 313200");
#undef FIXED
}

TEST(test_ged188__an_agent_state_event_leaves_out_fields_of_later_versions)
{
    struct ged188_message m;
    ged188_init(&m, GED188_AGENT_STATE_EVENT);
    m.peripheral_id = 5000;
    m.skill_group_state = GED188_AGENT_TALKING;
    m.agent_state = GED188_AGENT_NOT_READY;
    m.event_reason_code = 0x0102;
    m.icm_agent_id = 9;
    ged188_add_number(&m, GED188_TAG_DIRECTION, 1);
    ged188_add_number(&m, GED188_TAG_MAX_BEYOND_TASK_LIMIT, 3);

#define FIXED                                                                                   \
    " 0000001e 00000000 00001388 00000000 0011 0004 00000000 ffffffff ffffffff 0000 0002 0102 " \
    " 00000001 00000000 0001 00000001 00000009 00000000 0000 "
    expect_bytes(&m, 15, "0000003a" FIXED);
    expect_bytes(&m, 16, "00000040" FIXED "f4 04 00000001");
    expect_bytes(&m, 21, "00000046" FIXED "ffffffff 00f4 0004 00000001");
    expect_bytes(&m, 25, "0000004e" FIXED "ffffffff 00f4 0004 00000001 010a 0004 00000003");
#undef FIXED
}

TEST(test_ged188__query_agent_state_conf_counts_its_skill_groups)
{
    struct ged188_message m;
    ged188_init(&m, GED188_QUERY_AGENT_STATE_CONF);
    m.invoke_id = 7;
    m.agent_state = GED188_AGENT_AVAILABLE;
    ged188_add_number(&m, GED188_TAG_SKILL_GROUP_NUMBER, 5101);

#define FIXED " 00000025 00000007 0003 0001 00000001 00000000 0001 00000001 ffffffff 00000000 "
    expect_bytes(&m, 18, "00000024" FIXED "3e 04 000013ed");
    expect_bytes(&m, 20, "0000002a" FIXED "ffffffff 003e 0004 000013ed");
#undef FIXED
}

TEST(test_ged188__set_agent_state_has_a_field_of_one_byte)
{
    struct ged188_message m;
    ged188_init(&m, GED188_SET_AGENT_STATE_REQ);
    m.invoke_id = 7;
    m.peripheral_id = 5000;
    m.agent_state = GED188_AGENT_NOT_READY;
    m.event_reason_code = 9;
    m.forced_flag = 1;
    m.agent_service_req = 2;
    ged188_add_text(&m, GED188_TAG_AGENT_INSTRUMENT, "1");

    expect_bytes(
        &m, 25,
        "0000001b 00000026 00000007 00001388 0002 0000 0000 0009 01 00000002 0006 0002 3100");
}

TEST(test_ged188__events_and_requests_order_a_connection_differently)
{
    struct ged188_message m;
    ged188_init(&m, GED188_END_CALL_EVENT);
    m.peripheral_id = 5000;
    m.connection_call_id = 0x0a0b0c0d;
    m.connection_device_id_type = GED188_CONNECTION_ID_DYNAMIC;
    ged188_add_text(&m, GED188_TAG_CONNECTION_DEVICE_ID, "1");
    expect_bytes(&m, 15, "00000014 00000018 00000000 00001388 0011 0001 0a0b0c0d 19 02 3100");

    m.type = GED188_ANSWER_CALL_REQ;
    expect_bytes(&m, 15, "00000012 0000002a 00000000 00001388 0a0b0c0d 0001 19 02 3100");
}

TEST(test_ged188__standby_active_event_exists_from_version_24)
{
    struct ged188_message m;
    uint8_t bytes[GED188_MESSAGE_MAX];
    ged188_init(&m, GED188_STANDBY_ACTIVE_EVENT);

    expect_bytes(&m, 24, "00000000 00000115");
    assert_int_equal(ged188_encode(&m, 23, bytes), 0);
}

TEST(test_ged188__each_malformed_message_gets_its_status)
{
#define SNAPSHOT " 00000054 00000007 00001388 ffff "
    static const struct {
        uint32_t status, version;
        const char *bytes;
    } cases[] = {
        {1, 0, "0000002c 00000003 00000007 0000000e" OPEN_REST},
        {1, 0, "0000002c 00000003 00000007 0000001a" OPEN_REST},
        {1, 0, "00000008 00000003 00000007 00000006"},
        {2, 25, "000030cd 00000005"},
        {3, 25, "0000000e" SNAPSHOT "0fff 0000"},
        {6, 25, "0000000a" SNAPSHOT},
        {12, 25, "00000004 00000083 00000007"},
        {23, 15,
         "0000001e 00000024 00000007 00001388 00000001 ffffffff 05 0c 313131313131313131313131"},
        {25, 25, "00000002 00000005 0000"},
        {25, 25, "00000010" SNAPSHOT "0006 0003 3100"},
        {25, 25, "0000000b" SNAPSHOT "00"},
        {26, 25, "00000010" SNAPSHOT "0008 0002 3100"},
        {39, 15, "00000019 00000026 00000007 00001388 0002 0000 0001 0000 00 00000000 06 02 3100"},
        {48, 25, "00000000 00001000"},
        {48, 23, "00000000 00000115"},
        {49, 15,
         "00000040 0000001e 00000000 00000000 00000000 0000 0000 00000000 00000000 00000000 "
         "0000 0000 0000 00000000 00000000 0000 00000000 00000000 00000000 0000 f4 04 00000001"}};
#undef SNAPSHOT

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct ged188_message m;
        assert_int_equal(decode(cases[i].bytes, cases[i].version, &m), cases[i].status);
        assert_int_equal(m.invoke_id, strstr(cases[i].bytes, " 00000007") != NULL ? 7 : 0);
    }
}

TEST(test_ged188__a_long_text_is_cut_to_its_field)
{
    struct ged188_message m;
    ged188_init(&m, GED188_OPEN_CONF);
    ged188_add_text(&m, GED188_TAG_AGENT_ID, "123456789012345");

    assert_string_equal(ged188_text(&m, GED188_TAG_AGENT_ID), "12345678901");
}

TEST(test_ged188__a_stream_gives_the_same_messages_however_it_is_cut)
{
    static struct ged188_reader reader;
    static const size_t lengths[] = {12, 8, 16,
                                     8}; /* of the last, which is oversized, the header */
    const struct bytes stream = hex("00000004 00000005 00000001  00000000 00000115  00000008 "
                                    "00000007 00000002 00000000  00010000 00000005");

    for (size_t step = 1; step <= stream.length; step++) {
        size_t n = 0, read = 0;
        for (size_t at = 0; at < stream.length; at += step) {
            struct ged188_span input = {stream.at + at,
                                        at + step < stream.length ? step : stream.length - at},
                               one;
            while (ged188_read(&reader, &input, &one)) {
                assert_in_range(n, 0, 3);
                assert_int_equal(one.length, lengths[n++]);
                assert_memory_equal(one.bytes, stream.at + read, one.length);
                read += one.length;
            }
        }
        assert_int_equal(n, 4);
    }
}

/* -- The reference page. -- */

static void put_since(FILE *f, uint32_t since)
{
    if (since > GED188_VERSION_MIN) {
        fprintf(f, " (from %u)", since);
    }
}

static void put_message(FILE *f, uint32_t type, const struct ged188_layout *layout)
{
    fprintf(f, "| %u | `%s`", type, ged188_layout_name(type));
    put_since(f, layout->since);
    if (layout->mask != 0) {
        fprintf(f, "<br>mask 0x%x", layout->mask);
    }

    fputs(" | ", f);
    for (const uint16_t *at = layout->fixed; *at != 0; at++) {
        const struct ged188_field_row *field = ged188_layout_field(*at);
        fprintf(f, "%s%s:%u", at > layout->fixed ? ", " : "", field->name, field->bytes);
        put_since(f, field->since);
    }

    fputs(" | ", f);
    for (const uint16_t *at = layout->floating; *at != 0; at++) {
        const char *bold = (*at & GED188_REQUIRED) != 0 ? "**" : "";
        fprintf(f, "%s%s%s%s", at > layout->floating ? ", " : "", bold,
                ged188_layout_tag(*at & ~GED188_REQUIRED)->name, bold);
    }
    fputs(" |\n", f);
}

static void put_messages(FILE *f)
{
    fputs("| type | message | fixed fields, with their bytes | floating fields "
          "|\n|---|---|---|---|\n",
          f);
    for (uint32_t type = 0; type <= GED188_TYPE_MAX; type++) {
        assert_int_equal(ged188_layout_of(type) != NULL, ged188_layout_name(type) != NULL);
        if (ged188_layout_of(type) != NULL) {
            put_message(f, type, ged188_layout_of(type));
        }
    }
}

static void put_tags(FILE *f)
{
    static const char *const kinds[] = {"text, up to", "number,", "any, up to"};

    fputs("| tag | field | bytes |\n|---|---|---|\n", f);
    for (uint32_t tag = 0; tag <= GED188_TAG_MAX; tag++) {
        const struct ged188_tag_row *row = ged188_layout_tag(tag);
        if (row != NULL) {
            fprintf(f, "| %u | %s", tag, row->name);
            put_since(f, row->since);
            fprintf(f, " | %s %u |\n", kinds[row->kind], row->bytes);
        }
    }
}

static void check_part(const char *name, void (*put)(FILE *f))
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = open_memstream(&text, &length);
    assert_non_null(f);

    put(f);
    assert_int_equal(fclose(f), 0);

    manual_check("docs/reference/protocol/ged188-messages.md", name, text);
    free(text);
}

TEST(test_ged188__the_reference_page_has_every_layout)
{
    check_part("messages", put_messages);
    check_part("tags", put_tags);
}
