#include "cluster/terminal/advice.h"
#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *typed_when_called(const char *called, const char *text)
{
    static char typed[ADVICE_MAX];
    advice_begin(called);
    return advice_typed(text, typed);
}

TEST(test_advice__commands_begin_as_the_user_called_the_program)
{
    assert_string_equal(typed_when_called("./rehome", "rehome status      rehome down"),
                        "./rehome status      ./rehome down");
    assert_string_equal(
        typed_when_called("../my work/rehome", "mend it; or: rehome down\nrehome up"),
        "mend it; or: '../my work/rehome' down\n'../my work/rehome' up");
}

TEST(test_advice__an_empty_text_stays_empty)
{
    typed_when_called("./rehome", "rehome status");
    assert_string_equal(typed_when_called("./rehome", ""), "");
}

TEST(test_advice__rehome_as_an_argument_is_not_replaced)
{
    assert_string_equal(typed_when_called("./rehome", "rehome up --topology '/a rehome b.yaml'"),
                        "./rehome up --topology '/a rehome b.yaml'");
    assert_string_equal(typed_when_called("./rehome", "rehome up --topology '/it'\\'' rehome b'"),
                        "./rehome up --topology '/it'\\'' rehome b'");
    assert_string_equal(typed_when_called("./rehome", "/srv/rehome up"), "/srv/rehome up");
    assert_string_equal(typed_when_called("./rehome", "rehome bench rehome --phones 9"),
                        "./rehome bench rehome --phones 9");
    assert_string_equal(typed_when_called("./rehome", "rehome up --cluster rehome -q; rehome up"),
                        "./rehome up --cluster rehome -q; ./rehome up");
    assert_string_equal(typed_when_called("./rehome", "rehome down, rehome up or rehome sim"),
                        "./rehome down, ./rehome up or ./rehome sim");
}

TEST(test_advice__rehome_called_overrides_argv0_and_is_then_unset)
{
    setenv("REHOME_CALLED", "./rehome", 1);
    assert_string_equal(typed_when_called("/some/build/rehome", "rehome up"), "./rehome up");
    assert_null(getenv("REHOME_CALLED"));
}

TEST(test_advice__a_program_on_the_path_is_called_by_its_name)
{
    setenv("PATH", "/usr/bin:/opt/bin", 1);
    assert_string_equal(typed_when_called("/opt/bin/rehome", "rehome up"), "rehome up");
}

/* bash itself parses each quoted word and prints it back. */
TEST(test_advice__bash_reads_each_quoted_word_back_unchanged)
{
    static const char *const words[] = {"plain.yaml",
                                        "",
                                        "two words",
                                        "it's",
                                        "$HOME",
                                        "a\"b\\c",
                                        "~root",
                                        "*",
                                        "a;b|c&d",
                                        "line\nline",
                                        ("\xc3\x9c"
                                         "bung 1/Gr\xc3\xb6\xc3\x9f"
                                         "e"),
                                        "caf\xe9 '1'",
                                        "\x1b[31m",
                                        "=ls",
                                        "#1",
                                        "!!",
                                        "{a,b}",
                                        ("\xc2\x9b"
                                         "1m")};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        char command[ADVICE_MAX] = "printf %s";
        char read[64] = "";

        assert_true(advice_add(command, sizeof command, words[i]));
        setenv("WORD", command, 1);
        FILE *shell = popen("exec bash -c \"$WORD\"", "r");
        assert_non_null(shell);

        size_t n = fread(read, 1, sizeof read - 1, shell);
        assert_int_equal(pclose(shell), 0);
        assert_int_equal(n, strlen(words[i]));
        assert_string_equal(read, words[i]);
        assert_null(strchr(command, '\x1b'));
    }
}

TEST(test_advice__a_word_is_added_whole_or_not_at_all)
{
    char command[12] = "rehome up";

    assert_false(advice_add(command, sizeof command, "-q"));
    assert_string_equal(command, "rehome up");
    assert_true(advice_add(command, sizeof command, "q"));
    assert_string_equal(command, "rehome up q");
}

TEST(test_advice__each_command_is_aimed_at_the_cluster_once)
{
    char aimed[ADVICE_MAX];
    advice_about("my site", "rehome up --phones 9");
    assert_string_equal(advice_aimed("rehome down --destroy      rehome runs prune", aimed),
                        "rehome down --cluster 'my site' --destroy      rehome runs prune");
    assert_string_equal(advice_aimed("rehome heal && rehome down --cluster b", aimed),
                        "rehome heal --cluster 'my site' && rehome down --cluster b");
    assert_string_equal(advice_aimed("rehome config set 'a= --cluster b'", aimed),
                        "rehome config --cluster 'my site' set 'a= --cluster b'");
    assert_string_equal(advice_aimed("rehome up; rehome up --topology sip", aimed),
                        "rehome up --phones 9 --cluster 'my site'; rehome up --topology sip");
    advice_about(NULL, "");
}

static void assert_aimed(const char *text, const char *wanted)
{
    char aimed[ADVICE_MAX];
    assert_string_equal(advice_aimed(text, aimed), wanted);
    assert_string_equal(advice_aimed(wanted, aimed), wanted);
}

TEST(test_advice__an_up_is_aimed_only_with_the_topology_of_the_cluster)
{
    advice_about("a", "rehome up --topology small");
    assert_aimed("rehome up --topology small --disks",
                 "rehome up --topology small --cluster a --disks");
    assert_aimed("rehome up --topology smaller", "rehome up --topology smaller");
    assert_aimed("rehome down, rehome up",
                 "rehome down --cluster a, rehome up --topology small --cluster a");

    advice_about("a", "rehome up");
    assert_aimed("rehome up --topology sip", "rehome up --topology sip");

    advice_about("a", "rehome up --cluster a");
    assert_aimed("rehome up", "rehome up --cluster a");
    advice_about(NULL, "");
}

TEST(test_advice__a_command_that_means_no_cluster_gets_no_name)
{
    static const char *const unchanged[] = {"rehome runs",
                                            "rehome scenario run 1",
                                            "rehome chaos --seed 7",
                                            "rehome check latest",
                                            "rehome check --all-checks r",
                                            "rehome events --run latest",
                                            "rehome open --sim",
                                            "rehome kill --help",
                                            "rehome sweep pre-vote",
                                            "rehome report --lessons"};

    advice_about("a", "");
    for (size_t i = 0; i < sizeof unchanged / sizeof unchanged[0]; i++) {
        assert_aimed(unchanged[i], unchanged[i]);
    }

    assert_aimed("rehome runs trim", "rehome runs --cluster a trim");
    assert_aimed("rehome chaos --here", "rehome chaos --cluster a --here");
    assert_aimed("rehome report -o FILE", "rehome report --cluster a -o FILE");
    assert_aimed("try `rehome raft transfer pub`", "try `rehome raft --cluster a transfer pub`");
    advice_about(NULL, "");
}
