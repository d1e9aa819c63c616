#include "proto/codec.h"

#include "node/base/rand.h"
#include "proto/controller.pb-c.h"
#include "proto/desktop.pb-c.h"
#include "proto/envelope.h"
#include "proto/flat.h"
#include "proto/frame.pb-c.h"
#include "proto/jtapi.pb-c.h"
#include "proto/mds.pb-c.h"
#include "proto/member.pb-c.h"
#include "proto/operator.pb-c.h"
#include "proto/private.pb-c.h"
#include "proto/sdl.pb-c.h"
#include "proto/station.pb-c.h"
#include "tests/unit/support/sample.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

#define GOLDEN          "tests/unit/golden/messages.txt"
#define GOLDEN_LINE_MAX 4096
#define MUTATIONS       100000
#define SEED            UINT64_C(20240501)

static uint8_t bytes[CODEC_ITEM_MAX * 2];
static uint8_t again[CODEC_ITEM_MAX * 2];
static struct msg msg;
static struct msg back;

static void hex(const uint8_t *b, size_t len, char *ret_text)
{
    for (size_t i = 0; i < len; i++) {
        snprintf(ret_text + 2 * i, 3, "%02x", b[i]);
    }
}

/* Read the next line of the golden file that is no comment. Returns false at the end. */
static bool golden_next(FILE *f, char ret_name[GOLDEN_LINE_MAX], char ret_hex[GOLDEN_LINE_MAX])
{
    char line[GOLDEN_LINE_MAX];
    while (fgets(line, sizeof line, f) != NULL) {
        if (line[0] != '#' && sscanf(line, "%4095s %4095s", ret_name, ret_hex) == 2) {
            return true;
        }
    }
    return false;
}

/* Find the newest hex bytes of message `name`. Returns false if it is not listed. */
static bool golden(const char *name, char ret_hex[GOLDEN_LINE_MAX])
{
    char listed[GOLDEN_LINE_MAX];
    char digits[GOLDEN_LINE_MAX];
    bool found = false;
    FILE *f = fopen(GOLDEN, "r");
    assert_non_null(f);

    while (golden_next(f, listed, digits)) {
        if (strcmp(listed, name) == 0) {
            memcpy(ret_hex, digits, strlen(digits) + 1);
            found = true;
        }
    }

    fclose(f);
    return found;
}

/* A kind that has gained fields has several lines. The older ones must still mean the same. */
TEST(test_codec__every_golden_line_is_read_and_written_unchanged)
{
    char name[GOLDEN_LINE_MAX];
    char want[GOLDEN_LINE_MAX];
    char got[GOLDEN_LINE_MAX];
    FILE *f = fopen(GOLDEN, "r");
    assert_non_null(f);

    while (golden_next(f, name, want)) {
        size_t len = strlen(want) / 2;
        for (size_t i = 0; i < len; i++) {
            const char pair[] = {want[2 * i], want[2 * i + 1], '\0'};
            bytes[i] = (uint8_t)strtoul(pair, NULL, 16);
        }

        assert_int_equal(codec_unpack_message(bytes, len, &msg), ERR_OK);
        assert_string_equal(msg_name(msg.kind), name);
        assert_int_equal(codec_pack_message(&msg, bytes, sizeof bytes, &len), ERR_OK);
        hex(bytes, len, got);
        assert_string_equal(got, want);
    }
    fclose(f);
}

TEST(test_codec__every_kind_has_its_golden_bytes)
{
    unsigned wrong = 0;
    for (unsigned kind = MSG_NONE + 1; kind < MSG_COUNT; kind++) {
        char want[GOLDEN_LINE_MAX] = "";
        char got[GOLDEN_LINE_MAX];
        size_t len = 0;
        sample_msg((enum msg_kind)kind, &msg);
        assert_int_equal(codec_pack_message(&msg, bytes, sizeof bytes, &len), ERR_OK);
        hex(bytes, len, got);

        if (!golden(msg_name(msg.kind), want) || strcmp(want, got) != 0) {
            wrong++;
            print_message("%s %s\n", msg_name(msg.kind), got);
        }
    }

    if (wrong != 0) {
        fail_msg("%u kinds have other bytes than in " GOLDEN ", or none. Old lines must not change;"
                 " for a new kind or field, append the line that is printed above.",
                 wrong);
    }
}

