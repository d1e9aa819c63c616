#include "cluster/lab/state/backup.h"

#include "node/base/checksum.h"
#include "node/base/memory.h"
#include "node/base/plural.h"
#include "node/base/workload_key.h"
#include "proto/codec.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KIND       "rehome-backup"
#define SCHEMA     1
#define SUM_LEN    17
#define ID_DIGITS  16
#define NUMBER_MAX (INT64_C(1) << 40) /* of an index, a term or an incarnation */

static void sum_of(const json_t *root, char ret[SUM_LEN])
{
    char *text = json_dumps(root, JSON_COMPACT | JSON_SORT_KEYS);
    memory_need(text != NULL);
    snprintf(ret, SUM_LEN, "%016" PRIx64, checksum_fnv1a(CHECKSUM_BEGIN, text, strlen(text)));
    free(text);
}

/* The registry holds only clean UTF-8 (member_propose), so jansson takes every text. */
char *backup_format(const struct backup *b)
{
    json_t *forwards = json_object();
    json_t *settings = json_object();
    for (uint32_t i = 0; i < b->forwards_n; i++) {
        json_object_set_new(forwards, b->forwards[i].number, json_string(b->forwards[i].to));
    }
    for (uint32_t i = 0; i < b->settings_n; i++) {
        json_object_set_new(settings, b->settings[i].key, json_string(b->settings[i].value));
    }

    json_t *root = json_pack("{s:s, s:i, s:s, s:s, s:I, s:I, s:I, s:I, s:o, s:o}", "kind", KIND,
                             "schema", SCHEMA, "cluster", b->cluster, "taken", b->taken, "index",
                             (json_int_t)b->reached.index, "term", (json_int_t)b->reached.term,
                             "epoch", (json_int_t)b->reached.epoch, "starts", (json_int_t)b->starts,
                             "forwards", forwards, "settings", settings);
    memory_need(root != NULL);
    json_object_set_new(root, "complete", json_boolean(!b->incomplete));
    if (b->cluster_id != 0) {
        json_object_set_new(root, "cluster_id", json_sprintf("%016" PRIx64, b->cluster_id));
    }

    char sum[SUM_LEN];
    sum_of(root, sum);
    json_object_set_new(root, "checksum", json_string(sum));

    char *text = json_dumps(root, JSON_INDENT(2));
    memory_need(text != NULL);
    json_decref(root);
    return text;
}

/* A longer key with the same prefix is the user's. */
static bool is_test_key(const char *key)
{
    const char *prefix = workload_key_is_forward(key) ? WORKLOAD_KEY_FORWARD : WORKLOAD_KEY_SETTING;
    return workload_key_is(key) && strlen(key) == strlen(prefix) + 1;
}

void backup_omit_test_keys(struct backup *b)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < b->forwards_n; i++) {
        if (!is_test_key(b->forwards[i].number)) {
            b->forwards[kept++] = b->forwards[i];
        }
    }
    b->forwards_n = kept;

    kept = 0;
    for (uint32_t i = 0; i < b->settings_n; i++) {
        if (!is_test_key(b->settings[i].key)) {
            b->settings[kept++] = b->settings[i];
        }
    }
    b->settings_n = kept;
}

/* -- Reading. -- */

__attribute__((format(printf, 2, 3))) static bool refuse(char ret_why[BACKUP_WHY_LEN],
                                                         const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(ret_why, BACKUP_WHY_LEN, format, args);
    va_end(args);
    return false;
}

static bool copy_text(const char *text, char *ret, size_t size)
{
    if (text == NULL || text[0] == '\0' || strlen(text) >= size || !codec_text_is_clean(text)) {
        return false;
    }

    snprintf(ret, size, "%s", text);
    return true;
}

static bool read_number(const json_t *root, const char *key, int64_t most, uint64_t *ret)
{
    const json_t *number = json_object_get(root, key);
    const json_int_t value = json_integer_value(number);
    *ret = (uint64_t)value;
    return json_is_integer(number) && value >= 0 && value <= most;
}

static bool read_head(const json_t *root, struct backup *ret)
{
    uint64_t epoch = 0;
    const bool good = copy_text(json_string_value(json_object_get(root, "cluster")), ret->cluster,
                                sizeof ret->cluster) &&
                      copy_text(json_string_value(json_object_get(root, "taken")), ret->taken,
                                sizeof ret->taken) &&
                      read_number(root, "index", NUMBER_MAX, &ret->reached.index) &&
                      read_number(root, "term", NUMBER_MAX, &ret->reached.term) &&
                      read_number(root, "epoch", REGISTRY_ERA_EPOCH_MAX, &epoch) &&
                      read_number(root, "starts", NUMBER_MAX, &ret->starts);

    ret->reached.epoch = (uint32_t)epoch;
    return good;
}

/* A file need have neither key. */
static bool read_origin(const json_t *root, struct backup *ret)
{
    const json_t *complete = json_object_get(root, "complete");
    const json_t *id = json_object_get(root, "cluster_id");
    const char *digits = json_is_string(id) ? json_string_value(id) : "";

    ret->incomplete = json_is_false(complete);
    ret->cluster_id = strtoull(digits, NULL, 16);
    return (complete == NULL || json_is_boolean(complete)) &&
           (id == NULL || (strlen(digits) == ID_DIGITS && ret->cluster_id != 0));
}

