/* raft_reached: how far a node's log has got, noted outside its Raft folder. A log that ends before
 * that was put back from a copy.
 *
 * The note is raised after an append is on disk, and is synced later with the mark, so it costs a
 * commit no wait. It is lowered and synced before the log is cut. So no crash leaves it ahead of
 * the node's own log. Its format is that of the mark in raft_check.h. */
#ifndef NODE_RUNTIME_RAFT_RAFT_REACHED_H
#define NODE_RUNTIME_RAFT_RAFT_REACHED_H

#include <stdint.h>

/* `rehome-node OPTION STATE_DIR` exits with 0 if raft_reached_is_ahead. */
#define RAFT_REACHED_OPTION "--is-old-log"

/* Open the note in a node's state folder, and lock it until the descriptor is closed. -1: see
 * errno. */
int raft_reached_open(const char *state_dir);
/* A failure leaves an earlier index, which is safe. */
void raft_reached_raise(int fd, uint64_t index);
/* Set the note durably. false: see errno. */
bool raft_reached_lower(int fd, uint64_t index);

/* Whether the log in this state folder is intact, but ends before the note. false while the node
 * runs: its files then change as they are read. It changes no file. */
bool raft_reached_is_ahead(const char *state_dir);

#endif
