/* memory_io: a raft_io without disk and network: every write succeeds, and every message is lost.
 * Callbacks run only in memory_io_pump, never inside the call that started the request. */
#ifndef TESTS_FUZZ_MEMORY_IO_H
#define TESTS_FUZZ_MEMORY_IO_H

#include <raft.h>
#include <stdint.h>

struct memory_io;

struct memory_io *memory_io_new(void);
void memory_io_free(struct memory_io **m);
struct raft_io *memory_io_raft(struct memory_io *m);
/* Advances the clock of libraft, and completes all pending requests. */
void memory_io_pump(struct memory_io *m, uint32_t ms);

#endif
