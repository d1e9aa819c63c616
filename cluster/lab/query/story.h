/* story: the history of one call across all processes, one sentence for each event.
 *
 *   all events --story_link--> the calls that transfers and conferences link to this one
 *   all events --story_take--> the events of these calls, of their devices and agents, and of
 *                              faults and failovers meanwhile
 *   records    --story_row---> the logger's records of these calls
 *              --story_sentences--> sentences, in the order of time */
#ifndef CLUSTER_LAB_QUERY_STORY_H
#define CLUSTER_LAB_QUERY_STORY_H

#include "node/base/event.h"
#include "node/base/topology.h"

#define STORY_TEXT_LEN 512

struct story;

/* The topology is borrowed. */
struct story *story_new(const struct topology *topology, struct call_id call);
void story_free(struct story **s);

/* Pass every event to story_link, in the order of time; then every event to story_take. */
void story_link(struct story *s, const struct event *e);
void story_take(struct story *s, const struct event *e);
/* To read less, pass only the events of call_state to story_link. Then pass those of story_calls to
 * story_expect, and those and the events of story_context_kinds to story_take, until the story is
 * told. Before the first event of its calls, story_prelude_kinds are enough. Both lists end with
 * EVENT_NONE. */
extern const enum event_kind story_context_kinds[], story_prelude_kinds[];
const struct call_id *story_calls(struct story *s, size_t *ret_n);
void story_expect(struct story *s, const struct event *e);
bool story_is_told(const struct story *s);
/* Whether a call belongs to the story, once its events were taken. */
bool story_has(const struct story *s, struct call_id call);
/* Add one of the logger's records, with its summary: "2 s (talk 2)". */
void story_row(struct story *s, int64_t recovery_key, const char *text);
/* Whether the story has any event or record. */
bool story_known(const struct story *s);

/* `e` is the event of the sentence; NULL for a record that has no event. */
typedef void story_each(void *context, const struct event *e, const char *sentence);
void story_sentences(struct story *s, story_each *each, void *context);

#endif