TEST(test_codec__every_kind_survives_a_round_trip)
{
    for (unsigned kind = MSG_NONE + 1; kind < MSG_COUNT; kind++) {
        size_t len = 0;
        size_t len2 = 0;
        sample_msg((enum msg_kind)kind, &msg);
        memset(&back, 0, sizeof back);

        assert_int_equal(codec_pack_message(&msg, bytes, sizeof bytes, &len), ERR_OK);
        assert_int_equal(codec_unpack_message(bytes, len, &back), ERR_OK);
        assert_memory_equal(&msg, &back, sizeof msg);

        assert_int_equal(codec_pack_message(&back, again, sizeof again, &len2), ERR_OK);
        assert_int_equal(len, len2);
        assert_memory_equal(bytes, again, len);
    }
}

TEST(test_codec__a_kind_is_accepted_only_on_its_links)
{
    for (unsigned kind = MSG_NONE + 1; kind < MSG_COUNT; kind++) {
        size_t len = 0;
        sample_msg((enum msg_kind)kind, &msg);
        assert_int_equal(codec_pack_message(&msg, bytes, sizeof bytes, &len), ERR_OK);
        for (unsigned link = 0; link < LINK_COUNT; link++) {
            enum err want = msg_allowed(msg.kind, (enum link)link) ? ERR_OK : ERR_REFUSED;
            assert_int_equal(codec_unpack((enum link)link, false, bytes, len, &back), want);
        }
    }
}

TEST(test_codec__the_largest_message_fits)
{
    sample_msg(MSG_PROPOSE, &msg);
    msg.propose.commands_n = MAX_command;
    for (uint32_t i = 0; i < MAX_command; i++) {
        struct msg_command *c = &msg.propose.commands[i];
        *c = (struct msg_command){.kind = COMMAND_COUNT - 1,
                                  .device = {UINT32_MAX},
                                  .node = {UINT16_MAX},
                                  .service = SERVICE_COUNT - 1,
                                  .incarnation = {UINT64_MAX},
                                  .counter = UINT64_MAX,
                                  .epoch = UINT32_MAX,
                                  .call = {UINT64_MAX}};
        memset(c->number, '9', sizeof c->number - 1);
        memset(c->text, 'x', sizeof c->text - 1);
    }

    size_t len = 0;
    assert_int_equal(codec_pack(&msg, bytes, sizeof bytes, &len), ERR_OK);
    assert_true(len < CODEC_ITEM_MAX);

    assert_int_equal(codec_pack_message(&msg, bytes, sizeof bytes, &len), ERR_OK);
    assert_int_equal(codec_unpack_message(bytes, len, &back), ERR_OK);
    assert_int_equal(back.propose.commands_n, MAX_command);
    assert_string_equal(back.propose.commands[MAX_command - 1].text, msg.propose.commands[0].text);
}

TEST(test_codec__a_buffer_that_is_too_small_gives_err_full)
{
    size_t len = 0;
    sample_msg(MSG_STATION_CALL, &msg);
    assert_int_equal(codec_pack(&msg, bytes, sizeof bytes, &len), ERR_OK);

    for (size_t cap = 0; cap < len; cap++) {
        size_t unused = 0;
        assert_int_equal(codec_pack(&msg, again, cap, &unused), ERR_FULL);
    }
}

/* An item with the given kind and body. */
static size_t item(uint32_t kind, const uint8_t *body, size_t len, uint8_t *ret_bytes)
{
    Rehome__Item it;
    rehome__item__init(&it);
    it.kind = kind;
    it.body.len = len;
    it.body.data = malloc(len + 1);
    assert_non_null(it.body.data);
    if (len > 0) {
        memcpy(it.body.data, body, len);
    }

    size_t total = rehome__item__pack(&it, ret_bytes);
    free(it.body.data);
    return total;
}

TEST(test_codec__unknown_kinds_give_err_unknown)
{
    const uint32_t kinds[] = {0, MSG_COUNT, MSG_COUNT + 1, UINT32_MAX};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        size_t len = item(kinds[i], NULL, 0, bytes);
        assert_int_equal(codec_unpack_message(bytes, len, &back), ERR_UNKNOWN);
    }
}

