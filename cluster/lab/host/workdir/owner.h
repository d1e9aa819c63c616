/* owner: preserves the ownership of a user's workdir when root works in it. New files belong to the
 * owner of their folder, and processes run as the cluster's owner. For other users, and in root's
 * own folders, these functions do nothing. */
#ifndef CLUSTER_LAB_HOST_WORKDIR_OWNER_H
#define CLUSTER_LAB_HOST_WORKDIR_OWNER_H

/* Give a new file or folder to the owner of the folder that it is in. */
void owner_inherit(const char *path);
/* Give root's files in a folder to the folder's owner: now, and when this program ends. */
void owner_keep(const char *folder);
void owner_give(const char *folder);
/* Permanently become the owner of a folder, unless that user may not run `program`: then nothing
 * changes and the result is true. false: see errno. */
bool owner_become(const char *folder, const char *program);

#endif
