/* manual: parts of docs/ that are made of the lists of the code, and compared with them.
 *
 * A part stands between `<!-- made: NAME -->` and `<!-- /made -->`. A test writes it anew when
 * REHOME_WRITE is set: REHOME_WRITE=1 ctest --preset dev -R manual. */
#ifndef TESTS_UNIT_SUPPORT_MANUAL_H
#define TESTS_UNIT_SUPPORT_MANUAL_H

/* Fails, unless the part of the page is `text`. */
void manual_check(const char *page, const char *name, const char *text);

#endif
