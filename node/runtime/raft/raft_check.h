/* raft_check: verifies the files that libraft left on disk, before libraft loads them. It also
 * reads and encodes the mark: our own file with the highest index that the log is known to have
 * reached. The other formats are those of <raft/uv.h>. */
#ifndef NODE_RUNTIME_RAFT_RAFT_CHECK_H
#define NODE_RUNTIME_RAFT_RAFT_CHECK_H

#include "node/base/err.h"

#include <stddef.h>
#include <stdint.h>

#define RAFT_CHECK_TEXT_LEN  512
#define RAFT_CHECK_MARK      "mark"
#define RAFT_CHECK_MARK_LEN  24
#define RAFT_CHECK_FILES_MAX 4096

/* Check the whole folder, as described at raft_disk_check(). */
MUST_CHECK enum err raft_check_folder(const char *folder, char ret_text[RAFT_CHECK_TEXT_LEN]);
/* The same without any change, and the index at which the log ends; 0: it is empty. */
MUST_CHECK enum err raft_check_last(const char *folder, uint64_t *ret_index);

/* Continue libraft's checksum: CRC-32 with the polynomial 04c11db7, not reflected, from 0. */
uint32_t raft_check_crc32(const uint8_t *bytes, size_t len, uint32_t crc);

/* The mark: "RHMARK01", the index, and its complement. */
void raft_check_mark_encode(uint64_t index, uint8_t ret_bytes[RAFT_CHECK_MARK_LEN]);
/* ERR_UNKNOWN: no mark has been written yet. */
MUST_CHECK enum err raft_check_mark_read(const char *folder, const char *file, uint64_t *ret_index);

#endif
