/* good_files: the good run as the files that a cluster leaves: events.jsonl, calls.log, icm.db. */
#ifndef TESTS_UNIT_SUPPORT_GOOD_FILES_H
#define TESTS_UNIT_SUPPORT_GOOD_FILES_H

#include "cluster/judge/store/runfile.h"
#include "tests/unit/support/good_run.h"

#define GOOD_PATH 512

/* Create a temporary folder. good_files_remove deletes it, or prints its name if REHOME_TEST_KEEP
 * is set. */
void good_files_folder(char ret_dir[GOOD_PATH]);
void good_files_remove(const char *dir);
/* Append the events and legs of from_us..until_us to the files below `dir`. Call good_run_finish
 * first. */
void good_files_write(const char *dir, int64_t from_us, int64_t until_us);
/* Write the rows to icm.db. This also puts their checksums into the TCD_STORED events, so call it
 * before good_files_write. */
void good_files_database(const char *dir);
/* Change every row in icm.db, which violates TCD-2. */
void good_files_amend(const char *dir);

/* Write all files into a new folder, and record them in a run file. */
struct runfile *good_files_run(char ret_dir[GOOD_PATH]);

#endif
