/* disk_unnamed: files without a name (O_TMPFILE), which libraft needs and libfuse does not offer.
 *
 * Since 6.1, Linux requests such a file in the same form as a named file. The request is therefore
 * rewritten on its way in: the file is opened at once, and gets a name that no other file can
 * have. */
#ifndef CLUSTER_LAB_MAIN_DISK_UNNAMED_H
#define CLUSTER_LAB_MAIN_DISK_UNNAMED_H

struct fuse_session;

/* Install the rewriting; call before the first request. Files are made in the folder `under`. */
bool disk_unnamed_begin(struct fuse_session *session, int under);
/* The descriptor behind an unnamed file's path, until the file is released; -1 for other paths. */
int disk_unnamed_fd(const char *path);

#endif
