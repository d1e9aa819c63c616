/* spine: the event log of a process, one JSON object per line. The same lines are published on a
 * ZeroMQ socket, the tap.
 *
 * Lines are collected during a turn of the loop and written with one write(): the file holds whole
 * lines, except for the last one after a crash, which readers skip. A line has: `at` (RFC 3339 with
 * microseconds), `at_us` (monotonic), `hlc`, `process`, `incarnation`, `seq`, `kind`, and of the
 * other fields those that are not zero. A gap in `seq` marks lines lost to a full disk. */
#ifndef NODE_RUNTIME_SPINE_H
#define NODE_RUNTIME_SPINE_H

#include "node/base/event.h"
#include "node/base/topology.h"
#include "node/runtime/zmq/link.h"

#include <stddef.h>

#define SPINE_LINE_MAX 1024
#define SPINE_FILE     "events.jsonl"

struct spine;

/* Append to DIR/events.jsonl and, with an address, publish on TAP_PORT (XPUB, CURVE). */
MUST_CHECK enum err spine_new(const char *dir, const struct topology *topology,
                              const struct link_shared *shared, const char *address,
                              struct spine **ret_spine);
void spine_free(struct spine **spine);

/* The caller fills in all fields, including `seq`. A node's own claim of a device is written at
 * once, ahead of the request. */
void spine_write(struct spine *spine, const struct event *event);
void spine_flush(struct spine *spine);
/* The number of diallers refused at the tap for lack of a known key. */
uint64_t spine_refused(const struct spine *spine);

/* One event as a line with its newline; returns its length. */
size_t spine_format(const struct topology *topology, const struct event *event,
                    char ret_line[SPINE_LINE_MAX]);

#endif
