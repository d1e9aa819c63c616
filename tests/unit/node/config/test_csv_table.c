#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/config/csv_table.h"
#include "tests/unit/unit.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { NAME, POOL, LINES };

static const struct csv_table_column columns[] = {
    [NAME] = {"Device Name", true},
    [POOL] = {"Device Pool", true},
    [LINES] = {"Line #", false},
};

struct source {
    const char *bytes;
    size_t left;
    size_t step;
};

static char rows[1024]; /* each as "line:name|pool|lines...", with "+" if it is overlong */
static char why[CSV_TABLE_WHY_LEN];
static uint32_t family_n;

static long give(void *context, char *bytes, size_t room)
{
    struct source *source = context;
    const size_t n = min(min(room, source->step), source->left);

    memcpy(bytes, source->bytes, n);
    source->bytes += n;
    source->left -= n;
    return (long)n;
}

static void add(const char *before, const char *text)
{
    const size_t n = strlen(rows);
    snprintf(rows + n, sizeof rows - n, "%s%.100s", before, text);
}

static enum err take(void *, const struct csv_table_row *row)
{
    char line[24];
    snprintf(line, sizeof line, "%" PRIu64, csv_table_line(row));

    add("", line);
    add(":", csv_table_cell(row, NAME));
    add("|", csv_table_cell(row, POOL));
    family_n = csv_table_count(row, LINES);
    for (uint32_t i = family_n > 3 ? family_n - 3 : 0; i < family_n; i++) {
        add("|", csv_table_nth(row, LINES, i));
    }
    add(csv_table_overlong(row) ? "+" : "", " ");

    return strcmp(csv_table_cell(row, NAME), "stop") == 0 ? ERR_FULL : ERR_OK;
}

static enum err read_in_steps(const char *bytes, size_t size, size_t step)
{
    struct source source = {bytes, size, step};
    const struct csv_table_reader reader = {"phone.csv", columns, 3, give, &source, take, NULL};

    rows[0] = '\0';
    return csv_table_read(&reader, why);
}

static void expect_bytes(const char *bytes, size_t size, const char *expected)
{
    assert_int_equal(read_in_steps(bytes, size, SIZE_MAX), ERR_OK);
    assert_string_equal(rows, expected);
    assert_int_equal(read_in_steps(bytes, size, 1), ERR_OK);
    assert_string_equal(rows, expected);
}

static void expect(const char *text, const char *expected)
{
    expect_bytes(text, strlen(text), expected);
}

static void expect_refusal(const char *text, const char *expected)
{
    assert_int_equal(read_in_steps(text, strlen(text), SIZE_MAX), ERR_INVALID);
    assert_non_null(strstr(why, expected));
    assert_null(strstr(why, "secret"));
}

/* A heading, then `before`, `n` times `filler`, and `after`. The caller frees it. */
static char *padded(const char *before, char filler, size_t n, const char *after)
{
    char *text = memory_bytes(n + 200);
    const size_t at = (size_t)snprintf(text, 100, "Device Name,Device Pool,XML\n%s", before);

    memset(text + at, filler, n);
    snprintf(text + at + n, 100, "%s", after);
    return text;
}

TEST(test_csv_table__columns_are_found_by_heading)
{
    expect("PIN, device pool ,\"DEVICE NAME \"\nsecret,P1, \" a \" \n", "2:a|P1 ");
    expect("Device Name,Device Pool,Device Pool\na,first,second", "2:a|first ");
}

TEST(test_csv_table__any_separator_and_line_end_gives_the_same_rows)
{
    expect("Device Name;Device Pool\r\na,b;P\r\n\r\nc;Q\r\n", "2:a,b|P 4:c|Q ");
    expect("Device Name\tDevice Pool\ra,b\tP\r\rc\tQ", "2:a,b|P 4:c|Q ");
    expect("Device Name\tDevice Pool\n\tP\n", "2:|P ");
    expect("sep=|\nDevice Name|Device Pool\na,b|P\n", "3:a,b|P ");
}

