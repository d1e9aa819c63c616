#include "node/config/yaml_schema.h"

#include "node/base/memory.h"
#include "node/base/nearest.h"
#include "node/base/number.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define TEXT_MAX   512
#define FIELDS_MAX 48

static const cyaml_config_t config = {
    .log_fn = NULL,
    .mem_fn = cyaml_mem,
    .log_level = CYAML_LOG_ERROR,
};

static void read_value(struct yaml_file *f, const yaml_node_t *node, const char *key,
                       const cyaml_schema_value_t *schema, char *data);

static yaml_node_t *node_of(struct yaml_file *f, int id)
{
    return yaml_document_get_node(&f->document, id);
}

/* Store `v` as an integer of `size` bytes. */
static void put(char *data, uint32_t size, uint64_t v)
{
    const uint8_t v8 = (uint8_t)v;
    const uint32_t v32 = (uint32_t)v;
    ASSERT(size == sizeof v8 || size == sizeof v32 || size == sizeof v);

    if (size == sizeof v8) {
        memcpy(data, &v8, sizeof v8);
    } else if (size == sizeof v32) {
        memcpy(data, &v32, sizeof v32);
    } else {
        memcpy(data, &v, sizeof v);
    }
}

static void list_word(char known[TEXT_MAX], const char *word)
{
    size_t used = strlen(known);
    snprintf(known + used, TEXT_MAX - used, "%s%s", used > 0 ? ", " : "", word);
}

static const char *did_you_mean(const struct nearest *n, char *room, size_t size)
{
    const char *best = nearest_likely(n);
    if (best == NULL) {
        return NULL;
    }
    snprintf(room, size, "did you mean '%s'?", best);
    return room;
}

static void complain_of_key(struct yaml_file *f, const yaml_node_t *name,
                            const cyaml_schema_field_t *fields)
{
    char hint[TEXT_MAX];
    char known[TEXT_MAX] = "";
    struct nearest near = nearest_to(yaml_file_scalar(name));
    for (const cyaml_schema_field_t *field = fields; field->key != NULL; field++) {
        nearest_offer(&near, field->key);
        list_word(known, field->key);
    }

    yaml_file_complain(f, name, did_you_mean(&near, hint, sizeof hint),
                       "unknown field '%s'; known here: %s", near.word, known);
}

/* Read a list into a new array. Returns the number of entries. */
static uint32_t read_sequence(struct yaml_file *f, const yaml_node_t *node, const char *key,
                              const cyaml_schema_value_t *schema, char **ret_array)
{
    if (node->type != YAML_SEQUENCE_NODE) {
        yaml_file_complain(f, node, "write a list: [a, b], or lines that begin with `- `",
                           "%s must be a list", key);
        return 0;
    }

    const yaml_node_item_t *items = node->data.sequence.items.start;
    size_t n = (size_t)(node->data.sequence.items.top - items);
    char hint[TEXT_MAX];
    if (n < schema->sequence.min) {
        snprintf(hint, sizeof hint, "add %zu", schema->sequence.min - n);
        yaml_file_complain(f, node, hint, "%s has %zu entries, it takes at least %u", key, n,
                           schema->sequence.min);
        return 0;
    }
    if (n > schema->sequence.max) {
        snprintf(hint, sizeof hint, "leave out %zu", n - schema->sequence.max);
        yaml_file_complain(f, node, hint, "%s has %zu entries, there can be at most %u", key, n,
                           schema->sequence.max);
        return 0;
    }

    /* libcyaml omits a list without an array, which it refuses to do with one that is required. */
    char *array = NULL;
    if (n > 0 || (schema->flags & CYAML_FLAG_OPTIONAL) == 0) {
        array = memory_new(n + 1, schema->data_size);
    }
    *ret_array = array;
    for (size_t i = 0; i < n; i++) {
        read_value(f, node_of(f, items[i]), key, schema->sequence.entry,
                   array + i * schema->data_size);
    }
    return (uint32_t)n;
}

