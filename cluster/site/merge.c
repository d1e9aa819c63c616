#include "cluster/site/merge.h"

#include "cluster/site/device_rows.h"
#include "cluster/site/name_index.h"
#include "cluster/site/yaml_edit.h"
#include "cluster/terminal/memory_text.h"

#define GUESSED   "guessed"
#define NEXT_LINE "#   " /* of a comment */

/* Where a value stands. */
struct path {
    const char *what, *name, *field;
    json_t *changes;
    bool own_channels; /* the user has confirmed that column of the devices */
};

static bool same(const json_t *a, const json_t *b)
{
    return a == b || json_equal(a, b);
}

static struct merge_trio field_of(struct merge_trio t, const char *field)
{
    return (struct merge_trio){json_object_get(t.base, field), json_object_get(t.mine, field),
                               json_object_get(t.fresh, field)};
}

static json_t *line_of(json_t *value)
{
    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    if (value != NULL) {
        yaml_edit_put(f, value);
    }
    memory_text_end(f);

    json_t *line = json_string(text);
    free(text);
    return line;
}

static json_t *note(struct path at, const char *how)
{
    json_t *change = json_pack("{s:s*, s:s*, s:s*, s:s}", "what", at.what, "name", at.name, "field",
                               at.field, "how", how);
    json_array_append_new(at.changes, change);
    return change;
}

static void note_values(struct path at, const char *how, json_t *was, json_t *is)
{
    json_t *change = note(at, how);
    json_object_set_new(change, "was", line_of(was));
    json_object_set_new(change, "is", line_of(is));
}

/* Takes the list or object. */
static json_t *unless_empty(json_t *value)
{
    if (json_array_size(value) + json_object_size(value) > 0) {
        return value;
    }

    json_decref(value);
    return NULL;
}

/* -- Guesses -- */

static bool has_word(const json_t *list, const char *word)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        const char *text = json_string_value(json_array_get(list, i));
        if (text != NULL && strcmp(text, word) == 0) {
            return true;
        }
    }
    return false;
}

bool merge_is_guessed(const json_t *object, enum guess guess)
{
    return has_word(json_object_get(object, GUESSED), guess_word(guess));
}

/* A new guess must not replace a value that the user has confirmed. */
static bool is_confirmed(struct merge_trio object, const char *word)
{
    const struct merge_trio lists = field_of(object, GUESSED);
    return has_word(lists.base, word) && has_word(lists.fresh, word) && !has_word(lists.mine, word);
}

static bool is_own_column(struct path at, const char *column)
{
    return at.own_channels && strcmp(column, "channels") == 0;
}

/* A value that the user has written is no guess of the import's. */
static json_t *merge_guesses(struct merge_trio object, struct path at)
{
    const struct merge_trio t = field_of(object, GUESSED);
    json_t *list = json_array();

    for (enum guess guess = 0; guess < GUESSES; guess++) {
        const char *word = guess_word(guess);
        const struct merge_trio value = field_of(object, word);
        const bool was = has_word(t.base, word);
        const bool is = has_word(t.fresh, word);
        const bool follows = was != is && (was || same(value.base, value.mine));
        if (follows ? is : has_word(t.mine, word)) {
            json_array_append_new(list, json_string(word));
        }
    }

    list = unless_empty(list);
    if (!same(list, t.mine)) {
        note_values(at, "changed", t.mine, list);
    }
    return list;
}

/* -- Trees. The recursion is as deep as the files of an import. -- */

static json_t *merge_value(struct merge_trio t, struct path at);

static json_t *merge_field(struct merge_trio object, const char *field, struct path at)
{
    const struct merge_trio t = field_of(object, field);
    if (at.what == NULL) {
        at.what = field;
    } else {
        at.field = field;
    }

    if (same(t.base, t.fresh) || is_confirmed(object, field) || is_own_column(at, field)) {
        return json_incref(t.mine);
    }
    return strcmp(field, GUESSED) == 0 ? merge_guesses(object, at) : merge_value(t, at);
}

static json_t *merge_object(struct merge_trio t, struct path at)
{
    json_t *fields = json_object();
    json_object_update(fields, t.mine);
    json_object_update_missing(fields, t.fresh);

    json_t *object = json_object();
    for (void *i = json_object_iter(fields); i != NULL; i = json_object_iter_next(fields, i)) {
        json_t *value = merge_field(t, json_object_iter_key(i), at);
        if (value != NULL) {
            json_object_set_new_nocheck(object, json_object_iter_key(i), value);
        }
    }

    json_decref(fields);
    return unless_empty(object);
}

static const char *name_at(const json_t *list, size_t i)
{
    return device_rows_cell(json_array_get(list, i), "name");
}

/* The names of an import are distinct, so each has the position of its entry. */
static struct name_index index_of(const json_t *list)
{
    struct name_index index = {0};
    for (size_t i = 0; i < json_array_size(list); i++) {
        (void)name_index_add(&index, name_at(list, i));
    }
    return index;
}

