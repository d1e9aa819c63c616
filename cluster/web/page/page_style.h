/* page_style: how the report looks, in light and dark mode, on a screen and on paper. */
#ifndef CLUSTER_WEB_PAGE_PAGE_STYLE_H
#define CLUSTER_WEB_PAGE_PAGE_STYLE_H

#include <stdio.h>

/* Write the page's complete style element; it needs no external files. */
void page_style_write(FILE *f);
/* The page's rules as a separate style sheet. */
void page_style_rules(FILE *f);

#endif
