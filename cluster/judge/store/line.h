/* line: one line of a process's event file or of the fleet's call log as a plain struct.
 *
 * The writers are node/runtime's; the reader is ours, because a judge must not depend on the code
 * that it judges. Unknown keys are ignored, so that writers may add some. */
#ifndef CLUSTER_JUDGE_STORE_LINE_H
#define CLUSTER_JUDGE_STORE_LINE_H

#include "cluster/judge/check/history/history.h"
#include "node/base/event_columns.h"

/* Errors   ERR_TRUNCATED  no whole JSON object: the torn end of a file
 *          ERR_UNKNOWN    a kind or a name that this topology does not have
 *          ERR_INVALID    a field is missing or of the wrong type */
MUST_CHECK enum err line_event(const struct topology *topology, const char *text, size_t n,
                               struct event *ret_event);
MUST_CHECK enum err line_leg(const struct topology *topology, const char *text, size_t n,
                             struct history_leg *ret_leg);
/* Parse a wall-clock time since 1900: RFC 3339, or the same with a blank for the T, with or without
 * fractions; any text after it is left to the caller.
 * Errors   ERR_INVALID  another form, or not a calendar date */
MUST_CHECK enum err line_wall(const char *text, int64_t *ret_wall_us);
/* Look up a name; the loader of run files uses these too. */
struct device_id line_device(const struct topology *topology, const char *name);
struct proc_id line_proc(const struct topology *topology, const char *name);
enum reason line_reason(const char *word);

/* Parse a text column of EVENT_COLUMNS into the member `to`. */
#define LINE_READ_proc(t, word, to)   ((to) = line_proc(t, word))
#define LINE_READ_kind(t, word, to)   ((to) = event_named(word))
#define LINE_READ_device(t, word, to) ((to) = line_device(t, word))
#define LINE_READ_call(t, word, to)   ((to).v = strtoull(word, NULL, 16))
#define LINE_READ_reason(t, word, to) ((to) = line_reason(word))
#define LINE_READ_net(t, word, to)    ((to) = fault_net_named(word))
#define LINE_READ_text(t, word, to)   snprintf(to, sizeof(to), "%s", word)

#endif
