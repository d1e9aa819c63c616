#include "node/runtime/zmq/curve_keys.h"
#include "node/runtime/cti_password.h"

#include "node/runtime/os/log.h"
#include "node/runtime/sip_secrets.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zmq.h>

#define PATH_LEN 4096

static enum err path_of(const char *dir, const char *name, const char *suffix, char *ret_path)
{
    int n = snprintf(ret_path, PATH_LEN, "%s/%s.cert%s", dir, name, suffix);
    return n > 0 && n < PATH_LEN ? ERR_OK : ERR_TOO_BIG;
}

static enum err report_unusable(const char *path, enum err err, const char *why)
{
    log_line(LOG_ERROR, "event=key_unusable path=%s reason=\"%s\"", path, why);
    if (err == ERR_CORRUPT) {
        log_next("rm '%s'", log_quote(path).text); /* starting the cluster creates a new key */
    }
    return err;
}

/* Read both keys from a secret certificate, and check that they match. ERR_UNKNOWN: the file is
 * missing or empty. */
static enum err read_secret(const char *path, struct certificate *ret_pair)
{
    char derived[CURVE_KEYS_TEXT_LEN];
    const enum err err = certificate_read(path, ret_pair);
    if (err == ERR_UNKNOWN) {
        return err;
    }
    if (err != ERR_OK) {
        return report_unusable(path, err, strerror(errno));
    }

    if (ret_pair->public_key[0] == '\0' && ret_pair->secret_key[0] == '\0') {
        return report_unusable(path, ERR_CORRUPT, "no certificate");
    }
    if (zmq_curve_public(derived, ret_pair->secret_key) != 0 ||
        strcmp(derived, ret_pair->public_key) != 0) {
        return report_unusable(path, ERR_CORRUPT,
                               "it holds no secret key that matches the public one");
    }
    return ERR_OK;
}

/* Create the missing key files of `name`. The secret file is written last and holds both keys: if
 * it exists the pair is complete, and a lost public file can be rebuilt from it. */
static enum err make_one(const char *dir, const char *name)
{
    char path[PATH_LEN], secret_path[PATH_LEN];
    struct certificate pair, known;
    enum err err = path_of(dir, name, "", path);
    if (err == ERR_OK) {
        err = path_of(dir, name, "_secret", secret_path);
    }
    if (err != ERR_OK) {
        return report_unusable(dir, err, "its name is too long");
    }

    err = read_secret(secret_path, &pair);
    if (err == ERR_OK) {
        if (certificate_read(path, &known) == ERR_OK && known.public_key[0] != '\0') {
            return ERR_OK;
        }
        if (certificate_write_public(path, name, &pair) != ERR_OK) {
            return report_unusable(path, ERR_IO, strerror(errno));
        }
        return ERR_OK;
    }
    if (err != ERR_UNKNOWN) {
        return err;
    }

    if (certificate_make(&pair) != ERR_OK) {
        return report_unusable(path, ERR_IO, "libzmq makes no keys");
    }
    if (certificate_write_public(path, name, &pair) != ERR_OK) {
        return report_unusable(path, ERR_IO, strerror(errno));
    }
    if (certificate_write_secret(secret_path, name, &pair) != ERR_OK) {
        return report_unusable(secret_path, ERR_IO, strerror(errno));
    }
    return ERR_OK;
}

enum err curve_keys_make(const char *dir, const struct topology *topology)
{
    if (mkdir(dir, 0700) != 0 && errno != EEXIST) {
        return report_unusable(dir, ERR_IO, strerror(errno));
    }

    TRY(make_one(dir, CURVE_KEYS_OPERATOR));
    for (uint32_t i = 0; i < topology->procs_n; i++) {
        TRY(make_one(dir, topology->procs[i].name));
    }
    TRY(cti_password_make(dir, topology));
    return sip_secrets_make(dir, topology);
}

static enum err load_public(const char *dir, const char *name, struct curve_keys *keys)
{
    char path[PATH_LEN];
    struct certificate certificate = {0};
    struct curve_keys_known *known = &keys->known[keys->known_n];
    enum err err = path_of(dir, name, "", path);
    if (err == ERR_OK) {
        err = certificate_read(path, &certificate);
    }
    if (err == ERR_IO || (err == ERR_UNKNOWN && access(path, F_OK) != 0)) {
        return report_unusable(path, ERR_IO, strerror(errno));
    }

    memcpy(known->text, certificate.public_key, sizeof known->text);
    if (known->text[0] == '\0' || zmq_z85_decode(known->bytes, known->text) == NULL) {
        return report_unusable(path, ERR_CORRUPT, "it holds no public key");
    }

    snprintf(known->name, sizeof known->name, "%s", name);
    keys->known_n++;
    return ERR_OK;
}

static enum err load_own(const char *dir, const char *name, struct curve_keys *keys)
{
    char path[PATH_LEN];
    struct stat st;
    TRY(path_of(dir, name, "_secret", path));
    if (stat(path, &st) != 0) {
        return report_unusable(path, ERR_IO, strerror(errno));
    }
    if ((st.st_mode & 077) != 0) {
        return report_unusable(path, ERR_PERMISSION, "it is open to others; chmod 600 closes it");
    }

    struct certificate pair;
    enum err err = read_secret(path, &pair);
    if (err == ERR_UNKNOWN) {
        return report_unusable(path, ERR_CORRUPT, "it is empty");
    }
    if (err != ERR_OK) {
        return err;
    }

    memcpy(keys->own_public, pair.public_key, sizeof keys->own_public);
    memcpy(keys->own_secret, pair.secret_key, sizeof keys->own_secret);

    const struct curve_keys_known *own = curve_keys_of(keys, name);
    if (own == NULL || strcmp(own->text, keys->own_public) != 0 ||
        zmq_z85_decode(keys->own_secret_bytes, keys->own_secret) == NULL) {
        return report_unusable(path, ERR_CORRUPT,
                               "it holds no secret key that matches the public one");
    }
    return ERR_OK;
}

enum err curve_keys_load(const char *dir, const char *name, const struct topology *topology,
                         struct curve_keys *ret_keys)
{
    *ret_keys = (struct curve_keys){0};
    TRY(load_public(dir, CURVE_KEYS_OPERATOR, ret_keys));
    for (uint32_t i = 0; i < topology->procs_n; i++) {
        TRY(load_public(dir, topology->procs[i].name, ret_keys));
    }
    return load_own(dir, name, ret_keys);
}

const struct curve_keys_known *curve_keys_of(const struct curve_keys *keys, const char *name)
{
    for (uint32_t i = 0; i < keys->known_n; i++) {
        if (strcmp(keys->known[i].name, name) == 0) {
            return &keys->known[i];
        }
    }
    return NULL;
}

const struct curve_keys_known *curve_keys_owner(const struct curve_keys *keys,
                                                const uint8_t bytes[32])
{
    for (uint32_t i = 0; i < keys->known_n; i++) {
        if (memcmp(keys->known[i].bytes, bytes, 32) == 0) {
            return &keys->known[i];
        }
    }
    return NULL;
}