TEST(test_codec__unknown_fields_are_refused)
{
    const uint8_t body[] = {0xf8, 0x06, 0x01}; /* field 111 */
    size_t len = item(MSG_STATION_KEEPALIVE, body, sizeof body, bytes);
    assert_int_equal(codec_unpack_message(bytes, len, &back), ERR_UNKNOWN);

    const uint8_t inner[] = {0x0a, 0x03, 0xf8, 0x06, 0x01}; /* the same inside the event */
    len = item(MSG_SDL_EVENT, inner, sizeof inner, bytes);
    assert_int_equal(codec_unpack_message(bytes, len, &back), ERR_UNKNOWN);
}

/* Unknown fields from the next version are skipped in a body, in a nested part and in the item
 * itself. The known fields keep their values. */
TEST(test_codec__fields_of_the_next_version_are_skipped)
{
    const uint8_t body[] = {0x08, 0x2a, 0xf8, 0x06, 0x01}; /* field 111 */
    size_t len = item(MSG_STATION_KEEPALIVE, body, sizeof body, bytes);
    assert_int_equal(codec_unpack(LINK_STATION, false, bytes, len, &back), ERR_UNKNOWN);
    assert_int_equal(codec_unpack(LINK_STATION, true, bytes, len, &back), ERR_OK);
    assert_int_equal(back.kind, MSG_STATION_KEEPALIVE);
    assert_int_equal(back.station_keepalive.device.v, 42);

    const uint8_t inner[] = {0x0a, 0x03, 0xf8, 0x06, 0x01}; /* the same inside the event */
    len = item(MSG_SDL_EVENT, inner, sizeof inner, bytes);
    assert_int_equal(codec_unpack(LINK_SDL, false, bytes, len, &back), ERR_UNKNOWN);
    assert_int_equal(codec_unpack(LINK_SDL, true, bytes, len, &back), ERR_OK);

    len = item(MSG_STATION_KEEPALIVE, body, 2, bytes);
    memcpy(bytes + len, body + 2, 3);
    assert_int_equal(codec_unpack(LINK_STATION, false, bytes, len + 3, &back), ERR_UNKNOWN);
    assert_int_equal(codec_unpack(LINK_STATION, true, bytes, len + 3, &back), ERR_OK);
    assert_int_equal(back.station_keepalive.device.v, 42);

    /* A proposal goes into the Raft log, so an unknown field in its command is refused. */
    const uint8_t command[] = {0x22, 0x03, 0xf8, 0x06, 0x01};
    len = item(MSG_PROPOSE, command, sizeof command, bytes);
    assert_int_equal(codec_unpack(LINK_MEMBER, true, bytes, len, &back), ERR_UNKNOWN);

    /* An unknown kind is refused too. */
    len = item(MSG_COUNT, body, 2, bytes);
    assert_int_equal(codec_unpack(LINK_STATION, true, bytes, len, &back), ERR_UNKNOWN);
}

/* On the operator link, everything but the five kinds of question is an answer. */
TEST(test_codec__unknown_fields_are_skipped_in_answers_to_an_operator_only)
{
    const uint8_t body[] = {0xf8, 0x06, 0x01}; /* field 111 */
    for (enum msg_kind kind = MSG_NONE + 1; kind < MSG_COUNT; kind++) {
        const bool question = kind == MSG_OP_STATUS || kind == MSG_OP_LIST ||
                              kind == MSG_OP_COMMAND || kind == MSG_OP_LOG_READ ||
                              kind == MSG_OP_TRANSFER;
        const bool answer = msg_allowed(kind, LINK_OPERATOR) && !question;
        const size_t len = item(kind, body, sizeof body, bytes);
        assert_int_equal(codec_unpack_message(bytes, len, &back), answer ? ERR_OK : ERR_UNKNOWN);
    }
}

