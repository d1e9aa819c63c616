/* raft_backup: `rehome raft backup`. It works on a cluster that runs or is down. */
#ifndef CLUSTER_COMMAND_RAFT_BACKUP_H
#define CLUSTER_COMMAND_RAFT_BACKUP_H

#include "cluster/lab/query/cluster_view.h"
#include "cluster/lab/state/backup.h"

/* Returns the exit code, which is 0 only if the file holds every acknowledged write. */
int raft_backup(const struct options *o, const struct view *s);
/* The keys that the JSON of `backup`, `restore` and `recover` shares. */
json_t *raft_backup_json(const struct backup *content, struct registry_era at);

#endif
