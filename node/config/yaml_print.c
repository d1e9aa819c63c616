#include "node/config/yaml_print.h"

#include "node/base/err.h"

#include <ctype.h>
#include <string.h>

static uint32_t number_at(const char *at)
{
    uint32_t n = 0;
    memcpy(&n, at, sizeof n);
    return n;
}

static void put_text(FILE *out, const char *text)
{
    bool plain = isalnum((unsigned char)text[0]) && text[strlen(text) - 1] != ' ';
    for (const char *p = text; *p != '\0'; p++) {
        plain = plain && (isalnum((unsigned char)*p) || strchr(" _-./%", *p) != NULL);
    }
    if (plain) {
        fputs(text, out);
        return;
    }

    fputc('"', out);
    for (const unsigned char *p = (const unsigned char *)text; *p != '\0'; p++) {
        if (*p < ' ' || *p == 0x7f) {
            fprintf(out, "\\x%02x", *p);
        } else if (*p == '"' || *p == '\\') {
            fprintf(out, "\\%c", *p);
        } else {
            fputc(*p, out);
        }
    }
    fputc('"', out);
}

static void put_scalar(FILE *out, const cyaml_schema_value_t *v, const char *at)
{
    if (v->type == CYAML_STRING) {
        put_text(out, at);
    } else if (v->type == CYAML_BOOL) {
        fputs(*at != 0 ? "true" : "false", out);
    } else if (v->type == CYAML_UINT) {
        fprintf(out, "%u", number_at(at));
    } else {
        ASSERT(v->type == CYAML_ENUM);
        for (uint32_t i = 0; i < v->enumeration.count; i++) {
            if (v->enumeration.strings[i].val == number_at(at)) {
                fputs(v->enumeration.strings[i].str, out);
            }
        }
    }
}

static bool is_left_out(const cyaml_schema_field_t *k, const char *data,
                        yaml_print_keeps_zero *keeps)
{
    if ((k->value.flags & CYAML_FLAG_OPTIONAL) == 0) {
        return false;
    }

    const cyaml_type_e type = k->value.type;
    if (type == CYAML_STRING || type == CYAML_BOOL) {
        return data[k->data_offset] == 0;
    }
    const uint32_t offset = type == CYAML_SEQUENCE ? k->count_offset : k->data_offset;
    return number_at(data + offset) == 0 && !keeps(k->key, data);
}

static const char *items_of(const cyaml_schema_field_t *k, const char *data)
{
    const char *at = NULL;
    memcpy((void *)&at, data + k->data_offset, sizeof at);
    return at;
}

/* A scalar, or a list of scalars, on one line. */
static void put_value(FILE *out, const cyaml_schema_field_t *k, const char *data)
{
    if (k->value.type != CYAML_SEQUENCE) {
        put_scalar(out, &k->value, data + k->data_offset);
        return;
    }

    fputc('[', out);
    for (size_t i = 0; i < number_at(data + k->count_offset); i++) {
        fputs(i > 0 ? ", " : "", out);
        put_scalar(out, k->value.sequence.entry, items_of(k, data) + i * k->value.data_size);
    }
    fputc(']', out);
}

static void put_entry(FILE *out, const cyaml_schema_field_t *fields, const char *data,
                      yaml_print_keeps_zero *keeps)
{
    const char *before = "\n  - {";
    for (const cyaml_schema_field_t *k = fields; k->key != NULL; k++) {
        if (!is_left_out(k, data, keeps)) {
            fprintf(out, "%s%s: ", before, k->key);
            put_value(out, k, data);
            before = ", ";
        }
    }
    fputc('}', out);
}

static void put_entries(FILE *out, const cyaml_schema_field_t *k, const char *data,
                        yaml_print_keeps_zero *keeps)
{
    for (size_t i = 0; i < number_at(data + k->count_offset); i++) {
        put_entry(out, k->value.sequence.entry->mapping.fields,
                  items_of(k, data) + i * k->value.data_size, keeps);
    }
}

void yaml_print_mapping(FILE *out, const cyaml_schema_value_t *schema, const void *data,
                        yaml_print_keeps_zero *keeps)
{
    for (const cyaml_schema_field_t *k = schema->mapping.fields; k->key != NULL; k++) {
        if (is_left_out(k, data, keeps)) {
            continue;
        }

        fprintf(out, "%s:", k->key);
        if (k->value.type == CYAML_SEQUENCE && k->value.sequence.entry->type == CYAML_MAPPING) {
            put_entries(out, k, data, keeps);
        } else {
            fputc(' ', out);
            put_value(out, k, data);
        }
        fputc('\n', out);
    }
}