static void read_field(struct yaml_file *f, const yaml_node_t *node,
                       const cyaml_schema_field_t *field, char *data)
{
    if (field->value.type != CYAML_SEQUENCE && (field->value.flags & CYAML_FLAG_POINTER) != 0) {
        size_t size = field->value.data_size;
        if (field->value.type == CYAML_STRING) {
            size = strlen(yaml_file_scalar(node)) + 1;
        }

        char *part = memory_new(1, size);
        memcpy(data + field->data_offset, &part, sizeof part);
        read_value(f, node, field->key, &field->value, part);
        return;
    }

    if (field->value.type != CYAML_SEQUENCE) {
        read_value(f, node, field->key, &field->value, data + field->data_offset);
        return;
    }

    char *array = NULL;
    uint32_t n = read_sequence(f, node, field->key, &field->value, &array);
    memcpy(data + field->data_offset, &array, sizeof array);
    put(data + field->count_offset, field->count_size, n);
}

/* Read a mapping, and report unknown, repeated and missing keys. */
static void read_mapping(struct yaml_file *f, const yaml_node_t *node, const char *key,
                         const cyaml_schema_field_t *fields, char *data)
{
    const yaml_node_t *seen[FIELDS_MAX] = {NULL};
    if (node->type != YAML_MAPPING_NODE) {
        yaml_file_complain(f, node, "write `field: value` lines here",
                           "%s must hold fields and values", key);
        return;
    }

    const yaml_node_pair_t *top = node->data.mapping.pairs.top;
    for (const yaml_node_pair_t *p = node->data.mapping.pairs.start; p < top; p++) {
        const yaml_node_t *name = node_of(f, p->key);
        size_t i = 0;
        while (fields[i].key != NULL && strcmp(fields[i].key, yaml_file_scalar(name)) != 0) {
            i++;
        }
        ASSERT(i < FIELDS_MAX);

        if (fields[i].key == NULL) {
            complain_of_key(f, name, fields);
        } else if (seen[i] != NULL) {
            yaml_file_complain(f, name, "leave one of them out",
                               "field '%s' is here twice, first in line %zu", fields[i].key,
                               seen[i]->start_mark.line + 1);
        } else {
            seen[i] = name;
            read_field(f, node_of(f, p->value), &fields[i], data);
        }
    }

    for (size_t i = 0; fields[i].key != NULL; i++) {
        if ((fields[i].value.flags & CYAML_FLAG_OPTIONAL) == 0 && seen[i] == NULL) {
            char hint[TEXT_MAX];
            snprintf(hint, sizeof hint, "add `%s: ...`", fields[i].key);
            yaml_file_complain(f, node, hint, "%s has no '%s'", key, fields[i].key);
        }
    }
}

static void read_word(struct yaml_file *f, const yaml_node_t *node, const char *key,
                      const cyaml_schema_value_t *schema, char *data)
{
    const cyaml_strval_t *words = schema->enumeration.strings;
    for (uint32_t i = 0; i < schema->enumeration.count; i++) {
        if (strcmp(words[i].str, yaml_file_scalar(node)) == 0) {
            put(data, schema->data_size, (uint64_t)words[i].val);
            return;
        }
    }

    char hint[TEXT_MAX];
    char known[TEXT_MAX] = "";
    struct nearest near = nearest_to(yaml_file_scalar(node));
    for (uint32_t i = 0; i < schema->enumeration.count; i++) {
        nearest_offer(&near, words[i].str);
        list_word(known, words[i].str);
    }

    yaml_file_complain(f, node, did_you_mean(&near, hint, sizeof hint), "%s '%s' is not one of %s",
                       key, near.word, known);
}

static void read_number(struct yaml_file *f, const yaml_node_t *node, const char *key,
                        const cyaml_schema_value_t *schema, char *data)
{
    const char *text = yaml_file_scalar(node);
    uint64_t v = 0;
    uint64_t max = UINT64_MAX >> (8 * (sizeof v - schema->data_size));
    if (number_read(text, max, &v)) {
        put(data, schema->data_size, v);
    } else if (number_is_whole(text)) {
        yaml_file_complain(f, node, NULL, "%s %s is too large", key, text);
    } else {
        yaml_file_complain(f, node, "digits only", "%s '%s' is not a whole number", key, text);
    }
}

