/* page: writes HTML to a file: escaped text, fixed fragments and formatted durations. */
#ifndef CLUSTER_WEB_PAGE_PAGE_H
#define CLUSTER_WEB_PAGE_PAGE_H

#include "cluster/judge/text/page_time.h"

#include <stdio.h>

/* Text with & < > " ' escaped; control characters below 0x20 are left out. */
void page_text(FILE *f, const char *text);
/* The same for a message of ours, in which `commands` stand between backticks. */
void page_prose(FILE *f, const char *text);
/* Write a fragment of an embedded HTML file: the lines from `<!-- name -->`, which must exist, to
 * the next blank line. Each $1 to $9 is replaced by that value, escaped. A line break between two
 * tags is dropped, and any other becomes a space. */
void page_fragment_of(FILE *f, const char *html, const char *name,
                      const char *const values_or_null[]);
/* Write a fragment of page_fragments.html. */
void page_fragment(FILE *f, const char *name);
/* Like printf, with the result escaped as by page_text. */
__attribute__((format(printf, 2, 3))) void page_printf(FILE *f, const char *format, ...);

#endif
