#include "cluster/lab/host/machine/ssh_path.h"

#include <string.h>

/* Write a character of a quoted string. */
static void put(FILE *out, char c)
{
    if (c == '\\' || c == '"') {
        fputc('\\', out);
    }
    fputc(c, out);
}

/* Include takes a glob pattern. Newer versions of ssh also expand % and $ in it, and no escape
 * works for both old and new. So these, and control characters, become the wildcard `?`. */
void ssh_path_include(FILE *out, const char *path)
{
    fputc('"', out);
    for (; *path != '\0'; path++) {
        if (*path == '%' || *path == '$' || (unsigned char)*path < ' ') {
            fputc('?', out);
            continue;
        }
        if (strchr("*?[]\\", *path) != NULL) {
            put(out, '\\');
        }
        put(out, *path);
    }
    fputc('"', out);
}