static bool read_texts(const json_t *root, struct backup *ret)
{
    json_t *forwards = json_object_get(root, "forwards");
    json_t *settings = json_object_get(root, "settings");
    bool good = json_is_object(forwards) && json_object_size(forwards) <= REGISTRY_FORWARDS_MAX &&
                json_is_object(settings) && json_object_size(settings) <= REGISTRY_CONFIG_MAX;
    ret->forwards_n = 0;
    ret->settings_n = 0;

    for (void *at = json_object_iter(forwards); good && at != NULL;
         at = json_object_iter_next(forwards, at)) {
        struct registry_forward *f = &ret->forwards[ret->forwards_n++];
        good = copy_text(json_object_iter_key(at), f->number, sizeof f->number) &&
               copy_text(json_string_value(json_object_iter_value(at)), f->to, sizeof f->to);
    }
    for (void *at = json_object_iter(settings); good && at != NULL;
         at = json_object_iter_next(settings, at)) {
        struct registry_setting *s = &ret->settings[ret->settings_n++];
        good = copy_text(json_object_iter_key(at), s->key, sizeof s->key) &&
               copy_text(json_string_value(json_object_iter_value(at)), s->value, sizeof s->value);
    }
    return good;
}

/* Takes the checksum out of `root`. */
static bool is_intact(json_t *root)
{
    char stored[SUM_LEN];
    char sum[SUM_LEN];
    if (!copy_text(json_string_value(json_object_get(root, "checksum")), stored, sizeof stored)) {
        return false;
    }

    json_object_del(root, "checksum");
    sum_of(root, sum);
    return strcmp(sum, stored) == 0;
}

static bool read_root(json_t *root, char ret_why[BACKUP_WHY_LEN], struct backup *ret)
{
    const char *kind = json_string_value(json_object_get(root, "kind"));
    if (kind == NULL || strcmp(kind, KIND) != 0) {
        return refuse(ret_why, "is not a backup of rehome");
    }

    const json_int_t schema = json_integer_value(json_object_get(root, "schema"));
    if (schema > SCHEMA) {
        ret->later_format = true;
        return refuse(ret_why, "has format %lld, and this release knows only format %d",
                      (long long)schema, SCHEMA);
    }
    if (!is_intact(root)) {
        return refuse(ret_why, "is damaged: its content does not match its checksum");
    }
    if (schema != SCHEMA || !read_head(root, ret) || !read_origin(root, ret) ||
        !read_texts(root, ret)) {
        return refuse(ret_why, "is damaged: a value is missing or out of range");
    }

    backup_omit_test_keys(ret); /* release 1.2 kept them */
    return true;
}

bool backup_parse(const char *text, size_t length, char ret_why[BACKUP_WHY_LEN], struct backup *ret)
{
    ret->later_format = false;
    if (length == 0) {
        return refuse(ret_why, "is empty");
    }

    json_error_t error;
    json_t *root = json_loadb(text, length, JSON_REJECT_DUPLICATES, &error);
    if (root != NULL) {
        const bool good = read_root(root, ret_why, ret);
        json_decref(root);
        return good;
    }

    if (text[0] != '{') {
        return refuse(ret_why, "is not a backup of rehome");
    }
    if (json_error_code(&error) == json_error_premature_end_of_input ||
        (text[length - 1] != '}' && text[length - 1] != '\n')) {
        return refuse(ret_why, "is cut short: it ends in line %d", error.line);
    }
    return refuse(ret_why, "is damaged in line %d, column %d", error.line, error.column);
}

/* -- Comparing. -- */

/* The rows of `a` whose key `b` lacks; with `values`, also those that it has with another value. */
static uint32_t only_in(const struct backup *a, const struct backup *b, bool values)
{
    uint32_t n = a->forwards_n + a->settings_n;
    for (const struct registry_forward *x = a->forwards; x < a->forwards + a->forwards_n; x++) {
        for (const struct registry_forward *y = b->forwards; y < b->forwards + b->forwards_n; y++) {
            n -= strcmp(x->number, y->number) == 0 && (!values || strcmp(x->to, y->to) == 0);
        }
    }
    for (const struct registry_setting *x = a->settings; x < a->settings + a->settings_n; x++) {
        for (const struct registry_setting *y = b->settings; y < b->settings + b->settings_n; y++) {
            n -= strcmp(x->key, y->key) == 0 && (!values || strcmp(x->value, y->value) == 0);
        }
    }
    return n;
}

uint32_t backup_differences(const struct backup *a, const struct backup *b)
{
    return only_in(a, b, true) + only_in(b, a, false);
}

uint32_t backup_missing(const struct backup *a, const struct backup *b)
{
    return only_in(a, b, true);
}

const char *backup_counts(const struct backup *b, char ret[BACKUP_COUNTS_LEN])
{
    snprintf(ret, BACKUP_COUNTS_LEN, "%u %s and %u %s", b->forwards_n,
             plural_of(b->forwards_n, "forward", "forwards"), b->settings_n,
             plural_of(b->settings_n, "setting", "settings"));
    return ret;
}