/* An entry that either side has deleted is gone, whatever the other did to it. */
static json_t *merge_entries(struct merge_trio t, struct path at)
{
    struct name_index base = index_of(t.base);
    struct name_index mine = index_of(t.mine);
    struct name_index fresh = index_of(t.fresh);
    json_t *list = json_array();

    for (size_t i = 0; i < json_array_size(t.mine); i++) {
        at.name = name_at(t.mine, i);
        const struct merge_trio entry = {json_array_get(t.base, name_index_find(&base, at.name)),
                                         json_array_get(t.mine, i),
                                         json_array_get(t.fresh, name_index_find(&fresh, at.name))};
        if (entry.base != NULL && entry.fresh == NULL) {
            (void)note(at, "removed");
        } else {
            json_array_append_new(list, merge_value(entry, at));
        }
    }

    for (size_t i = 0; i < json_array_size(t.fresh); i++) {
        at.name = name_at(t.fresh, i);
        if (name_index_find(&base, at.name) == NAME_INDEX_NONE &&
            name_index_find(&mine, at.name) == NAME_INDEX_NONE) {
            json_array_append(list, json_array_get(t.fresh, i));
            (void)note(at, "added");
        }
    }

    name_index_deinit(&base);
    name_index_deinit(&mine);
    name_index_deinit(&fresh);
    return unless_empty(list);
}

/* Returns a new reference, or NULL if the value is to be left out. */
static json_t *merge_value(struct merge_trio t, struct path at)
{
    if (same(t.base, t.fresh) || same(t.mine, t.fresh)) {
        return json_incref(t.mine);
    }

    const json_t *imported = t.fresh != NULL ? t.fresh : t.base;
    ASSERT(imported != NULL);
    const bool alike = t.mine == NULL || json_typeof(t.mine) == json_typeof(imported);
    if (alike && json_is_object(imported)) {
        return merge_object(t, at);
    }
    if (alike && json_is_object(json_array_get(imported, 0))) {
        return merge_entries(t, at);
    }

    const bool edited = !same(t.base, t.mine);
    note_values(at, edited ? "kept" : "changed", t.mine, t.fresh);
    return json_incref(edited ? t.mine : t.fresh);
}

json_t *merge_topology(struct merge_trio topology, json_t *changes)
{
    return merge_value(topology, (struct path){.changes = changes});
}

json_t *merge_devices(struct merge_trio rows, struct merge_trio topology, json_t *changes)
{
    const struct path at = {.what = "devices",
                            .changes = changes,
                            .own_channels = is_confirmed(topology, guess_word(GUESS_CHANNELS))};
    return merge_value(rows, at);
}

/* -- Comments -- */

/* The text as an array of pieces: a line, or a comment with its further lines. */
static json_t *pieces_of(const char *text)
{
    json_t *pieces = json_array();
    while (*text != '\0') {
        const char *end = strchrnul(text, '\n');
        while (text[0] == '#' && *end != '\0' &&
               strncmp(end + 1, NEXT_LINE, strlen(NEXT_LINE)) == 0) {
            end = strchrnul(end + 1, '\n');
        }

        json_array_append_new(pieces, json_stringn_nocheck(text, (size_t)(end - text)));
        text = *end != '\0' ? end + 1 : end;
    }
    return pieces;
}

static const char *piece_at(const json_t *pieces, size_t i)
{
    return json_string_value(json_array_get(pieces, i));
}

/* Where a new comment goes: before the first of its successors that the user's text has, which is
 * another comment or a top-level field. */
static size_t position_for(const json_t *fresh, size_t comment, const json_t *mine)
{
    for (size_t next = comment + 1; next < json_array_size(fresh); next++) {
        const char *anchor = piece_at(fresh, next);
        if (anchor[0] == '\0' || anchor[0] == ' ') {
            continue;
        }

        const size_t length = anchor[0] == '#' ? strlen(anchor) : strcspn(anchor, ":");
        for (size_t i = 0; i < json_array_size(mine); i++) {
            if (strncmp(piece_at(mine, i), anchor, length + 1) == 0) {
                return i;
            }
        }
    }
    return json_array_size(mine);
}

char *merge_comments(const char *base, const char *mine, const char *fresh)
{
    const struct merge_trio t = {pieces_of(base), pieces_of(mine), pieces_of(fresh)};

    /* From the last to the first, so that each finds its successor at once. */
    for (size_t i = json_array_size(t.fresh); i-- > 0;) {
        const char *piece = piece_at(t.fresh, i);
        if (piece[0] == '#' && !has_word(t.base, piece) && !has_word(t.mine, piece)) {
            json_array_insert(t.mine, position_for(t.fresh, i, t.mine), json_array_get(t.fresh, i));
        }
    }

    char *text = NULL;
    size_t length = 0;
    FILE *f = memory_text(&text, &length);
    for (size_t i = 0; i < json_array_size(t.mine); i++) {
        const char *piece = piece_at(t.mine, i);
        if (piece[0] != '#' || !has_word(t.base, piece) || has_word(t.fresh, piece)) {
            fprintf(f, "%s\n", piece);
        }
    }
    memory_text_end(f);

    json_decref(t.base);
    json_decref(t.mine);
    json_decref(t.fresh);
    return text;
}
