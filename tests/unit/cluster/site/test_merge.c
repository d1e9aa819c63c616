#include "cluster/site/merge.h"

#include "cluster/site/device_rows.h"
#include "cluster/site/yaml_edit.h"
#include "tests/unit/unit.h"

#include <stdlib.h>
#include <string.h>

static void release(struct merge_trio t)
{
    json_decref(t.base);
    json_decref(t.mine);
    json_decref(t.fresh);
}

/* Returns the number of changes. */
static size_t expect(const char *base, const char *mine, const char *fresh, const char *merged)
{
    struct yaml_file file;
    assert_int_equal(yaml_file_open_text(&file, "mine", mine, stderr), ERR_OK);
    const struct merge_trio t = {yaml_edit_parse(base), yaml_edit_tree(&file),
                                 yaml_edit_parse(fresh)};
    json_t *changes = json_array();

    json_t *tree = merge_topology(t, changes);
    char *edited = yaml_edit_apply(&file, tree);
    assert_non_null(edited);
    char *text = merge_comments(base, edited, fresh);
    assert_string_equal(text, merged);

    const size_t n = json_array_size(changes);
    free(text);
    free(edited);
    json_decref(tree);
    json_decref(changes);
    release(t);
    yaml_file_close(&file);
    return n;
}

TEST(test_merge__a_value_gets_the_change_of_either_side_and_the_users_wins_a_clash)
{
    static const char *const values[] = {"", "  v: 1\n", "  v: 2\n", "  v: 3\n"};
    char texts[4][32];
    for (int i = 0; i < 4; i++) {
        snprintf(texts[i], sizeof texts[i], "t:\n  seed: 7\n%s", values[i]);
    }

    for (int i = 0; i < 4 * 4 * 4; i++) {
        const int base = i / 16, mine = i / 4 % 4, fresh = i % 4;
        const size_t changes =
            expect(texts[base], texts[mine], texts[fresh], texts[mine == base ? fresh : mine]);
        assert_int_equal(changes, fresh != base && fresh != mine ? 1 : 0);
    }
}

TEST(test_merge__entries_follow_their_names_in_any_layout)
{
    const char *base = "g:\n  - {name: a, m: [x]}\n  - {name: b}\n  - {name: c}\n";
    const char *fresh =
        "g:\n  - {name: d}\n  - {name: a, m: [x, y], p: \"Süd 1\"}\n  - {name: c, m: [x]}\n";

    expect(base, "g:\n  - {name: own}\n  - {name: b, q: 1}\n  - {name: a, q: ö, m: [x]} # ü", fresh,
           "g:\n  - {name: own}\n  - {name: a, q: \"ö\", m: [x, y], p: \"Süd 1\"} # ü\n  - {name: "
           "d}\n");
    expect(base,
           "\xef\xbb\xbfg:\r\n- name: a # why\r\n  m:\r\n  - x\r\n- name: b\r\n# next\r\nz: 1\r\n",
           fresh, "g:\n- name: a # why\n  m: [x, y]\n  p: \"Süd 1\"\n- {name: d}\n# next\nz: 1\n");
    expect(base, "g: [{name: b}]\n", fresh, "g: [{name: d}]\n");
    expect(base, "g:\n  - {name: b}\nz: 1\n", "h:\n- name: n\n", "z: 1\nh:\n  - {name: n}\n");
}

TEST(test_merge__a_new_guess_neither_replaces_nor_doubts_what_the_user_has_confirmed)
{
    expect("ctimanager: a\nguessed: [server, ctimanager]\n", "ctimanager: a\nguessed: [server]\n",
           "ctimanager: b\nguessed: [server, place, ctimanager]\n",
           "ctimanager: a\nguessed: [server, place]\n");
    expect("n: 1\n", "n: 1\nplace: a\n", "n: 1\nplace: b\nguessed: [place]\n", "n: 1\nplace: a\n");
    expect("ctimanager: a\nguessed: [ctimanager]\n", "ctimanager: a\n", "ctimanager: b\n",
           "ctimanager: b\n");
}

TEST(test_merge__outdated_comments_go_and_deleted_ones_stay_away)
{
    expect("# checked\na: 1\n# 2\n#   phones\nb: 1\n", "a: 1\n# mine\n# 2\n#   phones\nb: 1\n",
           "# checked\na: 1\n# 3\n#   phones\nb: 1\n", "a: 1\n# mine\n# 3\n#   phones\nb: 1\n");
}

static json_t *rows_of(const char *text, json_t *headings)
{
    char why[CSV_TABLE_WHY_LEN];
    json_t *rows = device_rows_read("t", text, strlen(text), headings, why);
    assert_non_null(rows);
    return rows;
}

TEST(test_merge__devices_keep_the_users_columns_and_confirmed_channels)
{
    json_t *headings = json_object();
    json_t *changes = json_array();
    struct merge_trio rows = {
        .mine = rows_of("Name;Kind;Group;Channels;Note;note\nt;trunk;a;30;\"1, \"\"2\"\"\";007\n",
                        headings)};
    rows.base = rows_of("kind,name,group,channels\ntrunk,t,a,30\n", headings);
    rows.fresh = rows_of("kind,name,group,channels\ntrunk,t,b,40\n", headings);
    const struct merge_trio topology = {yaml_edit_parse("guessed: [channels]"), NULL,
                                        yaml_edit_parse("guessed: [channels]")};

    json_t *merged = merge_devices(rows, topology, changes);
    char *text = device_rows_text(merged, headings);
    assert_string_equal(
        text, "Name,Kind,Group,Channels,Note,note\nt,trunk,b,30,\"1, \"\"2\"\"\",=\"007\"\n");

    free(text);
    json_decref(merged);
    json_decref(changes);
    json_decref(headings);
    release(rows);
    release(topology);
}
