#include "cluster/site/assumption_notes.h"

#include "cluster/terminal/memory_text.h"
#include "tests/unit/unit.h"

#include <string.h>

static char *comment_of(const char *sentence)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    assumption_notes_write(f, sentence);
    memory_text_end(f);
    return text;
}

static void expect_sentences(const char *text, const char *as_json)
{
    json_t *sentences = assumption_notes_parse(text);
    char *found = json_dumps(sentences, JSON_COMPACT);
    assert_string_equal(found, as_json);

    free(found);
    json_decref(sentences);
}

TEST(test_assumption_notes__a_long_sentence_is_wrapped_and_read_back)
{
    char sentence[600] = "";
    for (size_t n = 0; n < 500; n = strlen(sentence)) {
        snprintf(sentence + n, sizeof sentence - n, "%sword%zu", n > 0 ? " " : "", n);
    }

    char *comment = comment_of(sentence);
    for (const char *line = comment; *line != '\0'; line = strchr(line, '\n') + 1) {
        assert_in_range(strcspn(line, "\n"), 5, 100);
    }

    json_t *sentences = assumption_notes_parse(comment);
    assert_int_equal(json_array_size(sentences), 1);
    assert_string_equal(json_string_value(json_array_get(sentences, 0)), sentence);
    json_decref(sentences);
    free(comment);
}

TEST(test_assumption_notes__no_character_ends_the_comment)
{
    char *comment =
        comment_of("a\nb: 1\rc\xc2\x85g\xe2\x80\xa8h\xe2\x80\xa9i\x1b[0m\xffj \xc3\xa9");
    assert_string_equal(comment, "# assumed: a b: 1 c g h i [0m?j \xc3\xa9\n");
    free(comment);
}

TEST(test_assumption_notes__only_marked_comments_are_read_as_an_editor_leaves_them)
{
    expect_sentences("\xef\xbb\xbf# assumed: One\r\n#   more.\r\n# Other.\r\n#   Other.\r\n"
                     "name: x # assumed: no\r\n  # assumed:Two \t words\n\n#   Other.\n"
                     "# assumed:\n# assumed: The\x1bvery last",
                     "[\"One more.\",\"Two words\",\"The very last\"]");
    expect_sentences("", "[]");
}