static void read_bool(struct yaml_file *f, const yaml_node_t *node, const char *key, char *data)
{
    const char *text = yaml_file_scalar(node);
    bool yes = strcasecmp(text, "true") == 0;
    if (!yes && strcasecmp(text, "false") != 0) {
        yaml_file_complain(f, node, "write true or false", "%s '%s' is neither true nor false", key,
                           text);
    }
    put(data, sizeof yes, yes ? 1 : 0);
}

static void read_text(struct yaml_file *f, const yaml_node_t *node, const char *key,
                      const cyaml_schema_value_t *schema, char *data)
{
    const char *text = yaml_file_scalar(node);
    size_t length = node->data.scalar.length;
    if (length < schema->string.min) {
        yaml_file_complain(f, node, NULL, "%s is empty", key);
    } else if (length > schema->string.max) {
        yaml_file_complain(f, node, "shorten it", "%s has %zu bytes, at most %u fit", key, length,
                           schema->string.max);
    } else if (strlen(text) < length) {
        yaml_file_complain(f, node, "leave \\0 out", "%s contains a NUL character", key);
    } else {
        memcpy(data, text, length + 1);
    }
}

static void read_value(struct yaml_file *f, const yaml_node_t *node, const char *key,
                       const cyaml_schema_value_t *schema, char *data)
{
    if (schema->type == CYAML_IGNORE) {
        return;
    }
    if (schema->type == CYAML_MAPPING) {
        read_mapping(f, node, key, schema->mapping.fields, data);
        return;
    }
    if (node->type != YAML_SCALAR_NODE) {
        const bool is_list = node->type == YAML_SEQUENCE_NODE;
        yaml_file_complain(f, node, "write one value here", "%s takes exactly one value, not %s",
                           key, is_list ? "a list" : "`name: value`");
        return;
    }

    switch ((int)schema->type) {
    case CYAML_ENUM:
        read_word(f, node, key, schema, data);
        break;
    case CYAML_UINT:
        read_number(f, node, key, schema, data);
        break;
    case CYAML_BOOL:
        read_bool(f, node, key, data);
        break;
    case CYAML_STRING:
        read_text(f, node, key, schema, data);
        break;
    default:
        UNREACHABLE("a schema of ours uses no other type");
    }
}

static enum err read_node(struct yaml_file *f, const yaml_node_t *node, const char *key,
                          const cyaml_schema_value_t *schema, void **ret_data)
{
    char *data = memory_new(1, schema->data_size);
    read_value(f, node, key, schema, data);
    if (f->faults > 0) {
        yaml_schema_free(schema, data);
        return ERR_INVALID;
    }

    *ret_data = data;
    return ERR_OK;
}

enum err yaml_schema_read(struct yaml_file *f, const cyaml_schema_value_t *schema, void **ret_data)
{
    return read_node(f, yaml_document_get_root_node(&f->document), "the file", schema, ret_data);
}

enum err yaml_schema_read_field(struct yaml_file *f, const char *key,
                                const cyaml_schema_value_t *schema, void **ret_data)
{
    return read_node(f, yaml_file_at(f, "%s", key), key, schema, ret_data);
}

void yaml_schema_free(const cyaml_schema_value_t *schema, void *data)
{
    if (data != NULL) {
        (void)cyaml_free(&config, schema, data, 0);
    }
}

enum err yaml_schema_write(const cyaml_schema_value_t *schema, const void *data, char **ret_text,
                           size_t *ret_length)
{
    cyaml_err_t e = cyaml_save_data(ret_text, ret_length, &config, schema, data, 0);
    if (e == CYAML_OK) {
        return ERR_OK;
    }
    return e == CYAML_ERR_OOM ? ERR_MEMORY : ERR_INVALID;
}
