/* gunzip: unpacks a gzip stream, and checks its length and CRC, which libarchive does not. A stream
 * of any other kind passes unchanged. */
#ifndef CLUSTER_SITE_GUNZIP_H
#define CLUSTER_SITE_GUNZIP_H

#include <stddef.h>

struct gunzip;

/* Whether a stream that begins with these two bytes is gzip. */
bool gunzip_begins(const unsigned char bytes[2]);

/* `read` is that of struct csv_table_reader. */
struct gunzip *gunzip_new(long (*read)(void *source, char *bytes, size_t room), void *source);
/* `g` may be NULL. */
void gunzip_free(struct gunzip *g);

/* The next bytes, valid until the next call. Returns their count, 0 at the end, or -1 after an
 * error. */
long gunzip_next(struct gunzip *g, const void **ret_bytes);
/* Read a gzip stream to its end, where the CRC is. Returns false after an error. */
bool gunzip_finish(struct gunzip *g);
/* What is wrong with the bytes; NULL if nothing is, or if `read` failed. */
const char *gunzip_damage(const struct gunzip *g);

#endif
