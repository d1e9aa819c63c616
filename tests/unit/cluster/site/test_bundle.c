#include "cluster/site/bundle.h"
#include "cluster/terminal/outcome.h"
#include "cluster/terminal/text.h"
#include "tests/unit/cluster/site/packed.h"

static struct folder folder;
static char error[512];
static char seen[512]; /* each member as "name=text ", with "!" if it is alone */

static const struct packed_file export[] = {
    {"./export/a.csv", "one", 0}, {"./export/._a.csv", "resource fork", 0},
    {"export\\b.csv", "", 0},     {"unwanted", "secret", 0},
    {"c.csv", "three", 0},        {NULL, NULL, 0},
};

static int set_up(void **)
{
    folder = folder_make();
    static bool captures;
    if (!captures) {
        outcome_capture(error, sizeof error);
        captures = true;
    }
    return 0;
}

static int tear_down(void **)
{
    return packed_remove(&folder);
}

static const char *at(const char *name)
{
    return folder_file(&folder, name);
}

static bool wanted(void *, const char *name)
{
    return strcmp(name, "unwanted") != 0;
}

static int take(void *, const struct bundle_member *member)
{
    text_add(seen, sizeof seen, "%s%s=", member->name, member->alone ? "!" : "");

    char bytes[4];
    long got = 0;
    while ((got = member->read(member->source, bytes, sizeof bytes)) > 0) {
        text_add(seen, sizeof seen, "%.*s", (int)got, bytes);
    }
    text_add(seen, sizeof seen, " ");

    if (got < 0) {
        return bundle_refuse(member, ERR_IO, "");
    }
    return strcmp(member->name, "stop") == 0 ? OUTCOME_NO : OUTCOME_DONE;
}

static int walk(const char *name, bool inner_archives)
{
    const struct bundle_visitor visitor = {wanted, take, NULL, inner_archives};
    seen[0] = '\0';
    return bundle_walk(at(name), &visitor);
}

static void expect(const char *name, const char *expected)
{
    assert_int_equal(walk(name, false), OUTCOME_DONE);
    assert_string_equal(seen, expected);
}

static void gzip(const char *name, const char *text)
{
    packed_archive(at(name), "raw", "gzip", (struct packed_file[]){{"x", text, 0}, {0}});
}

static struct packed_file load(const char *name, char ret[static 4096])
{
    FILE *f = fopen(at(name), "re");
    assert_non_null(f);
    const size_t size = fread(ret, 1, 4096, f);
    fclose(f);
    return (struct packed_file){name, ret, size};
}

TEST_WITH(test_bundle__every_kind_of_archive_gives_the_same_members, set_up, tear_down)
{
    const char *const kinds[][2] = {{"pax", NULL}, {"pax", "gzip"}, {"pax", "xz"}, {"zip", NULL}};

    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        packed_archive(at("export"), kinds[i][0], kinds[i][1], export);
        expect("export", "a.csv=one b.csv= c.csv=three ");
    }
}

TEST_WITH(test_bundle__a_folder_is_walked_by_name_with_its_subfolders, set_up, tear_down)
{
    assert_int_equal(mkdir(at("b"), 0700), 0);
    assert_int_equal(mkfifo(at("pipe"), 0600), 0);
    packed_plain(at("c"), "three");
    gzip("b/inner.gz", "two");
    packed_plain(at("a"), "");
    packed_plain(at("._a"), "resource fork");
    packed_plain(at("unwanted"), "secret");

    expect("", "a= inner=two c=three ");
}

TEST_WITH(test_bundle__a_single_file_is_its_own_member, set_up, tear_down)
{
    packed_plain(at("unwanted"), "plain");
    packed_plain(at("empty"), "");
    gzip("a.csv.gz", "packed");

    expect("unwanted", "unwanted!=plain ");
    expect("empty", "empty!= ");
    expect("a.csv.gz", "a.csv!=packed ");
}