TEST(test_codec__an_answer_keeps_its_known_fields_around_unknown_ones)
{
    const uint8_t body[] = {0x08, 0x2a,                   /* id */
                            0xfa, 0x06, 0x02, 'u',  'p',  /* field 111, a text */
                            0x1a, 0x07, 0x08, 0x07,       /* a row, and its agent */
                            0xf8, 0x06, 0x01, 0x20, 0x03, /* field 111 in it, and its skill */
                            0x1a, 0x02, 0x08, 0x09};      /* another row */
    const size_t len = item(MSG_OP_AGENTS, body, sizeof body, bytes);

    assert_int_equal(codec_unpack(LINK_OPERATOR, false, bytes, len, &back), ERR_OK);
    assert_int_equal(back.op_agents.id, 42);
    assert_int_equal(back.op_agents.rows_n, 2);
    assert_int_equal(back.op_agents.rows[0].agent.v, 7);
    assert_int_equal(back.op_agents.rows[0].skill, 3);
    assert_int_equal(back.op_agents.rows[1].agent.v, 9);
}

TEST(test_codec__values_out_of_bounds_are_refused)
{
    Rehome__SdlRequestResult result;
    rehome__sdl_request_result__init(&result);
    result.reason = REASON_COUNT;
    size_t len = rehome__sdl_request_result__pack(&result, again);
    len = item(MSG_SDL_REQUEST_RESULT, again, len, bytes);
    assert_int_equal(codec_unpack_message(bytes, len, &back), ERR_INVALID);

    result.reason = REASON_COUNT - 1;
    result.origin = UINT16_MAX + 1;
    len = rehome__sdl_request_result__pack(&result, again);
    len = item(MSG_SDL_REQUEST_RESULT, again, len, bytes);
    assert_int_equal(codec_unpack_message(bytes, len, &back), ERR_INVALID);
}

static enum err number_of(const char *number)
{
    char text[2 * NUMBER_LEN];
    snprintf(text, sizeof text, "%s", number);
    Rehome__SdlKey key;
    rehome__sdl_key__init(&key);
    key.number = text;

    size_t len = rehome__sdl_key__pack(&key, again);
    len = item(MSG_SDL_KEY, again, len, bytes);
    return codec_unpack_message(bytes, len, &back);
}

TEST(test_codec__strings_must_fit_and_be_utf8_without_control_characters)
{
    assert_int_equal(number_of("12345678901234567890123"), ERR_OK); /* NUMBER_LEN - 1 */
    assert_int_equal(number_of("123456789012345678901234"), ERR_INVALID);
    assert_int_equal(number_of("Z\xc3\xbcrich \xe2\x82\xac"), ERR_OK);
    assert_int_equal(number_of("a\nb"), ERR_INVALID);
    assert_int_equal(number_of("\x7f"), ERR_INVALID);
    assert_int_equal(number_of("\xc3"), ERR_INVALID);
    assert_int_equal(number_of("\xc0\xaf"), ERR_INVALID);
    assert_int_equal(number_of("\xed\xa0\x80"), ERR_INVALID);
    assert_int_equal(number_of("\xf4\x90\x80\x80"), ERR_INVALID);
}

TEST(test_codec__too_many_parts_are_refused)
{
    static const uint32_t counts[] = {MAX_device_ref, MAX_device_ref + 1, 20000};
    static const enum err want[] = {ERR_OK, ERR_TOO_BIG, ERR_TOO_BIG};
    for (size_t c = 0; c < 3; c++) {
        for (size_t i = 0; i < counts[c]; i++) {
            again[2 * i] = 0x12; /* an empty element of the field `devices` */
            again[2 * i + 1] = 0;
        }

        size_t len = item(MSG_MONITOR, again, (size_t)2 * counts[c], bytes);
        assert_int_equal(codec_unpack_message(bytes, len, &back), want[c]);
    }
}

TEST(test_codec__an_oversized_item_is_refused_before_parsing)
{
    assert_int_equal(codec_unpack_message(bytes, CODEC_ITEM_MAX + 1, &back), ERR_TOO_BIG);
}

static struct codec_frame frame_sample(const uint8_t *batch, size_t len)
{
    return (struct codec_frame){.kind = CODEC_FRAME_DATA,
                                .sender = "sub1",
                                .incarnation = {3},
                                .session = 4,
                                .peer_session = 5,
                                .seq = 6,
                                .ack = 7,
                                .hlc = {8},
                                .credit = 9,
                                .topology = 10,
                                .batch = batch,
                                .batch_len = len};
}

