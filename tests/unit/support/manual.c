#include "tests/unit/support/manual.h"

#include "tests/unit/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PAGE_MAX 200000
#define MARK_LEN 64

static size_t read_page(const char *path, char *ret)
{
    FILE *f = fopen(path, "r");
    assert_non_null(f);
    size_t n = fread(ret, 1, PAGE_MAX - 1, f);
    assert_true(n < PAGE_MAX - 1);
    ret[n] = '\0';
    assert_int_equal(fclose(f), 0);
    return n;
}

static void write_page(const char *path, const char *page, size_t before, const char *text,
                       const char *after)
{
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    fprintf(f, "%.*s%s%s", (int)before, page, text, after);
    assert_int_equal(fclose(f), 0);
}

void manual_check(const char *path, const char *name, const char *text)
{
    static char page[PAGE_MAX];
    char mark[MARK_LEN];
    read_page(path, page);
    snprintf(mark, sizeof mark, "<!-- made: %s -->\n", name);
    char *begin = strstr(page, mark);
    char *end = begin != NULL ? strstr(begin, "<!-- /made -->") : NULL;
    if (begin == NULL || end == NULL) {
        fail_msg("%s has no part %s", path, name);
        return;
    }
    begin += strlen(mark);
    if ((size_t)(end - begin) == strlen(text) && strncmp(begin, text, strlen(text)) == 0) {
        return;
    }
    if (getenv("REHOME_WRITE") == NULL) {
        fail_msg("%s: the part %s is not as the code is; write it anew with\n"
                 "REHOME_WRITE=1 ctest --preset dev -R manual",
                 path, name);
    }
    write_page(path, page, (size_t)(begin - page), text, end);
}
