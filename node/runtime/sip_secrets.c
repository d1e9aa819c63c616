#include "node/runtime/sip_secrets.h"

#include "node/base/directory.h"
#include "node/base/memory.h"
#include "node/runtime/os/log.h"
#include "node/runtime/os/whole_file.h"

#include <errno.h>
#include <sodium.h>
#include <stdio.h>
#include <sys/stat.h>

#define RANDOM_LEN 16 /* characters, of 5 bits each */

struct sip_secrets {
    const struct topology *topology;
    char **of; /* by phone; NULL: none */
};

static struct sip_secrets *secrets_new(const struct topology *topology)
{
    struct sip_secrets *s = memory_new(1, sizeof *s);
    s->topology = topology;
    s->of = memory_new(topology->phones_n + 1, sizeof *s->of);
    return s;
}

void sip_secrets_free(struct sip_secrets **secrets)
{
    struct sip_secrets *s = *secrets;
    if (s == NULL) {
        return;
    }

    for (uint32_t v = 1; v <= s->topology->phones_n; v++) {
        free(s->of[v]);
    }
    free(s->of);
    free(s);
    *secrets = NULL;
}

void sip_secrets_of(void *secrets, struct device_id phone, char ret[SIP_SECRET_LEN])
{
    const struct sip_secrets *s = secrets;
    const char *secret = phone.v <= s->topology->phones_n ? s->of[phone.v] : NULL;
    const size_t length = secret != NULL ? strlen(secret) : 0;
    memcpy(ret, secret != NULL ? secret : "", length + 1);
}

static enum err report(const char *path, enum err err, const char *why)
{
    log_line(LOG_ERROR, "event=key_unusable file=\"%s\" reason=\"%s\"", log_quote(path).text, why);
    return err;
}

/* Lines about phones that the topology does not have are skipped. */
static void read_lines(FILE *f, struct sip_secrets *s)
{
    char line[NAME_LEN + SIP_SECRET_LEN + 2];
    while (fgets(line, sizeof line, f) != NULL) {
        line[strcspn(line, "\r\n")] = '\0';
        char *secret = strchr(line, ' ');
        if (secret == NULL) {
            continue;
        }

        *secret++ = '\0';
        const struct device_id phone = topology_sip_phone(s->topology, line);
        const bool fits = secret[0] != '\0' && strlen(secret) < SIP_SECRET_LEN;
        if (device_id_some(phone) && fits && s->of[phone.v] == NULL) {
            s->of[phone.v] = memory_string(secret);
        }
    }
}

struct sip_secrets *sip_secrets_peek(const char *dir, const struct topology *topology)
{
    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/" SIP_SECRETS_FILE, dir);

    struct sip_secrets *s = secrets_new(topology);
    FILE *f = fopen(path, "re");
    if (f != NULL) {
        read_lines(f, s);
        fclose(f);
    }
    return s;
}

/* People type these into desk phones, so there are no letters that look like digits. */
static const char *random_secret(char ret[RANDOM_LEN + 1])
{
    static const char letters[] = "abcdefghijkmnpqrstuvwxyz23456789";
    for (int i = 0; i < RANDOM_LEN; i++) {
        ret[i] = letters[randombytes_uniform(sizeof letters - 1)];
    }
    ret[RANDOM_LEN] = '\0';
    return ret;
}

static void write_lines(FILE *f, const struct sip_secrets *before)
{
    const struct topology *t = before->topology;
    for (struct device_id id = {1}; id.v <= t->phones_n; id.v++) {
        if (topology_sip_user(t, id)[0] == '\0') {
            continue;
        }

        char room[RANDOM_LEN + 1];
        const char *secret = directory_secret(t, id);
        if (secret[0] == '\0') {
            secret = before->of[id.v] != NULL ? before->of[id.v] : random_secret(room);
        }
        fprintf(f, "%s %s\n", topology_sip_user(t, id), secret);
    }
}

enum err sip_secrets_make(const char *dir, const struct topology *topology)
{
    if (topology->sip_n == 0) {
        return ERR_OK;
    }

    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/" SIP_SECRETS_FILE, dir);
    FILE *old = fopen(path, "re");
    if (old == NULL && errno != ENOENT) {
        return report(path, ERR_IO, strerror(errno));
    }

    struct sip_secrets *before = secrets_new(topology);
    if (old != NULL) {
        read_lines(old, before);
        fclose(old);
    }

    char *text = NULL;
    size_t length = 0;
    FILE *f = open_memstream(&text, &length);
    memory_need(f != NULL && sodium_init() >= 0);
    write_lines(f, before);
    const int closed = fclose(f);
    memory_need(closed == 0);
    sip_secrets_free(&before);

    enum err err = whole_file_write(path, text, length, 0600);
    if (err != ERR_OK) {
        err = report(path, ERR_IO, strerror(errno));
    }
    free(text);
    return err;
}

static enum err read_file(FILE *f, const char *path, struct sip_secrets *s)
{
    struct stat st;
    if (fstat(fileno(f), &st) != 0) {
        return report(path, ERR_IO, strerror(errno));
    }
    if ((st.st_mode & 077) != 0) {
        return report(path, ERR_PERMISSION, "it is open to others; chmod 600 closes it");
    }

    read_lines(f, s);
    for (struct device_id id = {1}; id.v <= s->topology->phones_n; id.v++) {
        if (topology_sip_user(s->topology, id)[0] != '\0' && s->of[id.v] == NULL) {
            return report(path, ERR_CORRUPT,
                          "a SIP phone has no secret in it; `rehome up` or "
                          "`rehome topology keys` adds one");
        }
    }
    return ERR_OK;
}

enum err sip_secrets_load(const char *dir, const struct topology *topology,
                          struct sip_secrets **ret)
{
    char path[WHOLE_FILE_PATH_LEN];
    snprintf(path, sizeof path, "%s/" SIP_SECRETS_FILE, dir);
    FILE *f = fopen(path, "re");
    if (f == NULL) {
        return report(path, ERR_IO, strerror(errno));
    }

    *ret = secrets_new(topology);
    const enum err err = read_file(f, path, *ret);
    fclose(f);
    if (err != ERR_OK) {
        sip_secrets_free(ret);
    }
    return err;
}

void sip_secrets_new_key(uint8_t *ret, size_t size)
{
    memory_need(sodium_init() >= 0);
    randombytes_buf(ret, size);
}
