#include "cluster/lab/host/address/address.h"

#include "cluster/lab/host/backend/backend.h"
#include "cluster/lab/host/machine/machines.h"
#include "node/base/design.h"
#include "node/base/number.h"

#include <arpa/inet.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#define PORT      7346
#define PUBLISHED "REHOME_PUBLISHED"
#define BOM       "\xef\xbb\xbf"

static int held = -1; /* the page's socket, until address_take hands it over */
static bool listens;
static int held_port; /* while it listens */

void address_hold(void)
{
    if (held < 0) {
        held = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    }
}

/* Listen at `port` (0: any) and store the actual port in `s`. On failure, see errno. With
 * SO_REUSEADDR two processes can bind the same port, so listen() can fail too. */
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
    if (listens) {
        s->port = ntohs(at.sin_port);
        held_port = s->port;
    }
    return listens;
}

static int begin_listening(struct settings *s)
{
    if (listens) {
        s->port = held_port;
        return OUTCOME_DONE;
    }

    if (listen_at(s, s->port) || (s->any_port && listen_at(s, 0))) {
        return OUTCOME_DONE;
    }
    return outcome_error(
        OUTCOME_EXISTS, "name another port with --listen, or leave that option out",
        "the live page cannot listen on %s:%d: %s", s->address, s->port, strerror(errno));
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

static int take_listen(const struct address_options *wish, struct settings *s)
{
    if (wish->listen != NULL && !read_listen(wish->listen, s)) {
        return outcome_error(OUTCOME_USAGE, "for example --listen 8080, or --listen 0.0.0.0:7346",
                             "--listen '%s' is not a port, or an IPv4 address and a port",
                             wish->listen);
    }
    return OUTCOME_DONE;
}

int address_check(const struct address_options *wish)
{
    struct settings unused = {.address = "127.0.0.1"};
    return take_listen(wish, &unused);
}

static bool absolute_path(const char *path, char ret[SETTINGS_PATH_LEN])
{
    char whole[PATH_MAX];
    return realpath(path, whole) != NULL &&
           snprintf(ret, SETTINGS_PATH_LEN, "%s", whole) < SETTINGS_PATH_LEN;
}

/* Apply REHOME_PUBLISHED. The container engine forwards only the default port, so there is no
 * fallback to another. */
static void read_published(struct settings *s)
{
    const char *published = getenv(PUBLISHED);
    if (published == NULL || published[0] == '\0') {
        return;
    }

    snprintf(s->published, sizeof s->published, "%s", published);
    snprintf(s->address, sizeof s->address, "0.0.0.0");
    s->any_port = false;
}

static int check_hints(const struct cluster *c, const char *path, const struct settings *s)
{
    json_t *hints = settings_power_hints(s);
    json_t *command = NULL;
    const char *name = NULL;
    int code = OUTCOME_DONE;

    json_object_foreach(hints, name, command)
    {
        if (!proc_id_some(topology_proc_named(&c->topology, name)) ||
            json_string_length(command) == 0) {
            code = outcome_error(OUTCOME_CONFIG, "write lines such as: sub1 vagrant up sub1",
                                 "%s: the line that begins with '%s' is not a process of this "
                                 "cluster followed by a command",
                                 path, name);
            break;
        }
    }

    json_decref(hints);
    return code;
}

static int read_hints(const struct cluster *c, const char *path, struct settings *s)
{
    FILE *in = fopen(path, "re");
    if (in == NULL) {
        return outcome_error(OUTCOME_USAGE, NULL, "--power-hints %s: %s", path, strerror(errno));
    }

    const size_t n = fread(s->power_hints, 1, sizeof s->power_hints - 1, in);
    const bool whole = fgetc(in) == EOF && !ferror(in);
    fclose(in);
    if (!whole || strlen(s->power_hints) != n) {
        return outcome_error(OUTCOME_CONFIG, "save it as UTF-8, with one line for each process",
                             "--power-hints %s is not a text of less than %d bytes", path,
                             SETTINGS_HINTS_LEN);
    }

    if (strncmp(s->power_hints, BOM, strlen(BOM)) == 0) {
        memset(s->power_hints, ' ', strlen(BOM));
    }
    return check_hints(c, path, s);
}

static bool can_cut_power(const struct cluster *c)
{
    char program[WORKDIR_PATH_MAX], folder[WORKDIR_PATH_MAX];
    if (backend_of(c)->away) {
        return machines_power(c, program, folder);
    }
    return backend_of(c)->power != NULL;
}

/* Record what the backend can break, and the power hints. Without --power-hints, a second server of
 * a running cluster takes the hints of the first. */
static int describe_cluster(const struct cluster *c, const struct address_options *wish,
                            struct settings *s)
{
    struct settings first;
    s->cuts = backend_of(c)->cut != NULL;
    s->power = can_cut_power(c);
    s->machines = backend_of(c)->away;

    if (wish->power_hints != NULL) {
        return read_hints(c, wish->power_hints, s);
    }
    if (address_of(c, &first)) {
        memcpy(s->power_hints, first.power_hints, sizeof s->power_hints);
    }
    return OUTCOME_DONE;
}

int address_make(const struct cluster *c, const struct address_options *wish, struct settings *ret)
{
    unsigned long long secret[2];
    *ret = (struct settings){.address = "127.0.0.1",
                             .port = PORT,
                             .any_port = true,
                             .read_only = wish->read_only,
                             .began_us = c->began_us};
    memcpy(ret->cluster, c->name, sizeof ret->cluster);
    if (c->name[0] != '\0') {
        TRY(describe_cluster(c, wish, ret));
    }

    TRY(take_listen(wish, ret));
    if (wish->listen == NULL || (ret->port == PORT && strcmp(ret->address, "0.0.0.0") == 0)) {
        read_published(ret);
    }

    if (getentropy(secret, sizeof secret) != 0 || !absolute_path(c->workdir.root, ret->workdir) ||
        !absolute_path("/proc/self/exe", ret->command)) {
        return outcome_error(OUTCOME_IO, NULL, "cannot prepare the live page: %s", strerror(errno));
    }
    snprintf(ret->token, sizeof ret->token, "%016llx%016llx", secret[0], secret[1]);
    return begin_listening(ret);
}

static int save_settings(const struct cluster *c, const struct settings *s)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, SETTINGS_FILE);

    char *text = settings_text(s);

    const enum err err = workdir_write(path, text, strlen(text));
    free(text);
    if (err != ERR_OK) {
        return outcome_errno(OUTCOME_EXISTS, errno, "cannot write %s", path);
    }
    return OUTCOME_DONE;
}

