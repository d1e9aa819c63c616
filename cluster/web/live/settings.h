/* settings: how a live page is served. `rehome up` writes them into the folder of the cluster; only
 * its owner can read the file. */
#ifndef CLUSTER_WEB_LIVE_SETTINGS_H
#define CLUSTER_WEB_LIVE_SETTINGS_H

#include "node/base/err.h"
#include "node/base/id.h"

#include <jansson.h>

#define SETTINGS_FILE      "page.json"
#define SETTINGS_PATH_LEN  1024
#define SETTINGS_TOKEN_LEN 33
#define SETTINGS_HOST_LEN  256
#define SETTINGS_HINTS_LEN 4096

/* The environment variable that passes `began_us` to the commands that a page runs. */
#define SETTINGS_LIFE "REHOME_PAGE_LIFE"

struct settings {
    char address[16]; /* IPv4 */
    int port;
    bool any_port;                     /* use any free port if `port` is taken */
    char published[SETTINGS_HOST_LEN]; /* the "HOST:PORT" that is forwarded to the page, or empty */
    char token[SETTINGS_TOKEN_LEN];
    bool read_only;
    bool cuts, power; /* the backend can cut networks, and power */
    bool machines;    /* the processes run on other machines */
    /* Lines "PROCESS COMMAND": what a person types to switch the machine of that process on. */
    char power_hints[SETTINGS_HINTS_LEN];
    char workdir[SETTINGS_PATH_LEN]; /* $REHOME_HOME */
    char command[SETTINGS_PATH_LEN]; /* the path of the program `rehome` */
    char cluster[NAME_LEN];          /* empty: there are only recorded runs */
    int64_t began_us;
};

/* false: there is no such file, or it is damaged. */
bool settings_read(const char *path, struct settings *ret);
/* The settings as text, which the caller frees. */
char *settings_text(const struct settings *s);
bool settings_is_loopback(const struct settings *s);
/* The power hints as a new object, with a command for each process. */
json_t *settings_power_hints(const struct settings *s);

#endif
