/* store_outside: lets programs outside an ordinary user's namespace read a database on a disk that
 * can be broken.
 *
 * Such a disk is mounted only inside, and shares neither locks nor memory with the files below it.
 * SQLite's connections need both. So the disk shows a database as a link to the real file, which
 * every connection then opens. The daemon alone writes the WAL through the disk, so that its faults
 * hit every commit. */
#ifndef NODE_RUNTIME_STORE_STORE_OUTSIDE_H
#define NODE_RUNTIME_STORE_STORE_OUTSIDE_H

/* Only in such a namespace: the root folder once more, without the disks. */
#define STORE_OUTSIDE "/run/rehome-outside"

/* The name of the VFS with which a daemon opens its database. */
const char *store_outside_vfs(void);

#endif
