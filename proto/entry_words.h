/* entry_words: the commands of a Raft log entry in words, for `rehome raft log` and for events. */
#ifndef PROTO_ENTRY_WORDS_H
#define PROTO_ENTRY_WORDS_H

#include "node/base/topology.h"
#include "proto/msg.h"

#define ENTRY_WORDS_LEN     200
#define ENTRY_WORDS_BARRIER "nothing; earlier entries are applied"

/* Whether one phrase covers both rows: they differ only in their device. */
bool entry_words_together(const struct msg_op_log_row *a, const struct msg_op_log_row *b);
/* Describe the command that `n` rows share: "12 register at sub1: SEP000000000001 and 11 more".
 * Only the first `named` rows are read, and their devices are listed. */
void entry_words_describe(const struct topology *t, const struct msg_op_log_row *rows,
                          uint32_t named, uint32_t n, char ret[ENTRY_WORDS_LEN]);

/* What the words of an entry hold; "" where it is another command. */
struct entry_words_fields {
    char node[NAME_LEN];      /* at which devices register */
    char number[NUMBER_LEN];  /* whose forward is written */
    char forward[NUMBER_LEN]; /* the number that calls go to */
};
/* The inverse of entry_words_describe. Runs store an entry only in these words, so they are a file
 * format, and this is its only reader. */
struct entry_words_fields entry_words_read(const char *words);

#endif