TEST(test_codec__a_frame_without_a_batch_has_an_empty_one)
{
    static uint8_t room[65536 + CODEC_ROOM_MORE];
    struct codec_frame frame = frame_sample(NULL, 0);
    codec_frame_pack(&frame, again);

    struct codec_frame got;
    assert_int_equal(codec_frame_unpack(LINK_STATION, again, codec_frame_len(&frame),
                                        (struct codec_scratch){room, sizeof room}, &got),
                     ERR_OK);
    assert_non_null(got.batch);
    assert_int_equal(got.batch_len, 0);
}

TEST(test_codec__a_frame_carries_a_batch_in_order)
{
    static uint8_t room[65536 + CODEC_ROOM_MORE];
    size_t used = 0;
    for (unsigned i = 0; i < 3; i++) {
        size_t len = 0;
        sample_msg(MSG_STATION_KEEPALIVE, &msg);
        msg.station_keepalive.device.v = 100 + i;
        assert_int_equal(codec_pack(&msg, bytes + used, sizeof bytes - used, &len), ERR_OK);
        used += len;
    }

    struct codec_frame frame = frame_sample(bytes, used);
    size_t total = codec_frame_len(&frame);
    assert_true(total <= used + CODEC_HEADER_MAX);
    codec_frame_pack(&frame, again);

    struct codec_frame got;
    assert_int_equal(codec_frame_unpack(LINK_STATION, again, total,
                                        (struct codec_scratch){room, sizeof room}, &got),
                     ERR_OK);
    assert_int_equal(got.kind, CODEC_FRAME_DATA);
    assert_string_equal(got.sender, "sub1");
    assert_true(got.incarnation.v == 3 && got.session == 4 && got.peer_session == 5);
    assert_true(got.seq == 6 && got.ack == 7 && got.hlc.v == 8 && got.credit == 9);
    assert_true(got.topology == 10);

    struct codec_batch batch = {got.batch, got.batch + got.batch_len};
    const uint8_t *at = NULL;
    size_t len = 0;
    for (unsigned i = 0; i < 3; i++) {
        assert_int_equal(codec_batch_next(&batch, &at, &len), ERR_OK);
        assert_int_equal(codec_unpack(LINK_STATION, false, at, len, &back), ERR_OK);
        assert_int_equal(back.station_keepalive.device.v, 100 + i);
    }
    assert_int_equal(codec_batch_next(&batch, &at, &len), ERR_UNKNOWN);
}

TEST(test_codec__a_frame_too_big_for_its_link_or_of_unknown_kind_is_refused)
{
    static uint8_t room[1048576 + CODEC_ROOM_MORE];
    struct codec_scratch r = {room, sizeof room};
    struct codec_frame got;
    struct codec_frame frame = frame_sample(bytes, 65536);
    static uint8_t big[2 * 65536];
    size_t total = codec_frame_len(&frame);
    codec_frame_pack(&frame, big);

    assert_int_equal(codec_frame_unpack(LINK_STATION, big, total, r, &got), ERR_TOO_BIG);
    assert_int_equal(codec_frame_unpack(LINK_SDL, big, total, r, &got), ERR_OK);

    Rehome__Frame pb;
    rehome__frame__init(&pb);
    pb.version = CODEC_VERSION;
    pb.kind = CODEC_FRAME_COUNT;
    total = rehome__frame__pack(&pb, big);
    assert_int_equal(codec_frame_unpack(LINK_SDL, big, total, r, &got), ERR_UNKNOWN);
}

TEST(test_codec__this_protocol_version_and_the_next_understand_each_other)
{
    for (uint32_t version = 0; version <= CODEC_VERSION + 3; version++) {
        assert_int_equal(codec_understands(CODEC_VERSION, version),
                         version == CODEC_VERSION || version == CODEC_VERSION + 1);
    }
    assert_true(codec_understands(CODEC_VERSION + 1, CODEC_VERSION));
}

