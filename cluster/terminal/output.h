/* output: checks standard output for write errors once, however the program ends, so that callers
 * need not. */
#ifndef CLUSTER_TERMINAL_OUTPUT_H
#define CLUSTER_TERMINAL_OUTPUT_H

/* Call before printing. Lost output then ends the program with OUTCOME_IO and a message, or
 * silently with SIGPIPE if only the reader has gone. */
void output_begin(void);
/* Flush stdout, and return whether every write has succeeded. An endless printing loop stops on
 * false. */
bool output_arrives(void);

#endif
