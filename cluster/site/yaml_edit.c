#include "cluster/site/yaml_edit.h"

#include "cluster/site/topology_text.h"
#include "cluster/terminal/memory_text.h"
#include "node/base/minmax.h"
#include "node/base/utf8.h"

#include <ctype.h>

#define UTF8_MARK "\xef\xbb\xbf"

/* The old text is copied from left to right. All recursion here ends at YAML_FILE_DEPTH_MAX. */
struct editing {
    struct yaml_file *file;
    const char **lines;
    size_t lines_n;

    FILE *out;
    const char *done; /* the text before this is copied or dropped */
    bool closed;      /* the last line lacked its end, and has got one */
};

/* -- Reading -- */

static const yaml_node_t *node_of(struct yaml_file *file, int id)
{
    return yaml_document_get_node(&file->document, id);
}

static json_t *tree_of(struct yaml_file *file, const yaml_node_t *node)
{
    if (node->type == YAML_SEQUENCE_NODE) {
        json_t *list = json_array();
        for (const int *item = node->data.sequence.items.start;
             item < node->data.sequence.items.top; item++) {
            json_array_append_new(list, tree_of(file, node_of(file, *item)));
        }
        return list;
    }

    if (node->type == YAML_MAPPING_NODE) {
        json_t *object = json_object();
        for (const yaml_node_pair_t *p = node->data.mapping.pairs.start;
             p < node->data.mapping.pairs.top; p++) {
            json_object_set_new(object, yaml_file_scalar(node_of(file, p->key)),
                                tree_of(file, node_of(file, p->value)));
        }
        return object;
    }
    return json_string(yaml_file_scalar(node));
}

json_t *yaml_edit_tree(struct yaml_file *file)
{
    return tree_of(file, yaml_document_get_root_node(&file->document));
}

json_t *yaml_edit_parse(const char *text)
{
    struct yaml_file file;
    json_t *tree = NULL;
    if (yaml_file_open_text(&file, "", text, NULL) == ERR_OK) {
        tree = yaml_edit_tree(&file);
    }

    yaml_file_close(&file);
    return tree;
}

/* -- Writing -- */

static void put_scalar(FILE *f, const char *text)
{
    bool plain = isalnum((unsigned char)text[0]) != 0;
    for (const char *c = text; *c != '\0'; c++) {
        plain = plain && (isalnum((unsigned char)*c) || strchr("-_.", *c) != NULL);
    }

    if (plain) {
        fputs(text, f);
    } else {
        topology_text_string(f, text);
    }
}

void yaml_edit_put(FILE *f, json_t *value)
{
    if (json_is_string(value)) {
        put_scalar(f, json_string_value(value));
        return;
    }

    fputc(json_is_array(value) ? '[' : '{', f);
    for (size_t i = 0; i < json_array_size(value); i++) {
        fputs(i > 0 ? ", " : "", f);
        yaml_edit_put(f, json_array_get(value, i));
    }
    for (void *at = json_object_iter(value); at != NULL; at = json_object_iter_next(value, at)) {
        fputs(at != json_object_iter(value) ? ", " : "", f);
        put_scalar(f, json_object_iter_key(at));
        fputs(": ", f);
        yaml_edit_put(f, json_object_iter_value(at));
    }
    fputc(json_is_array(value) ? ']' : '}', f);
}

static void put_entries(FILE *f, int indent, const json_t *list, size_t first)
{
    for (size_t i = first; i < json_array_size(list); i++) {
        fprintf(f, "%*s- ", indent, "");
        yaml_edit_put(f, json_array_get(list, i));
        fputc('\n', f);
    }
}

static bool has_entries(const json_t *list)
{
    return json_is_object(json_array_get(list, 0));
}

static void put_field(FILE *f, int indent, const char *field, json_t *value)
{
    fprintf(f, "%*s%s:", indent, "", field);
    if (has_entries(value)) {
        fputc('\n', f);
        put_entries(f, indent + 2, value, 0);
        return;
    }

    fputc(' ', f);
    yaml_edit_put(f, value);
    fputc('\n', f);
}

void yaml_edit_put_file(FILE *f, json_t *tree)
{
    for (void *at = json_object_iter(tree); at != NULL; at = json_object_iter_next(tree, at)) {
        put_field(f, 0, json_object_iter_key(at), json_object_iter_value(at));
    }
}

/* -- Positions -- */

static const char *next_line(const char *at)
{
    at = strchrnul(at, '\n');
    return *at == '\n' ? at + 1 : at;
}

/* libyaml counts characters, not bytes. */
static const char *position(const struct editing *e, yaml_mark_t mark)
{
    const char *at = e->lines[min(mark.line, e->lines_n - 1)];
    for (size_t i = 0; i < mark.column; i++) {
        at += utf8_length(at);
    }
    return at;
}

static bool is_block_list(const yaml_node_t *node)
{
    return node->type == YAML_SEQUENCE_NODE &&
           node->data.sequence.style == YAML_BLOCK_SEQUENCE_STYLE;
}

static bool is_block_mapping(const yaml_node_t *node)
{
    return node->type == YAML_MAPPING_NODE && node->data.mapping.style == YAML_BLOCK_MAPPING_STYLE;
}