TEST(test_csv_table__titles_and_blank_rows_are_skipped)
{
    expect("sep=;\n\"Phones, 5\" wide;;\n;;\nDevice Name;Device Pool\n;\n \na;P\n", "7:a|P ");
    expect("", "");
    expect("\xEF\xBB\xBF\r\n,,\n", "");
    expect("Device Name,Device Pool", "");
}

TEST(test_csv_table__quoted_cells_keep_separators_and_line_ends)
{
    expect("Device Name,Device Pool\n\"a,\"\"b\"\"\r\n\r\nc\",P\n5\" d,Q\n",
           "2:a,\"b\"\n\nc|P 5:5\" d|Q ");
}

TEST(test_csv_table__a_formula_that_keeps_zeros_is_unwrapped)
{
    expect("Device Name,Device Pool\n=\"0800\",\"=\"\"+44\"\"\"\n", "2:0800|+44 ");
}

TEST(test_csv_table__short_and_overlong_rows_keep_their_leading_cells)
{
    expect("Device Name,Device Pool\na,P,<x,y>\nb\n", "2:a|P+ 3:b| ");
    expect("Device Name,Device Pool,,\na,P,<x,y>\nb,Q,,\n", "2:a|P+ 3:b|Q ");
}

TEST(test_csv_table__a_family_is_in_the_order_of_its_numbers)
{
    expect("Line 10,Line 2,Line CSS 1,Device Name,Device Pool,Line 2,Line 1\nj,b,x,a,P,y\n",
           "2:a|P||b|j ");
}

TEST(test_csv_table__a_row_may_have_150000_cells)
{
    char *text = NULL;
    size_t size = 0;
    FILE *f = open_memstream(&text, &size);
    fputs("Device Name,Device Pool", f);
    for (int i = 1; i <= 50000; i++) {
        fprintf(f, ",Line %d,Type %d,Description %d", i, i, i);
    }
    fputs("\na,P", f);
    for (int i = 1; i <= 50000; i++) {
        fprintf(f, ",%d,t,d", i);
    }
    fclose(f);

    expect_bytes(text, size, "2:a|P|49998|49999|50000 ");
    assert_int_equal(family_n, 50000);
    free(text);
}

TEST(test_csv_table__utf8_and_windows_1252_give_utf8)
{
    expect("\xEF\xBB\xBF"
           "Device Name,Device Pool\nZ\xC3\xBCrich,\xE2\x82\xAC\n",
           "2:Z\xC3\xBCrich|\xE2\x82\xAC ");
    expect("Device Name,Device Pool\nZ\xFCrich,\x80\n", "2:Z\xC3\xBCrich|\xE2\x82\xAC ");
}

TEST(test_csv_table__utf16_is_read_in_both_orders_with_and_without_a_mark)
{
    static const uint16_t units[] = u"\uFEFFDevice Name\tDevice Pool\r\n\u00FC\t\U0001F4DE\r\n";
    const size_t n = sizeof units / sizeof *units - 1;

    for (size_t big = 0; big < 2; big++) {
        char bytes[sizeof units];
        for (size_t i = 0; i < n; i++) {
            bytes[2 * i + big] = (char)(units[i] & 0xFF);
            bytes[2 * i + 1 - big] = (char)(units[i] >> 8);
        }
        expect_bytes(bytes, 2 * n, "2:\xC3\xBC|\xF0\x9F\x93\x9E ");
        expect_bytes(bytes + 2, 2 * n - 2, "2:\xC3\xBC|\xF0\x9F\x93\x9E ");
    }
}

TEST(test_csv_table__what_stands_for_no_character_is_replaced)
{
    /* Half a surrogate pair within the text, and another at its end. */
    uint16_t units[] = u"\uFEFFDevice Name\tDevice Pool\n?a\tb?";
    const size_t n = sizeof units / sizeof *units - 1;
    units[n - 5] = 0xDC00;
    units[n - 1] = 0xD800;

    expect_bytes((const char *)units, 2 * n,
                 "2:\xEF\xBF\xBD"
                 "a|b\xEF\xBF\xBD ");
    expect("Device Name,Device Pool\n\x81\xFC,x\n", "2:\xEF\xBF\xBD\xC3\xBC|x ");
}

