/* cluster_view: gives the read-only commands one interface to a running cluster and to a moment of
 * a recorded run.
 *
 *   rehome status                     asks the processes
 *   rehome status --run R --at T      replays the run file R up to T */
#ifndef CLUSTER_LAB_QUERY_CLUSTER_VIEW_H
#define CLUSTER_LAB_QUERY_CLUSTER_VIEW_H

#include "cluster/judge/reader/event_choice.h"
#include "cluster/lab/breaking/faults.h"
#include "cluster/lab/host/workdir/workdir.h"
#include "cluster/lab/operator/operator.h"
#include "cluster/lab/operator/status_poll.h"
#include "cluster/lab/operator/tail.h"
#include "cluster/lab/query/story.h"
#include "cluster/terminal/options.h"

struct view {
    struct cluster cluster;         /* for a recorded run, only the name and the topology are set */
    struct operator_client *client; /* connections to the processes; NULL if none are needed */
    struct recorded_run *past;      /* NULL: a live cluster, running or not */
    struct cluster_status cluster_status;
};

/* What a command needs before it starts; each level includes the previous one. */
enum cluster_view_need {
    CLUSTER_VIEW_NOTHING,
    CLUSTER_VIEW_FILES, /* the cluster's state files; no process is queried */
    CLUSTER_VIEW_ASKED, /* a survey of the processes, even if none replies */
    CLUSTER_VIEW_ALIVE  /* at least one process must reply */
};

/* Open the cluster that the options select, or the recorded run at the moment of --at. If its files
 * suffice, the status of a run has only the two times. Prints any error. *ret must be zeroed
 * before, and must be closed even on failure. */
MUST_CHECK int cluster_view_open(const struct options_spec *spec, const struct options *o,
                                 enum cluster_view_need need, struct view *ret);
void cluster_view_close(struct view *s);

/* A node by its name or role; NULL: the leader, else one that answers. */
MUST_CHECK int cluster_view_node(const struct view *s, const char *word_or_null,
                                 struct proc_id *ret);
/* A device, or a placeholder with only the name `none` if it does not exist. */
struct device_info cluster_view_device(const struct topology *t, struct device_id id,
                                       const char *none);
/* What a running controller side does, in words: "serves alone". Empty if it has no other side. */
const char *cluster_view_controller_duty(const struct cluster_status_proc *side);
/* Find a device by name or number. If there is none, the command ends and suggests the nearest
 * name. */
struct device_id cluster_view_find_device(const struct topology *t, const char *word);
/* All devices, route points included, in one node's copy of the registry; the caller frees the
 * rows. Without a quorum that copy still shows devices at dead nodes. See status_poll_devices. */
MUST_CHECK enum err cluster_view_devices(struct view *s, struct proc_id node, bool linearizable,
                                         struct msg_op_device **ret_rows, uint32_t *ret_n,
                                         uint64_t *ret_index, enum reason *ret_reason);
/* Counts the phones and gateways by where they are registered. */
void cluster_view_homes(struct view *s, struct cluster_status_homes *ret);
/* The call legs of all fleets and SIP devices; the agents of all active PG sides. A process that
 * does not reply contributes none. The caller frees the rows. */
struct msg_op_call *cluster_view_calls(struct view *s, uint32_t *ret_n);
struct msg_op_agent *cluster_view_agents(struct view *s, uint32_t *ret_n);
/* The active faults; the caller frees them with faults_free. */
void cluster_view_faults(const struct view *s, struct faults *ret);

struct cluster_view_query {
    struct event_choice choice;
    bool lines;    /* false: the line of an event may be empty, which saves most of the work */
    uint64_t last; /* the caller needs only the last so many; 0: all */
};

/* Call `each` for the chosen events until now, or until the moment of a recorded run. If that
 * cannot be read, the command ends. */
void cluster_view_events(const struct view *s, const struct cluster_view_query *query,
                         tail_event *each, void *context);
/* The events of each of the calls; the caller frees the stories. */
void cluster_view_stories(const struct view *s, const struct call_id *calls, size_t n,
                          struct story **ret_stories);

/* A time on the clock of the cluster as RFC 3339; "-" for 0. */
const char *cluster_view_stamp(const struct view *s, int64_t at_us, char *ret, size_t size);
/* For a recorded run, add the keys "run" and "at" to `root`. Returns `root`. */
json_t *cluster_view_add_moment(const struct view *s, json_t *root);
/* The moment of a recorded run as "RUN at 12.5 s (fault + 0.3 s)"; "" for a live cluster. */
const char *cluster_view_moment(const struct view *s, char *ret, size_t size);

#endif