TEST_WITH(test_bundle__inner_archives_are_opened_on_request, set_up, tear_down)
{
    char bytes[3][4096];
    packed_archive(at("day.tar.gz"), "pax", "gzip", export);
    packed_archive(at("day.zip"), "zip", NULL, (struct packed_file[]){{"z", "zipped", 0}, {0}});
    gzip("d.gz", "four");
    const struct packed_file month[] = {
        load("day.tar.gz", bytes[0]), load("day.zip", bytes[1]), load("d.gz", bytes[2]), {0}};
    packed_archive(at("month.tar"), "pax", NULL, month);

    expect("month.tar", "d=four ");
    assert_int_equal(walk("month.tar", true), OUTCOME_DONE);
    assert_string_equal(seen, "a.csv=one b.csv= c.csv=three z=zipped d=four ");
}

TEST_WITH(test_bundle__an_archive_that_is_cut_short_is_bad_data, set_up, tear_down)
{
    const struct packed_file files[] = {{"a", "one", 0}, {"b", "two", 0}, {0}};
    const struct {
        const char *format;
        const char *filter;
        off_t length;
    } cuts[] = {{"pax", NULL, 514}, {"pax", NULL, 1100}, {"pax", "gzip", 60}, {"zip", NULL, 50}};

    for (size_t i = 0; i < sizeof cuts / sizeof *cuts; i++) {
        packed_archive(at("export"), cuts[i].format, cuts[i].filter, files);
        assert_int_equal(truncate(at("export"), cuts[i].length), 0);

        assert_int_equal(walk("export", false), OUTCOME_DATA);
        assert_non_null(strstr(error, "/export is damaged or cut short"));
    }
}

TEST_WITH(test_bundle__a_workbook_is_named, set_up, tear_down)
{
    const struct packed_file parts[] = {{"[Content_Types].xml", "<Types/>", 0}, {0}};
    packed_archive(at("phones.xlsx"), "zip", NULL, parts);

    assert_int_equal(walk("phones.xlsx", false), OUTCOME_DATA);
    assert_non_null(strstr(error, "phones.xlsx is an Excel workbook"));
}

TEST_WITH(test_bundle__a_missing_file_is_an_error_of_input, set_up, tear_down)
{
    assert_int_equal(walk("nowhere", false), OUTCOME_IO);
    assert_non_null(strstr(error, "nowhere: No such file"));
}

TEST_WITH(test_bundle__a_loop_of_links_ends, set_up, tear_down)
{
    assert_int_equal(symlink(".", at("loop")), 0);

    assert_int_equal(walk("", false), OUTCOME_DATA);
    assert_non_null(strstr(error, "more than 16 folders or archives deep"));
}

TEST_WITH(test_bundle__the_visitor_can_end_the_walk, set_up, tear_down)
{
    packed_plain(at("stop"), "here");
    packed_plain(at("z"), "never");

    assert_int_equal(walk("", false), OUTCOME_NO);
    assert_string_equal(seen, "stop=here ");
}

static void flip(const char *name, long from_end)
{
    FILE *f = fopen(at(name), "r+e");
    assert_non_null(f);
    assert_int_equal(fseek(f, -from_end, SEEK_END), 0);
    const int byte = fgetc(f);
    assert_int_equal(fseek(f, -from_end, SEEK_END), 0);
    fputc(byte ^ 1, f);
    assert_int_equal(fclose(f), 0);
}

TEST_WITH(test_bundle__a_gzip_file_with_a_wrong_crc_or_length_is_refused, set_up, tear_down)
{
    /* The trailer lies far behind the last byte that the visitor wants. */
    static char padding[300000];
    const struct packed_file files[] = {
        {"a", "one", 0}, {"unwanted", padding, sizeof padding}, {NULL, NULL, 0}};
    packed_archive(at("x.tgz"), "pax", "gzip", files);
    expect("x.tgz", "a=one ");

    for (long from_end = 1; from_end <= 8; from_end++) {
        flip("x.tgz", from_end);
        assert_int_equal(walk("x.tgz", false), OUTCOME_DATA);
        assert_non_null(strstr(error, "x.tgz is damaged"));
        flip("x.tgz", from_end);
    }
}