TEST(test_codec__a_frame_of_the_next_version_is_understood)
{
    static uint8_t room[65536 + CODEC_ROOM_MORE];
    const struct codec_scratch r = {room, sizeof room};
    const uint8_t field[] = {0xf8, 0x06, 0x01}; /* field 111 */
    struct codec_frame got;
    static const struct {
        uint32_t version;
        enum err plain, more;
    } cases[] = {{CODEC_VERSION - 1, ERR_VERSION, ERR_VERSION},
                 {CODEC_VERSION, ERR_OK, ERR_UNKNOWN},
                 {CODEC_VERSION + 1, ERR_OK, ERR_OK},
                 {CODEC_VERSION + 2, ERR_VERSION, ERR_VERSION}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        Rehome__Frame pb;
        rehome__frame__init(&pb);
        pb.version = cases[i].version;
        pb.kind = CODEC_FRAME_HEARTBEAT;
        pb.ack = 7;
        size_t len = rehome__frame__pack(&pb, again);

        assert_int_equal(codec_frame_unpack(LINK_STATION, again, len, r, &got), cases[i].plain);
        if (cases[i].plain == ERR_OK) {
            assert_int_equal(got.newer, cases[i].version > CODEC_VERSION);
            assert_true(got.ack == 7);
        }

        memcpy(again + len, field, sizeof field);
        assert_int_equal(codec_frame_unpack(LINK_STATION, again, len + sizeof field, r, &got),
                         cases[i].more);
    }
}

/* Make a few random changes: truncate, append bytes, or overwrite a byte. */
static size_t mutate(struct rand_state *r, uint8_t *b, size_t len, size_t cap)
{
    uint64_t times = 1 + rand_below(r, 4);
    for (uint64_t i = 0; i < times; i++) {
        switch (rand_below(r, 4)) {
        case 0:
            len = (size_t)rand_below(r, len + 1);
            break;
        case 1:
            if (len + 8 < cap) {
                for (unsigned k = 0; k < 8; k++) {
                    b[len++] = (uint8_t)rand_next(r);
                }
            }
            break;
        default:
            if (len > 0) {
                b[rand_below(r, len)] = (uint8_t)rand_next(r);
            }
            break;
        }
    }
    return len;
}

TEST(test_codec__garbage_never_crashes_or_decodes_out_of_bounds)
{
    static uint8_t room[65536 + CODEC_ROOM_MORE];
    struct rand_state r = {SEED};
    unsigned accepted = 0;

    for (unsigned i = 0; i < MUTATIONS; i++) {
        size_t len = 0;
        sample_msg((enum msg_kind)(1 + rand_below(&r, MSG_COUNT - 1)), &msg);
        assert_int_equal(codec_pack(&msg, bytes, 4096, &len), ERR_OK);

        if (i % 4 == 0) {
            struct codec_frame frame = frame_sample(bytes, len);
            size_t total = codec_frame_len(&frame);
            codec_frame_pack(&frame, again);
            total = mutate(&r, again, total, 4096);
            struct codec_frame got;
            err_ignore(codec_frame_unpack(LINK_STATION, again, total,
                                          (struct codec_scratch){room, sizeof room}, &got),
                       "only a crash would be wrong");
        }

        len = mutate(&r, bytes, len, 4096);
        struct codec_batch batch = {bytes, bytes + len};
        const uint8_t *at = NULL;
        while (codec_batch_next(&batch, &at, &len) == ERR_OK) {
            if (codec_unpack_message(at, len, &back) == ERR_OK) {
                accepted++;
                /* Packing asserts every bound, so this checks the accepted message. */
                assert_int_equal(codec_pack(&back, again, sizeof again, &len), ERR_OK);
            }
        }
    }

    assert_true(accepted > 0);
}

