#include "cluster/lab/state/backup.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct backup one, other;
static char why[BACKUP_WHY_LEN];

static void make_small(void)
{
    one = (struct backup){.cluster = "site",
                          .taken = "2026-03-02T09:00:00.000Z",
                          .reached = {.index = 118, .term = 3, .epoch = 7},
                          .starts = 2,
                          .forwards_n = 2,
                          .settings_n = 1,
                          .forwards = {{"1001", "1002"}, {"1003", "1004"}},
                          .settings = {{"note.day", "\"M\xc3\xb6ndag\" \\"}}};
}

TEST(test_backup__the_largest_registry_is_read_as_it_was_written)
{
    make_small();
    one.forwards_n = REGISTRY_FORWARDS_MAX;
    one.settings_n = REGISTRY_CONFIG_MAX;
    for (uint32_t i = 0; i < one.forwards_n; i++) {
        snprintf(one.forwards[i].number, NUMBER_LEN, "%0*u", NUMBER_LEN - 1, i);
        memset(one.forwards[i].to, '9', NUMBER_LEN - 1);
    }
    for (uint32_t i = 1; i < one.settings_n; i++) {
        snprintf(one.settings[i].key, CONFIG_KEY_LEN, "note.%u", i);
        memset(one.settings[i].value, '"', REGISTRY_TEXT_LEN - 1);
    }

    char *text = backup_format(&one);
    assert_in_range(strlen(text), 1, BACKUP_BYTES_MAX);
    assert_true(backup_parse(text, strlen(text), why, &other));
    assert_memory_equal(&one, &other, sizeof one);
    free(text);
}

TEST(test_backup__the_test_keys_in_an_older_file_are_left_out)
{
    make_small();
    one.forwards[0] = (struct registry_forward){"rehome-trial-0", "7"};
    one.settings[0] = (struct registry_setting){"note.rehome-trial-4", "8"};
    one.settings[one.settings_n++] = (struct registry_setting){"note.rehome-trial-mine", "9"};

    char *text = backup_format(&one);
    assert_true(backup_parse(text, strlen(text), why, &other));
    assert_int_equal(other.forwards_n, 1);
    assert_string_equal(other.forwards[0].number, "1003");
    assert_int_equal(other.settings_n, 1);
    assert_string_equal(other.settings[0].key, "note.rehome-trial-mine");
    free(text);
}

TEST(test_backup__the_mark_and_the_cluster_id_are_read_as_they_were_written)
{
    make_small();
    one.incomplete = true;
    one.cluster_id = UINT64_MAX - 1;

    char *text = backup_format(&one);
    assert_non_null(strstr(text, "\"complete\": false"));
    assert_true(backup_parse(text, strlen(text), why, &other));
    assert_true(other.incomplete);
    assert_int_equal(other.cluster_id, UINT64_MAX - 1);
    free(text);
}

TEST(test_backup__every_truncation_is_named)
{
    make_small();
    char *text = backup_format(&one);

    for (size_t length = 1; length < strlen(text); length++) {
        assert_false(backup_parse(text, length, why, &other));
        assert_non_null(strstr(why, "is cut short"));
    }
    free(text);
}

TEST(test_backup__no_flipped_bit_goes_unnoticed)
{
    make_small();
    char *text = backup_format(&one);
    const size_t length = strlen(text);

    for (size_t bit = 0; bit < 8 * length; bit++) {
        text[bit / 8] = (char)(text[bit / 8] ^ 1 << bit % 8);
        assert_false(backup_parse(text, length, why, &other));
        text[bit / 8] = (char)(text[bit / 8] ^ 1 << bit % 8);
    }
    free(text);
}

TEST(test_backup__an_epoch_without_room_for_another_era_is_refused)
{
    make_small();
    one.reached.epoch = REGISTRY_ERA_EPOCH_MAX + 1;
    char *text = backup_format(&one);

    assert_false(backup_parse(text, strlen(text), why, &other));
    assert_non_null(strstr(why, "out of range"));
    free(text);
}

TEST(test_backup__a_changed_an_added_and_a_removed_row_count_once_each)
{
    make_small();
    other = one;
    assert_int_equal(backup_differences(&one, &other), 0);

    other.forwards[0].to[0] = '7';
    other.forwards[other.forwards_n++] = (struct registry_forward){"1005", "1006"};
    other.settings_n = 0;
    assert_int_equal(backup_differences(&one, &other), 3);
    assert_int_equal(backup_missing(&one, &other), 2);
}