TEST(test_csv_table__a_line_end_may_straddle_two_blocks)
{
    for (size_t n = 470; n < 490; n++) {
        char *text = padded("a,P,", 'x', n, "\r\nb,Q\r\n");
        expect(text, "2:a|P 3:b|Q ");
        free(text);
    }
}

TEST(test_csv_table__a_file_of_another_kind_is_named)
{
    expect_refusal("PK\x03\x04secret", "phone.csv is an Excel workbook (.xlsx) or a zip");
    expect_refusal("\xD0\xCF\x11\xE0secret", "phone.csv is an Excel workbook (.xls)");
    expect_refusal("\x1F\x8Bsecret", "phone.csv is compressed with gzip");

    assert_int_equal(read_in_steps("\177ELF\2\1\1\0\0\0\0\0", 12, 1), ERR_INVALID);
    assert_non_null(strstr(why, "phone.csv is not text"));
}

TEST(test_csv_table__a_missing_column_is_named)
{
    expect_refusal("Title\nDevice Name;Pool\nsecret;secret\n",
                   "phone.csv:2: the heading lacks the column `Device Pool`");
    expect_refusal("secret,secret\n",
                   "phone.csv: no line is a heading with the columns `Device Name`, `Device Pool`");
}

TEST(test_csv_table__a_stray_quote_does_not_swallow_rows)
{
    expect_refusal("Device Name,Device Pool\na,\"secret\nb,Q\n", ":2: a quote is never closed");
    expect_refusal("Device Name,Device Pool\na,\"secret\" desk\nb,\"Q\"\n", ":2: a quoted cell");
    expect_refusal("Device Name,Device Pool\na,\"secret\nb,\"Q\"\n", ":2: a quoted cell");
}

TEST(test_csv_table__cells_and_rows_have_limits)
{
    char *unwanted = padded("a,P,", 'x', CSV_TABLE_CELL_MAX + 1, "\n");
    char *wanted = padded("a,", 'x', CSV_TABLE_CELL_MAX + 1, "\n");
    char *row = padded("a,P,", 'x', CSV_TABLE_ROW_MAX, "\n");

    expect(unwanted, "2:a|P ");
    expect_refusal(wanted, "phone.csv:2: a cell is longer than 64 KiB");
    expect_refusal(row, "phone.csv:2: the row is longer than 16 MiB");

    free(unwanted);
    free(wanted);
    free(row);
}

TEST(test_csv_table__an_error_of_the_caller_ends_the_reading)
{
    const char *text = "Device Name,Device Pool\nstop,P\nb,Q\n";

    assert_int_equal(read_in_steps(text, strlen(text), SIZE_MAX), ERR_FULL);
    assert_string_equal(rows, "2:stop|P ");
    assert_string_equal(why, "");
}

TEST(test_csv_table__a_failed_read_is_not_the_end_of_the_table)
{
    FILE *folder = fopen(".", "re");
    assert_non_null(folder);
    const struct csv_table_reader reader = {"here", columns, 3,   csv_table_from_file,
                                            folder, take,    NULL};

    assert_int_equal(csv_table_read(&reader, why), ERR_IO);
    assert_string_equal(why, "here cannot be read");
    fclose(folder);
}

TEST(test_csv_table__rounded_numbers_are_recognized)
{
    assert_true(csv_table_rounded("4.42079E+11"));
    assert_true(csv_table_rounded("4,42079e+11"));
    assert_true(csv_table_rounded("1E+12"));
    assert_false(csv_table_rounded("+442079460000"));
    assert_false(csv_table_rounded("1E12"));
    assert_false(csv_table_rounded("4.4E+"));
    assert_false(csv_table_rounded(""));
}
