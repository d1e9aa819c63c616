/* sip_log: a node's sip.jsonl: the SIP messages that it has traced, whole, one JSON object a line.
 *
 * Credentials are blanked. In `text`, each character is one byte of the message. The log is only
 * for people: it is never synced, and a line that cannot be written is lost.
 *
 * Source: docs/reference/live.md, "SIP". */
#ifndef NODE_RUNTIME_SIP_LOG_H
#define NODE_RUNTIME_SIP_LOG_H

#include "node/base/endpoint.h"
#include "node/base/id.h"
#include "node/base/time.h"

#include <stddef.h>

#define SIP_LOG_FILE       "sip.jsonl"
#define SIP_LOG_OLDER_FILE "sip.older.jsonl" /* a full file gets this name */
#define SIP_LOG_FILE_MAX   (8 << 20)         /* bytes */
#define SIP_LOG_TEXT_MAX   16384             /* bytes; a longer message is cut */
/* Further messages are only counted, so that a storm does not take the disk from Raft. */
#define SIP_LOG_PER_SECOND 1000

struct sip_log_message {
    struct instant at;
    int64_t wall_us;
    struct endpoint from, to;
    bool tcp;
    const char *bytes;
    size_t length;
};

struct sip_log;

/* `dir` and `process` are borrowed. */
struct sip_log *sip_log_new(const char *dir, const char *process, struct incarnation incarnation);
/* Accepts NULL. */
void sip_log_free(struct sip_log **log);
void sip_log_write(struct sip_log *log, const struct sip_log_message *message);

#endif
