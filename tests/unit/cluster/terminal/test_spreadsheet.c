#include "cluster/terminal/spreadsheet.h"
#include "tests/unit/unit.h"

#include <stdlib.h>

static void check_row(json_t *row, const char *wanted)
{
    char *got = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&got, &size);
    json_t *columns = json_pack("[ss]", "a", "b");
    spreadsheet_row(out, columns, row);

    assert_int_equal(fclose(out), 0);
    assert_string_equal(got, wanted);
    free(got);
    json_decref(columns);
    json_decref(row);
}

static void check_text(const char *text, const char *wanted)
{
    check_row(json_pack("{s:s}", "a", text), wanted);
}

TEST(test_spreadsheet__no_text_becomes_a_formula)
{
    check_text("=1+1", "'=1+1,\n");
    check_text("+4930", "'+4930,\n");
    check_text("-1", "'-1,\n");
    check_text("@SUM(A1)", "'@SUM(A1),\n");
    check_text("\t\r =1", "'   =1,\n");
    check_text("a;=1", "\"a;'=1\",\n");
    check_text("a=1", "a=1,\n");
}

TEST(test_spreadsheet__a_text_stays_in_its_cell_and_its_line)
{
    check_text("a,\"b\"", "\"a,\"\"b\"\"\",\n");
    check_text("a\nb", "a b,\n");
}

TEST(test_spreadsheet__numbers_are_plain_and_null_is_empty)
{
    check_row(json_pack("{s:i, s:b}", "a", -60, "b", 1), "-60,true\n");
    check_row(json_pack("{s:n, s:s}", "a", "b", ""), ",\n");
}
