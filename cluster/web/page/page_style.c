#include "cluster/web/page/page_style.h"

/* page_style.css, embedded by the build. */
extern const char page_style_css[];

void page_style_rules(FILE *f)
{
    fputs(page_style_css, f);
}

void page_style_write(FILE *f)
{
    fputs("<style>", f);
    page_style_rules(f);
    fputs("</style>", f);
}