TEST(test_codec__an_envelope_is_written_and_read_as_protobuf_c_does)
{
    struct rand_state r = {SEED};
    uint8_t body[300] = {0};
    unsigned read = 0;

    for (unsigned i = 0; i < MUTATIONS; i++) {
        Rehome__Item pb = REHOME__ITEM__INIT;
        pb.kind = 1 + (uint32_t)rand_below(&r, 300);
        pb.correlation = rand_next(&r) >> rand_below(&r, 64);
        pb.body = (ProtobufCBinaryData){.len = rand_below(&r, sizeof body), .data = body};
        struct envelope item = {pb.kind, pb.correlation, body, pb.body.len};
        size_t len = 0;

        assert_int_equal(envelope_write(&item, false, bytes, sizeof bytes, &len), ERR_OK);
        assert_int_equal(len, rehome__item__pack(&pb, again));
        assert_memory_equal(bytes, again, len);
        assert_true(envelope_read(bytes, len, &item));

        bytes[rand_below(&r, len < 16 ? len : 16)] = (uint8_t)rand_next(&r);
        if (envelope_read(bytes, len, &item)) {
            Rehome__Item *theirs = rehome__item__unpack(NULL, len, bytes);
            assert_non_null(theirs);
            assert_int_equal(theirs->base.n_unknown_fields, 0);
            assert_int_equal(theirs->kind, item.kind);
            assert_int_equal(theirs->correlation, item.correlation);
            assert_int_equal(theirs->body.len, item.len);
            rehome__item__free_unpacked(theirs, NULL);
            read++;
        }
    }

    assert_in_range(read, 1, MUTATIONS - 1);
}

/* If flat_unpack takes the bytes, both libraries must make the same bytes of what they read. */
static bool flat_agrees(const ProtobufCMessageDescriptor *d, const uint8_t *body, size_t len)
{
    static uint8_t packed[2][FLAT_BYTES_MAX];
    back.kind = msg.kind;
    if (!flat_unpack(body, len, &back)) {
        return false;
    }

    ProtobufCMessage *theirs = protobuf_c_message_unpack(d, NULL, len, body);
    assert_non_null(theirs);

    /* Our structs cannot tell an absent part from an empty one. */
    bool whole = true;
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++) {
        const void *member = (const char *)theirs + f->offset;
        if (f->type == PROTOBUF_C_TYPE_MESSAGE && f->label == PROTOBUF_C_LABEL_NONE) {
            whole = whole && *(void *const *)member != NULL;
        }
    }

    if (whole) {
        len = flat_pack(&back, packed[0]);
        assert_int_equal(len, protobuf_c_message_pack(theirs, packed[1]));
        assert_memory_equal(packed[0], packed[1], len);
    }
    protobuf_c_message_free_unpacked(theirs, NULL);
    return true;
}

#define DESCRIPTOR(NAME, word, Pb, links) [MSG_##NAME] = &rehome__##word##__descriptor,
static const ProtobufCMessageDescriptor *const descriptors[] = {MSG_MAP(DESCRIPTOR)};

TEST(test_codec__flat_messages_are_packed_and_unpacked_as_protobuf_c_does)
{
    struct rand_state r = {SEED};
    const unsigned tries = MUTATIONS / 10;

    for (enum msg_kind kind = MSG_NONE + 1; kind < MSG_COUNT; kind++) {
        size_t len = 0;
        sample_msg(kind, &msg);
        assert_int_equal(codec_pack_message(&msg, again, sizeof again, &len), ERR_OK);

        struct envelope item;
        assert_true(envelope_read(again, len, &item));
        assert_true(flat_agrees(descriptors[kind], item.body, item.len));

        unsigned taken = 0;
        for (unsigned i = 0; i < tries; i++) {
            memcpy(bytes, item.body, item.len);
            taken += flat_agrees(descriptors[kind], bytes, mutate(&r, bytes, item.len, 4096));
        }
        assert_in_range(taken, 1, tries - 1);
    }
}

TEST(test_codec__a_part_of_more_than_127_bytes_is_packed_as_protobuf_c_does)
{
    static uint8_t body[FLAT_BYTES_MAX];
    sample_msg(MSG_PROPOSE, &msg);
    struct msg_command *m = &msg.propose.commands[0];
    memset(m->number, '1', sizeof m->number - 1);
    memset(m->text, '1', sizeof m->text - 1);
    m->counter = UINT64_MAX;
    m->incarnation.v = UINT64_MAX;

    const size_t len = flat_pack(&msg, body);

    Rehome__Propose *theirs = rehome__propose__unpack(NULL, len, body);
    assert_non_null(theirs);
    assert_true(rehome__command__get_packed_size(theirs->commands[0]) > 127);
    rehome__propose__free_unpacked(theirs, NULL);
    assert_true(flat_agrees(descriptors[MSG_PROPOSE], body, len));
}