/* The end mark of a block lies beyond the comments that follow it. */
static const char *end_of(const struct editing *e, const yaml_node_t *node)
{
    if (is_block_list(node)) {
        return end_of(e, node_of(e->file, node->data.sequence.items.top[-1]));
    }
    if (is_block_mapping(node)) {
        return end_of(e, node_of(e->file, node->data.mapping.pairs.top[-1].value));
    }
    return position(e, node->end_mark);
}

static const char *back_over(const struct editing *e, const char *at, const char *characters)
{
    while (at > e->lines[0] && strchr(characters, at[-1]) != NULL) {
        at--;
    }
    return at;
}

/* -- Editing -- */

/* Copy the text up to `from`, and leave out that up to `to`. */
static void cut(struct editing *e, const char *from, const char *to)
{
    if (from > e->done) {
        fwrite(e->done, 1, (size_t)(from - e->done), e->out);
    }
    if (to > e->done) {
        e->done = to;
    }
}

/* As cut, but a line that would be left empty goes too. */
static void drop(struct editing *e, const char *from, const char *to)
{
    const char *line = back_over(e, from, " ");
    if ((line == e->lines[0] || line[-1] == '\n') && to[strspn(to, " ")] == '\n') {
        cut(e, line, next_line(to));
    } else {
        cut(e, from, to);
    }
}

static void go_below(struct editing *e, const yaml_node_t *block)
{
    const char *below = next_line(end_of(e, block));
    cut(e, below, below);
    if (below[-1] != '\n' && !e->closed) {
        e->closed = true;
        fputc('\n', e->out);
    }
}

static void edit(struct editing *e, const yaml_node_t *field, const yaml_node_t *node,
                 const json_t *had, json_t *wanted);

static void edit_mapping(struct editing *e, const yaml_node_t *node, const json_t *had,
                         json_t *wanted)
{
    for (const yaml_node_pair_t *p = node->data.mapping.pairs.start;
         p < node->data.mapping.pairs.top; p++) {
        const yaml_node_t *field = node_of(e->file, p->key);
        const yaml_node_t *value = node_of(e->file, p->value);
        const char *name = yaml_file_scalar(field);
        if (json_object_get(wanted, name) == NULL) {
            drop(e, position(e, field->start_mark), end_of(e, value));
        } else {
            edit(e, field, value, json_object_get(had, name), json_object_get(wanted, name));
        }
    }

    go_below(e, node);
    for (void *at = json_object_iter(wanted); at != NULL; at = json_object_iter_next(wanted, at)) {
        if (json_object_get(had, json_object_iter_key(at)) == NULL) {
            put_field(e->out, (int)node->start_mark.column, json_object_iter_key(at),
                      json_object_iter_value(at));
        }
    }
}

static void edit_list(struct editing *e, const yaml_node_t *node, const json_t *had,
                      const json_t *wanted)
{
    const int *items = node->data.sequence.items.start;
    size_t kept = 0;

    for (size_t i = 0; items + i < node->data.sequence.items.top; i++) {
        const yaml_node_t *item = node_of(e->file, items[i]);
        const json_t *old = json_array_get(had, i);
        json_t *next = json_array_get(wanted, kept);
        if (json_equal(old, next) ||
            json_equal(json_object_get(old, "name"), json_object_get(next, "name"))) {
            edit(e, NULL, item, old, next);
            kept++;
        } else {
            drop(e, back_over(e, back_over(e, position(e, item->start_mark), " \n"), "-"),
                 end_of(e, item));
        }
    }

    go_below(e, node);
    put_entries(e->out, (int)node->start_mark.column, wanted, kept);
}

/* `field` is the name before the node, or NULL. */
static void edit(struct editing *e, const yaml_node_t *field, const yaml_node_t *node,
                 const json_t *had, json_t *wanted)
{
    if (json_equal(had, wanted)) {
        return;
    }

    if (is_block_mapping(node) && json_object_size(wanted) > 0) {
        edit_mapping(e, node, had, wanted);
    } else if (is_block_list(node) && has_entries(wanted)) {
        edit_list(e, node, had, wanted);
    } else {
        cut(e, position(e, field != NULL ? field->end_mark : node->start_mark), end_of(e, node));
        fputs(field != NULL ? ": " : "", e->out);
        yaml_edit_put(e->out, wanted);
    }
}

/* The last entry is the end of the text. */
static void index_lines(struct editing *e)
{
    const char *line = e->file->text;
    if (strncmp(line, UTF8_MARK, strlen(UTF8_MARK)) == 0) {
        line += strlen(UTF8_MARK);
    }

    for (size_t cap = 0;; line = next_line(line)) {
        e->lines = memory_grow(e->lines, e->lines_n, &cap, sizeof *e->lines);
        e->lines[e->lines_n++] = line;
        if (*line == '\0') {
            return;
        }
    }
}

char *yaml_edit_apply(struct yaml_file *file, json_t *wanted)
{
    char *text = NULL;
    size_t length = 0;
    struct editing e = {.file = file, .out = memory_text(&text, &length)};
    index_lines(&e);
    e.done = e.lines[0];

    json_t *had = yaml_edit_tree(file);
    edit(&e, NULL, yaml_document_get_root_node(&file->document), had, wanted);
    fputs(e.done, e.out);
    memory_text_end(e.out);
    json_decref(had);
    free(e.lines);

    json_t *got = yaml_edit_parse(text);
    if (!json_equal(got, wanted)) {
        free(text);
        text = NULL;
    }
    json_decref(got);
    return text;
}