static bool has_server(const struct cluster *c)
{
    return backend_of(c)->away || design_kind(&c->topology, PROC_RECORDER) != 0;
}

int address_reserve(const struct cluster *c, const struct address_options *wish)
{
    struct settings unused;
    if (wish != NULL && has_server(c)) {
        return address_make(c, wish, &unused);
    }

    if (wish != NULL && (wish->listen != NULL || wish->read_only)) {
        return outcome_error(OUTCOME_USAGE,
                             "give --listen and --read-only to `rehome open` instead",
                             "this cluster has no recorder, which would serve the live page");
    }
    return OUTCOME_DONE;
}

int address_prepare(const struct cluster *c, const struct address_options *wish)
{
    struct settings s;
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, SETTINGS_FILE);
    (void)unlink(path);
    if (wish == NULL || !has_server(c)) {
        return OUTCOME_DONE;
    }

    TRY(address_make(c, wish, &s));
    return save_settings(c, &s);
}

bool address_of(const struct cluster *c, struct settings *ret)
{
    char path[WORKDIR_PATH_MAX];
    workdir_path(c, path, sizeof path, SETTINGS_FILE);
    return settings_read(path, ret) && ret->began_us == c->began_us;
}

int address_take(const struct cluster *c)
{
    if (!listens) {
        struct settings s;
        if (!address_of(c, &s) || begin_listening(&s) != OUTCOME_DONE ||
            save_settings(c, &s) != OUTCOME_DONE) {
            return -1;
        }
    }

    const int socket = held;
    held = -1;
    listens = false;
    return socket;
}

const char *address_url(const struct settings *s, char ret[ADDRESS_URL_LEN])
{
    if (s->published[0] != '\0') {
        snprintf(ret, ADDRESS_URL_LEN, "http://%s/#token=%s", s->published, s->token);
        return ret;
    }

    char host[HOST_NAME_MAX + 1] = "";
    const bool named =
        strcmp(s->address, "0.0.0.0") == 0 && gethostname(host, sizeof host - 1) == 0;
    snprintf(ret, ADDRESS_URL_LEN, "http://%s:%d/#token=%s", named ? host : s->address, s->port,
             s->token);
    return ret;
}

void address_warn(const struct settings *s)
{
    if (!settings_is_loopback(s) && s->published[0] == '\0') {
        outcome_progress("Other machines can reach this address. They need its token, but the "
                         "connection is not encrypted.");
    }
}
