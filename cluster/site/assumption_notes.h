/* assumption_notes: the comments of a topology file that say what was assumed about the site.
 *
 *     # assumed: A sentence, which may go on
 *     #   in further lines.
 *
 * An import writes them, the user deletes each one that is checked, and `rehome impact` shows the
 * rest. */
#ifndef CLUSTER_SITE_ASSUMPTION_NOTES_H
#define CLUSTER_SITE_ASSUMPTION_NOTES_H

#include "node/base/topology.h"

#include <jansson.h>
#include <stdio.h>

/* An imported file that has lists `guessed` says so. Those of release 1.0.0 have neither. */
#define ASSUMPTION_NOTES_HEAD "# Imported from an export of Unified CM. `guessed` lists"

/* The words by which assumption_notes_parse_open recognises the import's sentence about each guess.
 * Stored files contain them, so they must not change. */
#define ASSUMPTION_NOTES_ROLE       " is the publisher."
#define ASSUMPTION_NOTES_CTIMANAGER "Check this first: it decides which losses"
#define ASSUMPTION_NOTES_PLACES     "A server without a `place` may stand anywhere."
#define ASSUMPTION_NOTES_GATEWAYS   "Each trunk and gateway among the devices brings callers."
#define ASSUMPTION_NOTES_AGENTS     " guessed, because a PG's user does not name "
#define ASSUMPTION_NOTES_TRAFFIC    "The calls are made up and short,"

/* Replace by a blank each character of `text` that could end a YAML comment or control a terminal,
 * and by '?' each byte that is not UTF-8. The text does not grow. */
void assumption_notes_clean(char *text);

/* Write the sentence as one comment, whatever it contains. */
void assumption_notes_write(FILE *f, const char *sentence);

/* A new JSON array with the sentences of a topology file's text, which is UTF-8. */
json_t *assumption_notes_parse(const char *text);
/* As assumption_notes_parse, without an import's sentences about guesses that `t` no longer
 * marks. */
json_t *assumption_notes_parse_open(const char *text, const struct topology *t);
/* As assumption_notes_parse_open, for a file in UTF-8 or UTF-16. A file that cannot be read has
 * none. */
json_t *assumption_notes_read(const char *path, const struct topology *t);

#endif
