#include "cluster/chaos/verdict/overview.h"

#include "cluster/terminal/memory_text.h"
#include "cluster/terminal/outcome.h"
#include "cluster/web/page/page.h"
#include "cluster/web/page/page_style.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Write a path percent-encoded, for use in a link. */
static void put_link(FILE *f, const char *path)
{
    for (const char *c = path; *c != '\0'; c++) {
        bool plain = (*c >= 'a' && *c <= 'z') || (*c >= 'A' && *c <= 'Z') ||
                     (*c >= '0' && *c <= '9') || strchr("-_./", *c) != NULL;
        fprintf(f, plain ? "%c" : "%%%02X", (unsigned char)*c);
    }
}

static void put_row(FILE *f, const struct overview_row *row)
{
    bool judged = strcmp(row->verdict, "pass") == 0 || strcmp(row->verdict, "fail") == 0 ||
                  strcmp(row->verdict, "inconclusive") == 0;
    fprintf(f, "<tr><td><span class=\"pill %s\">%s</span><td class=id>",
            judged ? row->verdict : "neutral", row->verdict);

    if (row->report[0] != '\0') {
        fputs("<a href=\"", f);
        put_link(f, row->report);
        fputs("\">", f);
    }
    page_text(f, row->name);
    fputs(row->report[0] != '\0' ? "</a><td>" : "<td>", f);
    page_text(f, row->title);
    if (row->reason[0] != '\0') {
        fputs("<br><b>", f);
        page_text(f, row->reason);
        fputs("</b>", f);
    }

    fputs("<br><span class=obs>", f);
    page_text(f, row->text);
    fputs("</span></tr>", f);
}

int overview_write(const char *path, const char *site, const struct overview_row *rows, uint32_t n)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);

    fputs("<!doctype html><html lang=en><head><meta charset=utf-8>"
          "<meta name=viewport content=\"width=device-width,initial-scale=1\"><title>",
          f);
    page_printf(f, "%s: what happens when servers fail", site);
    fputs("</title>", f);
    page_style_write(f);

    fputs("</head><body><main><p class=site>", f);
    page_text(f, site);
    fputs("</p><h1>What happens when servers fail</h1><section class=long><table class=checks>"
          "<thead><tr><th>verdict<th>scenario<th>what it showed</tr></thead><tbody>",
          f);
    for (uint32_t i = 0; i < n; i++) {
        put_row(f, &rows[i]);
    }
    fputs("</tbody></table></section></main></body></html>\n", f);
    memory_text_end(f);

    bool written = workdir_write(path, text, length) == ERR_OK;
    free(text);
    if (!written) {
        return outcome_errno(OUTCOME_IO, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}
