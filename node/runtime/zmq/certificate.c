#include "node/runtime/zmq/certificate.h"

#include "node/base/memory.h"
#include "node/runtime/os/whole_file.h"

#include <czmq.h>

#define PUBLIC_KEY "/curve/public-key"
#define SECRET_KEY "/curve/secret-key"
#define UTF8_BOM   "\xEF\xBB\xBF" /* an editor on Windows may add it */

enum err certificate_make(struct certificate *ret_certificate)
{
    zcert_t *cert = zcert_new();
    if (cert == NULL) {
        return ERR_IO;
    }

    memcpy(ret_certificate->public_key, zcert_public_txt(cert), CERTIFICATE_KEY_LEN);
    memcpy(ret_certificate->secret_key, zcert_secret_txt(cert), CERTIFICATE_KEY_LEN);
    zcert_destroy(&cert);
    return ERR_OK;
}

/* czmq prints a syntax error to stdout, where the command's JSON goes, and quotes the damaged line,
 * which may hold the secret key. So stdout is muted meanwhile. `*ret_config` is NULL after a syntax
 * error. */
static enum err parse_quietly(const char *text, zconfig_t **ret_config)
{
    if (strncmp(text, UTF8_BOM, strlen(UTF8_BOM)) == 0) {
        text += strlen(UTF8_BOM);
    }

    fflush(stdout);
    const int kept = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
    if (kept < 0) {
        return ERR_IO;
    }

    const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
    if (nowhere < 0) {
        close(kept);
        return ERR_IO;
    }

    dup2(nowhere, STDOUT_FILENO);
    *ret_config = zconfig_str_load(text);
    dup2(kept, STDOUT_FILENO);

    close(nowhere);
    close(kept);
    return ERR_OK;
}

static void take_key(zconfig_t *config, const char *field, char ret_key[CERTIFICATE_KEY_LEN])
{
    const char *key = zconfig_get(config, field, "");
    if (strlen(key) == CERTIFICATE_KEY_LEN - 1) {
        memcpy(ret_key, key, CERTIFICATE_KEY_LEN);
    }
}

enum err certificate_read(const char *path, struct certificate *ret_certificate)
{
    char *text = NULL;
    size_t length = 0;
    zconfig_t *config = NULL;
    *ret_certificate = (struct certificate){0};
    TRY(whole_file_read(path, &text, &length));

    const enum err err = length == 0 ? ERR_UNKNOWN : parse_quietly(text, &config);
    free(text);

    if (config != NULL) {
        take_key(config, PUBLIC_KEY, ret_certificate->public_key);
        take_key(config, SECRET_KEY, ret_certificate->secret_key);
        zconfig_destroy(&config);
    }
    return err;
}

static zconfig_t *public_part(const char *name, const struct certificate *certificate)
{
    zconfig_t *config = zconfig_new("root", NULL);
    memory_need(config != NULL);

    zconfig_put(config, "/metadata/name", name);
    zconfig_put(config, PUBLIC_KEY, certificate->public_key);
    return config;
}

/* Write `config`, and destroy it. */
static enum err save(zconfig_t *config, const char *path, mode_t mode)
{
    char *text = zconfig_str_save(config);
    memory_need(text != NULL);
    zconfig_destroy(&config);

    const enum err err = whole_file_write(path, text, strlen(text), mode);
    free(text);
    return err;
}

enum err certificate_write_public(const char *path, const char *name,
                                  const struct certificate *certificate)
{
    zconfig_t *config = public_part(name, certificate);
    zconfig_set_comment(config, "   ZeroMQ CURVE Public Certificate");
    return save(config, path, 0644);
}

enum err certificate_write_secret(const char *path, const char *name,
                                  const struct certificate *certificate)
{
    zconfig_t *config = public_part(name, certificate);
    zconfig_set_comment(config,
                        "   ZeroMQ CURVE **Secret** Certificate: do not give this file to others");
    zconfig_put(config, SECRET_KEY, certificate->secret_key);
    return save(config, path, 0600);
}
