#include "proto/msg.h"
#include "tests/unit/unit.h"

#include <ctype.h>
#include <string.h>

TEST(test_msg__names_are_unique_and_lower_snake_case)
{
    for (unsigned kind = MSG_NONE; kind < MSG_COUNT; kind++) {
        const char *name = msg_name((enum msg_kind)kind);
        assert_true(islower((unsigned char)name[0]));
        for (const char *p = name; *p != '\0'; p++) {
            assert_true(islower((unsigned char)*p) || *p == '_');
        }
        for (unsigned other = MSG_NONE; other < kind; other++) {
            assert_string_not_equal(msg_name((enum msg_kind)other), name);
        }
    }

    assert_string_equal(msg_name(MSG_STATION_REGISTER), "station_register");
}

TEST(test_msg__an_invalid_kind_has_no_name_and_no_link)
{
    static const unsigned kinds[] = {MSG_COUNT, MSG_COUNT + 1, UINT32_MAX};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        assert_string_equal(msg_name((enum msg_kind)kinds[i]), "?");
        for (int link = 0; link < LINK_COUNT; link++) {
            assert_false(msg_allowed((enum msg_kind)kinds[i], (enum link)link));
            assert_false(msg_allowed(MSG_NONE, (enum link)link));
        }
    }
}

/* The link that a message must use, by the prefix of its name. */
static const struct {
    const char *prefix;
    enum link link;
} owners[] = {
    {"station_", LINK_STATION}, {"provider_", LINK_JTAPI},   {"monitor", LINK_JTAPI},
    {"cti_", LINK_JTAPI},       {"desktop_", LINK_DESKTOP},  {"private_", LINK_PRIVATE},
    {"pg_", LINK_CONTROLLER},   {"route_", LINK_CONTROLLER}, {"record_", LINK_CONTROLLER},
    {"op_", LINK_OPERATOR},     {"lease_", LINK_MEMBER},     {"snapshot_", LINK_LOCAL},
};

TEST(test_msg__a_kind_uses_the_link_that_its_name_prefix_implies)
{
    for (unsigned kind = MSG_NONE + 1; kind < MSG_COUNT; kind++) {
        const char *name = msg_name((enum msg_kind)kind);
        unsigned links = 0;
        for (int link = 0; link < LINK_COUNT; link++) {
            links += msg_allowed((enum msg_kind)kind, (enum link)link);
        }

        assert_in_range(links, 1, 2);
        for (size_t i = 0; i < sizeof owners / sizeof owners[0]; i++) {
            if (strncmp(name, owners[i].prefix, strlen(owners[i].prefix)) == 0) {
                /* A controller side forwards the PGs' messages to the other side. */
                bool handed_on = owners[i].link == LINK_CONTROLLER &&
                                 msg_allowed((enum msg_kind)kind, LINK_PRIVATE);
                /* A node asks a SIP phone's owner for the fall-back, in the phone's place. A
                 * stranded node asks the others directly, too. */
                bool between_nodes = kind == MSG_STATION_FALLBACK ||
                                     kind == MSG_STATION_FALLBACK_ANSWER ||
                                     kind == MSG_STATION_STRANDED || kind == MSG_STATION_TAKEOVER;
                assert_int_equal(links, handed_on || between_nodes ? 2 : 1);
                assert_true(msg_allowed((enum msg_kind)kind, owners[i].link));
            }
        }
        if (strncmp(name, "sdl_", 4) == 0) {
            assert_true(msg_allowed((enum msg_kind)kind, LINK_SDL) ||
                        msg_allowed((enum msg_kind)kind, LINK_LOCAL));
        }
    }
}

TEST(test_msg__links_have_unique_names_and_ports_and_a_frame_limit)
{
    for (int link = 0; link < LINK_COUNT; link++) {
        assert_true(strlen(msg_link_name((enum link)link)) > 0);
        assert_true(msg_link_frame_max((enum link)link) >= 65536);
        assert_true(msg_link_frame_max((enum link)link) <= 1048576);
        for (int other = 0; other < link; other++) {
            assert_string_not_equal(msg_link_name((enum link)other),
                                    msg_link_name((enum link)link));
            assert_int_not_equal(msg_link_port((enum link)other), msg_link_port((enum link)link));
        }
        assert_int_not_equal(msg_link_port((enum link)link), RAFT_PORT);
        assert_int_not_equal(msg_link_port((enum link)link), TAP_PORT);
        assert_true((msg_link_port((enum link)link) == 0) == (link == LINK_LOCAL));
    }
}

TEST(test_msg__a_copy_has_the_whole_message_and_nothing_behind_it)
{
    static struct msg from = {.kind = MSG_OP_DONE, .correlation = 7}, to;
    memset(&from.snapshot_rows, 1, sizeof from.snapshot_rows);

    msg_copy(&to, &from);

    assert_int_equal(to.kind, MSG_OP_DONE);
    assert_int_equal(to.correlation, 7);
    assert_memory_equal(&to.op_done, &from.op_done, sizeof to.op_done);
    assert_int_equal(((const char *)&to)[offsetof(struct msg, op_done) + sizeof to.op_done], 0);
}
