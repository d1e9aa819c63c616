/* Fuzzes the reader of call records, as a file or an archive. Its counts must be consistent. */
#include "cluster/site/cdr.h"
#include "cluster/terminal/outcome.h"
#include "tests/fuzz/tape.h"

#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static bool is_agent(void *, const struct cdr_parties *parties)
{
    return parties->to[0] == 'A';
}

static void check_result(const struct cdr_result *r)
{
    ASSERT(r->files > 0);
    ASSERT(r->records >= r->calls);
    ASSERT(r->calls >= r->answered);
    ASSERT(r->answered >= (uint64_t)r->agent_calls + r->other_calls);
    ASSERT(r->agent_calls_mps + r->other_calls_mps > 0);
    ASSERT(r->hour_unix_s % 3600 == 0);

    char sentence[CDR_SENTENCE_LEN];
    cdr_sentence(r, sentence);
    ASSERT(sentence[strlen(sentence) - 1] == '.');
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const int fd = memfd_create("cdr", MFD_CLOEXEC);
    const ssize_t written = write(fd, data, size);
    ASSERT(written == (ssize_t)size);

    char path[32];
    snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    char error[512] = "";
    struct cdr_result result;
    outcome_capture(error, sizeof error);
    const int code = cdr_busy_hour(path, &(struct cdr_site){.is_agent = is_agent}, &result);
    outcome_capture(NULL, 0);
    close(fd);

    if (code == OUTCOME_DONE) {
        check_result(&result);
    } else {
        ASSERT(code == OUTCOME_DATA || code == OUTCOME_IO);
        ASSERT(strstr(error, path) != NULL);
    }
    return 0;
}
