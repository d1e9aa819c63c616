#include "cluster/control/place/address.h"

#include "cluster/control/place/backend.h"
#include "cluster/recording/design.h"
#include "node/base/number.h"

#include <arpa/inet.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#define PORT 7346

static int held = -1;
static bool listens;

void address_hold(void)
{
    held = held >= 0 ? held : socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
}

/* Fills in the port; errno says why not. Two may bind one port, and then only the first can listen.
 */
static bool listen_at(struct settings *s, int port)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
    socklen_t size = sizeof at;
    address_hold();
    listens = inet_pton(AF_INET, s->address, &at.sin_addr) == 1 &&
              setsockopt(held, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int)) == 0 &&
              bind(held, (struct sockaddr *)&at, size) == 0;
    if (listens &&
        (listen(held, SOMAXCONN) != 0 || getsockname(held, (struct sockaddr *)&at, &size) != 0)) {
        close(held);
        held = -1;
        listens = false;
    }
    s->port = listens ? ntohs(at.sin_port) : s->port;
    return listens;
}

static int begin_listening(struct settings *s)
{
    return listen_at(s, s->port) || (s->any_port && listen_at(s, 0))
               ? OUTCOME_DONE
               : outcome_error(OUTCOME_EXISTS,
                               "name another port with --listen, or leave that option out",
                               "the live page cannot listen on %s:%d: %s", s->address, s->port,
                               strerror(errno));
}

static bool read_listen(const char *text, struct settings *s)
{
    const char *colon = strchr(text, ':');
    struct in_addr address;
    uint64_t port = 0;
    const bool fits = colon == NULL || snprintf(s->address, sizeof s->address, "%.*s",
                                                (int)(colon - text), text) < (int)sizeof s->address;
    const bool good = fits && inet_pton(AF_INET, s->address, &address) == 1 &&
                      number_read(colon != NULL ? colon + 1 : text, UINT16_MAX, &port);
    s->port = (int)port;
    s->any_port = port == 0;
    return good;
}

static bool whole_path(const char *path, char ret[SETTINGS_PATH_LEN])
{
    char whole[PATH_MAX];
    return realpath(path, whole) != NULL &&
           snprintf(ret, SETTINGS_PATH_LEN, "%s", whole) < SETTINGS_PATH_LEN;
}

int address_make(const struct cluster *c, const struct address_wish *wish, struct settings *ret)
{
    unsigned long long secret[2];
    *ret = (struct settings){.address = "127.0.0.1",
                             .port = PORT,
                             .any_port = true,
                             .read_only = wish->read_only,
                             .cuts = c->name[0] != '\0' && backend_of(c)->cut != NULL,
                             .began_us = c->began_us};
    memcpy(ret->cluster, c->name, sizeof ret->cluster);
    if (wish->listen != NULL && !read_listen(wish->listen, ret)) {
        return outcome_error(OUTCOME_USAGE, "for example --listen 8080, or --listen 0.0.0.0:7346",
                             "--listen '%s' is not a port, or an IPv4 address and a port",
                             wish->listen);
    }
    if (getentropy(secret, sizeof secret) != 0 || !whole_path(c->workdir.root, ret->workdir) ||
        !whole_path("/proc/self/exe", ret->command)) {
        return outcome_error(OUTCOME_IO, NULL, "cannot prepare the live page: %s", strerror(errno));
    }
    snprintf(ret->token, sizeof ret->token, "%016llx%016llx", secret[0], secret[1]);
    return begin_listening(ret);
}

static int keep(const struct cluster *c, const struct settings *s)
{
    char path[WORKDIR_PATH_MAX], *text = settings_text(s);
    workdir_path(c, path, sizeof path, SETTINGS_FILE);
    const enum err err = workdir_write(path, text, strlen(text));
    free(text);
    return err == ERR_OK
               ? OUTCOME_DONE
               : outcome_error(OUTCOME_EXISTS, NULL, "cannot write %s: %s", path, strerror(errno));
}

int address_prepare(const struct cluster *c, const struct address_wish *wish)
{
    struct settings s;
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, SETTINGS_FILE);
    (void)unlink(path);
    if (wish != NULL && !backend_of(c)->away && design_kind(&c->topology, PROC_RECORDER) != 0) {
        const int code = address_make(c, wish, &s);
        return code == OUTCOME_DONE ? keep(c, &s) : code;
    }
    return wish == NULL || (wish->listen == NULL && !wish->read_only)
               ? OUTCOME_DONE
               : outcome_error(OUTCOME_USAGE,
                               "give --listen and --read-only to `rehome open` instead",
                               "this cluster has no recorder on this machine, which would serve "
                               "the live page");
}

bool address_of(const struct cluster *c, struct settings *ret)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, SETTINGS_FILE);
    return settings_read(path, ret) && ret->began_us == c->began_us;
}

int address_take(const struct cluster *c)
{
    struct settings s;
    if (!listens && !(address_of(c, &s) && begin_listening(&s) == OUTCOME_DONE &&
                      keep(c, &s) == OUTCOME_DONE)) {
        return -1;
    }
    const int socket = held;
    held = -1;
    listens = false;
    return socket;
}

const char *address_url(const struct settings *s, char ret[ADDRESS_URL_LEN])
{
    char host[HOST_NAME_MAX + 1] = "";
    const bool named =
        strcmp(s->address, "0.0.0.0") == 0 && gethostname(host, sizeof host - 1) == 0;
    snprintf(ret, ADDRESS_URL_LEN, "http://%s:%d/#token=%s", named ? host : s->address, s->port,
             s->token);
    return ret;
}

void address_warn(const struct settings *s)
{
    if (!settings_is_loopback(s)) {
        outcome_progress("Other machines can reach this address, so even viewing needs its token. "
                         "The connection is not encrypted.");
    }
}
